#include "viz/editor/experiment/workload.hpp"

#include <algorithm>

#include "lab/input/problem.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "lab/scenario/value_list.hpp"

namespace lockstep::viz {
namespace {

constexpr std::uint64_t fewest_of_population = 3;  // to_json() lists fewer one by one

Json& client_at(Json& scenario, const ClientEntry& entry) { return scenario.at(Json::json_pointer(entry.pointer)); }

bool loops(const Json& client) { return repetition_of(client.at("does")) == "forever"; }
Json& round_of(Json& client) { return loops(client) ? client["does"][0]["loop"] : client["does"]; }

/// The first "work", or the first "sleep", of a round; null if it has none.
Json* time_of(Json& client, const char* kind) {
  for (Json& step : round_of(client))
    if (step.contains(kind)) return &step[kind];
  return nullptr;
}

/// What a user would type: "5ms", or "~5ms" for an exponential time.
std::string text_of_time(const Json* time) {
  if (time == nullptr) return "0s";
  return time->contains("exponential") && time->at("exponential").is_string() ? '~' + label_of(time->at("exponential"))
                                                                              : label_of(*time);
}

Json time_of_text(const std::string& text) {
  if (text.starts_with('~')) return {{"exponential", text.substr(1)}};
  return text.starts_with('{') ? Json::parse(text, nullptr, false) : Json(text);
}

/// Replaces the clients by one population with the first one's steps. Faults that named any of them name all.
Json& as_population(Json& scenario) {
  const std::vector<ClientEntry> clients = clients_in(scenario);
  if (clients.size() == 1 && scenario.contains("populations")) return client_at(scenario, clients.front());
  Json population = client_at(scenario, clients.front());
  population.erase("starts");
  if (!population.contains("interarrival"))
    population["count"] = std::max<std::uint64_t>(clients.size(), fewest_of_population);
  scenario.erase("clients");
  scenario["populations"] = {{"client", std::move(population)}};
  return scenario["populations"]["client"];
}

/// A fault that lists a population's members has to follow its size. One that names a single client means the holder.
void retarget_faults(Json& scenario, const std::vector<ClientEntry>& before) {
  if (!scenario.contains("faults")) return;
  const std::string population = clients_in(scenario).front().name;
  const auto is_client = [&before](const Json& name) {
    return name.is_string() && std::any_of(before.begin(), before.end(), [&](const ClientEntry& one) {
             return name == one.name || name.get<std::string>().starts_with(one.name + '-');
           });
  };
  for (Json& fault : scenario["faults"]) {
    for (const FaultWord& word : fault_words()) {
      const auto target = fault.find(std::string(word.name));
      if (target == fault.end() || (word.target != FaultTarget::process && word.target != FaultTarget::client) ||
          !is_client(target->is_array() ? target->front() : *target))
        continue;
      *target = target->is_array() || fault.contains("rate") ? population : "holder";
      fault.erase("name");
    }
    if (fault.contains("when") && is_client(fault["when"].value("process", Json()))) fault["when"].erase("process");
  }
}

Edit with_size(Json scenario, const std::string& field, const std::string& value) {
  const std::vector<ClientEntry> before = clients_in(scenario);
  Json& population = as_population(scenario);
  const std::optional<Duration> between = parse_rate(value);
  if (field == "rate" && !between) return refused_edit("expected a rate such as 8/s, found " + quote(value));
  for (const char* key : {"count", "interarrival", "starts"}) population.erase(key);
  if (between && field == "rate") {
    population["does"] = Json(round_of(population));
    population["interarrival"] = {{"exponential", format_duration(*between)}};
  } else {
    population.erase("max_clients");
    const Json count = Json::parse(value, nullptr, false);
    population["count"] = count.is_discarded() ? Json(value) : count;
  }
  retarget_faults(scenario, before);
  scenario.erase("expect");  // about clients that are gone
  return checked_edit(std::move(scenario), field + ' ' + value + "; all clients now have the first one's steps");
}

Edit with_kind(Json scenario, const std::string& kind) {
  if (kind == "arrivals") {
    // Half of what the lock can serve.
    const std::string hold = text_of_time(time_of(client_at(scenario, clients_in(scenario).front()), "work"));
    const Duration length = parse_duration(hold.substr(hold.starts_with('~') ? 1 : 0)).value.value_or(1s);
    return with_size(std::move(scenario), "rate", format_rate(2 * std::max<Duration>(length, 5ms)));
  }
  Edit edit{scenario, ""};
  if (workload_kind(scenario) == "arrivals") edit = with_size(scenario, "clients", "4");
  for (const ClientEntry& client : clients_in(edit.scenario.value_or(Json())))
    if (edit.scenario) edit = with_repetition(*edit.scenario, client.name, kind == "loop" ? "forever" : "1");
  return edit;
}

}  // namespace

std::string workload_kind(const Json& scenario) {
  std::string kind;
  for (const ClientEntry& entry : clients_in(scenario)) {
    const Json& client = scenario.at(Json::json_pointer(entry.pointer));
    const char* own = client.contains("interarrival") && !client.contains("count") ? "arrivals"
                      : loops(client)                                              ? "loop"
                                                                                   : "once";
    if (!kind.empty() && kind != own) return "";
    kind = own;
  }
  return kind;
}

std::vector<WorkloadField> workload_fields(const Json& scenario) {
  const std::vector<ClientEntry> clients = clients_in(scenario);
  if (clients.empty()) return {};
  Json first = scenario.at(Json::json_pointer(clients.front().pointer));
  std::vector<WorkloadField> fields;
  if (workload_kind(scenario) == "arrivals") {
    const std::string between = text_of_time(&first["interarrival"]);
    const std::optional<Duration> mean =
        between.starts_with('~') ? parse_duration(between.substr(1)).value : std::nullopt;
    fields.push_back({"rate", "Rate", mean ? format_rate(*mean) : between});
  } else {
    std::uint64_t count = 0;
    for (const ClientEntry& client : clients)
      count += scenario.at(Json::json_pointer(client.pointer)).value("count", 1U);
    fields.push_back({"clients", "Clients", std::to_string(count)});
    fields.push_back({"think", "Think", text_of_time(time_of(first, "sleep"))});
  }
  fields.push_back({"hold", "Hold", text_of_time(time_of(first, "work"))});
  fields.push_back({"warm_up", "Warm-up", scenario.value("warm_up", "0s")});
  return fields;
}

Edit with_workload(Json scenario, const std::string& field, const std::string& value) {
  if (clients_in(scenario).empty()) return refused_edit("this scenario has jobs, and no clients of its own");
  if (field == "once" || field == "loop" || field == "arrivals") return with_kind(std::move(scenario), field);
  if (field == "clients" || field == "rate") return with_size(std::move(scenario), field, value);
  if (field == "warm_up") {
    scenario["warm_up"] = value;
  } else if (field == "think" || field == "hold") {
    const char* const kind = field == "think" ? "sleep" : "work";
    for (const ClientEntry& entry : clients_in(scenario)) {
      Json& client = client_at(scenario, entry);
      if (time_of(client, kind) == nullptr) {
        Json& steps = round_of(client);
        const auto release =
            std::find_if(steps.begin(), steps.end(), [](const Json& step) { return step.contains("release"); });
        steps.insert(field == "think" ? steps.end() : release, Json::object({{kind, "0s"}}));
      }
      *time_of(client, kind) = time_of_text(value);
    }
  } else {
    return refused_edit("expected once, loop, arrivals, or a value such as hold=5ms, found " + quote(field));
  }
  return checked_edit(std::move(scenario), field + ' ' + value);
}

}  // namespace lockstep::viz
