#include "viz/editor/experiment/randomness.hpp"

#include <algorithm>

#include "lab/input/units.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "lab/scenario/format/workload.hpp"
#include "lab/scenario/value_list.hpp"
#include "lab/sweep/engine/assumptions.hpp"
#include "viz/editor/experiment/settings.hpp"
#include "viz/editor/experiment/variants.hpp"
#include "viz/editor/process_edits.hpp"
#include "viz/editor/system_edits.hpp"
#include "viz/rerun/hand.hpp"

namespace lockstep::viz {
namespace {

/// The TTL, if a run has room for a few of them.
Duration typical_lease(const Json& scenario) {
  const Duration third = std::chrono::ceil<std::chrono::milliseconds>(run_length(scenario) / 3);
  return std::min(duration_at(scenario.at("algorithm"), "ttl").value_or(third), third);
}

std::string_view kind_of_random_fault(const Json& scenario, const Json& fault) {
  if (!fault.contains("rate")) return "";
  if (fault.contains("pause") || fault.contains("stop")) return "pauses";
  if (!fault.contains("crash")) return "";
  if (fault["crash"] == "nodes") return "server";
  const std::vector<std::string> nodes = node_names(scenario);
  return std::find(nodes.begin(), nodes.end(), fault["crash"].front().get<std::string>()) != nodes.end() ? "server"
                                                                                                         : "crashes";
}

Json random_fault(const Json& scenario, std::string_view kind) {
  Json clients = Json::array();
  for (const ClientEntry& client : clients_in(scenario)) clients.push_back(client.name);
  if (scenario.contains("jobs")) clients.push_back(job_workers);
  if (clients.size() == 1) clients = Json(clients.front());
  const Duration lease = typical_lease(scenario), between = kind == "pauses" ? 3 * lease : 6 * lease;
  const bool is_frequent = between <= std::chrono::minutes(1);
  const auto count = std::max<std::int64_t>(1, std::chrono::minutes(is_frequent ? 1 : 60) / between);
  const std::string rate = std::to_string(count) + (is_frequent ? "/min" : "/h");
  if (kind == "pauses") return {{"rate", rate}, {"pause", clients}, {"for", {{"exponential", format_duration(lease)}}}};
  return {{"rate", rate}, {"crash", kind == "server" ? Json("nodes") : clients}, {"for", format_duration(lease / 10)}};
}

/// The objects whose member "starts" or "for" is meant.
std::vector<Json::json_pointer> timed_objects(const Json& scenario, std::string_view kind) {
  std::vector<Json::json_pointer> objects;
  if (kind == "starts") {
    for (const ClientEntry& client : clients_in(scenario)) objects.emplace_back(client.pointer);
    return objects;
  }
  const Json faults = scenario.value("faults", Json::array());
  for (std::size_t i = 0; i < faults.size(); ++i)
    if (faults[i].contains("for")) objects.emplace_back(pointer_to("/faults", i));
  return objects;
}

void spread_times(Json& scenario, std::string_view kind, bool is_on) {
  const bool is_start = kind == "starts";
  const char* key = is_start ? "starts" : "for";
  const Duration lease = typical_lease(scenario);
  const auto length_of = [](const Json& text) {
    return parse_duration(text.get<std::string>()).value.value_or(Duration(0));
  };
  Duration later{0};
  for (const Json::json_pointer& at : timed_objects(scenario, kind)) {
    const Json time = scenario[at].value(key, Json("0s"));
    if (is_on && time.is_string()) {
      const Duration fixed = length_of(time);
      later = std::max(later, is_start ? lease : fixed);
      scenario[at][key] = {
          {"uniform", Json::array({is_start ? time : "0s", format_duration(fixed + (is_start ? lease : fixed))})}};
    } else if (!is_on && time.contains("uniform")) {
      const Duration low = length_of(time["uniform"][0]), high = length_of(time["uniform"][1]);
      scenario[at][key] = format_duration(is_start ? low : (low + high) / 2);
    }
  }
  // What ended within the run still does.
  if (later > Duration(0)) scenario["duration"] = format_duration(run_length(scenario) + later);
}

}  // namespace

Json with_time_to_finish(Json scenario, const std::string& file) {
  using namespace std::chrono_literals;
  const std::optional<Scenario> read = read_scenario_json(scenario, file, directory_of(file)).scenario;
  if (!read || has_endless_work(*read)) return scenario;
  Duration longest = duration_at(scenario.at("algorithm"), "ttl").value_or(0s);
  if (longest == LockOptions::no_ttl) longest = 0s;
  for (const FaultSpec& fault : read->faults)
    if (fault.lasts) longest = std::max(longest, fault.lasts->quantile(0.9999));
  const Json parameters = experiment_part(scenario, "parameters");
  for (const auto& parameter : parameters.items())
    for (const Json& value : listed_values(parameter.value())) {
      const Duration length = std::min<Duration>(parse_duration(label_of(value)).value.value_or(0s), 1h);
      longest = std::max(longest, parameter.key().ends_with("/exponential") ? 10 * length : length);
    }
  for (const Duration round : {Duration(30s), Duration(2min), Duration(10min), Duration(1h)})
    if (run_length(scenario) / 3 < longest && run_length(scenario) < round)
      scenario["duration"] = format_duration(round);
  return scenario;
}

bool has_randomness(const Json& scenario, std::string_view name) {
  if (name == "delays") return latency_in(scenario) != latency_choices.front().name;
  if (name == "starts" || name == "lengths") {
    const std::vector<Json::json_pointer> objects = timed_objects(scenario, name);
    return std::any_of(objects.begin(), objects.end(), [&](const Json::json_pointer& at) {
      return scenario.contains(at / (name == "starts" ? "starts" : "for") / "uniform");
    });
  }
  const Json faults = scenario.value("faults", Json::array());
  return std::any_of(faults.begin(), faults.end(),
                     [&](const Json& fault) { return kind_of_random_fault(scenario, fault) == name; });
}

Edit with_randomness(Json scenario, std::string_view name, bool is_on) {
  if (name == "delays")
    return with_latency(std::move(scenario), std::string(is_on ? "lognormal" : latency_choices.front().name));
  if (name == "starts" || name == "lengths") {
    spread_times(scenario, name, is_on);
    if (has_randomness(scenario, name) != is_on)
      return refused_edit("this scenario has no fixed " + std::string(name) + " to vary");
  } else if (name != "pauses" && name != "crashes" && name != "server") {
    return refused_edit("expected pauses, crashes, server, starts, lengths or delays");
  } else if (is_on) {
    scenario = with_fault(scenario, random_fault(scenario, name));
  } else {
    for (std::size_t i = scenario.value("faults", Json::array()).size(); i-- > 0;)
      if (kind_of_random_fault(scenario, scenario["faults"][i]) == name) scenario = without_fault(scenario, i);
  }
  return checked_edit(std::move(scenario),
                      (is_on ? "random " : "no random ") + std::string(name == "server" ? "server crashes" : name));
}

}  // namespace lockstep::viz
