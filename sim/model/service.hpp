// What runs on a server: something that executes one typed request at a time.
//
// A service may have a disk, on which it writes in the background, on the server's own line of execution: what it
// spawns there stops with the server and dies with it.
#pragma once

#include <optional>

#include "sim/model/connection_end.hpp"
#include "sim/model/server_message.hpp"
#include "sim/model/request.hpp"

namespace lockstep {

class Server;
enum class Ending : std::uint8_t;

class Service {
 public:
  virtual ~Service() = default;

  /// Executes a request at once and completely. A reply with ReplyError::deferred means that the service gives the
  /// real one later, through Server::answer; the server goes on with other requests meanwhile.
  /// Needs: `request` is not looked at any more once the service has sent a message.
  /// Units: `started` is the server's wall clock when it began with this command; it stands still for the command.
  virtual Reply execute(const Request& request, ProcessId client, MessageId message, WallTime started) = 0;

  /// The operations that change nothing: their service time is drawn from another class. Asked once.
  virtual OperationSet reads() const { return {}; }

  // For services that do more than answer: Redis nodes with replicas, sentinels.

  /// The server begins to run, for the first time or after a restart: time for coroutines on its strand.
  virtual void started(Server& /*server*/) {}
  /// Another server's message, between two commands.
  virtual void receive(ProcessId /*from*/, const ServerMessage& /*message*/) {}
  /// Whether this message is the answer that Server::wait waits for.
  virtual bool awaits(ProcessId /*from*/, const ServerMessage&) const { return false; }
  /// The server ends in this instant; unless its machine lost power, its system still closes its connections, which
  /// peers hear of.
  virtual void crashed(Ending /*how*/) {}

  /// SIGTERM. True: it has something to do first, and calls Process::exit_gracefully() then.
  virtual bool delays_shutdown() { return false; }

  /// Whether it takes itself for the leader or the master of its group. One that is alone does.
  virtual bool leads() const { return true; }

  /// The server came back without what it held in memory.
  virtual void lose_memory() = 0;

  /// When something here runs out next, such as a key, by the server's wall clock: for an oracle that aims at it. Timers
  /// of coroutines are known without.
  virtual std::optional<WallTime> next_deadline(WallTime /*now*/) { return std::nullopt; }

  // For services whose state hangs on their clients' connections.

  /// Whether it stays open on a connection that carries other requests too: see Server::reset_streams_of().
  virtual bool is_stream(const Request& /*request*/) const { return false; }
  /// How long a client may be silent until its connection counts as dead, such as `system_keep_alive`. Nothing: the
  /// service does not want to hear of its clients' connections. Asked once.
  virtual std::optional<Duration> keep_alive() const { return std::nullopt; }
  /// A client's connection is gone. Its requests with smaller numbers than `next` came over it, or over an earlier one;
  /// the client may have a new connection already. Comes between two commands, and may come twice for one connection.
  virtual void client_gone(ProcessId /*client*/, MessageId /*next*/, ConnectionEnd) {}

  // For services with a disk.

  /// Whether load() finds something after a restart.
  virtual bool has_disk() const { return false; }
  /// The server came back and reads its disk. What it held in memory when it went down is as it was.
  virtual void load() {}

  /// Whether replies wait for commit(). Asked once.
  virtual bool commits_first() const { return false; }
  /// Called when a batch of commands has been executed and before their replies are sent: how long these have to wait.
  virtual Duration commit() { return Duration(0); }
  /// That time has passed.
  virtual void committed() {}
};

}  // namespace lockstep
