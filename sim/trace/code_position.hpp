// Where a client is in its code. The viewer shows it; checks and the digest ignore it.
#pragma once

#include <cstddef>

#include "sim/trace/fact.hpp"

namespace lockstep {

struct CodePosition {
  enum class Kind : std::uint8_t {
    step,        ///< of its "does", where a loop counts before its body
    lua,         ///< at which acquire or release waits
    lua_extend,  ///< the same of extend, which may run beside the steps
  };

  Kind kind{};
  int line = 0;  ///< from 1; zero: it has left this code
  ProcessId client{};
  TrueTime at{};
  std::size_t fact = 0;  ///< the index of the next one
};

}  // namespace lockstep
