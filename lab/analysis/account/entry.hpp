// One thing that happened in a run, as values. vocabulary.hpp has its words.
#pragma once

#include <optional>
#include <vector>

#include "lab/analysis/index/story.hpp"

namespace lockstep::account {

/// Of one key on one server. Where servers agree through a leader, it is the leader's.
struct KeyChange {
  enum class Kind : std::uint8_t {
    created,
    overwritten,
    retimed,
    handed_over,  ///< the owner has become first in the lock's queue
    copied,       ///< from another server
    restored,     ///< from disk
    deleted,
    expired,
    evicted,
    lost  ///< in a crash
  };

  Kind kind{};
  Resource key{};
  ProcessId owner{};               ///< of an overwritten key, the former one. None: unknown, or several share it
  std::optional<Duration> ttl{};   ///< from now on, by the server's clock
  std::optional<Duration> left{};  ///< of the TTL that it had

  bool begins_key() const { return kind <= Kind::restored && kind != Kind::retimed; }
  bool ends_key() const { return kind >= Kind::deleted || kind == Kind::overwritten; }
  bool shortens_ttl() const { return kind == Kind::retimed && ttl && (!left || *ttl < *left); }
};

/// What became of a request.
enum class Answer : std::uint8_t {
  // Its client got no result.
  no_connection,
  undelivered,  ///< it timed out before the server had it
  timed_out,
  unanswered,  ///< and it had no timeout, or the run ended first
  error,       ///< `value` is the ReplyError
  // It got one, or was told to wait.
  waits,
  refused,
  queued,  ///< of a script, directly behind a record of `peer`
  unchanged,
  found,  ///< by a lookup
  drawn,  ///< `value` is the number
  confirmed,
  unconfirmed,
  acknowledged,
  changed  ///< `value` is a ReplyError, if the reply was one nevertheless
};

/// Why the protected store rejected a write.
enum class Rejection : std::uint8_t { outdated_version, sold_out, lower_token, used_token };

enum class EntryKind : std::uint8_t {
  // At a server.
  request,    ///< `answer`, with `changes` or the key that it `found`
  change,     ///< `changes` that no request made. `peer`: the server from which they came
  late_copy,  ///< `peer` passes a key on to `server`, and the network holds that up. `value` 1: it never arrives
  departure,  ///< from the lock's queue, before its turn. `value` 1: with its session
  read,       ///< of the protected store: `value`
  write,      ///< `value`, with the fencing `token`
  fence,      ///< `token`
  rejection,  ///< `value` is the Rejection
  // Of a client. A `length` is what is left of its lease, on its own clock.
  acquire,
  decision,  ///< of a built-in lock
  result,    ///< of a function of a Lua lock
  grant,     ///< `token`. `peer`: another client that is in the critical section, although it must not be
  give_up,
  entry_without_lock,
  renewal,
  failed_renewal,  ///< `value` 1: it was told that its lease is over
  lease_end,       ///< in the critical section. `value` 1: by such a report
  abandon,         ///< `value` 1: its lease is over
  release,         ///< it begins. `value` 1: the client leaves its critical section for that
  job_due,         ///< `value` is the number of a job
  job_begin,
  job_end,
  // Faults. Their `length` is missing if they last to the end of the run.
  pause,
  suspension,
  crash,
  slowdown,  ///< `value`: thousandths
  slow_command,
  cancellation,  ///< of a task. `value` is the LockCallKind that it interrupts
  partition,
  link_change,
  clock_jump,    ///< by `length`
  clock_rate,    ///< `value`: ppb
  clock_offset,  ///< by `length`, from the start
  // Their ends.
  resume,
  restart,  ///< `value` 1: with empty memory, 2: from its disk
  partition_end,
  link_change_end,
  // Of a group of servers.
  promotion,     ///< `peer`: who ordered it. `found`: a holder whose key the new master lacks
  demotion,      ///< to a replica of `peer`
  candidacy,     ///< `value` 1: after a split vote
  vote,          ///< for `peer`
  election,      ///< with `value` votes
  server_event,  ///< any other that its service has a sentence for
  violation
};

struct Entry {
  EntryKind kind{};
  TrueTime at{};
  std::size_t fact = 0;  ///< its event; of a deadline, the last event before it
  ProcessId subject{};   ///< the client whose request, key or call it is, or else the process that it happens to
  ProcessId server{};
  ProcessId peer{};
  Resource lock{};
  AcquisitionId acquisition{};
  Phase phase = Phase::outside;  ///< of that acquisition, when the request was sent

  Answer answer{};
  std::vector<KeyChange> changes{};
  std::optional<ProcessId> found{};  ///< the owner of the lock's key, if there is one
  std::int64_t value = 0;
  std::uint64_t token = 0;
  std::uint64_t highest_token = 0;  ///< that the store had accepted before this access
  std::optional<Duration> length{};
  int line = 0;  ///< of a Lua lock

  // What it was derived from, if not from `fact` alone.
  bool is_deadline = false;  ///< no event marks its time
  const exports::Exchange* exchange = nullptr;
  const LockDecision* decision = nullptr;
  const LuaMark* mark = nullptr;
  const exports::Cut* cut = nullptr;
  const exports::LinkChange* link_change = nullptr;
  const Violation* violation = nullptr;

  bool is_request() const { return exchange != nullptr; }
  bool is_access() const { return kind >= EntryKind::read && kind <= EntryKind::rejection; }
  bool is_fault() const { return kind >= EntryKind::pause && kind <= EntryKind::clock_offset; }
  bool is_clock_fault() const { return kind >= EntryKind::clock_jump && kind <= EntryKind::clock_offset; }
  bool is_recovery() const { return kind >= EntryKind::resume && kind <= EntryKind::link_change_end; }
  bool has_no_result() const { return kind == EntryKind::request && answer <= Answer::error; }
  /// A replica follows its master.
  bool is_copy() const { return kind == EntryKind::change && peer; }
  /// It ends an attempt or a renewal without success.
  bool is_rejected_attempt() const {
    return decision != nullptr ? !decision->is_accepted
                               : mark != nullptr && mark->kind != LuaMark::Kind::releases &&
                                     mark->returned != Outcome::yes && mark->kind != LuaMark::Kind::renews;
  }
  bool has(KeyChange::Kind change) const {
    for (const KeyChange& one : changes)
      if (one.kind == change) return true;
    return false;
  }
};

}  // namespace lockstep::account
