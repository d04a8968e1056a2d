// Any Redis command as the payload of a request, for locks that are not built in. client_connections.hpp serves them.
#pragma once

#include <string>
#include <vector>

#include "sim/services/redis/argv/reply.hpp"
#include "sim/services/redis/operations.hpp"
#include "sim/trace/payload.hpp"
#include "sim/trace/reply_error.hpp"

namespace lockstep::redis {

/// Of op::command and op::lock_command; without `argv` also of op::connect, op::receive and op::disconnect.
struct CommandPayload : Payload {
  std::uint64_t connection = 0;  ///< chosen by the client, and unique in the run
  bool opens = false;            ///< a server that does not know the connection accepts it, instead of resetting it
  std::string lock_key;          ///< the key of the request's resource; empty: it has none
  std::vector<std::string> argv;

  std::string text() const override;
  bool is_command(std::string_view name) const override;
};

/// Of a reply without an error: what the server has written to the connection. The reply's `token` stands for the value
/// that the command has given the lock's key, if it has.
struct OutputPayload : Payload {
  std::vector<RespReply> values;
  bool closes = false;  ///< the server closes the connection after it

  std::string text() const override;
};

bool is_command_name(std::string_view name);
/// What a server writes when it refuses a request with this error.
RespReply error_reply(ReplyError error);
/// The number that stands for a string value in the trace.
std::uint64_t token_of_value(std::string_view value);

}  // namespace lockstep::redis
