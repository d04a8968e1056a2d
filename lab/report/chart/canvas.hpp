// What the painters of all forms of chart draw with.
#pragma once

#include <functional>

#include "lab/report/chart/chart.hpp"

namespace lockstep::chart {

using picture::Area;
using picture::Colour;
using picture::Face;
using picture::Point;

enum class Anchor : std::uint8_t { left, middle, right };

struct Canvas {
  Painted& out;
  const picture::Look& look;
  const picture::FontMetrics& metrics;
  float em = metrics.em();
  std::size_t chart = 0;

  /// `at` is at half the text's height. A text wider than `room` ends in dots.
  void label(Point at, std::string_view text, Anchor anchor, Face face, Colour colour, float room = 1e9F) const;
  std::vector<std::string> lines(std::string_view text, Face face, float room) const;
  /// Returns where it ends.
  float paragraph(Point at, std::string_view text, Face face, Colour colour, float room) const;
  float paragraph_height(std::string_view text, Face face, float room) const;
  float widest(const std::vector<std::string>& texts, Face face) const;
  /// Those of the labels that fit beside each other within `area`, and the title below them.
  void column_axis(const Axis& axis, const std::vector<float>& places, const Area& area, float room = 1e9F) const;
  Colour series(std::size_t number) const;
  void mark(const Area& area, const Cell& cell) const { out.marks.push_back({area, chart, cell.point, cell.tooltip}); }
};

inline constexpr float column_axis_ems = 2.7F;

/// The range of all intervals, and zero.
Interval range_of(const Chart& chart);

/// Rows differ in shape as well as in colour.
void paint_dot(Point at, std::size_t row, float radius, Colour colour, picture::Sheet& sheet);

/// The rows' names at the top of `area`. `paint_sample` draws a row's look between two points.
void paint_legend(const Chart& chart, const Area& area, const Canvas& canvas,
                  const std::function<void(std::size_t row, Point from, Point to)>& paint_sample);
float legend_height(const Chart& chart, float width, const Canvas& canvas);

struct Tick {
  float y = 0;
  std::string label;
  bool is_zero = false;
};
/// From the lowest up, those that fit, each with a line across `area`. Returns where the lines begin.
float paint_value_axis(const std::vector<Tick>& ticks, const Area& area, const Canvas& canvas);

// Each form says how high it has to be at a width, and paints into an area that is at least so high.
float bars_height(const Chart& chart, float width, const Canvas& canvas);
void paint_bars(const Chart& chart, const Area& area, const Canvas& canvas);
float curves_height(const Chart& chart, float width, const Canvas& canvas);
void paint_curves(const Chart& chart, const Area& area, const Canvas& canvas);
float heat_map_height(const Chart& chart, float width, const Canvas& canvas);
void paint_heat_map(const Chart& chart, const Area& area, const Canvas& canvas);
float scatter_height(const Chart& chart, float width, const Canvas& canvas);
void paint_scatter(const Chart& chart, const Area& area, const Canvas& canvas);

}  // namespace lockstep::chart
