#include "algorithms/library_terms.hpp"

#include <algorithm>
#include <array>

namespace lockstep {
namespace {

constexpr std::string_view incr_token = "INCR a counter in the script that acquires the lock";
constexpr std::string_view znode_token = "the czxid of the lock's znode";
constexpr std::string_view session_limit =
    "The server caps the session timeout at 20 x tickTime, which is 40 s as shipped.";

constexpr LibraryTerms shedlock_terms(std::string_view name, std::string_view variant, std::string_view note) {
  return {.prefix = name,
          .set_ttl = R"(@SchedulerLock: lockAtMostFor = "{ttl_iso}")",
          .set_renewal = "new KeepAliveLockProvider(provider, executor)",
          .set_hold = R"(@SchedulerLock: lockAtLeastFor = "{hold_iso}")",
          .note = note,
          .renewal_note = "KeepAliveLockProvider renews at half of lockAtMostFor, which must be at least 30 s.",
          .workload = Workload::scheduled,
          .renewed_ttl_min = 30s,
          .renewals_per_ttl = 2,
          .hold_key = "at_least",
          .set_variant = variant};
}

constexpr auto library_rows = std::to_array<LibraryTerms>({
    {.prefix = "set-",
     .set_ttl = "SET key token NX PX {ttl_ms}",
     .set_renewal = "every {renew_s} s, in a script that checks the token: PEXPIRE key {ttl_ms}",
     .token = incr_token},
    {.prefix = "setnx-expire", .set_ttl = "EXPIRE key {ttl_s}", .ttl_unit = 1s},
    {.prefix = "redisson-",
     .set_ttl = "config.setLockWatchdogTimeout({ttl_ms});  // lockWatchdogTimeout",
     .note = "A leaseTime passed to lock() turns the watchdog off (--renew never).",
     .token = "redisson.getFencedLock(name)",
     .renewals_per_ttl = 3,
     .set_fixed_lease = "lock.lock({ttl_ms}, TimeUnit.MILLISECONDS);  // leaseTime"},
    {.prefix = "redis-py-lock",
     .set_ttl = "lock = r.lock(name, timeout={ttl_s})",
     .set_renewal = "every {renew_s} s: lock.extend({ttl_s}, replace_ttl=True)",
     .note = "Renewal here means extend(..., replace_ttl=True). Without replace_ttl, extend() adds to the remaining "
             "TTL, and recovery time grows with every call.",
     .renewal_note = "To renew from another thread, create the lock with thread_local=False.",
     .token = incr_token},
    {.prefix = "spring-lock",
     .set_ttl = "new RedisLockRegistry(factory, key, {ttl_ms})  // expireAfter",
     .set_renewal = "registry.setRenewalTaskScheduler(scheduler);",
     .renewals_per_ttl = 3},
    {.prefix = "laravel-lock",
     .set_ttl = "$lock = Cache::lock($name, {ttl_s});",
     .set_renewal = "every {renew_s} s: $lock->refresh();",
     .ttl_unit = 1s},
    {.prefix = "laravel-scheduler",
     .set_ttl = "->withoutOverlapping({ttl_min})",
     .note = "These numbers are without onOneServer().",
     .workload = Workload::scheduled,
     .ttl_unit = 1min},
    {.prefix = "sidekiq-unique-jobs", .timer = 10min},
    {.prefix = "redsync",
     .set_ttl = "rs.NewMutex(name, redsync.WithExpiry({ttl_ms} * time.Millisecond))",
     .set_renewal = "every {renew_s} s: mutex.ExtendContext(ctx)"},
    {.prefix = "node-redlock",
     .set_ttl = "let lock = await redlock.acquire([key], {ttl_ms});",
     .set_renewal = "every {renew_s} s: lock = await lock.extend({ttl_ms});"},
    {.prefix = "redlock-rb",
     .set_ttl = "info = manager.lock(key, {ttl_ms})",
     .set_renewal = "every {renew_s} s: manager.lock(key, {ttl_ms}, extend: info, extend_only_if_locked: true)",
     .renewal_note = "Without extend_only_if_locked, a renewal silently acquires an expired lock again."},
    {.prefix = "redlock-py", .set_ttl = "dlm.lock(key, {ttl_ms})"},
    {.prefix = "redlock-net",
     .set_ttl = "factory.CreateLockAsync(key, expiryTime: TimeSpan.FromSeconds({ttl_s}))",
     .renewals_per_ttl = 2},
    {.prefix = "redlock",
     .set_ttl = "on every node: SET key token NX PX {ttl_ms}",
     .set_renewal = "every {renew_s} s, in a script that checks the token: PEXPIRE key {ttl_ms}"},
    {.prefix = "etcd-mutex",
     .set_ttl = "concurrency.NewSession(client, concurrency.WithTTL({ttl_s}))",
     .token = "the create revision of the lock's key",
     .ttl_unit = 1s,
     .renewals_per_ttl = 3},
    {.prefix = "kubernetes-election",
     .set_ttl = "LeaseDuration: {ttl_s} * time.Second,\nRenewDeadline: {deadline_ms} * time.Millisecond,\n"
                "RetryPeriod:   {renew_ms} * time.Millisecond,",
     .note = "Exit the process in OnStoppedLeading, and keep reconciliation idempotent: a Lease does not fence.",
     .hides_token = true,
     .workload = Workload::leader,
     .ttl_unit = 1s,
     .renewal_key = "retry_period",
     .renewal_default = 2s,
     .deadline_key = "renew_deadline"},
    {.prefix = "curator-",
     .set_ttl = "CuratorFrameworkFactory.builder().sessionTimeoutMs({ttl_ms})",
     .note = session_limit,
     .token = znode_token,
     .tick_key = "tick",
     .tick = 2s,
     .tick_allows = 40s},
    {.prefix = "zookeeper-",
     .set_ttl = "new ZooKeeper(servers, {ttl_ms}, watcher)  // sessionTimeout",
     .note = session_limit,
     .token = znode_token,
     .tick_key = "tick",
     .tick = 2s,
     .tick_allows = 40s},
    {.prefix = "consul-lock",
     .set_ttl = R"(api.LockOptions{{Key: key, SessionTTL: "{ttl_s}s"}})",
     .note = "Consul expires a session after twice its TTL, then applies the lock-delay (15 s).",
     .token = "the key's LockIndex",
     .renewals_per_ttl = 2},
    {.prefix = "chubby-lock", .token = "the sequencer", .timer = 12s},
    {.prefix = "wlock",
     .set_ttl = "expireTime = {ttl_ms}",
     .set_renewal = "renewInterval = {renew_ms}",
     .ttl_max = 5min},
    shedlock_terms("shedlock-db-time", "JdbcTemplateLockProvider.Configuration.builder().usingDbTime()",
                   "With the database's clock, only lockAtLeastFor keeps a late host from repeating a short run."),
    shedlock_terms("shedlock", "",
                   "These numbers are for the hosts' clocks. Ask again with --lock shedlock-db-time before you add "
                   "usingDbTime(): it can add duplicates."),
    {.prefix = "quartz-cluster",
     .set_ttl = "org.quartz.jobStore.clusterCheckinInterval = {renew_ms}",
     .note = "Quartz declares a node failed 7.5 s after a missed check-in, and the model after a second interval. They "
             "agree at 7500 only: with a longer interval, expect more duplicates than shown.",
     .fires_once = true,
     .renewals_per_ttl = 2},
    {.prefix = "sql-row",
     .set_ttl = "expires_at = now() + interval '{ttl_s} seconds'",
     .set_renewal = "every {renew_s} s: UPDATE expires_at WHERE the owner is still you"},
    {.prefix = "sql-advisory",
     .note = "After a host failure the lock lasts until TCP keepalive ends the session: lower tcp_keepalives_idle.",
     .belongs_to_session = true},
    {.prefix = "sql-for-update",
     .note = "After a host failure the lock lasts until TCP keepalive ends the session: lower tcp_keepalives_idle."},
    {.prefix = ""},
});

constexpr auto alias_rows = std::to_array<Alias>({
    {"redis", "set-token", "one"},
    {"valkey", "set-token", "one"},
    {"sentinel", "set-token", "replica"},
    {"redis-sentinel", "set-token", "replica"},
    {"redlock", "redlock", "five"},
    {"postgres", "sql-row", "one"},
    {"postgresql", "sql-row", "one"},
    {"sql", "sql-row", "one"},
    {"pgbouncer", "sql-row", "one"},
    {"etcd", "etcd-mutex", "replica"},
    {"zookeeper", "curator-mutex", "replica"},
    {"zk", "curator-mutex", "replica"},
    {"consul", "consul-lock", "replica"},
    {"chubby", "chubby-lock", "replica"},
    {"kubernetes", "kubernetes-election", "replica"},
    {"k8s", "kubernetes-election", "replica"},
    {"client-go", "kubernetes-election", ""},
    {"set-nx-px", "set-token", ""},
    {"set-nx", "set-token", ""},
    {"redisson", "redisson-lock", ""},
    {"rlock", "redisson-lock", ""},
    {"redis-py", "redis-py-lock", ""},
    {"spring", "spring-lock", ""},
    {"redislockregistry", "spring-lock", ""},
    {"laravel", "laravel-lock", ""},
    {"sidekiq", "sidekiq-unique-jobs", ""},
    {"quartz", "quartz-cluster", ""},
    {"curator", "curator-mutex", ""},
    {"advisory", "sql-advisory", ""},
    {"pg-advisory-lock", "sql-advisory", ""},
    {"select-for-update", "sql-for-update", ""},
});

}  // namespace

const LibraryTerms& terms_of(const Algorithm& lock) {
  return *std::find_if(library_rows.begin(), library_rows.end(),
                       [&](const LibraryTerms& row) { return lock.name.starts_with(row.prefix); });
}

std::span<const Alias> aliases() { return alias_rows; }

std::string_view persistence_setting(std::string_view service) {
  return service == "redis" ? "redis.conf: appendonly yes, appendfsync always" : "";
}

}  // namespace lockstep
