// Seeds have 64 bits. JavaScript keeps 53 bits of a number and a spreadsheet 15 digits, and a rounded seed is another
// run. So files for other programs have a long seed as text.
#pragma once

#include <cstdint>
#include <string>

#include "lab/input/json_text.hpp"

namespace lockstep {

inline constexpr std::uint64_t long_seeds_from = 1'000'000'000'000'000;

inline Json seed_json(std::uint64_t seed) { return seed < long_seeds_from ? Json(seed) : Json(std::to_string(seed)); }

/// Quotes do not keep a spreadsheet from reading a number, but underscores do. --seed and Python's int() accept them.
inline std::string seed_cell(std::uint64_t seed) {
  std::string text = std::to_string(seed);
  if (seed >= long_seeds_from)
    for (std::size_t at = text.size(); at > 3; at -= 3) text.insert(at - 3, 1, '_');
  return text;
}

}  // namespace lockstep
