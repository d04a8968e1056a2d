// The check that a lock's code does not end its client's process.
#pragma once

#include <string_view>

#include "sim/check/verdict.hpp"

namespace lockstep {

/// It is registered with the lock command, since no other lock can violate it.
inline constexpr std::string_view client_crash_check = "client_crash";
void add_client_crash_check();
bool has_client_crash_check();
inline bool is_client_crash(Check check) { return is_user_check(check) && name_of(check) == client_crash_check; }

}  // namespace lockstep
