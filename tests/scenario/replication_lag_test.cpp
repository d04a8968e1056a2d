// A replica that lags, and what its master's death then takes along.
#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>

#include "catalogue_story.hpp"
#include "lab/analysis/failure.hpp"

namespace lockstep {
namespace {

Run run_with_lag(std::string_view lag, std::string_view fault, std::string_view after) {
  const Scenario scenario = testing::scenario_of(fmt::format(R"({{"duration": "30s", "storage": null, "ties": "shuffle",
      "nodes": {{"names": ["m", "r"], "replica_of": "m", "replication_lag": "{}"}}, "sentinels": {{"down_after": "5s"}},
      "algorithm": {{"name": "set-token", "ttl": "30s", "place": "sentinels"}}, "clients": {{
        "alice": {{"starts": "1s", "does": [{{"acquire": "l"}}, {{"work": "25s"}}, {{"release": "l"}}]}},
        "bob": {{"starts": "2s", "does": [{{"acquire": "l"}}, {{"work": "1s"}}, {{"release": "l"}}]}}}},
      "faults": [{{"when": {{"client": "alice", "acquired": "l"}}, "{}": "m", "after": "{}"}}]}})",
                                                             lag, fault, after));
  INFO(scenario.title);
  REQUIRE(scenario.clients.size() == 2);
  return run(scenario);
}

TEST_CASE("a master that dies within the lag takes the grant along", "[run][replication_lag]") {
  for (const char* fault : {"power_loss", "crash"}) {
    CAPTURE(fault);
    const std::vector<Failure> failures = failures_in(run_with_lag("10ms", fault, "9ms"));
    REQUIRE(failures.size() == 1);
    CHECK(failures.front().check == Check::mutual_exclusion);
    CHECK(failures.front().mechanism == Mechanism::failover);
    CHECK(run_with_lag("10ms", fault, "11ms").violations.empty());
    CHECK(run_with_lag("0s", fault, "1ms").violations.empty());
  }
}

TEST_CASE("a master that is shut down waits for a lagging replica", "[run][replication_lag]") {
  CHECK(run_with_lag("2s", "shutdown", "1ms").violations.empty());
}

TEST_CASE("WAIT takes as long as the replica lags", "[run][replication_lag]") {
  const Run waited = run(testing::scenario_of(R"({"storage": null,
      "nodes": {"names": ["m", "r"], "replica_of": "m", "override": {"r": {"replication_lag": "50ms"}}},
      "algorithm": {"name": "set-token", "wait": {"replicas": 1}}, "clients": {"alice": {"does": [{"acquire": "l"}]}}})"));
  REQUIRE(waited.history.beliefs().size() == 1);
  CHECK(waited.history.beliefs().front().begin > TrueTime(50ms));
  CHECK(waited.history.beliefs().front().begin < TrueTime(55ms));
}

TEST_CASE("a lag without a replica is refused", "[reader][replication_lag]") {
  CHECK(testing::said_of(R"({"nodes": {"count": 3, "replication_lag": "10ms"}})") ==
        R"(/nodes: gives "replication_lag" to no replica: set it on a node that has "replica_of")");
}

}  // namespace
}  // namespace lockstep
