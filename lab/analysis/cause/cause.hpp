// The cause of a violation, as a value derived from the trace. Reports word it; the shrinker and the search compare it.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "lab/analysis/index/story.hpp"
#include "sim/check/verdict.hpp"
#include "sim/model/fault.hpp"

namespace lockstep {

/// How a violation came about. lab/analysis/cause/README.md describes each.
enum class Mechanism : std::uint8_t {
  unknown,
  // The holder outlived its lease or session.
  paused_past_expiry,
  slowed_past_expiry,
  work_outlasted_lease,
  expired_when_granted,
  slow_store,
  renewal_cut_off,
  renewal_unanswered,
  // The service dropped or ignored a lock that its holder considered valid.
  client_clock,
  server_clock,
  lease_overestimated,
  session_ended,
  lost_in_restart,
  evicted,
  deleted_by_operator,
  failover,
  foreign_delete,
  foreign_overwrite,
  foreign_renewal,
  late_release,
  disjoint_quorums,
  granted_while_held,
  // Data and fencing tokens.
  without_lock,
  delayed_write,
  unprotected_access,
  unordered_tokens,
  // Progress.
  crashed_holder,
  paused_client,
  lost_reply,
  lost_release,
  late_request,
  key_restored,
  orphaned_key,
  servers_unavailable,
  waiter_cut_off,
  requests_refused,
  no_retry,
  held_too_long,
  overtaken,
  lock_order,
  not_reentrant,
  // Jobs.
  rerun_after_release,
  job_skipped,
  job_unfinished,
  job_not_started,
  // Raft.
  raft_state_lost,
  raft_double_vote,
  raft_minority_leader,
  raft_stale_leader,
  raft_log_conflict,
  // Progress, continued: the numbers above are released.
  lost_wakeup,
  livelock,
  hung_request,
  hung_release,
  discarded_grant,
  self_blocked,
  // Fencing tokens, continued.
  non_atomic_token,
  // A real library.
  uncaught_exception,
  // Progress, continued.
  permits_exhausted,
  count
};
inline constexpr std::size_t mechanism_count = static_cast<std::size_t>(Mechanism::count);

/// The enumerator's name: "paused_past_expiry".
std::string_view name_of(Mechanism mechanism);
/// The check's title, or a more specific one that the mechanism justifies: "lock unavailable (orphaned)".
std::string_view title_of(Check check, Mechanism mechanism);

/// A fault or an event of a cause. An event never refers to a fault, so it can be told without one.
struct Evidence {
  enum class Kind : std::uint8_t {
    event,          ///< or a fault, if `fault` is not 0
    further_fault,  ///< told after the events
    context,        ///< an event that shows no mechanism, such as a grant
    expiry,         ///< of `who`'s lease, session or key
    clock,          ///< the error of a clock without a fault
    unfenced_read,  ///< at the store in `group`
    breach,         ///< a broken obligation, which a sentence tells instead of the events
    wait,           ///< of `who` or `group`, from `at` to `until`
    remark,         ///< on the test of the faults
  };

  /// A literal with gaps named after the members below. One that begins with a comma or a space continues the previous.
  std::string_view pattern;
  ProcessId who{}, whom{};
  std::vector<ProcessId> group{};
  TrueTime at{}, until{};
  Duration length{0};
  std::int64_t count = 0, total = 0;
  Resource resource{};
  std::string detail{};
  std::optional<Fact> fact{};  ///< if present, `pattern` is a service's own and has gaps for the fields of this event
  std::size_t fault = 0;       ///< if it names a fault of the run, a number that only this fault has
  Kind kind = Kind::event;
  std::optional<FaultOccurrence> occurrence{};  ///< of a tested fault
  std::optional<FactKind> event{};  ///< the one at `at` that it tells of, where that instant may have several
  std::string_view label{};         ///< a pattern for a timeline, where that event alone says too little
};

/// What is known about the faults that a cause names.
enum class FaultTest : std::uint8_t {
  untested,        ///< they were read from the trace
  too_long,        ///< likewise, since the run is too long to repeat
  not_repeatable,  ///< likewise, since the violation did not recur
  sufficient,      ///< they alone give the violation; the limit on repetitions ended the search for fewer
  minimal,         ///< they alone give the violation, and none of them can be removed
};

/// Any fault may move events by a few network delays. A cause ignores a shift of up to this length.
inline constexpr Duration unstated_shift_max = 100ms;

struct Cause {
  Mechanism mechanism = Mechanism::unknown;
  std::vector<Evidence> evidence;  ///< in the order in which it is told; never empty
  FaultTest fault_test = FaultTest::untested;
  /// With only the named faults: how much later the violation begins, and how much longer a wait lasts.
  Duration begin_shift{0}, wait_shift{0};
};

/// From the trace alone, so its faults are untested. Linear in the trace.
Cause cause_of(const Trace& trace, const exports::Story& story, const Violation& violation);
/// The same for each of them; the trace is indexed only once.
std::vector<Cause> causes_of(const Trace& trace, const exports::Story& story, std::span<const Violation> violations);

/// One sentence without a final full stop: "alice was paused from 0.050 s to 15.000 s; its lease expired at ...".
std::string describe(const Trace& trace, const Cause& cause);
/// The same with times in milliseconds, unless two would then look alike.
std::string describe_briefly(const Trace& trace, const Cause& cause);
/// The same for a picture, with as few decimals as tell its times apart.
std::string short_text_of(const Trace& trace, const Cause& cause);

bool continues_clause(const Evidence& evidence);
/// Each observation, with those that continue it.
std::vector<Cause> clauses_of(const Cause& cause);
/// The first of those that is more than context.
Cause first_clause_of(Cause cause);

/// The violation whose cause a report states: the first of mutual exclusion, or else the first of all.
std::optional<std::size_t> headline_violation(std::span<const Violation> violations);

}  // namespace lockstep
