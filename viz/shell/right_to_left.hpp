// Dear ImGui draws one glyph per character, from left to right. This prepares Hebrew and Arabic names for it.
#pragma once

#include <string>
#include <string_view>

namespace lockstep::viz {

/// Each Hebrew or Arabic word reversed, and Arabic letters in their joined forms. The words keep their order.
std::string in_visual_order(std::string_view text);

}  // namespace lockstep::viz
