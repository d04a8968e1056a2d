// The rows of the locks that users bring without compiling: a Lua script, or a real library in a child process.
//
// find_algorithm() knows them and algorithms() does not, since a row is no lock without its script or command.
#pragma once

#include <string>
#include <string_view>

#include "algorithms/algorithm.hpp"

namespace lockstep {

class LockCommand;

/// The `own` options of the Lua rows.
struct LuaSource {
  std::string name;  ///< in messages: that of its file
  std::string text;
  std::optional<std::int64_t> permits{};  ///< nothing: as the script declares

  static constexpr std::size_t bytes_max = std::size_t{128} << 10;
};

/// What a script says about itself at its top level.
struct LuaDescription {
  std::string_view algorithm;  ///< the name of its row
  bool has_extend = false;
  std::string problem;  ///< if not empty, the rest is void. It names the line
};
LuaDescription describe_lua(const LuaSource& source);

/// nullptr: these are not the options of a Lua lock.
const LuaSource* lua_source_of(const LockOptions& options);

/// Adds the scenario's "permits" to what the lock has declared. Returns what is wrong.
std::string add_terms_of_scenario(const LockOptions& options, Terms& terms);

/// What the payload of a request tells about the Redis key of a user's lock.
struct KeyHint {
  bool is_declared = false;        ///< by a prefix
  std::string_view set_if_absent;  ///< the key of a SET NX, SETNX or HSETNX
};
KeyHint key_hint_of(const Payload& payload, std::string_view lock);

/// Whether a user's lock can send a Redis command of this name.
bool is_redis_command(std::string_view name);

/// The row of the lock of --lock-command.
inline constexpr std::string_view command_algorithm = "command";
/// That row makes no lock by itself. This copy does, with `command`, for the clients of one run.
Algorithm row_for_one_run(Algorithm command_row, const LockCommand& command);

}  // namespace lockstep
