#include "sim/services/consul/server.hpp"

#include <algorithm>

#include "sim/services/consul/facts.hpp"
#include "sim/services/consul/operations.hpp"
#include "sim/services/consul/requests.hpp"
#include "sim/kernel/assert.hpp"
#include "sim/kernel/sleep.hpp"
#include "sim/model/server.hpp"

namespace lockstep::consul {
namespace {

constexpr Reply yes{.outcome = Outcome::yes}, no{.outcome = Outcome::no};

}  // namespace

OperationSet ConsulServer::reads() const { return op::reads; }

/// A blocking query.
Duration ConsulServer::may_wait(const Request& request) const {
  return request.operation == op::read ? Duration(request.argument) : Duration(0);
}

// --- past the log -------------------------------------------------------------------------------------------------

/// The server that is asked for a session names it, so that all know it by the same name.
Reply ConsulServer::execute(const Request& asked, ProcessId client, MessageId message, WallTime started) {
  Request request = asked;
  if (request.operation == op::create_session) request.token = new_id();
  return ReplicatedService::execute(request, client, message, started);
}

std::optional<Reply> ConsulServer::answer_as_leader(const Command& command) {
  const Request& request = command.request;
  const MonotonicTime now = server().monotonic_now();
  switch (request.operation) {
    case op::create_session:
      if (const Duration ttl(request.argument); ttl >= ttl_min && ttl <= session_ttl_max) return std::nullopt;
      return Reply{.outcome = Outcome::no, .error = err::invalid_ttl};
    case op::renew_session: {
      const auto session = sessions_.find(request.token);
      if (session == sessions_.end()) return no;
      session->second.ends = now + ttl_multiplier * session->second.ttl;
      for (std::uint32_t lock = 1; recorder().on() && lock < keys_.size(); ++lock)
        if (keys_[lock].session == request.token) record(FactKind::key_retimed, command, Resource(lock), request.token);
      return yes;
    }
    case op::read:
      if (request.version < key_of(request.resource).modify_index || request.argument == 0)
        return state_of(request.resource);
      queries_.push_back({command, now + Duration(request.argument)});
      return later;
    case op::acquire:
      return is_delayed(command) ? std::optional(no) : std::nullopt;
    default:
      return std::nullopt;
  }
}

bool ConsulServer::is_delayed(const Command& command) {
  Key& key = key_of(command.request.resource);
  const Duration left = key.delayed_until - server().monotonic_now();
  if (left <= Duration(0)) return false;
  if (!std::exchange(key.is_refusal_told, true))
    recorder().record({.kind = fact::lock_delayed,
                       .process = self(),
                       .peer = command.client,
                       .resource = command.request.resource,
                       .value = left / 1ms});
  return true;
}

Reply ConsulServer::state_of(Resource lock) {
  const Key& key = key_of(lock);
  return {.outcome = key.session != 0 ? Outcome::yes : Outcome::no,
          .token = key.session,
          .value = key.lock_index,
          .version = key.modify_index};
}

void ConsulServer::answer_queries(Resource changed) {
  std::vector<Command> ready;
  const auto is_ready = [&](const BlockingQuery& query) {
    if (query.command.request.resource != changed) return false;
    ready.push_back(query.command);
    return true;
  };
  queries_.erase(std::remove_if(queries_.begin(), queries_.end(), is_ready), queries_.end());
  for (const Command& query : ready) answer(query, state_of(changed));
}

// --- from the log -------------------------------------------------------------------------------------------------

Reply ConsulServer::perform(const Command& command) {
  const Request& request = command.request;
  switch (request.operation) {
    case op::create_session: {
      const Duration ttl = Duration(request.argument);
      sessions_[request.token] = {.ttl = ttl,
                                  .lock_delay = std::min(Duration(request.version), lock_delay_max),
                                  .ends = server().monotonic_now() + ttl_multiplier * ttl};
      return {.outcome = Outcome::yes, .token = request.token, .value = ttl.count()};
    }
    case op::destroy_session:
      return end_session(command) ? yes : no;
    case op::acquire:
      return acquire(command, key_of(request.resource));
    case op::release:
      return release(command, key_of(request.resource));
    default:
      SIM_ASSERT(false, "a server of Consul does not know this operation");
      return no;
  }
}

Reply ConsulServer::acquire(const Command& command, Key& key) {
  const std::uint64_t session = command.request.token;
  if (sessions_.count(session) == 0) return {.outcome = Outcome::no, .error = err::invalid_session};
  if (key.session != 0 && key.session != session) return no;
  if (key.session == 0) {
    ++key.lock_index;
    change(command, command.request.resource, session);
  }
  return {.outcome = Outcome::yes, .version = key.lock_index};
}

Reply ConsulServer::release(const Command& command, Key& key) {
  if (key.session == 0 || key.session != command.request.token) return no;
  change(command, command.request.resource, 0);
  return yes;
}

/// Whoever wanted it: its client, or the leader, since its time had run out.
bool ConsulServer::end_session(const Command& command) {
  const auto session = sessions_.extract(command.request.token);
  if (!session) return false;
  for (std::uint32_t lock = 1; lock < keys_.size(); ++lock) {
    if (keys_[lock].session != session.key()) continue;
    keys_[lock].delayed_until = server().monotonic_now() + session.mapped().lock_delay;
    keys_[lock].is_refusal_told = false;
    change(command, Resource(lock), 0);
  }
  return true;
}

void ConsulServer::change(const Command& command, Resource lock, std::uint64_t session) {
  Key& key = key_of(lock);
  const std::uint64_t before = std::exchange(key.session, session);
  key.modify_index = ++index_;
  if (session != 0)
    record(FactKind::key_set, command, lock, session);
  else
    record(command.client ? FactKind::key_deleted : FactKind::key_expired, command, lock, before);
  answer_queries(lock);
}

ConsulServer::Key& ConsulServer::key_of(Resource lock) {
  if (lock.value >= keys_.size()) keys_.resize(lock.value + 1);
  return keys_[lock.value];
}

// --- life of the server -------------------------------------------------------------------------------------------

void ConsulServer::started(Server& server) {
  ReplicatedService::started(server);
  server.strand().spawn(keep_time());
}

void ConsulServer::begin_leading() {
  const MonotonicTime now = server().monotonic_now();
  for (auto& [id, session] : sessions_) session.ends = now + ttl_multiplier * session.ttl;
  for (std::uint32_t lock = 1; recorder().wants_details() && lock < keys_.size(); ++lock)
    if (keys_[lock].session != 0) record_ttl(Resource(lock), sessions_.at(keys_[lock].session).ends - now);
}

/// Ends sessions to the point, and blocking queries up to a second late: real ones are put off by up to a sixteenth, so
/// that not all come back at once.
Task<void> ConsulServer::keep_time() {
  for (;;) {
    const MonotonicTime now = server().monotonic_now();
    Duration next = 1s;
    std::vector<std::uint64_t> ended;
    for (const auto& [id, session] : sessions_) {
      if (!leads()) break;
      if (session.ends <= now)
        ended.push_back(id);
      else
        next = std::min(next, session.ends - now);
    }
    for (const std::uint64_t id : ended) {
      sessions_.at(id).ends = now + 10s;  // tried again, unless it is gone by then
      submit({.request = destroy_session(OwnerToken(id)), .server = self()});
    }
    if (!leads()) queries_.clear();
    for (std::size_t i = queries_.size(); i-- > 0;) {
      if (queries_[i].ends > now) continue;
      const Command query = queries_[i].command;
      queries_.erase(queries_.begin() + static_cast<std::ptrdiff_t>(i));
      answer(query, state_of(query.request.resource));
    }
    co_await sleep_for(server().strand(), next);
  }
}

void ConsulServer::crashed(Ending how) {
  queries_.clear();
  for (Key& key : keys_) key.delayed_until = {};
  ReplicatedService::crashed(how);
}

void ConsulServer::lose_memory() {
  sessions_.clear();
  keys_.clear();
  ReplicatedService::lose_memory();
}

/// Followers end no sessions, and so give no deadline.
void ConsulServer::record(FactKind kind, const Command& command, Resource lock, std::uint64_t session) {
  if (!recorder().on()) return;
  std::int64_t deadline = 0;
  if (kind != FactKind::key_deleted && kind != FactKind::key_expired) {
    const auto found = sessions_.find(session);
    const Duration left = found->second.ends - server().monotonic_now();
    deadline = leads() ? (server().wall_now() + left).ns() : no_deadline;
  }
  recorder().record({.kind = kind,
                     .process = self(),
                     .peer = source_of(command),
                     .resource = lock,
                     .acquisition = command.request.acquisition,
                     .token = session,
                     .value = deadline});
}

}  // namespace lockstep::consul
