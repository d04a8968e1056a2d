#include "lab/teach/grade/gradebook.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/string/replace.hpp>

#include "lab/report/junit_writer.hpp"
#include "lab/report/table.hpp"
#include "lab/scenario/program_name.hpp"
#include "lab/scenario/variation.hpp"
#include "sim/kernel/utf8.hpp"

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
  constexpr std::size_t columns_max = 2500;
  std::string valid = utf8::repaired(text);
  for (const char* noncharacter : {"\xEF\xBF\xBE", "\xEF\xBF\xBF"}) boost::replace_all(valid, noncharacter, "?");
  return shortened(plain(valid), columns_max);
}

/// A spreadsheet would compute "=1+1", and take "007" for a number and "3-4" for a date.
std::string text_cell(const std::string& text) {
  const std::string cell = boost::replace_all_copy(printable(text), "\"", "\"\"");
  const bool is_converted = cell.find_first_of("=+-@ .($0123456789") == 0;
  return (is_converted ? "\"'" : "\"") + cell + '"';
}

std::string noted_reason(const GradebookRow& row) {
  return row.note + (row.note.empty() || row.grade.reason.empty() ? "" : "; ") + row.grade.reason;
}

junit::Case junit_case(const GradebookRow& row) {
  using Outcome = junit::Case::Outcome;
  const GradeResult result = row.grade.result;
  return {
      printable(row.file.student),
      result == GradeResult::pass   ? Outcome::pass
      : result == GradeResult::fail ? Outcome::failure
                                    : Outcome::error,
      printable(noted_reason(row)),
      row.counterexample_file.empty() ? "" : program_name() + " run " + shell_word(printable(row.counterexample_file)),
      std::string(word_of(result))};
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
                       std::to_string(row.grade.runs), printable(noted_reason(row))}) +
            '\n';
  return text;
}

std::string gradebook_in_words(const Exercise& exercise, const std::vector<GradebookRow>& rows) {
  std::string text = plain(exercise.scenario.title) + '\n';
  for (const std::string& sentence : goal_sentences(exercise)) text += "- " + plain(sentence) + '\n';
  for (const GradebookRow& row : rows)
    text +=
        fmt::format("\n{}{}: {}.{}{}\n", printable(row.file.student), row.note.empty() ? "" : " (" + row.note + ")",
                    word_of(row.grade.result), row.grade.sentence.empty() ? "" : " ", printable(row.grade.sentence));
  return text;
}

std::string gradebook_csv(const std::vector<GradebookRow>& rows) {
  // Without the byte order mark, Excel garbles names with accents.
  std::string text = "\xEF\xBB\xBFstudent,grade,points,runs,reason,file,counterexample\r\n";
  for (const GradebookRow& row : rows)
    text += fmt::format("{},{},{},{},{},{},{}\r\n", text_cell(row.file.student), word_of(row.grade.result),
                        row.grade.result == GradeResult::pass ? 1 : 0, row.grade.runs, text_cell(noted_reason(row)),
                        text_cell(row.file.path), text_cell(row.counterexample_file));
  return text;
}

std::string gradebook_junit(const Exercise& exercise, const std::vector<GradebookRow>& rows) {
  junit::Suite suite{.name = printable(exercise.scenario.title)};
  for (const GradebookRow& row : rows) suite.cases.push_back(junit_case(row));
  return junit::xml_of("lockstep", {suite});
}

}  // namespace lockstep::grading
