#include "lab/analysis/cause/cause_verdict.hpp"

#include <algorithm>
#include <iterator>

#include "lab/analysis/cause/cause.hpp"
#include "sim/check/conclusion.hpp"

namespace lockstep {

std::string_view stuck_lock_title(const Trace& trace, const History& history, std::span<const Violation> violations) {
  std::vector<Violation> stuck;
  std::copy_if(violations.begin(), violations.end(), std::back_inserter(stuck),
               [](const Violation& one) { return one.check == Check::stuck_lock; });
  if (stuck.empty()) return title_of(Check::stuck_lock);
  const std::vector<Cause> causes = causes_of(trace, exports::Story(trace, history), stuck);
  const std::string_view first = title_of(Check::stuck_lock, causes.front().mechanism);
  const bool is_common = std::all_of(causes.begin(), causes.end(), [first](const Cause& cause) {
    return title_of(Check::stuck_lock, cause.mechanism) == first;
  });
  return is_common ? first : title_of(Check::stuck_lock);
}

std::string conclusion_of(const Trace& trace, const History& history, std::span<const Violation> violations) {
  return conclusion_of(trace, violations, stuck_lock_title(trace, history, violations));
}

}  // namespace lockstep
