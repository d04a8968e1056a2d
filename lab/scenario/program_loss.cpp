// How a client's program keeps its leases, learns that it has lost one, and abandons its work.
//
// After a pause, the library's thread that raises the loss signal and the program's overdue timer are runnable at once.
// Each gets a random scheduling delay, so the signal stops the next write in half of such pauses, as measured on etcd
// and Consul (tests/analysis/contract/libraries_test.cpp).
#include <algorithm>
#include <utility>

#include "lab/scenario/program.hpp"
#include "sim/lock/renewal.hpp"

namespace lockstep {

void ClientProgram::start_renewing(Client& client, Resource lock) {
  Held& mine = *held(lock);
  mine.renewal =
      keep_renewing(client, *memory_->lock, mine.lease, *options_,
                    [this, &client, &mine](const AcquireResult& result) { return renewed(client, mine, result); });
  mine.renewal.start();
}

bool ClientProgram::renewed(Client& client, Held& mine, const AcquireResult& result) {
  if (result.granted()) {
    mine.lease = result.lease;
    record(client, FactKind::extended, mine);
    return !mine.abandoned;
  }
  const bool is_lost = result.outcome == Outcome::no;
  const bool leaves = is_lost ? watches_ : spec_->on_failed_renewal == OnNews::act;
  // A program that does not look at the result has not been notified.
  record(client, FactKind::extension_failed, mine, is_lost && leaves ? Outcome::no : Outcome::none);
  if (leaves) signal_loss(mine);
  return !leaves;
}

// In what follows, an empty `lock` stands for all locks.

void ClientProgram::leases_extended(LocalTime valid_until) { lease_extended({}, valid_until); }
void ClientProgram::leases_in_doubt() { lease_in_doubt({}); }
void ClientProgram::leases_lost() { lose({}, watches_); }
void ClientProgram::lease_lost(Resource lock) { lose(lock, watches_); }
void ClientProgram::leases_rolled_back() { lose({}, spec_->on_refused_renewal != OnNews::ignore); }

void ClientProgram::lease_extended(Resource lock, LocalTime valid_until) {
  for (const auto& held : memory_->held) {
    if (!held->is_affected(lock)) continue;
    held->lease.valid_until = valid_until;
    record(*memory_->client, FactKind::extended, *held);
  }
}

void ClientProgram::lease_in_doubt(Resource lock) {
  for (const auto& held : memory_->held)
    if (held->is_affected(lock)) renewed(*memory_->client, *held, Outcome::unknown);
}

void ClientProgram::lease_watch_failed(Resource lock) {
  for (const auto& held : memory_->held) {
    if (!held->is_affected(lock)) continue;
    record(*memory_->client, FactKind::extension_failed, *held);
    if (listens()) signal_loss(*held);
  }
}

/// For a program that does not leave, the lease has expired: "on_expiry" says what that means.
void ClientProgram::lose(Resource lock, bool leaves) {
  Client& client = *memory_->client;
  // The innermost first, so that each is recorded as lost before it is abandoned with an outer one.
  for (std::size_t i = memory_->held.size(); i-- > 0;) {
    Held& held = *memory_->held[i];
    if (!held.is_affected(lock)) continue;
    held.lost = true;
    held.lease.valid_until = std::min(held.lease.valid_until, client.now(held.lease.valid_until.clock));
    record(client, FactKind::extension_failed, held, Outcome::no);
    if (leaves) signal_loss(held);
  }
  client.process().interruptible_work().wake();
}

void ClientProgram::signal_loss(Held& held) {
  if (!is_timer_overdue()) return abandon(*memory_->client, held);
  held.signal = abandon_when_scheduled(held);
  held.signal.start();
}

Task<void> ClientProgram::abandon_when_scheduled(Held& held) {
  co_await memory_->client->sleep_for(scheduling_delay());
  abandon(*memory_->client, held);
}

Task<void> ClientProgram::sleep_watching(Client& client, Duration length) {
  memory_->timer = client.monotonic_now() + length;
  memory_->paused_before_timer = client.strand().stopped_for();
  co_await client.sleep_for(length);
  if (is_timer_overdue()) co_await client.sleep_for(scheduling_delay());
  memory_->timer = MonotonicTime::max();
}

bool ClientProgram::is_timer_overdue() const {
  const Client& client = *memory_->client;
  return client.monotonic_now() > memory_->timer && client.strand().stopped_for() > memory_->paused_before_timer;
}

Duration ClientProgram::scheduling_delay() {
  if (!scheduling_) scheduling_ = world_->choices().stream("client/" + spec_->name + "/scheduling");
  return scheduling_->duration(Distribution::uniform(1us, 100us));
}

bool ClientProgram::too_late(Client& client) {
  Held* lock = innermost();
  if (lock == nullptr || lock->abandoned) return false;
  if (client.now(lock->lease.valid_until.clock) < lock->lease.valid_until) return false;
  lock->renewal.reset();
  lock->has_expired = !algorithm_->stays_alive && !algorithm_->is_reentrant;
  abandon(client, *lock);
  return true;
}

/// Renewals end by themselves, since this may be called from one.
void ClientProgram::abandon(Client& client, Held& held) {
  bool is_nested = false;
  for (const auto& other : memory_->held) {
    is_nested = is_nested || other.get() == &held;
    if (is_nested && other->granted && !std::exchange(other->abandoned, true))
      record(client, FactKind::lease_abandoned, *other);
  }
  client.process().interruptible_work().wake();
}

}  // namespace lockstep
