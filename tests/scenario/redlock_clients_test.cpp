// Stories about the libraries for Redlock, told again with one thing changed, and what no story shows.
#include <catch2/catch_test_macros.hpp>

#include "algorithms/redis/redlock.hpp"
#include "algorithms/registry.hpp"
#include "catalogue_story.hpp"
#include "lab/analysis/metrics.hpp"
#include "sim/services/redis/operations.hpp"

namespace lockstep {
namespace {

using testing::broke, testing::catalogue_story, testing::scenario_of;

Run run_with_lock(Scenario story, const std::string& name) {
  const Algorithm* algorithm = find_algorithm(name);
  REQUIRE(algorithm != nullptr);
  const Duration ttl = story.algorithm.ttl;
  story.algorithm = algorithm->defaults;
  story.algorithm.name = name;
  story.algorithm.ttl = ttl;
  return run(story);
}

double in_ms(const Run& run, const Scenario& story, std::string_view name) {
  const auto value = metric(run, story, name);
  return value ? *value / 1e6 : -1;
}

}  // namespace

TEST_CASE("who is stopped before it reads the answers takes a lock that is over, or not: that is the library's choice (F7.4)",
          "[run][redlock-clients]") {
  const Scenario pause = catalogue_story("redlock-pause-before-check-unchecked");
  CHECK(broke(run_with_lock(pause, "node-redlock"), Check::mutual_exclusion));
  for (const char* careful : {"redsync", "redlock-rb", "redlock-net"}) {
    INFO(careful);
    CHECK_FALSE(broke(run_with_lock(pause, careful), Check::mutual_exclusion));
  }
}

TEST_CASE("node-redlock gives back nothing between its attempts, and everything after the last one", "[run][redlock-clients]") {
  Scenario story = catalogue_story("node-redlock-own-votes");
  story.algorithm.retry_count = 10;
  const Run given_up = run(story);
  std::size_t asked = 0, given_back = 0;
  for (const Fact& fact : given_up.trace.facts()) {
    if (fact.kind != FactKind::message_sent || given_up.trace.name_of(fact.process) != "alice") continue;
    asked += fact.operation == redis::op::set_nx_px ? 1 : 0;
    given_back += fact.operation == redis::op::compare_and_delete ? 1 : 0;
  }
  CHECK(asked == 11 * 5);
  CHECK(given_back == 5);
}

TEST_CASE("redlock-rb takes a lock again that it extends too late", "[run][redlock-clients]") {
  Scenario story = catalogue_story("redlock-net-taken-again");
  const auto extended = [&](bool again) {
    Scenario late = story;
    late.algorithm = find_algorithm("redlock-rb")->defaults;
    late.algorithm.name = "redlock-rb";
    late.algorithm.ttl = 10s;
    late.algorithm.retry_count = -1;
    late.algorithm.extension = ExtensionOptions{.every = 5s};
    late.algorithm.own = Values(redlock_settings, RedlockOptions{.sequential = true, .sets_again = again});
    return broke(run(late), Check::lost_update);
  };
  CHECK(extended(true));
  CHECK_FALSE(extended(false));
}

TEST_CASE("redsync's node_timeout is 5 % of the TTL, unless it is told otherwise", "[reader][redlock-clients]") {
  const auto timeout = [](const std::string& options) {
    return scenario_of(R"({"algorithm": {"name": "redsync")" + options + "}}").algorithm.node_timeout;
  };
  CHECK(timeout("") == 400ms);
  CHECK(timeout(R"(, "ttl": "20s")") == 1s);
  CHECK(timeout(R"(, "ttl": "20s", "node_timeout": "50ms")") == 50ms);
}

TEST_CASE("who splits the votes and keeps them has to wait until they end (F7.7)", "[run][redlock-clients]") {
  Scenario split = catalogue_story("redlock-split-vote");
  split.duration = 15s;
  const auto first_grant = [&split](const char* lock) {
    const Run run = run_with_lock(split, lock);
    for (const Fact& fact : run.trace.facts())
      if (fact.kind == FactKind::granted) return fact.at.since_zero();
    return Duration::max();
  };
  CHECK(first_grant("redsync") < 2s);
  CHECK(first_grant("node-redlock") > 2s);
}

TEST_CASE("Redisson's locks on several servers keep two clients apart on a calm day", "[run][redlock-clients]") {
  Scenario story = catalogue_story("redisson-redlock-late-expire");
  story.faults.clear();
  for (const char* lock : {"redisson-redlock", "redisson-multi-lock"}) {
    story.algorithm.name = lock;
    const Run calm = run(story);
    INFO(lock);
    CHECK(calm.violations.empty());
    CHECK(in_ms(calm, story, "first_grant.bob") > 4000);
  }
}

}  // namespace lockstep
