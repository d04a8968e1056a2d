// What one server tells another: a small payload that travels as any message does, and that no reply answers.
//
// Replication, sentinels and the cluster bus are made of messages. Each kind is a struct that derives from ServerMessage and
// names its operation:
//
//   struct Ack : ServerMessageOf<op::replica_ack> { std::int64_t offset = 0; };
//   if (const Ack* ack = message.as<Ack>()) ...
#pragma once

#include <cstddef>
#include <memory>

#include "sim/kernel/frame_pool.hpp"
#include "sim/trace/ids.hpp"
#include "sim/trace/operation.hpp"

namespace lockstep {

struct ServerMessage {
  explicit ServerMessage(Operation of) : operation(of) {}
  virtual ~ServerMessage() = default;
  /// Whether it travels on the connection that also carries the receiver's messages to its sender.
  virtual bool shares_connection() const { return false; }
  // From the pool of coroutine frames: servers that talk all the time ask the system for no memory.
  static void* operator new(std::size_t size) { return FramePool::of_this_thread().allocate(size); }
  static void operator delete(void* message, std::size_t size) { FramePool::of_this_thread().release(message, size); }

  /// This message as what it is, or nullptr when it is of another kind.
  template <class Which>
  const Which* as() const {
    return operation == Which::kind ? static_cast<const Which*>(this) : nullptr;
  }

  const Operation operation;
  // For the trace alone: what its facts say.
  Resource resource{};
  std::int64_t value = 0;
};

template <Operation which>
struct ServerMessageOf : ServerMessage {
  static constexpr Operation kind = which;
  ServerMessageOf() : ServerMessage(which) {}
};

/// Who receives messages. A message comes when its receiver runs and is not busy.
class ServerMessageReceiver {
 public:
  virtual ~ServerMessageReceiver() = default;
  virtual void receive_server_message(ProcessId from, std::unique_ptr<ServerMessage> message) = 0;
};

}  // namespace lockstep
