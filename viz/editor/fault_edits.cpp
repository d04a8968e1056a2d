#include "viz/editor/fault_edits.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "lab/input/units.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/triggers.hpp"
#include "viz/editor/process_edits.hpp"
#include "viz/rerun/hand.hpp"

namespace lockstep::viz {
namespace {

const FaultWord* word_of_fault(const Json& fault) {
  for (const FaultWord& word : fault_words())
    if (fault.contains(std::string(word.name))) return &word;
  return nullptr;
}

std::optional<Duration> triggered_at(const FaultBar& bar, const picture::Recording& run) {
  for (const exports::Condition& condition : run.story.conditions) {
    if (run.trace().name_of(condition.process) != bar.process) continue;
    if (condition.lasts || bar.length == condition.span.length()) return condition.span.begin.since_zero();
  }
  return std::nullopt;
}

Duration within_run(const Json& scenario, Duration at) {
  return std::max(Duration(0), std::min(at, run_length(scenario) * 99 / 100));
}

/// A request takes so little time that any edit would shift it away from a fixed time. So a fault that strikes its
/// client during one waits for that request. `others`: the scenario without the fault.
Json bound_to_request(Json fault, const Json& others, const LockCommand& command) {
  constexpr Duration request_max = 100ms;
  const FaultWord& word = *word_of_fault(fault);
  const Json target = fault[std::string(word.name)];
  const std::optional<Duration> at = duration_at(fault, "at");
  const std::optional<Scenario> scenario = read_scenario_json(others, "scenario", "", command).scenario;
  if (!at || !scenario || !target.is_string() || (word.kind != FaultKind::stop && word.kind != FaultKind::crash))
    return fault;
  Run seen;
  try {
    seen = run(*scenario, {.until = at, .events_max = 10'000});
  } catch (const RunError&) {
    return fault;  // too long to repeat during a drag
  }
  const std::span<const Fact> facts = seen.trace.facts();
  for (std::size_t i = facts.size(); i-- > 0 && *at - facts[i].at.since_zero() < request_max;) {
    if (!facts[i].process || seen.trace.name_of(facts[i].process) != target.get<std::string>()) continue;
    if (facts[i].kind != FactKind::message_sent || seen.trace.role_of(facts[i].process) != Role::client ||
        facts[i].at.since_zero() == *at)
      break;
    fault.erase("at");
    fault["when"] = to_json(FaultSpec{.when = trigger_for(seen.trace, i), .processes = {""}})["when"];
    fault["after"] = format_duration(*at - facts[i].at.since_zero());
    break;
  }
  return fault;
}

Edit with_new_fault(Json scenario, const Json& placed, const LockCommand& command = {}) {
  const Json fault = bound_to_request(placed, scenario, command);
  return checked_edit(with_fault(std::move(scenario), fault), describe_fault(fault));
}

bool has_fault(const Json& scenario, std::size_t index) {
  return scenario.contains("faults") && index < scenario["faults"].size() &&
         word_of_fault(scenario["faults"][index]) != nullptr;
}

}  // namespace

std::vector<FaultBar> fault_bars(const Json& scenario, const picture::Recording& run) {
  std::vector<FaultBar> bars;
  if (!scenario.contains("faults") || !scenario["faults"].is_array()) return bars;
  for (std::size_t index = 0; index < scenario["faults"].size(); ++index) {
    const Json& fault = scenario["faults"][index];
    const FaultWord* word = word_of_fault(fault);
    if (word == nullptr || word->target == FaultTarget::lock) continue;
    FaultBar bar{.index = index, .length = duration_at(fault, "for")};
    if (fault.contains("for") && !bar.length) continue;
    bar.is_instant = is_instant(word->kind);
    const Json target = word->target == FaultTarget::link ? Json("") : fault[std::string(word->name)];
    for (const Json& process : target) {  // a single name iterates over itself
      if (!process.is_string()) continue;
      bar.process = process.get<std::string>();
      const bool is_triggered = fault.contains("when") && !bar.is_instant;
      const std::optional<Duration> begin = is_triggered ? triggered_at(bar, run) : duration_at(fault, "at");
      if (!begin) continue;
      bar.begin = *begin;
      bars.push_back(bar);
    }
  }
  return bars;
}

Duration new_fault_length(const Json& scenario) {
  const auto run = static_cast<double>(run_length(scenario).count());
  return snapped(run / 8, run / 20);
}

Edit with_fault_placed(Json scenario, std::string_view tool, const std::string& process, Duration at,
                       const LockCommand& command) {
  const std::string time = format_duration(within_run(scenario, at));
  const std::string length = format_duration(new_fault_length(scenario));
  if (tool == "pause" || tool == "pause_vm" || tool == "crash" || tool == "power_loss")
    return with_new_fault(std::move(scenario), {{"at", time}, {std::string(tool), process}, {"for", length}}, command);
  if (tool == "isolate") return with_partition(std::move(scenario), {process}, {}, at);
  if (tool != "clock") return refused_edit("expected pause, pause_vm, crash, power_loss, clock or isolate");
  const std::string by = format_duration(duration_at(scenario["algorithm"], "ttl").value_or(run_length(scenario) / 3));
  return with_new_fault(std::move(scenario), {{"at", time}, {"step_clock", process}, {"by", by}});
}

Edit with_partition(Json scenario, const std::vector<std::string>& one_side, const std::vector<std::string>& other_side,
                    Duration at) {
  const Json fault = cut_here(one_side, other_side, TrueTime(within_run(scenario, at)), new_fault_length(scenario));
  return with_new_fault(std::move(scenario), fault);
}

Edit with_fault_moved(Json scenario, std::size_t index, Duration at, const std::string& process,
                      const LockCommand& command) {
  if (!has_fault(scenario, index)) return refused_edit("there is no fault " + std::to_string(index));
  const std::string time = format_duration(within_run(scenario, at));
  Json& fault = scenario["faults"][index];
  fault.erase("when");
  fault.erase("after");
  fault["at"] = time;
  Json& target = fault[std::string(word_of_fault(fault)->name)];
  if (!process.empty() && target.is_string()) target = process;
  // An exercise may allow only another time.
  if (!scenario.contains("exercise")) fault = bound_to_request(fault, without_fault(scenario, index), command);
  std::string note = describe_fault(fault);
  return checked_edit(std::move(scenario), std::move(note));
}

Edit with_fault_length(Json scenario, std::size_t index, Duration length) {
  if (!has_fault(scenario, index)) return refused_edit("there is no fault " + std::to_string(index));
  scenario["faults"][index]["for"] = format_duration(length);
  std::string note = describe_fault(scenario["faults"][index]);
  return checked_edit(std::move(scenario), std::move(note));
}

Duration snapped(double ns, double resolution) {
  std::int64_t step = 1;
  while (static_cast<double>(step) * 10 <= std::min(resolution, 1e15)) step *= 10;
  return Duration(std::llround(std::clamp(ns, -1e18, 1e18) / static_cast<double>(step)) * step);
}

}  // namespace lockstep::viz
