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
    const bool is_for_focus = marks_.focus.wants(chord, model.shows_course && !model.has_dialog());
    if (!shortcuts.empty() && (is_for_focus || model.is_scheduling() || model.shows_course)) break;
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
  if (key == Key::none || model.question || (types && edits_text)) return;
  // While somebody types, only what no letter can mean.
  if ((types || model.palette_is_open) && !chord.modifiers.ctrl && key != Key::escape) return;
  if (key == Key::escape && (model.has_dialog() || !model.rerunning.empty())) return outbox_.ask("select.none");
  if (key == Key::escape && !types && marks_.focus.focused() != nullptr) return marks_.focus.set("");
  if (model.help_is_open && (key == Key::up || key == Key::down)) return;  // they scroll it
  const Action* found = nullptr;
  for (const Action& action : actions_.all()) {
    if (!has_keys_now(action, model) || (model.has_dialog() && action.scope != KeyScope::anywhere)) continue;
    const bool has_key = std::any_of(action.keys.begin(), action.keys.end(), [&chord](const std::string& name) {
      const Chord other = chord_named(name);
      return other.key == chord.key && other.modifiers == chord.modifiers;
    });
    if (has_key && (found == nullptr || action.scope > found->scope)) found = &action;
  }
  if (found != nullptr)
    outbox_.ask(found->name);
  else if (model.shows_course && !model.shows_choose && !model.has_dialog())
    course_.take_key(chord);
}

bool has_keys_now(const Action& action, const Model& model) {
  const auto is_among = [&action](std::initializer_list<std::string_view> prefixes) {
    return std::any_of(prefixes.begin(), prefixes.end(),
                       [&](std::string_view one) { return action.name.starts_with(one); });
  };
  if (is_among({"quit", "help.", "focus.", "palette.", "file.choose", "scenario.new"})) return true;
  if (model.shows_page()) return false;
  if (action.scope == KeyScope::by_hand) return model.is_scheduling();
  if (action.scope == KeyScope::presenting) return model.is_presenting;
  if (!model.is_presenting && !model.is_scheduling()) return true;
  // Others would change what is hidden, and a clicker's further buttons send F5, "." or B.
  if (!action.keys.empty() && action.keys.front().starts_with("Ctrl+")) return true;
  return is_among({"present.toggle", "schedule.toggle", "theme.", "hand.open"}) ||
         (!model.is_scheduling() && is_among({"play."})) ||
         (!model.is_presenting && is_among({"editor.toggle", "lanes.", "details.", "select.none"}));
}

}  // namespace lockstep::viz
