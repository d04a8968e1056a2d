#include "sim/scenario/format/warnings.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "algorithms/registry.hpp"
#include "sim/services/list/services.hpp"
#include "sim/input/units.hpp"

namespace lockstep {

std::vector<ReplacedOption> replaced_options(const Scenario& scenario) {
  std::vector<ReplacedOption> replaced;
  const LockService& service = service_of(scenario);
  for (const ClientSpec& client : scenario.clients) {
    const LockOptions& lock = scenario.algorithm_of(client);
    const auto add = [&](std::string_view name, Duration asked, auto in_force) {
      const Algorithm* algorithm = in_force == nullptr ? nullptr : find_algorithm(lock.name);
      // An election keeps its lease duration in its own record.
      if (algorithm == nullptr || !algorithm->uses(name) || algorithm->is_election) return;
      for (const NodeSpec& node : scenario.nodes) {
        const auto [value, rule] = in_force(node, asked);
        const ReplacedOption option{name, asked, value, rule};
        if (value != asked && std::count(replaced.begin(), replaced.end(), option) == 0) replaced.push_back(option);
      }
    };
    add("ttl", lock.ttl, service.ttl_in_force);
    add("lock_delay", lock.lock_delay, service.lock_delay_in_force);
  }
  return replaced;
}

std::vector<OptionWarning> option_warnings(const Scenario& scenario) {
  std::vector<OptionWarning> warnings;
  const LockOptions& lock = scenario.algorithm;
  if (lock.extension && lock.extension->every >= lock.ttl)
    warnings.push_back({"extension", fmt::format("The TTL is {} and the renewal interval is {}: the lease expires before "
                                   "it is renewed.",
                                   format_duration(lock.ttl), format_duration(lock.extension->every))});
  for (const ClientSpec& client : scenario.clients) {
    const LockOptions& own = scenario.algorithm_of(client);
    const Algorithm* algorithm = find_algorithm(own.name);
    if (algorithm == nullptr || (own.ttl >= algorithm->ttl_min && own.ttl <= algorithm->ttl_max)) continue;
    const OptionWarning warning{"ttl",
        fmt::format("The server rejects a TTL of {}, so no lock is granted: {} needs a TTL from {} to {}.",
                    format_duration(own.ttl), own.name, format_duration(algorithm->ttl_min),
                    format_duration(algorithm->ttl_max))};
    if (std::find(warnings.begin(), warnings.end(), warning) == warnings.end()) warnings.push_back(warning);
  }
  for (const ReplacedOption& option : replaced_options(scenario))
    warnings.push_back({std::string(option.name), fmt::format("The {} in force is {}, not {}: {}.", option.name, format_duration(option.in_force),
                                   format_duration(option.asked), option.rule)});
  return warnings;
}

std::vector<std::string> warnings_of(const Scenario& scenario) {
  std::vector<std::string> warnings = scenario.notes.sentences;
  for (OptionWarning& warning : option_warnings(scenario)) warnings.push_back(std::move(warning.sentence));
  return warnings;
}

}  // namespace lockstep
