// The names of mechanisms, and the short reason that each gives a cause.
#include <iterator>

#include "lab/analysis/cause/mechanism.hpp"
#include "sim/check/conclusion.hpp"

namespace lockstep {

std::string_view name_of(Mechanism mechanism) {
  static constexpr std::string_view names[] = {
      "unknown",
      "paused_past_expiry",
      "slowed_past_expiry",
      "work_outlasted_lease",
      "expired_when_granted",
      "slow_store",
      "renewal_cut_off",
      "renewal_unanswered",
      "client_clock",
      "server_clock",
      "lease_overestimated",
      "session_ended",
      "lost_in_restart",
      "evicted",
      "deleted_by_operator",
      "failover",
      "foreign_delete",
      "foreign_overwrite",
      "foreign_renewal",
      "late_release",
      "disjoint_quorums",
      "granted_while_held",
      "without_lock",
      "delayed_write",
      "unprotected_access",
      "unordered_tokens",
      "crashed_holder",
      "paused_client",
      "lost_reply",
      "lost_release",
      "late_request",
      "key_restored",
      "orphaned_key",
      "servers_unavailable",
      "waiter_cut_off",
      "requests_refused",
      "no_retry",
      "held_too_long",
      "overtaken",
      "lock_order",
      "not_reentrant",
      "rerun_after_release",
      "job_skipped",
      "job_unfinished",
      "job_not_started",
      "raft_state_lost",
      "raft_double_vote",
      "raft_minority_leader",
      "raft_stale_leader",
      "raft_log_conflict",
      "lost_wakeup",
      "livelock",
      "hung_request",
      "hung_release",
      "discarded_grant",
      "self_blocked",
      "non_atomic_token",
      "uncaught_exception",
      "permits_exhausted",
  };
  static_assert(std::size(names) == mechanism_count);
  return names[static_cast<std::size_t>(mechanism)];
}

bool leaves_orphan(Mechanism mechanism) {
  return mechanism == Mechanism::crashed_holder || mechanism == Mechanism::lost_reply ||
         mechanism == Mechanism::lost_release || mechanism == Mechanism::late_request ||
         mechanism == Mechanism::key_restored || mechanism == Mechanism::orphaned_key;
}

std::string_view title_of(Check check, Mechanism mechanism) {
  return check == Check::stuck_lock && leaves_orphan(mechanism) ? "lock unavailable (orphaned)" : title_of(check);
}

std::string_view reason_for(Mechanism mechanism, Check check) {
  const bool is_wait = is_liveness(check), is_token = check == Check::token_order;
  using enum Mechanism;
  switch (mechanism) {
    case paused_past_expiry:
      return "The holder was paused, and its lease expired before it had finished";
    case slowed_past_expiry:
      return "The holder was slowed down, and its lease expired before it had finished";
    case work_outlasted_lease:
      return "The critical section took longer than the lease";
    case expired_when_granted:
      return "The acquire returned so late that too little of its lease was left";
    case slow_store:
      return "The store did not reply in time, and the lease expired before the holder had finished";
    case renewal_cut_off:
      return "A network fault kept the holder from renewing, and it went on working";
    case renewal_unanswered:
      return "The lease was not renewed in time, and the holder went on working";
    case client_clock:
      return "A client's clock was wrong, and the lease depends on that clock";
    case server_clock:
      return is_wait ? "A server's clock was wrong, and the lease depends on that clock"
                     : "A server's clock was wrong, so the key expired early";
    case lease_overestimated:
      return "The holder took its lease for longer than its key lived";
    case session_ended:
      return "The service ended a client's session, and the client did not notice";
    case lost_in_restart:
      return is_token  ? "A restart lost the counter of the fencing tokens"
             : is_wait ? "A restart lost data that the lock depends on"
                       : "A restart lost the holder's key";
    case evicted:
      return is_token ? "A server evicted the counter of the fencing tokens" : "A server evicted the holder's key";
    case deleted_by_operator:
      return is_token ? "An operator deleted the counter of the fencing tokens"
                      : "An operator deleted the holder's key";
    case failover:
      return is_token ? "A failover lost the latest fencing token"
                      : "After a failover, the old and the new master disagreed about the lock";
    case foreign_delete:
      return "A client deleted another client's key";
    case foreign_overwrite:
      return "A client overwrote another client's key";
    case foreign_renewal:
      return "A client changed the TTL of another client's key";
    case late_release:
      return "The holder's own request deleted its key while it still relied on it";
    case disjoint_quorums:
      return "The two quorums had no node in common";
    case granted_while_held:
      return "An acquire succeeded although the lock was held";
    case without_lock:
      return "A client ignored that its acquire had failed";
    case delayed_write:
      return "A write was still in flight when the lock passed to another client";
    case unprotected_access:
      return "No exclusive lock covered both the read and the write";
    case unordered_tokens:
      return "A later holder got no larger fencing token";
    case non_atomic_token:
      return "The lock and its fencing token are taken in separate steps";
    case crashed_holder:
      return "A client crashed, and its key remained";
    case paused_client:
      return "A client was held up by a pause or a slowdown";
    case lost_reply:
      return "An acquire took effect, but its client never learned that it had the lock";
    case lost_release:
      return "A release failed, so the key outlived its holder";
    case late_request:
      return "A delayed request set the key when its client no longer wanted it";
    case key_restored:
      return "A restart brought back a key that had been released";
    case orphaned_key:
      return "A key without a holder blocked the lock";
    case servers_unavailable:
      return "The servers that the lock needs were unavailable";
    case waiter_cut_off:
      return "A network fault kept a waiting client from the servers";
    case requests_refused:
      return "Attempts were refused although the lock had no holder";
    case no_retry:
      return "The clients that wanted the lock sent no request for it in time";
    case held_too_long:
      return "Another client held the lock for much of the wait";
    case overtaken:
      return "Other clients acquired the lock ahead of the one that waited";
    case lost_wakeup:
      return "A client went on waiting when it could have had the lock";
    case livelock:
      return "The clients kept splitting the votes, so none won a majority";
    case hung_request:
      return "A client kept waiting for a reply that did not come";
    case hung_release:
      return "A release hung, so the key outlived its holder";
    case discarded_grant:
      return "An acquire took effect, but did not return the lock";
    case self_blocked:
      return "A client waited behind its own key";
    case lock_order:
      return "The clients acquired their locks in different orders";
    case permits_exhausted:
      return "Every permit was held by a client that was itself waiting";
    case not_reentrant:
      return "A client waited for a lock that it held itself";
    case rerun_after_release:
      return "The lock was free again before every worker had tried that job";
    case job_skipped:
      return "The lock was still held when the job was due";
    case job_unfinished:
      return "A worker left the job unfinished, and none ran it again";
    case job_not_started:
      return "No worker started the job";
    case raft_state_lost:
      return "A server lost its Raft log and its vote";
    case raft_double_vote:
      return "One term had conflicting votes";
    case raft_minority_leader:
      return "A server became leader without a majority";
    case raft_stale_leader:
      return "A server became leader without all committed entries";
    case raft_log_conflict:
      return "The servers' logs disagree about a committed entry";
    case uncaught_exception:
      return "An exception in the lock's library ended its client";
    case unknown:
    case count:
      break;
  }
  return "";
}

}  // namespace lockstep
