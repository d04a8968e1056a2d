// Expectations that pin what an experiment has shown, so that its file fails once a fix is removed.
#include <fmt/format.h>

#include <algorithm>

#include "lab/sweep/experiment/expectations.hpp"
#include "lab/sweep/experiment/measures.hpp"

namespace lockstep::experiment {
namespace {

/// Selects the point among those of its variant.
Json selection_of(const SweepReport& report, std::size_t point) {
  Json at = Json::object();
  for (std::size_t i = 0; i < report.plan.vary.size(); ++i)
    if (report.points[point].has_parameter(i))
      at[report.plan.vary[i].pointer] = Json::array({report.points[point].values[i]});
  return at;
}

/// The lowest round bound that this point's runs establish, if another variant exceeds it there. Otherwise empty.
std::string bound_below_others(const SweepReport& report, std::size_t point, std::size_t hit) {
  double worst = 0;
  for (std::size_t other = 0; other < report.points.size(); ++other)
    if (report.points[other].indices == report.points[point].indices)
      worst = std::max(worst, report.figures[other].checks[hit].per_run.value_or(Estimate{}).value);
  const PointFigures& figures = report.figures[point];
  for (const double bound : {0.1, 0.2, 0.5, 1.0, 2.0, 3.0, 5.0, 7.0, 10.0, 15.0, 20.0, 30.0, 40.0, 50.0, 70.0, 90.0})
    if (bound / 100 < worst &&
        decide({.bound = bound / 100, .text = ""}, figures.checks[hit].runs, figures.runs) == Decision::yes)
      return fmt::format("< {:g}%", bound);
  return "";
}

/// Joins it to the last one if they differ only in the value of the last parameter.
void append_expectation(Json& list, const Json& next) {
  const std::string last = (--next.at("at").end()).key();
  Json alike = list.back();
  if (alike.contains("at")) alike["at"][last] = next["at"][last];
  if (alike == next)
    list.back()["at"][last].push_back(next["at"][last][0]);
  else
    list.push_back(next);
}

}  // namespace

Json observed_expectations(const SweepReport& report, const std::string& variant) {
  Json list = Json::array({Json::object()});  // the first is about all points
  for (const Measure& measure : chosen_measures(report)) {
    std::vector<std::size_t> exercised;
    bool is_violated = false, is_all = true;
    for (std::size_t i = 0; i < report.points.size() && measure.is_check; ++i) {
      if (report.points[i].variant != variant) continue;
      is_violated |= report.figures[i].checks[measure.index].runs > 0;
      if (why_not_exercised(report, i, measure.index).empty() && !ends_too_soon(report, i, measure.index))
        exercised.push_back(i);
      else
        is_all = false;
    }
    if (is_violated) {
      list[0]["sometimes"].push_back(measure.name);
    } else if (is_all && measure.is_check) {
      list[0]["never"].push_back(measure.name);
      continue;
    }
    for (const std::size_t point : exercised) {
      Json one = {{"at", selection_of(report, point)}};
      Json& owner = one["at"].empty() ? list[0] : one;
      if (report.figures[point].checks[measure.index].runs == 0)
        owner["never"].push_back(measure.name);
      else if (const std::string bound = bound_below_others(report, point, measure.index); !bound.empty())
        owner["probability"][measure.name] = bound;
      if (one.size() > 1) append_expectation(list, one);
    }
  }
  if (list[0].empty()) list.erase(0);
  return list.size() == 1 ? list[0] : list;
}

}  // namespace lockstep::experiment
