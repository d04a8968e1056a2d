#include "lab/teach/grade/allowed_faults.hpp"

#include <fmt/format.h>

#include "lab/scenario/format/write.hpp"
#include "lab/search/explore/menu.hpp"

namespace lockstep::grading {

std::string objection_to_faults(const Exercise& exercise, const Scenario& scenario) {
  if (exercise.is_fix || exercise.fault_model.empty()) return "";
  std::vector<std::string> checked_before;
  const explore::Menu menu = explore::parse_menu(exercise.fault_model, checked_before);
  std::vector<Json> own;
  for (const FaultSpec& fault : exercise.scenario.faults) own.push_back(to_json(fault));
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    const FaultSpec& fault = scenario.faults[i];
    if (const auto same = std::find(own.begin(), own.end(), to_json(fault)); same != own.end()) {
      own.erase(same);
      continue;
    }
    // Each of its targets must be allowed.
    FaultSpec part = fault;
    bool is_allowed = explore::is_on_menu(fault, menu, scenario);
    for (const std::string& process : fault.processes) {
      part.processes = {process};
      is_allowed = is_allowed && explore::is_on_menu(part, menu, scenario);
    }
    if (fault.groups.size() == 2)
      for (const std::string& from : fault.groups[0])
        for (const std::string& to : fault.groups[1]) {
          part.groups = {{from}, {to}};
          is_allowed = is_allowed && explore::is_on_menu(part, menu, scenario);
        }
    if (!is_allowed) return fmt::format("fault {} is not among the allowed ones: {}", i + 1, exercise.fault_model);
  }
  return own.empty() ? "" : "a fault of the exercise was changed or removed";
}

}  // namespace lockstep::grading
