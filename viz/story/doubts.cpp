#include "viz/story/doubts.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "algorithms/registry.hpp"
#include "lab/analysis/index/wording.hpp"
#include "lab/scenario/triggers.hpp"

namespace lockstep::viz {
namespace {

/// The client's last sending or grant by then, in any round of its retries.
TriggerSpec step_of_client(const picture::Recording& recording, const std::string& client, TrueTime at) {
  for (std::size_t i = recording.fact_at(at); i > 0; --i) {
    const Fact& fact = recording.fact(i);
    if ((fact.kind != FactKind::message_sent && fact.kind != FactKind::granted) ||
        recording.trace().role_of(fact.process) != Role::client || recording.trace().name_of(fact.process) != client)
      continue;
    const TriggerSpec step = trigger_for(recording.trace(), i);
    return {.fact = step.fact, .operation = step.operation, .command = step.command};
  }
  return {};
}

}  // namespace

std::string side_effect_of_edit(const picture::Recording& before, const picture::Recording& after) {
  constexpr std::size_t faults_max = 10;
  const std::vector<FaultSpec>& faults = after.scenario.faults;
  const LockOptions &old_lock = before.scenario.algorithm, &lock = after.scenario.algorithm;
  if (old_lock.name != lock.name && faults.size() < before.scenario.faults.size())
    return "Faults that do not fit this lock were dropped; Undo brings them back";
  const auto has_ttl = [](const LockOptions& one) {
    const Algorithm* const row = find_algorithm(one.name);
    return row != nullptr && row->uses("ttl");
  };
  if (old_lock.name != lock.name && old_lock.ttl != lock.ttl && has_ttl(old_lock) && has_ttl(lock) && !faults.empty())
    return "The TTL has changed with the lock, to " + exports::short_length(lock.ttl);
  // Another lock has other steps anyway.
  if (faults != before.scenario.faults || old_lock.name != lock.name || old_lock.extension != lock.extension ||
      before.run.seed != after.run.seed)
    return "";
  for (std::size_t i = 0; i < std::min(faults.size(), faults_max); ++i) {
    const std::vector<std::string>& targets = faults[i].groups.empty() ? faults[i].processes : faults[i].groups[0];
    if (!faults[i].at || !faults[i].at->is_constant() || targets.size() != 1) continue;
    const TrueTime at(faults[i].at->base());
    if (step_of_client(before, targets[0], at) != step_of_client(after, targets[0], at))
      return fmt::format("Fault {} now strikes {} at another step", i + 1, targets[0]);
  }
  return "";
}

std::string doubt_about(const picture::Recording& recording) {
  using Trouble = exports::Condition::Trouble;
  const std::vector<TrueTime>& begins = recording.run.fault_begins;
  const auto first = std::find(begins.begin(), begins.end(), TrueTime::max());
  if (const auto count = std::count(first, begins.end(), TrueTime::max()); count > 0)
    return count > 1 ? fmt::format("{} faults never fired", count)
                     : fmt::format("Fault {} never fired", first - begins.begin() + 1);
  const exports::Story& story = recording.story;
  const Trace& trace = recording.trace();
  for (const exports::Condition& one : story.conditions)
    if (one.lasts && (one.kind == Trouble::stopped || one.kind == Trouble::suspended) &&
        trace.role_of(one.process) == Role::client)
      return fmt::format("The run ends while {} is paused", trace.name_of(one.process));
  for (const exports::Cut& cut : story.cuts)
    if (cut.is_held && cut.lasts) return "The run ends while messages are held";
  // It is asked in every frame, so only the last holds are read.
  for (auto hold = story.holds.rbegin(); hold != story.holds.rend() && hold - story.holds.rbegin() < 100; ++hold)
    if (hold->end == BeliefEnd::still_inside && !hold->lapses.empty())
      return fmt::format("The run ends before {} has finished", trace.name_of(hold->client));
  return "";
}

}  // namespace lockstep::viz
