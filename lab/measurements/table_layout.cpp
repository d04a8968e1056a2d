#include "lab/measurements/table_layout.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <tuple>

#include "lab/input/scanning.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/measurements/cells.hpp"
#include "lab/measurements/csv_rows.hpp"
#include "lab/measurements/formats.hpp"
#include "lab/measurements/moments.hpp"
#include "sim/kernel/ascii.hpp"

namespace lockstep::measuring {
namespace {

using namespace scanning;

constexpr std::size_t inspected_rows = 1000;
constexpr std::size_t max_title_rows = 30;

bool has_number(const CsvRow& row) { return std::any_of(row.cells.begin(), row.cells.end(), is_numeric); }

/// The first row with a number, not counting titles such as "Year,2024" above a wider header.
std::size_t first_numeric_row(const std::vector<CsvRow>& rows) {
  const auto first = static_cast<std::size_t>(std::find_if(rows.begin(), rows.end(), has_number) - rows.begin());
  std::size_t widest = 0;
  for (std::size_t i = 0; i + 1 < rows.size() && i < max_title_rows; ++i) {
    if (i > first && rows[i].filled_cells() > widest && !has_number(rows[i]) && has_number(rows[i + 1])) return i + 1;
    widest = std::max(widest, rows[i].filled_cells());
  }
  return first;
}

/// Of the rows above the numbers: the widest, then one that names a duration, then the last.
std::optional<std::size_t> guess_header(const std::vector<CsvRow>& rows) {
  const std::size_t end = first_numeric_row(rows);
  if (end == 0) return std::nullopt;
  if (end == rows.size()) return 0;
  std::tuple<std::size_t, int, std::size_t> best;
  for (std::size_t i = 0; i < end; ++i) {
    std::size_t names = 0;
    int score = 0;
    for (const std::string_view cell : rows[i].cells) {
      if (!is_missing(cell)) ++names;
      if (rows[i].cells.size() > 1) score = std::max(score, duration_score(cell));
    }
    best = std::max(best, {std::min(names, rows[end].width), rows[i].width == rows[end].width ? score : -1, i});
  }
  return std::get<2>(best);
}

/// The separator that splits most rows into the same number of cells. The comma loses a tie: it may be a decimal mark.
char guess_separator(std::string_view text) {
  std::string_view hint = stripped(text.substr(0, text.find('\n')), "\"");
  if (skip(hint, "sep=") && !hint.empty()) return hint[0];
  char best = ',';
  std::size_t best_score = 0;
  for (const char separator : {';', '\t', '|', ','}) {
    const CsvRows table(text, separator, inspected_rows);
    std::map<std::size_t, std::size_t> score_by_width;
    for (const CsvRow& row : table.rows()) {
      if (row.width > 1 && has_number(row)) score_by_width[row.width] += 2;
    }
    if (const auto header = guess_header(table.rows())) ++score_by_width[table.rows()[*header].width];
    for (const auto& [width, score] : score_by_width) {
      if (width > 1 && score > best_score) std::tie(best, best_score) = std::pair(separator, score);
    }
  }
  return best;
}

/// Decides whether lines such as "1500,5" are one number or two columns. False after a problem.
bool resolve_commas(std::string_view text, const MeasurementOptions& options, TableLayout& layout, Problems& problems) {
  const CsvRows lines(text, no_separator, inspected_rows);
  const std::vector<CsvRow>& rows = lines.rows();
  const std::size_t first = first_numeric_row(rows);
  if (first == rows.size() || options.column_number > 1) return true;
  if (first > 0 && CsvRows(text, ',', first).rows().back().width > 1) return true;
  const CsvRows split(text, ',', inspected_rows);
  bool is_one_column = first > 0 || options.decimal_mark != 0;
  const CsvRow* example = nullptr;
  for (std::size_t i = first; i < std::min(rows.size(), split.rows().size()); ++i) {
    const CsvRow& row = split.rows()[i];
    if (!is_numeric(row.cell(0))) continue;
    if (!is_numeric(rows[i].cell(0))) return true;
    const bool has_leading_zero = row.cell(1).starts_with('0') && row.cell(1).find_first_of(digits, 1) == 1;
    if (row.width == 1 || has_leading_zero) is_one_column = true;
    if (example == nullptr) example = &rows[i];
  }
  if (is_one_column) layout.separator = no_separator;
  if (is_one_column || example == nullptr || options.column_number == 1) return true;
  if (options.prefers_first_column) {
    layout.note = fmt::format(
        "{} in line {} is ambiguous and was read as two columns: if it is one number, add a "
        "header or set \"decimal\".",
        quote(example->cell(0)), example->line);
    return true;
  }
  problems.add(
      problem_in_line(example->line, "a header above the values",
                      quote(example->cell(0)) + ", which may be two columns or a number with a decimal comma"));
  return false;
}

/// 3: the same text; 2: but for case and punctuation; 1: but for a unit at the end; 0: another name.
int header_match(std::string_view header, std::string_view name) {
  if (header == name) return 3;
  std::vector<std::string> words = words_of_header(header);
  const std::vector<std::string> wanted = words_of_header(name);
  if (words.empty() || wanted.empty()) return 0;
  if (words == wanted || lower(header) == lower(name)) return 2;
  words.pop_back();
  return words == wanted && unit_of_header(header) && !unit_of_header(name) ? 1 : 0;
}

bool find_named_column(const std::vector<CsvRow>& rows, const std::string& name, TableLayout& layout,
                       Problems& problems) {
  const auto look_in = [&](std::size_t row) {
    std::vector<int> matches;
    for (const std::string_view cell : rows[row].cells) matches.push_back(header_match(cell, name));
    const auto best = std::max_element(matches.begin(), matches.end());
    if (*best == 0) return false;
    layout.header_row = row;
    layout.column = static_cast<std::size_t>(best - matches.begin());
    if (std::count(best, matches.end(), *best) > 1) layout.note = "Several columns have that name; the first was read.";
    return true;
  };
  const std::size_t guessed = layout.header_row.value_or(0);
  if (look_in(guessed)) return true;
  for (std::size_t row = 0; row < std::min(rows.size(), max_title_rows); ++row) {
    if (look_in(row)) return true;
  }
  const std::vector<std::string_view>& headers = rows[guessed].cells;
  problems.add({"column", "a column of the file (" + listed(headers) + ")", quote(name),
                suggest(name, {headers.begin(), headers.end()}).value_or("")});
  return false;
}

/// Where advice depends on it, a column wins over another that may hold durations only if it alone names the whole.
void level_doubtful_scores(const CsvRow& header, Measured wanted, std::map<std::size_t, int>& scores) {
  std::vector<std::size_t> possible, whole;
  for (const auto& [column, score] : scores) {
    if (!may_name_duration(header.cell(column))) continue;
    possible.push_back(column);
    if (names_whole_duration(header.cell(column), wanted)) whole.push_back(column);
  }
  // A column named only "time" beside a duration says when.
  if (possible.size() > 1 && std::any_of(whole.begin(), whole.end(),
                                         [&](std::size_t column) { return duration_score(header.cell(column)) == 2; }))
    std::erase_if(whole, [&](std::size_t column) { return lower(header.cell(column)) == "time"; });
  const bool is_clear = whole.size() == 1 && duration_score(header.cell(whole.front())) == 2;
  if (possible.size() > 1)
    for (const std::size_t column : is_clear ? whole : possible) scores[column] = 5;
}

bool find_start_and_end(const CsvRow& header, const std::vector<CsvRow>& rows, TableLayout& layout) {
  std::vector<std::size_t> starts, ends;
  for (std::size_t column = 0; column < header.cells.size(); ++column) {
    if (std::none_of(rows.begin(), rows.end(), [column](const CsvRow& row) { return is_moment(row.cell(column)); }))
      continue;
    if (names_start(header.cell(column))) starts.push_back(column);
    if (names_end(header.cell(column))) ends.push_back(column);
  }
  if (starts.size() != 1 || ends.size() != 1 || starts == ends) return false;
  layout.start_column = starts.front();
  layout.column = ends.front();
  return true;
}

bool find_duration_column(const std::vector<CsvRow>& rows, const MeasurementOptions& options, TableLayout& layout,
                          Problems& problems) {
  const CsvRow header = layout.header_row ? rows[*layout.header_row] : CsvRow{};
  std::map<std::size_t, int> scores;
  for (std::size_t column = 0; column < header.cells.size(); ++column) {
    if (duration_score(header.cell(column)) == 2) scores[column] = 1;  // even if unreadable, to report its cells
  }
  for (std::size_t row = layout.first_data_row(); row < rows.size(); ++row) {
    for (std::size_t column = 0; column < rows[row].cells.size(); ++column) {
      if (!is_numeric(rows[row].cell(column))) continue;
      if (column == 0 && options.prefers_first_column) return true;
      scores[column] = 2 * duration_score(header.cell(column));
    }
  }
  if (options.wanted != Measured::anything) level_doubtful_scores(header, options.wanted, scores);
  const bool is_for_advice = options.wanted != Measured::anything;
  const auto holds_durations = [&](const auto& score) {
    const std::string_view name = header.cell(score.first);
    return may_name_duration(name) && !names_start(name) && !names_end(name) &&
           (!is_for_advice || (duration_score(name) > 0 && names_whole_duration(name, options.wanted)));
  };
  if (std::none_of(scores.begin(), scores.end(), holds_durations) && find_start_and_end(header, rows, layout))
    return true;
  std::vector<std::string> candidates;
  int best = 0;
  for (const auto& [column, score] : scores) {
    if (score < best) continue;
    if (score > best) candidates.clear();
    best = score;
    layout.column = column;
    candidates.push_back(header.cell(column).empty() ? std::to_string(column + 1) : quote(header.cell(column)));
  }
  if (candidates.size() == 1 && options.wanted == Measured::job_durations && names_wait(header.cell(layout.column))) {
    problems.add({"column", "a column of job durations",
                  candidates.front() + ", which names a wait or a limit; to read it, name it", ""});
    return false;
  }
  if (candidates.size() == 1 || (candidates.empty() && header.cells.size() <= 1)) return true;
  problems.add({"column", "one column of durations",
                candidates.empty() ? "none among " + listed(header.cells)
                                   : "several candidates (" + list_of(candidates) + "); name the column",
                ""});
  return false;
}

}  // namespace

std::optional<TableLayout> find_layout(std::string_view text, const MeasurementOptions& options, Problems& problems) {
  TableLayout layout{.separator = guess_separator(text)};
  if (layout.separator == ',' && !resolve_commas(text, options, layout, problems)) return std::nullopt;
  const CsvRows table(text, layout.separator, inspected_rows);
  const std::vector<CsvRow>& rows = table.rows();
  if (rows.empty()) return layout;
  layout.header_row = guess_header(rows);
  if (options.column_number > 0) {
    layout.column = options.column_number - 1;
  } else if (options.column.empty() ? !find_duration_column(rows, options, layout, problems)
                                    : !find_named_column(rows, options.column, layout, problems)) {
    return std::nullopt;
  }
  if (TableLayout both = layout; !options.column.empty() && layout.header_row &&
                                 find_start_and_end(rows[*layout.header_row], rows, both) &&
                                 both.column == layout.column)
    return both;
  // A header may have numbers in other columns, or be a duration itself, such as "5m" above plain numbers.
  if (!layout.header_row && layout.column < rows[0].width) {
    const auto is_plain = [&](const CsvRow& row) { return consists_of(row.cell(layout.column), "0123456789.,eE+- '"); };
    if (!is_numeric(rows[0].cell(layout.column)) ||
        (rows.size() > 1 && !is_plain(rows[0]) && std::all_of(rows.begin() + 1, rows.end(), is_plain))) {
      layout.header_row = 0;
    }
  }
  return layout;
}

}  // namespace lockstep::measuring
