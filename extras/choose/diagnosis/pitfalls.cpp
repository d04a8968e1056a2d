#include "extras/choose/diagnosis/pitfalls.hpp"

#include <array>

namespace lockstep::choose {
namespace {

using enum Symptom;

constexpr auto pitfall_rows = std::to_array<Pitfall>({
    // etcd's Election.Campaign and Mutex.Lock, Redisson's fair lock, and any waiter that is woken by a message
    {"", stuck, "lost_waiter", "no-owner owner-gone timeouts server-restart long-job", 3,
     "the lock is free, but the waiter never learns of it",
     "A thread that waits in acquire without a holder: its watch, subscription, session or place in the queue has "
     "ended.",
     "Give the wait a timeout, and then acquire again with a new session."},
    // quartz-scheduler/quartz 107
    {"quartz", ran_twice, "trigger_race", "together load", 7,
     "two nodes acquire the same trigger, since they do so without the row lock",
     "Two runs with one scheduled fire time, begun together; isClustered or acquireTriggersWithinLock is not true.",
     "Set org.quartz.jobStore.isClustered and acquireTriggersWithinLock on every node."},
    // JobStoreSupport.triggeredJobComplete
    {"quartz", stuck, "blocked_trigger", "owner-gone no-owner restart timeouts server-restart", 7,
     "a trigger stays BLOCKED or ACQUIRED, since a job's completion was not stored",
     "TRIGGER_STATE in QRTZ_TRIGGERS, and a database error or a shutdown when the last run ended.",
     "Reset the trigger, and let a shutdown wait for running jobs."},
    // spring-projects/spring-integration 1888, 2660
    {"spring", stuck, "local_lock", "no-owner owner-idle job-error long-job", 8,
     "the key has expired, but the lock within the process was never released",
     "No key in Redis, while the threads of one process wait: a missed unlock, or one that threw after the expiry.",
     "Unlock in a finally block, on the same thread."},
    // redisson/redisson 7272
    {"redisson", stuck, "orphaned_watchdog", "owner-idle timeouts job-error", 7,
     "the watchdog renews a lock whose acquire was interrupted or timed out",
     "A TTL that jumps back up, although the thread in the hash holds no lock.",
     "Upgrade Redisson, and do not interrupt a thread in lock()."},
    // flyway/flyway 3497
    {"flyway", stuck, "own_transaction", "owner-busy", 9,
     "CREATE INDEX CONCURRENTLY waits for the transaction that holds Flyway's lock",
     "In pg_stat_activity, one of Flyway's connections idle in a transaction, and the other waiting for it.",
     "Set flyway.postgresql.transactional.lock=false."},
    // CacheSchedulingMutex
    {"laravel", ran_twice, "local_cache", "together overlap restart", 6,
     "each server has its own cache, or a deploy clears the cache with the lock in it",
     "The cache driver file or array; cache:clear or optimize:clear at that time.",
     "Keep locks in a shared store of their own (lock_connection, or useCache in the scheduler)."},
    // MethodProxyScheduledLockAdvisor
    {"shedlock", ran_twice, "not_intercepted", "together overlap", 5,
     "the annotation is not applied, so no lock is taken",
     "No new locked_at in the table: a method that is private, final or called from its own class, or no "
     "@EnableSchedulerLock.",
     "Call LockAssert.assertLocked() in the job."},
    // lib/sidekiq_unique_jobs/orphans/ruby_reaper.rb
    {"sidekiq", stuck, "no_reaper", "owner-gone owner-idle", 6,
     "the server middleware or the reaper does not run, so locks are never released",
     "SidekiqUniqueJobs::Server.configure is missing, or over 1000 jobs are queued.",
     "Configure the client and the server middleware, and set lock_ttl."},
    // InterProcessMutex, LeaderLatch
    {"curator", ran_twice, "ignored_state", "overlap timeouts server-restart", 6,
     "the holder works on while its connection is SUSPENDED or LOST",
     "\"State change: SUSPENDED\" on the first holder, and no ConnectionStateListener that stops its work.",
     "Stop the work on SUSPENDED, and upgrade Curator."},
});

}  // namespace

std::span<const Pitfall> pitfalls() { return pitfall_rows; }

}  // namespace lockstep::choose
