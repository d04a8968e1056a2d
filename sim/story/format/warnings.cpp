#include "sim/story/format/warnings.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "algorithms/registry.hpp"
#include "sim/story/format/units.hpp"

namespace lockstep {

std::vector<std::string> warnings_of(const Scenario& scenario) {
  std::vector<std::string> warnings = scenario.notes.sentences;
  const LockOptions& lock = scenario.algorithm;
  if (lock.extension && lock.extension->every >= lock.ttl)
    warnings.push_back(fmt::format("The TTL is {} and the renewal interval is {}: the lease expires before "
                                   "it is renewed.",
                                   format_duration(lock.ttl), format_duration(lock.extension->every)));
  for (const ClientSpec& client : scenario.clients) {
    const LockOptions& own = scenario.algorithm_of(client);
    const Algorithm* algorithm = find_algorithm(own.name);
    if (algorithm == nullptr || (own.ttl >= algorithm->ttl_min && own.ttl <= algorithm->ttl_max)) continue;
    const std::string warning =
        fmt::format("The server rejects a TTL of {}, so no lock is granted: {} needs a TTL from {} to {}.",
                    format_duration(own.ttl), own.name, format_duration(algorithm->ttl_min),
                    format_duration(algorithm->ttl_max));
    if (std::find(warnings.begin(), warnings.end(), warning) == warnings.end()) warnings.push_back(warning);
  }
  return warnings;
}

}  // namespace lockstep
