#include "lab/report/picture/font_metrics.hpp"

#include <array>
#include <cmath>

#include "sim/kernel/utf8.hpp"

namespace lockstep::picture {
namespace {

/// Of the letters of Inter from the blank to the tilde, in thousandths of the font's size.
constexpr std::array<std::uint16_t, 95> letter_widths = {
    281, 278, 403, 631, 638, 812, 639, 222, 362, 362, 500, 659, 280, 460, 276, 357, 625, 464, 605,
    636, 642, 608, 624, 571, 616, 624, 276, 280, 659, 659, 659, 507, 936, 676, 651, 727, 719, 598,
    587, 743, 740, 264, 543, 652, 562, 889, 753, 761, 635, 761, 639, 638, 642, 741, 676, 949, 642,
    665, 625, 362, 357, 362, 469, 452, 497, 564, 621, 558, 621, 582, 361, 609, 591, 237, 237, 544,
    237, 869, 585, 597, 609, 609, 372, 523, 364, 581, 557, 812, 540, 557, 541, 362, 327, 362, 659};
constexpr std::uint32_t other_width = 620, mono_width = 600;
constexpr float heavier = 1.035F;

bool is_unit(std::string_view word) {
  while (!word.empty() && (word.back() == ',' || word.back() == '.' || word.back() == ';' || word.back() == ')'))
    word.remove_suffix(1);
  return word == "s" || word == "ms" || word == "us" || word == "ns" || word == "min" || word == "h" || word == "%";
}

}  // namespace

float FontMetrics::font_size(Face face) const { return std::floor(height(face) + 0.5F) * 0.83F; }

float FontMetrics::width(Face face, std::string_view text) const {
  std::uint32_t thousandths = 0;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (!utf8::begins_character(c)) continue;  // a letter of several bytes counts once
    if (face == Face::mono)
      thousandths += mono_width;
    else
      thousandths += byte >= 32 && byte < 127 ? letter_widths[byte - 32u] : other_width;
  }
  const bool is_heavy = face == Face::strong || face == Face::title;
  return static_cast<float>(thousandths) / 1000 * font_size(face) * (is_heavy ? heavier : 1.0F);
}

std::string wrapped(std::string_view text, const FontMetrics& metrics, Face face, float wide) {
  if (metrics.width(face, text) <= wide && text.find('\n') == std::string_view::npos) return std::string(text);
  std::string out;
  std::size_t line = 0;  // where the present line begins
  float taken = 0;       // of that line, up to the last word
  for (std::size_t at = 0; at < text.size();) {
    std::size_t end = std::min(text.find_first_of(" \n", at), text.size());
    if (end < text.size() && text[end] == ' ') {
      const std::size_t next = std::min(text.find_first_of(" \n", end + 1), text.size());
      if (is_unit(text.substr(end + 1, next - end - 1))) end = next;
    }
    taken = at > line ? taken + metrics.width(face, text.substr(at - 1, end - at + 1)) : metrics.width(face, text.substr(at, end - at));
    // The sum has rounding errors, so near the end the line is measured whole.
    if (at > line && taken > wide - 1 && metrics.width(face, text.substr(line, end - line)) > wide) {
      taken = metrics.width(face, text.substr(at, end - at));
      const std::string_view full = text.substr(line, at - line);
      out.append(full.substr(0, full.find_last_not_of(' ') + 1)) += '\n';
      line = at;
    }
    at = end + 1;
    if (end < text.size() && text[end] == '\n') {
      out += text.substr(line, at - line);
      line = at;
    }
  }
  out += text.substr(line);
  return out;
}

}  // namespace lockstep::picture
