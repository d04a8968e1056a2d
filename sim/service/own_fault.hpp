// A fault that only one lock service knows, as scenarios have it: {"at": "3s", "cache_fill": "n1", "keys": "1000/s"}.
//
// What it does to a server is a class derived from ServiceFault (sim/model/fault.hpp). A row of this type in the service's
// list of faults says the rest; reader, writer, schema, the page of a run and the reference follow from it.
#pragma once

#include <memory>
#include <string_view>

#include "sim/model/fault.hpp"
#include "sim/service/settings.hpp"

namespace lockstep {

struct OwnFault {
  std::string_view name;  ///< its key
  std::string_view text;  ///< what happens, in one line
  FaultKind kind{};       ///< no two services share one
  /// Behind the key stand the nodes that it befalls. With this it is a lock, and {"to": ..} names the one node: this says
  /// which, such as "the master that gets the slot".
  std::string_view to;
  std::string_view lasts;  ///< not empty: "for" must be given, and says this
  const ObjectSettings* settings = nullptr;  ///< its further keys; nullptr: none
  /// `lock`: see `to`.
  std::shared_ptr<const ServiceFault> (*make)(const Values& own, Resource lock) = nullptr;
  double (*events_per_second)(const Values& own) = nullptr;  ///< roughly, that it causes on each node; nullptr: hardly any
  std::string_view searched = "{}";  ///< its further keys as a search sets them, in JSON; empty: no search injects it
  std::string_view on = {};  ///< as `to`, but {"on": ..} names any nodes, and all by default
  bool is_instant = false;   ///< it takes no "for"

  bool names_lock() const { return !to.empty() || !on.empty(); }
};

}  // namespace lockstep
