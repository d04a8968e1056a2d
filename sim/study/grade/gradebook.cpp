#include "sim/study/grade/gradebook.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/string/replace.hpp>

#include "sim/report/table.hpp"
#include "sim/study/chart_text.hpp"
#include "sim/study/variation.hpp"

namespace lockstep::grading {
namespace {

using GradeResult = Grade::Result;

std::string_view word_of(GradeResult result) {
  constexpr std::array<std::string_view, 4> words = {"pass", "fail", "error", "defect"};
  return words.at(static_cast<std::size_t>(result));
}

std::size_t count_of(const std::vector<GradebookRow>& rows, GradeResult result) {
  return static_cast<std::size_t>(std::count_if(
      rows.begin(), rows.end(), [result](const GradebookRow& row) { return row.grade.result == result; }));
}

/// One line of valid UTF-8, of characters that XML allows.
std::string printable(const std::string& text) {
  constexpr std::size_t columns_max = 500;
  std::string valid = Json::parse(compact_text(text)).get<std::string>();
  for (const char* noncharacter : {"\xEF\xBF\xBE", "\xEF\xBF\xBF"}) boost::replace_all(valid, noncharacter, "?");
  return shortened(plain(valid), columns_max);
}

/// A spreadsheet would compute "=1+1", and take "007" for a number and "3-4" for a date.
std::string text_cell(const std::string& text) {
  const std::string cell = boost::replace_all_copy(printable(text), "\"", "\"\"");
  const bool is_converted = cell.find_first_of("=+-@ .($0123456789") == 0;
  return (is_converted ? "\"'" : "\"") + cell + '"';
}

std::string junit_case(const GradebookRow& row, const std::string& suite) {
  const std::string opening = fmt::format(R"(    <testcase name="{}" classname="{}" time="0.000")",
                                          escaped(printable(row.file.student)), suite);
  if (row.grade.result == GradeResult::pass) return opening + "/>\n";
  const std::string replay =
      row.counterexample_file.empty() ? "" : "./lockstep run " + shell_word(printable(row.counterexample_file));
  return fmt::format("{0}>\n      <{1} type=\"{2}\" message=\"{3}\">{4}</{1}>\n    </testcase>\n", opening,
                     row.grade.result == GradeResult::fail ? "failure" : "error", word_of(row.grade.result),
                     escaped(printable(row.grade.reason)), escaped(replay));
}

}  // namespace

std::string gradebook_table(const Exercise& exercise, const std::vector<GradebookRow>& rows) {
  constexpr std::size_t page_columns = 80;
  std::size_t width = 0;
  for (const GradebookRow& row : rows) width = std::max(width, columns_of(printable(row.file.student)));
  const Table table({{"student", width}, {"grade", 6}, {"runs", 7, Align::right}, {"reason"}});
  std::string text = fmt::format("{} of {} passed: {}\n", count_of(rows, GradeResult::pass), rows.size(),
                                 plain(exercise.scenario.title));
  for (const std::string& line : wrapped(plain(rules_text(exercise)), page_columns)) text += line + '\n';
  text += '\n' + table.heading() + '\n';
  for (const GradebookRow& row : rows)
    text += table.row({printable(row.file.student), std::string(word_of(row.grade.result)),
                       std::to_string(row.grade.runs), printable(row.grade.reason)}) +
            '\n';
  return text;
}

std::string gradebook_csv(const std::vector<GradebookRow>& rows) {
  // Without the byte order mark, Excel garbles names with accents.
  std::string text = "\xEF\xBB\xBFstudent,grade,points,runs,reason,file,counterexample\r\n";
  for (const GradebookRow& row : rows)
    text += fmt::format("{},{},{},{},{},{},{}\r\n", text_cell(row.file.student), word_of(row.grade.result),
                        row.grade.result == GradeResult::pass ? 1 : 0, row.grade.runs, text_cell(row.grade.reason),
                        text_cell(row.file.path), text_cell(row.counterexample_file));
  return text;
}

std::string gradebook_junit(const Exercise& exercise, const std::vector<GradebookRow>& rows) {
  const std::string suite = escaped(printable(exercise.scenario.title));
  std::string cases;
  for (const GradebookRow& row : rows) cases += junit_case(row, suite);
  return fmt::format(
      "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"lockstep\" {0} time=\"0.000\">\n"
      "  <testsuite name=\"{1}\" {0} skipped=\"0\" time=\"0.000\">\n{2}  </testsuite>\n</testsuites>\n",
      fmt::format(R"(tests="{}" failures="{}" errors="{}")", rows.size(), count_of(rows, GradeResult::fail),
                  count_of(rows, GradeResult::error) + count_of(rows, GradeResult::defect)),
      suite, cases);
}

}  // namespace lockstep::grading
