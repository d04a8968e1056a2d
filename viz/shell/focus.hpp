// The keyboard's focus. Dear ImGui 1.86 tabs through text fields only, and knows nothing of what is drawn by hand, such
// as lanes and faults. So every control reports here as it is drawn, and that is the order of Tab.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "viz/shell/imgui_compat.hpp"

namespace lockstep::viz {

struct TabStop {
  enum class Kind : std::uint8_t {
    button,
    slider,  ///< also takes Left, Right and Delete
    field,   ///< typing begins when Tab reaches it
    editor   ///< takes Tab as text, so typing begins with Enter and ends with Esc
  };
  std::string name;
  std::string label;  ///< makes sense without what is beside it: a screen reader gets nothing else
  Area area{};
  Kind kind = Kind::button;
  std::optional<bool> is_on{};  ///< of a switch
  std::string value{};          ///< of a slider, in words
  double position = 0;          ///< of a slider, from 0 to 1
  Area clip{};                  ///< what its window shows; set by Focus
};

/// What the keyboard does to a control in this frame.
struct KeyInput {
  bool is_pressed = false, is_deleted = false, has_shift = false;
  int step = 0;  ///< -1 for Left, 1 for Right
};

class Focus {
 public:
  // Before drawing, about the stops of the last frame.
  /// `arrows_move`: Up and Down act as Tab, which they always do in a menu.
  bool wants(Chord chord, bool arrows_move) const;
  /// Needs: it wants this key, and has taken no other in this frame.
  void take(Chord chord);
  /// An empty name clears the focus.
  void set(const std::string& name, bool presses = false);
  /// Ends the typing in a field of one line.
  void leave_field() const {
    if (!is_in_editor_) compat::stop_typing();
  }
  /// Another screen is shown, so Tab starts at its top.
  void restart() { place_.reset(); }

  // While drawing.
  void begin_frame();
  KeyInput add(TabStop stop);
  /// Around a text field.
  void begin_field(const std::string& name) const;
  void end_field(const std::string& name, const std::string& label, TabStop::Kind kind = TabStop::Kind::field);
  /// The first Tab skips what was drawn before.
  void begin_content() { content_ = stops_.size(); }
  /// What was drawn before is out of reach.
  void begin_dialog(bool is_menu = false);
  /// Draws the ring.
  void end_frame(Colour colour, float em);

  /// Those in reach.
  std::span<const TabStop> stops() const { return std::span(stops_).subspan(dialog_.value_or(0)); }
  const TabStop* find(std::string_view name) const;
  const TabStop* focused() const { return find(name_); }
  /// Enter or Space has gone to a control in this frame, and so means nothing else.
  bool is_pressing() const { return input_.is_pressed; }
  /// Where the user has last clicked or pressed, outside of a menu.
  std::optional<Point> anchor() const { return anchor_; }

 private:
  void move(bool goes_back);

  std::vector<TabStop> stops_;
  std::size_t content_ = 0;
  std::optional<std::size_t> dialog_;  // its first stop
  std::string name_, before_dialog_;
  std::optional<std::size_t> place_;  // of the stop that was used last: Tab goes on from there, also if it has gone
  std::string name_at_place_;
  std::optional<Point> anchor_;
  KeyInput input_;
  bool is_in_menu_ = false, had_dialog_ = false, is_in_editor_ = false, must_reveal_ = false;
};

/// Of the ImGui item just drawn.
inline Area item_area() {
  const ImVec2 low = ImGui::GetItemRectMin(), high = ImGui::GetItemRectMax();
  return {low.x, low.y, high.x, high.y};
}

}  // namespace lockstep::viz
