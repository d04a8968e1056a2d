// A client whose own code ends its process, as by an uncaught exception.
#pragma once

#include <string>

#include "sim/model/client.hpp"

namespace lockstep {

/// The process ends within this instant, with all its tasks, and stays down. The `extra` of its `crashed` fact is the
/// reason's payload.
void crash_client(Client& client, std::string reason);

}  // namespace lockstep
