// A simulated server of a Chubby cell, as far as locks need it: sessions, and locks that belong to one.
//
//   Mike Burrows, The Chubby lock service for loosely-coupled distributed systems, OSDI 2006
//
// All of it follows from the paper: there is no Chubby outside Google, so nothing was recorded. The servers of a cell
// agree through Raft here (sim/services/raft/replicated_service.hpp), Chubby's through Paxos. The paper's master is the leader.
//
//   session      its lease lasts 12 s from the master's last answer to a KeepAlive. The master holds each KeepAlive back
//                until the lease is about to end. A new master prolongs all leases, since it does not know what the old
//                one has promised (2.8, 2.9)
//   lock-delay   when a session runs out while it has a lock, nobody gets that for as long as the session had wished (2.4)
//   generation   counts how often a lock went from free to held. With the lock's name it is the sequencer, by which others
//                tell an old holder from the present one (2.4)
//
// Left out: files, locks for readers, events, caches.
#pragma once

#include <map>
#include <optional>
#include <vector>

#include "sim/kernel/task.hpp"
#include "sim/services/raft/replicated_service.hpp"

namespace lockstep::chubby {

class ChubbyServer : public raft::ReplicatedService {
 public:
  /// `lease`: for how long a session lasts after each answer to a KeepAlive.
  ChubbyServer(Recorder& recorder, ProcessId self, const raft::ClusterSettings& cluster, Choices& choices,
               const std::string& name, Duration lease = 12s)
      : ReplicatedService(recorder, self, cluster, choices, name), lease_(lease) {}

  static constexpr Duration lock_delay_max = 60s;
  /// A KeepAlive is answered so long before the lease ends. The paper says "close to expiring".
  static constexpr Duration answers_before = 2s;

  Reply execute(const Request& request, ProcessId client, MessageId message, WallTime started) override;
  OperationSet reads() const override;
  void started(Server& server) override;
  void crashed(Ending how) override;
  void lose_memory() override;

 private:
  using Command = raft::Command;

  struct Session {
    Duration lock_delay{0};
    MonotonicTime ends{};  // where it is the master
    bool has_keep_alive = false;  // one is held back
  };
  struct Lock {
    std::uint64_t session = 0;    // that has it; 0: none
    std::int64_t generation = 0;
    MonotonicTime delayed_until{};
    bool is_delay_told = true;    // for the trace: once per lock-delay
  };
  struct KeepAlive {
    Command command;
    MonotonicTime arrived;
  };
  struct Waiting {  // for a lock
    Command command;
    MonotonicTime until;  // then it is answered "not yet", and asks again
  };

  OperationSet repeatable() const override;
  Duration may_wait(const Request& request) const override;
  std::optional<Reply> answer_as_leader(const Command& command) override;
  Reply perform(const Command& command) override;
  void begin_leading() override;

  /// The paper's epoch number: each master has another one.
  std::int64_t epoch() const { return raft() ? raft()->current_term() : 1; }
  Reply prolong(Session& session, MonotonicTime arrived);
  void answer_keep_alives();
  Task<void> keep_time();

  Reply acquire(const Command& command);
  Reply release(const Command& command);
  Reply end_session(const Command& command);
  bool is_free(Resource lock);
  /// Not yet; or no, to a client that does not wait.
  Reply queue(const Command& command);
  void answer_waiting();
  void tell_delay(Resource lock);
  void record_ttls(const Session& renewed) const;
  void give_to_next(Resource lock);
  Lock& lock_of(Resource lock);
  void record(FactKind kind, const Command& command, Resource lock, std::uint64_t session);

  Duration lease_;
  std::map<std::uint64_t, Session> sessions_;
  std::vector<Lock> locks_;  // by resource

  // The master's.
  std::vector<KeepAlive> keep_alives_;
  std::vector<Waiting> waiting_;  // in the order in which they came
};

}  // namespace lockstep::chubby
