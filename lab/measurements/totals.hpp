// Tells the totals and averages of a report from its measurements.
#pragma once

#include <string>
#include <vector>

#include "lab/measurements/csv_rows.hpp"
#include "sim/kernel/time.hpp"

namespace lockstep::measuring {

struct RowValue {
  const CsvRow* row;
  Duration value;
};

/// Whether a cell of the row says "Total", "Average" or the like.
bool has_summary_label(const CsvRow& row);

/// Removes the summary rows and returns their lines. A job may be called "total", so the value must fit the label.
/// A doubtful row is kept, with a sentence in `notes`. `unit` is what a plain 1 was read as.
std::vector<std::size_t> remove_totals(std::vector<RowValue>& values, Duration unit, std::vector<std::string>& notes);

}  // namespace lockstep::measuring
