#include "lab/sweep/experiment/series_charts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>

#include "lab/scenario/format/settings.hpp"
#include "lab/sweep/engine/answer.hpp"
#include "lab/sweep/engine/assumptions.hpp"
#include "lab/sweep/experiment/results.hpp"

namespace lockstep::experiment {
namespace {

using Points = std::vector<std::size_t>;
using Form = FigureSpec::Form;

class SeriesMaker {
 public:
  SeriesMaker(const SweepReport& report, const Measure& measure) : report_(report), measure_(measure) {}

  /// Points share a chart if they share its horizontal axis. Among many, they must share their parameters too.
  std::vector<chart::Chart> make() const {
    constexpr std::size_t lines_max = 7;  // as many as there are colours
    const bool is_split = report_.points.size() > 4 && variant_names(report_).size() > 1;
    std::vector<std::pair<std::string, Points>> groups;
    for (std::size_t point = 0; point < report_.points.size(); ++point) {
      const std::string key = (is_split ? parameters_name(report_, point) : "") + '\n' + axis_key(point);
      auto group = std::find_if(groups.begin(), groups.end(),
                                [&](const auto& one) { return one.first == key && one.second.size() < lines_max; });
      if (group == groups.end()) group = groups.insert(group, {key, {}});
      group->second.push_back(point);
    }
    std::vector<chart::Chart> charts;
    for (const auto& [key, points] : groups) {
      chart::Chart& chart = charts.emplace_back(chart_of(points));
      if (const std::string name = key.substr(0, key.find('\n')); !name.empty()) chart.title += ": " + name;
      for (const std::size_t point : points)
        chart.rows.labels.push_back(is_split ? report_.points[point].variant : point_name(report_, point));
      for (std::size_t i = 0; i < chart.cells.size(); ++i) {
        const std::size_t row = i / chart.columns.positions.size();
        chart.cells[i].point = points[row];
        chart.cells[i].colour = row;
        chart.cells[i].tooltip =
            chart.rows.labels[row].empty() ? chart.title : chart.rows.labels[row] + ": " + measure_.title;
      }
    }
    return charts;
  }

 private:
  const Scenario& scenario(std::size_t point) const { return report_.points[point].scenario; }
  Duration length(std::size_t point) const { return length_of_run(scenario(point), report_.plan.until); }

  std::string axis_key(std::size_t point) const {
    std::string key = measure_.form == Form::over_time ? std::to_string(length(point).count()) : "";
    if (measure_.form == Form::grants_per_client)
      for (const ClientRank& one : client_ranks(scenario(point))) key += fmt::format("{} {} ", one.name, one.rank);
    return key;
  }

  chart::Chart chart_of(const Points& points) const {
    chart::Chart chart{.form = chart::Form::lines,
                       .title = capitalised(measure_.title),
                       .subtitle = measure_.meaning,
                       .unit = measure_.unit,
                       .is_harm = false,
                       .x_scale = measure_.x_scale,
                       .y_scale = measure_.y_scale};
    if (measure_.form == Form::over_time) fill_over_time(points, chart);
    if (measure_.form == Form::wait_distribution) fill_distribution(points, chart);
    if (measure_.form == Form::grants_per_client) fill_clients(points, chart);
    return chart;
  }

  std::optional<Estimate> in_bin(std::size_t point, std::size_t bin) const {
    const PointFigures& figures = report_.figures[point];
    if (measure_.index >= figures.costs.over_time.size()) return std::nullopt;
    const BinSums& sums = figures.costs.over_time[measure_.index][bin];
    const CostMetric metric = cost_metric(report_.points[point].needs.over_time[measure_.index]).value_or(CostMetric());
    if (metric.kind == CostMetric::Kind::wait_percentile) {
      if (sums.waits.buckets.empty()) return std::nullopt;
      const auto value = static_cast<double>(sums.waits.value_at(cost::nearest_rank(metric.rank, sums.waits.count())));
      return Estimate{value, {value, value}};
    }
    const double per_second = 1e9 * cost::time_bins / static_cast<double>(length(point).count());
    std::optional<Estimate> estimate = estimate_of_sums(sums.sums, figures.runs,
                                                        metric.is_wait()                    ? 1000
                                                        : metric.unit() == MetricUnit::rate ? per_second
                                                                                            : 1,
                                                        report_.plan.confidence);
    if (estimate && metric.unit() == MetricUnit::share)
      estimate->interval.high = std::min(estimate->interval.high, 1.0);
    return estimate;
  }

  void fill_over_time(const Points& points, chart::Chart& chart) const {
    const double step = static_cast<double>(length(points.front()).count()) / cost::time_bins;
    chart.columns.title = "time";
    chart.x_unit = MetricUnit::duration;
    if (chart.x_scale == chart::Scale::automatic) chart.x_scale = chart::Scale::linear;
    chart.subtitle += ", in steps of " + short_time(step);
    for (std::size_t bin = 0; bin < cost::time_bins; ++bin)
      chart.columns.positions.push_back((static_cast<double>(bin) + 0.5) * step);
    for (const std::size_t point : points)
      for (std::size_t bin = 0; bin < cost::time_bins; ++bin) chart.cells.push_back({.estimate = in_bin(point, bin)});
    shade_faults(points, step, chart);
  }

  /// As dark as the share of the runs in which the fault is in force.
  void shade_faults(const Points& points, double step, chart::Chart& chart) const {
    std::map<std::string, std::vector<double>> shares;  // by the fault's words
    for (const std::size_t point : points) {
      const PointFigures& figures = report_.figures[point];
      for (std::size_t fault = 0; fault < std::min(figures.costs.faults.size(), scenario(point).faults.size());
           ++fault) {
        std::vector<double>& own =
            shares.try_emplace(action_of(scenario(point).faults[fault]), cost::time_bins).first->second;
        for (std::size_t bin = 0; bin < cost::time_bins; ++bin)
          own[bin] = std::max(
              own[bin], static_cast<double>(figures.costs.faults[fault][bin]) / static_cast<double>(figures.runs));
      }
      if (scenario(point).faults.size() > shaded_faults_max && point == points.front())
        chart.subtitle += fmt::format("; only the first {} faults are shaded", shaded_faults_max);
    }
    std::map<std::vector<double>, std::string> labels;  // faults at the same times share a shade
    for (const auto& [words, own] : shares) {
      std::string& label = labels[own];
      label += (label.empty() ? "" : "; ") + words;
    }
    for (const auto& [own, words] : labels)
      for (std::size_t first = 0, next = 0; first < own.size(); first = next) {
        while (next < own.size() && own[next] == own[first]) ++next;
        const bool begins = own[first] > 0.5 && (first == 0 || own[first - 1] <= 0.5);
        if (own[first] > 0)
          chart.shades.push_back(
              {static_cast<double>(first) * step, static_cast<double>(next) * step, own[first], begins ? words : ""});
      }
  }

  void fill_distribution(const Points& points, chart::Chart& chart) const {
    constexpr std::size_t columns_max = 160;
    std::size_t first = SIZE_MAX, last = 0;
    for (const std::size_t point : points)
      for (const cost::SparseHistogram& group : report_.figures[point].costs.waits) {
        if (group.buckets.empty()) continue;
        first = std::min(first, group.buckets.front().index);
        last = std::max(last, group.buckets.back().index);
      }
    chart.columns.title = "acquire latency";
    chart.x_unit = MetricUnit::duration;
    if (chart.x_scale == chart::Scale::automatic) chart.x_scale = chart::Scale::log;
    if (first > last) return;
    // A wait that had only just begun at the end would stretch the axis by decades.
    for (std::size_t shortest = last; const std::size_t point : points) {
      const cost::SparseHistogram& granted = report_.figures[point].costs.granted;
      if (!granted.buckets.empty()) first = shortest = std::min(shortest, granted.buckets.front().index);
    }
    first = std::max<std::size_t>(first, 9) - 8;
    const std::size_t stride = (last - first) / columns_max + 1;
    std::vector<std::size_t> buckets;
    for (std::size_t bucket = first; bucket < last + stride; bucket += stride) {
      buckets.push_back(bucket);
      chart.columns.positions.push_back(static_cast<double>(Histogram::middle_of(bucket)));
    }
    for (const std::size_t point : points) {
      const PointFigures& figures = report_.figures[point];
      for (const std::size_t bucket : buckets)
        chart.cells.push_back({.estimate = figures.costs.waits.empty() || figures.costs.measured == 0
                                               ? std::nullopt
                                               : std::optional(share_of_waits(figures.costs, bucket, figures.runs,
                                                                              report_.plan.confidence))});
    }
  }

  void fill_clients(const Points& points, chart::Chart& chart) const {
    const std::vector<ClientRank> ranks = client_ranks(scenario(points.front()));
    if (ranks.empty()) chart.subtitle = "Arrivals without end have no clients to compare.";
    const bool is_one_population = !ranks.empty() && ranks.front().first == ranks.back().first && ranks.size() > 1;
    const bool is_ranked = std::any_of(ranks.begin(), ranks.end(), [](const ClientRank& one) { return one.count > 1; });
    chart.form = chart::Form::curves;
    chart.x_scale = chart::Scale::linear;
    if (chart.y_scale == chart::Scale::automatic) chart.y_scale = chart::Scale::linear;
    chart.columns.title = is_ranked ? "client, ranked by its grants in each run" : "client";
    for (const ClientRank& one : ranks) {
      chart.columns.positions.push_back(
          static_cast<double>(is_one_population ? one.rank : chart.columns.labels.size()));
      chart.columns.labels.push_back(one.count == 1      ? one.name
                                     : is_one_population ? std::to_string(one.rank + 1)
                                                         : fmt::format("{} #{}", one.name, one.rank + 1));
    }
    for (const std::size_t point : points) {
      const PointFigures& figures = report_.figures[point];
      for (std::size_t i = 0; i < ranks.size(); ++i)
        chart.cells.push_back(
            {.estimate = i < figures.costs.clients.size()
                             ? estimate_of_sums(figures.costs.clients[i], figures.runs, 1, report_.plan.confidence)
                             : std::nullopt});
    }
    chart.has_point_per_row = true;
  }

  const SweepReport& report_;
  const Measure& measure_;
};

}  // namespace

std::vector<chart::Chart> series_charts_of(const SweepReport& report, const Measure& measure) {
  return SeriesMaker(report, measure).make();
}

}  // namespace lockstep::experiment
