#include "sim/services/sql/mariadb.hpp"

#include <algorithm>

#include "sim/kernel/assert.hpp"

namespace lockstep::sql {
namespace {

constexpr LockMode gap_lock{.exclusive = true, .row = false, .gap = true};
constexpr LockMode wish_to_insert{.exclusive = true, .row = false, .insert = true};

std::uint32_t bit_of(LockMode mode) {
  return 1u << (mode.exclusive * 8 + mode.row * 4 + mode.gap * 2 + mode.insert);
}

}  // namespace

void Mariadb::restart() {
  Database::restart();
  to_purge_.clear();
  end_of_table_.locks.claims.clear();
}

bool Mariadb::run_at_once(Session& session, const Statement& statement) {
  session.now = now_.wall;
  switch (statement.kind) {
    case StatementKind::begin:  // commits a transaction that is open
      if (session.state == TransactionState::open) end_transaction(session, true);
      return Database::run_at_once(session, statement);
    case StatementKind::rollback_to_savepoint:
      undo(session, session.changes_at_savepoint);
      if (!session.touched_at_savepoint) release(session, Lasts::transaction);  // else its locks stay
      return true;
    case StatementKind::advisory_unlock:
    case StatementKind::advisory_unlock_all:
    case StatementKind::advisory_holder:
      advisory_unlock(session, statement);
      return true;
    case StatementKind::select:
      session.touched = true;
      return Database::run_at_once(session, statement);
    default:
      return Database::run_at_once(session, statement);
  }
}

Task<void> Mariadb::run(Session& session, const Statement& statement) {
  session.locks_name = false;
  switch (statement.kind) {
    case StatementKind::advisory_lock:
    case StatementKind::try_advisory_lock:
      session.locks_name = true;
      return advisory_lock(session, statement);
    case StatementKind::insert:
    case StatementKind::insert_or_ignore:
    case StatementKind::insert_or_take_expired:
      session.touched = true;
      return insert(session, statement);
    default:
      session.touched = true;
      return change(session, statement);
  }
}

// --- rows ---------------------------------------------------------------------------------------------------------

Task<void> Mariadb::change(Session& session, Statement statement) {
  const bool scans = statement.key == all_rows;
  const bool locks_gaps = session.isolation == Isolation::repeatable_read;
  const bool writes = statement.kind == StatementKind::update || statement.kind == StatementKind::remove;
  const LockMode asked{.exclusive = statement.kind != StatementKind::select_for_share};
  Result& result = session.result;
  session.overwrites = false;

  for (Record* at = scans ? table_.first() : &table_.at(statement.key); at != nullptr; at = at->next) {
    Record& record = *at;
    Locked locked = Locked::not_yet;
    bool skips = false;
    while (record.in_index) {
      const bool is_absent = !record.newest.exists && record.writer != &session;
      const LockMode mode{.exclusive = asked.exclusive, .gap = locks_gaps && (scans || is_absent)};
      locked = lock_row(session, record, mode);
      if (locked != Locked::not_yet) break;
      skips = statement.if_locked == IfLocked::skip_locked;
      if (skips) break;
      if (statement.if_locked == IfLocked::nowait) {
        session.fail(Error::lock_timeout);
        co_return;
      }
      if (session.fail(co_await wait(session, record.locks, {.mode = mode})) != Error::none) co_return;
    }
    if (!record.in_index && !scans && locks_gaps) hold_row(session, behind(record), gap_lock);
    if (record.in_index && !skips) {
      if (record.newest.exists && holds(statement, record.newest.row, session)) {
        ++result.matched;
        if (!writes) {
          find(session, record, record.newest.row);
        } else if (statement.kind == StatementKind::remove) {
          ++result.rows;
          table_.remove(session, record);
          to_purge_.push_back(&record);
        } else {
          const Row row = changed(statement, record.newest.row, session);
          find(session, record, row);
          if (row != record.newest.row) {
            ++result.rows;
            table_.write(session, record, row);
          }
        }
      } else if (locked == Locked::newly && !locks_gaps && (writes || scans || !record.newest.exists)) {
        release(record.locks, record.locks.held_by(session, asked));
      }
    }
    if (!scans || (statement.limit != 0 && result.matched == statement.limit)) co_return;
  }
  if (locks_gaps) hold_row(session, end_of_table_, gap_lock);
}

Task<void> Mariadb::insert(Session& session, Statement statement) {
  Record& record = table_.at(statement.key);
  const Row row = changed(statement, {null, null, null, null}, session);  // its times are those before any waiting
  Result& result = session.result;
  session.overwrites = statement.kind == StatementKind::insert_or_take_expired;
  for (;;) {
    if (!record.in_index) {
      LockQueue& gap = behind(record).locks;
      if (gap.blocker(session, wish_to_insert) == nullptr) break;
      if (session.fail(co_await wait(session, gap, {.mode = wish_to_insert})) != Error::none) co_return;
      continue;
    }
    // Whoever finds the name there locks it for a look: with an exclusive lock if it would overwrite the row.
    LockMode mode{.exclusive = session.overwrites};
    Locked locked = lock_row(session, record, mode);
    if (locked != Locked::not_yet && !record.newest.exists) {
      mode = exclusive_lock;  // it is deleted: its place can be had
      const bool has_it = record.writer == &session || record.locks.held_by(session, mode) != nullptr;
      if (has_it || record.locks.blocker(session, mode) == nullptr) break;
      locked = Locked::not_yet;
    }
    if (locked == Locked::not_yet) {
      if (session.fail(co_await wait(session, record.locks, {.mode = mode})) != Error::none) co_return;
      continue;
    }
    if (statement.kind == StatementKind::insert) session.fail(Error::duplicate_key);
    if (statement.kind != StatementKind::insert_or_take_expired) co_return;
    const Value until = record.newest.row[static_cast<std::size_t>(Column::until)];
    if (until == null || until > session.now.ns() || row == record.newest.row) co_return;
    table_.write(session, record, row);
    find(session, record, row);
    result.rows = 2;
    co_return;
  }
  table_.write(session, record, row);
  find(session, record, row);
  if (!record.in_index) put_into_index(record);
  result.rows = 1;
}

// --- locks on rows and gaps ---------------------------------------------------------------------------------------

Mariadb::Locked Mariadb::lock_row(Session& session, Record& record, LockMode mode) {
  // Whoever has inserted a row has it locked without a claim, until somebody else asks.
  if (record.writer == &session && !mode.gap) return Locked::already;
  if (record.writer != nullptr && record.writer != &session) hold_row(*record.writer, record, exclusive_lock);
  if (record.locks.held_by(session, mode) != nullptr) return Locked::already;
  if (record.locks.blocker(session, mode) != nullptr) return Locked::not_yet;
  hold_row(session, record, mode);
  return Locked::newly;
}

void Mariadb::hold_row(Session& session, Record& record, LockMode mode) {
  if (record.locks.held_by(session, mode) != nullptr) return;
  hold(session, record.locks, {.mode = mode});
  if ((session.lock_kinds & bit_of(mode)) == 0) ++session.lock_records;  // those of one kind share a record
  session.lock_kinds |= bit_of(mode);
}

Record& Mariadb::behind(const Record& record) {
  for (Record* at = record.next; at != nullptr; at = at->next)
    if (at->in_index) return *at;
  return end_of_table_;
}

/// It divides a gap, and who has locked that has both parts now.
void Mariadb::put_into_index(Record& record) {
  record.in_index = true;
  const LockQueue& gap = behind(record).locks;
  for (const Claim& claim : gap.claims)
    if (claim.mode.gap)
      hold_row(*claim.session, record, {.exclusive = claim.mode.exclusive, .row = false, .gap = true});
}

/// What was locked here becomes a part of the gap, and who waited here looks again.
void Mariadb::take_out_of_index(Record& record) {
  record.in_index = false;
  Record& heir = behind(record);
  std::vector<Claim>& claims = record.locks.claims;
  for (const Claim& claim : claims) {
    const Session& session = *claim.session;
    const bool is_inherited =
        session.isolation == Isolation::repeatable_read || claim.mode.exclusive == session.overwrites;
    if (!claim.mode.insert && is_inherited)
      hold_row(*claim.session, heir, {.exclusive = claim.mode.exclusive, .row = false, .gap = true});
  }
  for (std::size_t i = 0; i < claims.size(); ++i)
    if (!claims[i].held) end_wait(*claims[i].session, Error::none);
  claims.clear();
}

void Mariadb::undone(const Change& change) {
  if (!change.was_in_index) take_out_of_index(*change.record);
}

/// Deleted rows leave the index when no reader wants to see them any more.
void Mariadb::clean_up() {
  if (to_purge_.empty()) return;
  const Commit oldest = oldest_snapshot();
  const auto is_done = [&](Record* record) {
    if (!record->in_index || record->newest.exists) return true;
    if (record->writer != nullptr || record->committed() > oldest) return false;
    take_out_of_index(*record);
    return true;
  };
  to_purge_.erase(std::remove_if(to_purge_.begin(), to_purge_.end(), is_done), to_purge_.end());
}

// --- advisory locks -----------------------------------------------------------------------------------------------

/// GET_LOCK.
Task<void> Mariadb::advisory_lock(Session& session, Statement statement) {
  LockQueue& queue = advisory(statement.id);
  Result& result = session.result;
  if (statement.timeout < Duration(0)) {  // MySQL would wait for ever
    result.value = null;
    co_return;
  }
  result.value = 1;
  if (Claim* claim = queue.held_by(session, exclusive_lock)) {
    ++claim->count;
    co_return;
  }
  const Claim claim{.mode = exclusive_lock, .lasts = Lasts::session};
  if (queue.blocker(session, exclusive_lock) == nullptr) {
    hold(session, queue, claim);
    co_return;
  }
  const bool waits = statement.kind == StatementKind::advisory_lock && statement.timeout > Duration(0);
  const Error error = waits ? co_await Wait(*this, session, queue, claim, statement.timeout) : Error::lock_timeout;
  if (error == Error::lock_timeout)
    result.value = 0;
  else if (error == Error::cancelled)
    result.value = null;
  else
    session.fail(error);
}

/// RELEASE_LOCK, RELEASE_ALL_LOCKS, IS_USED_LOCK.
void Mariadb::advisory_unlock(Session& session, const Statement& statement) {
  Value& value = session.result.value;
  if (statement.kind == StatementKind::advisory_unlock_all) {
    value = 0;
    for (LockQueue* queue : session.locked) {
      const Claim* claim = queue->is_advisory ? queue->held_by(session, exclusive_lock) : nullptr;
      if (claim != nullptr) value += claim->count;
    }
    return release(session, Lasts::session, Lasts::session);
  }
  LockQueue& queue = advisory(statement.id);
  if (queue.claims.empty()) return;  // nobody's: NULL
  Claim& holder = queue.claims.front();
  if (statement.kind == StatementKind::advisory_holder) {
    value = static_cast<Value>(holder.session->client);
    return;
  }
  value = holder.session == &session ? 1 : 0;
  if (holder.session == &session && --holder.count == 0) release(queue, &holder);
}

// --- waiting ------------------------------------------------------------------------------------------------------

Error Mariadb::waits(Session& session) {
  if (!session.waits_in->is_advisory) ++session.lock_records;
  while (Session* loser = victim(session)) {
    if (loser == &session) return Error::deadlock;
    end_wait(*loser, Error::deadlock);
  }
  return Error::none;
}

/// A claim before it is gone, and another one in its way.
void Mariadb::still_waits(Session& session) {
  if (blocker_of(session) == session.blocker) return;
  while (Session* loser = victim(session)) end_wait(*loser, Error::deadlock);
}

Session* Mariadb::blocker_of(const Session& session) const {
  if (session.waits_in == nullptr) return nullptr;
  const LockQueue& queue = *session.waits_in;
  const std::size_t place = queue.place_of(session);
  const Claim* blocker = queue.blocker(session, queue.claims[place].mode, 0, place);
  return blocker == nullptr ? nullptr : blocker->session;
}

Session* Mariadb::victim(Session& session) const {
  session.blocker = blocker_of(session);
  if (session.waits_in == nullptr) return nullptr;
  // Rows and advisory locks are watched by different parts of the server, so that a ring of both is not seen.
  const bool is_advisory = session.waits_in->is_advisory;
  const auto next = [&](const Session& waiter) -> Session* {
    return waiter.waits_in != nullptr && waiter.waits_in->is_advisory == is_advisory ? blocker_of(waiter) : nullptr;
  };
  Session* loser = &session;
  const auto done = [](const Session& one) { return one.changes.size() + one.lock_records; };
  // A ring that does not come back to this session was there before, and has been seen.
  std::size_t steps = 0;
  for (Session* other = next(session); other != &session; other = next(*other)) {
    if (other == nullptr || ++steps > 10'000) return nullptr;
    if (!is_advisory && done(*other) < done(*loser)) loser = other;
  }
  return loser;
}

/// After a deadlock of rows the whole transaction is gone; after any other error only the statement.
void Mariadb::failed(Session& session) {
  const bool loses_all = session.result.error == Error::deadlock && !session.locks_name;
  if (session.state == TransactionState::none || loses_all) {
    end_transaction(session, false);
    session.state = TransactionState::none;
  }
}

}  // namespace lockstep::sql
