// What Lockstep learns from the requests of one acquire, release or extend of a lock that it cannot look into.
#pragma once

#include <string>
#include <vector>

#include "sim/model/client.hpp"

namespace lockstep {

struct LockCall {
  Resource lock{};
  std::string key;  ///< under which the service has the lock
  bool acquires = false;
  std::uint64_t owner = 0;  ///< stands for the client's record in the trace
  LocalTime last_sent{};
  FencingToken created{};   ///< the revision or zxid of the last key that it created
  std::string first_write;  ///< of an acquire on Redis: "set", or the digest of a script
  int line = 0;             ///< of a Lua lock, at which it waits
  LuaCallers callers{};
  std::vector<std::string> library_lines{};  ///< as in Payload, for its next request

  void add_lines_to(Payload& payload) const {
    payload.lua_line = line;
    payload.lua_callers = callers;
    payload.library_lines = library_lines;
  }

  /// The request for a Redis command on the connection with this number.
  Request redis_command(Client& client, std::vector<std::string> argv, std::uint64_t connection, bool opens);
  void note_redis_reply(const Reply& reply) {
    if (acquires && reply.error == ReplyError::none && reply.token != 0) owner = reply.token;
  }

 private:
  bool can_create_key(const std::vector<std::string>& argv);
};

/// A number for a new connection to Redis.
std::uint64_t new_redis_connection(Client& client);
/// An op::connect, op::receive or op::disconnect.
Request redis_connection_request(Client& client, Operation operation, std::uint64_t connection);
/// Whether `argv` is this command, which is given in lower case.
bool is_redis_command(const std::vector<std::string>& argv, std::string_view name);
/// Whether it is a SET with NX, a SETNX or an HSETNX.
bool sets_if_absent(const std::vector<std::string>& argv);

}  // namespace lockstep
