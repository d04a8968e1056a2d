// A scenario's "algorithm" when it is a Lua script, or the lock of --lock-command.
#pragma once

#include <optional>
#include <string>

#include "algorithms/algorithm.hpp"
#include "sim/story/format/json_text.hpp"

namespace lockstep {

/// Loads every script that the scenario names, and puts the name of its row and its text in their place. Nothing: it
/// has no Lua lock.
std::optional<Json> with_lua_loaded(const Json& scenario, const std::string& base_directory, Problems& problems);

/// The reverse, for a written algorithm: no name, and the text as an array of lines.
void write_lua_as_lines(Json& algorithm);

/// The text of the file that a value of "lua" names; nothing if it names none, or that cannot be read.
std::optional<std::string> text_of_lua_file(const Json& lua, const std::string& base_directory);

/// Makes {"lua": `lua`} the scenario's lock. Of the options it keeps those that the script's row has too.
void use_lua(Json& scenario, Json lua);

/// If there is a lock command, makes it the scenario's lock, in the same way.
void use_lock_command(Json& scenario);

/// A row for tables of locks, named after the file. Nothing: see `problems`.
std::optional<Algorithm> row_of_lua_file(const std::string& path, Problems& problems);

}  // namespace lockstep
