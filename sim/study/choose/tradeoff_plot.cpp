#include "sim/study/choose/tradeoff_plot.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "sim/study/chart_scale.hpp"
#include "sim/study/chart_text.hpp"
#include "sim/study/choose/advice_tables.hpp"
#include "sim/study/choose/advice_words.hpp"
#include "sim/study/choose/quantities.hpp"

namespace lockstep::choose {
namespace {

constexpr double plot_left = 90;
constexpr double plot_right = 580;
constexpr double plot_top = 24;
constexpr double plot_bottom = 380;
constexpr double legend_row = 19;
constexpr std::array series_colours = {"#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00",
                                       "#56b4e9", "#5b6470", "#7b3294", "#8c510a", "#000000"};

struct Series {
  std::string name;
  bool is_own = false;
  std::vector<const Findings*> points;
};

double recovery_seconds(const Findings& found) { return std::max(0.001, ratio(found.recovery.value_or(0s), 1s)); }

std::vector<Series> series_of(const JobSystem& system, const Advice& advice) {
  std::vector<Series> all;
  const auto add = [&](const Findings& found, bool is_own) {
    const std::string name = lock_label(found.option) + (found.option.renew ? ", renewed" : "");
    auto series = std::find_if(all.begin(), all.end(), [&](const Series& one) { return one.name == name; });
    if (series == all.end()) series = all.insert(all.end(), {name, is_own, {}});
    series->points.push_back(&found);
  };
  for (const Findings& found : advice.searched)
    if (found.recovery && found.option.lock == system.lock && found.option.watch == system.watch) add(found, true);
  for (const Findings& found : advice.findings) {
    const auto has_lock = [&](const Series& one) { return one.points.front()->option.lock == found.option.lock; };
    if (found.recovery && std::none_of(all.begin(), all.end(), has_lock)) add(found, false);
  }
  for (Series& series : all)
    std::stable_sort(series.points.begin(), series.points.end(),
                     [](const Findings* a, const Findings* b) { return a->option.ttl < b->option.ttl; });
  return all;
}

std::string plot_line(double x1, double y1, double x2, double y2, std::string_view colour,
                      std::string_view dashes = "none") {
  return fmt::format(R"(<line x1="{:.1f}" y1="{:.1f}" x2="{:.1f}" y2="{:.1f}" stroke="{}" stroke-dasharray="{}"/>)", x1,
                     y1, x2, y2, colour, dashes);
}

std::string plot_text(double x, double y, std::string_view text, std::string_view anchor = "start") {
  return fmt::format(
      R"(<text x="{:.1f}" y="{:.1f}" text-anchor="{}" stroke="#fff" stroke-width="3" paint-order="stroke">{}</text>)",
      x, y, anchor, escaped(text));
}

std::string plot_marker(double x, double y, bool is_own, std::string_view colour) {
  if (is_own) return fmt::format(R"(<circle cx="{:.1f}" cy="{:.1f}" r="3.5" fill="{}"/>)", x, y, colour);
  return fmt::format(R"(<path d="M{:.1f} {:.1f}l5 5l-5 5l-5 -5z" fill="transparent" stroke="{}" stroke-width="1.5"/>)",
                     x, y - 5, colour);
}

/// Seconds from left to right, duplicates a month from bottom to top.
struct PlotFrame {
  double quickest = HUGE_VAL;
  double slowest = 0;
  double fewest = 0;
  double most = 0;

  double x(double seconds) const { return ChartScale(quickest, slowest, plot_left, plot_right, true)(seconds); }
  ChartScale vertical() const { return {fewest, most, plot_bottom, plot_top, true}; }
  double y(double count) const { return vertical()(count); }
};

PlotFrame frame_of(const JobSystem& system, const std::vector<Series>& all) {
  PlotFrame frame{.fewest = system.target() / 2, .most = system.target() * 2};
  for (const Series& series : all) {
    for (const Findings* found : series.points) {
      frame.quickest = std::min(frame.quickest, recovery_seconds(*found) / 1.3);
      frame.slowest = std::max(frame.slowest, recovery_seconds(*found) * 1.3);
      frame.fewest = std::min(frame.fewest, std::max(found->doubled.value, system.target() / 100));
      frame.most = std::max(frame.most, found->doubled.high);
    }
  }
  frame.fewest = std::pow(10, std::floor(std::log10(frame.fewest)));
  frame.most = std::pow(10, std::ceil(std::log10(frame.most)));
  return frame;
}

std::string plot_axes(const JobSystem& system, const PlotFrame& frame) {
  std::string svg;
  for (const double tick : frame.vertical().ticks()) {
    const double y = frame.y(tick);
    svg += plot_line(plot_left, y, plot_right, y, "#e4e8ec");
    svg += plot_text(plot_left - 8, y + 4, (tick < 1.5 * frame.fewest ? "≤ " : "") + count_words(tick), "end");
  }
  double last = 0;
  for (const Duration tick : std::to_array<Duration>(
           {1ms, 10ms, 50ms, 100ms, 200ms, 500ms, 1s,    2s,    3s, 5s, 10s, 15s, 20s, 30s, 45s, 60s,
            90s, 2min, 3min, 5min,  10min, 15min, 20min, 30min, 1h, 2h, 4h,  8h,  12h, 24h, 48h, 168h})) {
    const double x = frame.x(ratio(tick, 1s));
    if (x <= plot_left || x >= plot_right || x < last + 50) continue;
    last = x;
    svg += plot_line(x, plot_top, x, plot_bottom, "#e4e8ec") +
           plot_text(x, plot_bottom + 22, setting_words(tick), "middle");
  }
  const double target = frame.y(system.target());
  svg += plot_line(plot_left, target, plot_right, target, "#5b6470", "5 4") +
         plot_text(plot_left + 4, target - 5, "target");
  if (const double x = frame.x(ratio(system.recover_within.value_or(0s), 1s)); x > plot_left && x < plot_right)
    svg += plot_line(x, plot_top, x, plot_bottom, "#5b6470", "5 4") +
           plot_text(x, plot_top - 6, "recovery limit", "middle");
  svg += plot_text((plot_left + plot_right) / 2, plot_bottom + 44, "Recovery time after the holder dies", "middle");
  return svg + "<g transform=\"rotate(-90)\">" +
         plot_text(-(plot_top + plot_bottom) / 2, 12, duplicates_name(system) + " a month", "middle") + "</g>\n";
}

std::string plot_series(const Series& series, const PlotFrame& frame, std::string_view colour) {
  std::string svg;
  const Findings* before = nullptr;
  for (const Findings* found : series.points) {
    const Option& option = found->option;
    const double x = frame.x(recovery_seconds(*found));
    const double y = frame.y(found->doubled.value);
    // The line passes through the first renewal period tried at each TTL.
    if (before == nullptr || before->option.ttl != option.ttl) {
      if (before != nullptr)
        svg += plot_line(frame.x(recovery_seconds(*before)), frame.y(before->doubled.value), x, y, colour);
      before = found;
    }
    svg += fmt::format("<g><title>{}{}{}: {} a month, recovery {}</title>{}{}</g>\n", escaped(series.name),
                       option.renew ? " every " + setting_words(*option.renew) : "",
                       has_ttl(option) ? ", TTL " + setting_words(option.ttl) : "", number_words(found->doubled),
                       recovery_words(*found),
                       plot_line(x, frame.y(found->doubled.low), x, frame.y(found->doubled.high), colour),
                       plot_marker(x, y, series.is_own, colour));
  }
  return svg;
}

}  // namespace

std::string tradeoff_plot(const JobSystem& system, const Advice& advice) {
  const std::vector<Series> all = series_of(system, advice);
  if (all.empty()) return "";
  const PlotFrame frame = frame_of(system, all);
  std::string svg = fmt::format(
      R"(<svg viewBox="0 0 860 {:.0f}" role="img" aria-label="{} a month against recovery time">)",
      std::max(plot_bottom + 52, plot_top + legend_row * static_cast<double>(all.size())), duplicates_name(system));
  svg += plot_axes(system, frame);
  for (std::size_t i = 0; i < all.size(); ++i) {
    const char* colour = series_colours.at(i % series_colours.size());
    const double y = plot_top + legend_row * static_cast<double>(i);
    svg += plot_series(all[i], frame, colour);
    svg += plot_marker(plot_right + 24, y, all[i].is_own, colour) + plot_text(plot_right + 36, y + 4, all[i].name);
  }
  for (const Findings& found : advice.findings) {
    if (!found.recovery || (!found.option.is_present && &found != &advice.findings.front())) continue;
    const double x = frame.x(recovery_seconds(found));
    const double y = frame.y(found.doubled.value);
    svg += fmt::format(R"(<circle cx="{:.1f}" cy="{:.1f}" r="8" fill="none" stroke="#1c2128"/>)", x, y);
    svg += plot_text(x + 12, y - 8, found.option.is_present ? "today" : "advised");
  }
  return svg + "</svg>\n";
}

}  // namespace lockstep::choose
