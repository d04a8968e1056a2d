// What the tests of `choose` share.
#pragma once

#include <catch2/catch_test_macros.hpp>

#include "extras/choose/advice.hpp"
#include "extras/choose/search.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::choose::testing {

inline JobSystem system_of(const Json& json) {
  const ReadSystem read = read_system(json);
  INFO(format_problems("system", read.problems));
  REQUIRE(read.problems.empty());
  return read.system;
}

/// Of the lock in use, with no faults but those that `json` names.
inline Findings estimate_of(Json json) {
  for (const char* fault : {"pauses", "crashes", "partitions"}) json.emplace(fault, "never");
  const JobSystem system = system_of(json);
  return try_options(system, {options_for(system, false).front()}, {.jobs = 2}).findings.at(0);
}

inline std::uint64_t usual_effort() { return quick::or_full(4U, 16U); }

inline Advice advice_of(const Json& json, std::uint64_t effort = usual_effort()) {
  const JobSystem system = system_of(json);
  return advise_on(system, search(system, {.jobs = 2, .effort = effort}));
}

}  // namespace lockstep::choose::testing
