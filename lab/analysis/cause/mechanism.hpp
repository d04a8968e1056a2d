// The names by which failures are told apart.
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/check/verdict.hpp"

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

/// Whether a key remains without a holder.
bool leaves_orphan(Mechanism mechanism);
/// The short reason that opens a cause, without a full stop. It leaves the harm to the steps. Empty for `unknown`.
std::string_view reason_for(Mechanism mechanism, Check check);

}  // namespace lockstep
