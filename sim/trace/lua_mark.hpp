// Where a Lua lock's script was when it did something that has no payload. The digest does not cover it.
#pragma once

#include <cstddef>

#include "sim/trace/ids.hpp"
#include "sim/trace/payload.hpp"

namespace lockstep {

struct LuaMark {
  enum class Kind : std::uint8_t {
    sends,
    grants,
    refuses,
    returns_nothing,
    releases,
    renews,
    fails_to_renew,
    ends_spawned
  };

  Kind kind{};
  Resource lock{};
  int line = 0;
  LuaCallers callers{};
  ProcessId client{};
  std::size_t fact = 0;  ///< the index of the next one
};

}  // namespace lockstep
