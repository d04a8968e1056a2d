// A sweep with two points side by side, and what the pairs of their runs say: as a page for a terminal, for programs,
// and for a browser.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "lab/report/console.hpp"
#include "lab/scenario/format/settings.hpp"
#include "lab/sweep/report/pairing.hpp"
#include "lab/sweep/engine/figures.hpp"

namespace lockstep {

/// The sides are numbered as the points of the report, whose variants are "A" and "B".
struct Comparison {
  const SweepReport& report;
  const std::array<SweepPlan, 2>& plans;  ///< of each side alone, since their files may differ
  const Pairing& pairing;
  bool has_own_seed = false;  ///< instead of A's
};

/// Which side did better, and by how much; or first, why the runs cannot tell.
std::string answer_of(const Comparison& comparison);

std::string comparison_page(const Console& console, const Comparison& comparison, bool has_details);
std::string comparison_json(const Comparison& comparison);
/// Self-contained, as the page of a sweep.
std::string comparison_html(const Comparison& comparison);

// --- what the two pages have in common ---

/// The checks that found something on either side, what matters most first.
std::vector<std::size_t> seen_checks(const Comparison& comparison);

/// A row of their table: what was compared, both sides, B - A with its interval, and whether chance may explain it.
struct ComparedRow {
  std::string what, a, b, difference;
  bool is_clear = false;
  bool is_doubtful = false;  ///< the runs of a side could not show it
  std::string verdict() const { return is_doubtful ? "unknown" : is_clear ? "no" : "maybe"; }
};
std::vector<ComparedRow> rows_of(const Comparison& comparison);

/// What both sides simulate, and where the second differs: "lock", "lock of B".
std::vector<SettingLine> assumptions_of(const Comparison& comparison);

/// What each side is, as words: "as it is", "with lease 20s".
std::string words_of(const Comparison& comparison, std::size_t side);

/// "1000 runs of 2 minutes".
std::string words_of_runs(const Comparison& comparison, std::size_t side);

/// Commands that show runs in which only one side was hit, each behind "only A: " or "only B: ".
std::vector<std::string> examples_of(const Comparison& comparison);

/// What the common seeds were good for, in a sentence.
std::string words_of_pairing(const Comparison& comparison);

/// The command that does it again.
std::string command_of(const Comparison& comparison);

}  // namespace lockstep
