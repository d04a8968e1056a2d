#include "sim/services/zookeeper/member.hpp"

#include <algorithm>

#include "sim/model/server.hpp"
#include "sim/services/zookeeper/facts.hpp"
#include "sim/services/zookeeper/replies.hpp"

namespace lockstep::zookeeper {
namespace {

SessionTimes times_of(const ServerSettings& settings) {
  return {.tick = settings.tick, .timeout_min = 2 * settings.tick, .timeout_max = settings.longest_session()};
}

}  // namespace

Member::Member(Recorder& recorder, ProcessId self, std::vector<ProcessId> servers, const ServerSettings& settings,
               std::shared_ptr<std::int64_t> losses)
    : recorder_(&recorder),
      self_(self),
      losses_(std::move(losses)),
      watches_(*this),
      nodes_(state_.tree, watches_),
      calls_(recorder.trace(), state_.tree, watches_),
      sessions_(times_of(settings)),
      broadcast_(*this, recorder, self, std::move(servers), settings) {}

MonotonicTime Member::now() const { return server_->monotonic_now(); }

// --- requests -----------------------------------------------------------------------------------------------------

Reply Member::execute(const Request& asked, ProcessId client, MessageId message, WallTime) {
  const Request request = asked;  // an answer to somebody else may move it
  if (!broadcast_.serves()) return closed;
  const Transaction write{
      .request = request, .client = client, .server = self_, .message = message, .losses = *losses_};
  if (request.operation == op::connect) {
    disconnect(client);
    return broadcast_.submit(write);
  }
  Connection& connection = connection_of(client);
  if (connection.session == no_session || connection.session != session_of(request) || message < connection.began ||
      !hears_of(connection))
    return closed;
  if (request.operation == op::ping) return yes;
  if (request.operation == op::await_end) {
    connection.awaits_end = message;
    return later;
  }
  if (!op::reads.has(request.operation)) return broadcast_.submit(write);
  if (request.operation == op::read) return calls_.read(request, client);
  if (request.operation == op::next_event) return calls_.next_event(client, message);
  const Reply reply = nodes_.read(request, message.value);
  if (reply.error == ReplyError::deferred) waiting_.push_back({client, message});
  return reply;
}

Member::Connection& Member::connection_of(ProcessId client) {
  if (connections_.size() <= client.value) connections_.resize(client.value + 1);
  return connections_[client.value];
}

/// Its session's timeout begins anew. False: the session has ended.
bool Member::hears_of(Connection& connection) {
  if (broadcast_.leads()) return sessions_.touch(connection.session, now());
  connection.was_heard = true;
  return true;
}

/// Closes the client's connection: whatever still waits for an answer over it learns that.
void Member::disconnect(ProcessId client) {
  const Connection connection = std::exchange(connection_of(client), {});
  if (connection.session == no_session) return;
  std::vector<MessageId> unanswered;
  for (const Waiting& one : waiting_)
    if (one.client == client) unanswered.push_back(one.request);
  std::erase_if(waiting_, [client](const Waiting& one) { return one.client == client; });
  for (const MessageId request : unanswered) {
    watches_.remove(request.value);
    server_->answer(request, closed);
  }
  if (const MessageId waiting = calls_.disconnect(client)) server_->answer(waiting, closed);
  if (connection.awaits_end) server_->answer(connection.awaits_end, closed);
}

void Member::happened(Watcher watcher, EventType type, std::string_view path) {
  if (!calls_.takes_event(watcher, type, path)) events_.push_back(MessageId(watcher));
}

void Member::tell_events() {
  for (const Calls::Answer& answer : calls_.take_answers()) server_->answer(answer.request, answer.reply);
  if (events_.empty()) return;
  for (const MessageId request : events_) server_->answer(request, yes);
  std::sort(events_.begin(), events_.end());
  std::erase_if(waiting_, [this](const Waiting& one) {
    return one.request <= events_.back() && std::binary_search(events_.begin(), events_.end(), one.request);
  });
  events_.clear();
}

// --- writes -------------------------------------------------------------------------------------------------------

Reply Member::apply(const Transaction& write) {
  const Request& request = write.request;
  Reply reply = no;
  if (request.operation == op::connect) {
    reply = open_session(write);
  } else if (request.operation == op::close_session) {
    reply = end_session(write);
  } else if (const auto session = state_.sessions.find(session_of(request)); session == state_.sessions.end()) {
    reply = closed;
  } else if (session->second.server != write.server) {  // SessionMoved, which also closes the connection
    reply = closed;
    if (write.server == self_ && connection_of(write.client).session == session->first) disconnect(write.client);
  } else {
    const bool is_call = request.operation == op::write;
    reply = is_call ? calls_.write(request, write.zxid) : nodes_.write(request, write.zxid);
    if (recorder_->on()) {
      if (is_call && request.resource) {
        const std::string& path = recorder_->trace().payload<CallPayload>(request.argument).lock_path;
        if (!path.empty() && records_[request.resource].created == 0) state_.lock_paths[request.resource] = path;
      }
      const bool is_named = request.operation == op::create_numbered;
      const std::uint64_t token = is_named ? static_cast<std::uint64_t>(request.argument) : request.token;
      if (reply.yes() && request.operation != op::delete_node) state_.creators[write.zxid] = {token, request.acquisition};
      record_change(request.resource, write);
    }
  }
  tell_events();
  return reply;
}

Reply Member::open_session(const Transaction& write) {
  SessionId session = session_of(write.request);
  if (session == no_session)
    session = write.zxid + (write.losses << 44);  // zxids repeat after a loss of data, and session ids must not
  else if (const auto known = state_.sessions.find(session);
           known == state_.sessions.end() || known->second.client != write.client)
    return no;  // it has ended, or it is another client's, whose password differs
  const Duration timeout = sessions_.granted(write.request.argument * 1ms);
  state_.sessions[session] = {timeout, write.client, write.server};
  if (broadcast_.leads()) sessions_.begin(session, timeout, now());
  if (write.server == self_) connection_of(write.client) = {.session = session, .began = write.message, .was_heard = true};
  return {.outcome = Outcome::yes, .token = static_cast<std::uint64_t>(session), .value = timeout / 1ms};
}

/// All its nodes go at once.
Reply Member::end_session(const Transaction& write) {
  const SessionId session = session_of(write.request);
  const auto ended = state_.sessions.find(session);
  if (ended == state_.sessions.end()) return no;
  const ProcessId client = ended->second.client;
  state_.sessions.erase(ended);
  sessions_.remove(session);
  state_.tree.end_session(session, write.zxid, &watches_);
  for (const Resource lock : std::vector(held_.begin(), held_.end())) record_change(lock, write);
  if (connection_of(client).session == session) disconnect(client);
  return yes;
}

// --- the ensemble -------------------------------------------------------------------------------------------------

void Member::take(const State& state) {
  state_ = state;
  if (recorder_->on()) record_changes();
}

/// A new leader does not know when the others heard of whom: every timeout begins anew.
void Member::begins_to_serve() {
  if (!broadcast_.leads()) return;
  for (const auto& [session, about] : state_.sessions) sessions_.begin(session, about.timeout, now());
  if (recorder_->wants_details())
    for (const auto& [lock, record] : records_) record_queue(lock, first_node_of(lock));
}

void Member::ends_serving() {
  calls_.disconnect_all();
  for (const Waiting& one : waiting_) watches_.remove(one.request.value);
  waiting_.clear();
  std::fill(connections_.begin(), connections_.end(), Connection{});
  server_->close_client_connections();
}

void Member::half_tick() {
  for (const SessionId session : sessions_.ended(now())) {
    sessions_.remove(session);
    const auto about = state_.sessions.find(session);
    if (about == state_.sessions.end()) continue;
    recorder_->record({.kind = fact::session_ended,
                       .process = self_,
                       .peer = about->second.client,
                       .token = static_cast<std::uint64_t>(session)});
    if (!broadcast_.serves()) return;
    broadcast_.submit({.request = close_session(OwnerToken(static_cast<std::uint64_t>(session)))});
  }
}

void Member::report_sessions(std::vector<SessionId>& sessions) {
  for (Connection& connection : connections_)
    if (std::exchange(connection.was_heard, false)) sessions.push_back(connection.session);
}

void Member::hear_of_sessions(const std::vector<SessionId>& sessions) {
  for (const SessionId session : sessions) sessions_.touch(session, now());
}

// --- life of the server -------------------------------------------------------------------------------------------

void Member::started(Server& server) {
  server_ = &server;
  broadcast_.started(server);
}

void Member::crashed(Ending how) {
  const bool system_lives = how != Ending::power_loss;
  const bool served = broadcast_.serves();
  broadcast_.crashed(system_lives);
  if (system_lives && served) return ends_serving();
  calls_.disconnect_all();
  for (const Waiting& one : waiting_) watches_.remove(one.request.value);
  waiting_.clear();
  connections_.clear();
}

void Member::lose_memory() {
  ++*losses_;
  state_ = State();
  broadcast_.lose_memory();
  records_.clear();
  held_.clear();
  recorder_->record({.kind = FactKind::memory_lost, .process = self_});
}

// --- for the trace ------------------------------------------------------------------------------------------------

void Member::record_changes() {
  for (std::uint32_t lock = 1; lock <= recorder_->trace().resource_count(); ++lock) record_change(Resource(lock), {});
}

const DataTree::Node* Member::first_node_of(Resource lock) {
  const auto own = state_.lock_paths.find(lock);
  return own == state_.lock_paths.end() ? nodes_.holder(lock) : nodes_.first_of(own->second);
}

void Member::record_queue(Resource lock, const DataTree::Node* first) const {
  Detail detail{Detail::Kind::queue, self_, lock, 0, leads() ? 1 : 0};
  const auto add = [&](const DataTree::Node& node) {
    if (node.owner == no_session || ++detail.value > std::int64_t{queue_entries_max}) return;
    const auto session = state_.sessions.find(node.owner);
    detail.queue.push_back({session == state_.sessions.end() ? ProcessId() : session->second.client,
                            static_cast<std::uint64_t>(node.owner), node.czxid, static_cast<std::uint64_t>(node.number)});
  };
  if (first != nullptr && first->number == no_number)
    add(*first);
  else if (first != nullptr)
    for (const DataTree::Index index : state_.tree.at(first->parent).sequential) add(state_.tree.at(index));
  recorder_->record_detail(std::move(detail));
}

void Member::record_change(Resource lock, const Transaction& write) {
  const DataTree::Node* node = first_node_of(lock);
  if (node == nullptr && records_.count(lock) == 0) return;
  if (recorder_->wants_details()) record_queue(lock, node);
  const Zxid created = node == nullptr ? 0 : node->czxid;
  const Record before = records_[lock];
  if (created == before.created) return;
  const auto creator = state_.creators.find(created);
  const State::Creator by = creator == state_.creators.end() ? State::Creator() : creator->second;
  const auto session = node == nullptr ? state_.sessions.end() : state_.sessions.find(node->owner);
  const ProcessId owner = session == state_.sessions.end() ? ProcessId() : session->second.client;
  records_[lock] = {created, by.token};
  if (created == 0)
    held_.erase(lock);
  else
    held_.insert(lock);

  if (before.created != 0)
    recorder_->record({.kind = write.client ? FactKind::key_deleted : FactKind::key_expired,
                       .process = self_,
                       .peer = write.client,
                       .resource = lock,
                       .acquisition = write.request.acquisition,
                       .token = before.token},
                      before.created);
  if (created != 0)
    recorder_->record({.kind = FactKind::key_set,
                       .process = self_,
                       .peer = owner,
                       .resource = lock,
                       .acquisition = by.acquisition,
                       .token = by.token,
                       .value = no_deadline},
                      created);
}

}  // namespace lockstep::zookeeper
