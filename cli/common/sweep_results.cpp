#include "cli/common/sweep_results.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ostream>

#include "lab/report/caveat_lines.hpp"
#include "lab/report/output.hpp"
#include "lab/report/table.hpp"
#include "lab/report/test_cases.hpp"
#include "lab/report/text_page.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/sweep/experiment/results.hpp"

namespace lockstep {

void SweepResults::add(SweepReport& report) {
  report.rules = {.is_strict = output_.strict, .is_in_suite = is_folder_ || !output_.junit.empty()};
  Row& row = rows_.emplace_back(
      Row{.file = report.plan.file, .verdict = experiment::test_verdict(report), .command = command_of(report.plan)});
  row.answer = report.incomplete.empty() ? "" : report.incomplete + ' ';
  if (report.plan.is_experiment())
    row.answer += experiment::answer_about(report, experiment::chosen_measures(report).front()) + ' ' +
                  (row.verdict.expects_nothing ? "The experiment expects nothing."
                                               : experiment::summary_of(experiment::judge(report)));
}

void SweepResults::note_interruption() {
  rows_.back().verdict.cases.push_back(
      {.name = "all runs finish", .status = analysis::TestCase::Status::not_tested, .message = "interrupted"});
}

void SweepResults::add_error(const std::string& file, const std::string& problems) {
  rows_.push_back({.file = file,
                   .verdict = {.result = analysis::TestResult::not_tested},
                   .answer = "The file cannot be run.",
                   .problems = problems});
}

std::string SweepResults::table(const Console& console, std::size_t other_files) const {
  constexpr std::size_t name_max = 30;
  std::size_t width = 0, passed = 0, doubtful = 0, untested = 0;
  for (const Row& row : rows_) {
    const bool has_held = row.verdict.result == analysis::TestResult::held;
    width = std::max(width, std::min(name_max, columns_of(stem_of(row.file))));
    passed += has_held ? 1 : 0;
    doubtful += has_held && row.verdict.has(analysis::TestCase::Status::note) ? 1U : 0U;
    untested += row.verdict.result == analysis::TestResult::not_tested ? 1U : 0U;
  }
  TextPage page(console, page_width_of(console));
  page.heading(fmt::format("{} of {} experiments as expected{}{}", passed, rows_.size(),
                           doubtful > 0 ? fmt::format(", {} with a caveat", doubtful) : "",
                           untested > 0 ? fmt::format(", {} not tested", untested) : ""));
  for (const Row& row : rows_)
    page.hanging(padded(word_for(row.verdict), 10) + padded(shortened(plain(stem_of(row.file)), name_max), width + 2),
                 row.answer);
  if (const std::string lines = findings(analysis::TestCase::Status::note); !lines.empty()) page.append('\n' + lines);
  if (other_files > 0) page.raw(fmt::format("\nFiles without an experiment, which were not run: {}.", other_files));
  return page.take();
}

std::string SweepResults::closing() const {
  const std::string lines = output_.json ? "" : findings(analysis::TestCase::Status::not_tested);
  return output_.quiet ? lines : output_.strict && !lines.empty() ? "\nFAILED under --strict:\n" + lines : "";
}

std::string SweepResults::findings(analysis::TestCase::Status least) const {
  std::string lines;
  bool can_declare = false;
  for (const Row& row : rows_)
    for (const analysis::TestCase& one : row.verdict.cases) {
      if (one.status < least) continue;
      lines += plain(row.file + (one.status == analysis::TestCase::Status::not_tested ? ": not tested: " : ": ") +
                     one.line()) +
               '\n';
      if (!one.command.empty()) lines += "  " + plain(one.command) + '\n';
      can_declare |= !one.declarations.empty();
    }
  return can_declare ? lines + std::string(how_to_declare) + '\n' : lines;
}

ExitStatus SweepResults::finish(const Console& console) const {
  std::vector<junit::Suite> suites;
  analysis::TestResult worst = analysis::TestResult::held;
  bool has_error = false;
  for (const Row& row : rows_) {
    worst = std::max(worst, row.verdict.result);
    has_error |= !row.problems.empty();
    std::vector<junit::Case> cases;
    if (row.problems.empty())
      cases = junit_cases(row.verdict, row.command);
    else
      cases.push_back({"is valid", junit::Case::Outcome::error, "the file cannot be run", row.problems, "input"});
    suites.push_back({stem_of(row.file), std::move(cases), row.file});
  }
  if (!output_.junit.empty())
    if (const std::optional<std::string> wrong =
            write_output(output_.junit, FileKind::junit, junit::xml_of("lockstep", suites))) {
      console.err << "lockstep: " << *wrong << "\n";
      return bad_input;
    }
  return has_error ? bad_input : status_of(worst);
}

}  // namespace lockstep
