// Name in a scenario -> algorithm.
#pragma once

#include <span>
#include <string_view>

#include "algorithms/algorithm.hpp"

namespace lockstep {

/// All algorithms: the built-in ones by service, then those that were registered.
std::span<const Algorithm> algorithms();

/// The algorithm of that name, or nullptr.
const Algorithm* find_algorithm(std::string_view name);

/// Adds a user's lock, or replaces the one that was registered under its name. Its texts are copied. Returns nullptr if
/// the name is that of a built-in lock, or `registered_algorithms_max` are registered already.
/// Needs: no other thread reads or runs a scenario meanwhile.
const Algorithm* register_algorithm(Algorithm algorithm);
inline constexpr std::size_t registered_algorithms_max = 256;

/// As find_algorithm(), among the registered ones only.
const Algorithm* find_registered_algorithm(std::string_view name);

}  // namespace lockstep
