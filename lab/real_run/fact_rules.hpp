// What pictures and exports take for granted about a trace, checked for one that comes from a file.
#pragma once

#include <map>
#include <set>
#include <string_view>
#include <tuple>

#include "sim/trace/trace.hpp"

namespace lockstep::real {

class FactRules {
 public:
  /// `trace`: has the facts before the one that is judged.
  explicit FactRules(const Trace& trace) : trace_(trace) {}

  /// Why `fact` cannot come next; empty: it can. Needs: its ids are in the trace's tables.
  std::string_view objection_to(const Fact& fact);

 private:
  struct Attempt {
    ProcessId client;
    Resource lock;
    FactKind answer = FactKind::acquire_started;  ///< or granted, or refused
  };

  bool is_client(ProcessId process) const { return process && trace_.role_of(process) == Role::client; }
  std::string_view about_process(const Fact& fact);
  std::string_view about_message(const Fact& fact);
  std::string_view about_lock(const Fact& fact);

  const Trace& trace_;
  std::set<ProcessId> paused_, crashed_;
  std::set<std::tuple<MessageId, ProcessId, ProcessId>> sent_;  // with sender and receiver
  std::map<AcquisitionId, Attempt> attempts_;
};

}  // namespace lockstep::real
