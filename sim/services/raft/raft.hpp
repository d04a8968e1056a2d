// Raft: how servers agree on the order of their clients' commands, and on the one who leads them.
//
//   Diego Ongaro and John Ousterhout, In Search of an Understandable Consensus Algorithm (Extended Version), 2014
//
// To be read beside figure 2 of the paper: the state below, and in raft.cpp the two RPCs and the rules for servers, stand
// in the order of the figure, with its names. The figure is complete here. What real servers have besides is marked
// "Beyond the figure", with its source; snapshots and changes of the membership are left out.
//
// In short: time is cut into terms. In each term the servers elect a leader, or fail to, and a new term begins. Clients'
// commands go to the leader, which puts them into its log and has the others copy that. What a majority has is committed:
// every server executes it, in the order of the log, and no later leader can be without it.
#pragma once

#include <vector>

#include "sim/kernel/choices.hpp"
#include "sim/kernel/task.hpp"
#include "sim/model/server.hpp"
#include "sim/services/raft/rpc.hpp"

namespace lockstep::raft {

struct Settings {
  Duration election_timeout = 1s;  ///< the shortest; each server draws its own in each term, up to twice as long
  Duration heartbeat_interval = 100ms;
  /// Beyond the figure (Ongaro's dissertation, 6.2): each time that so long has passed, a leader that no majority has
  /// answered since the last time gives up, so that its clients turn to others.
  Duration leader_timeout = 1s;
  /// Beyond the figure (dissertation, 9.6): who wants to be a candidate first asks whether it would be elected.
  /// Otherwise a server that was cut off comes back with a newer term, and unseats a leader whom all others hear.
  bool pre_vote = false;
};

/// What the log is for.
class StateMachine {
 public:
  /// The entry is committed. Every server gets the same ones in the same order.
  virtual void apply(const LogEntry& entry) = 0;

 protected:
  ~StateMachine() = default;
};

class Raft {
 public:
  /// `servers`: all of them, with this one, and more than one. A run begins in term 1, and the first of them leads it.
  Raft(StateMachine& state_machine, Recorder& recorder, ProcessId self, const std::vector<ProcessId>& servers,
       const Settings& settings, Stream timeouts);

  /// Its server begins to run, for the first time or after a crash.
  void start(Server& server);
  /// Its server comes back without its disk, which Raft relies on: it may now vote twice in one term.
  void lose_disk();

  /// A message from another server. False: it is none of Raft's.
  bool receive(ProcessId from, const ServerMessage& message);
  /// A client's command. Needs: this server leads.
  void append(const Command& command);

  bool leads() const { return role_ == Role::leader; }
  /// As far as this server knows; nobody: it knows of none.
  ProcessId leader() const { return leader_; }
  /// Whether it has heard from a leader within the shortest election timeout, be it itself.
  bool hears_leader() const;

  Term current_term() const { return current_term_; }
  Index commit_index() const { return commit_index_; }
  const Log& log() const { return log_; }

 private:
  enum class Role : std::uint8_t { follower, candidate, leader };

  struct Peer {  // one of the other servers
    ProcessId id;
    Index next_index = 1;       // of the next log entry to send to it
    Index match_index = 0;      // of the highest log entry known to be replicated on it
    bool votes_for_us = false;
    bool has_answered = false;  // beyond the figure: since the leader last looked
    MonotonicTime heard{};      // when anything last came from it
  };

  // AppendEntries RPC, RequestVote RPC.
  void receive(ProcessId leader, const AppendEntries& rpc);
  void receive(ProcessId candidate, const RequestVote& rpc);
  bool is_up_to_date(const RequestVote& candidate) const;

  // Rules for all servers.
  void commit(Index up_to);
  void see(Term term);

  // Rules for followers and candidates.
  Task<void> wait_for_election_timeout();
  void start_election();
  void ask_for_votes(bool is_trial);
  void receive(ProcessId voter, const RequestVoteResult& result);

  // Rules for leaders.
  void become_leader(std::size_t votes);
  Task<void> lead(Term term);
  void replicate_to(Peer& follower);
  void receive(ProcessId follower, const AppendEntriesResult& result);
  void advance_commit_index();

  template <class Rpc>
  bool takes(ProcessId from, const ServerMessage& message);
  template <class Rpc>
  void send(ProcessId to, Rpc rpc);
  void renew_connection(Peer& other);
  void begin_term();
  void follow(ProcessId leader);
  void vote_for(ProcessId candidate);
  void add_to_log(const LogEntry& entry);
  void restart_election_timer();
  void record_election_timer() const;
  Peer& peer(ProcessId id);
  /// Of the other servers, those for which it holds.
  template <class Condition>
  std::size_t count(const Condition& condition) const;
  bool is_majority(std::size_t servers) const { return servers > (peers_.size() + 1) / 2; }
  void record(FactKind kind, std::int64_t value, std::int64_t extra = 0) const;

  // Persistent state on all servers: on disk before an RPC is answered.
  Term current_term_ = 0;   // latest term that the server has seen
  ProcessId voted_for_{};   // the candidate that got its vote in the current term
  Log log_;

  // Volatile state on all servers. The state machine is on disk here, and so is lastApplied.
  Index commit_index_ = 0;  // highest log entry known to be committed
  Index last_applied_ = 0;  // highest log entry applied to the state machine

  // Volatile state on leaders, initialized anew after each election: nextIndex[] and matchIndex[].
  std::vector<Peer> peers_;

  Role role_ = Role::follower;
  ProcessId leader_{};
  MonotonicTime timer_started_{};
  Duration election_timeout_{0};  // in this term

  StateMachine* state_machine_;
  Recorder* recorder_;
  ProcessId self_;
  Settings settings_;
  Stream timeouts_;
  Server* server_ = nullptr;
};

}  // namespace lockstep::raft
