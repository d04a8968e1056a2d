// Finds the separator, the header and the column of durations from the first rows of a table.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "lab/measurements/measurements.hpp"

namespace lockstep::measuring {

/// Rows are counted as CsvRows gives them.
struct TableLayout {
  char separator = ',';
  std::optional<std::size_t> header_row;
  std::size_t column = 0;
  std::string note;                           ///< an assumption that the user should see
  std::optional<std::size_t> start_column{};  ///< then `column` has the ends

  std::size_t first_data_row() const { return header_row ? *header_row + 1 : 0; }
};

/// Nothing after a problem.
std::optional<TableLayout> find_layout(std::string_view text, const MeasurementOptions& options, Problems& problems);

}  // namespace lockstep::measuring
