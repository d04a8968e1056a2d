#include "lab/search/explore/symmetry.hpp"

#include <algorithm>
#include <map>

namespace lockstep::explore {
namespace {

bool lists(const std::vector<std::string>& names, std::string_view name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

/// By the network, a client's own list of nodes, or the menu.
bool is_singled_out(const std::string& name, const Scenario& scenario, const Menu& menu) {
  const NetworkSpec& network = scenario.network;
  return std::any_of(network.links.begin(), network.links.end(),
                     [&](const LinkSpec& link) { return link.a == name || link.b == name; }) ||
         std::any_of(network.sites.begin(), network.sites.end(),
                     [&](const SiteSpec& site) { return lists(site.hosts, name); }) ||
         std::any_of(menu.begin(), menu.end(), [&](const MenuItem& item) { return lists(item.targets, name); });
}

bool is_involved(std::string_view name, const Scenario& scenario) {
  return std::any_of(scenario.faults.begin(), scenario.faults.end(),
                     [name](const FaultSpec& fault) { return involves(fault, name); });
}

/// Equal for nodes that the same faults strike in the same way, and that have the same events.
std::uint64_t history_of(ProcessId node, const Scenario& scenario, const Trace& trace) {
  std::uint64_t hash = 0;
  const auto note = [&hash](auto value) { hash = random::mix(hash + static_cast<std::uint64_t>(value) + 1); };
  const std::string_view name = trace.name_of(node);
  for (const FaultSpec& fault : scenario.faults) {
    note(lists(fault.processes, name));
    note(fault.when && (fault.when->process == name || fault.when->peer == name));
    for (const std::vector<std::string>& group : fault.groups) note(lists(group, name));
  }
  for (const ClientSpec& client : scenario.clients) note(lists(client.nodes, name));
  for (const Fact& fact : trace.facts()) {
    if (fact.process != node) continue;
    note(fact.at.ns());
    note(fact.kind);
    note(fact.outcome);
    note(fact.peer.value);
  }
  return hash;
}

}  // namespace

bool involves(const FaultSpec& fault, std::string_view process) {
  return lists(fault.processes, process) ||
         (fault.when && (fault.when->process == process || fault.when->peer == process)) ||
         std::any_of(fault.groups.begin(), fault.groups.end(),
                     [process](const std::vector<std::string>& group) { return lists(group, process); });
}

std::vector<std::size_t> client_classes(const Scenario& scenario, const Menu& menu) {
  constexpr std::size_t classes_max = 64;  // that are compared with, which keeps it linear
  std::vector<std::size_t> classes, firsts;
  for (std::size_t i = 0; i < scenario.clients.size(); ++i) {
    ClientSpec client = scenario.clients[i];
    const bool is_worker = scenario.jobs && i >= scenario.jobs->first_worker;
    const bool is_unique = is_singled_out(client.name, scenario, menu) || is_involved(client.name, scenario) ||
                           (is_worker && !scenario.jobs->clocks_ahead.is_constant());
    const auto same = std::find_if(firsts.begin(), firsts.end(), [&](std::size_t first) {
      client.name = scenario.clients[first].name;
      client.starts = scenario.clients[first].starts;
      return !is_unique && client == scenario.clients[first];
    });
    classes.push_back(same == firsts.end() ? i : *same);
    if (classes.back() == i && !is_unique && firsts.size() < classes_max) firsts.push_back(i);
  }
  return classes;
}

void keep_representatives(std::vector<Point>& points, const std::vector<std::size_t>& classes, const Scenario& scenario,
                          const Trace& trace) {
  constexpr int kept_per_class = 3;
  std::map<std::string_view, std::size_t> class_of;
  for (std::size_t i = 0; i < classes.size(); ++i) class_of[scenario.clients[i].name] = classes[i];
  std::map<ProcessId, bool> is_kept;
  std::map<std::size_t, int> kept;
  const auto decide = [&](ProcessId client) {
    if (!client || trace.role_of(client) != Role::client || is_kept.contains(client)) return;
    const std::string_view name = trace.name_of(client);
    is_kept[client] = ++kept[class_of[name]] <= kept_per_class || is_involved(name, scenario);
  };
  for (const Point& point : points)
    if (point.is(FactKind::granted)) decide(point.process());
  for (const Point& point : points) decide(point.process());
  const auto is_dropped = [&is_kept](ProcessId process) {
    const auto found = is_kept.find(process);
    return found != is_kept.end() && !found->second;
  };
  if (std::erase_if(points, [&](const Point& point) { return is_dropped(point.process()); }) == 0) return;
  while (!points.empty() && points.back().process() && !is_kept.contains(points.back().process())) points.pop_back();
  std::erase_if(points, [&](Point& point) {
    return is_dropped(point.peer) || (std::erase_if(point.waiters, is_dropped) > 0 && point.waiters.empty());
  });
}

std::vector<ProcessId> redundant_nodes(const Scenario& scenario, const Menu& menu, const Trace& trace) {
  std::map<std::uint64_t, std::vector<ProcessId>> alike;
  for (std::uint32_t i = 1; scenario.nodes.size() > 2 && i <= trace.processes().size(); ++i) {
    const std::string name(trace.name_of(ProcessId(i)));
    NodeSpec first = scenario.nodes.front();
    first.name = name;
    if (std::count(scenario.nodes.begin(), scenario.nodes.end(), first) > 0 && !is_singled_out(name, scenario, menu))
      alike[history_of(ProcessId(i), scenario, trace)].emplace_back(i);
  }
  std::vector<ProcessId> redundant;
  for (const auto& [history, nodes] : alike)
    if (nodes.size() > 2) redundant.insert(redundant.end(), nodes.begin() + 1, nodes.end() - 1);
  return redundant;
}

}  // namespace lockstep::explore
