// A dot for each cell, with a line for its interval. Both axes are logarithmic.
#include <algorithm>
#include <cmath>

#include "lab/report/chart/canvas.hpp"
#include "lab/report/chart_scale.hpp"

namespace lockstep::chart {
namespace {

/// Whole decades around the intervals and the limit.
Interval scatter_values(const Chart& chart) {
  const Scatter& scatter = chart.scatter;
  Interval range{HUGE_VAL, scatter.floor};
  if (scatter.value_limit) range = {scatter.value_limit->at / 2, scatter.value_limit->at * 2};
  for (const Cell& cell : chart.cells) {
    range.low = std::min(range.low, std::max(cell.estimate->value, scatter.floor));
    range.high = std::max(range.high, cell.estimate->interval.high);
  }
  return {std::pow(10.0, std::floor(std::log10(range.low))), std::pow(10.0, std::ceil(std::log10(range.high)))};
}

ChartScale scatter_positions(const Scatter& scatter, const Area& plot) {
  const auto [least, most] = std::minmax_element(scatter.dots.begin(), scatter.dots.end(),
                                                 [](const Dot& a, const Dot& b) { return a.position < b.position; });
  return {least->position / 1.3, most->position * 1.3, plot.left, plot.right, true};
}

/// Those of the chart's columns that lie within the plot and not too close together.
void paint_scatter_columns(const Chart& chart, const ChartScale& across, const Area& plot, const Canvas& canvas) {
  Axis axis{.title = chart.columns.title};
  std::vector<float> xs;
  for (std::size_t i = 0; i < chart.columns.positions.size(); ++i) {
    const auto x = static_cast<float>(across(chart.columns.positions[i]));
    if (x <= plot.left || x >= plot.right - 1 || (!xs.empty() && x < xs.back() + 3.3F * canvas.em)) continue;
    xs.push_back(x);
    axis.labels.push_back(chart.columns.labels[i]);
    canvas.out.sheet.line({x, plot.top}, {x, plot.bottom}, canvas.look.hairline);
  }
  canvas.column_axis(axis, xs, {plot.left, plot.bottom, plot.right, plot.bottom + column_axis_ems * canvas.em});
}

/// The nearest place that is `apart` from all that are taken, and neither beside nor below the plot.
Point free_place(const std::vector<Point>& taken, Point wanted, float apart, const Area& plot) {
  for (int ring = 0;; ++ring)
    for (int up = 0; up <= ring; ++up)
      for (const int side : {ring - up, up - ring}) {
        const Point at{wanted.x + apart * static_cast<float>(side), wanted.y - apart * static_cast<float>(up)};
        const auto is_near = [&](Point other) { return std::hypot(other.x - at.x, other.y - at.y) < apart - 1; };
        if ((side == 0 || (at.x > plot.left && at.x < plot.right)) && std::none_of(taken.begin(), taken.end(), is_near))
          return at;
      }
}

void paint_limits(const Scatter& scatter, const ChartScale& across, const ChartScale& upwards, const Area& plot,
                  const Canvas& canvas) {
  const float em = canvas.em;
  if (const std::optional<Limit>& limit = scatter.value_limit) {
    const auto y = static_cast<float>(upwards(limit->at));
    canvas.out.sheet.dashed({plot.left, y}, {plot.right, y}, canvas.look.ink);
    canvas.label({plot.left + em / 4, y - em * 0.6F}, limit->label, Anchor::left, Face::small, canvas.look.ink);
  }
  if (const std::optional<Limit>& limit = scatter.position_limit) {
    const auto x = static_cast<float>(across(limit->at));
    if (x <= plot.left || x >= plot.right - 1) return;
    canvas.out.sheet.dashed({x, plot.top}, {x, plot.bottom}, canvas.look.ink);
    const bool is_left = x > (plot.left + plot.right) / 2;
    canvas.label({x + (is_left ? -em : em) / 4, plot.top + em * 0.6F}, limit->label,
                 is_left ? Anchor::right : Anchor::left, Face::small, canvas.look.ink);
  }
}

/// A ring around the dot, and the words above all dots near it.
void paint_note(const std::string& note, Point dot, const std::vector<Point>& dots, const Area& plot,
                const Canvas& canvas) {
  const float em = canvas.em, half = canvas.metrics.width(Face::small, note) / 2;
  Point at{std::min(dot.x + half + em / 2, plot.right - half), dot.y - em};
  const auto is_under = [&](Point other) {
    return std::fabs(other.x - at.x) < half + em / 3 && std::fabs(other.y - at.y) < em * 0.8F;
  };
  while (std::any_of(dots.begin(), dots.end(), is_under)) at.y -= em / 2;
  canvas.out.sheet.ring(dot, em / 2, canvas.look.ink);
  if (at.y < dot.y - em * 1.25F)
    canvas.out.sheet.line({dot.x, dot.y - em / 2}, {at.x - half, at.y + em / 2}, canvas.look.quiet);
  canvas.label(at, note, Anchor::middle, Face::small, canvas.look.ink);
}

}  // namespace

float scatter_height(const Chart& chart, float width, const Canvas& canvas) {
  return legend_height(chart, width, canvas) + (20 + column_axis_ems) * canvas.em;
}

void paint_scatter(const Chart& chart, const Area& area, const Canvas& canvas) {
  picture::Sheet& sheet = canvas.out.sheet;
  const float em = canvas.em;
  paint_legend(chart, area, canvas, [&](std::size_t row, Point from, Point to) {
    paint_dot({(from.x + to.x) / 2, from.y}, row, em / 4, canvas.series(row), sheet);
  });
  Area plot{area.left, area.top + legend_height(chart, area.width(), canvas) + em, area.right,
            area.bottom - column_axis_ems * em};
  const Interval values = scatter_values(chart);
  const ChartScale upwards(values.low, values.high, plot.bottom, plot.top, true);
  std::vector<Tick> ticks;
  for (const double value : upwards.ticks())
    ticks.push_back(
        {static_cast<float>(upwards(value)), (ticks.empty() ? "\u2264 " : "") + value_text(value, chart.unit)});
  plot.left = paint_value_axis(ticks, area, canvas);
  const ChartScale across = scatter_positions(chart.scatter, plot);
  paint_scatter_columns(chart, across, plot, canvas);
  paint_limits(chart.scatter, across, upwards, plot, canvas);

  const std::vector<Dot>& dots = chart.scatter.dots;
  const float apart = em * 0.8F;
  std::vector<Point> places;
  std::vector<std::optional<Point>> line_ends(chart.rows.labels.size());
  for (std::size_t i = 0; i < dots.size(); ++i) {
    const Estimate& estimate = *chart.cells[i].estimate;
    const Colour colour = canvas.series(dots[i].row);
    const auto at = [&](double value) {
      return Point{static_cast<float>(across(dots[i].position)), static_cast<float>(upwards(value))};
    };
    if (std::optional<Point>& end = line_ends[dots[i].row]; dots[i].is_on_line) {
      if (end) sheet.line(*end, at(estimate.value), colour, em / 10);
      end = at(estimate.value);
    }
    sheet.line(at(estimate.interval.low), at(estimate.interval.high), colour);
    places.push_back(free_place(places, at(estimate.value), apart, plot));
    if (places.back() != at(estimate.value)) sheet.line(at(estimate.value), places.back(), colour);
  }
  for (std::size_t i = 0; i < dots.size(); ++i) {
    const Point place = places[i];
    paint_dot(place, dots[i].row, em / 4, canvas.series(dots[i].row), sheet);
    canvas.mark(Area{place.x, place.y, place.x, place.y}.grown(apart / 2), chart.cells[i]);
  }
  for (const Note& note : chart.scatter.notes)
    paint_note(note.label, {static_cast<float>(across(note.position)), static_cast<float>(upwards(note.value))}, places,
               plot, canvas);
}

}  // namespace lockstep::chart
