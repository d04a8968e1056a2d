#include "lab/report/chart/canvas.hpp"

#include <algorithm>
#include <array>

#include "lab/report/table.hpp"

namespace lockstep::chart {
namespace {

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

}  // namespace

void Canvas::label(Point at, std::string_view text, Anchor anchor, Face face, Colour colour, float room) const {
  std::string shown(text);
  for (std::size_t columns = std::min<std::size_t>(columns_of(text), 200); metrics.width(face, shown) > room + 0.5F;
       --columns) {
    if (columns < 4) return;
    shown = shortened(text, columns);
  }
  const float left = at.x - metrics.width(face, shown) * static_cast<float>(anchor) / 2;
  if (!shown.empty()) out.sheet.text({left, at.y - metrics.height(face) / 2}, shown, face, colour);
}

std::vector<std::string> Canvas::lines(std::string_view text, Face face, float room) const {
  std::vector<std::string> found(text.empty() ? 0 : 1);
  for (const char c : picture::wrapped(text, metrics, face, room)) {
    if (c == '\n')
      found.emplace_back();
    else
      found.back() += c;
  }
  return found;
}

float Canvas::paragraph(Point at, std::string_view text, Face face, Colour colour, float room) const {
  const float step = metrics.height(face) * 1.15F;
  for (const std::string& line : lines(text, face, room)) {
    label({at.x, at.y + step / 2}, line, Anchor::left, face, colour, room);
    at.y += step;
  }
  return at.y;
}

float Canvas::paragraph_height(std::string_view text, Face face, float room) const {
  return static_cast<float>(lines(text, face, room).size()) * metrics.height(face) * 1.15F;
}

float Canvas::widest(const std::vector<std::string>& texts, Face face) const {
  float most = 0;
  for (const std::string& text : texts) most = std::max(most, metrics.width(face, text));
  return most;
}

void Canvas::column_axis(const Axis& axis, const std::vector<float>& places, const Area& area, float room) const {
  float free_from = area.left - em;
  for (std::size_t i = 0; i < places.size(); ++i) {
    const float half = std::min(room, metrics.width(Face::small, axis.labels[i])) / 2;
    const float middle = std::min(places[i], area.right - half);
    if (middle - half < free_from) continue;
    free_from = middle + half + em * 0.4F;
    label({middle, area.top + em * 0.85F}, axis.labels[i], Anchor::middle, Face::small, look.ink, room);
  }
  label({(area.left + area.right) / 2, area.top + em * 2.1F}, axis.title, Anchor::middle, Face::text, look.quiet,
        area.width());
}

Colour Canvas::series(std::size_t number) const {
  // Okabe and Ito's colours, which remain distinct with any colour vision.
  constexpr std::array<std::uint32_t, 7> colours = {0x0072B2, 0xE69F00, 0x009E73, 0xCC79A7,
                                                    0x56B4E9, 0xD55E00, 0x777777};
  if (look.theme == picture::Theme::print) return look.client(number);
  return mixed(Colour(colours[number % colours.size()]), look.ink, look.theme == picture::Theme::dark ? 0.15 : 0);
}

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

float legend_height(const Chart& chart, float width, const Canvas& canvas) {
  const std::vector<Point> places = legend_places(chart, width, canvas);
  return places.empty() ? 0 : places.back().y + canvas.em * 0.7F;
}

void paint_legend(const Chart& chart, const Area& area, const Canvas& canvas,
                  const std::function<void(std::size_t, Point, Point)>& paint_sample) {
  const float em = canvas.em;
  const std::vector<Point> places = legend_places(chart, area.width(), canvas);
  for (std::size_t row = 0; row < places.size(); ++row) {
    const Point from{area.left + places[row].x, area.top + places[row].y};
    paint_sample(row, from, {from.x + em * 1.3F, from.y});
    canvas.label({from.x + em * 1.7F, from.y}, chart.rows.labels[row], Anchor::left, Face::small, canvas.look.ink,
                 area.right - from.x - em * 1.7F);
  }
}

float paint_value_axis(const std::vector<Tick>& ticks, const Area& area, const Canvas& canvas) {
  float widest = 0;
  for (const Tick& tick : ticks) widest = std::max(widest, canvas.metrics.width(Face::small, tick.label));
  const float left = area.left + widest + canvas.em * 0.4F;
  float free_below = area.bottom;
  for (const Tick& tick : ticks) {
    if (tick.y > free_below) continue;
    free_below = tick.y - canvas.em;
    canvas.out.sheet.line({left, tick.y}, {area.right, tick.y},
                          tick.is_zero ? canvas.look.faint : canvas.look.hairline);
    canvas.label({left - canvas.em * 0.4F, tick.y}, tick.label, Anchor::right, Face::small, canvas.look.quiet);
  }
  return left;
}

Interval range_of(const Chart& chart) {
  Interval range{0, 0};
  for (const Cell& cell : chart.cells) {
    if (!cell.estimate) continue;
    range.low = std::min(range.low, cell.estimate->interval.low);
    range.high = std::max(range.high, cell.estimate->interval.high);
  }
  // On a scale that ends at its upper bound, no failure at all would look like many.
  const auto has_value = [](const Cell& cell) { return cell.estimate && cell.estimate->value != 0; };
  if (chart.unit == MetricUnit::share && std::none_of(chart.cells.begin(), chart.cells.end(), has_value))
    range.high = 1;
  return range;
}

}  // namespace lockstep::chart
