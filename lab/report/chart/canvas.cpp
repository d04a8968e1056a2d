#include "lab/report/chart/canvas.hpp"

#include <algorithm>
#include <array>

#include "lab/report/table.hpp"

namespace lockstep::chart {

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
