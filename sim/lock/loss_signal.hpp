// How the holder of a lock learns that it has lost it.
#pragma once

#include <cstdint>

namespace lockstep {

enum class LossSignal : std::uint8_t {
  never,      ///< not before it releases
  watchable,  ///< by a channel, a listener or the result of its own renewal, if the program looks at it
  callback,   ///< by a callback that the program must supply, and that stops its work
};

}  // namespace lockstep
