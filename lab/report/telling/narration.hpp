// A run as a list of sentences: the steps of its account, with retries and renewals folded.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "lab/analysis/account/vocabulary.hpp"
#include "lab/report/telling/told.hpp"

namespace lockstep::picture {

using account::Tone;

struct Sentence {
  TrueTime at{};
  std::size_t fact = 0;            ///< where a click leads
  std::vector<std::size_t> facts;  ///< all it speaks of, in order
  ProcessId who{};
  Tone tone{};
  std::string text;
};

struct Narration {
  std::vector<Sentence> sentences;  ///< in order of time
  std::size_t left_out = 0;         ///< of a long run: less important ones

  /// The last sentence at or before the fact; nothing (SIZE_MAX) before the first one.
  std::size_t at_fact(std::size_t fact) const;
};

struct NarrationLimits {
  std::size_t sentences = 300;
};

Narration narrate(const Told& told, const NarrationLimits& limits = {});

}  // namespace lockstep::picture
