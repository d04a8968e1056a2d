// Reads one column of a CSV or TSV table.
#include <fmt/format.h>

#include <cmath>
#include <map>
#include <span>

#include "lab/input/limits.hpp"
#include "lab/input/scanning.hpp"
#include "lab/input/typed_values.hpp"
#include "lab/input/units.hpp"
#include "lab/measurements/cells.hpp"
#include "lab/measurements/csv_rows.hpp"
#include "lab/measurements/formats.hpp"
#include "lab/measurements/moments.hpp"
#include "lab/measurements/table_layout.hpp"
#include "lab/measurements/totals.hpp"

namespace lockstep::measuring {
namespace {

using namespace scanning;

class ColumnReader {
 public:
  ColumnReader(const std::vector<CsvRow>& rows, const TableLayout& layout, const MeasurementOptions& options,
               Problems& problems)
      : layout_(layout),
        options_(options),
        problems_(problems),
        header_(layout.header_row ? rows[*layout.header_row] : CsvRow{}),
        data_(rows.data() + layout.first_data_row(), rows.size() - layout.first_data_row()) {
    for (std::size_t i = 0; i < layout.header_row.value_or(0); ++i) skipped_["title row"].push_back(rows[i].line);
    if (!layout.note.empty()) sample_.notes.push_back(layout.note);
  }

  Sample read() {
    if (layout_.start_column) return read_differences(*layout_.start_column);
    find_unit();
    drop_footer();
    if (std::none_of(data_.begin(), data_.end(), [&](const CsvRow& row) { return layout_.column < row.width; }) &&
        !data_.empty()) {
      report_short_row(layout_.header_row && layout_.column >= header_.width ? header_ : data_.front());
      return {};
    }
    decimal_mark_ = options_.decimal_mark != 0 ? options_.decimal_mark : find_decimal_mark();
    for (const CsvRow& row : data_) read_row(row);
    if (uses_unit_ && !unit_) {
      problems_.add({"unit", "a unit for the numbers in " + column_name(),
                     "none; give the unit, or put it in the header, as in \"duration_ms\"", ""});
    }
    for (const std::size_t line : remove_totals(values_, unit_.value_or(1s), sample_.notes)) {
      skipped_["summary row"].push_back(line);
    }
    if (values_.empty() && problems_.empty()) problems_.add({"", "at least one value in the file", "none", ""});
    repeat_values(frequencies());
    describe();
    return std::move(sample_);
  }

 private:
  /// The order that every date allows. If both are possible, they must give the same durations.
  bool has_day_first(std::size_t start_column) {
    const CsvRow* ambiguous = nullptr;
    for (const CsvRow& row : data_) {
      const auto length = [&](bool is_day_first) -> std::optional<Duration> {
        const auto start = parse_moment(row.cell(start_column), is_day_first),
                   end = parse_moment(cell_of(row), is_day_first);
        return start && end ? std::optional(*end - *start) : std::nullopt;
      };
      if (length(true).has_value() != length(false).has_value()) return length(true).has_value();
      if (ambiguous == nullptr && length(true) != length(false)) ambiguous = &row;
    }
    if (ambiguous != nullptr)
      problems_.add(problem_in_line(ambiguous->line, "a date that begins with its year",
                                    quote(cell_of(*ambiguous)) + ", which may begin with the day or the month"));
    return true;
  }

  Sample read_differences(std::size_t start_column) {
    drop_footer();
    const bool is_day_first = has_day_first(start_column);
    for (const CsvRow& row : data_) {
      const std::optional<Duration> start = parse_moment(row.cell(start_column), is_day_first),
                                    end = parse_moment(cell_of(row), is_day_first);
      if (row.cells == header_.cells)
        skipped_["repeated header"].push_back(row.line);
      else if (is_missing(cell_of(row)) || is_missing(row.cell(start_column)))
        skipped_["unfinished run"].push_back(row.line);
      else if (!start || !end)
        problems_.add(problem_in_line(row.line, "a time such as 2024-03-01 02:00:00",
                                      quote(start ? cell_of(row) : row.cell(start_column))));
      else if (*end < *start || *end - *start > limits::any_duration)
        problems_.add(
            problem_in_line(row.line, "an end after the start " + quote(row.cell(start_column)), quote(cell_of(row))));
      else
        values_.push_back({&row, *end - *start});
    }
    if (values_.empty() && problems_.empty()) problems_.add({"", "at least one finished run in the file", "none", ""});
    repeat_values(std::vector<std::int64_t>(values_.size(), 1));
    describe();
    sample_.description = fmt::format("{}, {} minus {}, {}", layout_.separator == '\t' ? "TSV" : "CSV", column_name(),
                                      quote(header_.cell(start_column)), counted(sample_.count, "value"));
    if (skipped_.contains("unfinished run"))
      sample_.warnings.emplace_back("Runs without an end were left out; they may be the longest.");
    return std::move(sample_);
  }

  std::string_view cell_of(const CsvRow& row) const { return row.cell(layout_.column); }

  std::string column_name() const {
    return "column " + (cell_of(header_).empty() ? std::to_string(layout_.column + 1) : quote(cell_of(header_)));
  }

  /// "duration_min" beside "duration_max" is not in minutes.
  bool is_minimum() const {
    std::vector<std::string> words = words_of_header(cell_of(header_));
    if (words.empty() || words.back() != "min") return false;
    words.pop_back();
    return std::any_of(header_.cells.begin(), header_.cells.end(), [&](std::string_view header) {
      const std::vector<std::string> other = words_of_header(header);
      return !other.empty() && is_among(other.back(), {"max", "avg", "mean"}) &&
             std::equal(words.begin(), words.end(), other.begin(), other.end() - 1);
    });
  }

  void find_unit() {
    if (!is_minimum()) unit_ = unit_of_header(cell_of(header_));
    if (const auto below = data_.empty() ? std::nullopt : parse_typed_unit(stripped(cell_of(data_.front()), "()[]"))) {
      unit_ = below;
      data_ = data_.subspan(1);
    }
    if (!options_.unit) return;
    if (unit_ && unit_ != options_.unit) {
      sample_.notes.push_back(
          fmt::format("The header suggests {}, but the given unit was used.", name_of_unit(*unit_)));
    }
    unit_ = options_.unit;
  }

  /// Prose below the table, such as "(12 rows)".
  void drop_footer() {
    const auto is_prose = [](const CsvRow& row) {
      return row.cells.size() == 1 && contains(row.cell(0), " ") && row.cell(0).find_first_of("<>~") != 0 &&
             (row.cell(0).find_first_of(digits) != 0 || contains(row.cell(0), " row")) && !is_numeric(row.cell(0));
    };
    std::size_t end = data_.size();
    while (end > 0 && is_prose(data_[end - 1])) --end;
    if (end == 0) return;
    for (const CsvRow& row : data_.subspan(end)) skipped_["footer row"].push_back(row.line);
    data_ = data_.first(end);
  }

  /// The first cell that can be read with only one of the marks decides for the column.
  char find_decimal_mark() {
    const CsvRow* ambiguous = nullptr;
    for (const CsvRow& row : data_) {
      if (cell_of(row).find_first_of(".,") == std::string_view::npos || contains(cell_of(row), ", ")) continue;
      const bool point = parse_cell(cell_of(row), '.', 1ns).has_value();
      const bool comma = parse_cell(cell_of(row), ',', 1ns).has_value();
      if (point != comma) return point ? '.' : ',';
      if (point && (ambiguous == nullptr || (!contains(cell_of(*ambiguous), ",") && contains(cell_of(row), ",")))) {
        ambiguous = &row;
      }
    }
    if (ambiguous == nullptr) return '.';
    const std::string example = quote(cell_of(*ambiguous));
    if (contains(example, ",")) {
      problems_.add(problem_in_line(ambiguous->line, "an unambiguous number",
                                    example + ", whose comma may be a decimal mark or a thousands separator; give the "
                                              "decimal mark, or save the numbers without commas",
                                    "decimal"));
    } else if (layout_.separator == ';') {
      problems_.add(problem_in_line(
          ambiguous->line, "an unambiguous number",
          example + ", whose point may be a decimal mark or a thousands separator; give the decimal mark", "decimal"));
    }
    return '.';
  }

  /// Whether an unquoted separator may have split the value, or moved another number into its column.
  bool may_be_shifted(const CsvRow& row) const {
    if (header_.width < 2 || layout_.column >= header_.width || row.cells.size() <= header_.width) return false;
    if (!is_numeric(row.cell(layout_.column + 1))) return false;
    if (!is_numeric(row.cell(header_.width - 1)) && !is_numeric(row.cells.back())) return false;  // prose at the end
    const bool may_be_split =
        layout_.separator == ',' && is_numeric(fmt::format("{},{}", cell_of(row), row.cell(layout_.column + 1)));
    return may_be_split || (layout_.column > 1 && !is_numeric(row.cell(layout_.column - 1)));
  }

  void report_short_row(const CsvRow& row) {
    problems_.add(problem_in_line(row.line, fmt::format("a column {}", layout_.column + 1), std::to_string(row.width)));
  }

  void read_row(const CsvRow& row) {
    const std::string_view cell = cell_of(row);
    const auto wrong = [&](std::string_view expected) {
      problems_.add(problem_in_line(row.line, expected, quote(cell)));
    };
    const auto parsed = parse_cell(cell, decimal_mark_, unit_.value_or(1ns));
    if (may_be_shifted(row)) {
      problems_.add(
          problem_in_line(row.line, fmt::format("the header's {} cells", header_.width),
                          fmt::format("{}; put quotes around a cell that contains the separator", row.width)));
    } else if (parsed && parsed->value < 0s) {
      wrong("a number that is not negative");
    } else if (parsed) {
      uses_unit_ = uses_unit_ || (!parsed->has_own_unit && cell != "0");
      values_.push_back({&row, parsed->value});
    } else if (row.cells == header_.cells) {
      skipped_["repeated header"].push_back(row.line);
    } else if (has_summary_label(row)) {
      skipped_["summary row"].push_back(row.line);
    } else if (layout_.column >= row.width) {
      report_short_row(row);
    } else if (is_missing(cell)) {
      skipped_["missing value"].push_back(row.line);
    } else if (parse_cell(cell, decimal_mark_, 0ns)) {
      wrong("at most " + format_duration(limits::any_duration));
    } else if (is_numeric(cell)) {
      wrong(decimal_mark_ == '.' ? "a number with a decimal point" : "a number with a decimal comma");
    } else {
      const bool is_clock = contains(cell, ":") && consists_of(cell, "0123456789:.");
      wrong(is_clock ? "h:mm:ss (two fields may be h:mm or mm:ss)" : "a number");
    }
  }

  /// A count has no fraction, so a mark before its last three digits groups them.
  std::optional<std::int64_t> count_in(std::string_view cell) const {
    const char mark = cell.size() > 4 ? cell[cell.size() - 4] : '0';
    const auto parsed = parse_cell(cell, mark == '.' ? ',' : mark == ',' ? '.' : decimal_mark_, 1us);
    if (!parsed || parsed->has_own_unit || parsed->value < 0s || parsed->value % 1us != 0s) return std::nullopt;
    return parsed->value / 1us;
  }

  bool numbers_the_rows(std::size_t column) const {
    const std::optional<std::int64_t> first = count_in(values_.front().row->cell(column));
    std::int64_t next = first.value_or(0);
    return values_.size() > 2 && next <= 1 && std::all_of(values_.begin(), values_.end(), [&](const RowValue& value) {
             return count_in(value.row->cell(column)) == next++;
           });
  }

  /// How often each value occurred: once, unless the table is one of values and their counts.
  std::vector<std::int64_t> frequencies() {
    std::vector<std::int64_t> counts(values_.size(), 1);
    const auto named = std::find_if(header_.cells.begin(), header_.cells.end(), names_frequency);
    const auto column = static_cast<std::size_t>(named - header_.cells.begin());
    if (named == header_.cells.end() || column == layout_.column || values_.empty()) return counts;
    if (header_.filled_cells() > 2 || numbers_the_rows(column)) {
      sample_.warnings.push_back(fmt::format(
          "Each row was counted once, and column {} ignored. It gives frequencies only in a table of two columns, and "
          "if it does not number the rows.",
          quote(*named)));
      return counts;
    }
    for (std::size_t i = 0; i < values_.size(); ++i) {
      const CsvRow& row = *values_[i].row;
      const std::optional<std::int64_t> count = count_in(row.cell(column));
      if (!count) problems_.add(problem_in_line(row.line, "a whole number as the count", quote(row.cell(column))));
      counts[i] = count.value_or(1);
    }
    sample_.notes.push_back(fmt::format("Each row was counted as often as column {} says.", quote(*named)));
    return counts;
  }

  /// Counts that add up to more than the limit are scaled down, and rounded up so that no rare value is lost.
  void repeat_values(const std::vector<std::int64_t>& counts) {
    double total = 0;
    for (const std::int64_t count : counts) total += static_cast<double>(count);
    if (total == 0 && problems_.empty()) problems_.add({"", "a count above zero", "none", ""});
    const auto limit = static_cast<double>(limits::empirical_values);
    const double scale = total > limit ? std::max(limit - static_cast<double>(counts.size()), 1.0) / total : 1;
    if (scale < 1)
      sample_.notes.push_back(fmt::format("Shares below 1 in {} are rounded up.", limits::empirical_values));
    for (std::size_t i = 0; i < counts.size(); ++i) {
      const auto copies = static_cast<std::size_t>(std::ceil(static_cast<double>(counts[i]) * scale));
      sample_.values.insert(sample_.values.end(), copies, values_[i].value);
    }
    sample_.count = static_cast<std::uint64_t>(std::min(total, 1e18));
  }

  void describe() {
    sample_.description =
        fmt::format("{}, {} {}{}, {}", layout_.separator == '\t' ? "TSV" : "CSV", column_name(),
                    uses_unit_ && unit_ ? "in " + name_of_unit(*unit_) : "with units in its cells",
                    decimal_mark_ == ',' ? " with decimal commas" : "", counted(sample_.count, "value"));
    std::string list;
    for (const auto& [what, lines] : skipped_) list += (list.empty() ? "" : ", ") + counted_lines(lines, what);
    if (!list.empty()) sample_.notes.push_back("Skipped " + list + ".");
  }

  const TableLayout& layout_;
  const MeasurementOptions& options_;
  Problems& problems_;
  CsvRow header_;
  std::span<const CsvRow> data_;
  std::optional<Duration> unit_;
  bool uses_unit_ = false;
  char decimal_mark_ = '.';
  std::vector<RowValue> values_;
  std::map<std::string_view, std::vector<std::size_t>> skipped_;  // lines, by reason
  Sample sample_;
};

}  // namespace

Sample read_table(std::string_view text, const MeasurementOptions& options, Problems& problems) {
  const std::optional<TableLayout> layout = find_layout(text, options, problems);
  if (!layout) return {};
  constexpr std::size_t max_rows = limits::empirical_values + 1000;  // with room for titles and totals
  const CsvRows table(text, layout->separator, max_rows);
  if (table.rows().size() == max_rows) {
    problems.add(too_many_values());
    return {};
  }
  return ColumnReader(table.rows(), *layout, options, problems).read();
}

}  // namespace lockstep::measuring
