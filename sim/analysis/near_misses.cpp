#include "sim/analysis/near_misses.hpp"

#include <fmt/format.h>

#include <utility>

#include "sim/check/words.hpp"

namespace lockstep {

std::vector<std::string> near_misses(const Run& run) {
  std::vector<std::string> found;
  bool has_lapse = false;
  for (const Acquisition& one : run.history.acquisitions()) {
    const std::vector<TimeSpan> lapses = one.granted ? run.history.lapses(one) : std::vector<TimeSpan>();
    if (lapses.empty()) continue;
    const std::string_view client = run.trace.name_of(one.client);
    if (one.why_ended == BeliefEnd::still_inside)
      return {
          fmt::format("the run ends with {} still in the critical section, and its lease expired. A longer run may "
                      "corrupt the data.",
                      client)};
    if (run.violations.empty() && !std::exchange(has_lapse, true))
      found.push_back(fmt::format("{} was in the critical section for {} after its lease had expired.", client,
                                  words_of(lapses.front().length())));
  }
  for (const Violation& one : run.violations)
    if (one.check == Check::mutual_exclusion && one.at + one.lasted >= run.trace.end())
      return {"the run ends with two holders in the critical section. A longer run may corrupt the data."};
  for (const Fact& fact : run.trace.facts())
    if (fact.kind == FactKind::request_timed_out && fact.peer && run.trace.role_of(fact.peer) == Role::store) {
      found.push_back(fmt::format("a request of {} to {} timed out, so it may never have arrived.",
                                  run.trace.name_of(fact.process), run.trace.name_of(fact.peer)));
      break;
    }
  return found;
}

}  // namespace lockstep
