#include "lab/scenario/link/untrusted.hpp"

#include <algorithm>

#include "lab/input/limits.hpp"
#include "lab/scenario/format/json_cursor.hpp"
#include "lab/scenario/format/lua_file_name.hpp"

namespace lockstep {
namespace {

constexpr std::size_t edits_max = 10'000;

/// The viewer writes no "copy", which could double the scenario with every step.
bool is_edit(const Json& step) {
  if (!step.contains("op") || !step.contains("path") || !step["path"].is_string()) return false;
  const auto& path = step["path"].get_ref<const std::string&>();
  if (static_cast<std::size_t>(std::count(path.begin(), path.end(), '/')) > limits::nesting) return false;
  return step["op"] == "remove" || ((step["op"] == "add" || step["op"] == "replace") && step.contains("value"));
}

bool is_file_name(const std::string& key, const Json& value) {
  if (!value.is_string()) return false;
  const auto& text = value.get_ref<const std::string&>();
  return key == "file" || (key == "lua" && is_lua_file_name(text));
}

/// The pointer is put together on the way out.
std::optional<std::string> find_named_file(const Json& values, const Json& trusted) {
  static const Json absent;
  if (!values.is_structured()) return std::nullopt;
  std::size_t index = 0;
  for (const auto& item : values.items()) {
    const Json& same = values.is_array() ? (trusted.is_array() && index < trusted.size() ? trusted[index] : absent)
                       : trusted.contains(item.key()) ? trusted[item.key()]
                                                      : absent;
    ++index;
    if (is_file_name(item.key(), item.value()) && item.value() != same) return pointer_to("", item.key());
    if (const auto below = find_named_file(item.value(), same)) return pointer_to("", item.key()) + *below;
  }
  return std::nullopt;
}

}  // namespace

std::string problem_of_view(const Json& view) {
  if (!view.contains("lockstep_view")) return "expected an object with \"lockstep_view\"";
  if (view["lockstep_view"] != 1) return "/lockstep_view: expected version 1, found " + describe(view["lockstep_view"]);
  if (!view.contains("scenario") || !(view["scenario"].is_string() || view["scenario"].is_object()))
    return "/scenario: expected a name or a scenario";
  for (const std::string key : {"overrides", "before"}) {
    const auto edits = view.find(key);
    if (edits == view.end()) continue;
    if (!edits->is_array() || edits->size() > edits_max || !std::all_of(edits->begin(), edits->end(), is_edit))
      return "/" + key + R"(: expected a JSON Patch of at most 10000 steps "add", "replace" and "remove")";
  }
  return "";
}

std::optional<Json> apply_edits(Json scenario, const Json& view) {
  try {
    for (Json step : view.value("overrides", Json::array())) {
      const Json::json_pointer path(step["path"].get<std::string>());
      if (!path.empty() && !scenario.at(path.parent_pointer()).is_structured()) return std::nullopt;
      // Versions differ in which defaults they write out.
      const bool is_default = !scenario.contains(path) && scenario.at(path.parent_pointer()).is_object();
      if (is_default && step["op"] == "remove") continue;
      if (is_default) step["op"] = "add";
      scenario.patch_inplace(Json::array({std::move(step)}));
    }
    return scenario;
  } catch (const Json::exception&) {
    return std::nullopt;
  }
}

std::string named_file(const Json& values, const Json& trusted) {
  return find_named_file(values, trusted).value_or("");
}

std::string first_problem(const std::vector<Problem>& problems) {
  if (problems.empty()) return "";
  const Problem& first = problems.front();
  return (first.pointer.empty() ? "" : first.pointer + ": ") + message_of(first) +
         (problems.size() > 1 ? " (and " + std::to_string(problems.size() - 1) + " more)" : "");
}

}  // namespace lockstep
