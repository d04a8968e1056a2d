// Faults that only a Redis node knows: what they do to it. When they begin and end is the injector's business; how
// scenarios write them is in the rows at the end of faults.cpp.
#pragma once

#include <span>

#include "sim/model/fault.hpp"
#include "sim/services/redis/pressure.hpp"
#include "sim/service/own_fault.hpp"

namespace lockstep::redis {

/// Their kinds, as scenarios name them.
inline constexpr FaultKind cache_fill = service_fault(0), move_slot = service_fault(1), slow_script = service_fault(2),
                           delete_key = service_fault(3), flush = service_fault(4);

/// Other users write into the node, from the begin to the end.
class CacheFill : public ServiceFault {
 public:
  explicit CacheFill(const Pressure& pressure) : pressure_(pressure) {}
  void begin(Server& server, Duration lasts) const override;
  void end(Server& server) const override;

 private:
  Pressure pressure_;
};

/// An operator has the hash slot of `lock` moved to this node from its present owner (resharding), which takes `lasts`
/// beyond the transfer. Its nodes see to the end; a node that is down hears nothing of it.
class MoveSlot : public ServiceFault {
 public:
  explicit MoveSlot(Resource lock) : lock_(lock) {}
  void begin(Server& server, Duration lasts) const override;

 private:
  Resource lock_;
};

/// A Lua script runs for `lasts`. The others wait for it as for any command, but not for long: then they are told BUSY, and
/// nothing of what they asked for is done.
class SlowScript : public ServiceFault {
 public:
  void begin(Server& server, Duration lasts) const override;
};

/// An operator sends DEL for the key of `lock`, or without one FLUSHALL.
class DeleteKeys : public ServiceFault {
 public:
  explicit DeleteKeys(Resource lock) : lock_(lock) {}
  void begin(Server& server, Duration lasts) const override;
  bool is_instant() const override { return true; }

 private:
  Resource lock_;
};

/// All of them, as scenarios have them.
std::span<const OwnFault> own_faults();

}  // namespace lockstep::redis
