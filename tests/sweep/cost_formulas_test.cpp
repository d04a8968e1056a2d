// The costs against formulas, and their intervals against the truth.
#include <fmt/format.h>

#include <catch2/catch_approx.hpp>
#include <cmath>
#include <map>

#include "lab/sweep/experiment/leads.hpp"
#include "tests/support/quick.hpp"
#include "tests/sweep/cost_support.hpp"

namespace lockstep::testing {
namespace {

using Catch::Approx;

/// M/M/1, with rates per second: a wait exceeds t with probability load * exp(-(service - arrivals) * t).
struct QueueFormulas {
  double arrivals, service;

  double load() const { return arrivals / service; }
  double mean_ns() const { return 1e9 * load() / (service - arrivals); }
  double percentile_ns(double share) const { return 1e9 * std::log(load() / (1 - share)) / (service - arrivals); }
  double served(double seconds) const { return 1 - load() * std::exp(-(service - arrivals) * seconds); }
};

TEST_CASE("costs: the waits of an M/M/1 queue") {
  const QueueFormulas queue{8, 10};
  const CostSweep swept(single_server_queue, {"/duration=30min"});
  const std::vector<double> truths = {queue.mean_ns(), queue.percentile_ns(0.99), queue.arrivals, queue.served(0.2)};
  for (std::size_t i = 0; i < truths.size(); ++i) {
    CAPTURE(i, swept.metric(i).value, truths[i]);
    CHECK(swept.metric(i).value == Approx(truths[i]).epsilon(0.06));
    CHECK(swept.metric(i).estimate().interval.width() < 0.25 * truths[i]);
  }
  CHECK(swept.caveats().empty());
}

TEST_CASE("costs: a pool that is too small does not hide the wait of a queue") {
  const CostSweep wide(single_server_queue, {"/experiment/runs=3"});
  const CostSweep narrow(single_server_queue, {"/experiment/runs=3", "/populations/r/max_clients=2"});
  CHECK(narrow.metric(0).value == Approx(wide.metric(0).value).epsilon(0.001));
  CHECK(narrow.caveats() == std::set<std::string>{"client_limit"});
}

TEST_CASE("costs: a majority is as available as the binomial distribution says") {
  // Each node crashes 60 times an hour for 12 s. One that is down ignores a crash, so it is down for 12 of 12 + 60 s.
  const CostSweep swept(R"({
    "duration": "30min", "warm_up": "1min", "nodes": {"count": 3},
    "algorithm": {"name": "redlock", "ttl": "100ms", "node_timeout": "5ms", "retry_count": 0},
    "populations": {"c": {"count": 1, "lock": "L", "think": "5s", "hold": "1ms"}},
    "faults": [{"rate": "60/h", "crash": "nodes", "for": "12s"}],
    "experiment": {"runs": 100, "parameters": {"/nodes/count": [3, 5, 7]}, "metrics": ["served"]}})");
  const double down = 12.0 / 72;
  for (std::size_t point = 0; point < 3; ++point) {
    const int nodes = 3 + 2 * static_cast<int>(point);
    double refused = 0, ways = 1;
    for (int failed = 0; failed <= nodes; ways = ways * (nodes - failed) / (failed + 1), ++failed)
      if (2 * failed > nodes) refused += ways * std::pow(down, failed) * std::pow(1 - down, nodes - failed);
    CAPTURE(nodes);
    CHECK(1 - swept.metric(0, point).value == Approx(refused).epsilon(0.12));
  }
}

TEST_CASE("costs: the hottest lock bounds the throughput") {
  for (const double exponent : {0.7, 1.0, 1.5}) {
    double weights = 0;
    for (int rank = 1; rank <= 20; ++rank) weights += std::pow(rank, -exponent);
    // The first lock gets one of `weights` acquires, and serves one in 10 ms. With so many clients it is never idle.
    const double bound = weights / 0.01;
    const CostSweep swept(R"({
      "duration": "30s", "warm_up": "10s", "network": {"one_way_delay": "1us"},
      "nodes": {"service": "sql", "service_time": "1us"}, "algorithm": "sql-advisory",
      "populations": {"c": {"count": 60, "lock": {"count": 20, "zipf": 1}, "hold": "10ms"}},
      "experiment": {"runs": 3, "metrics": ["throughput"]}})",
                          {fmt::format("/populations/c/lock/zipf={}", exponent)});
    CAPTURE(exponent);
    CHECK(swept.metric(0).value == Approx(bound).epsilon(0.035));
  }
}

/// A holder crashes in one of ten runs. The other client then waits for its key to expire, or is refused.
constexpr std::string_view rare_crash = R"({
  "duration": "60s", "algorithm": {"name": "set-token", "ttl": "30s", "retry_delay": "100ms"},
  "clients": {"a": {"does": [{"acquire": "L"}, {"work": "1s"}, {"release": "L"}]},
              "b": {"starts": {"uniform": ["2s", "3s"]}, "does": [{"acquire": "L"}, {"release": "L"}]}},
  "faults": [{"at": "500ms", "crash": "a", "probability": 0.1}],
  "experiment": {"runs": 300, "metrics": ["acquire_latency.p99", "acquire_latency.max", "longest_outage"]}})";

TEST_CASE("costs: a percentile is pooled over the runs, and a maximum is the maximum") {
  const CostSweep swept(rare_crash);
  for (std::size_t i = 0; i < 3; ++i) CHECK(swept.metric(i).value == Approx(27.9e9).epsilon(0.02));
  CHECK_FALSE(swept.metric(1).interval);
  CHECK_FALSE(swept.metric(1).is_lower_bound);

  const CostSweep cut(rare_crash, {"/duration=20s"});
  for (std::size_t i = 0; i < 3; ++i) {
    CHECK(cut.metric(i).value == Approx(17.9e9).epsilon(0.02));
    CHECK(cut.metric(i).is_lower_bound);
  }
}

std::map<std::string, int> covered_of(int seeds) {
  std::map<std::string, int> covered;
  const QueueFormulas slow{5, 10}, fast{5, 12.5};
  const std::vector<std::string> names = {"mean", "p99", "throughput", "served"};
  const auto truths = [](const QueueFormulas& queue) {
    return std::vector{queue.mean_ns(), queue.percentile_ns(0.99), queue.arrivals, queue.served(0.2)};
  };
  for (int seed = 1; seed <= seeds; ++seed) {
    const std::string seeded = fmt::format("/seed={}", seed);
    const CostSweep queue(
        single_server_queue,
        {seeded, "/duration=100s", "/warm_up=5s", "/populations/r/rate=5/s", "/populations/r/max_clients=30",
         R"(/experiment/variants={"slow": {}, "fast": {"/populations/r/hold/exponential": "80ms"}})"});
    for (std::size_t i = 0; i < names.size(); ++i) {
      covered[names[i]] += covers(queue.metric(i), truths(slow)[i]) ? 1 : 0;
      const Pooled difference = experiment::difference_between(queue.report, 1, 0, i).value_or(Pooled());
      covered["difference of " + names[i]] += covers(difference, truths(fast)[i] - truths(slow)[i]) ? 1 : 0;
    }
    const CostSweep rare(rare_crash, {seeded, "/algorithm/retry_count=0", "/faults/0/probability=0.02",
                                      "/experiment/runs=30", R"(/experiment/metrics=["refusals", "served"])"});
    covered["rare count"] += covers(rare.metric(0), 0.02) ? 1 : 0;
    covered["rare share"] += covers(rare.metric(1), 0.99) ? 1 : 0;
  }
  return covered;
}

TEST_CASE("costs: each kind of 95 % interval covers the truth for at least 90 % of 200 seeds") {
  const int seeds = quick::or_full(20, 200);
  for (const auto& [kind, count] : covered_of(seeds)) {
    CAPTURE(kind);
    CHECK(count >= quick::or_full(16, 180));
  }
}

}  // namespace
}  // namespace lockstep::testing
