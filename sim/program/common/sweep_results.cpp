#include "sim/program/common/sweep_results.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ostream>

#include "sim/analysis/caveats.hpp"
#include "sim/report/output.hpp"
#include "sim/report/table.hpp"
#include "sim/report/text_page.hpp"
#include "sim/scenario/format/reader.hpp"
#include "sim/sweep/engine/answer.hpp"
#include "sim/sweep/experiment/results.hpp"

namespace lockstep {
namespace {

using CaseOutcome = junit::Case::Outcome;

bool has_outcome(const junit::Suite& suite, CaseOutcome outcome) {
  return std::any_of(suite.cases.begin(), suite.cases.end(), [&](const auto& each) { return each.outcome == outcome; });
}

}  // namespace

void SweepResults::add(const SweepReport& report) {
  junit::Suite suite{.name = stem_of(report.plan.file), .file = report.plan.file};
  if (report.plan.rules.claim)
    suite.cases.push_back({hit_name(report.plan.hit) + ' ' + report.plan.rules.claim->text,
                           status_of(report) == as_expected ? CaseOutcome::pass : CaseOutcome::failure,
                           answer_of(report), "", "expectation"});
  const std::vector<experiment::Judged> judged = experiment::judge(report);
  for (const experiment::Judged& one : judged) {
    const CaseOutcome outcome = one.fails(output_.strict) ? CaseOutcome::failure
                                : !one.fails(true)        ? CaseOutcome::pass
                                                          : CaseOutcome::skipped;
    suite.cases.push_back(
        {one.text, outcome, fmt::format("{}: {}", name_of(one.outcome), one.found), one.command, "expectation"});
  }
  std::size_t caveats = 0;
  for (const analysis::Caveat& caveat : experiment::caveats_of(report))
    suite.cases.push_back(
        {fmt::format("caveat {}", ++caveats), output_.strict ? CaseOutcome::failure : CaseOutcome::skipped, caveat.text,
         R"(If it is intended, add to the file's top level: "expect": {"caveats": [)" + declarations_of(caveat) + "]}",
         "caveat"});
  if (judged.empty() && !report.plan.rules.claim)
    suite.cases.push_back({"expectations", output_.strict ? CaseOutcome::failure : CaseOutcome::skipped,
                           R"(none was checked: a sweep checks only an "expect" inside of "experiment")", "",
                           "caveat"});
  suites_.push_back(std::move(suite));
  std::string& answer = answers_.emplace_back(report.incomplete.empty() ? "" : report.incomplete + ' ');
  if (report.plan.is_experiment())
    answer += experiment::answer_about(report, experiment::chosen_measures(report).front()) + ' ' +
              (judged.empty() ? "The experiment expects nothing." : experiment::summary_of(judged));
}

void SweepResults::add_error(const std::string& file, const std::string& problems) {
  suites_.push_back(
      {stem_of(file), {{"is valid", CaseOutcome::error, "the file cannot be run", problems, "input"}}, file});
  answers_.emplace_back("The file cannot be run.");
}

std::string SweepResults::table(const Console& console, std::size_t other_files) const {
  constexpr std::size_t name_max = 30;
  std::size_t width = 0, passed = 0, doubtful = 0;
  std::vector<std::string> results;
  for (const junit::Suite& suite : suites_) {
    const bool fails = has_outcome(suite, CaseOutcome::error) || has_outcome(suite, CaseOutcome::failure);
    const bool has_caveat = !fails && has_outcome(suite, CaseOutcome::skipped);
    results.emplace_back(fails ? "FAILED" : has_caveat ? "caveat" : "ok");
    width = std::max(width, std::min(name_max, columns_of(suite.name)));
    passed += fails ? 0 : 1;
    doubtful += has_caveat ? 1 : 0;
  }
  TextPage page(console, page_width_of(console));
  page.heading(fmt::format("{} of {} experiments as expected{}", passed, suites_.size(),
                           doubtful > 0 ? fmt::format(", {} with a caveat", doubtful) : ""));
  for (std::size_t i = 0; i < suites_.size(); ++i)
    page.hanging(padded(results[i], 8) + padded(shortened(plain(suites_[i].name), name_max), width + 2), answers_[i]);
  if (const std::string lines = findings(); !lines.empty()) page.append('\n' + lines);
  if (other_files > 0) page.raw(fmt::format("\nFiles without an experiment, which were not run: {}.", other_files));
  return page.take();
}

std::string SweepResults::closing(bool is_experiment) const {
  const bool fails = std::any_of(suites_.begin(), suites_.end(),
                                 [](const junit::Suite& suite) { return has_outcome(suite, CaseOutcome::failure); });
  if (!fails || output_.json) return "";
  if (output_.quiet) return is_experiment || output_.strict ? findings() : "";
  return output_.strict ? "\nFAILED under --strict:\n" + findings() : "";
}

std::string SweepResults::findings() const {
  std::string lines;
  for (const junit::Suite& suite : suites_)
    for (const junit::Case& one : suite.cases) {
      if (one.outcome == CaseOutcome::pass || one.outcome == CaseOutcome::error) continue;
      lines += plain(fmt::format("{}: {}: {}", suite.file, one.name, one.message)) + '\n';
      if (!one.body.empty()) lines += "  " + plain(one.body) + '\n';
    }
  return lines;
}

ExitStatus SweepResults::finish(const Console& console) const {
  if (!output_.junit.empty())
    if (const std::optional<std::string> wrong =
            write_output(output_.junit, FileKind::junit, junit::xml_of("lockstep", suites_))) {
      console.err << "lockstep: " << *wrong << "\n";
      return bad_input;
    }
  const auto has = [this](CaseOutcome outcome) {
    return std::any_of(suites_.begin(), suites_.end(),
                       [outcome](const junit::Suite& suite) { return has_outcome(suite, outcome); });
  };
  return has(CaseOutcome::error) ? bad_input : has(CaseOutcome::failure) ? expectation_failed : as_expected;
}

}  // namespace lockstep
