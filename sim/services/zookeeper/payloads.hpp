// Any read or write of a znode as the payload of a request, for locks that are not built in.
#pragma once

#include <string>
#include <vector>

#include "sim/services/zookeeper/api.hpp"
#include "sim/trace/payload.hpp"

namespace lockstep::zookeeper {

/// Of op::write, op::read and op::next_event.
struct CallPayload : Payload {
  enum class Kind : std::uint8_t { create, remove, set_data, exists, get_data, get_children, next_event };

  Kind kind{};
  std::string path, data;
  bool ephemeral = false, sequential = false;
  bool watch = false;  ///< a read leaves a watch, whose event waits at the server for an op::next_event
  std::int32_t version = any_version;
  /// This ephemeral znode, or its first sequential child, holds the lock that is the request's resource.
  /// Empty: this request does not tell.
  std::string lock_path;
  std::string guessed_key() const override { return lock_path; }

  bool writes() const { return kind <= Kind::set_data; }
  std::string text() const override;
};

struct ResultPayload : Payload {
  Error error = Error::ok;
  Stat stat;
  std::string path;  ///< of a created znode, or of an event
  std::string data;  ///< of an event: its type
  std::vector<std::string> children;

  std::string text() const override;
};

}  // namespace lockstep::zookeeper
