// When a window or a page has to draw again.
#pragma once

#include <string>

#include "viz/shell/imgui_compat.hpp"

namespace lockstep::viz {

/// Frames in a row that are drawn after something happened: ImGui needs a few to come to rest.
inline constexpr int frames_after_event = 3;

/// Everything that decides the pixels of a frame, as bytes to compare. The one texture, of the fonts, never changes.
std::string frame_bytes(const ImDrawData& frame, Colour ground, int width, int height);

/// Something is held or typed, so that the next frame may differ.
bool has_pending_input();

}  // namespace lockstep::viz
