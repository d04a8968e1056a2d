#include "viz/editor/edit.hpp"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>
#include <vector>

#include "lab/scenario/format/reader.hpp"
#include "viz/rerun/hand.hpp"

namespace lockstep::viz {
namespace {

std::optional<Problem> first_problem(const Json& scenario) {
  const ReadResult read = read_scenario_json(scenario, "scenario", "");
  if (read.scenario || read.problems.empty()) return std::nullopt;
  return read.problems.front();
}

Edit refused_for(const Problem& problem) {
  return refused_edit("not possible: " + problem.pointer + " " + message_of(problem));
}

bool is_essential(const std::string& pointer) {
  constexpr std::array<std::string_view, 12> essential = {
      "",       "/algorithm",     "/algorithm/name", "/algorithm/lua", "/duration", "/faults",
      "/nodes", "/nodes/service", "/nodes/count",    "/nodes/names",   "/clients",  "/populations"};
  if (std::find(essential.begin(), essential.end(), pointer) != essential.end()) return true;
  const std::string parent = Json::json_pointer(pointer).parent_pointer().to_string();
  return parent == "/clients" || parent == "/populations";
}

/// Removes what a problem points at and says what that was. Nothing: the scenario cannot do without it.
std::optional<std::string> prune(Json& scenario, const std::string& pointer) {
  if (!pointer.starts_with('/')) return std::nullopt;
  Json::json_pointer at(pointer);
  while (!scenario.contains(at)) at.pop_back();  // a required key is missing: its object goes
  if (is_essential(at.to_string())) return std::nullopt;
  Json& parent = scenario.at(at.parent_pointer());
  const bool is_one_of_several = parent.is_array() && parent.size() > 1 && scenario.at(at).is_string();
  constexpr std::string_view faults = "/faults/";
  if (pointer.starts_with(faults) && !is_one_of_several) {
    const std::size_t index = std::stoul(pointer.substr(faults.size()));
    std::string fault = describe_fault(scenario["faults"][index]);
    scenario = without_fault(std::move(scenario), index);
    return fault;
  }
  if (parent.is_array())
    parent.erase(std::stoul(at.back()));
  else
    parent.erase(at.back());
  return at.to_string();
}

}  // namespace

Edit checked_edit(Json scenario, std::string note) {
  if (const std::optional<Problem> problem = first_problem(scenario)) return refused_for(*problem);
  return {.scenario = std::move(scenario), .note = std::move(note)};
}

Edit pruned_edit(Json scenario, std::string note) {
  const std::optional<Problem> cause = first_problem(scenario);
  if (!cause) return {.scenario = std::move(scenario), .note = std::move(note)};
  std::vector<std::string> dropped;
  for (std::optional<Problem> problem = cause; problem; problem = first_problem(scenario)) {
    const std::optional<std::string> what = prune(scenario, problem->pointer);
    if (!what) return refused_for(*cause);
    if (!dropped.empty() && dropped.back().starts_with(*what + '/')) dropped.pop_back();
    dropped.push_back(*what);
  }
  for (std::size_t i = 0; i < dropped.size(); ++i) note += (i == 0 ? "; dropped " : ", ") + dropped[i];
  return {.scenario = std::move(scenario), .note = std::move(note)};
}

}  // namespace lockstep::viz
