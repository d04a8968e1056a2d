// The locks on SQL databases.
#include "algorithms/lists.hpp"
#include "algorithms/sql/advisory.hpp"
#include "algorithms/sql/for_update.hpp"
#include "algorithms/sql/pages.hpp"
#include "algorithms/sql/row.hpp"
#include "algorithms/sql/shedlock.hpp"
#include "algorithms/sql/version.hpp"

namespace lockstep::sql {
namespace {

using Made = std::unique_ptr<Lock>;

template <ShedLockTime time>
Made make_shedlock(const LockOptions& options, const LockPlace& place) {
  return std::make_unique<ShedLock>(options, place, time);
}

bool select_blocks(const LockOptions& options) { return options.own.as<ForUpdateOptions>().if_locked == IfLocked::wait; }

const LockOptions& for_update_defaults() {
  static const LockOptions options{
      .node_timeout = Client::no_timeout, .retry_delay = Distribution::constant(100ms), .own = Values(for_update_settings)};
  return options;
}

const LockOptions& one_node_defaults() {
  static const LockOptions options{.retry_delay = Distribution::constant(100ms)};
  return options;
}

/// They wait in the database's queue.
const LockOptions& session_defaults() {
  static const LockOptions options{.node_timeout = Client::no_timeout, .retry_delay = Distribution::constant(100ms)};
  return options;
}

/// A job that somebody else does is skipped.
const LockOptions& shedlock_defaults() {
  static const LockOptions options{
      .ttl = 60s, .retry_count = 0, .clock = ClockKind::wall, .own = Values(shedlock_settings)};
  return options;
}

}  // namespace

std::vector<Algorithm> locks() {
  return {
    {.name = "sql-row",
     .summary = "a row with a unique name, an owner and an expiry by the database's clock",
     .source = "PostgreSQL manual, INSERT ... ON CONFLICT",
     .service = "sql",
     .options = {"node_timeout", "retry_count", "retry_delay", "ttl", "clock", "check_elapsed", "extension"},
     .defaults = one_node_defaults(),
     .make = make<SqlRow>,
     .page = page_of_row,
     .may_last = true,
     .is_usual = true},
    {.name = "shedlock",
     .summary = "ShedLock: a row that expires by the clients' clocks; a client that finds it locked skips the job",
     .source = "lukas-krecan/ShedLock",
     .service = "sql",
     .options = {"node_timeout", "retry_count", "retry_delay", "ttl", "clock", "extension"},
     .defaults = shedlock_defaults(),
     .make = make_shedlock<ShedLockTime::client>,
     .page = page_of_shedlock,
     .version = "ShedLock 7.10",
     .loss_signal = LossSignal::never,
     .if_server_dies = ServerDeath::fails_after_reboot,
     .confirmed_with = "ShedLock 7.10.1"},
    {.name = "shedlock-db-time",
     .summary = "ShedLock with expiry by the database's clock",
     .source = "lukas-krecan/ShedLock, usingDbTime()",
     .service = "sql",
     .options = {"node_timeout", "retry_count", "retry_delay", "ttl", "clock", "extension"},
     .defaults = shedlock_defaults(),
     .make = make_shedlock<ShedLockTime::database>,
     .page = page_of_shedlock,
     .version = "ShedLock 7.10",
     .loss_signal = LossSignal::never,
     .if_server_dies = ServerDeath::fails_after_reboot},
    {.name = "sql-for-update",
     .summary = "SELECT ... FOR UPDATE: a row lock, held until the transaction ends",
     .source = "PostgreSQL manual, Explicit Locking",
     .service = "sql",
     .options = {"node_timeout", "retry_count", "retry_delay"},
     .defaults = for_update_defaults(),
     .make = make<SqlForUpdate>,
     .has_owner_id = false,
     .page = page_of_for_update,
     .is_reentrant = true,
     .if_server_dies = ServerDeath::fails_after_reboot,
     .blocks = select_blocks},
    {.name = "sql-advisory",
     .summary = "an advisory lock on an application-defined key, bound to the session",
     .source = "PostgreSQL manual, Advisory Locks; MariaDB manual, GET_LOCK",
     .service = "sql",
     .options = {"node_timeout", "retry_count", "retry_delay"},
     .defaults = session_defaults(),
     .make = make<SqlAdvisory>,
     .has_owner_id = false,
     .page = page_of_advisory,
     .is_reentrant = true,
     .if_server_dies = ServerDeath::fails_after_reboot,
     .blocks = always_blocks,
     .confirmed_with = "PostgreSQL 15, pgJDBC 42.7.15"},
    {.name = "sql-version",
     .summary = "optimistic locking: a row is taken over when its version has not changed for a whole lease",
     .source = "awslabs/amazon-dynamodb-lock-client",
     .service = "sql",
     .options = {"node_timeout", "retry_count", "retry_delay", "ttl", "clock", "extension"},
     .defaults = one_node_defaults(),
     .make = make<SqlVersion>,
     .has_owner_id = false,
     .page = page_of_version,
     .has_tokens = true},
  };
}

}  // namespace lockstep::sql
