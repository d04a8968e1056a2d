#include "sim/model/fault_targets.hpp"

#include <algorithm>

#include "sim/model/server.hpp"

namespace lockstep {

void FaultTargets::saw(const Fact& fact) {
  using enum FactKind;
  if (fact.kind == granted) {
    holders_.push_back({fact.process, fact.acquisition});
  } else if (fact.kind == release_started || fact.kind == lease_abandoned) {
    std::erase_if(holders_, [&fact](const Holder& one) { return one.acquisition == fact.acquisition; });
  } else if (fact.kind == crashed) {
    std::erase_if(holders_, [&fact](const Holder& one) { return one.client == fact.process; });
  } else if (fact.kind == elected || (fact.kind == role_changed && fact.value == 1)) {
    elected_at_.resize(std::max<std::size_t>(elected_at_.size(), fact.process.value + 1));
    elected_at_[fact.process.value] = fact.at;
  }
}

std::vector<ProcessId> FaultTargets::of(const Fault& fault, const std::vector<Server*>& servers) const {
  if (fault.aim == FaultAim::holder) {
    for (auto holder = holders_.rbegin(); holder != holders_.rend(); ++holder)
      if (std::find(fault.processes.begin(), fault.processes.end(), holder->client) != fault.processes.end())
        return {holder->client};
    return {};
  }
  std::vector<ProcessId> leaders, followers;
  TrueTime latest{};
  for (const ProcessId node : fault.processes) {
    Server& server = *servers[node.value];
    if (!server.alive()) continue;
    (server.service().leads() ? leaders : followers).push_back(node);
    if (server.service().leads()) latest = std::max(latest, elected_at(node));
  }
  // During an election there are only candidates, and one of them is about to lead.
  if (fault.aim == FaultAim::follower) return leaders.empty() ? leaders : followers;
  // A leader that was cut off may not know yet that it has been replaced.
  std::erase_if(leaders, [&](ProcessId node) { return elected_at(node) < latest; });
  return leaders;
}

}  // namespace lockstep
