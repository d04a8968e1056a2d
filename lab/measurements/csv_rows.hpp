// Splits delimited text into rows and cells, with libcsv.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

namespace lockstep::measuring {

struct CsvRow {
  std::size_t line = 0;                 ///< where it begins; the first is 1
  std::size_t width = 0;                ///< cells, including empty ones at the end
  std::vector<std::string_view> cells;  ///< unquoted and trimmed, up to the last that is not empty

  std::string_view cell(std::size_t column) const { return column < cells.size() ? cells[column] : ""; }
  std::size_t filled_cells() const;
};

/// A separator that plain_text() never contains.
inline constexpr char no_separator = '\0';

/// Owns the text of the cells. Leaves out empty rows, `#` comments, rules such as `---+---`, and a `sep=` line.
class CsvRows {
 public:
  CsvRows(std::string_view text, char separator, std::size_t max_rows);
  CsvRows(const CsvRows&) = delete;
  CsvRows& operator=(const CsvRows&) = delete;

  const std::vector<CsvRow>& rows() const { return rows_; }

 private:
  bool take_row(std::string_view& text, char quote_mark);
  void add_cell(std::string_view cell);

  char separator_;
  std::vector<char> storage_;  // reserved once, so that the cells stay valid
  std::vector<CsvRow> rows_;
  CsvRow row_;
  bool row_ended_ = false;
  std::size_t line_ = 1;
};

}  // namespace lockstep::measuring
