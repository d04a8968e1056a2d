#include "sim/lock/options.hpp"

#include "sim/model/client.hpp"
#include "sim/service/settings.hpp"

namespace lockstep {
namespace {

constexpr Word clocks_to_measure_with[] = {{"monotonic", "never goes back, but may drift"},
                                           {"wall", "may also be stepped by an operator or by NTP"}};
constexpr Word starts_of_validity[] = {
    {"send", "just before the request was sent: never longer than the node keeps the key"},
    {"reply", "when the reply arrived: overestimates the validity time by up to a round trip"},
    {"first_attempt", "just before the first attempt was sent: failed attempts use up validity time"}};
constexpr Word renewals[] = {
    {"set", "resets it to the TTL, if the client owns the lock"},
    {"add", "adds the TTL to it, if the client owns the lock, like redis-py's extend()"},
    {"set_any", "resets it to the TTL without checking the owner, like a plain EXPIRE or SET XX"}};
constexpr Word owner_tokens[] = {{"per_attempt", "a new token for each attempt"},
                                 {"per_acquire", "one token for all attempts of an acquire, as in most libraries"}};

bool ends(const LockOptions& lock) { return lock.ttl != LockOptions::no_ttl; }

constexpr Setting extension_rows[] = {
    setting<&ExtensionOptions::every>("every", "renewal interval, on the client's monotonic clock, or a share of the TTL, such as \"ttl/3\" or \"0.4*ttl\"")
        .or_share_of_ttl()
        .required("the renewal interval"),
    setting<&ExtensionOptions::limit>("limit", "maximum number of renewals").from(0, 1'000'000'000).by_default("no limit"),
};
constexpr ObjectSettings extension_settings =
    describes<ExtensionOptions>("extension", "Background lease renewal (a watchdog)", extension_rows)
        .expecting("an object such as {\"every\": \"3s\"}").say("every {every}[, limit {limit}]");

constexpr Setting wait_rows[] = {
    setting<&WaitOptions::replicas>("replicas", "number of replicas that must acknowledge the grant").from(1, 1'000),
    setting<&WaitOptions::timeout>("timeout", "how long the master waits for them, on its wall clock"),
};
constexpr ObjectSettings wait_settings =
    describes<WaitOptions>("wait", "Replica acknowledgement of every grant (WAIT)", wait_rows)
        .expecting("an object such as {\"replicas\": 1, \"timeout\": \"100ms\"}")
        .say("for {replicas} of the replicas, timeout {timeout}");

constexpr Setting wait_aof_rows[] = {
    setting<&WaitAofOptions::local>("local", "the node itself must have fsynced the grant"),
    setting<&WaitAofOptions::replicas>("replicas", "number of replicas that must have fsynced it").from(0, 1'000),
    setting<&WaitAofOptions::timeout>("timeout", "how long the node waits for that"),
};
constexpr ObjectSettings wait_aof_settings =
    describes<WaitAofOptions>("waitaof", "An fsync of every grant (WAITAOF)", wait_aof_rows)
        .expecting("an object such as {\"local\": true, \"replicas\": 0, \"timeout\": \"2s\"}")
        .say("local {local}, replicas {replicas}, timeout {timeout}");

constexpr Word jitters[] = {{"none", "the whole delay"},
                            {"full", "uniform between 0 and the delay"},
                            {"equal", "uniform between half the delay and all of it"},
                            {"decorrelated", "uniform between `base` and three times the previous delay, up to `cap`"}};
constexpr Setting backoff_rows[] = {
    setting<&BackoffOptions::base>("base", "the delay before the first retry, which doubles with each further one"),
    setting<&BackoffOptions::cap>("cap", "the longest delay"),
    setting<&BackoffOptions::jitter>("jitter", "how each delay is randomised").one_of(jitters),
};
constexpr ObjectSettings backoff_settings =
    describes<BackoffOptions>("backoff", "Exponential backoff between attempts", backoff_rows)
        .expecting(R"(an object such as {"base": "10ms", "cap": "1s", "jitter": "full"})")
        .say("from {base} to {cap}, jitter {jitter}");

constexpr Setting lock_rows[] = {
    setting<&LockOptions::node_timeout>("node_timeout", "request timeout per node, on the client's monotonic clock, or \"forever\"")
        .or_word("forever", Client::no_timeout),
    setting<&LockOptions::retry_count>("retry_count", "number of retries after the first attempt, or \"forever\"")
        .from(0, 1'000'000'000).or_word("forever", -1),
    setting<&LockOptions::retry_delay>("retry_delay", "delay between attempts"),
    setting<&LockOptions::backoff>("backoff", "exponential backoff, which replaces \"retry_delay\"")
        .of(backoff_settings).by_default("none").quiet(),
    setting<&LockOptions::fencing>("fencing", "fetch a fencing token with every grant"),
    setting<&LockOptions::ttl>("ttl", "how long the service keeps the lock unless it is renewed, on its own clock, or "
                                      "\"forever\"")
        .or_word("forever", LockOptions::no_ttl),
    setting<&LockOptions::lock_delay>(
        "lock_delay", "how long a lock stays unavailable after its holder's session expires; at most 60 s")
        .or_zero(),
    setting<&LockOptions::clock>("clock", "the client clock that measures the lease's validity time")
        .one_of(clocks_to_measure_with),
    setting<&LockOptions::validity_from>("validity_from", "when the validity time starts")
        .one_of(starts_of_validity),
    setting<&LockOptions::check_elapsed>("check_elapsed",
                                         "reject a grant whose validity time has elapsed by the time the replies arrive"),
    setting<&LockOptions::keeps_token>("owner_token", "how often a client generates the random owner token that "
                                                      "identifies its lock")
        .one_of(owner_tokens).quiet(),
    own_settings<&LockOptions::own>(),
    setting<&LockOptions::extension>("extension", "renew the lease in the background while the lock is held").of(extension_settings)
        .only_if<&ends>("has no effect with \"ttl\": \"forever\""),
    setting<&LockOptions::renewal>("renewal", "what a renewal does to the remaining TTL")
        .one_of(renewals).quiet()
        .only_if<&ends>("has no effect with \"ttl\": \"forever\""),
    setting<&LockOptions::wait>("wait", "use WAIT to have replicas acknowledge every grant, and release the lock "
                                        "if too few do")
        .of(wait_settings).by_default("none").quiet(),
    setting<&LockOptions::wait_aof>("waitaof", "use WAITAOF to have every grant fsynced, and release the lock if it is not")
        .of(wait_aof_settings).by_default("none").quiet(),
    setting<&LockOptions::check_synced_replicas>(
        "check_synced_replicas", "Redisson's checkLockSyncedSlaves: with Sentinel or Cluster, a grant that no connected "
                                 "replica acknowledges within 1 s is undone and retried; \"wait\" replaces it"),
};

}  // namespace

constexpr ObjectSettings lock_settings =
    describes<LockOptions>("lock_options", "Options common to all locks", lock_rows).by_default("the algorithm's");

}  // namespace lockstep
