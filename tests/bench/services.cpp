#include "tests/bench/services.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "algorithms/registry.hpp"
#include "sim/services/list/services.hpp"
#include "lab/scenario/build.hpp"
#include "lab/scenario/format/reader.hpp"

namespace lockstep::bench {
namespace {

constexpr std::uint64_t worlds = 20'000;

std::optional<Scenario> story(std::string_view service, std::string_view algorithm, std::size_t servers, int clients) {
  const std::string text = fmt::format(
      R"({{"duration": "1h", "nodes": {{"service": "{}", "count": {}}}, "algorithm": "{}",
          "network": {{"one_way_delay": {{"exponential": {{"mean": "500us", "min": "100us"}}}}}},
          "populations": {{"client": {{"count": {}, "does": [{{"loop": [
            {{"acquire": "file"}}, {{"work": {{"exponential": "5ms"}}}}, {{"release": "file"}},
            {{"sleep": {{"exponential": "20ms"}}}}]}}]}}}}}})",
      service, servers, algorithm, clients);
  ReadResult read = read_scenario_text(text, "services.json", "");
  // One server is always possible; a service that cannot have several gets no row for them.
  if (!read.scenario && servers == 1) fmt::print(stderr, "{}", format_problems("services.json", read.problems));
  return std::move(read.scenario);
}

}  // namespace

std::vector<ServiceRow> services(std::uint64_t events, std::uint64_t seed) {
  std::vector<ServiceRow> rows;
  for (const LockService* service : lock_services()) {
    const auto algorithm = std::find_if(algorithms().begin(), algorithms().end(),
                                        [service](const Algorithm& one) { return one.service == service->name; });
    if (algorithm == algorithms().end()) continue;
    for (const std::size_t servers : {1, 3}) {
      const std::optional<Scenario> small = story(service->name, algorithm->name, servers, 2);
      const std::optional<Scenario> busy = story(service->name, algorithm->name, servers, 20);
      if (!small || !busy) continue;
      ServiceRow row{.service = std::string(service->name), .algorithm = std::string(algorithm->name), .servers = servers};
      double start = user_cpu();
      for (std::uint64_t i = 0; i < worlds; ++i) BuiltWorld(*small, seed + i, true);
      row.wired_us = (user_cpu() - start) * 1e6 / static_cast<double>(worlds);

      BuiltWorld built(*busy, seed, false);
      World& world = built.world();
      start = user_cpu();
      world.run_until(TrueTime(busy->duration), events);
      row.counts = {.events = world.simulator().executed(),
                    .messages = world.network().delivered(),
                    .cpu_s = user_cpu() - start};
      rows.push_back(std::move(row));
    }
  }
  return rows;
}

}  // namespace lockstep::bench
