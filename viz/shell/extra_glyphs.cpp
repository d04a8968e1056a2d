#include "viz/shell/extra_glyphs.hpp"

#include <imgui_internal.h>

#include <utility>

#include "lab/input/file_reading.hpp"
#include "viz/shell/imgui_compat.hpp"

namespace lockstep::viz {

ExtraGlyphs::ExtraGlyphs() {
  for (std::size_t i = 0; usual_glyphs.at(i) != 0; i += 2)
    for (std::size_t character = usual_glyphs.at(i); character <= usual_glyphs.at(i + 1); ++character)
      known_.set(character);
  known_.set(IM_UNICODE_CODEPOINT_INVALID);
}

void ExtraGlyphs::ask_for(std::string_view text) {
  const char* const end = text.data() + text.size();
  for (const char* at = text.data(); at != end; ++at) {
    if (static_cast<unsigned char>(*at) < 0xC6) continue;  // begins no character beyond Latin
    unsigned character = 0;
    ImTextCharFromUtf8(&character, at, end);
    if (character >= known_.size() || known_[character]) continue;
    // An alphabet comes whole, so that typing does not remake the atlas for each letter.
    const unsigned block = character < 0x2000 ? 0x7F : 0;
    for (unsigned one = character & ~block; one <= (character | block); ++one) {
      if (!known_[one]) requests_ += static_cast<char16_t>(one);
      known_.set(one);
    }
  }
}

bool ExtraGlyphs::find(const FontFiles& files) {
  if (requests_.empty()) return false;
  const std::vector<FallbackFont> fonts = find_fallbacks(std::exchange(requests_, {}), {files.text, files.signs});
  for (const FallbackFont& font : fonts) {
    Source& source = sources_[font.file];
    if (source.data.empty()) source.data = read_bytes(font.file).bytes;
    for (const char16_t character : font.characters)
      source.ranges.insert(source.ranges.end() - 1, 2, ImWchar{character});
  }
  return !fonts.empty();
}

void ExtraGlyphs::merge(ImFontAtlas& atlas, float size) {
  for (auto& [file, source] : sources_)
    if (!source.data.empty()) compat::merge_font(atlas, source.data, size, source.ranges.data());
}

}  // namespace lockstep::viz
