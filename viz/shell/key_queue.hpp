// The keyboard of a native window: which shortcut a keystroke means in the user's layout, and when the viewer gets it.
#pragma once

#include <algorithm>
#include <deque>
#include <optional>

#include "viz/shell/action_list.hpp"

namespace lockstep::viz {

struct Keystroke {
  Key position = Key::none;  ///< as on a US keyboard
  Modifiers held{};
  char label = 0;        ///< what the key types without modifiers; zero unless that is ASCII
  bool is_latin = true;  ///< the layout has the letters A to Z
  unsigned typed = 0;    ///< a code point; none with Ctrl
};

/// Letters and signs go by the layout. Keys go by their position only where the layout cannot type a shortcut.
Chord chord_of(const Keystroke& stroke);

/// A slow frame collects several keystrokes, and each may depend on the one before: Ctrl+P opens the field for the
/// letters that follow. So they are handed on one by one, with the frames between them that Dear ImGui needs.
class KeyQueue {
 public:
  void press(const Keystroke& stroke, bool is_repeat = false);
  /// Of the key that was just pressed, or from an input method.
  void type(unsigned character);
  /// A click may focus a field too.
  void note_click();
  /// Keeps the keys back in the next frame.
  void hold() { frames_to_wait_ = std::max(frames_to_wait_, 1); }

  /// Before ImGui::NewFrame. `held`: at present. Returns what App::tell_key must get.
  std::optional<Chord> feed(ImGuiIO& io, Modifiers held);
  /// Then nobody needs to see this frame.
  bool has_backlog() const { return !strokes_.empty(); }
  bool needs_frames() const { return has_backlog() || frames_to_wait_ > 0; }

 private:
  std::deque<Keystroke> strokes_;
  bool awaits_character_ = false;
  Key down_ = Key::none;
  int frames_to_wait_ = 0;
};

}  // namespace lockstep::viz
