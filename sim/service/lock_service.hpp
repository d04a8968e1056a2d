// What a lock service brings along: what can be set on its servers, the rules between that, and how they are made.
//
// To add a service:
//
//   1. Make a folder for it, sim/services/NAME, and add it to the services in sim/CMakeLists.txt.
//   2. Write what runs on a node: a class derived from Service (sim/model/service.hpp).
//   3. Write a struct of what can be set on a node, and bind its members to keys (settings.hpp). They are keys of /nodes
//      then, in every scenario that says {"nodes": {"service": "NAME"}}.
//   4. Give the operations numbers in operations.hpp, and say in words.cpp what they are called (words.hpp).
//   5. Derive a class from Installation, which makes the nodes of one world.
//   6. Give faults that only this service knows a row each (own_fault.hpp), if there are any.
//   7. Say on which servers somebody may have it (setup.hpp): `lockstep choose` tries its locks there.
//   8. Give all that in one LockService, from a function lock_service() in the service's own namespace, and add this to
//      the list in sim/services/list/services.cpp.
//
// No other file outside the folder needs a line: the reader, the writer, the schema (`lockstep schema`), the page of a
// run, its exports and pictures, and the reference documentation follow. Locks say themselves which service they run on (algorithms/registry.cpp).
//
// A service that is more than alike nodes may have settings of its own beside /nodes, such as /sentinels and /cluster of
// Redis, further servers that these describe, and a client's way to find the node for a lock (/algorithm/place).
#pragma once

#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/model/fault.hpp"
#include "sim/service/deployment.hpp"
#include "sim/service/own_fault.hpp"
#include "sim/service/setup.hpp"
#include "sim/service/words.hpp"
#include "sim/trace/trace.hpp"

namespace lockstep {

class Recorder;
class Router;
class Service;
class World;

/// Servers beside the nodes that a service needs, such as sentinels.
struct FurtherServers {
  std::string_view key;  ///< where they are described, such as "sentinels"
  Role role{};
  std::vector<std::string> names;
  std::string site;
  ClockSpec clock;
};

/// What locks and faults of a scenario want of the servers, for the rules between them.
struct Demands {
  bool says_place = false;         ///< whether /algorithm/place is there
  std::int64_t confirmations = 0;  ///< so many copies of every grant must be confirmed (/algorithm/wait); 0: none
  struct FaultOnNodes {
    FaultKind kind{};
    std::string pointer;             ///< such as "/faults/0"
    std::vector<std::string> nodes;
    std::string lock;                ///< if it is aimed at one
  };
  std::vector<FaultOnNodes> faults;  ///< those of the service's own
  bool needs_aof = false;            ///< on each node that grants locks (/algorithm/waitaof)
  std::int64_t aof_replicas = 0;     ///< and on so many of its replicas
};

/// Where a service says what does not fit together. A pointer names a value of the file, such as "/nodes/names/0".
class Complaints {
 public:
  virtual ~Complaints() = default;
  /// "expected WHAT, found FOUND"; when nothing is found to be said, what stands there.
  virtual void expected(const std::string& pointer, const std::string& what, const std::string& found = "") = 0;
  /// A sentence without its subject, such as "has no master to watch".
  virtual void complain(const std::string& pointer, const std::string& sentence, const std::string& suggestion = "") = 0;
  /// The text there is one of `words`; otherwise a complaint that lists them and says which may have been meant.
  virtual bool one_of(const std::string& pointer, const std::string& what, const std::vector<std::string>& words) = 0;
};

/// The servers of one service in one world, while it is built.
class Installation {
 public:
  /// Needs: a deployment without problems, which outlives this, as the world does.
  Installation(const Deployment& deployment, World& world) : deployment_(&deployment), world_(&world) {}
  virtual ~Installation();

  /// What runs on this node; `index` counts the nodes from 0.
  virtual std::unique_ptr<Service> node(std::size_t index, Recorder& recorder, ProcessId self) = 0;
  /// What runs on one of the further servers, counted from 0 through all of them.
  virtual std::unique_ptr<Service> further(std::size_t index, Recorder& recorder, ProcessId self);
  /// A register of the protected store, where LockService::keeps_store says that a node can be one.
  virtual void add_register(std::size_t node, Resource name, std::int64_t value);
  /// All servers are there, and none has begun to run. `further`: the further ones, in their order.
  virtual void connect(const std::vector<NodeId>& /*further*/) {}

  /// What locks take for their nodes: these themselves, or places that a router turns into nodes.
  virtual std::vector<NodeId> addresses() const;
  /// How this client finds the node behind a place; nullptr: it asks nodes directly.
  /// Needs: the names of all locks are known to the trace.
  virtual std::unique_ptr<Router> router(const std::string& client);

 protected:
  const Deployment& deployment() const { return *deployment_; }
  World& world() { return *world_; }
  /// The nodes are the first processes of a world, in the order of the file. Nobody for a name that is no node's.
  ProcessId id_of(std::string_view node) const;

 private:
  const Deployment* deployment_;
  World* world_;
};

/// For LockService::install.
template <class Derived>
std::unique_ptr<Installation> make_installation(const Deployment& deployment, World& world) {
  return std::make_unique<Derived>(deployment, world);
}

/// What a service makes of a value that a client asks for.
struct ValueInForce {
  Duration value{0};
  std::string_view rule = {};  ///< why it may differ: a sentence without a full stop
};

struct LockService {
  std::string_view name;  ///< as scenarios write it in {"nodes": {"service": ..}}
  std::string_view text;  ///< what it is, in one line

  const ServiceWords* words = nullptr;  ///< of its operations, facts and errors

  /// What can be set on a node, beside what every server has; nullptr: nothing. It describes NodeSpec::own.
  const ObjectSettings* node = nullptr;
  /// Top-level keys of a scenario that only this service has.
  const ObjectSettings* whole = nullptr;
  /// How clients find the node for a lock: the object /algorithm/place.
  const ObjectSettings* access = nullptr;

  std::unique_ptr<Installation> (*install)(const Deployment& deployment, World& world) = nullptr;
  /// On which servers somebody may have it; the first is the simplest.
  std::span<const Setup> setups;

  // What only some services have.

  /// A node can be the protected store itself: {"storage": {"name": "n1"}} means that the data is where the locks are.
  bool keeps_store = false;
  std::span<const OwnFault> faults;

  /// The rules between settings. Fills in defaults that depend on others.
  void (*check)(Deployment& deployment, const Demands& demands, Complaints& complaints) = nullptr;
  std::vector<FurtherServers> (*further)(const Deployment& deployment) = nullptr;
  /// Roughly how many events its servers cause by themselves, without any client.
  double (*events_per_second)(const Deployment& deployment) = nullptr;
  /// The node that this one copies at the start; empty: it stands for itself.
  std::string_view (*original)(const NodeSpec& node) = nullptr;
  /// For the lock options "ttl" and "lock_delay"; nullptr: the value is taken as it is.
  ValueInForce (*ttl_in_force)(const NodeSpec& node, Duration asked) = nullptr;
  ValueInForce (*lock_delay_in_force)(const NodeSpec& node, Duration asked) = nullptr;
  /// Where locks and waits last as long as their connections: the time until a dead one is noticed.
  Duration (*tcp_keep_alive)(const NodeSpec& node) = nullptr;
};

}  // namespace lockstep
