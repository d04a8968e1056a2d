#include "extras/choose/tradeoff_plot.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "extras/choose/advice_tables.hpp"
#include "extras/choose/advice_words.hpp"
#include "extras/choose/plot_marks.hpp"
#include "extras/choose/quantities.hpp"
#include "lab/report/chart_scale.hpp"
#include "lab/sweep/engine/chart_text.hpp"

namespace lockstep::choose {
namespace {

using Shape = PlotMark::Shape;

constexpr double plot_left = 90;
constexpr double plot_top = 24;
constexpr double plot_bottom = 380;
constexpr double legend_width = 280;
constexpr double legend_row = 19;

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

PlotMark plot_line(double x1, double y1, double x2, double y2, std::size_t ink, Shape shape = Shape::line) {
  return {.shape = shape, .x = x1, .y = y1, .to_x = x2, .to_y = y2, .ink = ink};
}

PlotMark plot_text(double x, double y, std::string text, double anchor = 0) {
  return {.shape = Shape::text, .x = x, .y = y, .text = std::move(text), .anchor = anchor};
}

PlotMark plot_marker(double x, double y, bool is_own, std::size_t ink, std::string text = "") {
  return {.shape = is_own ? Shape::disc : Shape::diamond, .x = x, .y = y, .ink = ink, .text = std::move(text)};
}

/// Seconds from left to right, duplicates a month from bottom to top.
struct PlotFrame {
  double quickest = HUGE_VAL;
  double slowest = 0;
  double fewest = 0;
  double most = 0;
  double right = 0;

  double x(double seconds) const { return ChartScale(quickest, slowest, plot_left, right, true)(seconds); }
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

void plot_axes(std::vector<PlotMark>& marks, const JobSystem& system, const PlotFrame& frame) {
  for (const double tick : frame.vertical().ticks()) {
    const double y = frame.y(tick);
    marks.push_back(plot_line(plot_left, y, frame.right, y, grid_ink));
    marks.push_back(plot_text(plot_left - 8, y, (tick < 1.5 * frame.fewest ? "≤ " : "") + count_words(tick), 1));
  }
  double last = 0;
  for (const Duration tick : std::to_array<Duration>(
           {1ms, 10ms, 50ms, 100ms, 200ms, 500ms, 1s,    2s,    3s, 5s, 10s, 15s, 20s, 30s, 45s, 60s,
            90s, 2min, 3min, 5min,  10min, 15min, 20min, 30min, 1h, 2h, 4h,  8h,  12h, 24h, 48h, 168h})) {
    const double x = frame.x(ratio(tick, 1s));
    if (x <= plot_left || x >= frame.right || x < last + 50) continue;
    last = x;
    marks.push_back(plot_line(x, plot_top, x, plot_bottom, grid_ink));
    marks.push_back(plot_text(x, plot_bottom + 18, setting_words(tick), 0.5));
  }
  const double target = frame.y(system.target());
  marks.push_back(plot_line(plot_left, target, frame.right, target, text_ink, Shape::dashed));
  marks.push_back(plot_text(plot_left + 4, target - 9, "target"));
  if (const double x = frame.x(ratio(system.recover_within.value_or(0s), 1s)); x > plot_left && x < frame.right) {
    marks.push_back(plot_line(x, plot_top, x, plot_bottom, text_ink, Shape::dashed));
    marks.push_back(plot_text(x, plot_top + 10, " recovery limit"));
  }
  marks.push_back(
      plot_text((plot_left + frame.right) / 2, plot_bottom + 40, "Recovery time after the holder dies", 0.5));
  marks.push_back(plot_text(plot_left, plot_top - 14, duplicates_name(system) + " a month"));
}

/// The nearest place that is clear of all points, not below the plot.
std::pair<double, double> free_place(const std::vector<PlotMark>& marks, double x, double y) {
  constexpr double apart = 12;
  for (int ring = 0;; ++ring)
    for (int up = 0; up <= ring; ++up)
      for (const int side : {ring - up, up - ring}) {
        const double at_x = x + apart * side, at_y = y - apart * up;
        const auto is_near = [&](const PlotMark& mark) {
          return mark.found != nullptr && std::hypot(mark.x - at_x, mark.y - at_y) < apart - 1;
        };
        if (std::none_of(marks.begin(), marks.end(), is_near)) return {at_x, at_y};
      }
}

void plot_series(std::vector<PlotMark>& marks, const Series& series, const PlotFrame& frame, std::size_t ink) {
  const Findings* before = nullptr;
  for (const Findings* found : series.points) {
    const Option& option = found->option;
    const double x = frame.x(recovery_seconds(*found));
    const double y = frame.y(found->doubled.value);
    // The line passes through the first renewal period tried at each TTL.
    if (before == nullptr || before->option.ttl != option.ttl) {
      if (before != nullptr)
        marks.push_back(plot_line(frame.x(recovery_seconds(*before)), frame.y(before->doubled.value), x, y, ink));
      before = found;
    }
    marks.push_back(plot_line(x, frame.y(found->doubled.low), x, frame.y(found->doubled.high), ink));
    const auto [free_x, free_y] = free_place(marks, x, y);
    if (free_x != x || free_y != y) marks.push_back(plot_line(x, y, free_x, free_y, ink));
    marks.push_back(plot_marker(free_x, free_y, series.is_own, ink,
                                fmt::format("{}{}{}: {} a month, recovery {}", series.name,
                                            option.renew ? " every " + setting_words(*option.renew) : "",
                                            has_ttl(option) ? ", TTL " + setting_words(option.ttl) : "",
                                            number_words(found->doubled), recovery_words(*found))));
    marks.back().found = found;
  }
}

std::string mark_svg(const PlotMark& mark) {
  const std::string colour = mark.ink == text_ink   ? "currentColor"
                             : mark.ink == grid_ink ? "#88919c40"
                                                    : fmt::format("#{:06x}", series_colours.at(mark.ink));
  const std::string title = mark.text.empty() ? "" : "<title>" + escaped(mark.text) + "</title>";
  switch (mark.shape) {
    case Shape::line:
    case Shape::dashed:
      return fmt::format(R"(<line x1="{:.1f}" y1="{:.1f}" x2="{:.1f}" y2="{:.1f}" stroke="{}"{}/>)", mark.x, mark.y,
                         mark.to_x, mark.to_y, colour, mark.shape == Shape::dashed ? R"( stroke-dasharray="5 4")" : "");
    case Shape::disc:
      return fmt::format(
          R"(<circle cx="{:.1f}" cy="{:.1f}" r="4" fill="{}" stroke="transparent" stroke-width="3">{}</circle>)",
          mark.x, mark.y, colour, title);
    case Shape::ring:
      return fmt::format(R"(<circle cx="{:.1f}" cy="{:.1f}" r="8" fill="none" stroke="{}"/>)", mark.x, mark.y, colour);
    case Shape::diamond:
      return fmt::format(
          R"(<path d="M{:.1f} {:.1f}l5 5l-5 5l-5 -5z" fill="transparent" stroke="{}" stroke-width="1.5">{}</path>)",
          mark.x, mark.y - 5, colour, title);
    case Shape::text:
      break;
  }
  return fmt::format(R"(<text x="{:.1f}" y="{:.1f}" text-anchor="{}">{}</text>)", mark.x, mark.y + 4,
                     mark.anchor == 0   ? "start"
                     : mark.anchor == 1 ? "end"
                                        : "middle",
                     escaped(mark.text));
}

}  // namespace

PlotMarks tradeoff_marks(const JobSystem& system, const Advice& advice, double width) {
  const std::vector<Series> all = series_of(system, advice);
  if (all.empty()) return {};
  const bool has_legend_below = width < 2.5 * legend_width;
  PlotFrame frame = frame_of(system, all);
  frame.right = width - (has_legend_below ? 40 : legend_width);
  std::vector<PlotMark> marks;
  plot_axes(marks, system, frame);
  const double legend_left = has_legend_below ? plot_left : frame.right + 24;
  double legend_y = has_legend_below ? plot_bottom + 68 : plot_top;
  for (std::size_t i = 0; i < all.size(); ++i, legend_y += legend_row) {
    const std::size_t ink = i % series_colours.size();
    plot_series(marks, all[i], frame, ink);
    marks.push_back(plot_marker(legend_left, legend_y, all[i].is_own, ink));
    marks.push_back(plot_text(legend_left + 12, legend_y, all[i].name));
  }
  for (const Findings& found : advice.findings) {
    if (!found.recovery || (!found.option.is_present && &found != &advice.findings.front())) continue;
    const double x = frame.x(recovery_seconds(found));
    const double y = frame.y(found.doubled.value);
    marks.push_back({.shape = Shape::ring, .x = x, .y = y});
    marks.push_back(plot_text(x + 12, y - 12, found.option.is_present ? "today" : "advised"));
  }
  return {std::move(marks), std::max(plot_bottom + 52, legend_y)};
}

std::string tradeoff_svg(const JobSystem& system, const Advice& advice, double width) {
  const PlotMarks plot = tradeoff_marks(system, advice, width);
  if (plot.marks.empty()) return "";
  std::string svg =
      fmt::format(R"(<svg viewBox="0 0 {:.0f} {:.0f}" role="img" aria-label="{} a month against recovery time">)",
                  width, plot.height, duplicates_name(system));
  for (const PlotMark& mark : plot.marks) svg += mark_svg(mark) + "\n";
  return svg + "</svg>\n";
}

std::string tradeoff_plot(const JobSystem& system, const Advice& advice) { return tradeoff_svg(system, advice, 860); }

}  // namespace lockstep::choose
