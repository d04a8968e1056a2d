#include "lab/teach/grade/lock_change.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "algorithms/registry.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::grading {
namespace {

std::optional<Scenario> read_version(const Exercise& exercise, const Json& values) {
  return read_scenario_json(values, exercise.scenario.file, directory_of(exercise.scenario.file)).scenario;
}

/// The operations that clients send to the lock's servers in each phase, in the order of their first use.
std::map<Phase, std::vector<Operation>> commands_of(const Scenario& scenario, std::uint64_t events_max) {
  const Run seen = run(scenario, {.events_max = events_max});
  std::map<ProcessId, Phase> phases;
  std::map<Phase, std::vector<Operation>> commands;
  for (const Fact& fact : seen.trace.facts()) {
    if (fact.kind == FactKind::acquire_started) phases[fact.process] = Phase::asking;
    if (fact.kind == FactKind::granted) phases[fact.process] = Phase::inside;
    if (fact.kind == FactKind::release_started) phases[fact.process] = Phase::releasing;
    if (fact.kind != FactKind::message_sent || !phases.contains(fact.process) ||
        seen.trace.role_of(fact.peer) != Role::node)
      continue;
    std::vector<Operation>& known = commands[phases[fact.process]];
    if (std::find(known.begin(), known.end(), fact.operation) == known.end()) known.push_back(fact.operation);
  }
  return commands;
}

std::map<std::string, std::string> counterparts(const Exercise& exercise, const Scenario& scenario) {
  std::map<Phase, std::vector<Operation>> after = commands_of(scenario, exercise.events_max);
  std::set<Operation> still_used;
  for (const auto& [phase, commands] : after) still_used.insert(commands.begin(), commands.end());
  std::map<std::string, std::string> names;
  for (const auto& [phase, commands] : commands_of(exercise.scenario, exercise.events_max))
    for (std::size_t i = 0; i < commands.size() && !after[phase].empty(); ++i)
      if (!still_used.contains(commands[i]))
        names.emplace(name_of(commands[i]), name_of(after[phase][std::min(i, after[phase].size() - 1)]));
  return names;
}

void keep_options_of(const Algorithm& row, Json& algorithm) {
  std::vector<std::string> unused;
  for (const auto& item : algorithm.items())
    if (item.key() != "place" && !row.uses(item.key())) unused.push_back(item.key());
  for (const std::string& key : unused) algorithm.erase(key);
}

Json with_name_changed(const Exercise& exercise, const std::string& name) {
  Json values = exercise.values;
  const Algorithm* row = find_algorithm(name);
  if (row == nullptr || name == exercise.scenario.algorithm.name) return values;
  Json& algorithm = values["algorithm"];
  if (!algorithm.is_object()) algorithm = Json::object();
  keep_options_of(*row, algorithm);
  algorithm["name"] = name;
  for (const char* group : {"clients", "populations"})
    if (values.contains(group))
      for (Json& client : values[group])
        if (client.contains("algorithm") && client["algorithm"].is_object() && !client["algorithm"].contains("name"))
          keep_options_of(*row, client["algorithm"]);
  values.erase("choices");  // they answer the old lock's questions
  return values;
}

/// Makes each change of the patch after which the scenario can still be read.
void apply_what_fits(const Exercise& exercise, const Json& patch, Json& values) {
  const auto try_patch = [&](const Json& changes) {
    try {
      Json changed = values.patch(changes);
      if (!read_version(exercise, changed)) return false;
      values = std::move(changed);
      return true;
    } catch (const Json::exception&) {
      return false;  // an option of the old lock
    }
  };
  if (!try_patch(patch))
    for (const Json& change : patch) try_patch(Json::array({change}));
}

}  // namespace

std::optional<Json> with_triggers_following(const Exercise& exercise, Json values, const Scenario& scenario) {
  const auto waits_for_command = [](const FaultSpec& fault) {
    return fault.when && fault.when->operation != no_operation;
  };
  if (scenario.algorithm.name == exercise.scenario.algorithm.name ||
      std::none_of(scenario.faults.begin(), scenario.faults.end(), waits_for_command))
    return std::nullopt;
  std::map<std::string, std::string> names;
  try {
    names = counterparts(exercise, scenario);
  } catch (const RunError&) {
    return std::nullopt;  // whoever runs it next reports that
  }
  const Json before = values;
  for (Json& fault : values["faults"])
    for (const char* key : {"sends", "receives", "executes", "operation"})
      if (fault.contains("when") && fault["when"].contains(key))
        if (const auto found = names.find(fault["when"].value(key, "")); found != names.end())
          fault["when"][key] = found->second;
  if (values == before) return std::nullopt;
  return values;
}

Json exercise_with_lock(const Exercise& exercise, const std::string& name) {
  Json values = with_name_changed(exercise, name);
  const std::optional<Scenario> scenario = read_version(exercise, values);
  return scenario ? with_triggers_following(exercise, values, *scenario).value_or(values) : values;
}

std::optional<Json> with_lock_chosen(const Exercise& exercise, const Json& edited, const std::string& name) {
  const std::optional<Scenario> now = read_version(exercise, edited);
  const auto written_with = [&](const std::string& lock) -> std::optional<Json> {
    Json values = exercise_with_lock(exercise, lock);
    if (now && now->nodes != exercise.scenario.nodes) values["nodes"] = edited.at("nodes");
    values.erase("goal");  // it may count what only the old lock has
    const std::optional<Scenario> scenario = read_version(exercise, values);
    if (!scenario || (now && scenario->service != now->service)) return std::nullopt;
    return to_json(*scenario);
  };
  std::optional<Json> chosen = find_algorithm(name) != nullptr ? written_with(name) : std::nullopt;
  if (!chosen || !now) return chosen;
  Json patch = Json::diff(written_with(now->algorithm.name).value_or(to_json(exercise.scenario)), edited);
  patch.erase(std::remove_if(patch.begin(), patch.end(),
                             [](const Json& change) {
                               const std::string path = change.at("path");
                               return path == "/algorithm/name" || path.starts_with("/algorithm/lua");
                             }),
              patch.end());
  apply_what_fits(exercise, patch, *chosen);
  return chosen;
}

}  // namespace lockstep::grading
