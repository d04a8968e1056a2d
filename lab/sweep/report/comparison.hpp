// Two scenarios side by side, and what the pairs of their runs say: as a page for a terminal, for programs, and for a
// browser.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "lab/report/console.hpp"
#include "lab/scenario/format/settings.hpp"
#include "lab/sweep/report/pairing.hpp"
#include "lab/scenario/variation.hpp"

namespace lockstep {

struct ComparedSide {
  std::string name;  ///< "A"
  std::string file;
  std::vector<Change> changes;
  Json json;  ///< the file, with the changes made
  Scenario scenario;
};

struct Comparison {
  std::array<ComparedSide, 2> sides;
  std::uint64_t seed = 1;
  std::optional<Duration> until;
  double confidence = 0.95;
  std::uint64_t pairs = 0;  ///< that were run
  Pairing pairing;
};

/// " --with /algorithm/ttl=5s"
std::string changes_of(const ComparedSide& side);

/// Which side did better, and by how much: one or two sentences.
std::string answer_of(const Comparison& comparison);

std::string comparison_page(const Console& console, const Comparison& comparison);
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
  std::string verdict() const { return is_clear ? "no" : "maybe"; }
};
std::vector<ComparedRow> rows_of(const Comparison& comparison);

/// What both sides simulate, and where the second differs: "lock", "lock of B".
std::vector<SettingLine> assumptions_of(const Comparison& comparison);
std::vector<std::string> warnings_about(const Comparison& comparison);

/// What each side is, as words: "as it is", "with lease 20s".
std::string words_of(const Comparison& comparison, const ComparedSide& side);

/// Commands that show runs in which only one side was hit, each behind "only A: " or "only B: ".
std::vector<std::string> examples_of(const Comparison& comparison);

/// What the common seeds were good for, in a sentence.
std::string words_of_pairing(const Comparison& comparison);

/// The command that does it again.
std::string command_of(const Comparison& comparison);

}  // namespace lockstep
