// The times of one sentence, as a brief page writes them.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "sim/check/words.hpp"

namespace lockstep {

/// In whole milliseconds, unless `at` would then look like another of the sentence's `times`. Exact if there are none.
inline std::string brief_words_of(TrueTime at, const std::vector<TrueTime>& times) {
  const auto rounded = [](TrueTime one) {
    return TrueTime(std::chrono::round<std::chrono::milliseconds>(one.since_zero()));
  };
  const auto looks_alike = [&](TrueTime other) {
    return rounded(other) == rounded(at) && words_of(other) != words_of(at);
  };
  return words_of(times.empty() || std::any_of(times.begin(), times.end(), looks_alike) ? at : rounded(at));
}

}  // namespace lockstep
