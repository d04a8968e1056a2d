// Where a Lua lock's script was when it did something that has no payload. The digest does not cover it.
#pragma once

#include <cstddef>
#include <string_view>

#include "sim/trace/fact.hpp"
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
  Outcome returned = Outcome::none;  ///< by a function of the lock: yes a true value, no false or 0, unknown nil
  Duration elapsed{0};               ///< since that was called, on the client's monotonic clock
  std::string_view value{};          ///< for people: "false", "a table"
  ProcessId client{};
  TrueTime at{};
  std::size_t fact = 0;  ///< the index of the next one
};

}  // namespace lockstep
