#include "lab/search/shrink/shrink.hpp"

#include "lab/report/programs.hpp"
#include "scenarios.hpp"

namespace lockstep::testing {
namespace {

Shrunk shrunk_from(const Scenario& scenario, const ShrinkOptions& options = {}) {
  const Failure before = worst_failure(scenario);
  Shrunk shrunk = shrink(scenario, before, options);
  const ReadResult read = read_scenario_json(to_json(with_expectations(shrunk.scenario)), "shrunk.json", "");
  REQUIRE(read.scenario);
  const Failure after = worst_failure(*read.scenario);
  CHECK(after.mechanism == before.mechanism);
  CHECK(after.checks == before.checks);
  return shrunk;
}

std::string schedule_of(const Shrunk& shrunk) { return to_json(shrunk.scenario)["faults"].dump(); }

Scenario noisy_pause() {
  return two_writers("{}", R"({"at": "1500ms", "step_clock": "b", "by": "3s"},
                              {"name": "gc", "at": "2345ms", "pause": "a", "for": "77777ms"})");
}

TEST_CASE("shrinking keeps the pause and the releases") {
  const Shrunk shrunk = shrunk_from(catalogue_story("redlock-pause-after-check"));
  CHECK(schedule_of(shrunk) == R"([{"at":"50ms","stop":"alice","for":"10s"}])");
  CHECK(programs_of(shrunk.scenario).at(0).text == "acquire file, read disk, work 100ms, write disk, release file");
  CHECK(programs_of(shrunk.scenario).at(1).text == "from 10.1s: acquire file, write disk, release file");
  CHECK(shrunk.removed == std::vector<std::string>{"4 of 5 nodes", "3 of 11 steps"});
  CHECK(shrunk_from(shrunk.scenario).scenario == shrunk.scenario);
}

TEST_CASE("random pauses of a looping population become one pause of two clients") {
  const Shrunk shrunk = shrunk_from(catalogue_story("gc-pauses"));
  CHECK(schedule_of(shrunk) == R"([{"at":"600ms","stop":"worker-3","for":"10s"}])");
  CHECK(shrunk.scenario.clients.size() == 2);
  CHECK(shrunk.scenario.duration == 20s);
}

TEST_CASE("a periodic fault becomes the occurrence that matters") {
  CHECK(schedule_of(shrunk_from(two_writers("{}", R"({"every": "4s", "restart": "n1"})"))) ==
        R"([{"at":"3s","restart":"n1"}])");
}

TEST_CASE("faults_only changes nothing but faults, and keeps their names") {
  const Scenario scenario = noisy_pause();
  Shrunk shrunk = shrunk_from(scenario, {.faults_only = true});
  CHECK(schedule_of(shrunk) == R"([{"at":"2s","stop":"a","for":"10s","name":"gc"}])");
  shrunk.scenario.faults = scenario.faults;
  CHECK(shrunk.scenario == scenario);
}

TEST_CASE("the caller can veto candidates, and stop the shrinker") {
  const auto is_long = [](const Scenario& one) {
    return !one.faults.empty() && one.faults.back().lasts.value_or(Distribution()).base() > 30s;
  };
  CHECK(shrunk_from(noisy_pause(), {.faults_only = true, .allows = is_long}).scenario.faults.at(0).lasts->base() ==
        50s);
  const Shrunk stopped = shrunk_from(noisy_pause(), {.should_stop = [] { return true; }});
  CHECK_FALSE(stopped.is_complete);
  CHECK(stopped.scenario.faults.size() == 2);
}

}  // namespace
}  // namespace lockstep::testing
