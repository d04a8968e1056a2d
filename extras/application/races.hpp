// The partial order of a run. Two steps race if they access one key, at least one writes it, and nothing else orders
// them.
#pragma once

#include "extras/application/record.hpp"

namespace lockstep::application {

struct Race {
  std::size_t first = 0, second = 0;  ///< steps
  std::uint64_t order = 0,
                reversed = 0;  ///< hashes of both their pasts, with who goes first. Third processes are not in it
};

struct PartialOrder {
  /// Equal for runs in which the same requests saw the same writes, whichever copy of a function made them.
  std::uint64_t signature = 0;
  std::vector<Race> races;
  /// By step. A poll that sees what it saw before, or a further renewal, is in no race and no signature.
  std::vector<bool> is_repeat;
  /// By step: a hash of it and of all before it.
  std::vector<std::uint64_t> prefix;
  bool is_whole = true;  ///< false: the run has more than `ordered_steps_max` steps that are no repeats
};
inline constexpr std::size_t ordered_steps_max = 4096;

PartialOrder partial_order_of(const Test& test, const RunRecord& run);

}  // namespace lockstep::application
