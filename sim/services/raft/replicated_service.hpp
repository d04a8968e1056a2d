// A lock service on several servers, which agree through Raft. Etcd, Consul, Chubby and WLock are such.
//
// The way of a request, in the order of replicated_service.cpp:
//
//   execute   a client has asked this server. What it can answer by itself, it does
//   submit    everything else goes to the leader
//   lead      the leader answers from its memory, or appends the command to its log
//   apply     the command is committed: every server performs it, in the order of the log
//   answer    the server that was asked answers its client
//
// A request that the leader does not see to within `request_timeout` is answered "unknown": its command may be lost, or be
// performed later. Those that may be repeated, such as reads, are passed on again when there is a new leader, as client
// libraries do.
//
// A server without others needs no Raft; it leads, and performs each command at once.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/model/service.hpp"
#include "sim/services/raft/raft.hpp"

namespace lockstep::raft {

struct ClusterSettings {
  std::vector<ProcessId> servers;  ///< all of them; the first one leads when the run begins
  Settings raft;
  Duration request_timeout = 7s;
};

class ReplicatedService : public Service, private StateMachine {
 public:
  /// `name`: the beginning of the names of its streams, such as "server/n1".
  ReplicatedService(Recorder& recorder, ProcessId self, const ClusterSettings& cluster, Choices& choices,
                    const std::string& name);

  Reply execute(const Request& request, ProcessId client, MessageId message, WallTime started) override;
  void started(Server& server) override;
  void receive(ProcessId from, const ServerMessage& message) override;
  void crashed(Ending how) override;
  bool has_disk() const override { return true; }
  void lose_memory() override;

  /// It leads, and has performed all that was committed under earlier leaders.
  bool leads() const override { return !raft_ || (raft_->leads() && leads_in_ == raft_->current_term()); }
  /// nullptr: it is alone.
  const Raft* raft() const { return raft_ ? &*raft_ : nullptr; }

 protected:
  /// Not yet: the service calls answer() when it knows.
  static constexpr Reply later{.error = ReplyError::deferred};

  /// What this server answers by itself, whether it leads or not; nothing: the leader sees to it.
  virtual std::optional<Reply> answer_alone(const Command&) { return std::nullopt; }
  /// What the leader answers from its memory; nothing: the command goes into the log.
  virtual std::optional<Reply> answer_as_leader(const Command&) { return std::nullopt; }
  /// Carries out a command, as every server does. The reply counts where the client asked.
  virtual Reply perform(const Command& command) = 0;
  /// It leads from here on.
  virtual void begin_leading() {}
  /// Requests that do no harm when they are performed twice.
  virtual OperationSet repeatable() const { return reads(); }
  /// How long the leader may take, beyond `request_timeout`, since the client asked for that.
  virtual Duration may_wait(const Request&) const { return Duration(0); }

  /// Also for commands of its own, which have no client.
  void submit(const Command& command);
  /// Has all servers perform the command, as it stands. Needs: this one leads.
  void propose(const Command& command);
  void answer(const Command& command, const Reply& reply);
  /// For a lease or a session: no server gives the same twice, and no two give the same, not even after a loss of all data.
  std::uint64_t new_id() { return last_id_ += id_step_; }

  /// For the trace, who wanted a change: a follower has it from the leader.
  ProcessId source_of(const Command& command) const {
    return leads() || !command.client ? command.client : raft_->leader();
  }
  /// For pictures: the lock's record has so long left, and no fact says so.
  void record_ttl(Resource lock, Duration left) const {
    if (recorder_->wants_details()) recorder_->record_detail({Detail::Kind::ttl, self_, lock, left.count()});
  }

  Recorder& recorder() const { return *recorder_; }
  Server& server() const { return *server_; }
  ProcessId self() const { return self_; }

 private:
  struct Waiting {
    Command command;
    MonotonicTime until;
  };

  void lead(const Command& command);
  void apply(const LogEntry& entry) override;
  void look_for_leader();
  Task<void> give_up_requests();
  void forget(MessageId request);

  Recorder* recorder_;
  ProcessId self_;
  Duration request_timeout_;
  std::optional<Raft> raft_;
  Stream order_;
  Server* server_ = nullptr;
  Term leads_in_ = 0;         // the term
  ProcessId known_leader_{};  // to whom requests went last
  std::uint64_t last_id_ = 0, id_step_ = 1;

  MessageId asked_{};             // the request that is being executed,
  Reply reply_;                   // and its answer
  std::vector<Waiting> waiting_;  // for the leader
  std::vector<Command> held_;     // until it is known who leads
};

}  // namespace lockstep::raft
