#include "lab/sweep/experiment/leads.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <map>

#include "lab/report/chart_scale.hpp"
#include "lab/sweep/engine/answer.hpp"
#include "lab/sweep/engine/experiment_file.hpp"
#include "lab/sweep/engine/place_words.hpp"

namespace lockstep::experiment {
namespace {

using Points = std::vector<std::size_t>;
using Indices = std::vector<std::optional<std::size_t>>;

/// Finds a variant's point by its parameters. A point to which one does not apply stands for all its values.
class PointIndex {
 public:
  explicit PointIndex(const SweepReport& report) : report_(report) {
    for (std::size_t i = 0; i < report.points.size(); ++i) {
      const SweepPoint& point = report.points[i];
      exact_.emplace(std::pair(point.variant, point.indices), i);
      if (std::count(point.indices.begin(), point.indices.end(), std::nullopt) > 0) general_.push_back(i);
    }
  }

  std::optional<std::size_t> find(const std::string& variant, const Indices& indices) const {
    if (const auto found = exact_.find({variant, indices}); found != exact_.end()) return found->second;
    for (const std::size_t i : general_)
      if (const SweepPoint& point = report_.points[i];
          point.variant == variant &&
          std::equal(indices.begin(), indices.end(), point.indices.begin(),
                     [](const auto& asked, const auto& own) { return !own || own == asked; }))
        return i;
    return std::nullopt;
  }

 private:
  const SweepReport& report_;
  std::map<std::pair<std::string, Indices>, std::size_t> exact_;
  Points general_;
};

class LeadTeller {
 public:
  LeadTeller(const SweepReport& report, const Measure& measure)
      : report_(report), measure_(measure), is_more_better_(is_more_better(measure.name)) {}

  std::string tell(const Points& points) const {
    if (points.size() == 1) return with_interval(points.front()) + with_name(points.front()) + doubt_about(points);
    const bool has_variants = report_.points[points.front()].variant != report_.points[points.back()].variant;
    if (!has_variants) return tell_range(points) + doubt_about(points);
    const std::vector<Points> cases = cases_of(points);
    if (cases.empty()) return tell_range(points) + doubt_about(points);
    Points leaders;
    for (const Points& rivals : cases) leaders.push_back(rivals.front());
    if (report_.plan.vary.empty()) return tell_case(cases.front()) + doubt_about(leaders);
    const std::string last = "ith " + case_name(cases.back()) + ", " + tell_case(cases.back()) + doubt_about(leaders);
    return cases.size() == 1 ? 'w' + last : tell_leaders(cases) + ". W" + last;
  }

 private:
  Pooled pooled(std::size_t point) const {
    return report_.figures[point].numbers[measure_.index].pooled.value_or(Pooled());
  }
  double value(std::size_t point) const {
    return report_.figures[point].numbers[measure_.index].pooled.value_or(Pooled()).value;
  }
  std::string text(std::size_t point) const { return cell_of(report_, point, measure_).text; }
  const std::string& variant(std::size_t point) const { return report_.points[point].variant; }
  std::string size(double difference) const {
    const std::string words = chart::value_text(difference, measure_.unit);
    return measure_.unit == MetricUnit::share ? words.substr(0, words.size() - 1) + "points" : words;
  }
  std::string with_name(std::size_t point) const {
    return report_.points.size() == 1 ? "" : " with " + point_name(report_, point);
  }
  std::string with_interval(std::size_t point) const {
    const chart::Cell cell = cell_of(report_, point, measure_);
    if (pooled(point).runs_needed > 0) return cell.text + " (an interval " + cell.interval + ")";
    return pooled(point).interval ? cell.text + " (" + cell.interval + ")" : cell.text;
  }

  /// The points of each combination of the parameters, the best first.
  std::vector<Points> cases_of(const Points& points) const {
    std::map<Indices, Points> cases;
    const PointIndex index(report_);
    const std::vector<std::string> variants = variant_names(report_);
    for (const std::size_t point : points) {
      const Indices& indices = report_.points[point].indices;
      if (std::count(indices.begin(), indices.end(), std::nullopt) > 0 || cases.contains(indices)) continue;
      Points& rivals = cases[indices];
      for (const std::string& name : variants)
        if (const auto rival = index.find(name, indices);
            rival && std::binary_search(points.begin(), points.end(), *rival))
          rivals.push_back(*rival);
      std::stable_sort(rivals.begin(), rivals.end(), [this](std::size_t a, std::size_t b) {
        return is_more_better_.value_or(true) ? value(a) > value(b) : value(a) < value(b);
      });
    }
    std::vector<Points> all;
    for (auto& [indices, rivals] : cases)
      if (rivals.size() > 1) all.push_back(std::move(rivals));
    return all;
  }

  /// The one of its points to which all parameters apply.
  std::size_t fullest(const Points& rivals) const {
    return *std::max_element(rivals.begin(), rivals.end(), [this](std::size_t a, std::size_t b) {
      return parameters_name(report_, a).size() < parameters_name(report_, b).size();
    });
  }
  std::string case_name(const Points& rivals) const { return parameters_name(report_, fullest(rivals)); }

  Pooled difference(std::size_t one, std::size_t other) const {
    const bool is_larger = value(one) >= value(other);
    return paired_difference(pooled(is_larger ? one : other), pooled(is_larger ? other : one), report_.plan.confidence);
  }
  /// Without an interval, as of two maxima, the runs still show which is larger.
  bool differ(std::size_t one, std::size_t other) const { return difference(one, other).estimate().interval.low > 0; }
  /// Waits that never ended make a starved variant look fast.
  bool is_unsure(std::size_t leader) const {
    const CostTally& costs = report_.figures[leader].costs;
    const bool is_wait = measure_.name.starts_with("acquire_latency");
    return pooled(leader).is_lower_bound && (!is_wait || 20 * costs.unfinished > costs.measured);
  }

  /// What makes a cost look better than the lock is, at the point where it is worst.
  std::string doubt_about(const Points& points) const {
    if (!cost_metric(measure_.name)) return "";
    const auto worst = [&](const auto& share_at) {
      const std::size_t point = *std::max_element(points.begin(), points.end(), [&](std::size_t a, std::size_t b) {
        return share_at(report_.figures[a]) < share_at(report_.figures[b]);
      });
      return std::pair(share_at(report_.figures[point]), point);
    };
    const auto share = [](std::uint64_t part, std::uint64_t whole) {
      return static_cast<double>(part) / static_cast<double>(std::max<std::uint64_t>(whole, 1));
    };
    const auto but = [this](const std::pair<double, std::size_t>& found, std::string_view what, std::string_view of) {
      const std::string name = with_name(found.second);
      return fmt::format(". But{} {} {} of {}", name.empty() ? "" : name + ',', what,
                         chart::value_text(found.first, MetricUnit::share), of);
    };
    if (const auto found = worst([&](const PointFigures& one) {
          return share(one.checks[static_cast<std::size_t>(Check::mutual_exclusion)].runs, one.runs);
        });
        found.first > 0)
      return but(found, "there are two holders in", "the runs");
    if (const auto found =
            worst([&](const PointFigures& one) { return share(one.refusals, one.refusals + one.acquisitions); });
        found.first > 0.01 && measure_.name.starts_with("acquire_latency"))
      return but(found, "that leaves out the refused", "the acquires");
    if (const auto found = worst([&](const PointFigures& one) { return share(one.unserved, one.runs); });
        found.first > 0.5 && measure_.name != "fairness" && report_.points[found.second].scenario.arrivals.empty())
      return but(found, "some client never got the lock in", "the runs");
    return "";
  }

  std::string tell_case(const Points& rivals) const {
    const std::size_t best = rivals.front(), last = rivals.back();
    if (value(best) == value(last)) return "all variants have " + text(best);
    // Those that may be as good as the best.
    std::vector<std::string> level = {variant(best)};
    while (level.size() < rivals.size() && !differ(best, rivals[level.size()]))
      level.push_back(variant(rivals[level.size()]));
    if (level.size() == rivals.size())
      return fmt::format("{} has {} and {} {}, a difference that may be chance", variant(best), text(best),
                         variant(last), text(last));
    const std::size_t next = rivals[level.size()];
    const Pooled lead = difference(best, next);
    const bool is_alone = level.size() == 1;
    const std::string others = fmt::to_string(fmt::join(level.begin(), level.end() - 1, ", "));
    std::string words = fmt::format("{}{} {} with {}{}, {} {} than {}", is_alone ? "" : others + " and ", level.back(),
                                    !is_more_better_ ? is_alone ? "is highest" : "are highest"
                                    : is_alone       ? "leads"
                                                     : "lead",
                                    is_alone ? "" : "about ", text(best), size(lead.value),
                                    is_more_better_.value_or(true) ? "more" : "less", variant(next));
    if (lead.interval && size(lead.interval->low) != size(lead.interval->high))
      words += " (" + chart::interval_text(*lead.interval, measure_.unit) + ")";
    if (!lead.interval) words += report_.figures[best].runs == 1 ? " in this one run" : " in these runs";
    if (lead.runs_needed > 0) words += " (an interval " + runs_needed_words(lead) + ")";
    if (is_unsure(best)) words += ", but the end of the runs cut it short";
    return next == last ? words : fmt::format("{}; {} has {}", words, variant(last), text(last));
  }

  std::string tell_leaders(const std::vector<Points>& cases) const {
    constexpr std::size_t listed_max = 6;
    std::vector<std::string> parts;
    std::size_t decided = 0;
    for (const std::string& name : variant_names(report_)) {
      std::vector<std::string> values;
      for (const Points& rivals : cases)
        if (variant(rivals.front()) == name && differ(rivals[0], rivals[1]))
          values.push_back(value_label(report_.points[fullest(rivals)].values.front()));
      if (values.empty()) continue;
      decided += values.size();
      const std::string place =
          values.size() == cases.size() ? "in every case"
          : report_.plan.vary.size() == 1 && values.size() <= listed_max
              ? fmt::format("with {} {}", titles_of(report_.plan).front(), fmt::join(values, ", "))
              : fmt::format("in {} of {} cases", values.size(), cases.size());
      parts.push_back(fmt::format("{} {}{}", name,
                                  !parts.empty()    ? ""
                                  : is_more_better_ ? "leads "
                                                    : "is highest ",
                                  place));
    }
    if (parts.empty())
      return is_more_better_ ? "no single variant leads by more than chance"
                             : "no single variant is highest by more than chance";
    return fmt::format("{}{}", fmt::join(parts, "; "),
                       decided < cases.size() ? "; elsewhere the first two are level" : "");
  }

  /// The first value of the only parameter from which it stays within 5 % of its last value.
  std::optional<std::size_t> where_it_levels_off(const Points& points) const {
    const auto position = [this](std::size_t point) { return number_of(report_.points[point].values.front()); };
    if (report_.plan.vary.size() != 1 || !std::all_of(points.begin(), points.end(), position) ||
        !std::is_sorted(points.begin(), points.end(),
                        [&](std::size_t a, std::size_t b) { return position(a) < position(b); }))
      return std::nullopt;
    // Of a share near 100 %, it is the rest that counts.
    const auto size_of = [this, &points](std::size_t point) {
      return measure_.unit == MetricUnit::share && value(points.back()) > 0.5 ? 1 - value(point) : value(point);
    };
    std::size_t first = points.size() - 1;
    while (first > 0 &&
           std::fabs(size_of(points[first - 1]) - size_of(points.back())) <= 0.05 * std::fabs(size_of(points.back())))
      --first;
    // Two points that lie close together say nothing about the slope.
    const bool is_wide = position(points.back()).value_or(0) >= 1.5 * position(points[first]).value_or(0);
    return first > 0 && is_wide ? std::optional(points[first]) : std::nullopt;
  }

  std::string tell_range(const Points& points) const {
    const auto [least, most] = std::minmax_element(
        points.begin(), points.end(), [this](std::size_t a, std::size_t b) { return value(a) < value(b); });
    if (text(*least) == text(*most)) return text(*least) + " at every point";
    const std::size_t from = std::min(*least, *most), to = std::max(*least, *most);
    const std::string range = fmt::format("from {}{} to {}{}", text(from), with_name(from), text(to), with_name(to));
    if (!differ(from, to)) return range + ", a difference that may be chance";
    const std::optional<std::size_t> level = where_it_levels_off(points);
    return level ? range + "; it levels off from " + parameters_name(report_, *level) : range;
  }

  const SweepReport& report_;
  const Measure& measure_;
  std::optional<bool> is_more_better_;
};

}  // namespace

std::vector<std::optional<std::size_t>> baseline_points(const SweepReport& report) {
  const std::string baseline = experiment_of(report.plan).baseline.value_or(report.points.front().variant);
  const PointIndex index(report);
  std::vector<std::optional<std::size_t>> all;
  all.reserve(report.points.size());
  for (const SweepPoint& point : report.points)
    all.push_back(point.variant == baseline ? std::nullopt : index.find(baseline, point.indices));
  return all;
}

std::optional<Pooled> difference_between(const SweepReport& report, std::size_t point, std::size_t other,
                                         std::size_t question) {
  const std::vector<NumberFigures>&own = report.figures[point].numbers, &others = report.figures[other].numbers;
  if (question >= std::min(own.size(), others.size()) || own[question].share) return std::nullopt;
  const std::optional<Pooled>&one = own[question].pooled, &base = others[question].pooled;
  return one && base ? std::optional(paired_difference(*one, *base, report.plan.confidence)) : std::nullopt;
}

std::string difference_text(const Pooled& difference, MetricUnit unit) {
  const auto with_sign = [unit](double value) { return (value > 0 ? "+" : "") + chart::value_text(value, unit); };
  if (difference.estimate().interval.width() == 0) return with_sign(difference.value);
  return fmt::format("{} ({} to {})", with_sign(difference.value), with_sign(difference.estimate().interval.low),
                     with_sign(difference.estimate().interval.high));
}

std::string lead_words(const SweepReport& report, const Measure& measure, const std::vector<std::size_t>& points) {
  return LeadTeller(report, measure).tell(points);
}

}  // namespace lockstep::experiment
