// A simulated member of etcd: the state machine behind the typed requests of locks.
//
// Every member has all keys and leases. Requests are performed in the order of the Raft log, reads included, so that none
// of them sees an old state; sim/services/raft/replicated_service.hpp tells the way of a request. Three things go past the log, as
// in etcd: a member answers watches, and reads that need not be up to date, from its own state; and only the leader keeps
// the time of leases, so that it alone answers keep-alives.
//
// All of it survives a restart, since etcd has each change on its disk before it answers. Watches do not survive: a client
// that waits asks again.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/services/etcd/state_machine.hpp"
#include "sim/kernel/choices.hpp"
#include "sim/kernel/task.hpp"
#include "sim/services/raft/replicated_service.hpp"

namespace lockstep::etcd {

/// `members`: all of them, if there are several.
raft::ClusterSettings cluster_of(std::vector<ProcessId> members, const raft::Settings& raft);

class Member : public raft::ReplicatedService {
 public:
  /// `name`: the beginning of the names of its streams. One of them decides when, within its period, the regular check for
  /// ended leases happens.
  Member(Recorder& recorder, ProcessId self, const raft::ClusterSettings& cluster, Choices& choices,
         const std::string& name);

  Reply execute(const Request& request, ProcessId client, MessageId message, WallTime started) override;
  OperationSet reads() const override;
  bool is_stream(const Request& request) const override;
  void started(Server& server) override;
  void crashed(Ending how) override;
  void lose_memory() override;

  const etcd::StateMachine& state() const { return *state_; }

 private:
  using Command = raft::Command;

  /// On whose behalf something changes: nobody's when a lease has run out.
  struct Cause {
    ProcessId client;
    AcquisitionId acquisition;
  };
  struct Waiting {
    Command command;
    std::uint64_t arrival = 0;  // answers go out in this order
    std::string key = {};       // whose deletion it waits for; none: a late keep-alive waits for the end of its lease
    Reply reply = {.outcome = Outcome::no};
  };
  /// What the trace knows as the record of a lock: the key that was created first.
  struct Record {
    LeaseId lease = no_lease;  // that it is named after
    Revision created = 0;      // 0: nobody holds the lock
    ProcessId owner{};
  };

  std::optional<Reply> answer_alone(const Command& command) override;
  std::optional<Reply> answer_as_leader(const Command& command) override;
  Reply perform(const Command& command) override;
  void begin_leading() override;

  Reply change(const Command& command);
  Reply use_record(const Command& command);
  Reply read_key(const Request& request) const;
  Reply create_key(const std::string& prefix, LeaseId lease);
  Reply wait_for_deletion(const Command& command);
  Reply transact(const Request& request);
  Reply wait_for_events(const Command& command);
  Reply take_events(WatchId watch);
  Task<void> revoke_ended_leases();
  Waiting end_watch(WatchId watch);
  void answer_waiting();

  static Cause cause_of(const Command& command) { return {command.client, command.request.acquisition}; }
  ProcessId source_of(const Cause& cause) const;
  void record_changes(const Request& request, const Cause& cause);
  void record_change(Resource lock, Record& record, const Cause& cause);
  void record_queue(Resource lock) const;
  void record_new_end(LeaseId lease, const Cause& cause);
  void record(FactKind kind, Resource lock, const Record& key, const Cause& cause, std::int64_t deadline = 0,
              LeaseId replaced = no_lease) const;
  std::int64_t deadline_of(LeaseId lease) const;
  std::string prefix_of(Resource lock) const;
  std::string key_of(const Request& request) const;
  Clocks clocks() const;

  LeaseTimes times_;
  Stream phase_;
  std::optional<etcd::StateMachine> state_;
  std::vector<Waiting> late_keep_alives_;
  std::map<WatchId, Waiting> watching_;
  std::map<std::pair<ProcessId, std::string>, WatchId> watch_of_;  // by client and key
  std::uint64_t arrivals_ = 0;
  std::optional<WallTime> request_began_;  // the wall clock stands still while a client's request is executed

  bool has_lost_memory_ = false;
  // For the trace alone.
  std::map<Resource, Record> records_;
  std::set<Resource> held_;  // those whose record has been created
  std::map<Resource, std::string> lock_keys_;  // of locks that are not built in: TxnPayload::lock_key
  std::map<Revision, Cause> creators_;  // of the keys, by create revision
};

}  // namespace lockstep::etcd
