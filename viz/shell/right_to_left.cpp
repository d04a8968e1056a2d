#include "viz/shell/right_to_left.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "sim/kernel/utf8.hpp"

namespace lockstep::viz {
namespace {

/// Unicode's presentation forms follow each other: isolated, final, and if there are four, initial and medial.
struct ArabicForms {
  unsigned letter, isolated, count;
};
constexpr std::array<ArabicForms, 48> arabic_forms = {
    {{0x622, 0xFE81, 2}, {0x623, 0xFE83, 2}, {0x624, 0xFE85, 2}, {0x625, 0xFE87, 2}, {0x626, 0xFE89, 4},
     {0x627, 0xFE8D, 2}, {0x628, 0xFE8F, 4}, {0x629, 0xFE93, 2}, {0x62A, 0xFE95, 4}, {0x62B, 0xFE99, 4},
     {0x62C, 0xFE9D, 4}, {0x62D, 0xFEA1, 4}, {0x62E, 0xFEA5, 4}, {0x62F, 0xFEA9, 2}, {0x630, 0xFEAB, 2},
     {0x631, 0xFEAD, 2}, {0x632, 0xFEAF, 2}, {0x633, 0xFEB1, 4}, {0x634, 0xFEB5, 4}, {0x635, 0xFEB9, 4},
     {0x636, 0xFEBD, 4}, {0x637, 0xFEC1, 4}, {0x638, 0xFEC5, 4}, {0x639, 0xFEC9, 4}, {0x63A, 0xFECD, 4},
     {0x641, 0xFED1, 4}, {0x642, 0xFED5, 4}, {0x643, 0xFED9, 4}, {0x644, 0xFEDD, 4}, {0x645, 0xFEE1, 4},
     {0x646, 0xFEE5, 4}, {0x647, 0xFEE9, 4}, {0x648, 0xFEED, 2}, {0x649, 0xFEEF, 2}, {0x64A, 0xFEF1, 4},
     {0x679, 0xFB66, 4}, {0x67E, 0xFB56, 4}, {0x686, 0xFB7A, 4}, {0x688, 0xFB88, 2}, {0x691, 0xFB8C, 2},
     {0x698, 0xFB8A, 2}, {0x6A9, 0xFB8E, 4}, {0x6AF, 0xFB92, 4}, {0x6BA, 0xFB9E, 2}, {0x6BE, 0xFBAA, 4},
     {0x6C1, 0xFBA6, 4}, {0x6CC, 0xFBFC, 4}, {0x6D2, 0xFBAE, 2}}};

ArabicForms forms_of(unsigned letter) {
  const auto found = std::find_if(arabic_forms.begin(), arabic_forms.end(),
                                  [letter](const ArabicForms& forms) { return forms.letter == letter; });
  return found == arabic_forms.end() ? ArabicForms{letter, letter, 1} : *found;
}

bool may_begin_right_to_left(char byte) {
  return static_cast<unsigned char>(byte) >= 0xD6 && static_cast<unsigned char>(byte) <= 0xDB;
}

/// The Hebrew or Arabic letter in the first two bytes, or zero.
unsigned right_to_left_letter(std::string_view text) {
  if (text.size() < 2 || !may_begin_right_to_left(text[0])) return 0;
  const unsigned code = utf8::take(text).code;
  const bool is_digit = (code >= 0x660 && code <= 0x669) || (code >= 0x6F0 && code <= 0x6F9);
  return code >= 0x590 && !is_digit ? code : 0;
}

void append_reversed(const std::vector<ArabicForms>& word, std::string& out) {
  const auto joins_previous = [&word](std::size_t i) {
    return i > 0 && i < word.size() && word[i - 1].count == 4 && word[i].count > 1;
  };
  for (std::size_t i = word.size(); i-- > 0;) {
    const unsigned code = word[i].isolated + (joins_previous(i) ? 1U : 0U) + (joins_previous(i + 1) ? 2U : 0U);
    utf8::append(out, code);
  }
}

}  // namespace

std::string in_visual_order(std::string_view text) {
  if (std::none_of(text.begin(), text.end(), may_begin_right_to_left)) return std::string(text);
  std::string out;
  while (!text.empty()) {
    std::vector<ArabicForms> word;
    for (; right_to_left_letter(text) != 0; text.remove_prefix(2)) word.push_back(forms_of(right_to_left_letter(text)));
    append_reversed(word, out);
    if (text.empty()) break;
    out += text.front();
    text.remove_prefix(1);
  }
  return out;
}

}  // namespace lockstep::viz
