// A horizontal bar for each row, with its interval and its value.
#include <algorithm>

#include "lab/report/chart/canvas.hpp"
#include "lab/report/chart/scales.hpp"

namespace lockstep::chart {
namespace {

struct BarLayout {
  float names, row = 0;

  BarLayout(const Chart& chart, float width, const Canvas& canvas)
      : names(std::min(canvas.widest(chart.rows.labels, Face::text) + 1, width * 0.42F)) {
    for (const std::string& name : chart.rows.labels)
      row = std::max(row, canvas.paragraph_height(name, Face::text, names));
    row = std::max(row, canvas.em) + canvas.em * 0.4F;
  }
};

std::string bar_text(const Cell& cell) { return cell.is_doubtful ? cell.interval : cell.text; }

}  // namespace

float bars_height(const Chart& chart, float width, const Canvas& canvas) {
  return BarLayout(chart, width, canvas).row * static_cast<float>(chart.cells.size());
}

void paint_bars(const Chart& chart, const Area& area, const Canvas& canvas) {
  picture::Sheet& sheet = canvas.out.sheet;
  const picture::Look& look = canvas.look;
  const float em = canvas.em;
  const BarLayout layout(chart, area.width(), canvas);
  const float row = std::min(area.height() / static_cast<float>(chart.cells.size()), std::max(layout.row, 4.5F * em));
  float values = 0;
  for (const Cell& cell : chart.cells)
    if (cell.estimate) values = std::max(values, canvas.metrics.width(Face::strong, cell.text));
  const ValueAxis x(chart, area.left + layout.names + em * 0.6F, area.right - values - em / 2, 0);

  for (std::size_t i = 0; i < chart.cells.size(); ++i) {
    const Cell& cell = chart.cells[i];
    const std::string& name = chart.rows.labels[i];
    const float top = area.top + row * static_cast<float>(i), middle = top + row / 2;
    canvas.paragraph({area.left, middle - canvas.paragraph_height(name, Face::text, layout.names) / 2}, name,
                     Face::text, look.ink, layout.names);
    sheet.line({x(0), top}, {x(0), top + row}, look.faint);
    float end = x(0);
    const bool has_bar = cell.estimate && !cell.is_doubtful;
    if (cell.estimate && has_bar) {
      const float value = x(cell.estimate->value), half = row * 0.32F, cap = em * 0.2F;
      const float low = x(cell.estimate->interval.low), high = x(cell.estimate->interval.high);
      const Colour whisker = cell.estimate->value == 0 ? look.faint : look.ink;
      sheet.fill({std::min(end, value), middle - half, std::max(end, value), middle + half},
                 canvas.series(cell.colour));
      sheet.line({low, middle}, {high, middle}, whisker, em / 14);
      for (const float bound : {low, high}) sheet.line({bound, middle - cap}, {bound, middle + cap}, whisker, em / 14);
      end = std::max(end, high);
    }
    canvas.label({end + em * 0.4F, middle}, bar_text(cell), Anchor::left, has_bar ? Face::strong : Face::text,
                 has_bar ? look.ink : look.quiet, area.right - end - em * 0.4F);
    canvas.mark({area.left, top, area.right, top + row}, cell);
  }
}

}  // namespace lockstep::chart
