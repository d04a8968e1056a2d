#include "sim/lock/options.hpp"

#include "sim/model/client.hpp"
#include "sim/service/settings.hpp"

namespace lockstep {
namespace {

constexpr Word clocks_to_measure_with[] = {{"monotonic", "never goes back, may run fast or slow"},
                                           {"wall", "may also be stepped by an operator or by NTP"}};
constexpr Word starts_of_validity[] = {
    {"send", "before the request was sent: never longer than the node keeps the key"},
    {"reply", "when the reply came: too long by up to the request's travel time"},
    {"first_attempt", "before the first of all attempts was sent: what the refused ones took is missing"}};
constexpr Word renewals[] = {
    {"set", "sets it to the TTL, if the record is ours"},
    {"add", "adds the TTL to it, if the record is ours, as extend() of redis-py does"},
    {"set_any", "sets it to the TTL, whoever's record it is, as a plain EXPIRE or SET XX does"}};
constexpr Word owner_tokens[] = {{"per_attempt", "a new one for each attempt"},
                                 {"per_acquire", "one for all attempts until the lock is granted, as most libraries have"}};

bool ends(const LockOptions& lock) { return lock.ttl != LockOptions::no_ttl; }

constexpr Setting extension_rows[] = {
    setting<&ExtensionOptions::every>("every", "the time between two renewals, on the client's monotonic clock")
        .required("the time between two renewals"),
    setting<&ExtensionOptions::limit>("limit", "at most so many renewals").from(0, 1'000'000'000).by_default("no limit"),
};
constexpr ObjectSettings extension_settings =
    describes<ExtensionOptions>("extension", "Renewal of a lease while the work goes on", extension_rows)
        .expecting("an object such as {\"every\": \"3s\"}").say("every {every}[, at most {limit} times]");

constexpr Setting wait_rows[] = {
    setting<&WaitOptions::replicas>("replicas", "how many replicas must have the grant").from(1, 1'000),
    setting<&WaitOptions::timeout>("timeout", "how long the master waits for them, on its wall clock"),
};
constexpr ObjectSettings wait_settings =
    describes<WaitOptions>("wait", "Replicas that confirm every grant", wait_rows)
        .expecting("an object such as {\"replicas\": 1, \"timeout\": \"100ms\"}")
        .say("for {replicas} replicas, {timeout}");

constexpr Setting lock_rows[] = {
    setting<&LockOptions::node_timeout>("node_timeout", "how long a client waits for one node, on its monotonic clock, or \"forever\"")
        .or_word("forever", Client::no_timeout),
    setting<&LockOptions::retry_count>("retry_count", "attempts after the first, or \"forever\"")
        .from(0, 1'000'000'000).or_word("forever", -1),
    setting<&LockOptions::retry_delay>("retry_delay", "the wait between two attempts"),
    setting<&LockOptions::fencing>("fencing", "fetch a fencing token with every grant?"),
    setting<&LockOptions::ttl>("ttl", "how long the service keeps the lock unless it is renewed, on its own clock, or "
                                      "\"forever\"")
        .or_word("forever", LockOptions::no_ttl),
    setting<&LockOptions::lock_delay>(
        "lock_delay", "when a session ends while it has a lock, nobody gets that for so long; at most 60 s")
        .or_zero(),
    setting<&LockOptions::clock>("clock", "which of its clocks a client measures the validity of its lease with")
        .one_of(clocks_to_measure_with),
    setting<&LockOptions::validity_from>("validity_from", "from which instant a client counts the validity")
        .one_of(starts_of_validity),
    setting<&LockOptions::check_elapsed>("check_elapsed",
                                         "refuse a grant whose validity is used up when the replies are in?"),
    setting<&LockOptions::keeps_token>("owner_token", "how often a client draws the random value by which it knows its lock")
        .one_of(owner_tokens).quiet(),
    own_settings<&LockOptions::own>(),
    setting<&LockOptions::extension>("extension", "renew the lease while the work goes on").of(extension_settings)
        .only_if<&ends>("has no effect with \"ttl\": \"forever\""),
    setting<&LockOptions::renewal>("renewal", "what extending the lease does to the time that it has left")
        .one_of(renewals).quiet()
        .only_if<&ends>("has no effect with \"ttl\": \"forever\""),
    setting<&LockOptions::wait>("wait", "have replicas confirm every grant with WAIT, and give it back when too few do")
        .of(wait_settings).by_default("no").quiet(),
    setting<&LockOptions::check_synced_replicas>(
        "check_synced_replicas", "Redisson's checkLockSyncedSlaves: with Sentinel or Cluster, a grant that no connected "
                                 "replica acknowledges within 1 s is undone and retried; \"wait\" replaces it"),
};

}  // namespace

constexpr ObjectSettings lock_settings =
    describes<LockOptions>("lock_options", "What all locks share", lock_rows).by_default("the algorithm's");

}  // namespace lockstep
