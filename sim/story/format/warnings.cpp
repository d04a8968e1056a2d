#include "sim/story/format/warnings.hpp"

#include <fmt/format.h>

#include "sim/story/format/units.hpp"

namespace lockstep {

std::vector<std::string> warnings_of(const Scenario& scenario) {
  std::vector<std::string> warnings = scenario.notes.sentences;
  const LockOptions& lock = scenario.algorithm;
  if (lock.extension && lock.extension->every >= lock.ttl)
    warnings.push_back(fmt::format("The lease lasts {} and is renewed every {}: each renewal comes too late.",
                                   format_duration(lock.ttl), format_duration(lock.extension->every)));
  return warnings;
}

}  // namespace lockstep
