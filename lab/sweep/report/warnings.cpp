#include "lab/sweep/report/warnings.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/scenario/format/vocabulary.hpp"
#include "lab/scenario/format/warnings.hpp"
#include "lab/sweep/engine/answer.hpp"
#include "lab/sweep/engine/place_words.hpp"
#include "lab/sweep/experiment/caveats.hpp"
#include "lab/sweep/experiment/doubts.hpp"
#include "lab/sweep/experiment/results.hpp"

namespace lockstep {
namespace {

std::string_view kind_of(const FaultSpec& fault) {
  for (const FaultWord& word : fault_words())
    if (word.kind == fault.kind) return word.name;
  return "fault";
}

/// What can be said before anything has run.
std::vector<std::string> warnings_before_runs(const Scenario& scenario) {
  std::vector<std::string> warnings = warnings_of(scenario);
  for (const FaultSpec& fault : scenario.faults)
    if (fault.every && fault.processes.size() > 1)
      warnings.push_back(fmt::format(
          "The fault \"{}\" is shared by {} processes and affects one at a time, so each sees 1/{} of the stated frequency.",
          kind_of(fault), fault.processes.size(), fault.processes.size()));
  return warnings;
}

/// When `wanted` is the share of the time in which somebody waited for the lock; empty when that is no reason to warn.
std::string warning_about_full_lock(double wanted, double grants_per_run) {
  // In a story of a few grants somebody may well wait from beginning to end.
  constexpr double always = 0.95, many = 10;
  if (wanted < always || grants_per_run < many) return "";
  return fmt::format(
      "The lock is saturated: it had waiters {} of the time. Under this much contention, the numbers describe a queue "
      "that never drains, not a system with spare capacity.",
      percent(wanted));
}

}  // namespace

std::string answer_of(const SweepReport& report) {
  const experiment::Doubts doubts(report);
  const std::size_t subject = experiment::answered_check(report);
  const std::string opening = doubts.opening(subject, [&report](const std::vector<std::size_t>& points) {
    return points.size() == report.points.size() ? "" : experiment::where(report, points);
  });
  const std::string findings = findings_of(report, doubts.trusted(subject));
  return opening + (opening.empty() || findings.empty() ? "" : " ") + findings;
}

std::string after_verdict(const SweepReport& report, const std::string& answer) {
  const analysis::TestVerdict verdict = experiment::test_verdict(report);
  for (const analysis::TestCase& one : verdict.cases)
    if (one.is_refuted && !(report.plan.rules.claim && verdict.cases.size() == 1)) return fmt::format("FAILED: {}. {}", one.message, answer);
  return verdict.result == analysis::TestResult::not_tested ? verdict.opening() + ' ' + answer : answer;
}

std::vector<std::string> warnings_about(const SweepReport& report) {
  std::vector<std::string> warnings;
  const auto add = [&](std::string warning) {
    if (!warning.empty() && std::find(warnings.begin(), warnings.end(), warning) == warnings.end())
      warnings.push_back(std::move(warning));
  };
  add(report.provenance);
  for (const JudgedExpectation& one : report.own_run)
    if (one.outcome == JudgedExpectation::Outcome::left_out && report.provenance.empty())
      add(fmt::format("Left out: {}, since {}.", one.text, one.found));
  constexpr std::size_t warnings_max = 4;
  for (const SweepPoint& point : report.points)
    for (std::string& warning : warnings_before_runs(point.scenario))
      if (report.settings_are_known && warnings.size() < warnings_max) add(std::move(warning));

  for (const SweepPoint& point : report.points)
    for (const std::string& pointer : point.not_applying)
      add(fmt::format("\"{}\" does not apply to {}.", words_of_place(pointer, report.plan.scenario), point.scenario.algorithm.name));
  for (analysis::Caveat& caveat : experiment::caveats_of(report))
    if (caveat.kind != CaveatKind::ineffective_setting) add(std::move(caveat.text));  // those are said above and below
  for (const auto& figures : report.figures) add(analysis::note_on_equal_tokens(figures.observed));

  std::size_t full = 0;
  std::string fullest;
  double most = 0;
  for (const PointFigures& point : report.figures) {
    const double grants = point.runs == 0 ? 0 : static_cast<double>(point.acquisitions) / static_cast<double>(point.runs);
    const std::string warning = warning_about_full_lock(point.wanted, grants);
    if (warning.empty()) continue;
    ++full;
    if (point.wanted > most) fullest = warning;
    most = std::max(most, point.wanted);
  }
  if (full > 0 && full < report.figures.size()) fullest += fmt::format(" This applies at {} of {} settings.", full, report.figures.size());
  add(fullest);

  if (std::all_of(report.figures.begin(), report.figures.end(), [](const PointFigures& point) { return point.all_alike; }))
    add(fmt::format("The outcome does not depend on the seed: {}, so one run is enough.",
                    report.figures.size() == 1 ? "all runs gave the same result" : "at each setting all runs gave "
                                                                                "the same result"));

  const std::vector<std::string> titles = titles_of(report.plan);
  for (std::size_t i = 0; i < titles.size() && report.incomplete.empty(); ++i)
    if (experiment::is_unaffected_by(report, i, false).front())
      add(fmt::format("\"{}\" changes nothing here: all its values give the same results.", titles[i]));
  return warnings;
}

}  // namespace lockstep
