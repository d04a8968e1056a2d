// What a node asks of the door for arbitrary commands (argv/), where one is in use.
//
// Locks speak to a node in typed requests (node.hpp). Whoever sends commands as text opens this second door with
// RedisNode::connect. Requests of lock libraries come in typed, and the LibraryDoor makes commands of them.
#pragma once

#include "sim/model/request.hpp"

namespace lockstep::redis {

class ArgvDoor {
 public:
  virtual ~ArgvDoor() = default;

  /// A restart: every connection and every script is gone.
  virtual void forget() = 0;
  /// Does what is due by `now`: timeouts of blocked sessions, the removal of expired keys.
  virtual void advance(WallTime now) = 0;
  /// Replicas have acknowledged something, or an fsync has ended: sessions that WAIT or WAITAOF for it get their answers.
  virtual void serve_waiting_for_replicas() = 0;
};

/// Requests that stand for commands of a lock library (libraries/library_command.hpp).
class LibraryDoor {
 public:
  virtual ~LibraryDoor() = default;

  virtual Reply execute(const Request& request, ProcessId client, MessageId message, WallTime started) = 0;
  /// A restart: nobody listens any more.
  virtual void forget() = 0;
  /// Something else has happened on the node: clients that waited for that get their answers.
  virtual void send_output() {}
};

}  // namespace lockstep::redis
