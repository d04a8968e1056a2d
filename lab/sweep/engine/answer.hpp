// What a sweep found, said first and in sentences: "The data suffered in 29 of 1000 runs of 2 minutes, ...".
#pragma once

#include <string>

#include "lab/sweep/engine/figures.hpp"

namespace lockstep {

/// What the report is about first: the check that was asked for; else what matters most of all that was seen, the data
/// before the clients' belief; else anything.
std::size_t subject_of(const SweepReport& report);

/// One to three sentences.
std::string answer_of(const SweepReport& report);

/// "Two at once" for the beginning of a sentence.
std::string capitalised(std::string text);

/// "1000 runs of 2 minutes"; without the length where points differ in it.
std::string words_of_runs(std::uint64_t runs, std::optional<Duration> length);

}  // namespace lockstep
