#include "viz/editor/live_faults.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "lab/analysis/index/wording.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "viz/editor/fault_edits.hpp"
#include "viz/rerun/hand.hpp"

namespace lockstep::viz {
namespace {

Duration ttl_in(const Scenario& scenario) {
  const Duration ttl = scenario.algorithm.ttl;
  return ttl > Duration(0) && ttl < scenario.duration * 10 ? ttl : scenario.duration / 4;
}

Duration pause_length_in(const Scenario& scenario) { return ttl_in(scenario) * 3 / 2; }

/// Gives the process a fault of its own if it shares this one with others. Returns the index of its fault.
std::size_t split_off(Json& faults, std::size_t index, const std::string& process) {
  for (const FaultWord& word : fault_words()) {
    const std::string key(word.name);
    Json others = faults[index].value(key, Json());
    const auto named = std::find(others.begin(), others.end(), process);
    if (!others.is_array() || others.size() < 2 || named == others.end()) continue;
    others.erase(named);
    Json own = faults[index];
    own[key] = process;
    own.erase("name");
    faults[index][key] = std::move(others);
    faults.push_back(std::move(own));
    return faults.size() - 1;
  }
  return index;
}

Edit with_fault_ended(Json scenario, const picture::Recording& run, const LiveFault& live) {
  const auto names = [&](const FaultBar& bar, const std::vector<std::string>& side) {
    return !side.empty() && scenario["faults"][bar.index].dump().find(Json(side.front()).dump()) != std::string::npos;
  };
  const FaultBar* best = nullptr;
  const auto fit_of = [&](const FaultBar& bar) {
    return std::pair(names(bar, live.processes) + names(bar, live.others), bar.begin);
  };
  const std::vector<FaultBar> bars = fault_bars(scenario, run);
  for (const FaultBar& bar : bars)
    if (!bar.is_instant && bar.process == (live.kind == "heal" ? "" : live.processes.front()) && bar.begin <= live.at &&
        (!bar.length || live.at < bar.begin + *bar.length) && (best == nullptr || fit_of(bar) >= fit_of(*best)))
      best = &bar;
  if (best == nullptr) return refused_edit("this fault has no fixed time; change it in the editor");
  const std::size_t index =
      live.kind == "heal" ? best->index : split_off(scenario["faults"], best->index, best->process);
  if (live.at - best->begin > 1ms) return with_fault_length(std::move(scenario), index, live.at - best->begin);
  std::string note = "without: " + describe_fault(scenario["faults"][index]);
  return checked_edit(without_fault(std::move(scenario), index), std::move(note));
}

/// The same fault of several processes at one moment is one, so that it is dragged as one.
Json with_fault_joined(Json scenario, const Json& fault, const std::string& key) {
  if (scenario.contains("faults") && !scenario["faults"].empty() && key != "partition") {
    Json last = scenario["faults"].back();
    Json targets = last.value(key, Json::array());
    if (targets.is_string()) targets = Json::array({targets});
    last[key] = fault[key];
    if (Json::diff(last, fault).empty() && std::find(targets.begin(), targets.end(), fault[key]) == targets.end()) {
      targets.push_back(fault[key]);
      scenario["faults"].back()[key] = std::move(targets);
      return scenario;
    }
  }
  return with_fault(std::move(scenario), fault);
}

}  // namespace

std::string describe_live_fault(const LiveFault& fault, const Scenario& scenario) {
  const std::string& who = fault.processes.front();
  if (fault.kind == "pause")
    return fmt::format("Pause {} for {}", who, exports::short_length(pause_length_in(scenario)));
  if (fault.kind == "crash") return "Crash " + who;
  if (fault.kind == "isolate") return fmt::format("Partition {} from all others", who);
  const auto side = [](const std::vector<std::string>& names) {
    return names.size() == 1 ? names.front() : "the group";
  };
  if (fault.kind == "cut")
    return fmt::format("Cut the link between {} and {}", side(fault.processes), side(fault.others));
  if (fault.kind == "heal") return "End this network fault";
  if (fault.kind == "end") return "Resume or restart " + who;
  return fmt::format("Move {}'s clock {} {}", who, exports::short_length(ttl_in(scenario)),
                     fault.kind == "clock" ? "forward" : "back");
}

Edit with_live_fault(Json scenario, const picture::Recording& run, const LiveFault& live) {
  const std::string& kind = live.kind;
  const std::string key = kind == "pause"                           ? "pause"
                          : kind == "crash"                         ? "crash"
                          : kind == "clock" || kind == "clock-back" ? "step_clock"
                          : kind == "cut" || kind == "isolate"      ? "partition"
                                                                    : "";
  if (live.processes.empty() || (key.empty() && kind != "end" && kind != "heal"))
    return refused_edit("expected a fault, a time and a process, such as pause 1s alice");
  if (key.empty()) return with_fault_ended(std::move(scenario), run, live);
  const Duration ttl = ttl_in(run.scenario);
  Json fault = {{"at", format_duration(live.at)}, {key, live.processes.front()}};
  if (kind == "pause") fault["for"] = format_duration(pause_length_in(run.scenario));
  if (key == "step_clock") fault["by"] = format_duration(kind == "clock" ? ttl : -ttl);
  if (key == "partition")
    fault[key] =
        live.others.empty() ? Json::array({live.processes}) : Json::array({Json(live.processes), Json(live.others)});
  // What comes of it must fit into the run. But the duration decides which jobs there are.
  if (const auto needed = std::chrono::ceil<std::chrono::seconds>(live.at + 2 * ttl);
      needed > run.scenario.duration && !run.scenario.jobs)
    scenario["duration"] = format_duration(needed);
  return checked_edit(with_fault_joined(std::move(scenario), fault, key), describe_fault(fault));
}

}  // namespace lockstep::viz
