#include "lab/measurements/csv_rows.hpp"

#include <csv.h>

#include <algorithm>

#include "lab/input/scanning.hpp"

namespace lockstep::measuring {

using namespace scanning;

std::size_t CsvRow::filled_cells() const {
  return cells.size() - static_cast<std::size_t>(std::count(cells.begin(), cells.end(), std::string_view()));
}

CsvRows::CsvRows(std::string_view text, char separator, std::size_t max_rows) : separator_(separator) {
  storage_.reserve(text.size());
  while (!text.empty() && rows_.size() < max_rows) {
    std::string_view rest = text;
    const std::string_view line = take_line(rest);
    const bool is_rule = consists_of(line, "-=+|:,; \t") ? line != "-" : line.starts_with("```");
    if (line.empty() || line[0] == '#' || is_rule || (line_ == 1 && stripped(line, "\"").starts_with("sep="))) {
      text = rest;
      ++line_;
      continue;
    }
    // A stray quote must not swallow the rows after it, so such a line is split without regard to quotes.
    if (!take_row(text, '"')) take_row(text, '\r');
    if (!row_.cells.empty()) rows_.push_back(std::move(row_));
  }
}

/// Removes one row from the front into row_. Consumes nothing if its quotes are malformed.
bool CsvRows::take_row(std::string_view& text, char quote_mark) {
  const auto on_cell = [](void* data, std::size_t size, void* self) {
    static_cast<CsvRows*>(self)->add_cell({static_cast<const char*>(data), size});
  };
  const auto on_row = [](int, void* self) { static_cast<CsvRows*>(self)->row_ended_ = true; };
  csv_parser parser;
  csv_init(&parser, CSV_STRICT | CSV_REPALL_NL);
  csv_set_delim(&parser, static_cast<unsigned char>(separator_));
  csv_set_quote(&parser, static_cast<unsigned char>(quote_mark));
  const auto feed = [&](std::string_view part) {
    return csv_parse(&parser, part.data(), part.size(), on_cell, on_row, this) == part.size();
  };
  const std::size_t stored = storage_.size();
  row_ = {.line = line_};
  row_ended_ = false;
  std::string_view rest = text;
  while (!row_ended_ && !rest.empty() && feed(take_line(rest)) && feed("\n")) ++line_;
  csv_free(&parser);
  if (row_ended_) {
    text = rest;
  } else {
    storage_.resize(stored);
    line_ = row_.line;
  }
  return row_ended_;
}

void CsvRows::add_cell(std::string_view cell) {
  constexpr std::size_t max_columns = 100'000;
  cell = stripped(cell, " \t\n\"");
  if (++row_.width > max_columns || cell.empty()) return;
  storage_.insert(storage_.end(), cell.begin(), cell.end());
  row_.cells.resize(row_.width);
  row_.cells.back() = {storage_.data() + storage_.size() - cell.size(), cell.size()};
}

}  // namespace lockstep::measuring
