// A curve for each row over the columns, with a band for its intervals.
#include <algorithm>
#include <array>
#include <cmath>

#include "sim/report/chart/canvas.hpp"
#include "sim/report/chart_scale.hpp"

namespace lockstep::chart {
namespace {

/// One point stands for the whole row: the parameter does not apply.
bool is_level(const Chart& chart, std::size_t row) {
  return chart.columns.labels.size() > 1 && chart.at(row, 0).point == chart.at(row, 1).point;
}

/// Where each row's name begins, from the legend's corner; none if there is one row without a name.
std::vector<Point> legend_places(const Chart& chart, float width, const Canvas& canvas) {
  std::vector<Point> places;
  Point next{0, canvas.em * 0.6F};
  for (const std::string& name : chart.rows.labels) {
    if (name.empty()) break;
    const float wide = canvas.metrics.width(Face::small, name) + canvas.em * 1.7F;
    if (next.x > 0 && next.x + wide > width) next = {0, next.y + canvas.em * 1.15F};
    places.push_back(next);
    next.x += wide + canvas.em * 0.8F;
  }
  return places;
}

float legend_height(const std::vector<Point>& places, float em) {
  return places.empty() ? 0 : places.back().y + em * 0.7F;
}

/// Rows differ in shape as well as in colour.
void paint_dot(Point at, std::size_t row, float radius, Colour colour, picture::Sheet& sheet) {
  const float r = radius * 1.25F;
  switch (row % 4) {
    case 0:
      return sheet.disc(at, radius, colour);
    case 1:
      return sheet.fill(Area{at.x, at.y, at.x, at.y}.grown(radius * 0.9F), colour);
    case 2:
      return sheet.polygon(
          std::array<Point, 3>{{{at.x, at.y - r}, {at.x + r, at.y + radius}, {at.x - r, at.y + radius}}}, colour);
    default:
      return sheet.polygon(
          std::array<Point, 4>{{{at.x, at.y - r}, {at.x + r, at.y}, {at.x, at.y + r}, {at.x - r, at.y}}}, colour);
  }
}

/// Logarithmic if that spreads the values more evenly.
std::vector<float> column_places(const std::vector<double>& values, float left, float right) {
  const auto places_on = [&](bool is_logarithmic) {
    const ChartScale scale(values.front(), values.back(), left, right, is_logarithmic);
    std::vector<float> places(values.size());
    std::transform(values.begin(), values.end(), places.begin(),
                   [&scale](double value) { return static_cast<float>(scale(value)); });
    return places;
  };
  const bool is_geometric = values.size() > 2 && values.front() > 0 && values.back() >= 16 * values.front() &&
                            values[(values.size() - 1) / 2] < values.back() / 3.5;
  return places_on(is_geometric);
}

/// Logarithmic if the values span two decades and none is zero.
ChartScale value_scale(const Chart& chart, float bottom, float top) {
  const Interval range = range_of(chart);
  double least = range.high;
  for (const Cell& cell : chart.cells)
    if (cell.estimate) least = std::min(least, cell.estimate->value);
  const double high = chart.unit == MetricUnit::share ? std::min(1.0, range.high * 1.05) : range.high * 1.05;
  if (least > 0 && high / least >= 100) return {std::pow(10.0, std::floor(std::log10(least))), high, bottom, top, true};
  return {range.low, high, bottom, top, false};
}

void paint_curve(const Chart& chart, std::size_t row, const std::vector<float>& xs, float shift,
                 const ChartScale& scale, const Canvas& canvas) {
  picture::Sheet& sheet = canvas.out.sheet;
  const float em = canvas.em;
  const Colour colour = canvas.series(chart.at(row, 0).colour);
  const auto at = [&](std::size_t column, double value) {
    return Point{xs[column] + shift, static_cast<float>(scale(value))};
  };
  for (std::size_t i = 1; i < xs.size(); ++i) {
    const std::optional<Estimate>&from = chart.at(row, i - 1).estimate, &to = chart.at(row, i).estimate;
    if (!from || !to) continue;
    sheet.polygon(std::array{at(i - 1, from->interval.high), at(i, to->interval.high), at(i, to->interval.low),
                             at(i - 1, from->interval.low)},
                  colour.faded(0.14));
    if (is_level(chart, row))
      sheet.dashed(at(i - 1, from->value), at(i, to->value), colour, em / 8);
    else
      sheet.line(at(i - 1, from->value), at(i, to->value), colour, em / 8);
  }
  for (std::size_t i = 0; i < xs.size(); ++i) {
    const Cell& cell = chart.at(row, i);
    if (!cell.estimate) continue;
    const Point dot = at(i, cell.estimate->value);
    if (cell.is_doubtful) {
      sheet.disc(dot, em / 4, canvas.look.ground);
      sheet.ring(dot, em / 4, colour, em / 12);
    } else if (!is_level(chart, row)) {
      paint_dot(dot, row, em / 4.5F, colour, sheet);
    }
    canvas.mark(Area{dot.x, dot.y, dot.x, dot.y}.grown(em / 2), cell);
  }
}

}  // namespace

float curves_height(const Chart& chart, float width, const Canvas& canvas) {
  return legend_height(legend_places(chart, width, canvas), canvas.em) + (7 + column_axis_ems) * canvas.em;
}

void paint_curves(const Chart& chart, const Area& area, const Canvas& canvas) {
  picture::Sheet& sheet = canvas.out.sheet;
  const picture::Look& look = canvas.look;
  const float em = canvas.em;
  const std::vector<Point> legend = legend_places(chart, area.width(), canvas);
  for (std::size_t row = 0; row < legend.size(); ++row) {
    const Point from{area.left + legend[row].x, area.top + legend[row].y}, to{from.x + em * 1.3F, from.y};
    const Colour colour = canvas.series(chart.at(row, 0).colour);
    if (is_level(chart, row)) {
      sheet.dashed(from, to, colour, em / 8);
    } else {
      sheet.line(from, to, colour, em / 8);
      paint_dot({(from.x + to.x) / 2, from.y}, row, em / 4.5F, colour, sheet);
    }
    canvas.label({from.x + em * 1.7F, from.y}, chart.rows.labels[row], Anchor::left, Face::small, look.ink,
                 area.right - from.x - em * 1.7F);
  }

  const float bottom = area.bottom - column_axis_ems * em;
  const ChartScale scale = value_scale(chart, bottom, area.top + legend_height(legend, em) + em * 0.6F);
  const std::vector<double> ticks = scale.ticks();
  std::vector<std::string> texts(ticks.size());
  std::transform(ticks.begin(), ticks.end(), texts.begin(),
                 [&chart](double tick) { return value_text(tick, chart.unit); });
  const float left = area.left + canvas.widest(texts, Face::small) + em * 0.4F;
  float free_below = area.bottom;
  for (std::size_t i = 0; i < ticks.size(); ++i) {
    const auto y = static_cast<float>(scale(ticks[i]));
    if (y > free_below) continue;
    free_below = y - em;
    sheet.line({left, y}, {area.right, y}, ticks[i] == 0 ? look.faint : look.hairline);
    canvas.label({left - em * 0.4F, y}, texts[i], Anchor::right, Face::small, look.quiet);
  }
  const std::vector<float> xs = column_places(chart.columns.positions, left + em * 1.2F, area.right - em * 1.2F);
  for (const float x : xs) sheet.line({x, bottom}, {x, bottom + em / 4}, look.faint);
  canvas.column_axis(chart.columns, xs, {left, bottom, area.right, area.bottom});

  // Side by side, so that a curve does not hide one with the same values.
  const auto rows = static_cast<float>(chart.rows.labels.size());
  const float apart = std::min({em * 0.3F, em * 1.6F / rows, area.width() / static_cast<float>(xs.size()) / rows / 3});
  for (std::size_t row = 0; row < chart.rows.labels.size(); ++row)
    paint_curve(chart, row, xs, apart * (static_cast<float>(row) - (rows - 1) / 2), scale, canvas);
}

}  // namespace lockstep::chart
