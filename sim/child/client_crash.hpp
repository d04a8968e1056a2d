// A library that ends its client's process, and the check that reports it.
#pragma once

#include <string>
#include <string_view>

#include "sim/model/client.hpp"

namespace lockstep {

/// It is registered with the lock command, since no other lock can violate it.
inline constexpr std::string_view client_crash_check = "client_crash";
void add_client_crash_check();

/// The process ends within this instant, and stays down.
void crash_client(Client& client, std::string reason);

}  // namespace lockstep
