#include "lab/sweep/experiment/results.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "lab/report/chart_scale.hpp"
#include "lab/report/table.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/sweep/engine/answer.hpp"
#include "lab/sweep/engine/assumptions.hpp"
#include "lab/sweep/engine/place_words.hpp"
#include "lab/sweep/experiment/doubts.hpp"
#include "lab/sweep/experiment/leads.hpp"

namespace lockstep::experiment {
namespace {

using Points = std::vector<std::size_t>;

/// "TTL 20s and above" or "lock setnx", if that selects exactly `chosen` of `all`; otherwise empty.
std::string condition_for(const SweepReport& report, const Points& chosen, const Points& all) {
  for (std::size_t i = 0; i < report.plan.vary.size(); ++i) {
    std::set<Json> inside, outside;
    for (const std::size_t point : all)
      (std::binary_search(chosen.begin(), chosen.end(), point) ? inside : outside)
          .insert(report.points[point].values[i]);
    if (std::any_of(inside.begin(), inside.end(),
                    [&](const Json& value) { return value.is_null() || outside.contains(value); }))
      continue;
    const std::string title = titles_of(report.plan)[i] + ' ';
    if (inside.size() == 1) return title + value_label(*inside.begin());
    const auto is_number = [](const Json& value) { return number_of(value).has_value(); };
    if (!std::all_of(inside.begin(), inside.end(), is_number) ||
        !std::all_of(outside.begin(), outside.end(), is_number))
      continue;
    const auto [low, high] = std::minmax_element(
        inside.begin(), inside.end(), [&](const auto& a, const auto& b) { return number_of(a) < number_of(b); });
    const auto [other_low, other_high] = std::minmax_element(
        outside.begin(), outside.end(), [&](const auto& a, const auto& b) { return number_of(a) < number_of(b); });
    if (number_of(*other_high) < number_of(*low)) return title + value_label(*low) + " and above";
    if (number_of(*other_low) > number_of(*high)) return title + value_label(*high) + " and below";
  }
  return "";
}

/// "21 % to 23 % of runs with Redlock".
std::string range_words(const SweepReport& report, const Measure& measure, const std::vector<chart::Cell>& cells,
                        bool names_them) {
  Points points;
  for (const chart::Cell& cell : cells) points.push_back(cell.point);
  std::sort(points.begin(), points.end());
  const std::string &least = cells.front().text, &most = cells.back().text;
  std::string text = least == most ? least : least + " to " + most;
  if (measure.is_check) text = cells.back().estimate.value_or(Estimate{}).value == 0 ? "in no run" : text + " of runs";
  const std::string place = names_them ? where(report, points) : "";
  return place.empty() ? text : text + ' ' + place;
}

}  // namespace

std::string title_of(const SweepReport& report) {
  return plain(report.plan.scenario.value("title", stem_of(report.plan.file)));
}

std::string method_of(const SweepReport& report) {
  const auto [fewest, most] = std::minmax_element(report.figures.begin(), report.figures.end(),
                                                  [&](const auto& a, const auto& b) { return a.runs < b.runs; });
  std::optional<Duration> length = length_of_run(report.points.front().scenario, report.plan.until);
  for (const SweepPoint& point : report.points)
    if (length != length_of_run(point.scenario, report.plan.until)) length.reset();
  const char* each = report.points.size() == 1  ? ""
                     : report.plan.vary.empty() ? " for each variant, with the same seeds"
                                                : " at each point, with the same seeds";
  return fmt::format("{}{}{}. Intervals have {} confidence.",
                     fewest->runs < most->runs ? grouped(fewest->runs) + " to " : "", words_of_runs(most->runs, length),
                     each, percent(report.plan.confidence));
}

std::string precision_of(const SweepReport& report, std::span<const Measure> measures) {
  double zero = 0, error = 0;
  for (const Measure& measure : measures)
    for (std::size_t point = 0; point < report.points.size() && measure.is_check; ++point) {
      const std::optional<Estimate> share = report.figures[point].checks[measure.index].per_run;
      if (!share || !why_not_exercised(report, point, measure.index).empty()) continue;
      if (share->value == 0)
        zero = std::max(zero, share->interval.high);
      else
        error = std::max({error, share->interval.high - share->value, share->value - share->interval.low});
    }
  std::string text = zero > 0 ? " 0 % of runs means below " + percent(zero) + '.' : "";
  if (error > 0) text += fmt::format(" A share of runs may be off by {:.2g} percentage points.", error * 100);
  return text;
}

std::string where(const SweepReport& report, const Points& points) {
  constexpr std::size_t parts_max = 4;
  if (points.size() == report.points.size())
    return points.size() == 1 ? "" : report.plan.vary.empty() ? "with every variant" : "at every point";
  if (points.size() == 1) return "with " + point_name(report, points.front());
  Points all(report.points.size());
  for (std::size_t i = 0; i < all.size(); ++i) all[i] = i;
  if (const std::string condition = condition_for(report, points, all); !condition.empty()) return "with " + condition;

  std::vector<std::string> parts;
  for (const std::string& variant : variant_names(report)) {
    const auto is_other = [&](std::size_t point) { return report.points[point].variant != variant; };
    Points own = all, chosen = points;
    std::erase_if(own, is_other);
    std::erase_if(chosen, is_other);
    if (chosen.empty()) continue;
    const std::string condition = chosen == own ? "" : condition_for(report, chosen, own);
    parts.push_back(chosen == own       ? variant
                    : condition.empty() ? fmt::format("{} at {} of {} points", variant, chosen.size(), own.size())
                                        : fmt::format("{} at {}", variant, condition));
  }
  if (report.points.front().variant.empty() || parts.size() > parts_max)
    return fmt::format("at {} of {} points", points.size(), all.size());
  std::string text = "with " + parts.front();
  for (std::size_t i = 1; i < parts.size(); ++i) text += (i + 1 == parts.size() ? " and " : ", ") + parts[i];
  return text;
}

std::string answer_about(const SweepReport& report, const Measure& measure) {
  const auto estimate = [](const chart::Cell& cell) { return cell.estimate.value_or(Estimate{}); };
  std::vector<chart::Cell> cells;
  Points untested;
  const Doubts doubts(report);
  for (std::size_t point = 0; point < report.points.size(); ++point) {
    chart::Cell cell = cell_of(report, point, measure);
    const bool lacks_fault = measure.is_check && doubts.at(point, measure.index) == Doubt::unfired_fault;
    if (cell.estimate && !cell.is_doubtful && !lacks_fault)
      cells.push_back(std::move(cell));
    else if (report.figures[point].runs > 0)
      untested.push_back(point);
  }
  Points with_value(cells.size());
  std::transform(cells.begin(), cells.end(), with_value.begin(), [](const chart::Cell& cell) { return cell.point; });
  std::stable_sort(cells.begin(), cells.end(),
                   [&](const auto& a, const auto& b) { return estimate(a).value < estimate(b).value; });
  std::string text;
  const bool has_lead = !cells.empty() && !measure.is_check && !report.points.front().questions[measure.index].bound;
  if (has_lead) {
    text = lead_words(report, measure, with_value);
  } else if (!cells.empty()) {
    // The lowest group has no violation, or ends at a gap between intervals: chance could explain any other split.
    const Estimate least = estimate(cells.front()), most = estimate(cells.back());
    const bool has_zero = measure.is_check && least.value == 0;
    auto rest = cells.begin();
    for (double high = least.interval.high; rest != cells.end(); high = std::max(high, estimate(*rest++).interval.high))
      if (has_zero ? estimate(*rest).value > 0 : estimate(*rest).interval.low > high) break;
    const bool is_all = cells.size() == report.points.size();
    if (rest != cells.end()) {
      const bool names_them = report.plan.vary.empty() || !is_all || rest + 1 == cells.end();
      text = range_words(report, measure, {cells.begin(), rest}, true) + (names_them ? "; " : "; otherwise ") +
             range_words(report, measure, {rest, cells.end()}, names_them);
    } else if (most.interval.low > least.interval.high) {
      text = "from " + range_words(report, measure, {cells.front()}, true) + " to " +
             range_words(report, measure, {cells.back()}, true);
    } else {
      text = range_words(report, measure, cells, !has_zero || !is_all);
    }
    if (cells.front().text != cells.back().text && most.interval.low <= least.interval.high)
      text += ". The intervals overlap";
  }
  if (!untested.empty()) {
    text += std::string(text.empty() ? "" : "; ") + (measure.is_check ? "not exercised" : "no value");
    if (untested.size() < report.points.size()) text += ' ' + where(report, untested);
  }
  Points refusing;
  for (std::size_t point = 0; point < report.points.size() && counts_only_grants(measure.name); ++point)
    if (100 * report.figures[point].refusals > report.figures[point].acquisitions) refusing.push_back(point);
  if (!refusing.empty() && !has_lead) {
    text += ". That leaves out acquires that were refused";
    if (refusing.size() < report.points.size()) text += ' ' + where(report, refusing);
  }
  return fmt::format("{}: {}.", capitalised(measure.title), text.empty() ? "no run yet" : text);
}

}  // namespace lockstep::experiment
