// Stories of the catalogue, for tests that tell them again with one thing changed.
#pragma once

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <string>

#include "scenario_text.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep::testing {

inline Scenario catalogue_story(const std::string& name) {
  const auto file = story_named(name, repository_directory() + "/scenarios");
  REQUIRE(file);
  ReadResult read = read_scenario_file(*file);
  REQUIRE(read.scenario);
  return std::move(*read.scenario);
}

inline bool broke(const Run& run, Check check) {
  return std::any_of(run.violations.begin(), run.violations.end(),
                     [check](const Violation& violation) { return violation.check == check; });
}

}  // namespace lockstep::testing
