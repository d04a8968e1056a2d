// Who is the leader, a follower or the holder at this moment, for faults that aim at one of them.
#pragma once

#include <vector>

#include "sim/model/fault.hpp"

namespace lockstep {

class FaultTargets {
 public:
  void saw(const Fact& fact);
  /// Those of the fault's processes that have its role now. `servers` are by process number.
  std::vector<ProcessId> of(const Fault& fault, const std::vector<Server*>& servers) const;

 private:
  struct Holder {
    ProcessId client;
    AcquisitionId acquisition;
  };
  TrueTime elected_at(ProcessId server) const {
    return server.value < elected_at_.size() ? elected_at_[server.value] : TrueTime();
  }

  std::vector<Holder> holders_;       // in the order of their grants
  std::vector<TrueTime> elected_at_;  // by process
};

}  // namespace lockstep
