// What a client's library makes of it when the process of a server dies. network_deaths.cpp carries it out.
#pragma once

#include <cstdint>

namespace lockstep {

enum class ServerDeath : std::uint8_t {
  unnoticed,  ///< the request is gone, and the client waits until its timeout
  fails,      ///< the server's system answers with a reset: the request fails at once
  resends,    ///< the request is kept until the client is connected again, and sent anew
  by_lock,    ///< in scenarios only: as the library of the client's lock does it
  /// As `fails`. Also, TCP retransmits a request to a machine without power, until that is back and resets the
  /// connection. For real libraries, many of which have no timeout.
  fails_after_reboot
};

}  // namespace lockstep
