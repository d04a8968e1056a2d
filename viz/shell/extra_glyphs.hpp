// The characters beyond the viewer's own that it has had to draw, and the system's fonts that have them.
#pragma once

#include <imgui.h>

#include <array>
#include <bitset>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "viz/shell/font_files.hpp"

namespace lockstep::viz {

/// Always loaded: Latin, Greek, and signs.
inline constexpr std::array<ImWchar, 15> usual_glyphs = {0x0020, 0x017F, 0x0370, 0x03FF, 0x2010, 0x2027, 0x2070, 0x209F,
                                                         0x2190, 0x22FF, 0x25A0, 0x25FF, 0x2713, 0x2718, 0};

class ExtraGlyphs {
 public:
  ExtraGlyphs();
  void ask_for(std::string_view text);
  bool has_requests() const { return !requests_.empty(); }
  /// Looks for what was asked for. True: something was found, and the atlas must be made anew before the next frame.
  bool find(const FontFiles& files);
  /// Into the font that was added last.
  void merge(ImFontAtlas& atlas, float size);

 private:
  struct Source {
    std::string data;
    std::vector<ImWchar> ranges = {0};
  };
  std::bitset<0x10000> known_;  // Dear ImGui's characters have 16 bits
  std::u16string requests_;
  std::map<std::string, Source> sources_;  // by file
};

}  // namespace lockstep::viz
