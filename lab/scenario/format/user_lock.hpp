// A scenario's "algorithm" when it is a Lua script, or the lock of --lock-command.
#pragma once

#include <optional>
#include <string>

#include "algorithms/algorithm.hpp"
#include "algorithms/command/child/lock_command.hpp"
#include "lab/input/json_text.hpp"

namespace lockstep {

/// Loads every script that the scenario names, and puts the name of its row and its text in their place. Nothing: it
/// has no Lua lock.
std::optional<Json> with_lua_loaded(const Json& scenario, const std::string& base_directory, Problems& problems);

/// The reverse, for a written algorithm: no name, and the text as an array of lines.
void write_lua_as_lines(Json& algorithm);

/// Puts the text of each Lua file that can be read in the place of its name, so that journals and views do not need it.
void embed_lua_files(Json& scenario, const std::string& base_directory);

/// Makes {"lua": `lua`} the scenario's lock; a file is first looked for in the working directory.
/// Of the options it keeps those that the script's row has too.
void use_lua(Json& scenario, Json lua);

/// If there is a lock command, makes it the scenario's lock, in the same way.
void use_lock_command(Json& scenario, const LockCommand& command);

/// Of a scenario's "algorithm" that is a script or the lock of --lock-command.
std::string_view service_of_lock(const Json& algorithm);

/// What headlines call a lock: its name, or that of its script.
std::string title_of_lock(const LockOptions& lock);

/// A row for tables of locks, named after the file. Nothing: see `problems`.
/// Needs: `path` outlives it.
std::optional<Algorithm> row_of_lua_file(const std::string& path, Problems& problems);

}  // namespace lockstep
