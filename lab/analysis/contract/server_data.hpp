// What the servers' data says about whether they have recovered from a loss.
#pragma once

#include <map>
#include <set>

#include "lab/analysis/contract/conditions.hpp"

namespace lockstep::analysis {

/// Few runs need this, so it reads the trace only on request, and each fact once.
class ServerData {
 public:
  /// Reads on, up to the fact with this index.
  const ServerData& before(const Trace& trace, std::size_t index);

  /// A Redis replica takes over its master's data, so only a second master can keep another state.
  bool has_one_master() const { return masters_.size() == 1; }
  /// Whether two Raft members have applied different entries. Raft repairs their logs, but not their state machines.
  bool has_diverged() const;
  /// Whether a Redis node has a key that has not expired.
  bool has_key(const Conditions& conditions, TrueTime now) const;

 private:
  struct Member {
    using Entry = std::tuple<std::int64_t, MessageId, Operation, std::uint64_t>;  // its term and command
    std::vector<Entry> log, applied;
  };

  void read_keys(const Fact& fact);
  void read_raft(const Fact& fact);

  std::size_t next_ = 0;
  std::set<ProcessId> masters_;
  std::map<ProcessId, Member> members_;
  std::map<ProcessId, std::map<Resource, std::int64_t>> deadlines_;
};

}  // namespace lockstep::analysis
