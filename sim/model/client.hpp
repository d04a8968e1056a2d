// The only door through which an algorithm sees the world: what a real process could see, and no more.
//
// Its own two clocks, its own random numbers, its own messages. True time, other processes and faults are
// not here. A reply has three values; a timeout gives `unknown`, because the request may have happened, may
// happen later, or never.
#pragma once

#include <memory>
#include <string_view>
#include <vector>

#include "sim/kernel/sleep.hpp"
#include "sim/kernel/task.hpp"
#include "sim/kernel/time.hpp"
#include "sim/model/lease.hpp"
#include "sim/model/pending_replies.hpp"
#include "sim/model/request.hpp"
#include "sim/trace/code_position.hpp"
#include "sim/trace/ids.hpp"
#include "sim/trace/lua_mark.hpp"
#include "sim/trace/payload.hpp"

namespace lockstep {

class ClientProcess;
class Distribution;

class Client {
 public:
  Client(ClientProcess& process, Strand& strand) : process_(&process), strand_(&strand) {}

  /// Waits without a limit.
  static constexpr Duration no_timeout = Duration::max();

  MonotonicTime monotonic_now() const;
  WallTime wall_now() const;
  /// A reading of whichever clock the algorithm was told to measure with.
  LocalTime now(ClockKind clock) const;

  /// The value by which a lock knows its owner: unique_token(), or owner_id() if the scenario says that the owner is the process.
  OwnerToken new_owner_token();
  /// A random value that no other client and no other call has.
  OwnerToken unique_token();
  /// That of this task, or of its process if the tasks share one. It changes only with a restart.
  OwnerToken owner_id() const;
  /// A random length of time, such as a retry delay.
  Duration random_delay(const Distribution& distribution);
  /// 64 random bits.
  std::uint64_t random_bits();

  /// Its own name in the scenario.
  std::string_view name() const;
  /// A lock's name in the scenario. Valid until the next wait.
  std::string_view name_of(Resource lock) const;
  /// Stores the payload of a request.
  PayloadId add_payload(std::shared_ptr<const Payload> payload);
  void add_lua_mark(LuaMark mark);
  void note_position(CodePosition::Kind kind, int line);
  /// The payload of a reply. Valid until the run ends.
  const Payload& payload(PayloadId id) const;

  /// For how much longer the program wants to wait for the lock that it asks for; `no_timeout`: as long as it takes. A lock
  /// whose clients wait for their turn gives up when nothing is left, as with a context that has a deadline in Go.
  /// With nothing left from the beginning it asks once, as tryLock() does in Java.
  Duration patience() const;
  /// Whether the program asks for the lock in shared mode, as a reader. Only a lock with the term `shared` is asked so.
  bool wants_shared() const;

  /// Sends `request` to `node`, or to the node that stands for this place now, and waits for the reply.
  /// Units:  `timeout` is counted on this client's monotonic clock.
  /// Errors: none. No reply in time gives `unknown`; a late reply is recorded and dropped.
  Ask ask(NodeId node, const Request& request, Duration timeout) {
    return Ask(*process_, *strand_, node, request, timeout);
  }

  /// Sends `request` to all nodes at once and waits until each has answered or the timeout is over.
  /// Once `enough` have said yes, or `too_many` anything else, it does not wait for the rest: those replies are `unknown`.
  /// Needs: at most 32 nodes; `nodes` and `request` outlive the wait; enough >= 1, too_many >= 1.
  AskAll ask_all(const std::vector<NodeId>& nodes, const Request& request, Duration timeout, std::size_t enough,
                 std::size_t too_many = PendingReplies::nodes_max + 1) {
    return AskAll(*process_, *strand_, nodes, request, timeout, enough, too_many);
  }
  /// The same, waiting for all. Keep the round in a variable, since the replies live inside it:
  ///
  ///   AskAll round = client.ask_all(nodes, request, timeout);
  ///   for (const Reply& reply : co_await round) ...
  AskAll ask_all(const std::vector<NodeId>& nodes, const Request& request, Duration timeout) {
    return ask_all(nodes, request, timeout, nodes.size());
  }
  // The request is read when the round begins, in a later statement: a temporary would dangle.
  AskAll ask_all(const std::vector<NodeId>&, const Request&&, Duration, std::size_t, std::size_t = 0) = delete;
  AskAll ask_all(const std::vector<NodeId>&, const Request&&, Duration) = delete;

  /// Closes the connection to `node`: whoever waits for a reply over it gets `unknown`, within this instant. The next
  /// request opens a new one. For locks that hang on a connection: one that has gone silent is given up as a whole.
  void close_connection(NodeId node);

  /// Waits on this client's monotonic clock.
  Sleep sleep_for(Duration length) { return Sleep(*strand_, length); }
  /// Computes for that long: a slowed process takes longer, and while it is stopped it does not get on.
  Work work_for(Duration length);
  /// How long a computation of this length takes at the process's present speed.
  Duration stretched(Duration length) const;

  // For the program around the locks, and for combinators; locks do without.

  /// The number of the acquisition that requests are made for from now on: the trace says so.
  void serve(AcquisitionId acquisition);
  AcquisitionId serving() const;
  /// What patience() counts down, from now on.
  void set_patience(Duration patience);
  void want_shared(bool is_wanted);

  Strand& strand() const { return *strand_; }
  ClientProcess& process() const { return *process_; }

 private:
  ClientProcess* process_;
  Strand* strand_;
};

}  // namespace lockstep
