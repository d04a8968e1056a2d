// Intervals of waits whose tail comes from a few runs, against a long sweep.
#include <fmt/format.h>

#include <catch2/matchers/catch_matchers_string.hpp>

#include "tests/support/quick.hpp"
#include "tests/sweep/cost_support.hpp"

namespace lockstep::testing {
namespace {

using Catch::Matchers::ContainsSubstring;

constexpr std::string_view pauses = R"({
  "duration": "20s", "network": {"one_way_delay": {"uniform": ["400us", "600us"]}},
  "algorithm": {"name": "set-token", "ttl": "5s", "retry_delay": {"uniform": ["5ms", "15ms"]}, "node_timeout": "5s"},
  "populations": {"order": {"rate": "10/s", "lock": {"name": "row", "count": 20, "zipf": 0.99}, "hold": "5ms"}},
  "faults": [{"at": "2s", "pause": "n1", "for": {"lognormal": {"median": "50ms", "p99": "3s"}}}],
  "experiment": {"runs": 20, "variants": {"long": {}, "short": {"/faults/0/for": "1ms"}}, "baseline": "short",
                 "metrics": ["acquire_latency.mean", "acquire_latency.p50", "acquire_latency.p99",
                             "acquire_latency.p99.9", "served.1s", "served.100ms"]}})";
constexpr std::size_t metrics = 6, mean = 0, median = 1, served = 4, long_pause = 0, short_pause = 1;

Pooled difference_of(const CostSweep& swept, std::size_t metric) {
  return paired_difference(swept.metric(metric, long_pause), swept.metric(metric, short_pause), 0.95);
}

TEST_CASE("long tail: the answer gives the runs that an interval needs") {
  const CostSweep swept(pauses);
  CHECK_FALSE(swept.metric(mean, long_pause).interval);
  CHECK(swept.metric(mean, long_pause).runs_needed > 20);
  CHECK_THAT(swept.answer(mean), ContainsSubstring("an interval needs at least"));
  CHECK(swept.metric(median, long_pause).interval);
}

TEST_CASE("long tail: shares without a miss may still differ") {
  const CostSweep swept(pauses, {"/faults/0/for=2ms"});
  REQUIRE(difference_of(swept, served).value == 0);
  CHECK(difference_of(swept, served).estimate().interval.width() > 0.1);
}

TEST_CASE("long tail: the intervals that are given hold the truth, and a short pause keeps all of them", "[long]") {
  const int repeats = quick::or_full(30, 200);
  const CostSweep truth(pauses, {quick::or_full("/experiment/runs=1500", "/experiment/runs=10000"), "/seed=999999"});
  int given = 0, held = 0;
  std::vector<int> misses(2 * metrics);
  for (int repeat = 1; repeat <= repeats; ++repeat) {
    const CostSweep swept(pauses, {fmt::format("/seed={}", repeat * 7919)});
    for (std::size_t i = 0; i < misses.size(); ++i) {
      const std::size_t metric = i % metrics;
      const auto estimate_in = [&](const CostSweep& sweep) {
        return i < metrics ? sweep.metric(metric, long_pause) : difference_of(sweep, metric);
      };
      CAPTURE(repeat, i);
      CHECK(swept.metric(metric, short_pause).interval);
      if (metric == median) CHECK(estimate_in(swept).interval);  // the tail does not reach it
      if (!estimate_in(swept).interval) continue;
      const bool holds = covers(estimate_in(swept), estimate_in(truth).value);
      ++given;
      held += holds ? 1 : 0;
      misses[i] += holds ? 0 : 1;
      CHECK(misses[i] <= quick::or_full(6, 20));
    }
  }
  CHECK(10 * held >= 9 * given);
}

}  // namespace
}  // namespace lockstep::testing
