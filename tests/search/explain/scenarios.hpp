// Scenarios for the tests of causes, shrinking and explanations.
#pragma once

#include "lab/analysis/failure.hpp"
#include "lab/scenario/format/write.hpp"
#include "tests/scenario/catalogue_story.hpp"

namespace lockstep::testing {

/// Clients a and b update one register; a holds the lock from 1 s to 6 s, and b waits. `patch` is a JSON merge patch.
inline Scenario two_writers(const std::string& patch, const std::string& faults) {
  Json json = Json::parse(R"({
    "title": "Two writers", "duration": "200s", "nodes": {"count": 1}, "algorithm": {"name": "set-token"},
    "network": {"one_way_delay": "1ms"}, "storage": {"name": "d"}, "bounds": {"starvation": "1h"},
    "clients": {
      "a": {"starts": "1s", "does": [{"acquire": "l"}, {"read": "d"}, {"work": "5s"}, {"write": "d"}, {"release": "l"}]},
      "b": {"starts": "3s", "does": [{"acquire": "l"}, {"read": "d"}, {"work": "1s"}, {"write": "d"}, {"release": "l"}]}
    }})");
  json.merge_patch(Json::parse(patch));
  json["faults"] = Json::parse('[' + faults + ']');
  const ReadResult read = read_scenario_json(json, "two-writers.json", "");
  INFO(format_problems("two-writers.json", read.problems));
  REQUIRE(read.scenario);
  return *read.scenario;
}

inline Failure worst_failure(const Scenario& scenario) {
  const Run done = run(scenario);
  const std::vector<Failure> failures = failures_in(done);
  REQUIRE_FALSE(failures.empty());
  return with_cause(done, failures.front());
}

}  // namespace lockstep::testing
