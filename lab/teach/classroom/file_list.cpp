#include "lab/teach/classroom/file_list.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "lab/report/table.hpp"

namespace lockstep::grading {
namespace {

template <class Names>
std::string line_of(std::string_view label, const Names& names) {
  return names.empty() ? "" : fmt::format("{}: {}\n", label, plain(fmt::format("{}", fmt::join(names, ", "))));
}

std::string files_of(const HandIn& one) {
  if (one.not_graded.empty() && one.earlier.empty()) return "";
  std::string text = plain(one.student) + '\n';
  if (!one.graded.empty()) text += "  graded: " + plain(one.graded) + '\n';
  text += line_of("  not graded", one.not_graded) + line_of("  earlier attempts", one.earlier);
  if (one.is_presumed)
    text += "  This archive has one answer, so it counts as one student's. If it is a class's, grade it unpacked.\n";
  return text;
}

}  // namespace

std::string file_list(const Roster& roster) {
  std::string text;
  for (const HandIn& one : roster.students) text += files_of(one);
  if (!text.empty()) text.insert(0, "\nStudents with files that were not graded:\n");
  text += line_of("\nNot graded, since they belong to no student", roster.ignored);
  text += line_of("\nNot graded, since they are hidden", roster.hidden);
  if (!roster.guessed_name.empty())
    text += fmt::format(
        "\nSome names are in an unknown encoding, and were read as CP437: {}\n"
        "If they are garbled, name theirs with --zip-encoding, such as CP850, CP866, CP932 or GBK.\n",
        plain(roster.guessed_name));
  return text;
}

}  // namespace lockstep::grading
