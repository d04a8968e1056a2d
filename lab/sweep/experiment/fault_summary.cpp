// The faults of an experiment in one sentence, so that a chart can be read without its file.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "lab/input/units.hpp"
#include "lab/report/table.hpp"
#include "lab/scenario/format/fault_names.hpp"
#include "lab/scenario/format/settings.hpp"
#include "lab/sweep/engine/answer.hpp"
#include "lab/sweep/engine/assumptions.hpp"
#include "lab/sweep/experiment/results.hpp"
#include "sim/check/words.hpp"

namespace lockstep::experiment {
namespace {

/// What happens, when, how likely, and for how long.
using FaultParts = std::array<std::string, 4>;

/// "worker" or "nodes", where the file names the fault's targets by their group.
std::string group_of(const FaultSpec& fault, const Scenario& scenario, const Json& written) {
  for (const FaultWord& word : fault_words()) {
    const Json target = written.value(std::string(word.name), Json());
    if (!target.is_string() || fault.processes.empty()) continue;
    const std::string name = target;
    if (fault.processes.front().starts_with(name + '-')) return "each " + name;
    if (name == "nodes" && fault.processes.size() == scenario.nodes.size()) return "each server";
  }
  return "";
}

FaultParts parts_of(FaultSpec fault, const std::string& group) {
  FaultParts parts;
  if (!group.empty()) fault.processes = {group};
  if (fault.at) parts[1] = "at " + usual_words(*fault.at);
  if (fault.every) parts[1] = "every " + usual_words(*fault.every);
  if (fault.rate)
    parts[1] = format_rate(*fault.rate) + (fault.has_rate_per_process() && fault.processes.size() > 1 ? " each" : "");
  if (fault.probability < 1) parts[2] = "probability " + percent(fault.probability);
  if (fault.lasts) parts[3] = "for " + usual_words(*fault.lasts);
  parts[0] = action_of(std::move(fault));
  return parts;
}

struct SummarisedFault {
  std::string name;
  FaultParts parts;
  std::vector<std::size_t> points{};

  void add(const FaultParts& other, std::size_t point) {
    const FaultParts varied = {other[0].substr(0, other[0].find(' ')) + " with varied settings", "varied timing",
                               "varied probability", "varied length"};
    for (std::size_t i = 0; i < parts.size(); ++i)
      if (parts[i] != other[i]) parts[i] = varied[i];
    points.push_back(point);
  }

  std::string text(const SweepReport& report) const {
    std::vector<std::string> details(parts.begin() + 1, parts.end());
    std::erase(details, "");
    if (points.size() < report.points.size()) details.push_back("only " + where(report, points));
    return details.empty() ? parts[0] : fmt::format("{} ({})", parts[0], fmt::join(details, ", "));
  }
};

}  // namespace

std::string action_of(FaultSpec fault) {
  fault.lasts.reset();
  // A role's second group is everybody, unless the file names some.
  if (fault.aim != FaultAim::none && fault.groups.size() == 2 && fault.groups[1].size() > fault.groups[0].size() &&
      std::count(fault.groups[1].begin(), fault.groups[1].end(), fault.groups[0].front()) > 0)
    fault.groups[1] = {"the others"};
  return fault_action_text(fault);
}

std::string faults_of(const SweepReport& report) {
  constexpr std::size_t named_max = 4;
  const Json written = report.plan.scenario.value("faults", Json::array());
  const std::vector<std::string> names = fault_names(written);
  std::vector<SummarisedFault> faults;
  bool has_more = false;
  for (std::size_t point = 0; point < report.points.size(); ++point)
    for (const FaultSpec& fault : report.points[point].scenario.faults) {
      auto known =
          std::find_if(faults.begin(), faults.end(), [&](const auto& each) { return each.name == fault.name; });
      const bool has_room = known != faults.end() || faults.size() < named_max;
      has_more |= !has_room;
      if (!has_room || fault.probability == 0) continue;
      const auto index = static_cast<std::size_t>(std::find(names.begin(), names.end(), fault.name) - names.begin());
      const FaultParts parts =
          parts_of(fault, index < names.size() ? group_of(fault, report.points[point].scenario, written[index]) : "");
      if (known == faults.end()) known = faults.insert(known, {fault.name, parts});
      known->add(parts, point);
    }
  std::string text;
  for (const SummarisedFault& fault : faults) text += (text.empty() ? "Faults: " : "; ") + fault.text(report);
  return text.empty() ? "No fault is injected." : plain(text) + (has_more ? "; and others." : ".");
}

}  // namespace lockstep::experiment
