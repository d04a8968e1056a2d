#include "lab/sweep/experiment/doubts.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "lab/input/units.hpp"
#include "lab/sweep/engine/answer.hpp"
#include "lab/sweep/experiment/caveats.hpp"
#include "lab/sweep/experiment/measures.hpp"

namespace lockstep::experiment {

std::size_t answered_check(const SweepReport& report) {
  const bool has_jobs = std::all_of(report.figures.begin(), report.figures.end(),
                                    [](const PointFigures& point) { return point.jobs > 0; });
  return has_jobs && report.plan.hit == any_check && !report.plan.rules.claim
             ? static_cast<std::size_t>(Check::ran_twice)
             : subject_of(report);
}

bool is_exercised(const SweepReport& report, std::size_t point, std::size_t hit) {
  return why_not_exercised(report, point, hit).empty();
}

Decision decision_at(const SweepReport& report, std::size_t point) {
  return is_exercised(report, point, report.plan.hit) ? report.figures[point].answer() : Decision::undecided;
}

Doubts::Doubts(const SweepReport& report) : report_(report) {
  for (const PointFigures& point : report.figures) longer_ns_ = std::max(longer_ns_, point.after_end.length_ns);
  for (const std::vector<analysis::Caveat>& caveats : caveats_by_point(report)) {
    std::vector<std::string>& texts = unfired_.emplace_back();
    for (const analysis::Caveat& one : caveats)
      if ((one.kind == CaveatKind::unfired_fault || one.kind == CaveatKind::late_fault) && one.voids_pass &&
          !one.is_intended)
        texts.push_back(one.text);
  }
}

/// A few missed violations beside many that were counted leave the share within its interval.
bool Doubts::misses_violations(std::size_t point, std::size_t hit) const {
  if (!ends_too_soon(report_, point, hit)) return false;
  const PointFigures& figures = report_.figures[point];
  const CheckFigures& check = figures.checks[hit];
  const std::uint64_t at_most =
      check.runs + figures.after_end.of(hit) + (hit == data_check ? figures.after_end.unfinished : 0);
  return check.runs == 0 || static_cast<double>(at_most) / static_cast<double>(figures.runs) >
                                check.per_run.value_or(Estimate{}).interval.high;
}

/// A fault that did not fire explains why there is no violation at all, or fewer than where it did.
bool Doubts::lacks_fault(std::size_t point, std::size_t hit) const {
  if (unfired_[point].empty()) return false;
  const auto share = [&](std::size_t i) { return report_.figures[i].checks[hit].per_run.value_or(Estimate{}).value; };
  for (std::size_t other = 0; other < unfired_.size(); ++other)
    if (share(other) > share(point) && unfired_[other] != unfired_[point]) return true;
  return !report_.seen(hit);
}

Doubt Doubts::at(std::size_t point, std::size_t hit) const {
  if (misses_violations(point, hit)) return Doubt::ends_too_soon;
  if (lacks_fault(point, hit)) return Doubt::unfired_fault;
  return is_exercised(report_, point, hit) ? Doubt::none : Doubt::not_exercised;
}

std::vector<std::size_t> Doubts::trusted(std::size_t hit) const {
  std::vector<std::size_t> points;
  for (std::size_t point = 0; point < report_.points.size(); ++point)
    if (at(point, hit) == Doubt::none) points.push_back(point);
  return points;
}

std::string Doubts::reason(Doubt doubt, std::size_t point, std::size_t hit) const {
  if (doubt == Doubt::unfired_fault) return unfired_[point].front();
  if (doubt == Doubt::not_exercised)
    return fmt::format("{}, so the runs did not exercise {}", why_not_exercised(report_, point, hit),
                       hit == any_check ? "mutual exclusion" : "the check \"" + hit_title(hit) + '"');
  if (longer_ns_ == 0) return "the runs end long before an expired holder finishes";
  return "the runs end before a holder has finished, and miss violations that a duration of " +
         format_duration(Duration(static_cast<std::int64_t>(longer_ns_))) + " shows";
}

std::string Doubts::opening(std::size_t hit, const Where& where, std::optional<std::size_t> only) const {
  std::vector<std::string> sentences;
  const auto add = [&](std::string_view topic, Doubt doubt, std::size_t check) {
    std::map<std::string, std::vector<std::size_t>> by_reason;
    for (std::size_t point = only.value_or(0); point < (only ? *only + 1 : report_.points.size()); ++point)
      if (at(point, check) == doubt) by_reason[reason(doubt, point, check)].push_back(point);
    for (const auto& [why, points] : by_reason) {
      const std::string place = where(points);
      sentences.push_back(fmt::format("No verdict{}{}{}: {}.", topic, place.empty() ? "" : " ", place, why));
    }
  };
  for (const Doubt doubt : {Doubt::ends_too_soon, Doubt::unfired_fault, Doubt::not_exercised}) add("", doubt, hit);
  // An answer that was free to choose its check, and is about another, implies that the data is intact.
  if (sentences.empty() && report_.plan.hit == any_check) add(" on the data", Doubt::ends_too_soon, data_check);
  return fmt::format("{}", fmt::join(sentences, " "));
}

}  // namespace lockstep::experiment
