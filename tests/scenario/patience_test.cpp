// Every lock gives up when its program has waited for as long as it wanted to, and leaves nothing behind that keeps it from others.
#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "algorithms/registry.hpp"
#include "scenario_text.hpp"
#include "sim/check/jobs.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep {
namespace {

using testing::scenario_of;

struct Tried {
  std::string name, service, options;
};

/// Those that only one client may have at a time.
std::vector<Tried> exclusive_locks() {
  std::vector<Tried> locks;
  for (const Algorithm& algorithm : algorithms()) {
    if (algorithm.others_max != nullptr || algorithm.name == "idempotency-key") continue;  // which stays when the work is done
    const bool is_election = algorithm.name == "kubernetes-election";
    locks.push_back({std::string(algorithm.name), std::string(algorithm.service),
                     is_election ? R"(, "release_on_cancel": "own_version")" : ""});
  }
  for (const char* semaphore : {"redisson-semaphore", "redisson-permit-semaphore"})
    locks.push_back({semaphore, "redis", R"(, "permits": 1)"});
  locks.push_back({"curator-semaphore", "zookeeper", R"(, "permits": 1)"});
  return locks;
}

std::string world_of(const Tried& lock) {
  return R"("nodes": {"service": ")" + lock.service + R"(", "count": 1}, "algorithm": {"name": ")" + lock.name + "\"" +
         lock.options + "}";
}

const Acquisition* of(const Run& run, std::string_view client) {
  for (const Acquisition& one : run.history.acquisitions())
    if (run.trace.name_of(one.client) == client) return &one;
  return nullptr;
}

TEST_CASE("a client that waits for a lock gives up in time, and the next one gets it", "[patience]") {
  for (const Tried& lock : exclusive_locks()) {
    if (find_algorithm(lock.name)->retries_itself) continue;  // "within" has no effect
    CAPTURE(lock.name);
    const Run run = lockstep::run(scenario_of("{" + world_of(lock) + R"(, "storage": null, "clients": {
        "alice": {"does": [{"acquire": "file"}, {"work": "8s"}, {"release": "file"}]},
        "bob": {"starts": "2s", "does": [{"acquire": "file", "within": "3s"}, {"release": "file"}]},
        "dave": {"starts": "3s", "does": [{"acquire": "file", "within": "0s"}, {"release": "file"}]},
        "carol": {"starts": "20s", "does": [{"acquire": "file"}, {"release": "file"}]}}})"));
    const Acquisition *bob = of(run, "bob"), *carol = of(run, "carol"), *dave = of(run, "dave");
    REQUIRE(dave != nullptr);
    CHECK(dave->refused);
    CHECK(dave->refused.at < TrueTime(4s));  // he only asks, which RedLock.net does three times
    REQUIRE(bob != nullptr);
    REQUIRE(carol != nullptr);
    CHECK(bob->refused);
    CHECK(bob->refused.at < TrueTime(6100ms));  // Consul answers up to a second late
    CHECK(carol->granted);
    CHECK(carol->granted.at < TrueTime(20500ms));
  }
}

TEST_CASE("a worker that skips what it is refused does not wait for any lock", "[patience][jobs]") {
  for (const Tried& lock : exclusive_locks()) {
    CAPTURE(lock.name);
    const Run run = lockstep::run(scenario_of(R"({"duration": "18min", "storage": null, "clients": null, )" + world_of(lock) +
                                              R"(, "jobs": {"every": "10min", "takes": "5s", "workers": 3}})"));
    const std::vector<JobRecord> jobs = jobs_of(run.trace, run.history);
    REQUIRE(jobs.size() == 1);
    CHECK(jobs[0].runs.size() == 1);
    for (const Acquisition& one : run.history.acquisitions()) CHECK((one.granted || one.refused));
  }
}

}  // namespace
}  // namespace lockstep
