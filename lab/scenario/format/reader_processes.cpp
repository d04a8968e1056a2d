// Nodes, the servers beside them, and stores.
#include "algorithms/registry.hpp"
#include "sim/services/list/words.hpp"
#include "lab/input/limits.hpp"
#include "lab/scenario/format/reader_parts.hpp"
#include "sim/services/list/services.hpp"
#include "lab/input/suggestion.hpp"

namespace lockstep::reading {
namespace {

/// Whether the store is a node of the lock service. Then it has no other settings than its registers.
bool is_in_node(ObjectCursor& object, const StoreSpec& store, Reading& reading) {
  if (!service_of(reading.scenario).keeps_store || !reading.scenario.is_node(store)) return false;
  for (const Setting* key : keys_of(store_settings))
    if (key->name != "name" && key->name != "registers" && object.has(key->name))
      object.take(key->name)->complain("has no effect: the store is the node " + quote(store.name));
  return true;
}

void read_store(const JsonCursor& at, Reading& reading) {
  ObjectCursor object(at, ObjectKind::store);
  if (!object) {
    reading.reads_stores = false;
    return;
  }
  StoreSpec store;
  read_settings(object, store_settings, &store, reading);
  const std::string name = store.name;
  const bool has_registers = object.has("registers");
  if (name.empty() || (has_registers && !object.take("registers")->is_object())) reading.reads_stores = false;
  if (name.empty()) return;
  if (!has_registers) store.registers[name] = 0;
  if (is_in_node(object, store, reading) || declare(name, Role::store, store.site, *object.take("name"), reading)) {
    for (const auto& [in_store, value] : store.registers) reading.registers.insert(register_name(name, in_store));
    reading.scenario.stores.push_back(std::move(store));
  }
}

/// What is said of all nodes can name one of them, which it does not concern: nobody is his own replica.
void leave_out_itself(NodeSpec& node) {
  if (node.own.settings() == nullptr) return;
  for (const Setting& row : node.own.settings()->rows) {
    if (row.type != ValueType::text || row.name_of != NameOf::node) continue;
    if (*static_cast<const std::string*>(value_in(row, node.own.object())) == node.name)
      static_cast<std::string*>(row.find(node.own.edit(), true))->clear();
  }
}

void read_overrides(const JsonCursor& at, const std::string& no_effect, Reading& reading) {
  const auto members = at.members("an object of overrides by node name");
  if (!members) return;
  for (const JsonCursor::Member& member : *members) {
    NodeSpec* node = nullptr;
    for (NodeSpec& candidate : reading.scenario.nodes)
      if (candidate.name == member.key) node = &candidate;
    if (node == nullptr) {
      member.value.expected("the name of a node (" + list_of(reading.node_names) + ")", quote(member.key),
                            suggest(member.key, reading.node_names).value_or(""));
      continue;
    }
    ObjectCursor one(member.value, node_settings);
    if (!one) continue;
    read_settings(one, node_settings, node, reading);
    one.finish(no_effect);
  }
}

}  // namespace

bool declare(const std::string& name, Role role, const std::string& site, const JsonCursor& at, Reading& reading) {
  const auto process = reading.processes.find(name);
  const bool is_population = reading.populations.find(name) != reading.populations.end();
  const bool is_site = reading.sites.find(name) != reading.sites.end();
  if (process != reading.processes.end() || is_population || is_site) {
    at.expected("a " + std::string(name_of(role)) + " with a unique name",
                quote(name) + ", which is already " +
                    (process != reading.processes.end() ? "a " + std::string(name_of(process->second))
                     : is_population                    ? "a population"
                                                        : "a site"));
    return false;
  }
  reading.processes.emplace(name, role);
  reading.process_names.push_back(name);
  if (!site.empty()) {
    reading.sites[site].push_back(name);
    reading.site_of[name] = site;
  }
  return true;
}

void read_site_names(ObjectCursor& root, Reading& reading) {
  // A look ahead, so that nodes and clients can say where they stand; read_network reads the rest, and complains.
  const Json& json = root.at().value();
  const auto network = json.find("network");
  if (network == json.end() || !network->is_object()) return;
  const auto sites = network->find("sites");
  if (sites == network->end() || !sites->is_object()) return;
  for (const auto& [name, site] : sites->get_ref<const Json::object_t&>()) reading.sites[name];
}

/// The service that the algorithm runs on: a look ahead, since read_algorithm comes later and complains.
std::string service_of_algorithm(const Json& scenario) {
  const auto at = scenario.find("algorithm");
  if (at == scenario.end()) return std::string(lock_services().front()->name);
  const Json* name = &*at;
  if (at->is_object()) name = at->contains("name") ? &at->at("name") : nullptr;
  const Algorithm* algorithm =
      name != nullptr && name->is_string() ? find_algorithm(name->get_ref<const std::string&>()) : nullptr;
  return std::string(algorithm != nullptr ? algorithm->service : lock_services().front()->name);
}

void read_nodes(ObjectCursor& root, Reading& reading) {
  Scenario& scenario = reading.scenario;
  scenario.service = service_of_algorithm(root.at().value());
  const auto at = root.take("nodes");
  if (!at) {
    scenario.nodes.emplace_back().name = "n1";
    reading.node_names = {"n1"};
    declare("n1", Role::node, "", root.at(), reading);
    return;
  }
  ObjectCursor object(*at, ObjectKind::nodes);
  if (!object) return;
  if (const auto service = object.take("service"))
    if (const auto name = one_of(*service, "the name of a lock service", service_names()); name && *name != scenario.service)
      service->expected(quote(scenario.service) + ", which the algorithm runs on");
  NodeSpec common;
  if (const ObjectSettings* own = service_of(scenario).node) common.own = Values(*own);
  reading.node_names = read_numbered_names(object, "n", 1, limits::nodes, "nodes");
  read_settings(object, node_settings, &common, reading);
  for (const std::string& name : reading.node_names) {
    scenario.nodes.push_back(common);
    scenario.nodes.back().name = name;
    leave_out_itself(scenario.nodes.back());
  }
  const std::string no_effect = "on " + scenario.service;
  if (const auto overrides = object.take("override")) read_overrides(*overrides, no_effect, reading);
  object.finish(no_effect);
  for (const NodeSpec& node : scenario.nodes) declare(node.name, Role::node, node.site, *at, reading);
}

void read_service(ObjectCursor& root, Reading& reading) {
  Scenario& scenario = reading.scenario;
  const LockService& service = service_of(scenario);
  if (service.access != nullptr) scenario.access = Values(*service.access);
  if (service.whole != nullptr) {
    scenario.whole = Values(*service.whole);
    read_settings(root, *service.whole, scenario.whole.edit(), reading);
  }
  for (const LockService* other : lock_services()) {
    if (other == &service || other->whole == nullptr) continue;
    for (const Setting* key : keys_of(*other->whole))
      if (root.has(key->name)) root.take(key->name)->complain("has no effect on " + scenario.service);
  }
  for (const FurtherServers& servers : further_servers(scenario))
    for (const std::string& name : servers.names)
      declare(name, servers.role, servers.site, *root.take(servers.key), reading);
}

void read_stores(ObjectCursor& root, Reading& reading) {
  const auto one = root.take("storage");
  const auto several = root.take("stores");
  if (one && several) several->complain("contradicts \"storage\": use only one of them");
  if (one) read_store(*one, reading);
  if (several) {
    const auto elements = several->elements("an array of stores");
    if (!elements) {
      reading.reads_stores = false;
      return;
    }
    if (elements->size() > limits::stores) {
      several->expected("at most " + std::to_string(limits::stores) + " stores");
      reading.reads_stores = false;
      return;
    }
    for (const JsonCursor& element : *elements) read_store(element, reading);
  }
}

}  // namespace lockstep::reading
