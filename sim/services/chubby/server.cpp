#include "sim/services/chubby/server.hpp"

#include <algorithm>
#include <utility>

#include "sim/services/chubby/facts.hpp"
#include "sim/services/chubby/requests.hpp"
#include "sim/kernel/assert.hpp"
#include "sim/kernel/sleep.hpp"
#include "sim/model/server.hpp"

namespace lockstep::chubby {
namespace {

constexpr Reply yes{.outcome = Outcome::yes}, no{.outcome = Outcome::no};
constexpr Reply expired{.outcome = Outcome::no, .error = err::session_expired};

}  // namespace

OperationSet ChubbyServer::reads() const { return op::reads; }
/// A session that has the lock already gets the same answer again.
OperationSet ChubbyServer::repeatable() const { return {op::keep_alive, op::acquire}; }

Duration ChubbyServer::may_wait(const Request& request) const {
  return request.operation == op::acquire      ? Duration(request.argument)
         : request.operation == op::keep_alive ? lease_
                                               : Duration(0);
}

// --- sessions -----------------------------------------------------------------------------------------------------

/// The server that is asked for a session names it, so that all know it by the same name.
Reply ChubbyServer::execute(const Request& asked, ProcessId client, MessageId message, WallTime started) {
  Request request = asked;
  if (request.operation == op::create_session) request.token = new_id();
  return ReplicatedService::execute(request, client, message, started);
}

/// The lease lasts from now on. The client is told how long it does from the arrival of its request on, and counts that
/// from when it sent it: so its own end of the lease never comes after the master's.
Reply ChubbyServer::prolong(Session& session, MonotonicTime arrived) {
  session.ends = server().monotonic_now() + lease_;
  session.has_keep_alive = false;
  record_ttls(session);
  return {.outcome = Outcome::yes, .value = (session.ends - arrived).count(), .version = epoch()};
}

std::optional<Reply> ChubbyServer::answer_as_leader(const Command& command) {
  const Request& request = command.request;
  const auto session = sessions_.find(request.token);
  if (request.operation == op::keep_alive) {
    if (session == sessions_.end()) return no;
    const MonotonicTime now = server().monotonic_now();
    if (request.argument != epoch()) return prolong(session->second, now);
    if (std::exchange(session->second.has_keep_alive, true)) {  // the client gave up on that one: it is in jeopardy
      std::erase_if(keep_alives_, [&request](const KeepAlive& one) { return one.command.request.token == request.token; });
      return prolong(session->second, now);
    }
    keep_alives_.push_back({command, now});
    return later;
  }
  if (request.operation != op::acquire || session == sessions_.end()) return std::nullopt;
  if (is_free(request.resource) || lock_of(request.resource).session == request.token) return std::nullopt;
  return queue(command);
}

void ChubbyServer::answer_keep_alives() {
  const MonotonicTime now = server().monotonic_now();
  std::vector<std::pair<Command, Reply>> ready;
  const auto is_due = [&](const KeepAlive& one) {
    const auto session = sessions_.find(one.command.request.token);
    if (session != sessions_.end() && session->second.ends - answers_before > now) return false;
    ready.emplace_back(one.command, session == sessions_.end() ? no : prolong(session->second, one.arrived));
    return true;
  };
  keep_alives_.erase(std::remove_if(keep_alives_.begin(), keep_alives_.end(), is_due), keep_alives_.end());
  for (const auto& [command, reply] : ready) {
    answer(command, reply);
    for (std::uint32_t lock = 1; recorder().on() && lock < locks_.size(); ++lock)
      if (locks_[lock].session == command.request.token)
        record(FactKind::key_retimed, command, Resource(lock), command.request.token);
  }
}

/// Looks twice a second at what has run out: leases, lock-delays, and the patience of those who wait.
Task<void> ChubbyServer::keep_time() {
  for (;;) {
    if (leads()) {
      answer_keep_alives();
      const MonotonicTime now = server().monotonic_now();
      std::vector<std::uint64_t> ended;
      for (const auto& [id, session] : sessions_)
        if (session.ends <= now) ended.push_back(id);
      for (const std::uint64_t id : ended) {
        sessions_.at(id).ends = now + 10s;  // tried again, unless it is gone by then
        submit({.request = chubby::end_session(OwnerToken(id)), .server = self()});
      }
      for (std::uint32_t lock = 1; lock < locks_.size(); ++lock) give_to_next(Resource(lock));
      answer_waiting();
    } else {
      keep_alives_.clear();
      waiting_.clear();
    }
    co_await sleep_for(server().strand(), 500ms);
  }
}

// --- locks --------------------------------------------------------------------------------------------------------

bool ChubbyServer::is_free(Resource lock) {
  const Lock& one = lock_of(lock);
  return one.session == 0 && one.delayed_until <= server().monotonic_now();
}

/// The paper does not say who of those that wait is next; here they are served in the order in which they came.
Reply ChubbyServer::queue(const Command& command) {
  const Request& request = command.request;
  const auto place = std::find_if(waiting_.begin(), waiting_.end(), [&request](const Waiting& one) {
    return one.command.request.resource == request.resource && one.command.request.token == request.token;
  });
  if (request.argument == 0) {
    if (place != waiting_.end()) waiting_.erase(place);
    return no;
  }
  const Waiting waiting{command, server().monotonic_now() + Duration(request.argument)};
  if (place == waiting_.end())
    waiting_.push_back(waiting);
  else
    *place = waiting;  // it asks again, and keeps its place
  tell_delay(request.resource);
  return later;
}

void ChubbyServer::answer_waiting() {
  const MonotonicTime now = server().monotonic_now();
  for (Waiting& one : waiting_)
    if (one.until <= now) {
      one.until = MonotonicTime::max();
      answer(one.command, no);
    }
}

/// To the trace, when the first client has to wait for a lock that is free.
void ChubbyServer::tell_delay(Resource lock) {
  Lock& one = lock_of(lock);
  const Duration left = one.delayed_until - server().monotonic_now();
  const auto first = std::find_if(waiting_.begin(), waiting_.end(),
                                  [lock](const Waiting& waiting) { return waiting.command.request.resource == lock; });
  if (one.session != 0 || left <= Duration(0) || first == waiting_.end() || std::exchange(one.is_delay_told, true)) return;
  recorder().record({.kind = fact::lock_delayed,
                     .process = self(),
                     .peer = first->command.client,
                     .resource = lock,
                     .value = left / 1ms});
}

void ChubbyServer::give_to_next(Resource lock) {
  if (!leads() || !is_free(lock)) return;
  const auto next = std::find_if(waiting_.begin(), waiting_.end(),
                                 [lock](const Waiting& one) { return one.command.request.resource == lock; });
  if (next == waiting_.end()) return;
  const Command command = next->command;
  waiting_.erase(next);
  submit(command);
}

Reply ChubbyServer::perform(const Command& command) {
  const Request& request = command.request;
  switch (request.operation) {
    case op::create_session:
      sessions_[request.token] = {.lock_delay = std::min(Duration(request.argument), lock_delay_max),
                                  .ends = server().monotonic_now() + lease_};
      return {.outcome = Outcome::yes, .token = request.token, .value = lease_.count()};
    case op::end_session:
      return end_session(command);
    case op::acquire:
      return acquire(command);
    case op::release:
      return release(command);
    default:
      SIM_ASSERT(false, "a server of Chubby does not know this operation");
      return no;
  }
}

Reply ChubbyServer::acquire(const Command& command) {
  const std::uint64_t session = command.request.token;
  if (sessions_.count(session) == 0) return expired;
  Lock& lock = lock_of(command.request.resource);
  if (lock.session != 0 && lock.session != session) {  // another one was quicker
    return leads() ? queue(command) : later;
  }
  if (lock.session == 0) {
    lock.session = session;
    ++lock.generation;
    record(FactKind::key_set, command, command.request.resource, session);
  }
  return {.outcome = Outcome::yes, .version = lock.generation};
}

Reply ChubbyServer::release(const Command& command) {
  Lock& lock = lock_of(command.request.resource);
  if (lock.session == 0 || lock.session != command.request.token) return no;
  lock.session = 0;
  record(FactKind::key_deleted, command, command.request.resource, command.request.token);
  give_to_next(command.request.resource);
  return yes;
}

/// Its client is done, or the master has not heard of it: only then there is a lock-delay.
Reply ChubbyServer::end_session(const Command& command) {
  const auto session = sessions_.extract(command.request.token);
  if (!session) return no;
  const auto is_its_own = [&session](const Waiting& one) { return one.command.request.token == session.key(); };
  waiting_.erase(std::remove_if(waiting_.begin(), waiting_.end(), is_its_own), waiting_.end());
  for (std::uint32_t lock = 1; lock < locks_.size(); ++lock) {
    Lock& one = locks_[lock];
    if (one.session != session.key()) continue;
    one.session = 0;
    if (!command.client) {
      one.delayed_until = server().monotonic_now() + session.mapped().lock_delay;
      one.is_delay_told = false;
    }
    record(command.client ? FactKind::key_deleted : FactKind::key_expired, command, Resource(lock), session.key());
    tell_delay(Resource(lock));
    give_to_next(Resource(lock));
  }
  return yes;
}

ChubbyServer::Lock& ChubbyServer::lock_of(Resource lock) {
  if (lock.value >= locks_.size()) locks_.resize(lock.value + 1);
  return locks_[lock.value];
}

// --- life of the server -------------------------------------------------------------------------------------------

void ChubbyServer::started(Server& server) {
  ReplicatedService::started(server);
  server.strand().spawn(keep_time());
}

void ChubbyServer::begin_leading() {
  for (auto& [id, session] : sessions_) {
    session.ends = server().monotonic_now() + lease_;
    record_ttls(session);
  }
}

void ChubbyServer::record_ttls(const Session& renewed) const {
  for (std::uint32_t lock = 1; recorder().wants_details() && lock < locks_.size(); ++lock)
    if (locks_[lock].session != 0 && &sessions_.at(locks_[lock].session) == &renewed)
      record_ttl(Resource(lock), renewed.ends - server().monotonic_now());
}

void ChubbyServer::crashed(Ending how) {
  keep_alives_.clear();
  waiting_.clear();
  ReplicatedService::crashed(how);
}

void ChubbyServer::lose_memory() {
  sessions_.clear();
  locks_.clear();
  ReplicatedService::lose_memory();
}

/// Only the master ends sessions, and so gives a deadline.
void ChubbyServer::record(FactKind kind, const Command& command, Resource lock, std::uint64_t session) {
  if (!recorder().on()) return;
  std::int64_t deadline = 0;
  if (kind == FactKind::key_set || kind == FactKind::key_retimed) {
    const Duration left = sessions_.at(session).ends - server().monotonic_now();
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

}  // namespace lockstep::chubby
