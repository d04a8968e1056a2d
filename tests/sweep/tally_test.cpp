// What a sweep counts of a run, where that is not just the number of violations.
#include "lab/sweep/engine/tally.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "lab/scenario/format/reader.hpp"

namespace lockstep {
namespace {

TEST_CASE("a job whose data two workers spoil is one job whose data suffered", "[tally]") {
  const ReadResult read = read_scenario_text(R"({
    "duration": "10min",
    "algorithm": {"name": "set-token", "ttl": "30s"},
    "storage": {"name": "db"},
    "jobs": {"rate": "1/min", "takes": "40s", "polls": "1s", "writes": "read_then_write", "workers": 20}
  })", "jobs.json", "");
  REQUIRE(read.scenario);
  const Run done = run(*read.scenario);
  Tally tally;
  tally.add(done, 0, {}, {});
  const auto count = [&tally](Check check) { return tally.checks[static_cast<std::size_t>(check)].violations; };
  CHECK(count(Check::ran_twice) >= 3);
  // The first worker writes too late, and the second one over it.
  CHECK(count(Check::stale_write) >= 3);
  CHECK(count(Check::lost_update) >= 3);
  CHECK(tally.checks[data_check].violations == std::max(count(Check::stale_write), count(Check::lost_update)));
}

}  // namespace
}  // namespace lockstep
