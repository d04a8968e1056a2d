#include "sim/services/sql/postgresql.hpp"

namespace lockstep::sql {

bool Postgresql::run_at_once(Session& session, const Statement& statement) {
  if (session.state == TransactionState::none) session.now = now_.wall;
  const bool ends = statement.kind == StatementKind::commit || statement.kind == StatementKind::rollback ||
                    statement.kind == StatementKind::rollback_to_savepoint;
  if (session.state == TransactionState::failed && !ends) {
    session.fail(Error::in_failed_transaction);
    return true;
  }
  switch (statement.kind) {
    case StatementKind::savepoint:
      if (session.has_savepoint) keep_savepoint(session);
      return Database::run_at_once(session, statement);
    case StatementKind::rollback_to_savepoint:
      back_to_savepoint(session);
      session.state = TransactionState::open;
      return true;
    case StatementKind::advisory_unlock:
    case StatementKind::advisory_unlock_all:
      snapshot(session, session.isolation == Isolation::repeatable_read);  // it is a SELECT
      session.result.value = static_cast<Value>(advisory_unlock(session, statement));
      return true;
    default:
      return Database::run_at_once(session, statement);
  }
}

Task<void> Postgresql::run(Session& session, const Statement& statement) {
  switch (statement.kind) {
    case StatementKind::insert:
    case StatementKind::insert_or_ignore:
    case StatementKind::insert_or_take_expired:
      return insert(session, statement);
    case StatementKind::advisory_lock:
    case StatementKind::try_advisory_lock:
      return advisory_lock(session, statement);
    default:
      return change(session, statement);
  }
}

// --- rows ---------------------------------------------------------------------------------------------------------

Task<void> Postgresql::change(Session& session, Statement statement) {
  const bool scans = statement.key == all_rows;
  const Commit start = snapshot(session, scans || session.isolation == Isolation::repeatable_read);
  const bool exclusive = statement.kind != StatementKind::select_for_share;
  Result& result = session.result;

  for (Record* at = scans ? table_.first() : &table_.at(statement.key); at != nullptr; at = at->next) {
    Record& record = *at;
    const Version* seen = table_.seen(record, session, start);
    if (seen != nullptr && holds(statement, seen->row, session)) {
      const Locked locked = co_await lock_row(session, record, *seen, exclusive, statement.if_locked);
      if (locked == Locked::failed) co_return;
      const bool fits = locked == Locked::as_seen ||
                        (locked == Locked::changed && holds(statement, record.newest.row, session));
      if (fits) {
        if (statement.kind == StatementKind::update)
          table_.write(session, record, changed(statement, record.newest.row, session));
        if (statement.kind == StatementKind::remove)
          table_.remove(session, record);
        else
          find(session, record, record.newest.row);
        ++result.rows;
      }
    }
    if (!scans || (statement.limit != 0 && result.rows == statement.limit)) break;
  }
}

/// Locks the row in its newest version.
Task<Postgresql::Locked> Postgresql::lock_row(Session& session, Record& record, Version seen, bool exclusive,
                                              IfLocked if_locked) {
  const LockMode mode{.exclusive = exclusive};
  Commit version = seen.commit;
  if (record.writer == &session) co_return Locked::as_seen;
  bool first_in_line = false;
  for (;;) {
    if (record.committed() != version) {
      if (std::exchange(first_in_line, false)) leave_line(session, record);
      if (session.isolation == Isolation::repeatable_read) {
        session.fail(Error::serialization_failure);
        co_return Locked::failed;
      }
      const Version& newest = record.past.back();
      if (!newest.exists || newest.life != seen.life) co_return Locked::gone;
      version = newest.commit;
    }
    const Claim* holder = record.locks.blocker(session, mode);
    if (holder == nullptr) break;
    if (if_locked == IfLocked::skip_locked) co_return Locked::skipped;
    if (if_locked == IfLocked::nowait) {
      session.fail(Error::lock_not_available);
      co_return Locked::failed;
    }

    const bool is_known = record.locks.held_by(session, {}) != nullptr;           // who has a weaker lock already
    const bool follows = version != seen.commit && record.writer != nullptr;      // or comes from an old line
    Error error{};
    if (!first_in_line && !is_known && !follows) {
      const Claim place{.mode = mode, .lasts = lasts(session), .version = version};
      if (record.line.blocker(session, mode, version, record.line.claims.size()) != nullptr)
        error = co_await wait(session, record.line, place);
      else
        hold(session, record.line, place);
      first_in_line = error == Error::none;
    } else {
      error = co_await wait(session, end_of(*holder), {});
    }
    if (error != Error::none) {
      if (first_in_line) leave_line(session, record);
      session.fail(error);
      co_return Locked::failed;
    }
  }
  if (record.locks.held_by(session, mode) == nullptr)
    hold(session, record.locks, {.mode = mode, .lasts = lasts(session)});
  if (first_in_line) leave_line(session, record);
  co_return version == seen.commit ? Locked::as_seen : Locked::changed;
}

void Postgresql::leave_line(Session& session, Record& record) {
  const Claim* place = record.line.held_by(session, {});
  if (place != nullptr) release(record.line, place);
}

LockQueue& Postgresql::end_of(const Claim& claim) {
  return claim.lasts == Lasts::savepoint ? claim.session->end_after_savepoint : claim.session->end;
}

Task<void> Postgresql::insert(Session& session, Statement statement) {
  Record& record = table_.at(statement.key);
  const bool is_repeatable = session.isolation == Isolation::repeatable_read;
  const Commit start = snapshot(session, is_repeatable);
  const Row row = changed(statement, {null, null, null, null}, session);  // its times are those before any waiting
  for (;;) {
    if (record.writer != nullptr && record.writer != &session) {  // its end decides whether the name is taken
      const Claim* writer = record.locks.held_by(*record.writer, exclusive_lock);
      if (session.fail(co_await wait(session, end_of(*writer), {})) != Error::none) co_return;
      continue;
    }
    if (!record.newest.exists) break;
    if (statement.kind == StatementKind::insert) {
      session.fail(Error::duplicate_key);
      co_return;
    }
    const Version* seen = table_.seen(record, session, start);
    if (is_repeatable && (seen == nullptr || seen->commit != record.newest.commit)) {
      session.fail(Error::serialization_failure);
      co_return;
    }
    if (statement.kind == StatementKind::insert_or_ignore) co_return;
    const Locked locked = co_await lock_row(session, record, record.newest, true, IfLocked::wait);
    if (locked == Locked::failed) co_return;
    if (locked != Locked::as_seen) continue;
    const Value until = record.newest.row[static_cast<std::size_t>(Column::until)];
    const bool has_condition = statement.where[0].with.kind != TermKind::none;
    const bool is_expired = has_condition ? holds(statement, record.newest.row, session) : until != null && until <= session.now.ns();
    if (!is_expired) co_return;  // and the row stays locked
    break;
  }
  if (record.locks.held_by(session, exclusive_lock) == nullptr)
    hold(session, record.locks, {.mode = exclusive_lock, .lasts = lasts(session)});
  table_.write(session, record, row);
  find(session, record, row);
  session.result.rows = 1;
}

// --- advisory locks -----------------------------------------------------------------------------------------------

Task<void> Postgresql::advisory_lock(Session& session, Statement statement) {
  LockQueue& queue = advisory(statement.id);
  const LockMode mode{.exclusive = !statement.shared};
  const Lasts how_long = statement.until_transaction_ends ? lasts(session) : Lasts::session;
  snapshot(session, session.isolation == Isolation::repeatable_read);  // it is a SELECT
  session.result.value = 1;
  for (Claim& claim : queue.claims) {
    if (claim.session != &session || claim.mode.exclusive != mode.exclusive) continue;
    if (claim.lasts == how_long) {
      ++claim.count;
    } else {
      hold(session, queue, {.mode = mode, .lasts = how_long});
    }
    co_return;
  }
  const Claim claim{.mode = mode, .lasts = how_long};
  // Who only tries does not pass anybody who waits, even with a lock of the other kind in hand.
  const bool tries = statement.kind == StatementKind::try_advisory_lock;
  if (queue.blocker(session, mode, 0, tries ? queue.claims.size() : place_for(session, queue)) == nullptr)
    hold(session, queue, claim);
  else if (tries)
    session.result.value = 0;
  else
    session.fail(co_await wait(session, queue, claim));
}

bool Postgresql::advisory_unlock(Session& session, const Statement& statement) {
  if (statement.kind == StatementKind::advisory_unlock_all) {
    release(session, Lasts::session, Lasts::session);
    return true;
  }
  LockQueue& queue = advisory(statement.id);
  for (Claim& claim : queue.claims) {
    if (claim.session != &session || claim.lasts != Lasts::session) continue;
    if (claim.mode.exclusive == statement.shared) continue;
    if (--claim.count == 0) release(queue, &claim);
    return true;
  }
  return false;
}

// --- waiting ------------------------------------------------------------------------------------------------------

/// Who has a lock already passes those who wait for him.
std::size_t Postgresql::place_for(const Session& session, LockQueue& queue) const {
  return !session.locked.empty() && queue.held_by(session, {}) != nullptr ? queue.first_waiting() : queue.claims.size();
}

Error Postgresql::waits(Session& session) {
  set_limit(session, Limit::deadlock, limits_.deadlock_timeout);
  return Error::none;
}

void Postgresql::limit_reached(Session& session, Limit limit) {
  if (limit == Limit::lock)
    end_wait(session, Error::lock_not_available);
  else if (waits_for_itself(session))
    end_wait(session, Error::deadlock);
}

/// Whether a holder of this queue waits in it, directly or through other holders. A deadlock needs that, because a
/// waiter leads only to earlier claims of its own queue. Unlike the full search, this skips the waiters.
bool Postgresql::leads_back_to(const LockQueue& start) {
  ++searches_;
  to_visit_.clear();
  const auto visit = [this](Session* holder) {
    if (holder->waits_in != nullptr && std::exchange(holder->mark, searches_) != searches_) to_visit_.push_back(holder);
  };
  for (const LockQueue* queue = &start;; to_visit_.pop_back()) {
    if (queue->owner != nullptr) {
      visit(queue->owner);
    } else {
      for (const Claim& claim : queue->claims)
        if (claim.held) visit(claim.session);
    }
    if (to_visit_.empty()) return false;
    queue = to_visit_.back()->waits_in;
    if (queue == &start) return true;
  }
}

/// Whether those for whom it waits wait for it in the end.
bool Postgresql::waits_for_itself(Session& start) {
  if (start.waits_in == nullptr || !leads_back_to(*start.waits_in)) return false;
  ++searches_;
  bool found = false;
  const auto visit = [&](Session* session) {
    found |= session == &start;
    if (std::exchange(session->mark, searches_) != searches_) to_visit_.push_back(session);
  };
  to_visit_.assign(1, &start);
  while (!to_visit_.empty() && !found) {
    const Session& session = *to_visit_.back();
    to_visit_.pop_back();
    if (session.waits_in == nullptr) continue;
    const LockQueue& queue = *session.waits_in;
    if (queue.owner != nullptr) {
      visit(queue.owner);
      continue;
    }
    const std::size_t place = queue.place_of(session);
    for (std::size_t i = 0; i < place; ++i) {
      const Claim& other = queue.claims[i];
      if (other.session == &session || other.version != session.waits_for) continue;
      if (in_the_way(queue.claims[place].mode, other.mode)) visit(other.session);
    }
  }
  return found;
}

/// Its locks are free at once, and nothing but a rollback will do.
void Postgresql::failed(Session& session) {
  if (session.state == TransactionState::failed) return;
  if (session.state == TransactionState::open && session.has_savepoint)
    back_to_savepoint(session);
  else
    end_transaction(session, false);
  if (session.state == TransactionState::open) session.state = TransactionState::failed;
}

/// There is a new savepoint: no rollback but that of the transaction undoes what came before it.
void Postgresql::keep_savepoint(Session& session) {
  for (LockQueue* queue : session.locked)
    for (Claim& claim : queue->claims)
      if (claim.session == &session && claim.lasts == Lasts::savepoint) claim.lasts = Lasts::transaction;
  std::vector<Claim>& waiters = session.end_after_savepoint.claims;
  for (const Claim& waiter : waiters) {
    waiter.session->waits_in = &session.end;
    session.end.claims.push_back(waiter);
  }
  waiters.clear();
}

void Postgresql::back_to_savepoint(Session& session) {
  undo(session, session.changes_at_savepoint);
  release(session, Lasts::savepoint);
  wake(session.end_after_savepoint);
}

}  // namespace lockstep::sql
