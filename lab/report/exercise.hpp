// What a reader is asked to try with a story, and what came of it: a lock that was mended is a success, though the story
// expects it to break.
#pragma once

#include <span>
#include <string>

#include "lab/scenario/run.hpp"

namespace lockstep {

/// The exercise with the places that its answer changes: "What would ...? Try --with /algorithm/ttl=...". Empty when the
/// story has none.
std::string exercise_of(const Scenario& scenario);

/// A phrase; empty: each client gets its turn.
std::string lack_of_progress(const Scenario& scenario, const Run& run);

/// A changed story next to what it expects of itself.
struct Judgement {
  enum class Result : std::uint8_t {
    same,    ///< it breaks as it did, or only seems not to
    holds,   ///< it did before, and does
    mended,  ///< less harm is done than the story expects
    broken   ///< more
  };
  Result result = Result::same;
  std::string sentence;  ///< "You have mended it: nothing breaks any more."
  std::string brief{};   ///< with checks by their titles; empty: the same
  std::string command{};  ///< with which both end, if they do with one
  bool is_good() const { return result == Result::holds || result == Result::mended; }
};

Judgement judgement_of(const Scenario& scenario, const Run& run);
/// The same next to what was found before the change.
Judgement judgement_of(std::span<const Check> before, const Scenario& scenario, const Run& run);

}  // namespace lockstep
