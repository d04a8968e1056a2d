#include "lab/report/stage/pen.hpp"

#include <algorithm>

#include "sim/kernel/utf8.hpp"

namespace lockstep::stage {
namespace {

const picture::FontMetrics unit_letters(100);

/// With an ellipsis, so that it is at most `wide`.
std::string cut_short(std::string text, Face face, float height, float wide) {
  if (width_of(text, face, height) <= wide + 0.5F) return text;
  text.resize(std::min<std::size_t>(text.size(), 400));
  while (!text.empty() && width_of(text + "\u2026", face, height) > wide)
    text.resize(utf8::head(text, text.size() - 1).size());
  return text + "\u2026";
}

}  // namespace

float width_of(std::string_view text, Face face, float height) { return unit_letters.width(face, text) * height / 100; }

float smallest_line(const Area& window, float scale) {
  return std::max(13.4F * scale, std::min(window.width() / 98, window.height() / 44));
}

Area write(const Pen& pen, const Area& room, const Wordings& wordings, Face face, Colour colour, Align align) {
  if (wordings.empty() || room.width() <= 0) return room;
  const auto part_for = [&](const std::string& text) {
    return std::min(1.0F, room.width() / std::max(width_of(text, face, room.height()), 1.0F));
  };
  const float least = std::min(1.0F, pen.smallest / room.height());
  const auto chosen = std::find_if(wordings.begin(), wordings.end() - 1,
                                   [&](auto& text) { return part_for(text) >= std::max(0.8F, least); });
  const float high = room.height() * std::max({part_for(*chosen), 0.55F, least});
  const std::string text = cut_short(*chosen, face, high, room.width());
  const float wide = width_of(text, face, high), top = (room.top + room.bottom - high) / 2;
  const float left = align == Align::left    ? room.left
                     : align == Align::right ? room.right - wide
                                             : (room.left + room.right - wide) / 2;
  const Area box{left, top, left + wide, top + high};
  pen.sheet.fitted_text(box, text, face, colour);
  return box;
}

void write_paragraph(const Pen& pen, const Area& room, std::string_view text, float height, Colour colour, Face face) {
  constexpr float spacing = 1.08F;
  std::vector<std::string> lines;
  // Rather a little smaller than a second line with one word.
  if (const float part = room.width() / width_of(text, face, height); part >= 0.85F && part < 1)
    height = std::max(height * part * 0.99F, pen.smallest);
  for (const float smallest = std::max(height * 0.45F, pen.smallest);; height = std::max(height * 0.93F, smallest)) {
    const std::string all = picture::wrapped(text, unit_letters, face, room.width() * 100 / height);
    lines.clear();
    for (std::size_t at = 0; at < all.size(); at += lines.back().size() + 1)
      lines.push_back(all.substr(at, all.find('\n', at) - at));
    const auto most = std::max<std::size_t>(1, static_cast<std::size_t>(room.height() / (height * spacing)));
    if (lines.size() <= most) break;
    if (height > smallest) continue;
    lines.resize(most);
    lines.back() += "\u2026";
    break;
  }
  float top = (room.top + room.bottom - static_cast<float>(lines.size()) * height * spacing) / 2;
  for (const std::string& line : lines) {
    write(pen, {room.left, top, room.right, top + height}, {line}, face, colour);
    top += height * spacing;
  }
}

void draw_cross(picture::Sheet& sheet, Point at, float arm, Colour colour) {
  sheet.line({at.x - arm, at.y - arm}, {at.x + arm, at.y + arm}, colour, arm * 0.5F);
  sheet.line({at.x - arm, at.y + arm}, {at.x + arm, at.y - arm}, colour, arm * 0.5F);
}

}  // namespace lockstep::stage
