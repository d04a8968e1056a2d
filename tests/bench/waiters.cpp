#include "tests/bench/waiters.hpp"

#include <fmt/format.h>

#include <cstdio>
#include <optional>

#include "algorithms/registry.hpp"
#include "lab/scenario/build.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/run.hpp"
#include "tests/bench/workloads.hpp"

namespace lockstep::bench {
namespace {

struct WaitersCost {
  std::uint64_t events = 0, digest = 0;
  double ns_per_event = 0;
};

std::optional<WaitersCost> measure_waiters(const Algorithm& lock, std::uint64_t waiters,
                                           const WaitersOptions& options) {
  const std::string text = fmt::format(
      R"({{"seed": {}, "duration": "60s", "nodes": {{"service": "{}", "count": 1}},
          "algorithm": {{"name": "{}", "retry_count": "forever", "retry_delay": "1s"}},
          "network": {{"one_way_delay": "1ms"}}, "bounds": {{"stuck_lock": "15min", "starvation": "1h"}},
          "populations": {{"w": {{"count": {}, "interarrival": "100us",
            "does": [{{"acquire": "job"}}, {{"work": "5ms"}}, {{"release": "job"}}]}}}}}})",
      options.seed, lock.service, lock.name, waiters);
  const ReadResult read = read_scenario_text(text, "waiters.json", "");
  if (!read.scenario) {
    fmt::print(stderr, "{}", format_problems(lock.name, read.problems));
    return std::nullopt;
  }
  RunOptions limit;
  if (BuiltWorld trial(*read.scenario, options.seed, false);
      !trial.world().run_until(TrueTime(read.scenario->duration), options.events)) {
    limit.until = trial.world().simulator().now().since_zero();
  }
  constexpr double shortest_measurement_s = 0.2;
  const double start = user_cpu();
  for (double repetitions = 1;; ++repetitions) {
    const Run done = run(*read.scenario, limit);
    const double seconds = user_cpu() - start;
    if (seconds < shortest_measurement_s) continue;
    return WaitersCost{done.counters.events, done.trace.digest(),
                       seconds * 1e9 / repetitions / static_cast<double>(done.counters.events)};
  }
}

}  // namespace

bool print_waiters(const WaitersOptions& options) {
  const std::uint64_t fewer = options.waiters / 10;
  if (!options.json) {
    fmt::print("{:<26} {:>11} waiters {:>11} waiters\n", "", fewer, options.waiters);
    fmt::print("{0:<26} {1:>9} {2:>9} {1:>9} {2:>9} {3:>6}\n", "lock", "events", "ns/event", "ratio");
  }
  bool measured = false;
  for (const Algorithm& lock : algorithms()) {
    if (lock.name.find(options.lock) == std::string_view::npos) continue;
    const auto few = measure_waiters(lock, fewer, options), many = measure_waiters(lock, options.waiters, options);
    if (!few || !many) return false;
    measured = true;
    const double ratio = many->ns_per_event / few->ns_per_event;
    if (options.json) {
      fmt::print(R"({{"workload":"waiters","algorithm":"{}","waiters":[{},{}],"events":[{},{}],)"
                 R"("ns_per_event":[{:.0f},{:.0f}],"ratio":{:.2f},"digests":["{:016x}","{:016x}"]}})"
                 "\n",
                 lock.name, fewer, options.waiters, few->events, many->events, few->ns_per_event, many->ns_per_event,
                 ratio, few->digest, many->digest);
    } else {
      fmt::print("{:<26} {:>9} {:>9.0f} {:>9} {:>9.0f} {:>6.1f}\n", lock.name, few->events, few->ns_per_event,
                 many->events, many->ns_per_event, ratio);
    }
    std::fflush(stdout);
  }
  if (!measured) fmt::print(stderr, "no lock has {} in its name\n", quote(options.lock));
  return measured;
}

}  // namespace lockstep::bench
