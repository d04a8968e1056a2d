#include "extras/choose/diagnosis/candidates.hpp"

#include <array>

namespace lockstep::choose {
namespace {

using enum Symptom;
using enum Candidate::Occurs;

bool is_scheduled(const JobSystem& system, const Option& option) {
  return system.shape == Workload::scheduled && system.hosts > 1 && !records_ticks(option) &&
         !terms_of(option).redelivers;
}
bool goes_by_clock(const JobSystem& system, const Option& option) {
  return is_scheduled(system, option) && !system.is_out_of_phase();
}
bool is_pooled(const JobSystem& system) { return system.pooled; }
bool is_out_of_phase(const JobSystem& system) { return system.is_out_of_phase() && system.hold_at_least < system.jobs; }
bool has_jobs(const JobSystem& system, const Option& /*option*/) { return system.shape != Workload::leader; }
bool has_queue(const JobSystem& system, const Option& option) {
  const LibraryTerms& terms = terms_of(option);
  return has_jobs(system, option) && (terms.redelivers || (system.shape != Workload::scheduled && !terms.manages_lock));
}
/// A scheduler, an election or a migration tool makes the calls itself.
bool is_called_by_program(const JobSystem& system, const Option& option) {
  return has_jobs(system, option) && terms_of(option).workload == Workload::jobs && !terms_of(option).manages_lock;
}
bool overruns(const JobSystem& /*system*/, const Option& option) {
  return can_overrun(option) && !option.expires_when_idle;
}
bool is_renewed_by_program(const JobSystem& /*system*/, const Option& option) {
  const Algorithm& lock = algorithm_of(option);
  return is_renewed(option) && (lock.uses("watchdog") || (can_renew(option) && !terms_of(option).always_renews));
}
bool has_session(const JobSystem& /*system*/, const Option& option) {
  return algorithm_of(option).service == "sql" && !algorithm_of(option).uses("ttl");
}
/// A job queue keeps its connection alive.
bool may_be_idle(const JobSystem& system, const Option& option) {
  return has_session(system, option) && !terms_of(option).redelivers;
}
bool may_be_pooled(const JobSystem& system, const Option& option) {
  return terms_of(option).belongs_to_session && !system.is_on_sql_server &&
         (system.pooled || !system.is_given("pooled"));
}
bool holds_a_lock(const JobSystem& /*system*/, const Option& option) { return !option.may_overlap; }
bool renews_too_late(const JobSystem& system) { return system.renew >= system.ttl; }
bool is_released_by_program(const JobSystem& /*system*/, const Option& option) {
  return !algorithm_of(option).is_election;
}
/// Its job is started again if its holder dies.
bool reruns(const JobSystem& system, const Option& option) {
  return terms_of(option).redelivers || (terms_of(option).fires_once && system.recovers);
}
bool expires_on_redis(const JobSystem& /*system*/, const Option& option) {
  return algorithm_of(option).service == "redis" && has_ttl(option) && !algorithm_of(option).majority &&
         !algorithm_of(option).stays_alive;
}
bool is_on_redis(const JobSystem& /*system*/, const Option& option) { return algorithm_of(option).service == "redis"; }

constexpr auto candidate_rows = std::to_array<Candidate>({
    {.symptom = ran_twice,
     .name = "overrun",
     .signs = "overlap long-job load",
     .program = Program::long_job,
     .applies = overruns,
     .counted = Cause::overrun,
     .weight = 10,
     .usual_size = 1h,
     .occurs = at_any_rate,
     .condition = "a job takes over {size}, and its lock expires{tick}",
     .look_for = "Runs that overlap, of which the first took over {size}{lost}.",
     .fix = "{raise} the longest job{renew}."},
    {.symptom = ran_twice,
     .name = "pause",
     .signs = "overlap load",
     .fault = "pause@worker",
     .counted = Cause::pause,
     .weight = 6,
     .usual_size = 1min,
     .condition = "the holder pauses{over}{tick}",
     .look_for = "A gap in the holder's log: garbage collection, CPU throttling, swapping, a blocked event loop, a VM "
                 "snapshot{lost}.",
     .fix = "{raise} the longest pause, or fence the writes."},
    {.symptom = ran_twice,
     .name = "partition",
     .signs = "overlap timeouts",
     .fault = "partition@worker",
     .counted = Cause::partition,
     .weight = 6,
     .usual_size = 1min,
     .condition = "the holder cannot reach the lock servers{over}, and works on{tick}",
     .look_for = "Timeouts or connection errors on the holder, or an exhausted connection pool{lost}.",
     .fix = "Stop the work when a renewal fails, and fence the writes."},
    {.symptom = ran_twice,
     .name = "failover",
     .signs = "overlap server-restart timeouts",
     .fault = "crash@servers",
     .needs_replicas = true,
     .counted = Cause::failover,
     .weight = 4,
     .usual_size = 1min,
     .condition = "a lock server restarts or fails over{down}, and the holder loses the lock",
     .look_for = "A restart, failover or maintenance of the server during the first run{lost}.",
     .fix = "{persist}Fence the writes, or make the work idempotent."},
    {.symptom = ran_twice,
     .name = "slow_servers",
     .signs = "overlap timeouts load",
     .fault = "pause@servers",
     .weight = 3,
     .usual_size = 1min,
     .condition = "the lock servers do not answer{over}, so the lock expires{tick}",
     .look_for = "Slow queries, a slow disk or overload on the server, and timeouts on all clients{lost}.",
     .fix = "{raise} the longest stall, and remove its cause."},
    {.symptom = ran_twice,
     .name = "late_host",
     .signs = "together sequential",
     .program = Program::late_rival,
     .applies = is_scheduled,
     .is_stated = is_out_of_phase,
     .weight = 9,
     .usual_size = 5min,
     .occurs = at_any_rate,
     .condition = "a host fires {late} after the first, and finds the lock released",
     .look_for =
         "Runs that follow each other without overlap: a fixed delay instead of cron (--phase own), a busy scheduler "
         "thread, or a restart.",
     .fix = "{hold} most of the period."},
    {.symptom = ran_twice,
     .name = "skew",
     .signs = "together sequential",
     .program = Program::skewed_rival,
     .applies = goes_by_clock,
     .counted = Cause::skew,
     .weight = 5,
     .usual_size = 1min,
     .occurs = at_any_rate,
     .condition = "a host's clock is {late} behind, so it fires after the release",
     .look_for = "The same tick in the logs of two hosts, without overlap; their NTP offsets.",
     .fix = "{hold} the skew, and synchronise the clocks."},
    {.symptom = ran_twice,
     .name = "redelivery",
     .signs = "together sequential job-error",
     .program = Program::late_rival,
     .applies = has_queue,
     .weight = 5,
     .occurs = at_any_rate,
     .condition = "the job comes a second time after the release, which no lock prevents",
     .look_for =
         "Runs that do not overlap: a retry, a redelivery after a visibility timeout, or a waiter that does not "
         "check whether the work is done.",
     .fix = "Record under the lock that the job is done, and check that first."},
    {.symptom = ran_twice,
     .name = "restarted_holder",
     .signs = "overlap sequential restart",
     .program = Program::rerun,
     .fault = "crash@worker",
     .applies = reruns,
     .weight = 6,
     .occurs = at_any_rate,
     .condition = "the holder is killed or restarted during the job, which is then recovered and run again",
     .look_for = "A deploy or a crash during the first run; a recovered or requeued job, perhaps beside the next "
                 "scheduled one.",
     .fix = "Let a shutdown wait for running jobs, and make the work idempotent."},
    {.symptom = ran_twice,
     .name = "other_key",
     .signs = "together overlap",
     .program = Program::other_key,
     .weight = 6,
     .occurs = every_time,
     .condition = "the processes do not take the same lock",
     .look_for = "A lock name, prefix, database or cache store that differs by host, or a call that bypasses the lock; "
                 "whether the lock's record appears on the server.",
     .fix = "Use one name on one shared server, on every path to the job."},
    {.symptom = ran_twice,
     .name = "ignored_refusal",
     .signs = "together overlap load",
     .program = Program::ignored_refusal,
     .applies = is_called_by_program,
     .weight = 4,
     .occurs = at_any_rate,
     .condition = "the program goes on although its acquire was refused",
     .look_for = "A try or a timed wait whose result is not checked{lost}.",
     .fix = "Skip or retry the job when the acquire fails."},
    {.symptom = ran_twice,
     .name = "early_release",
     .signs = "together overlap sequential load",
     .program = Program::early_release,
     .applies = has_jobs,
     .weight = 6,
     .occurs = at_any_rate,
     .condition = "the lock is released before the work is committed",
     .look_for = "A transaction around the lock, or work that goes on in another thread after the call returns.",
     .fix = "Commit, or wait for the work, before the release."},
    {.symptom = ran_twice,
     .name = "no_renewal",
     .signs = "overlap long-job",
     .program = Program::long_job_unrenewed,
     .applies = is_renewed_by_program,
     .is_stated = renews_too_late,
     .weight = 6,
     .usual_size = 10min,
     .occurs = at_any_rate,
     .condition = "renewal runs too late or not at all, and a job takes over {size}{tick}",
     .look_for = "A TTL that only runs down while the job runs: a lease time that turns the watchdog off, or a renewal "
                 "task that has died or gets no thread{lost}.",
     .fix = "Give renewal its own thread, let it survive errors, and pass no lease time."},
    {.symptom = ran_twice,
     .name = "reentry",
     .signs = "together overlap load",
     .program = Program::nested_acquire,
     .applies = is_called_by_program,
     .weight = 3,
     .occurs = at_any_rate,
     .condition = "two jobs share a thread or connection, so the reentrant lock admits both",
     .look_for = "Both runs in one process, on the same thread id or pooled connection.",
     .fix = "Give each job its own owner id or connection.",
     .stand_in = "one job that acquires twice"},
    {.symptom = ran_twice,
     .name = "eviction",
     .signs = "overlap load",
     .patch = R"({"nodes": {"maxmemory": {"bytes": 1200000, "policy": "allkeys-lru"}},
                  "faults": [{"when": {"client": "worker", "acquired": "job"}, "cache_fill": "redis", "keys": "2000/s",
                              "value_bytes": 1000, "ttl": "24h", "for": "3s"}]})",
     .applies = is_on_redis,
     .weight = 3,
     .occurs = at_any_rate,
     .condition = "Redis reaches maxmemory, and evicts the lock's key{tick}",
     .look_for = "evicted_keys in INFO stats, and a maxmemory-policy other than noeviction{lost}.",
     .fix = "Keep locks on a Redis with noeviction, apart from the cache."},
    {.symptom = ran_twice,
     .name = "deleted",
     .signs = "together overlap restart",
     .fault = "data_loss@servers",
     .weight = 6,
     .occurs = at_any_rate,
     .condition = "the lock or its session is deleted on the server, and the holder works on{tick}",
     .look_for = "A forced unlock, a release without an owner check, a flushed cache, a failed health check, or a "
                 "session that was killed{lost}.",
     .fix = "Let only the owner delete it, and stop the work when a renewal or a check of the lock fails.",
     .stand_in = "a server that loses its data"},
    {.symptom = ran_twice,
     .name = "idle_session",
     .signs = "overlap long-job timeouts",
     .program = Program::long_job,
     .patch = R"({"nodes": {"idle_timeout": "30s"}})",
     .applies = may_be_idle,
     .counted = Cause::overrun,
     .weight = 8,
     .occurs = at_any_rate,
     .condition = "the session that holds the lock is ended, as by an idle timeout, and the holder works on{tick}",
     .look_for =
         "idle_session_timeout, wait_timeout, or the limit of a pool, proxy or firewall; a closed connection at "
         "the release.",
     .fix = "Send a query on that connection now and then, or lift the timeout for it."},
    {.symptom = ran_twice,
     .name = "pooler",
     .signs = "together overlap",
     .patch = R"({"nodes": {"pooled": true}})",
     .applies = may_be_pooled,
     .is_stated = is_pooled,
     .weight = 6,
     .occurs = at_any_rate,
     .condition = "a transaction pooler lends the holder's session to a rival",
     .look_for = "PgBouncer in transaction mode; \"you don't own a lock\" in the server's log.",
     .fix = "Connect directly, or take a lock that ends with its transaction."},
    {.symptom = ran_twice,
     .name = "host_clock",
     .signs = "together overlap",
     .fault = "step_clock@other",
     .applies = holds_a_lock,
     .weight = 5,
     .usual_size = 30min,
     .occurs = at_any_rate,
     .condition = "a host's clock is over {size} ahead, so it takes the lock for expired",
     .look_for = "The hosts' NTP offsets and time zones, and the times in the lock's record.",
     .fix = "Synchronise the clocks, use UTC, or go by the server's clock."},
    {.symptom = ran_twice,
     .name = "server_clock",
     .signs = "overlap",
     .fault = "step_clock@servers",
     .weight = 1,
     .usual_size = 1min,
     .condition = "a lock server's clock jumps over {size} ahead",
     .look_for = "A step by NTP or a resumed VM in the server's system log.",
     .fix =
         "Let NTP slew that clock, not step it, and cap the rate: \"maxslewrate 5000\" in chrony.conf is the most that "
         "Redlock's 1 % allowance covers."},
    {.symptom = ran_twice,
     .name = "same_id",
     .signs = "together overlap restart",
     .patch = R"({"algorithm": {"instance_id": "same"}})",
     .weight = 4,
     .occurs = at_any_rate,
     .condition = "two nodes have the same instance id, so one recovers the other's jobs",
     .look_for = "One row for several nodes in the scheduler's state table.",
     .fix = "Set instanceId=AUTO."},

    {.symptom = stuck,
     .name = "crashed_holder",
     .signs = "owner-gone restart",
     .fault = "crash@worker",
     .weight = 10,
     .occurs = at_any_rate,
     .condition = "the holder is killed, and the lock stays {blocked}",
     .look_for = "A deploy, an OOM kill or a crash when it began, and an owner that no longer exists{waits}.",
     .fix = "Release on SIGTERM. {expire}"},
    {.symptom = stuck,
     .name = "failed_host",
     .signs = "owner-gone restart",
     .fault = "power_loss@worker",
     .applies = has_session,
     .weight = 6,
     .condition = "the holder is gone, but the server keeps its session, and the lock stays {blocked}",
     .look_for =
         "A session from a host that vanished without closing it, or one whose last statement still runs{waits}.",
     .fix = "End that session. Lower the server's TCP keepalive, and limit statements."},
    {.symptom = stuck,
     .name = "no_release",
     .signs = "owner-idle job-error",
     .program = Program::no_release,
     .applies = is_released_by_program,
     .weight = 9,
     .occurs = at_any_rate,
     .condition = "the job ends without an effective release, and the lock stays {blocked}",
     .look_for = "A live owner that runs no job: an exception or interrupt before the release, or a release from "
                 "another thread, connection or lock object{waits}.",
     .fix = "Release in a finally block, as the owner that acquired, and check the result."},
    {.symptom = stuck,
     .name = "hung_job",
     .signs = "owner-busy long-job",
     .program = Program::hung_job,
     .weight = 7,
     .occurs = at_any_rate,
     .condition = "the holder hangs in its job, and keeps the lock {blocked}",
     .look_for = "A thread dump of the owner: it waits for a call without a timeout, or deadlocks with a second lock "
                 "or its own transaction{waits}.",
     .fix = "Give the job, and each call in it, a timeout."},
    {.symptom = stuck,
     .name = "lost_request",
     .signs = "owner-idle timeouts server-restart load",
     .fault = "partition@worker",
     .weight = 6,
     .occurs = at_any_rate,
     .condition = "a release, or the reply to an acquire, is lost, and the lock stays {blocked}",
     .look_for = "A timeout or connection error in the owner's acquire or release{waits}.",
     .fix = "Release also after an acquire that failed, and retry a release. {expire}"},
    {.symptom = stuck,
     .name = "no_ttl",
     .signs = "owner-gone owner-idle restart timeouts",
     .program = Program::ttl_set_apart,
     .fault = "crash@worker",
     .applies = expires_on_redis,
     .weight = 2,
     .occurs = at_any_rate,
     .condition = "the key has no TTL, since that is set by a second command, and the lock stays {blocked}",
     .look_for = "PTTL of the key is -1: an old version or a wrapper that sends SETNX and then EXPIRE.",
     .fix = "Set key and TTL in one command."},
    {.symptom = stuck,
     .name = "server_restart",
     .signs = "owner-idle no-owner server-restart timeouts",
     .fault = "crash@servers",
     .needs_replicas = true,
     .weight = 5,
     .condition = "after a restart or failover of a lock server, the lock is unavailable {blocked}",
     .look_for = "A restart or failover when it began, and waiters that never try again{waits}.",
     .fix = "Give each wait and request a timeout, and retry the release."},
    {.symptom = stuck,
     .name = "deleted",
     .signs = "no-owner",
     .fault = "data_loss@servers",
     .weight = 4,
     .occurs = at_any_rate,
     .condition = "the lock's record is deleted or lost, and nobody gets the lock {blocked}",
     .look_for = "No record on the server, although every acquire fails; a restart of the clients cures it.",
     .fix = "Do not delete the record: let it expire.",
     .stand_in = "a server that loses its data"},
    {.symptom = stuck,
     .name = "self_deadlock",
     .signs = "owner-busy",
     .program = Program::nested_acquire,
     .applies = is_called_by_program,
     .weight = 4,
     .occurs = every_time,
     .condition = "the holder acquires the same lock again, and waits for itself {blocked}",
     .look_for = "A thread dump with an acquire inside the critical section.",
     .fix = "Acquire once, or take a reentrant lock."},
    {.symptom = stuck,
     .name = "pooler",
     .signs = "owner-idle owner-gone",
     .program = Program::no_release,
     .applies = may_be_pooled,
     .is_stated = is_pooled,
     .weight = 8,
     .occurs = at_any_rate,
     .condition = "a pooler sends the release on another session, and the lock stays {blocked}",
     .look_for = "PgBouncer in transaction mode; an idle session that holds the lock in pg_locks.",
     .fix = "Connect directly, or take a lock that ends with its transaction.",
     .stand_in = "a job without a release"},
    {.symptom = stuck,
     .name = "host_clock",
     .signs = "owner-gone owner-idle",
     .fault = "step_clock@worker",
     .weight = 4,
     .occurs = at_any_rate,
     .condition = "the holder's clock is ahead, so it writes an expiry that is far in the future",
     .look_for = "An expiry far in the future in the lock's record; the hosts' NTP offsets and time zones.",
     .fix = "Synchronise the clocks, use UTC, or go by the server's clock."},

    {.symptom = stepped_down,
     .name = "slow_servers",
     .signs = "with-others timeouts load",
     .fault = "pause@servers",
     .weight = 10,
     .usual_size = 1min,
     .occurs = at_any_rate,
     .condition = "the lock servers do not answer{over}",
     .look_for = "Leaders of other locks that step down at the same time; a slow disk, overload, throttling or a "
                 "restart on the server{lost}.",
     .fix = "{raise} the longest stall, and remove its cause."},
    {.symptom = stepped_down,
     .name = "server_restart",
     .signs = "with-others server-restart timeouts",
     .fault = "crash@servers",
     .needs_replicas = true,
     .counted = Cause::failover,
     .weight = 8,
     .usual_size = 1min,
     .condition = "a lock server is down{over}, or the servers hold an election",
     .look_for = "A restart, an upgrade or a leader change of the servers at that time{lost}.",
     .fix = "{raise} the longest outage (--outage), and let the client try all servers."},
    {.symptom = stepped_down,
     .name = "partition",
     .signs = "alone timeouts",
     .fault = "partition@worker",
     .counted = Cause::partition,
     .weight = 7,
     .usual_size = 1min,
     .occurs = at_any_rate,
     .condition = "the leader's renewals do not get through{over}",
     .look_for = "Timeouts on the leader alone: its network, DNS, a load balancer, its own rate limit, or one request "
                 "that hangs until the deadline{lost}.",
     .fix = "{raise} the longest interruption, and give renewals their own client with a short request timeout."},
    {.symptom = stepped_down,
     .name = "pause",
     .signs = "alone load",
     .fault = "pause@worker",
     .counted = Cause::pause,
     .weight = 7,
     .usual_size = 1min,
     .occurs = at_any_rate,
     .condition = "the leader pauses{over}",
     .look_for =
         "A gap in its log: garbage collection, CPU throttling, swapping, a blocked event loop, a VM snapshot{lost}.",
     .fix = "{raise} the longest pause, or give it more CPU and memory."},
    {.symptom = stepped_down,
     .name = "crashed_leader",
     .signs = "alone restart",
     .program = Program::rerun,
     .fault = "crash@worker",
     .weight = 6,
     .occurs = at_any_rate,
     .condition = "the leader itself crashes or is killed",
     .look_for = "An OOM kill, a failed liveness probe, an eviction or a reboot just before the new leader.",
     .fix = "Remove that cause; no setting of the lock prevents it."},
    {.symptom = stepped_down,
     .name = "no_renewal",
     .signs = "alone long-job",
     .program = Program::long_job_unrenewed,
     .applies = is_renewed_by_program,
     .is_stated = renews_too_late,
     .weight = 7,
     .occurs = at_any_rate,
     .condition = "renewal runs too late or not at all, so the work outlasts the TTL",
     .look_for = "A renewal period, or a sleep or task of the loop that renews, as long as the TTL{lost}.",
     .fix = "Renew at a third of the TTL, in a thread of its own."},
    {.symptom = stepped_down,
     .name = "idle_session",
     .signs = "alone timeouts",
     .program = Program::long_job,
     .patch = R"({"nodes": {"idle_timeout": "30s"}})",
     .applies = may_be_idle,
     .weight = 8,
     .occurs = at_any_rate,
     .condition = "the session that holds the lock is ended by a timeout",
     .look_for = "Losses at regular intervals: idle_session_timeout, or a pool's or proxy's limit on a connection's "
                 "idle time or lifetime.",
     .fix = "Hold the lock on a connection of its own, without those limits."},
    {.symptom = stepped_down,
     .name = "deleted",
     .signs = "alone with-others server-restart",
     .fault = "data_loss@servers",
     .weight = 4,
     .occurs = at_any_rate,
     .condition = "its lease or session is deleted on the server",
     .look_for = "An admin tool, a restore, a clean-up job, a failed health check or an eviction{lost}.",
     .fix = "Let only the leader delete it.",
     .stand_in = "a server that loses its data"},
    {.symptom = stepped_down,
     .name = "server_clock",
     .signs = "with-others",
     .fault = "step_clock@servers",
     .weight = 1,
     .usual_size = 1min,
     .condition = "a lock server's clock jumps over {size} ahead",
     .look_for = "A step by NTP or a resumed VM in the server's system log.",
     .fix =
         "Let NTP slew that clock, not step it, and cap the rate: \"maxslewrate 5000\" in chrony.conf is the most that "
         "Redlock's 1 % allowance covers."},
});

}  // namespace

std::span<const Candidate> candidates() { return candidate_rows; }

Candidate fitted_to(const JobSystem& system, const Findings& present, Candidate candidate) {
  // A clock that is always ahead also fires early, and by that clock the lock of the same tick has not expired.
  if (candidate.fault == "step_clock@other" && goes_by_clock(system, present.option) && present.option.waits == 0s) {
    candidate.program = Program::punctual_rival;
    candidate.condition =
        "a host's clock jumps over {size} ahead just before it fires, so it takes the lock for expired";
  }
  if (candidate.program == Program::late_rival && candidate.usual_size > 0s && present.caused_by(Cause::waiting) > 0) {
    candidate.counted = Cause::waiting;
    candidate.condition = "a refused host waits for the lock, and then repeats the run";
    candidate.look_for = "Runs that follow each other at once, one for each host.";
    candidate.fix = "Skip the run if the lock is held.";
  }
  if (candidate.program == Program::long_job && candidate.patch.empty() && present.option.may_overlap) {
    candidate.applies = nullptr;
    candidate.condition = "a job takes over {size}, and no lock keeps out the next run";
    candidate.fix = "Add withoutOverlapping().";
  }
  return candidate;
}

}  // namespace lockstep::choose
