#include "extras/choose/tradeoff_plot.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "extras/choose/advice_tables.hpp"
#include "extras/choose/advice_words.hpp"
#include "extras/choose/quantities.hpp"

namespace lockstep::choose {
namespace {

struct Series {
  std::string name;
  std::vector<const Findings*> points;
};

double recovery_seconds(const Findings& found) { return std::max(0.001, ratio(found.recovery.value_or(0s), 1s)); }

std::vector<Series> series_of(const JobSystem& system, const Advice& advice) {
  std::vector<Series> all;
  const auto add = [&](const Findings& found) {
    const std::string name = lock_label(found.option) + (found.option.renew ? ", renewed" : "");
    auto series = std::find_if(all.begin(), all.end(), [&](const Series& one) { return one.name == name; });
    if (series == all.end()) series = all.insert(all.end(), {name, {}});
    series->points.push_back(&found);
  };
  for (const Findings& found : advice.searched)
    if (found.recovery && found.option.lock == system.lock && found.option.watch == system.watch) add(found);
  for (const Findings& found : advice.findings) {
    const auto has_lock = [&](const Series& one) { return one.points.front()->option.lock == found.option.lock; };
    if (found.recovery && std::none_of(all.begin(), all.end(), has_lock)) add(found);
  }
  for (Series& series : all)
    std::stable_sort(series.points.begin(), series.points.end(),
                     [](const Findings* a, const Findings* b) { return a->option.ttl < b->option.ttl; });
  return all;
}

chart::Chart empty_tradeoff(const JobSystem& system) {
  chart::Chart chart{
      .form = chart::Form::scatter,
      .subtitle = duplicates_name(system) + " a month",
      .unit = MetricUnit::number,
      .columns = {.title = "Recovery time after the holder dies"},
      .y_scale = chart::Scale::log,
      .scatter = {.floor = system.target() / 100, .value_limit = chart::Limit{system.target(), "target"}}};
  if (system.recover_within) chart.scatter.position_limit = {ratio(*system.recover_within, 1s), "recovery limit"};
  for (const Duration tick : std::to_array<Duration>(
           {1ms, 10ms, 50ms, 100ms, 200ms, 500ms, 1s,    2s,    3s, 5s, 10s, 15s, 20s, 30s, 45s, 60s,
            90s, 2min, 3min, 5min,  10min, 15min, 20min, 30min, 1h, 2h, 4h,  8h,  12h, 24h, 48h, 168h})) {
    chart.columns.positions.push_back(ratio(tick, 1s));
    chart.columns.labels.push_back(setting_words(tick));
  }
  return chart;
}

std::string tooltip_of(const Series& series, const Findings& found) {
  const Option& option = found.option;
  return fmt::format(
      "{}{}{}: {} a month, recovery {}", series.name, option.renew ? " every " + setting_words(*option.renew) : "",
      has_ttl(option) ? ", TTL " + setting_words(option.ttl) : "", number_words(found.doubled), recovery_words(found));
}

}  // namespace

TradeoffPlot tradeoff_plot(const JobSystem& system, const Advice& advice) {
  TradeoffPlot plot;
  chart::Chart chart = empty_tradeoff(system);
  for (const Series& series : series_of(system, advice)) {
    const Findings* before = nullptr;
    for (const Findings* found : series.points) {
      const Monthly& doubled = found->doubled;
      chart.cells.push_back({.estimate = Estimate{doubled.value, {doubled.low, doubled.high}},
                             .tooltip = tooltip_of(series, *found),
                             .point = plot.points.size()});
      // The line passes through the first renewal period tried at each TTL.
      chart.scatter.dots.push_back({.row = chart.rows.labels.size(),
                                    .position = recovery_seconds(*found),
                                    .is_on_line = before == nullptr || before->option.ttl != found->option.ttl});
      plot.points.push_back(before = found);
    }
    chart.rows.labels.push_back(series.name);
  }
  if (plot.points.empty()) return plot;
  for (const Findings& found : advice.findings)
    if (found.recovery && (found.option.is_present || &found == &advice.findings.front()))
      chart.scatter.notes.push_back(
          {recovery_seconds(found), found.doubled.value, found.option.is_present ? "today" : "advised"});
  plot.figure = {.charts = {std::move(chart)},
                 .description = duplicates_name(system) + " a month against recovery time"};
  return plot;
}

std::string tradeoff_svg(const JobSystem& system, const Advice& advice, float width) {
  const TradeoffPlot plot = tradeoff_plot(system, advice);
  return plot.points.empty() ? "" : chart::inline_svg(plot.figure, {}, width);
}

}  // namespace lockstep::choose
