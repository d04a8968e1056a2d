// How the servers of an ensemble execute the same writes in the same order (Zab): one of them leads.
//
//   a write   a follower passes it on to the leader; the leader numbers it and proposes it to all; who has it on its disk
//             acknowledges; what a majority has is committed, and each server executes it
//   silence   leader and followers ping each other. A follower that hears nothing for sync_limit ticks gives its leader up;
//             a leader that a majority is silent to gives up too. Until then a follower answers its clients' reads, whatever
//             the others have decided meanwhile
//   election  whoever has no leader closes its clients' connections and looks for one (election.hpp). The new one executes
//             all that it has on its disk, waits for a majority to follow it, and counts writes from the next epoch on
//
// Followers get the leader's whole state when they begin to follow; ZooKeeper sends what they lack, if it is little.
// A server that is alone leads itself, and executes each write at once.
// Source: apache/zookeeper, Leader.java, Follower.java, Learner.java, LearnerHandler.java.
#pragma once

#include <vector>

#include "sim/kernel/sleep.hpp"
#include "sim/model/recorder.hpp"
#include "sim/services/zookeeper/messages.hpp"
#include "sim/services/zookeeper/settings.hpp"

namespace lockstep {
class Server;
}  // namespace lockstep

namespace lockstep::zookeeper {

/// The rest of the server, which executes the writes.
class Executor {
 public:
  virtual Reply apply(const Transaction& write) = 0;
  virtual const State& state() const = 0;
  /// A leader's, in place of what was there.
  virtual void take(const State& state) = 0;

  /// It serves clients from here on, as the leader or as a follower.
  virtual void begins_to_serve() = 0;
  /// It has no leader, or too few followers.
  virtual void ends_serving() = 0;

  /// As the leader: half a tick has passed.
  virtual void half_tick() = 0;
  /// As a follower: adds the sessions that have been heard of since the last call.
  virtual void report_sessions(std::vector<SessionId>& sessions) = 0;
  /// As the leader: a follower has heard of them.
  virtual void hear_of_sessions(const std::vector<SessionId>& sessions) = 0;

 protected:
  ~Executor() = default;
};

class Broadcast {
 public:
  /// `servers`: all of the ensemble, `self` included, in their order. The ensemble has been running when the world begins,
  /// with the last of them as its leader: it wins where all have the same writes.
  Broadcast(Executor& executor, Recorder& recorder, ProcessId self, std::vector<ProcessId> servers,
            const ServerSettings& settings);

  bool serves() const { return serves_; }
  bool leads() const { return role_ == Role::leading; }

  /// Has a write executed. The reply, where the server is alone; otherwise it is deferred, and comes with the write.
  /// Needs: it serves.
  Reply submit(const Transaction& write);

  void started(Server& server);
  void crashed(bool system_lives);
  void receive(ProcessId from, const ServerMessage& message);
  void lose_memory();

 private:
  struct Follower {
    ProcessId id;
    Link link = 0;  // 0: it does not follow
    Zxid has = 0;   // on its disk
    bool serves = false;
    MonotonicTime heard;
  };
  /// Writes that are on the disk and not executed yet, the oldest first.
  class Log {
   public:
    bool empty() const { return first_ == writes_.size(); }
    const Transaction& front() const { return writes_[first_]; }
    auto begin() const { return writes_.begin() + static_cast<std::ptrdiff_t>(first_); }
    auto end() const { return writes_.end(); }
    void push(const Transaction& write) { writes_.push_back(write); }
    Transaction pop();
    void clear() {
      writes_.clear();
      first_ = 0;
    }

   private:
    std::vector<Transaction> writes_;
    std::size_t first_ = 0;
  };

  // Whoever looks for a leader: looking.cpp.
  void look();
  void tell_ballot(ProcessId to);
  void tell_all();
  void hear_ballot(ProcessId from, const Ballot& ballot);
  void consider_votes();
  void decide();
  void follow(ProcessId leader);
  void ask_to_follow();
  void be_refused();
  void lose_leader();

  // As a follower.
  void hear_leader(const ServerMessage& message);
  void take_state(const StateMessage& message);
  void acknowledge();

  // As the leader.
  void lead();
  void begin_to_lead();
  void propose(Transaction write);
  void commit_what_a_majority_has();
  void hear_follower(Follower& follower, const ServerMessage& message);
  void let_follow(Follower& follower, Link link);
  void let_serve(Follower& follower);
  void half_tick();
  std::size_t count_followers(Zxid with) const;

  Task<void> keep_time();
  void look_at_the_time();
  void look_again_at(MonotonicTime when);
  MonotonicTime now() const;
  MonotonicTime next_half_tick() const;
  Duration patience() const { return settings_.sync_limit * settings_.tick; }
  std::size_t majority() const { return (others_.size() + 1) / 2 + 1; }
  template <class Message>
  void send(ProcessId to, Message message) {
    hand_over(to, std::make_unique<Message>(std::move(message)));
  }
  void hand_over(ProcessId to, std::unique_ptr<ServerMessage> message);

  Executor* executor_;
  Recorder* recorder_;
  ProcessId self_;
  ServerSettings settings_;
  Server* server_ = nullptr;
  bool ever_started_ = false;

  Role role_ = Role::looking;
  bool serves_ = false;
  ProcessId leader_{};
  Zxid latest_ = 0;    // on the disk
  Zxid executed_ = 0;
  Log log_;
  std::vector<Follower> others_;  // of the ensemble: as the leader, those that may follow

  Link link_ = 0;  // as a follower
  std::uint32_t links_ = 0;
  int tries_ = 0;         // to follow it
  bool in_step_ = false;  // it has the leader's state
  MonotonicTime heard_;   // from the leader

  Election election_;
  Duration repeats_after_{0};  // ballots
  MonotonicTime repeats_at_, decides_at_, gives_up_at_;
  bool decides_ = false;

  MonotonicTime due_;        // when to look at the time next
  Waker pause_;              // until then
};

}  // namespace lockstep::zookeeper
