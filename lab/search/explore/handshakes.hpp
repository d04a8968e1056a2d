// The messages with which a real client library sets up a connection. They touch no key, so a search does not aim at
// them.
// A fault at the moment of connecting stands for faults at all of them. No test compares this with brute force.
#pragma once

#include <set>

#include "sim/trace/trace.hpp"

namespace lockstep::explore {

class Handshakes {
 public:
  explicit Handshakes(const Trace& trace) : trace_(&trace) {}

  /// Whether it sends or delivers such a message. Needs: it is asked about every fact, in order.
  bool has(const Fact& fact);

 private:
  const Trace* trace_;
  Operation connect_ = no_operation;  // until the first; only a real library has them
  std::set<MessageId> messages_;
  std::set<ProcessId> answering_;  // servers whose next message replies to one
};

}  // namespace lockstep::explore
