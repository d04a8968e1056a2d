#include "viz/editor/process_edits.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "lab/input/units.hpp"
#include "lab/scenario/format/spelling.hpp"

namespace lockstep::viz {
namespace {

bool mentions(const Json& scenario, const std::string& name) {
  return scenario.dump().find('"' + name + '"') != std::string::npos;
}

std::string unused_name(const Json& scenario, const std::string& prefix, std::size_t number) {
  while (mentions(scenario, prefix + std::to_string(number))) ++number;
  return prefix + std::to_string(number);
}

/// The first text under this key, at any depth.
std::optional<std::string> first_text(const Json& value, const char* key) {
  if (!value.is_structured()) return std::nullopt;
  if (value.contains(key) && value[key].is_string()) return value[key].get<std::string>();
  for (const Json& member : value)
    if (std::optional<std::string> found = first_text(member, key)) return found;
  return std::nullopt;
}

/// Adds a store if there is none.
const Json& first_store(Json& scenario) {
  if (scenario.contains("stores")) return scenario["stores"].front();
  if (!scenario.contains("storage")) scenario["storage"] = {{"name", "disk"}};
  return scenario["storage"];
}

std::string first_register(Json& scenario) {
  const Json& store = first_store(scenario);
  const std::string name = store.value("name", "");
  const Json registers = store.value("registers", Json::object());
  return registers.empty() || registers.contains(name) ? name : name + '/' + registers.begin().key();
}

Json new_step(Json& scenario, const std::string& kind, const std::string& lock) {
  if (kind == "work" || kind == "sleep") return {{kind, "2s"}};
  if (kind == "read" || kind == "write") return {{kind, first_register(scenario)}};
  if (kind == "raise_fence") return {{kind, first_store(scenario).value("name", "")}};
  return {{kind, lock}};
}

struct StepPlace {
  Json::json_pointer steps;
  std::size_t index = 0, count = 0;
};

/// The index may be one past the last step.
std::optional<StepPlace> step_place(const Json& scenario, const std::string& pointer) {
  const std::size_t slash = pointer.rfind('/');
  if (!pointer.starts_with('/') || pointer.find('~') != std::string::npos) return std::nullopt;
  const std::string steps = pointer.substr(0, slash);
  if (!steps.ends_with("/does") && !steps.ends_with("/loop")) return std::nullopt;
  StepPlace place{.steps = Json::json_pointer(steps)};
  const char* const end = pointer.data() + pointer.size();
  const auto number = std::from_chars(pointer.data() + slash + 1, end, place.index);
  if (number.ec != std::errc() || number.ptr != end) return std::nullopt;
  if (!scenario.contains(place.steps) || !scenario.at(place.steps).is_array()) return std::nullopt;
  place.count = scenario.at(place.steps).size();
  return place.index <= place.count ? std::optional(place) : std::nullopt;
}

Edit no_such_step(const std::string& pointer) {
  return refused_edit("expected a step such as /clients/alice/does/1, found \"" + pointer + "\"");
}

bool is_one_loop(const Json& steps) { return steps.size() == 1 && steps.front().contains("loop"); }

/// The keys of an experiment are pointers.
void move_pointers(Json& value, const std::string& from, const std::string& to) {
  if (!value.is_structured()) return;
  for (Json& member : value) move_pointers(member, from, to);
  if (!value.is_object()) return;
  Json moved = Json::object();
  for (const auto& member : value.items()) {
    const std::string& key = member.key();
    moved[(key + '/').starts_with(from + '/') ? to + key.substr(from.size()) : key] = member.value();
  }
  value = std::move(moved);
}

}  // namespace

Json new_scenario() {
  return Json::parse(R"({
    "title": "A new scenario",
    "duration": "30s",
    "nodes": {"count": 1},
    "network": {"one_way_delay": "1ms"},
    "algorithm": {"name": "set-token", "ttl": "10s", "retry_delay": "1s"},
    "storage": {"name": "disk"},
    "clients": {"alice": {"does": [
      {"acquire": "file"}, {"read": "disk"}, {"work": "3s"}, {"write": "disk"}, {"release": "file"}]}}
  })");
}

std::optional<Duration> duration_at(const Json& object, const char* key) {
  if (!object.contains(key) || !object[key].is_string()) return std::nullopt;
  return parse_duration(object[key].get_ref<const std::string&>()).value;
}

Duration run_length(const Json& scenario) { return duration_at(scenario, "duration").value_or(Scenario().duration); }

std::vector<std::string> node_names(const Json& scenario) {
  const Json& nodes = scenario.at("nodes");
  if (nodes.contains("names")) return nodes["names"].get<std::vector<std::string>>();
  std::vector<std::string> names;
  constexpr int listed_max = 1000;
  const Json count = as_number(nodes.value("count", Json()));
  for (int i = 1; i <= std::min(count.is_null() ? 1 : count.get<int>(), listed_max); ++i)
    names.push_back("n" + std::to_string(i));
  return names;
}

Edit with_node(Json scenario) {
  const std::size_t count = node_names(scenario).size() + 1;
  const std::string name = unused_name(scenario, "n", count);
  if (scenario["nodes"].contains("names"))
    scenario["nodes"]["names"].push_back(name);
  else
    scenario["nodes"]["count"] = count;
  return checked_edit(std::move(scenario), "add node " + name);
}

Edit without_node(Json scenario) {
  const std::vector<std::string> names = node_names(scenario);
  if (names.size() < 2) return refused_edit("a lock needs a node");
  if (scenario["nodes"].contains("names"))
    scenario["nodes"]["names"].erase(names.size() - 1);
  else
    scenario["nodes"]["count"] = names.size() - 1;
  return pruned_edit(std::move(scenario), "remove node " + names.back());
}

std::vector<ClientEntry> clients_in(const Json& scenario) {
  std::vector<ClientEntry> clients;
  for (const char* group : {"clients", "populations"})
    if (scenario.contains(group) && scenario[group].is_object())
      for (const auto& client : scenario[group].items())
        clients.push_back({.name = client.key(), .pointer = pointer_to(pointer_to("", group), client.key())});
  return clients;
}

Edit with_client(Json scenario) {
  const std::vector<std::string> usual = {"alice", "bob", "carol", "dave", "erin", "frank"};
  const auto free =
      std::find_if(usual.begin(), usual.end(), [&](const std::string& name) { return !mentions(scenario, name); });
  const std::string name = free != usual.end() ? *free : unused_name(scenario, "client", usual.size() + 1);
  const std::vector<ClientEntry> others = clients_in(scenario);
  const Json last = others.empty()
                        ? Json::parse(R"({"does": [{"acquire": "file"}, {"work": "3s"}, {"release": "file"}]})")
                        : scenario.at(Json::json_pointer(others.back().pointer));
  const Duration starts = duration_at(last, "starts").value_or(Duration(0)) + std::chrono::seconds(1);
  scenario["clients"][name] = {{"starts", format_duration(std::min(starts, run_length(scenario) * 9 / 10))},
                               {"does", last.value("does", Json::array())}};
  return pruned_edit(std::move(scenario), "add client " + name);
}

Edit without_client(Json scenario, const std::string& name) {
  if (clients_in(scenario).size() < 2 && !scenario.contains("jobs")) return refused_edit("a scenario needs a client");
  for (const char* group : {"clients", "populations"})
    if (scenario.contains(group) && scenario[group].contains(name)) {
      scenario[group].erase(name);
      if (scenario[group].empty()) scenario.erase(group);
      return pruned_edit(std::move(scenario), "remove client " + name);
    }
  return refused_edit("there is no client \"" + name + "\"");
}

std::string repetition_of(const Json& steps) {
  if (!is_one_loop(steps)) return "1";
  return steps.front().contains("times") ? steps.front()["times"].dump() : "forever";
}

Edit with_repetition(Json scenario, const std::string& client, const std::string& times) {
  const std::vector<ClientEntry> all = clients_in(scenario);
  const auto entry = std::find_if(all.begin(), all.end(), [&](const ClientEntry& one) { return one.name == client; });
  if (entry == all.end()) return refused_edit("there is no client " + quote(client));
  const Json count = Json::parse(times, nullptr, false);
  if (times != "forever" && (!count.is_number_unsigned() || count == 0))
    return refused_edit("expected a number of times, or forever, found " + quote(times));
  const std::string outside = entry->pointer + "/does", inside = outside + "/0/loop";
  Json& steps = scenario.at(Json::json_pointer(outside));
  const bool was_loop = is_one_loop(steps), is_loop = times != "1";
  Json body = was_loop ? steps.front()["loop"] : steps;
  // Otherwise it would acquire again in the instant of its release, and no other client would get a turn.
  if (is_loop && !was_loop && !first_text(body, "sleep")) body.push_back({{"sleep", "2s"}});
  steps = is_loop ? Json::array({Json::object({{"loop", body}})}) : body;
  if (is_loop && times != "forever") steps.front()["times"] = count;
  if (scenario.contains("experiment"))
    move_pointers(scenario["experiment"], was_loop ? inside : outside, is_loop ? inside : outside);
  return checked_edit(std::move(scenario), "rounds of " + client + ": " + times);
}

Edit with_step(Json scenario, const std::string& pointer, const std::string& kind) {
  const std::optional<StepPlace> place = step_place(scenario, pointer);
  if (!place) return no_such_step(pointer);
  if (std::find(new_step_kinds.begin(), new_step_kinds.end(), kind) == new_step_kinds.end())
    return refused_edit("expected a step such as work or write, found \"" + kind + "\"");
  const std::string lock =
      first_text(scenario.at(place->steps), "acquire").value_or(first_text(scenario, "acquire").value_or("file"));
  Json step = new_step(scenario, kind, lock);
  Json& steps = scenario.at(place->steps);
  steps.insert(steps.begin() + static_cast<std::ptrdiff_t>(place->index), std::move(step));
  return checked_edit(std::move(scenario), "add step " + kind);
}

Edit without_step(Json scenario, const std::string& pointer) {
  const std::optional<StepPlace> place = step_place(scenario, pointer);
  if (!place || place->index == place->count) return no_such_step(pointer);
  scenario.at(place->steps).erase(place->index);
  return pruned_edit(std::move(scenario), "remove step " + std::to_string(place->index + 1));
}

Edit with_step_earlier(Json scenario, const std::string& pointer) {
  const std::optional<StepPlace> place = step_place(scenario, pointer);
  if (!place || place->index == place->count || place->index == 0) return no_such_step(pointer);
  Json& steps = scenario.at(place->steps);
  std::swap(steps[place->index - 1], steps[place->index]);
  return checked_edit(std::move(scenario), "move step " + std::to_string(place->index + 1) + " up");
}

}  // namespace lockstep::viz
