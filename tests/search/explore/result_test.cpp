// What a search that was cut short says about the rest.
#include "sim/search/explore/result.hpp"

#include <catch2/catch_test_macros.hpp>

namespace lockstep::explore {

TEST_CASE("the time for the rest of a search follows from its speed so far", "[explore]") {
  Result result;
  result.races = {.runs = 100, .parents = 4, .done = Coverage::whole};
  result.coverage.resize(2);
  CHECK(remaining_text(result, 10) ==
        "At this speed, completing the races alone would take about 30 s more: raise --budget.");

  // 50 runs a second; 400 runs are left at this timing, and 800 at each of seven others.
  result.races.done = 4 * Coverage::whole;
  result.coverage[0] = {.runs = 400, .parents = 1, .done = Coverage::whole / 2};
  result.retimed.parents = 7;
  CHECK(remaining_text(result, 10) ==
        "At this speed, completing the single faults would take about 2 min more: raise --budget.");

  result.coverage[0].done = Coverage::whole;
  result.retimed.done = 7 * Coverage::whole;
  CHECK(remaining_text(result, 10).empty());
}

TEST_CASE("single faults are not complete while the races may yield other timings", "[explore]") {
  Result result;
  result.races = {.runs = 100, .parents = 4, .done = Coverage::whole};
  result.coverage = {{.runs = 400, .parents = 1, .done = Coverage::whole}};
  CHECK(coverage_text(result) ==
        "Single faults from this menu: complete, 400 runs, but only at the timings searched so far.");
  CHECK(remaining_text(result, 10) ==
        "At this speed, completing the single faults would take at least 6 s more: raise --budget.");
}

}  // namespace lockstep::explore
