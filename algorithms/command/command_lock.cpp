#include "algorithms/command/command_lock.hpp"

#include <fmt/format.h>

#include "algorithms/user/user_locks.hpp"
#include "sim/model/client_exit.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep {
namespace {

constexpr std::uint32_t events_per_instant_max = 10'000;

std::string host_name(std::size_t node) { return fmt::format("n{}", node + 1); }

}  // namespace

void CommandLock::begin(Client& client, LeaseHolder& holder) {
  client_ = &client;
  holder_ = &holder;
  process_ = of_run_->get();
  number_ = process_->add_client(client.name());
  sockets_.emplace(client, static_cast<Sockets::Owner&>(*this));
  timer_.emplace(client.strand(), [this] {
    wake_us_.reset();
    send_event("timer", "");
  });
  std::string nodes;
  for (std::size_t i = 0; i < nodes_.size(); ++i)
    nodes += fmt::format(R"({}{{"host":"{}","port":6379}})", i == 0 ? "" : ",", host_name(i));
  send_event("start", fmt::format(R"(,"name":{},"seed":{},"ttl_ms":{},"nodes":[{}]{})",
                                  protocol::json_of_text(client.name()), client.random_bits() >> 32, options_.ttl / 1ms,
                                  nodes, CallStacksWanted::exists() ? R"(,"stacks":true)" : ""));
}

Task<AcquireResult> CommandLock::acquire(Client& client, Resource resource) {
  const std::string name(client.name_of(resource));
  const std::string key = key_prefix_ + name;
  const auto call = std::make_shared<LockCall>(
      LockCall{.lock = resource, .key = key, .acquires = true, .owner = client.unique_token().value});
  calls_[key] = latest_call_ = call;
  const std::shared_ptr<Return> result = start_call(
      "acquire", ",\"lock\":" + protocol::json_of_text(name) + (client.wants_shared() ? ",\"shared\":true" : ""));
  const std::int64_t handle = last_call_;
  Completion& ended = result->completion;
  co_await ended;
  call->acquires = false;
  if (result->outcome != Outcome::yes) co_return result->outcome;
  const Lease lease{resource, OwnerToken(call->owner), result->fencing, result->valid_until};
  leases_.add(lease, handle);
  co_return lease;
}

Task<Outcome> CommandLock::release(Client& client, Lease lease) {
  const std::optional<std::int64_t> handle = leases_.handle_of(lease);
  if (!handle) co_return Outcome::no;
  leases_.remove(*handle);
  const std::string key = key_prefix_ + std::string(client.name_of(lease.resource));
  const std::shared_ptr<Return> result = start_call("release", fmt::format(",\"lease\":{}", *handle));
  Completion& ended = result->completion;
  co_await ended;
  calls_.erase(key);
  co_return result->outcome;
}

Task<AcquireResult> CommandLock::extend(Client&, Lease lease) {
  const std::optional<std::int64_t> handle = leases_.handle_of(lease);
  if (!handle) co_return Outcome::no;
  const std::shared_ptr<Return> result = start_call("extend", fmt::format(",\"lease\":{}", *handle));
  Completion& ended = result->completion;
  co_await ended;
  if (result->outcome != Outcome::yes) co_return result->outcome;
  lease.valid_until = result->valid_until;
  co_return lease;
}

std::shared_ptr<CommandLock::Return> CommandLock::start_call(std::string_view event, const std::string& fields) {
  auto result = std::make_shared<Return>(client_->strand());
  result->acquires = event == "acquire";
  returns_[++last_call_] = result;
  send_event(event, fmt::format(",\"call\":{}{}", last_call_, fields));
  return result;
}

std::shared_ptr<LockCall> CommandLock::call_of(const std::vector<std::string>& argv) {
  for (const std::string& argument : argv)
    if (const auto found = calls_.find(argument); found != calls_.end()) return found->second;
  return latest_call_;
}

void CommandLock::socket_connected(std::int64_t socket) {
  send_event("connected", fmt::format(",\"socket\":{}", socket));
}

void CommandLock::socket_received(std::int64_t socket, std::string_view bytes) {
  send_event("data", fmt::format(R"(,"socket":{},"bytes":{})", socket, protocol::json_of_bytes(bytes)));
}

void CommandLock::socket_closed(std::int64_t socket) { send_event("closed", fmt::format(",\"socket\":{}", socket)); }

void CommandLock::send_event(std::string_view event, const std::string& fields) {
  if (has_crashed_) return;
  const MonotonicTime now = client_->monotonic_now();
  if (std::exchange(last_event_, now) != now) events_at_that_time_ = 0;
  if (++events_at_that_time_ > events_per_instant_max)
    process_->fail(
        fmt::format("keeps a client busy for over {} events without any time passing", events_per_instant_max));
  const protocol::Answer answer = protocol::parse_answer(
      process_->answer_to(number_, event,
                          fmt::format(R"(,"monotonic_us":{},"wall_us":{}{})", now.since_zero() / 1us,
                                      client_->wall_now().since_zero() / 1us, fields)));
  if (!answer.problem.empty()) process_->fail(answer.problem);
  if (event == "start") {
    key_prefix_ = answer.key_prefix;
    declaration_.terms = answer.terms;
    if (const std::string problem = add_terms_of_scenario(options_, declaration_.terms); !problem.empty())
      process_->fail(problem);
  }
  set_timer(answer.wake_us);
  for (const protocol::Action& action : answer.actions)
    if (!has_crashed_) carry_out(action);
}

void CommandLock::set_timer(std::optional<std::int64_t> wake_us) {
  if (std::exchange(wake_us_, wake_us) == wake_us) return;
  if (!wake_us || *wake_us == protocol::forever) return timer_->cancel();
  timer_->set(std::max<Duration>(*wake_us * 1us - client_->monotonic_now().since_zero(), 0ns));
}

LocalTime CommandLock::validity_of(const protocol::Action& action, bool acquires) {
  if (action.outcome == Outcome::yes || action.kind == protocol::Action::Kind::renewed)
    declaration_.states_validity = action.valid_until_us.has_value();
  if (!action.valid_until_us)
    return (acquires ? sockets_->last_lock_request().value_or(last_write_) : last_write_) + options_.ttl;
  if (*action.valid_until_us == protocol::forever) return LocalTime::never(ClockKind::monotonic);
  return {action.validity_clock, *action.valid_until_us * 1us};
}

void CommandLock::carry_out(const protocol::Action& action) {
  using Kind = protocol::Action::Kind;
  std::string problem;
  switch (action.kind) {
    case Kind::connect: {
      std::size_t node = 0;
      while (node < nodes_.size() && host_name(node) != action.text) ++node;
      problem = node < nodes_.size() ? sockets_->connect(action.number, nodes_[node])
                                     : fmt::format("connects to \"{}\", which is not among the nodes that it was given",
                                                   abbreviated(action.text, 60));
      break;
    }
    case Kind::write:
      last_write_ = client_->now(ClockKind::monotonic);
      problem = sockets_->write(action.number, action.text, action.stack);
      break;
    case Kind::close:
      sockets_->close(action.number);
      break;
    case Kind::end_call: {
      const auto entry = returns_.extract(action.number);
      if (!entry) process_->fail(fmt::format("returns from call {}, which is not under way", action.number));
      if (const std::shared_ptr<Return> result = entry.mapped().lock()) {
        result->outcome = action.outcome;
        result->valid_until = validity_of(action, result->acquires);
        result->fencing = FencingToken(static_cast<std::uint64_t>(action.fencing_token));
        result->completion.complete();
      }
      break;
    }
    case Kind::crash:
      has_crashed_ = true;
      crash_client(*client_, action.text);
      break;
    case Kind::renewed:
    case Kind::lost: {
      const auto* held = leases_.find_if([&](const HeldLeases::Entry& one) { return one.handle == action.number; });
      if (held != nullptr && action.kind == Kind::lost) reports_.report_loss(*client_, *holder_, held->lease.resource);
      if (held != nullptr && action.kind == Kind::renewed)
        reports_.report_renewal(*client_, *holder_, held->lease.resource, validity_of(action, false));
      break;
    }
  }
  if (!problem.empty()) process_->fail(problem);
}

}  // namespace lockstep
