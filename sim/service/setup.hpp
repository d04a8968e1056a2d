// The servers that somebody has for locks, as `lockstep choose` asks for them.
#pragma once

#include <cstdint>
#include <string_view>

#include "sim/kernel/time.hpp"

namespace lockstep {

enum class Servers : std::uint8_t {
  one,
  replica,  ///< one, and others that take over when it is gone
  five,     ///< that know nothing of each other: for locks that ask a majority
  three     ///< likewise
};

/// How many nodes that know nothing of each other these are; 0: they are one, or a group.
constexpr int independent_nodes(Servers servers) { return servers == Servers::five ? 5 : servers == Servers::three ? 3 : 0; }

/// How a lock service stands on such servers.
struct Setup {
  Servers servers{};
  std::string_view text;      ///< "one Redis"
  std::string_view scenario;  ///< what a scenario says of it, in JSON
  std::string_view first;     ///< the node that grants locks, or one of several alike
  bool keeps_data = false;    ///< over a crash
  Duration ready{10ms};       ///< so long after its start it knows all its servers
  std::string_view quick_failover = "{}";  ///< a patch to `scenario`, where it would take more than seconds to replace `first`
  std::string_view failover_limit = {};    ///< a sentence on the default that makes it take so long
};

}  // namespace lockstep
