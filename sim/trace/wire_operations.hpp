// What passes between a real client and a real server under `lockstep confirm`. The bytes are not decoded, so each
// message stands alone, and a reply has a number of its own. No scenario can name these operations.
#pragma once

#include "sim/trace/operation.hpp"

namespace lockstep::wire::op {

inline constexpr Operation lock_request{221};  ///< bytes from a client that contain the name of a lock
inline constexpr Operation lock_reply{222};    ///< the server's next bytes on that connection
inline constexpr Operation other_data{223};    ///< handshakes, heartbeats, notifications, the end of a connection

inline constexpr OperationSet all{lock_request, lock_reply, other_data};

}  // namespace lockstep::wire::op
