#include "sim/services/redis/cluster/slot_table.hpp"

#include "sim/services/redis/cluster/slots.hpp"
#include "sim/services/redis/errors.hpp"

namespace lockstep::redis {

void SlotTable::started(RoutedRequests&) { owners_ = options_.owners; }

NodeId& SlotTable::owner_of(const Request& request) {
  if (request.resource.value >= options_.slots.size() && options_.names != nullptr)
    return owners_.at(slot_of(options_.names->name_of(request.resource)));
  return owners_.at(options_.slots.at(request.resource.value));
}

NodeId SlotTable::route(NodeId, const Request& request) { return owner_of(request); }

Redirection SlotTable::redirect(NodeId, const Request& request, NodeId node, const Reply& reply, unsigned before) {
  if (reply.error == err::moved || reply.error == err::ask) {
    const NodeId named(static_cast<std::uint32_t>(reply.value));
    if (reply.error == err::moved) owner_of(request) = named;
    if (before < options_.redirections) return {.node = named, .once = reply.error == err::ask};
  } else if (reply.error == ReplyError::closed || reply.error == err::cluster_down) {
    timed_out({}, request, node);  // the cluster is down on its side; others may know better
  }
  return {};  // TRYAGAIN, LOADING: the library reports it
}

void SlotTable::timed_out(NodeId, const Request& request, NodeId node) {
  if (owner_of(request) == node) owner_of(request) = another(node);
}

NodeId SlotTable::another(NodeId node) {
  std::vector<NodeId> others;
  for (const NodeId each : options_.nodes)
    if (each != node) others.push_back(each);
  return others.empty() ? node : others[picks_.below(others.size())];
}

}  // namespace lockstep::redis
