// Nodes and stores as a scenario file has them.
#include "sim/services/list/services.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/format/write_parts.hpp"

namespace lockstep::writing {
namespace {

bool same_but_name(const NodeSpec& a, NodeSpec b) {
  b.name = a.name;
  return a == b;
}

Json describe(const NodeSpec& node) {
  Json object = Json::object();
  write_settings(node_settings, &node, Write::changes, object);
  return object;
}

}  // namespace

Json nodes_of(const Scenario& scenario) {
  const std::vector<NodeSpec>& nodes = scenario.nodes;
  Json object = Json::object();
  if (&lockstep::service_of(scenario) != lock_services().front()) append(object, "service", scenario.service);
  Json names = Json::array();
  bool counted = true, alike = true;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    names.push_back(nodes[i].name);
    counted = counted && nodes[i].name == "n" + std::to_string(i + 1);
    alike = alike && same_but_name(nodes[i], nodes[0]);
  }
  if (counted) {
    append(object, "count", nodes.size());
  } else {
    append(object, "names", std::move(names));
  }
  // What nodes have in common is written once, unless one of them needs a zero where the others have something else.
  if (alike && !nodes.empty()) {
    const Json common = describe(nodes[0]);
    for (const auto& [key, value] : common.get_ref<const Json::object_t&>()) append(object, key, value);
    return object;
  }
  Json overrides = Json::object();
  const NodeSpec plain;
  for (const NodeSpec& node : nodes) {
    NodeSpec siteless = node;
    siteless.site.clear();
    if (!same_but_name(plain, siteless)) append(overrides, node.name, describe(node));
  }
  if (!overrides.empty()) append(object, "override", std::move(overrides));
  return object;
}

Json store_of(const Scenario& scenario, const StoreSpec& store) {
  Json object = Json::object();
  write_settings(store_settings, &store, scenario.is_node(store) ? Write::changes : Write::everything, object);
  return object;
}

}  // namespace lockstep::writing
