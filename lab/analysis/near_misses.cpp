#include "lab/analysis/near_misses.hpp"

#include <fmt/format.h>

#include <set>

#include "sim/check/words.hpp"

namespace lockstep {

std::vector<NearMiss> near_misses(const Run& run) {
  std::vector<NearMiss> found;
  std::string ending;
  std::set<ProcessId> lapsed, timed_out;
  for (const Acquisition& one : run.history.acquisitions()) {
    const std::vector<TimeSpan> lapses = one.granted ? run.history.lapses(one) : std::vector<TimeSpan>();
    if (lapses.empty()) continue;
    const std::string client(run.trace.name_of(one.client));
    if (one.why_ended == BeliefEnd::still_inside) {
      if (ending.empty()) ending = client + " still in the critical section, and its lease expired";
    } else if (run.violations.empty() && lapsed.insert(one.client).second) {
      found.push_back({CaveatKind::expired_lease, client,
                       fmt::format("{} was in the critical section for {} after its lease had expired", client,
                                   words_of(lapses.front().length()))});
    }
  }
  for (const Violation& one : run.violations)
    if (ending.empty() && one.check == Check::mutual_exclusion && one.at + one.lasted >= run.trace.end())
      ending = "two holders in the critical section";
  if (!ending.empty())
    found.insert(found.begin(), {CaveatKind::ends_too_soon, "",
                                 "the run ends with " + ending + ". A longer run may corrupt the data"});
  for (const Fact& fact : run.trace.facts())
    if (fact.kind == FactKind::request_timed_out && fact.peer && run.trace.role_of(fact.peer) == Role::store &&
        timed_out.insert(fact.process).second)
      found.push_back({CaveatKind::store_timeout, std::string(run.trace.name_of(fact.process)),
                       fmt::format("a request of {} to {} timed out, so it may never have arrived",
                                   run.trace.name_of(fact.process), run.trace.name_of(fact.peer))});
  return found;
}

}  // namespace lockstep
