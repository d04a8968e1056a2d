#include "viz/lab/view_upgrade.hpp"

#include "sim/story/format/units.hpp"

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

}  // namespace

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
