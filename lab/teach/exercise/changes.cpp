#include "lab/teach/exercise/changes.hpp"

#include <algorithm>
#include <array>

#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/variation.hpp"

namespace lockstep::grading {
namespace {

constexpr std::array<std::string_view, 14> without_effect = {
    "/$schema", "/title", "/question",   "/source",      "/lesson",     "/exercise",           "/answer",
    "/expect",  "/goal",  "/may_change", "/fault_model", "/max_faults", "/algorithm/lua_name", "/counterexample"};

bool is_free(const std::string& pointer, const Exercise& exercise) {
  const auto covers = [&pointer](std::string_view allowed) {
    return pointer.starts_with(allowed) && (pointer.size() == allowed.size() || pointer[allowed.size()] == '/');
  };
  return std::any_of(without_effect.begin(), without_effect.end(), covers) || may_be_changed(exercise, pointer);
}

/// As an object by key or index, so that a setting that is absent or has its short form compares with one that is not.
Json members_of(const Json& value, const std::string& pointer) {
  if (value.is_string() && pointer.ends_with("/algorithm")) return {{"name", value}};
  return value.is_null() ? Json::object() : value;
}

const Json& member(const Json& parent, const std::string& key) {
  static const Json absent;
  const auto found = parent.find(key);
  return found == parent.end() ? absent : *found;
}

std::string first_difference(const Json& before, const Json& after, const std::string& pointer,
                             const Exercise& exercise) {
  if (before == after || is_free(pointer, exercise)) return "";
  if (before.is_array() && after.is_array()) {
    for (std::size_t i = 0; i < std::max(before.size(), after.size()); ++i) {
      std::string found = pointer_to(pointer, i);
      if (i < before.size() && i < after.size()) found = first_difference(before[i], after[i], found, exercise);
      if (!found.empty() && !is_free(found, exercise)) return found;
    }
    return "";
  }
  const Json old_members = members_of(before, pointer), new_members = members_of(after, pointer);
  if (!old_members.is_object() || !new_members.is_object() || (old_members.empty() && new_members.empty()))
    return pointer;
  for (const Json* side : {&old_members, &new_members})
    for (const auto& item : side->items()) {
      const std::string& key = item.key();
      if (side == &new_members && old_members.contains(key)) continue;
      std::string found =
          first_difference(member(old_members, key), member(new_members, key), pointer_to(pointer, key), exercise);
      if (!found.empty()) return found;
    }
  return "";
}

/// The exercise's scenario with the submission's values wherever they may differ.
std::optional<Scenario> with_allowed_changes(const Exercise& exercise, const Json& values) {
  Json changed = exercise.values;
  try {
    for (const std::string& pointer : exercise.may_change)
      if (const Json::json_pointer at(pointer); values.contains(at) && make_change({pointer, values.at(at)}, changed))
        return std::nullopt;
  } catch (const Json::exception&) {
    return std::nullopt;  // a pointer that names nothing
  }
  return read_scenario_json(changed, exercise.scenario.file, directory_of(exercise.scenario.file)).scenario;
}

std::string forbidden_with_all_faults(const Exercise& exercise, const Json& values, const Scenario& scenario) {
  // Students edit the file, or the form that the viewer writes. An allowed change can bring other defaults with it.
  const Json written = to_json(exercise.scenario), submitted = to_json(scenario);
  if (first_difference(exercise.values, values, "", exercise).empty()) return "";
  if (first_difference(written, values, "", exercise).empty()) return "";
  const std::optional<Scenario> allowed = with_allowed_changes(exercise, values);
  if (allowed && first_difference(to_json(*allowed), submitted, "", exercise).empty()) return "";
  return first_difference(written, submitted, "", exercise);
}

/// The scenario with the exercise's removable faults put back, so that the others are at their old indices.
std::optional<Scenario> with_removed_faults(const Exercise& exercise, Scenario scenario) {
  const std::vector<FaultSpec>& own = exercise.scenario.faults;
  std::vector<FaultSpec>& faults = scenario.faults;
  if (faults.size() >= own.size()) return std::nullopt;
  for (std::size_t i = 0; i < own.size() && i <= faults.size() && faults.size() < own.size(); ++i) {
    const bool is_there = i < faults.size() && faults[i].kind == own[i].kind &&
                          faults[i].processes == own[i].processes && faults[i].groups == own[i].groups;
    if (!is_there && may_be_removed(exercise, i))
      faults.insert(faults.begin() + static_cast<std::ptrdiff_t>(i), own[i]);
  }
  if (faults.size() != own.size()) return std::nullopt;
  return scenario;
}

}  // namespace

bool may_be_removed(const Exercise& exercise, std::size_t fault) {
  return exercise.values.contains("may_change") &&
         std::count(exercise.may_change.begin(), exercise.may_change.end(), pointer_to("/faults", fault)) > 0;
}

std::string forbidden_change(const Exercise& exercise, const Json& values, const Scenario& scenario) {
  const std::optional<Scenario> whole = with_removed_faults(exercise, scenario);
  return whole ? forbidden_with_all_faults(exercise, to_json(*whole), *whole)
               : forbidden_with_all_faults(exercise, values, scenario);
}

}  // namespace lockstep::grading
