// Scenarios around a Lua script.
#pragma once

#include <catch2/catch_test_macros.hpp>
#include <string>

#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep::test {

inline Scenario scenario_of(const Json& json) {
  ReadResult read = read_scenario_json(json, "test.json", LOCKSTEP_SOURCE_DIR "/examples/lua");
  INFO(format_problems("test.json", read.problems));
  REQUIRE(read.scenario);
  return std::move(*read.scenario);
}

/// alice takes the lock at once and bob after a second, each for 2 s. `patch`: a JSON merge patch.
inline Json two_clients(const Json& lua, const std::string& patch = "{}") {
  Json json = Json::parse(R"({
    "duration": "30s", "network": {"one_way_delay": "1ms"},
    "algorithm": {"ttl": "10s", "retry_count": 0},
    "clients": {
      "alice": {"does": [{"acquire": "job"}, {"work": "2s"}, {"release": "job"}]},
      "bob": {"starts": "1s", "does": [{"acquire": "job"}, {"work": "2s"}, {"release": "job"}]}}})");
  json["algorithm"]["lua"] = lua;
  json.merge_patch(Json::parse(patch));
  return json;
}

/// Runs `body` as alice's acquire, which must get to its end. `head` is on the first line.
inline Run run_acquire(const std::string& head, const std::string& body, const std::string& patch = "{}") {
  Json json = two_clients(head + " function release() end function acquire(name)\n" + body + "\nreturn true end",
                          R"({"clients": {"bob": null}})");
  json.merge_patch(Json::parse(patch));
  Run done = run(scenario_of(json));
  const auto facts = done.trace.facts();
  REQUIRE(std::any_of(facts.begin(), facts.end(), [](const Fact& fact) { return fact.kind == FactKind::granted; }));
  return done;
}

inline std::vector<Fact> facts_of(const Run& done, FactKind kind) {
  std::vector<Fact> found;
  for (const Fact& fact : done.trace.facts())
    if (fact.kind == kind) found.push_back(fact);
  return found;
}

inline bool violates(const Run& done, Check check) {
  return std::any_of(done.violations.begin(), done.violations.end(),
                     [check](const Violation& one) { return one.check == check; });
}

}  // namespace lockstep::test
