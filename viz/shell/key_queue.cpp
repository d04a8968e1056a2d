#include "viz/shell/key_queue.hpp"

#include <string_view>
#include <utility>

namespace lockstep::viz {
namespace {

/// A dialog appears, asks for the focus, gets it, and reports that it wants text.
constexpr int frames_to_settle = 4;
constexpr std::string_view shortcut_signs = "0123456789,-./=[]";

/// Shift or AltGr may have been needed to type it, and then they are no part of the shortcut.
std::optional<Chord> chord_of_sign(unsigned typed) {
  if (typed > '~') return std::nullopt;
  const char sign = typed == '+' ? '=' : static_cast<char>(typed);
  if (shortcut_signs.find(sign) != std::string_view::npos) return Chord{letter(sign), {}};
  constexpr std::string_view shifted = "<>?{}", unshifted = ",./[]";
  const std::size_t index = shifted.find(sign);
  if (index == std::string_view::npos) return std::nullopt;
  return Chord{letter(unshifted[index]), {.shift = true}};
}

}  // namespace

Chord chord_of(const Keystroke& stroke) {
  const auto is_between = [&stroke](char first, char last) {
    return stroke.position >= letter(first) && stroke.position <= letter(last);
  };
  // Dear ImGui would take an unknown key for an error.
  const bool is_known = stroke.position > Key::none && stroke.position <= Key::f5;
  const Chord by_position{is_known ? stroke.position : Key::none, stroke.held};
  if (stroke.position == Key::none || (!stroke.is_latin && is_between('A', 'Z'))) return by_position;
  if (const std::optional<Chord> sign = chord_of_sign(stroke.typed)) return *sign;
  if (stroke.label >= 'a' && stroke.label <= 'z')
    return {letter(static_cast<char>(stroke.label - 'a' + 'A')), stroke.held};
  if (is_between('0', '9')) return by_position;
  if (shortcut_signs.find(stroke.label) != std::string_view::npos) return {letter(stroke.label), stroke.held};
  // This layout has that letter elsewhere, and Ctrl+Q must have no second key.
  if (is_between('A', 'Z')) return {};
  return stroke.label == 0 || stroke.held.ctrl ? by_position : Chord();
}

void KeyQueue::press(const Keystroke& stroke, bool is_repeat) {
  // Repeats that piled up would go on after the key is released.
  awaits_character_ = !is_repeat || strokes_.empty();
  if (awaits_character_) strokes_.push_back(stroke);
}

void KeyQueue::type(unsigned character) {
  if (!std::exchange(awaits_character_, false)) strokes_.emplace_back();
  strokes_.back().typed = character;
}

void KeyQueue::note_click() {
  if (strokes_.empty()) frames_to_wait_ = frames_to_settle;
}

std::optional<Chord> KeyQueue::feed(ImGuiIO& io, Modifiers held) {
  awaits_character_ = false;
  if (down_ != Key::none) compat::set_key(io, std::exchange(down_, Key::none), false);
  if (frames_to_wait_ > 0 || strokes_.empty()) {
    if (frames_to_wait_ > 0) --frames_to_wait_;
    compat::set_modifiers(io, held);
    return std::nullopt;
  }
  const auto is_text = [&io](const Keystroke& one) {
    return one.typed != 0 && (compat::wants_letters(io) || one.position == Key::none);
  };
  if (is_text(strokes_.front())) {
    compat::set_modifiers(io, {});  // a field ignores letters while Ctrl is down
    for (; !strokes_.empty() && is_text(strokes_.front()); strokes_.pop_front())
      io.AddInputCharacter(strokes_.front().typed);
    return std::nullopt;
  }
  const Keystroke stroke = strokes_.front();
  strokes_.pop_front();
  const Chord chord = chord_of(stroke);
  compat::set_modifiers(io, chord.modifiers);
  if (stroke.typed != 0) io.AddInputCharacter(stroke.typed);
  if (chord.key == Key::none) return std::nullopt;
  down_ = chord.key;
  compat::set_key(io, down_, true);
  frames_to_wait_ = frames_to_settle;
  return chord;
}

}  // namespace lockstep::viz
