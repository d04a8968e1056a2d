// What a lock promises beyond mutual exclusion. lab/analysis/contract holds it to that.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

namespace lockstep {

/// A term without a value is learned from runs without faults.
struct Terms {
  std::int64_t permits = 1;                ///< so many clients may hold it at once
  bool shared = false;                     ///< it has a shared mode, for readers
  bool fair = false;                       ///< it serves waiters in the order of their arrival
  std::optional<bool> reentrant{};         ///< its holder may acquire it again
  std::optional<bool> renews{};            ///< by itself, for as long as it is held
  std::optional<bool> loss_signal{};       ///< it tells its holder when it can no longer renew
  std::optional<bool> quorum{};            ///< it needs a majority of independent nodes, and no more
  std::optional<std::int64_t> replicas{};  ///< so many have its key before it is granted
};

/// A value as a script or an adapter gives it; std::monostate: of any other type.
using TermValue = std::variant<std::monostate, bool, double>;

/// Sets the term of this name. Returns what is wrong.
std::string set_term(Terms& terms, std::string_view name, TermValue value);

}  // namespace lockstep
