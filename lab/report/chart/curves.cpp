// A curve for each row over the columns, with a band for its intervals.
#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "lab/report/chart/canvas.hpp"
#include "lab/report/chart/scales.hpp"

namespace lockstep::chart {
namespace {

/// One point stands for the whole row: the parameter does not apply.
bool is_level(const Chart& chart, std::size_t row) {
  return !chart.has_point_per_row && chart.column_count() > 1 && chart.at(row, 0).point == chart.at(row, 1).point;
}

/// Lines have an axis of round values. Curves have one of their columns.
void paint_column_axis(const Chart& chart, const ChartScale& scale, const Area& area, const Canvas& canvas) {
  Axis axis = chart.columns;
  axis.title += words_of_scale(column_scale_of(chart));
  if (chart.form == Form::lines) {
    axis.positions = scale.ticks();
    for (const double tick : axis.positions) axis.labels.push_back(value_text(tick, chart.x_unit));
  }
  std::vector<float> xs;
  for (const double position : axis.positions) {
    xs.push_back(static_cast<float>(scale(position)));
    canvas.out.sheet.line({xs.back(), area.top}, {xs.back(), area.top + canvas.em / 4}, canvas.look.faint);
  }
  canvas.column_axis(axis, xs, area);
}

/// The labels take the first of two lines that is free.
void paint_shades(const Chart& chart, const ChartScale& scale, const Area& plot, const Canvas& canvas) {
  std::vector<Shade> shades = chart.shades;
  std::stable_sort(shades.begin(), shades.end(), [](const Shade& a, const Shade& b) { return a.from < b.from; });
  std::array<float, 2> free_from = {plot.left - canvas.em, plot.left - canvas.em};
  for (const Shade& shade : shades) {
    const auto left = static_cast<float>(scale(shade.from)), right = static_cast<float>(scale(shade.to));
    canvas.out.sheet.fill({left, plot.top, right, plot.bottom}, canvas.look.ink.faded(0.11 * shade.strength));
    const float wide = std::min(canvas.metrics.width(Face::small, shade.label), plot.width() * 0.6F);
    const float from = std::min(left, plot.right - wide);
    const std::size_t line = from >= free_from[0] ? 0 : 1;
    if (shade.label.empty() || from < free_from[line]) continue;
    free_from[line] = from + wide + canvas.em / 2;
    canvas.label({from, plot.top - canvas.em * (0.6F + static_cast<float>(line) * 0.9F)}, shade.label, Anchor::left,
                 Face::small, canvas.look.quiet, wide);
  }
}

float shades_height(const Chart& chart, float em) { return chart.shades.empty() ? 0 : 1.6F * em; }

void paint_curve(const Chart& chart, std::size_t row, const std::vector<float>& xs, float shift, const ValueAxis& scale,
                 const Canvas& canvas) {
  picture::Sheet& sheet = canvas.out.sheet;
  const float em = canvas.em;
  const Colour colour = canvas.series(chart.at(row, 0).colour);
  const auto at = [&](std::size_t column, double value) { return Point{xs[column] + shift, scale(value)}; };
  for (std::size_t i = 1; i < xs.size(); ++i) {
    const std::optional<Estimate>&from = chart.at(row, i - 1).estimate, &to = chart.at(row, i).estimate;
    if (!from || !to || !scale.can_show(from->value) || !scale.can_show(to->value)) continue;
    sheet.polygon(std::array{at(i - 1, from->interval.high), at(i, to->interval.high), at(i, to->interval.low),
                             at(i - 1, from->interval.low)},
                  colour.faded(0.14));
    if (is_level(chart, row))
      sheet.dashed(at(i - 1, from->value), at(i, to->value), colour, em / 8);
    else
      sheet.line(at(i - 1, from->value), at(i, to->value), colour, em / 8);
  }
  bool has_mark = false;
  for (std::size_t i = 0; i < xs.size(); ++i) {
    const Cell& cell = chart.at(row, i);
    if (!cell.estimate) continue;
    const bool is_bound = !scale.can_show(cell.estimate->value);
    const Point dot = at(i, is_bound ? scale.bound_of(*cell.estimate) : cell.estimate->value);
    const bool is_marked = !chart.has_point_per_row || !std::exchange(has_mark, true);
    if (chart.form == Form::lines) {
      // A value without neighbours has no line.
      if (!is_bound && (i == 0 || !chart.at(row, i - 1).estimate) &&
          (i + 1 == xs.size() || !chart.at(row, i + 1).estimate))
        sheet.disc(dot, em / 8, colour);
    } else if (cell.is_doubtful || is_bound) {
      sheet.disc(dot, em / 4, canvas.look.ground);
      sheet.ring(dot, em / 4, colour, em / 12);
    } else if (!is_level(chart, row)) {
      paint_dot(dot, row, em / 4.5F, colour, sheet);
    }
    if (cell.is_lower_bound && chart.form == Form::curves)
      canvas.label({dot.x - em / 3, dot.y - em / 2}, "\u2265", Anchor::right, Face::small, colour);
    if (is_marked) canvas.mark(Area{dot.x, dot.y, dot.x, dot.y}.grown(em / 2), cell);
  }
}

}  // namespace

float curves_height(const Chart& chart, float width, const Canvas& canvas) {
  return legend_height(chart, width, canvas) + shades_height(chart, canvas.em) + (7 + column_axis_ems) * canvas.em;
}

void paint_curves(const Chart& chart, const Area& area, const Canvas& canvas) {
  picture::Sheet& sheet = canvas.out.sheet;
  const float em = canvas.em;
  paint_legend(chart, area, canvas, [&](std::size_t row, Point from, Point to) {
    const Colour colour = canvas.series(chart.at(row, 0).colour);
    if (is_level(chart, row)) {
      sheet.dashed(from, to, colour, em / 8);
    } else {
      sheet.line(from, to, colour, em / 8);
      paint_dot({(from.x + to.x) / 2, from.y}, row, em / 4.5F, colour, sheet);
    }
  });

  const float bottom = area.bottom - column_axis_ems * em;
  const float top = area.top + legend_height(chart, area.width(), canvas) + shades_height(chart, em) + em * 0.6F;
  const ValueAxis scale(chart, bottom, top, 0.05);
  std::vector<Tick> ticks;
  for (const double value : scale.ticks()) ticks.push_back({scale(value), value_text(value, chart.unit), value == 0});
  const float left = paint_value_axis(ticks, area, canvas);
  const std::vector<double>& positions = chart.columns.positions;
  const bool is_log = column_scale_of(chart) == Scale::log, is_lines = chart.form == Form::lines;
  const double margin = is_lines && !is_log && positions.size() > 1 ? (positions[1] - positions[0]) / 2 : 0;
  const float inset = is_lines ? 0 : em * 1.2F;
  const ChartScale across(is_lines && !is_log ? 0 : positions.front(), positions.back() + margin, left + inset,
                          area.right - inset, is_log);
  std::vector<float> xs(positions.size());
  std::transform(positions.begin(), positions.end(), xs.begin(),
                 [&across](double one) { return static_cast<float>(across(one)); });
  paint_shades(chart, across, {left, top, area.right, bottom}, canvas);
  paint_column_axis(chart, across, {left, bottom, area.right, area.bottom}, canvas);

  // Side by side, so that a curve does not hide one with the same values.
  const auto rows = static_cast<float>(chart.rows.labels.size());
  float gap = area.width();
  for (std::size_t i = 1; i < xs.size(); ++i) gap = std::min(gap, xs[i] - xs[i - 1]);
  const float apart = is_lines ? 0 : std::min({em * 0.2F, em * 0.8F / rows, gap / rows / 6});
  for (std::size_t row = 0; row < chart.rows.labels.size(); ++row)
    paint_curve(chart, row, xs, apart * (static_cast<float>(row) - (rows - 1) / 2), scale, canvas);
}

}  // namespace lockstep::chart
