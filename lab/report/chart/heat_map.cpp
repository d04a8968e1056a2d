// A cell for each row and column, the stronger in colour the larger its value.
#include <algorithm>
#include <cmath>

#include "lab/report/chart/canvas.hpp"

namespace lockstep::chart {
namespace {

constexpr float heat_head_ems = 1.5F;

/// Zero has no colour, and anything else visibly has some.
Colour heat_colour(const Chart& chart, double value, const picture::Look& look) {
  if (value == 0 || chart.darkest <= 0) return look.panel;
  const bool is_dark = look.theme == picture::Theme::dark;
  const Colour full = chart.is_harm ? Colour(is_dark ? 0xF2703A : 0xB5400E) : Colour(is_dark ? 0x56B4E9 : 0x0063A0);
  return mixed(look.ground, full, 0.14 + 0.86 * std::min(1.0, std::fabs(value) / chart.darkest));
}

void paint_heat_scale(const Chart& chart, Point right, const Canvas& canvas) {
  constexpr int steps = 6;
  const std::string most = value_text(chart.darkest, chart.unit);
  canvas.label(right, most, Anchor::right, Face::small, canvas.look.quiet);
  const float step = canvas.em * 0.6F;
  float x = right.x - canvas.metrics.width(Face::small, most) - step / 2;
  for (int i = steps; i >= 0; --i, x -= step)
    canvas.out.sheet.fill({x - step, right.y - step / 2, x, right.y + step / 2},
                          heat_colour(chart, chart.darkest * i / steps, canvas.look));
  canvas.label({x - step / 2, right.y}, "0", Anchor::right, Face::small, canvas.look.quiet);
}

}  // namespace

float heat_map_height(const Chart& chart, float /*width*/, const Canvas& canvas) {
  return canvas.em *
         (heat_head_ems + column_axis_ems + std::min(1.3F * static_cast<float>(chart.rows.labels.size()), 20.0F));
}

void paint_heat_map(const Chart& chart, const Area& area, const Canvas& canvas) {
  const picture::Look& look = canvas.look;
  const float em = canvas.em;
  const std::size_t rows = chart.rows.labels.size(), columns = chart.columns.labels.size();
  const float names = std::min(canvas.widest(chart.rows.labels, Face::small), area.width() * 0.35F);
  const float left = area.left + names + em / 2, top = area.top + heat_head_ems * em;
  const float wide = (area.right - left) / static_cast<float>(columns);
  const float high = std::min((area.bottom - column_axis_ems * em - top) / static_cast<float>(rows), 6 * em);

  float value_width = 0, interval_width = 0;
  for (const Cell& cell : chart.cells) {
    value_width = std::max(value_width, canvas.metrics.width(Face::small, cell.text));
    interval_width = std::max(interval_width, canvas.metrics.width(Face::small, cell.interval));
  }
  const bool has_values = value_width + 2 <= wide && high >= em;
  const Face face = value_width * 1.45F <= wide && high >= em * 1.25F ? Face::strong : Face::small;
  const bool has_intervals = has_values && interval_width + 4 <= wide && high >= em * 2.2F;
  canvas.label({area.left, area.top + em * 0.6F}, chart.rows.title, Anchor::left, Face::text, look.quiet,
               area.width() - (has_values ? 0 : 9 * em));
  if (!has_values) paint_heat_scale(chart, {area.right, area.top + em * 0.6F}, canvas);

  const auto named_every = static_cast<std::size_t>(std::ceil(em / high));
  std::vector<float> xs(columns);
  for (std::size_t row = 0; row < rows; ++row) {
    const float y = top + high * (static_cast<float>(row) + 0.5F);
    if (row % named_every == 0)
      canvas.label({left - em / 2, y}, chart.rows.labels[row], Anchor::right, Face::small, look.ink, names);
    for (std::size_t column = 0; column < columns; ++column) {
      const Cell& cell = chart.at(row, column);
      const float x = xs[column] = left + wide * (static_cast<float>(column) + 0.5F);
      const Area whole{x - wide / 2, y - high / 2, x + wide / 2, y + high / 2};
      const Area box = whole.grown(-std::min({1.0F, wide / 10, high / 10}));
      const double value = cell.estimate ? cell.estimate->value : 0;
      const Colour colour = heat_colour(chart, value, look);
      const Colour ink = value == 0 ? look.quiet : picture::Look::ink_on(colour);
      canvas.out.sheet.fill(box, colour);
      if (cell.is_doubtful || !cell.estimate) canvas.out.sheet.hatch(box, look.faint.faded(0.4), em / 2);
      if (has_values)
        canvas.label({x, y - (has_intervals ? em * 0.45F : 0)}, cell.is_doubtful ? "?" : cell.text, Anchor::middle,
                     face, ink);
      if (has_intervals) canvas.label({x, y + em * 0.55F}, cell.interval, Anchor::middle, Face::small, ink);
      canvas.mark(whole, cell);
    }
  }
  canvas.column_axis(chart.columns, xs, {left, top + high * static_cast<float>(rows), area.right, area.bottom},
                     std::max(wide - em / 2, 4 * em));
}

}  // namespace lockstep::chart
