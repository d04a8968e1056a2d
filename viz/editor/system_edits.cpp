#include "viz/editor/system_edits.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "lab/input/units.hpp"
#include "lab/scenario/format/reader.hpp"
#include "viz/editor/fault_edits.hpp"
#include "viz/editor/process_edits.hpp"

namespace lockstep::viz {
namespace {

/// Its own, or that of all nodes, or null.
Json setting_of_node(const Json& scenario, const std::string& node, const char* key) {
  const Json::json_pointer own = Json::json_pointer("/nodes/override") / node / key;
  return scenario.contains(own) ? scenario.at(own) : scenario.at("nodes").value(key, Json());
}

std::map<std::string, std::vector<std::string>> replicas_by_master(const Json& scenario) {
  std::map<std::string, std::vector<std::string>> groups;
  for (const std::string& node : node_names(scenario)) {
    const Json master = setting_of_node(scenario, node, "replica_of");
    if (master.is_string() && master != node)
      groups[master.get<std::string>()].push_back(node);
    else
      groups.try_emplace(node);
  }
  return groups;
}

void set_node_names(Json& scenario, const std::vector<std::string>& names) {
  scenario["nodes"].erase("count");
  scenario["nodes"]["names"] = names;
}

/// Null: there is no such choice.
Json latency_around(Duration median, const std::string& choice) {
  const auto times = [median](double factor) {
    const double ns = static_cast<double>(median.count()) * factor;
    return format_duration(snapped(ns, ns / 10));
  };
  if (choice == "constant") return times(1);
  if (choice == "uniform") return {{choice, Json::array({times(0.5), times(1.5)})}};
  if (choice == "normal") return {{choice, {{"mean", times(1)}, {"sd", times(0.25)}}}};
  if (choice == "lognormal") return {{choice, {{"median", times(1)}, {"p99", times(10)}}}};
  if (choice == "exponential") return {{choice, times(1.45)}};
  if (choice == "pareto") return {{choice, {{"min", times(0.63)}, {"alpha", 1.5}}}};
  return nullptr;
}

}  // namespace

std::string persistence_in(const Json& scenario) {
  std::set<std::string> choices;
  for (const std::string& node : node_names(scenario)) {
    Json persistence = setting_of_node(scenario, node, "persistence");
    if (!persistence.is_object()) persistence = {{"mode", persistence.is_string() ? persistence : Json("none")}};
    const std::string mode = persistence.value("mode", "none");
    choices.insert(mode == "aof" ? persistence.value("fsync", "everysec") : mode);
  }
  return choices.size() == 1 ? *choices.begin() : "";
}

Edit with_persistence(Json scenario, const std::string& choice) {
  Json& nodes = scenario["nodes"];
  nodes.erase("persistence");
  if (nodes.contains("override"))
    for (Json& node : nodes["override"]) node.erase("persistence");
  if (choice == "rdb")
    nodes["persistence"] = {{"mode", choice}};
  else if (choice == "everysec" || choice == "always")
    nodes["persistence"] = {{"mode", "aof"}, {"fsync", choice}};
  else if (choice != "none")
    return refused_edit("expected none, rdb, everysec or always");
  return checked_edit(std::move(scenario), "persistence " + choice);
}

std::size_t replica_count(const Json& scenario) {
  std::size_t count = 0;
  for (const auto& group : replicas_by_master(scenario)) count += group.second.size();
  return count;
}

Edit with_replica(Json scenario) {
  const auto groups = replicas_by_master(scenario);
  const std::string text = scenario.dump();
  std::vector<std::string> names = node_names(scenario);
  for (const auto& group : groups) {
    const std::string& master = group.first;
    std::string name;
    for (int number = 1; name.empty() || text.find(Json(name).dump()) != std::string::npos; ++number)
      name = (groups.size() == 1 ? "r" : master + "-r") + std::to_string(number);
    names.push_back(name);
    Json replica = {{"replica_of", master}};
    if (Json persistence = setting_of_node(scenario, master, "persistence");
        persistence != setting_of_node(scenario, name, "persistence"))
      replica["persistence"] = std::move(persistence);
    scenario["nodes"]["override"][name] = std::move(replica);
  }
  set_node_names(scenario, names);
  if (scenario.contains("sentinels") || scenario.contains("cluster"))
    return checked_edit(std::move(scenario), "add a replica");
  scenario["sentinels"] = {{"count", 3}, {"down_after", "2s"}};  // the default of 30 s outlasts most runs
  scenario["algorithm"]["place"] = {{"kind", "sentinels"}};
  return checked_edit(std::move(scenario), "add a replica, and 3 sentinels that suspect a master after 2s");
}

Edit without_replica(Json scenario) {
  if (replica_count(scenario) == 0) return refused_edit("there is no replica");
  std::vector<std::string> names = node_names(scenario);
  for (const auto& [master, replicas] : replicas_by_master(scenario)) {
    if (replicas.empty()) continue;
    std::erase(names, replicas.back());
    if (scenario["nodes"].contains("override")) scenario["nodes"]["override"].erase(replicas.back());
  }
  set_node_names(scenario, names);
  if (replica_count(scenario) == 0) {
    scenario["nodes"].erase("replica_of");
    scenario["algorithm"].erase("wait");
    if (scenario.erase("sentinels") > 0) scenario["algorithm"].erase("place");
  }
  return pruned_edit(std::move(scenario), "remove a replica");
}

Edit with_wait_toggled(Json scenario) {
  if (scenario["algorithm"].erase("wait") > 0) return checked_edit(std::move(scenario), "WAIT off");
  scenario["algorithm"]["wait"] = {{"replicas", 1}, {"timeout", "100ms"}};
  return checked_edit(std::move(scenario), "WAIT for a replica");
}

std::string latency_in(const Json& scenario) {
  const Json delay = scenario.value(Json::json_pointer("/network/one_way_delay"), Json());
  return delay.is_object() && !delay.empty() ? delay.begin().key() : "constant";
}

Edit with_latency(Json scenario, const std::string& choice) {
  const std::optional<Scenario> read = read_scenario_json(scenario, "scenario", "").scenario;
  const Duration median = read ? read->network.one_way_delay.quantile(0.5) : 1ms;
  Json latency = latency_around(std::max<Duration>(median, 1us), choice);
  if (latency.is_null()) return refused_edit("expected a distribution such as constant or lognormal");
  scenario["network"]["one_way_delay"] = std::move(latency);
  return checked_edit(std::move(scenario), choice + " latency");
}

}  // namespace lockstep::viz
