// From keys to the focus, the lesson or an action.
#include <algorithm>

#include "viz/shell/app.hpp"

namespace lockstep::viz {
namespace {

/// Such as Ctrl+S, unlike the shortcuts of a text field itself.
bool is_command(Chord chord) {
  constexpr std::string_view of_fields = "ACVXYZ";
  return chord.modifiers.ctrl && chord.key >= letter('A') && chord.key <= letter('Z') &&
         of_fields.find(static_cast<char>(chord.key)) == std::string_view::npos;
}

}  // namespace

void App::tell_key(Chord chord) {
  keys_are_told_ = true;
  told_keys_.push_back(chord);
}

std::vector<Chord> App::keys_of_frame() {
  if (!keys_are_told_)
    for (int code = static_cast<int>(Key::space); code <= static_cast<int>(Key::f5); ++code)
      if (const auto key = static_cast<Key>(code);
          (key <= Key::right_bracket || key >= Key::escape) && compat::is_pressed(key, false))
        told_keys_.push_back({key, compat::modifiers(ImGui::GetIO())});
  // A key after a move is meant for the run that the move makes. Esc stops that run.
  if (by_hand().is_busy() &&
      std::none_of(told_keys_.begin(), told_keys_.end(), [](Chord one) { return one.key == Key::escape; }))
    return {};
  // A slow frame may have several keys. Those that depend on what the last one brings wait for the next frame.
  std::vector<Chord> shortcuts;
  while (!told_keys_.empty()) {
    const Chord chord = told_keys_.front();
    const bool is_for_focus = marks_.focus.wants(chord, model.screens.shows_course() && !model.has_dialog());
    if (!shortcuts.empty() && (is_for_focus || model.is_scheduling() || model.screens.shows_course())) break;
    told_keys_.pop_front();
    if (is_for_focus) {
      marks_.focus.take(chord);
      break;
    }
    // A field applies its text when it is left, which has to come before Save or Quit.
    if (is_command(chord) && !model.has_dialog()) marks_.focus.leave_field();
    shortcuts.push_back(chord);
  }
  return shortcuts;
}

void App::take_shortcut(Chord chord) {
  const Key key = chord.key;
  const bool types = compat::wants_letters(ImGui::GetIO());
  const bool edits_text =
      key == letter('C') || key == letter('Z') || key == letter('Y') || key == Key::home || key == Key::end;
  if (key == Key::none || model.files.question || (types && edits_text)) return;
  // While somebody types, only what no letter can mean.
  if ((types || model.is_open(Dialog::palette)) && !chord.modifiers.ctrl && key != Key::escape) return;
  if (key == Key::escape && (model.has_dialog() || !model.edited.progress.empty()))
    return intents_.push_back(action::cancel());
  if (key == Key::escape && !types && marks_.focus.focused() != nullptr) return marks_.focus.set("");
  if (model.is_open(Dialog::help) && (key == Key::up || key == Key::down)) return;  // they scroll it
  const ActionInfo* found = nullptr;
  for (const Action& one : actions_.all()) {
    const ActionInfo& action = *one.info;
    if (!has_keys_now(action, model) || (model.has_dialog() && key_priority(action) > 0)) continue;
    const bool has_key = std::any_of(keys_of(action).begin(), keys_of(action).end(), [&chord](std::string_view name) {
      const Chord other = chord_named(name);
      return other.key == chord.key && other.modifiers == chord.modifiers;
    });
    if (has_key && (found == nullptr || key_priority(action) > key_priority(*found))) found = &action;
  }
  if (found != nullptr)
    intents_.push_back({found});
  else if (model.screens.shows_course() && !model.has_dialog())
    course_.take_key(chord);
}

}  // namespace lockstep::viz
