#include "sim/model/client_process.hpp"

#include <algorithm>

#include "sim/kernel/assert.hpp"
#include "sim/kernel/random.hpp"

namespace lockstep {

ClientProcess::ClientProcess(Simulator& simulator, Recorder& recorder, Network& network, Choices& choices, ProcessId id,
                             const std::string& name, const ClockStart& clocks)
    : Process(simulator, recorder, id, clocks),
      network_(&network),
      view_(*this, strand()),
      tokens_(choices.stream_of_parts({"client/", name, "/token"})),
      delays_(choices.stream_of_parts({"client/", name, "/delay"})) {}

void ClientProcess::start() {
  started_ = true;
  if (routed_) routed_->start();
  if (program_) strand().spawn(strand().running() ? program_(view_) : run_when_resumed());
}

/// For a process that was stopped in the very instant in which it came back.
Task<void> ClientProcess::run_when_resumed() {
  co_await strand().checkpoint();
  co_await program_(view_);
}

void ClientProcess::shut_down() {
  if (!alive() || std::exchange(leaving_, true)) return;
  if (farewell_)
    strand().spawn(take_leave());
  else
    crash(Ending::shutdown);
}

Task<void> ClientProcess::take_leave() {
  co_await strand().checkpoint();  // a stopped process hears of it when it goes on
  co_await farewell_(view_);
  exit_gracefully();
}

void ClientProcess::cancel() {
  if (alive() && on_cancel_) strand().spawn(cancel_when_running());
}

Task<void> ClientProcess::cancel_when_running() {
  co_await strand().checkpoint();
  on_cancel_(view_);
}

ConnectionIndex ClientProcess::other_connection_to(NodeId node) {
  for (const auto& [known, connection] : other_connections_)
    if (known == node) return connection;
  const ConnectionIndex made = network_->connect(id(), process_of(node));
  if (in_a_row_ == 0) {
    first_node_ = node.value;
    first_connection_ = made;
  }
  if (node.value == first_node_ + in_a_row_ && made == first_connection_ + in_a_row_)
    ++in_a_row_;
  else
    other_connections_.push_back({node, made});
  return made;
}

void ClientProcess::close_connection(NodeId node) {
  for (Waiter* waiter : simulator().waits_of(strand(), &PendingReplies::give_up)) {
    auto& asking = static_cast<PendingReplies&>(*waiter);
    for (std::uint32_t branch = 0; branch < asking.count_; ++branch)
      if (asking.nodes_[branch] == node && asking.awaits(branch) &&
          asking.accept(branch, {.outcome = Outcome::unknown, .error = ReplyError::closed}))
        asking.go_on_soon();
  }
  network_->abandon(connection_to(node));
}

// The lock's library talks to the nodes alone, so it has no say in the connection to a store.
void ClientProcess::timed_out(NodeId node) {
  const ConnectionIndex connection = connection_to(node);
  if (network_->retransmitted_for(connection) >= keeps_connections_for_ ||
      recorder().trace().role_of(process_of(node)) != Role::node)
    network_->abandon(connection);
}

// Data wins over a timeout that ran out while the process was stopped: a process that looks at its socket again
// finds it readable, and reads before it looks at the time.
void ClientProcess::receive(MessageHandle handle) {
  if (!running()) [[unlikely]] return not_now(handle);
  hand_over(handle);
}

void ClientProcess::not_now(MessageHandle handle) {
  if (!alive()) return network_->free(handle);
  if (!inbox_) inbox_ = std::make_unique<std::vector<MessageHandle>>();
  inbox_->push_back(handle);
}

inline void PendingReplies::go_on() {
  strand().simulator().disarm(*this);
  frame.resume();
}

void ClientProcess::hand_over(MessageHandle handle) {
  const Message& message = network_->at(handle);
  Waiter* waiter = simulator().find(message.wait);
  if (waiter == nullptr || !static_cast<PendingReplies*>(waiter)->awaits(message.branch)) [[unlikely]]
    return ignore(handle);
  auto& asking = *static_cast<PendingReplies*>(waiter);
  if (message.reply.error != ReplyError::none && routed_ != nullptr) [[unlikely]]
    return refused(asking, handle);
  const bool last = asking.accept(message.branch, message.reply);
  network_->free(handle);
  if (last) asking.go_on();
}

/// The node may have named another one.
void ClientProcess::refused(PendingReplies& asking, MessageHandle handle) {
  const Reply reply = network_->at(handle).reply;
  const unsigned branch = network_->at(handle).branch;
  network_->free(handle);
  if (!routed_->redirect(asking, branch, reply) && asking.accept(branch, reply)) asking.go_on();
}

void ClientProcess::ignore(MessageHandle handle) {
  const Message& message = network_->at(handle);
  recorder().record({.kind = FactKind::message_ignored,
                     .process = id(),
                     .peer = network_->sender(message),
                     .message = message.id});
  network_->free(handle);
}

void ClientProcess::connection_failed(MessageHandle handle) {
  network_->at(handle).reply = {.outcome = Outcome::no, .error = ReplyError::closed};
  network_->at(handle).wire |= 1;
  receive(handle);
}

void ClientProcess::on_resume() {
  while (strand().running() && inbox_ && !inbox_->empty()) {
    const MessageHandle handle = inbox_->front();
    inbox_->erase(inbox_->begin());
    hand_over(handle);
  }
}

void ClientProcess::on_crash(Ending how) {
  leaving_ = false;
  if (inbox_)
    for (MessageHandle handle : *inbox_) network_->free(handle);
  inbox_.reset();
  network_->reset_connections_of(id(), how != Ending::power_loss);
}

void ClientProcess::on_restart(std::optional<bool>) {
  network_->reset_connections_of(id());
  serving_ = {};
  start();
}

// PendingReplies -----------------------------------------------------------------------------------------

void PendingReplies::await_suspend(std::coroutine_handle<> caller) {
  frame = caller;
  if (!strand().running()) [[unlikely]]  // a stopped process sends nothing
    return strand().park(*this, [](Waiter& self) { static_cast<PendingReplies&>(self).send(); });
  send();
}

inline void PendingReplies::send_to(std::uint32_t branch, std::int64_t round, WaitRef self) {
  if (is_place(nodes_[branch])) [[unlikely]] return client_->routed_->send(*this, branch, round);
  Network& network = *client_->network_;
  const MessageHandle handle = network.make(client_->connection_to(nodes_[branch]));
  Message& message = network.at(handle);
  message.request = *request_;
  message.request.acquisition = client_->serving_;
  message.wait = self;
  message.branch = static_cast<std::uint8_t>(branch);
  if (branch == 0) first_message_ = message.id.value;
  network.send(handle, round);
}

/// By an event of this instant: whoever has made the last reply come in may be a part of what goes on then.
void PendingReplies::go_on_soon() {
  strand().simulator().disarm(*this);
  strand().simulator().arm(*this, Duration(0));
}

void PendingReplies::send() {
  Simulator& simulator = strand().simulator();
  if (timeout_ == Client::no_timeout)
    simulator.arm_forever(*this);
  else
    simulator.arm_timeout(*this, timeout_);
  client_->requests_ += count_;
  const WaitRef self = simulator.ref(*this);
  if (count_ == 1) return send_to(0, 0, self);
  send_round(self);
}

void PendingReplies::send_round(WaitRef self) {
  const std::int64_t round = ++client_->rounds_;
  for (std::uint32_t branch = 0; branch < count_; ++branch) send_to(branch, round, self);
}

bool PendingReplies::leave_the_rest() {
  for (std::uint32_t other = 0; other < count_; ++other)
    if (awaits(other)) replies_[other] = {.outcome = Outcome::unknown};
  pending_ = 0;
  return true;
}

/// The time is over.
void PendingReplies::give_up(Waiter& waiter) {
  auto& self = static_cast<PendingReplies&>(waiter);
  for (std::uint32_t branch = 0; branch < self.count_; ++branch)
    if (self.awaits(branch)) self.write_off(branch);
  self.strand().simulator().disarm(self);
  if (!self.strand().running()) [[unlikely]] return self.strand().park(self);  // its own timeout triggered a pause
  self.frame.resume();
}

void PendingReplies::write_off(std::uint32_t branch) {
  ++client_->timeouts_;
  replies_[branch] = {.outcome = Outcome::unknown};
  if (is_place(nodes_[branch])) return client_->routed_->give_up(*this, branch);
  client_->recorder().record({.kind = FactKind::request_timed_out,
                              .process = client_->id(),
                              .peer = process_of(nodes_[branch]),
                              .message = MessageId(first_message_ + branch)});
  client_->timed_out(nodes_[branch]);
}

// Client -------------------------------------------------------------------------------------------------

MonotonicTime Client::monotonic_now() const { return process_->monotonic_now(); }
WallTime Client::wall_now() const { return process_->wall_now(); }

LocalTime Client::now(ClockKind clock) const {
  return {clock, clock == ClockKind::wall ? wall_now().since_zero() : monotonic_now().since_zero()};
}

OwnerToken Client::new_owner_token() { return process_->uses_owner_id_ ? owner_id() : unique_token(); }
OwnerToken Client::unique_token() { return OwnerToken(process_->tokens_.bits() | 1); }

OwnerToken Client::owner_id() const {
  const SharedProcess* const shared = process_->recorder().trace().shared_process_of(process_->id());
  const std::string_view owner = shared != nullptr && shared->shares_owner_id ? shared->name : name();
  return OwnerToken(random::mix(random::hash(owner) + process_->life()) | 1);
}

Duration Client::random_delay(const Distribution& distribution) { return process_->delays_.duration(distribution); }
std::uint64_t Client::random_bits() { return process_->tokens_.bits(); }

std::string_view Client::name() const { return process_->recorder().trace().name_of(process_->id()); }
std::string_view Client::name_of(Resource lock) const { return process_->recorder().trace().name_of(lock); }
PayloadId Client::add_payload(std::shared_ptr<const Payload> payload) {
  return process_->recorder().trace().add_payload(std::move(payload));
}
void Client::add_lua_mark(LuaMark mark) {
  mark.client = process_->id();
  if (process_->recorder().on()) process_->recorder().record_lua_mark(mark);
}
void Client::note_position(CodePosition::Kind kind, int line) {
  process_->recorder().record_position(process_->id(), kind, line);
}
const Payload& Client::payload(PayloadId id) const { return process_->recorder().trace().payload(id); }

void Client::close_connection(NodeId node) { process_->close_connection(node); }

Work Client::work_for(Duration length) { return Work(process_->strand(), length, &process_->work_factor()); }
Duration Client::stretched(Duration length) const {
  const double factor = process_->work_factor();
  return factor == 1.0 ? length : Duration(static_cast<std::int64_t>(static_cast<double>(length.count()) * factor));
}

void Client::serve(AcquisitionId acquisition) { process_->serving_ = acquisition; }
AcquisitionId Client::serving() const { return process_->serving_; }

Duration Client::patience() const {
  if (process_->patient_until_ == MonotonicTime::max()) return no_timeout;
  return std::max(process_->patient_until_ - monotonic_now(), Duration(0));
}
bool Client::wants_shared() const { return process_->wants_shared_; }
void Client::want_shared(bool is_wanted) { process_->wants_shared_ = is_wanted; }

void Client::set_patience(Duration patience) {
  process_->patient_until_ = patience == no_timeout ? MonotonicTime::max() : monotonic_now() + patience;
}

}  // namespace lockstep
