#include "viz/rerun/view_upgrade.hpp"

#include <filesystem>

#include "lab/input/units.hpp"

namespace lockstep::viz {
namespace {

/// Gives an object the member that release 2f03d8b wrote for it, where a patch may point inside that member.
void restore_released_member(Json& object, const std::string& key) {
  if (key == "every" && object.contains("rate")) {
    const auto interval = parse_rate(object["rate"].get<std::string>());
    if (!interval) return;
    object.erase("rate");
    object["every"] = {{"exponential", format_duration(*interval)}};
  } else if (key == "save" && object.contains("mode")) {
    object["save"] = Json::parse(R"([{"after": "1h", "changes": 1}, {"after": "5min", "changes": 100},
                                     {"after": "60s", "changes": 10000}])");
  }
}

void rename_in(std::string& text, const std::string& from, const std::string& to) {
  constexpr std::string_view separators = "\"/ .:,";
  const auto is_boundary = [&](std::size_t at) {
    return at >= text.size() || separators.find(text[at]) != std::string_view::npos;
  };
  for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + 1))
    if ((at == 0 || is_boundary(at - 1)) && is_boundary(at + from.size())) text.replace(at, from.size(), to);
}

void rename_in(Json& patch, const std::string& from, const std::string& to) {
  std::string text = patch.dump();
  rename_in(text, from, to);
  patch = Json::parse(text);
}

/// Whether the view's own edits give a process this name.
bool introduces(const ViewFile& view, const std::string& name) {
  for (const Json& step : view.overrides) {
    if (!step.contains("path") || !step.contains("value")) continue;
    if (step["path"] == "/clients/" + name || (step["path"] == "/nodes/names/0" && step["value"] == name)) return true;
  }
  return false;
}

}  // namespace

void upgrade_names(ViewFile& view, const Json& scenario) {
  const std::string name = std::filesystem::path(view.scenario).stem().string();
  const bool is_gc_pause = name == "gc-pause" || name == "gc-pause-fenced";
  if (!is_gc_pause && name != "flash-sale-loaded-twice" && name != "laravel-two-caches") return;
  const std::string written = scenario.dump();
  const auto has = [&written](const std::string& process) {
    return written.find('"' + process + '"') != std::string::npos;
  };
  const auto rename = [&](const std::string& from, const std::string& to) {
    if (has(from) || !has(to) || introduces(view, from)) return;
    rename_in(view.overrides, from, to);
    if (view.before) rename_in(*view.before, from, to);
    rename_in(view.lane, from, to);
    rename_in(view.filter, from, to);
  };
  rename("server-1", "alice");
  rename("server-2", "bob");
  if (is_gc_pause) rename("sessions", "redis");
}

void apply_stored_step(Json& scenario, Json step) {
  const Json::json_pointer path(step.at("path").get<std::string>());
  if (!scenario.contains(path)) {
    Json::json_pointer missing = path;
    while (!scenario.contains(missing.parent_pointer())) missing.pop_back();
    restore_released_member(scenario.at(missing.parent_pointer()), missing.back());
  }
  const bool is_left_to_default = !scenario.contains(path) && scenario.at(path.parent_pointer()).is_object();
  if (is_left_to_default && step.at("op") == "remove") return;
  if (is_left_to_default && step.at("op") == "replace") step["op"] = "add";
  scenario.patch_inplace(Json::array({step}));
}

}  // namespace lockstep::viz
