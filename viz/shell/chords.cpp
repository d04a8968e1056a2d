#include "viz/shell/action_list.hpp"

#include <utility>

namespace lockstep::viz {

Chord chord_named(std::string_view text) {
  Chord chord;
  for (;;) {
    if (text.substr(0, 5) == "Ctrl+") {
      chord.modifiers.ctrl = true;
      text.remove_prefix(5);
    } else if (text.substr(0, 6) == "Shift+") {
      chord.modifiers.shift = true;
      text.remove_prefix(6);
    } else if (text.substr(0, 4) == "Alt+") {
      chord.modifiers.alt = true;
      text.remove_prefix(4);
    } else {
      break;
    }
  }
  if (text.size() == 1) {
    const char c = text.front();
    if (c >= 'a' && c <= 'z') chord.key = letter(static_cast<char>(c - 'a' + 'A'));
    if ((c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9')) chord.key = letter(c);
    constexpr std::string_view signs = ",-./=[]'";
    if (signs.find(c) != std::string_view::npos) chord.key = static_cast<Key>(c);
    if (c == '?') {
      chord.key = Key::slash;
      chord.modifiers.shift = true;
    }
    if (c == '+') chord.key = Key::equal;
    return chord;
  }
  constexpr std::pair<std::string_view, Key> names[] = {{"Space", Key::space},
                                                        {"Esc", Key::escape},
                                                        {"Enter", Key::enter},
                                                        {"Tab", Key::tab},
                                                        {"Backspace", Key::backspace},
                                                        {"Insert", Key::insert},
                                                        {"Delete", Key::del},
                                                        {"Right", Key::right},
                                                        {"Left", Key::left},
                                                        {"Down", Key::down},
                                                        {"Up", Key::up},
                                                        {"PageUp", Key::page_up},
                                                        {"PageDown", Key::page_down},
                                                        {"Home", Key::home},
                                                        {"End", Key::end},
                                                        {"F1", Key::f1},
                                                        {"F2", Key::f2},
                                                        {"F5", Key::f5}};
  for (const auto& [name, key] : names)
    if (name == text) chord.key = key;
  return chord;
}

}  // namespace lockstep::viz
