// A scenario as plain data -> a world, wired and ready to run.
#pragma once

#include <memory>

#include "sim/model/world.hpp"
#include "sim/story/format/scenario.hpp"

namespace lockstep {

/// A world and what its clients' programs need to stay alive with it.
class BuiltWorld {
 public:
  /// `oracle` answers the choices that the scenario does not, those of the wiring included; nullptr: the seed does.
  /// Needs: a scenario without problems, which outlives this, as does the oracle.
  BuiltWorld(const Scenario& scenario, std::uint64_t seed, bool traced, Oracle* oracle = nullptr);
  ~BuiltWorld();

  World& world();
  /// When each of the scenario's faults first began; TrueTime::max(): it has not.
  std::vector<TrueTime> fault_begins() const;

 private:
  struct Parts;
  std::unique_ptr<Parts> parts_;
};

}  // namespace lockstep
