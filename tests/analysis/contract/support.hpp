// Scenarios from JSON, and the numbers of their runs.
#pragma once

#include <catch2/catch_test_macros.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "lab/input/units.hpp"
#include "lab/report/summary.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep::contract {

inline Scenario parse(const Json& json) {
  ReadResult read = read_scenario_json(json, "contract.json", "");
  if (!read.scenario) FAIL(format_problems("contract.json", read.problems));
  return std::move(read.scenario).value_or(Scenario());
}

inline Json patched(Json json, std::string_view patch) {
  json.merge_patch(Json::parse(patch));
  return json;
}

inline Summary summary_of(const Json& json) {
  const Scenario scenario = parse(json);
  return summarise(scenario, run(scenario));
}

inline std::vector<Acquisition> acquisitions_of(const Run& run, std::string_view client) {
  std::vector<Acquisition> found;
  for (const Acquisition& one : run.history.acquisitions())
    if (run.trace.name_of(one.client) == client) found.push_back(one);
  return found;
}

/// The sentences of all violations, so that a failed comparison shows them.
inline std::string violations_of(const Run& run) {
  std::string text;
  for (const Violation& violation : run.violations) text += violation.text + "\n";
  return text;
}

}  // namespace lockstep::contract
