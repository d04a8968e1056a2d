#include "sim/check/client_crash.hpp"

#include <algorithm>

#include "sim/check/user_checks.hpp"
#include "sim/check/violation_text.hpp"
#include "sim/check/words.hpp"

namespace lockstep {
namespace {

std::vector<Violation> find_client_crashes(const Trace& trace, const History& /*history*/) {
  std::vector<Violation> violations;
  for (std::size_t i = 0; i < trace.facts().size(); ++i)
    if (const Fact& fact = trace.facts()[i]; fact.kind == FactKind::crashed && fact.extra != 0) {
      violations.push_back({.at = fact.at, .clients = {fact.process}, .fact = i});
      append_text(violations.back(), "the lock's code crashed {}'s process at {}: {}.", trace.name_of(fact.process),
                  fact.at, trace.payload(fact.extra).text());
    }
  return violations;
}

}  // namespace

void add_client_crash_check() {
  add_user_check({std::string(client_crash_check), "client crash",
                  "the lock's code ended its process, as by an uncaught exception", find_client_crashes});
}

bool has_client_crash_check() {
  const std::span<const std::size_t> checks = check_numbers();
  return std::any_of(checks.begin(), checks.end(),
                     [](std::size_t check) { return is_client_crash(static_cast<Check>(check)); });
}

}  // namespace lockstep
