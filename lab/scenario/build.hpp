// A scenario as plain data -> a world, wired and ready to run.
#pragma once

#include <functional>
#include <memory>

#include "sim/model/world.hpp"
#include "lab/scenario/format/scenario.hpp"

namespace lockstep {

struct Algorithm;
class ClientProgram;
class Installation;

/// What a world has instead of the scenario's lock and the service on its nodes.
struct Substitutes {
  std::function<const Algorithm*(const std::string& name)> lock;
  std::unique_ptr<Installation> (*install)(const Deployment&, World&) = nullptr;
};

/// A world and what its clients' programs need to stay alive with it.
class BuiltWorld {
 public:
  /// `oracle` answers the choices that the scenario does not, those of the wiring included; nullptr: the seed does.
  /// Needs: a scenario without problems, which outlives this, as does the oracle.
  BuiltWorld(const Scenario& scenario, std::uint64_t seed, bool traced, Oracle* oracle = nullptr);
  BuiltWorld(const Scenario& scenario, std::uint64_t seed, bool traced, Oracle* oracle, const Substitutes& substitutes);
  ~BuiltWorld();

  World& world();
  /// Of the client with this index in World::clients().
  const ClientProgram& program(std::size_t client) const;
  /// When each of the scenario's faults first began; TrueTime::max(): it has not.
  std::vector<TrueTime> fault_begins() const;
  /// When those came that no client has taken yet.
  std::vector<TrueTime> queued_arrivals() const;
  /// The filter sees indices into the scenario's faults.
  void filter_faults(FaultFilter filter);

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace lockstep
