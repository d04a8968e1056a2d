#include "lab/sweep/report/chart.hpp"

#include <fmt/format.h>

#include "lab/sweep/experiment/charts.hpp"

namespace lockstep {

std::string probability_curve(const SweepReport& report, std::size_t check, const std::vector<std::string>& links) {
  const experiment::Measure measure = experiment::measure_of_check(check);
  chart::Figure figure = experiment::figure_of(report, {&measure, 1}).figure;
  figure.heading.clear();
  return chart::inline_svg(figure, links);
}

std::string heat_map(const SweepReport& report, std::size_t check, const std::vector<std::string>& links) {
  return probability_curve(report, check, links);
}

std::string wait_curve(const SweepReport& report) {
  chart::Figure figure;
  bool has_grant = false;
  for (const std::size_t quantile : {0U, 2U}) {
    const auto cell_at = [&](std::size_t point) -> chart::Cell {
      const std::optional<std::int64_t> latency = report.figures[point].latency_ns[quantile];
      if (!latency) return {.text = "no grant", .point = point};
      has_grant = true;
      const auto ns = static_cast<double>(*latency);
      return {Estimate{ns, {ns, ns}}, short_time(ns), "", experiment::point_name(report, point) + ": " + short_time(ns),
              point};
    };
    const experiment::Measure measure{.is_check = false,
                                      .title = fmt::format("acquire latency {}", latency_names[quantile]),
                                      .meaning = "of all grants",
                                      .unit = MetricUnit::duration};
    figure.charts.push_back(experiment::charts_of(report, measure, cell_at).front());
  }
  return has_grant ? chart::inline_svg(figure) : "";
}

std::string share_bars(std::string_view title, const std::vector<ShareBars>& bars) {
  chart::Chart chart{.title = std::string(title), .columns = {.labels = {""}}};
  for (const ShareBars& bar : bars)
    for (std::size_t i = 0; i < bar.shares.size(); ++i) {
      chart.rows.labels.push_back(i == 0 ? bar.label : "");
      chart.cells.push_back({.estimate = bar.shares[i],
                             .text = percent(bar.shares[i].value),
                             .tooltip = bar.label + ": " + percent(bar.shares[i]),
                             .colour = i});
    }
  return chart::inline_svg({.charts = {chart}});
}

}  // namespace lockstep
