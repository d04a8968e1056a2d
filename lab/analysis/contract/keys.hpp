// Whose key of one lock is on which server, read fact by fact. A key belongs to the client that created it, whatever
// its value. On etcd and ZooKeeper it is the head of the queue, and the whole cluster counts as one server.
#pragma once

#include "lab/analysis/contract/conditions.hpp"

namespace lockstep::analysis {

inline constexpr std::size_t no_fact = SIZE_MAX;

struct LockKey {
  ProcessId owner, node;  ///< no owner: it is not known
  std::uint64_t token = 0;
  std::int64_t revision = 0;  ///< of the head of a queue
  bool is_copy = false;       ///< on a replica, or read back from disk
  // Indices of facts.
  std::size_t created_by = no_fact, written_by = no_fact;  ///< requests
  std::size_t asked_for = 0;                               ///< the acquire that created it
  std::size_t created = 0, written = 0, ended = no_fact;
  std::size_t deleted_by = no_fact;  ///< a request of its owner
  TrueTime ended_at = TrueTime::max();
  std::int64_t deadline = no_deadline;  ///< on its server's wall clock
  Duration life = Duration::max();      ///< from its last write
  /// The end of that life on the writer's clocks, by ClockKind. No later fault of a clock moves it, so none is blamed
  /// on the lock.
  std::array<Duration, 2> horizon = {Duration::max(), Duration::max()};
};

class LockKeys {
 public:
  /// What a fact did to a key.
  struct Change {
    enum class Kind : std::uint8_t { none, created, rewritten, replaced, deleted };
    Kind kind = Kind::none;
    LockKey* key = nullptr;  ///< the one that was replaced, if any
    ProcessId actor{};       ///< the client that asked for it, if any
    bool lasts_longer = false;
  };

  LockKeys(const Contract& contract, const Run& run, const Conditions& conditions)
      : contract_(contract), run_(run), conditions_(conditions) {}

  /// The client whose request caused this fact about a key, if any.
  ProcessId actor_of(const Fact& fact) const;
  /// `request`: the index of that request.
  Change apply(const Fact& fact, std::size_t index, std::size_t request);
  void lose_all_on(ProcessId node, std::size_t index, TrueTime now);
  /// A server notices an expiry only when it looks.
  void remove_expired(std::size_t index, TrueTime now);

  /// When it was removed or will expire, by its server's present clock.
  TrueTime end_of(const LockKey& key) const;
  /// The client's latest key on each server, unless that was gone before this fact.
  PooledVector<const LockKey*> of_client(ProcessId client, std::size_t since) const;
  /// Until when the client has its key on enough servers.
  TrueTime backed_until(ProcessId client, std::size_t since) const;
  const PooledMap<ProcessId, LockKey*>& present() const { return present_; }

 private:
  Change apply_to_queue(const Fact& fact, std::size_t index, std::size_t request);
  LockKey& create(const LockKey& key, std::size_t index, TrueTime now);
  Change remove(ProcessId node, const Fact& fact, std::size_t index, std::size_t request);
  void end(ProcessId node, std::size_t index, TrueTime now);
  void set_horizon(LockKey& key, ProcessId client, TrueTime written) const;
  Duration life_of(const Fact& write, std::size_t request) const;
  const LockKey* original_of(const Fact& copy) const;

  const Contract& contract_;
  const Run& run_;
  const Conditions& conditions_;
  PooledList<LockKey> all_;
  PooledMap<ProcessId, LockKey*> present_;                       // by node
  PooledMap<std::pair<ProcessId, ProcessId>, LockKey*> latest_;  // by owner and node
};

}  // namespace lockstep::analysis
