#include "lab/teach/schedule/same_moves.hpp"

#include <algorithm>
#include <numeric>

#include "lab/scenario/triggers.hpp"

namespace lockstep::schedule {
namespace {

bool has_process(const Trace& trace, const std::string& name) {
  return std::any_of(trace.processes().begin(), trace.processes().end(), [&](auto& one) { return one.name == name; });
}

/// The events that the trigger would count if it named no command, for each acquire, critical section and release of
/// its client.
std::vector<std::vector<std::size_t>> events_by_phase(const Trace& trace, const TriggerSpec& when) {
  std::vector<std::vector<std::size_t>> phases;
  for (std::size_t i = 0; i < trace.facts().size(); ++i) {
    const Fact& fact = trace.facts()[i];
    const std::string_view process = trace.name_of(fact.process);
    if ((process == when.process || process == when.peer) &&
        (fact.kind == FactKind::acquire_started || fact.kind == FactKind::granted ||
         fact.kind == FactKind::release_started))
      phases.emplace_back();
    if (!phases.empty() && fact.kind == when.fact && process == when.process && trace.name_of(fact.peer) == when.peer)
      phases.back().push_back(i);
  }
  return phases;
}

std::optional<std::size_t> counterpart_of(const TriggerSpec& when, const Trace& played, const Trace& target) {
  if (const std::optional<std::size_t> same = find_trigger(target, when)) return same;
  const std::optional<std::size_t> event = find_trigger(played, when);
  const auto before = events_by_phase(played, when), after = events_by_phase(target, when);
  for (std::size_t phase = 0; phase < std::min(before.size(), after.size()); ++phase)
    for (std::size_t i = 0; i < before[phase].size() && !after[phase].empty(); ++i)
      if (before[phase][i] == event) return after[phase][std::min(i, after[phase].size() - 1)];
  return std::nullopt;
}

}  // namespace

SameMoves with_same_moves(const picture::Recording& played, Scenario target) {
  const std::vector<TrueTime>& begins = played.run.fault_begins;
  std::vector<std::size_t> order(begins.size());
  std::iota(order.begin(), order.end(), 0);
  std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) { return begins[a] < begins[b]; });
  std::size_t left_out = 0;
  for (const std::size_t index : order) {
    FaultSpec move = played.scenario.faults[index];
    if (begins[index] == TrueTime::max() ||
        std::any_of(target.faults.begin(), target.faults.end(), [&](auto& own) { return own.name == move.name; }))
      continue;
    const Run so_far = run(target);
    const auto is_gone = [&](const std::string& name) { return !has_process(so_far.trace, name); };
    bool fits = std::none_of(move.processes.begin(), move.processes.end(), is_gone);
    for (std::vector<std::string>& group : move.groups) {
      std::erase_if(group, is_gone);
      fits = fits && !group.empty();
    }
    if (const auto event = move.when ? counterpart_of(*move.when, played.trace(), so_far.trace) : std::nullopt) {
      move.when = trigger_for(so_far.trace, *event);
    } else if (move.when) {
      fits = fits && !move.one_way;  // a process can still be struck at the same time, but not a message
      move.when.reset();
      move.after = {};
      move.at = Distribution::constant(begins[index].since_zero());
    }
    if (fits) target.faults.push_back(std::move(move));
    left_out += fits ? 0 : 1;
  }
  return {std::move(target), left_out};
}

}  // namespace lockstep::schedule
