// CSV with a row for each run, or for each acquire. A tally holds only sums, so the runs are simulated again. They are
// deterministic, so the bytes do not depend on how the sweep was split.
#pragma once

#include <string>

#include "lab/scenario/batch.hpp"
#include "lab/sweep/engine/figures.hpp"

namespace lockstep {

enum class CsvRows : std::uint8_t { runs, acquires };
inline constexpr std::uint64_t csv_rows_max = 5'000'000;

/// The columns that say which point a row is about, and their titles. Neither has a comma at an end.
std::string csv_point_titles(const SweepReport& report);
std::string csv_point(const SweepReport& report, std::size_t point);

struct RowsCsv {
  std::string text, error;
};
/// The watcher hears how many runs are done.
RowsCsv rows_csv(const SweepReport& report, CsvRows rows, std::size_t jobs, const BatchWatcher& watcher);

}  // namespace lockstep
