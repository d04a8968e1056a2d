// What the producer of a trace states about it: how precise its times are, what it observed, and how it relates to its
// scenario. The defaults are those of a simulation. The digest covers none of it.
//
// Code that reads a trace asks for the property that it depends on, and never who the producer was.
#pragma once

#include <cstdint>

#include "sim/kernel/time.hpp"

namespace lockstep {

/// What a trace shows of its clients.
enum class ClientEvents : std::uint8_t {
  leases,         ///< each call of a lock, with its owner token and the end of its lease
  lock_calls,     ///< what a library returned: no token, perhaps no end of a lease, and a loss only once it is reported
  program_steps,  ///< an application's requests and remarks, but not which locks it believes it holds
};

struct ObservedEvents {
  ClientEvents clients = ClientEvents::leases;
  bool requests = true;      ///< what each message says, and when a server executed it; false: only that data was sent
  bool key_ttls = true;      ///< so a key that shows no TTL has none
  bool server_state = true;  ///< roles, replication, and all keys; false: at most the keys of locks

  bool leases() const { return clients == ClientEvents::leases; }
  bool program_steps() const { return clients == ClientEvents::program_steps; }
  /// Causes, metrics and the whole contract of a lock need this.
  bool everything() const { return leases() && requests && key_ttls && server_state; }
};

enum class ScenarioRole : std::uint8_t {
  determines,  ///< the scenario and the seed give the same trace again
  guides,      ///< real processes followed the scenario, and each such run differs
  none,        ///< the run had no scenario; the one that comes with it has only a name and a duration
};

struct TraceProperties {
  /// The time of an event may be wrong by this much, so events that are closer may have changed places.
  Duration precision{0};
  ObservedEvents observed{};
  ScenarioRole scenario = ScenarioRole::determines;
};

}  // namespace lockstep
