#include "lab/analysis/contract/server_data.hpp"

#include <algorithm>

#include "sim/kernel/assert.hpp"
#include "sim/trace/raft_facts.hpp"

namespace lockstep::analysis {

const ServerData& ServerData::before(const Trace& trace, std::size_t index) {
  SIM_ASSERT(next_ <= index, "a run is judged in the order of its facts");
  for (; next_ < index; ++next_) {
    const Fact& fact = trace.facts()[next_];
    if (fact.kind == FactKind::role_changed) masters_.erase(fact.process);
    if ((fact.kind == FactKind::role_changed && fact.value == 1) ||
        (fact.kind == FactKind::key_set && fact.peer && trace.role_of(fact.peer) == Role::client))
      masters_.insert(fact.process);
    read_keys(fact);
    read_raft(fact);
  }
  return *this;
}

void ServerData::read_keys(const Fact& fact) {
  using enum FactKind;
  if (fact.kind == key_set || fact.kind == key_retimed)
    deadlines_[fact.process][fact.resource] = fact.value;
  else if (fact.kind == key_deleted || fact.kind == key_expired || fact.kind == key_evicted || fact.kind == key_lost)
    deadlines_[fact.process].erase(fact.resource);
  else if (fact.kind == memory_lost)
    deadlines_.erase(fact.process);
}

void ServerData::read_raft(const Fact& fact) {
  const auto index = static_cast<std::size_t>(fact.value);
  if (fact.kind == raft::fact::entry_appended) {
    std::vector<Member::Entry>& log = members_[fact.process].log;
    log.resize(index - 1);
    log.emplace_back(fact.extra, fact.message, fact.operation, fact.token);
  } else if (fact.kind == raft::fact::entries_committed) {
    auto& [log, applied] = members_[fact.process];
    while (applied.size() < std::min(index, log.size())) applied.push_back(log[applied.size()]);
  } else if (fact.kind == FactKind::memory_lost) {
    members_.erase(fact.process);
  }
}

bool ServerData::has_diverged() const {
  std::span<const Member::Entry> longest;
  for (const auto& [process, member] : members_) {
    std::span<const Member::Entry> shorter = member.applied;
    if (shorter.size() > longest.size()) std::swap(shorter, longest);
    if (!std::equal(shorter.begin(), shorter.end(), longest.begin())) return true;
  }
  return false;
}

bool ServerData::has_key(const Conditions& conditions, TrueTime now) const {
  for (const auto& [node, keys] : deadlines_)
    for (const auto& [key, deadline] : keys)
      if (deadline == no_deadline || Duration(deadline) + 1ms > conditions.clock(node, ClockKind::wall).read(now))
        return true;
  return false;
}

}  // namespace lockstep::analysis
