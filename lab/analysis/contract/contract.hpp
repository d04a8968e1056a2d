// The terms that a scenario's lock is held to: those that it declares, and the rest as runs without faults show them.
#pragma once

#include <string>
#include <vector>

#include "lab/scenario/run.hpp"

namespace lockstep::analysis {

struct Contract {
  /// How the trace shows who has the lock. Without a key, only what clients can see of the lock is judged.
  enum class Key : std::uint8_t { none, on_each_node, head_of_queue };

  /// False for what is no lock, such as a latch, and for clients with different locks or nodes.
  bool applies = false;

  std::int64_t permits = 1, replicas = 0;
  std::size_t voters = 1;  ///< independent nodes, of which it needs a majority
  bool shared = false, fair = false, reentrant = false, renews = false, loss_signal = false;
  bool can_extend = false;  ///< at the program's request. A real library may, although this is false

  bool is_on_redis = false;
  bool states_validity = false;  ///< of every lease; otherwise the trace says of which
  bool may_be_endless = false;   ///< a lease may have no end, since its loss is signalled
  bool needs_no_ttl = false;     ///< the scenario tells a script to keep its keys forever
  bool may_linger = false;       ///< a release keeps the key for a minimum time, on purpose
  Key key = Key::none;
  std::string lock_name, key_name;  ///< a lock of the scenario, and its key

  Duration ttl{0};       ///< that its key gets
  Duration grace{0};     ///< for requests that are in flight
  Duration patience{0};  ///< without a fault for so long, a lock has recovered from the last

  /// Sentences about what is likely a mistake in the lock file or the scenario.
  std::vector<std::string> warnings{};
  /// Of a database: a connection keeps its locks for so long after its host has died unnoticed.
  Duration tcp_keep_alive{0};

  std::size_t quorum() const { return voters / 2 + 1; }
  bool is_exclusive() const { return permits == 1 && !shared; }
  /// "one holder, a majority of 5 nodes, renewal with a loss signal"
  std::string text() const;
};

/// Takes a few short runs.
Contract contract_of(const Scenario& scenario);

}  // namespace lockstep::analysis
