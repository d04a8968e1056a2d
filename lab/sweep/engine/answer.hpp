// What a sweep found, said first and in sentences: "The data suffered in 29 of 1000 runs of 2 minutes, ...".
#pragma once

#include <string>
#include <vector>

#include "lab/sweep/engine/figures.hpp"

namespace lockstep {

/// What the report is about first: the check that was asked for; else what matters most of all that was seen, the data
/// before the clients' belief; else anything.
std::size_t subject_of(const SweepReport& report);

/// One to three sentences. Only the `trusted` points are compared. Needs: they are in rising order.
std::string findings_of(const SweepReport& report, const std::vector<std::size_t>& trusted);

/// Whether the runs of each of the two points all came out the same, so that no difference between them is chance.
bool is_without_chance(const PointFigures& a, const PointFigures& b);

/// "Two at once" for the beginning of a sentence.
std::string capitalised(std::string text);

/// "1000 runs of 2 minutes"; without the length where points differ in it.
std::string words_of_runs(std::uint64_t runs, std::optional<Duration> length);

}  // namespace lockstep
