#include "viz/shell/focus.hpp"

#include <algorithm>
#include <utility>

namespace lockstep::viz {

const TabStop* Focus::find(std::string_view name) const {
  if (name.empty()) return nullptr;
  for (const TabStop& stop : stops())
    if (stop.name == name) return &stop;
  return nullptr;
}

bool Focus::wants(Chord chord, bool arrows_move) const {
  const Key key = chord.key;
  if (chord.modifiers.ctrl || chord.modifiers.alt || stops().empty()) return false;
  if (key == Key::tab) return !is_in_editor_;
  if (compat::wants_letters(ImGui::GetIO())) return false;
  if (key == Key::up || key == Key::down) return arrows_move || is_in_menu_;
  const TabStop* const stop = focused();
  if (stop == nullptr) return false;
  return key == Key::enter || key == Key::space ||
         (stop->kind == TabStop::Kind::slider && (key == Key::left || key == Key::right || key == Key::del));
}

void Focus::take(Chord chord) {
  const Key key = chord.key;
  if (key == Key::tab || key == Key::up || key == Key::down) return move(key == Key::up || chord.modifiers.shift);
  input_ = {.is_pressed = key == Key::enter || key == Key::space,
            .is_deleted = key == Key::del,
            .has_shift = chord.modifiers.shift,
            .step = key == Key::right  ? 1
                    : key == Key::left ? -1
                                       : 0};
}

void Focus::move(bool goes_back) {
  const std::size_t first = dialog_.value_or(0), count = stops().size();
  std::size_t at = std::clamp(place_.value_or(content_), first, stops_.size()) - first;
  const TabStop* const from = place_ ? find(name_at_place_) : nullptr;
  if (from != nullptr) at = static_cast<std::size_t>(from - stops().data());
  const TabStop& next = stops()[(goes_back ? at + count - 1 : from != nullptr ? at + 1 : at) % count];
  compat::stop_typing();
  set(next.name, next.kind == TabStop::Kind::field);
}

void Focus::set(const std::string& name, bool presses) {
  name_ = name;
  must_reveal_ = true;
  input_ = {.is_pressed = presses && focused() != nullptr};
}

void Focus::begin_frame() {
  if (compat::is_pressed(Key::tab, true)) compat::cancel_own_tabbing();
  if (ImGui::IsMouseClicked(ImGuiMouseButton_Left) || ImGui::IsMouseClicked(ImGuiMouseButton_Right)) {
    name_ = before_dialog_ = "";
    place_.reset();
    if (!is_in_menu_) anchor_ = {ImGui::GetIO().MousePos.x, ImGui::GetIO().MousePos.y};
  }
  if (const TabStop* const stop = focused(); stop != nullptr && input_.is_pressed && !is_in_menu_)
    anchor_ = {stop->area.left, stop->area.bottom};
  stops_.clear();
  had_dialog_ = std::exchange(dialog_, std::nullopt).has_value();
  is_in_menu_ = is_in_editor_ = false;
}

KeyInput Focus::add(TabStop stop) {
  const ImVec2 low = ImGui::GetWindowDrawList()->GetClipRectMin(), high = ImGui::GetWindowDrawList()->GetClipRectMax();
  stop.clip = {low.x, low.y, high.x, high.y};
  const bool has_focus = stop.name == name_;
  if (has_focus) {
    place_ = stops_.size();
    name_at_place_ = name_;
    if (std::exchange(must_reveal_, false) && (stop.area.top < low.y || stop.area.bottom > high.y))
      compat::scroll_into_view(stop.area);
  }
  stops_.push_back(std::move(stop));
  return has_focus ? input_ : KeyInput();
}

void Focus::begin_field(const std::string& name) const {
  if (name == name_ && input_.is_pressed) compat::focus_next_field();
}

void Focus::end_field(const std::string& name, const std::string& label, TabStop::Kind kind) {
  if (ImGui::IsItemActive()) {
    place_ = stops_.size();
    name_at_place_ = name;
    is_in_editor_ = kind == TabStop::Kind::editor;
  }
  add({name, label, item_area(), kind});
}

void Focus::begin_dialog(bool is_menu) {
  dialog_ = stops_.size();
  is_in_menu_ = is_menu;
}

void Focus::end_frame(Colour colour, float em) {
  input_ = {};
  if (dialog_ && !had_dialog_) {
    before_dialog_ = std::exchange(name_, "");
    // Not in other dialogs, where a second Enter would confirm unread.
    if (is_in_menu_ && !before_dialog_.empty() && !stops().empty()) set(stops().front().name);
  }
  if (!dialog_ && had_dialog_) {
    place_.reset();
    set(before_dialog_);
  }
  const TabStop* const stop = focused();
  if (stop == nullptr) return;
  const float thickness = em / 7;
  const Area ring = stop->area.grown(thickness / 2), clip = stop->clip.grown(thickness);
  ImDrawList& list = *ImGui::GetForegroundDrawList();
  list.PushClipRect({clip.left, clip.top}, {clip.right, clip.bottom}, true);
  list.AddRect({ring.left, ring.top}, {ring.right, ring.bottom}, packed(colour), em / 4, 0, thickness);
  list.PopClipRect();
}

}  // namespace lockstep::viz
