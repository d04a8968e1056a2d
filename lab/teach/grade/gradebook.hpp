// Grades for people, for spreadsheets and for CI. Names and reasons come from students, and stay text in each.
#pragma once

#include <string>
#include <vector>

#include "lab/teach/grade/grade.hpp"

namespace lockstep::grading {

struct GradebookRow {
  SubmissionFile file;
  Grade grade;
  std::string counterexample_file;  ///< empty: none was saved
  std::string note{};               ///< which of the student's attempts was graded; it precedes the reason
};

/// The rules, a row per student, and the totals.
std::string gradebook_table(const Exercise& exercise, const std::vector<GradebookRow>& rows);
/// The same in the words that a student sees: all that is graded, then a paragraph per student.
std::string gradebook_in_words(const Exercise& exercise, const std::vector<GradebookRow>& rows);
std::string gradebook_csv(const std::vector<GradebookRow>& rows);
std::string gradebook_junit(const Exercise& exercise, const std::vector<GradebookRow>& rows);

}  // namespace lockstep::grading
