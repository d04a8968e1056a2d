// Commands that current servers have, and the simulated one lacks.
#pragma once

#include <span>
#include <string>
#include <string_view>

namespace lockstep::redis {

/// To follow the error about an unknown command: " (Redis 8.8 has HOTKEYS, but it is not modelled)". Empty: no server
/// has it.
std::string note_on_newer_command(std::span<const std::string_view> argv);

}  // namespace lockstep::redis
