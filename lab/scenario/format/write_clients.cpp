// Clients and their steps as a scenario file has them; many alike as a population.
#include <set>

#include "algorithms/registry.hpp"
#include "lab/scenario/format/workload.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/format/write_parts.hpp"

namespace lockstep::writing {
namespace {

Json steps_of(const std::vector<Step>& steps);

Json step_of(const Step& step) {
  std::string_view key;
  for (const StepWord& word : step_words())
    if (word.kind == step.kind) key = word.name;
  const std::string name(key);
  switch (step.kind) {
    case StepKind::acquire: {
      Json object{{name, step.name}};
      if (step.one_of.count > 0) object[name] = {{"name", step.name}, {"count", step.one_of.count}};
      if (step.one_of.zipf > 0) object[name]["zipf"] = number(step.one_of.zipf);
      if (step.if_refused != IfRefused::stop) object["if_refused"] = word(if_refused_words(), step.if_refused);
      if (step.within) object["within"] = duration(*step.within);
      if (step.shared) object["shared"] = true;
      return object;
    }
    case StepKind::work:
    case StepKind::sleep:
      return {{name, to_json(step.duration)}};
    case StepKind::write: {
      Json object{{name, step.name}};
      if (step.value) object["value"] = *step.value;
      if (step.if_version) object["if_version"] = true;
      return object;
    }
    case StepKind::take: {
      Json object{{name, step.name}};
      if (step.atomic) object["atomic"] = true;
      if (step.overwrite) object["overwrite"] = true;
      if (step.if_refused != IfRefused::go_on) object["if_refused"] = word(if_refused_words(), step.if_refused);
      return object;
    }
    case StepKind::release: {
      Json object{{name, step.name}};
      if (step.always) object["always"] = true;
      return object;
    }
    case StepKind::loop: {
      Json object{{name, steps_of(step.body)}};
      if (step.times) object["times"] = *step.times;
      return object;
    }
    case StepKind::read:
    case StepKind::raise_fence:
    case StepKind::extend:
      break;
  }
  return {{name, step.name}};
}

Json steps_of(const std::vector<Step>& steps) {
  Json array = Json::array();
  for (const Step& step : steps) {
    Json written = step_of(step);
    if (!step.joins_previous || array.empty() || !array.back().contains("acquire")) {
      array.push_back(std::move(written));
      continue;
    }
    Json& locks = array.back()["acquire"];
    if (!locks.is_array()) locks = Json::array({locks});
    locks.push_back(std::move(written["acquire"]));
  }
  return array;
}

/// What makes `own` of the common algorithm: a JSON merge patch.
Json difference(const LockOptions& common, const LockOptions& own) {
  const Json before = algorithm_of(common), after = algorithm_of(own);
  Json changes = Json::object();
  for (const auto& [key, value] : after.get_ref<const Json::object_t&>())
    if (!before.contains(key) || before.at(key) != value) append(changes, key, value);
  for (const auto& [key, value] : before.get_ref<const Json::object_t&>())
    if (!after.contains(key) && find_algorithm(own.name)->uses(key)) append(changes, key, nullptr);
  return changes;
}

void describe(const Scenario& scenario, const ClientSpec& client, Json& object) {
  write_settings(client_settings, &client, Write::changes, object);
  if (client.algorithm) append(object, "algorithm", difference(scenario.algorithm, *client.algorithm));
  append(object, "does", steps_of(client.does));
}

/// How many clients from `first` on are name-1, name-2, ... and alike; 0 when it does not begin with a 1.
std::size_t population_from(const std::vector<ClientSpec>& clients, std::size_t first, std::string& name) {
  const std::string& begin = clients[first].name;
  if (begin.size() < 3 || begin.substr(begin.size() - 2) != "-1") return 0;
  name = begin.substr(0, begin.size() - 2);
  std::size_t count = 1;
  for (; first + count < clients.size(); ++count) {
    const ClientSpec& next = clients[first + count];
    if (next.name != name + '-' + std::to_string(count + 1)) break;
    ClientSpec as_first = next;
    as_first.name = begin;
    as_first.site = clients[first].site;  // the network's sites say who stands where
    if (!(as_first == clients[first])) break;
  }
  return count;
}

}  // namespace

void write_clients(const Scenario& scenario, Json& root) {
  // The workers of jobs come last; what is said of them is said there.
  const std::size_t end = scenario.jobs ? scenario.jobs->first_worker : scenario.clients.size();
  std::set<std::string> taken;
  for (const NodeSpec& node : scenario.nodes) taken.insert(node.name);
  for (const StoreSpec& store : scenario.stores) taken.insert(store.name);
  for (const SiteSpec& site : scenario.network.sites) taken.insert(site.name);
  for (const std::string& name : scenario.network.switches) taken.insert(name);
  for (const ClientSpec& client : scenario.clients) taken.insert({client.name, client.process});

  // Populations come after the clients, so only what stands at the end can be one.
  struct Group {
    std::size_t first, count;
    std::string name;
  };
  std::vector<Group> groups;
  constexpr std::size_t few = 3;
  for (std::size_t i = 0; i < end;) {
    Group group{i, 0, ""};
    group.count = population_from(scenario.clients, i, group.name);
    // Those that begin one after the other can only be written as a population.
    const ArrivalsSpec* arrivals = nullptr;
    for (const ArrivalsSpec& one : scenario.arrivals)
      if (one.first == i) arrivals = &one;
    if (arrivals != nullptr) group.count = arrivals->count;
    if ((group.count < few && arrivals == nullptr) || !taken.insert(group.name).second) {
      groups.clear();
      ++i;
      continue;
    }
    i += group.count;
    groups.push_back(std::move(group));
  }
  const std::size_t single = groups.empty() ? end : groups.front().first;
  Json clients = Json::object(), populations = Json::object();
  for (std::size_t i = 0; i < single; ++i) {
    Json object = Json::object();
    describe(scenario, scenario.clients[i], object);
    append(clients, scenario.clients[i].name, std::move(object));
  }
  for (const Group& group : groups) {
    const ArrivalsSpec* arrivals = arrivals_of(scenario, group.first);
    Json object{{arrivals != nullptr && arrivals->is_endless ? "max_clients" : "count", group.count}};
    if (arrivals != nullptr) append(object, "interarrival", to_json(arrivals->between));
    describe(scenario, scenario.clients[group.first], object);
    append(populations, group.name, std::move(object));
  }
  if (!clients.empty()) append(root, "clients", std::move(clients));
  if (!populations.empty()) append(root, "populations", std::move(populations));
  if (!scenario.jobs) return;
  Json jobs = Json::object();
  write_settings(jobs_settings, &*scenario.jobs, Write::changes, jobs);
  append(root, "jobs", std::move(jobs));
}

}  // namespace lockstep::writing
