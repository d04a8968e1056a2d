// Keystrokes that a slow frame has collected, and layouts. desktop_test.sh has real ones.
#include "viz/shell/key_queue.hpp"

#include <catch2/catch_test_macros.hpp>

#include "tests/viz/support.hpp"

namespace lockstep::viz {

TEST_CASE("keys: all that come between two frames take effect, in their order") {
  Viewer viewer("gc-pause");
  KeyQueue keys;
  const auto type = [&keys](std::string_view text) {
    for (const char one : text) {
      keys.press({.position = letter(static_cast<char>(std::toupper(one))), .label = one});
      keys.type(static_cast<unsigned char>(one));
    }
  };
  keys.press({letter('P'), {.ctrl = true}, 'p'});
  type("wrong");
  keys.press({letter('A'), {.ctrl = true}, 'a'});
  type("run with a given seed");
  keys.press({Key::enter});
  type("7788");
  keys.press({Key::backspace});
  keys.press({Key::backspace});
  keys.press({Key::backspace}, true);  // a repeat, which must not pile up
  type("1");
  keys.press({Key::enter});
  type("l");
  while (keys.needs_frames()) {
    if (const std::optional<Chord> chord = keys.feed(ImGui::GetIO(), {})) viewer.app().tell_key(*chord);
    viewer.frames(1);
  }
  viewer.settle();
  CHECK(viewer.model().recording->run.seed == 771);
  CHECK(viewer.model().display.theme == Theme::light);
}

TEST_CASE("keys: a shortcut is what the layout types") {
  constexpr Modifiers ctrl{.ctrl = true}, shift{.shift = true};
  const std::vector<std::pair<Keystroke, std::string>> cases = {{{Key::comma, shift, ',', true, '<'}, "Shift+,"},  // US
                                                                {{Key::space, {}, 0, true, ' '}, "Space"},
                                                                {{letter('Q'), ctrl, 'a'}, "Ctrl+A"},  // French
                                                                {{letter('M'), shift, ',', true, '?'}, "?"},
                                                                {{Key::comma, shift, ';', true, '.'}, "."},
                                                                {{letter('6'), {}, '-', true, '-'}, "-"},
                                                                {{letter('1'), {}, '&', true, '&'}, "1"},
                                                                {{letter('Y'), ctrl, 'z'}, "Ctrl+Z"},  // German
                                                                {{letter('8'), {}, '8', true, '['}, "["},
                                                                {{Key::comma, shift, ',', true, ';'}, "Shift+,"},
                                                                {{Key::right_bracket, ctrl, '+'}, "Ctrl+]"},
                                                                {{letter('S'), ctrl, 0, false}, "Ctrl+S"},    // Russian
                                                                {{letter('Q'), ctrl, '/', false}, "Ctrl+Q"},  // Hebrew
                                                                {{letter('Q'), ctrl, '\''}, ""}};             // Dvorak
  for (const auto& [stroke, name] : cases) {
    INFO(name);
    CHECK(chord_of(stroke).key == chord_named(name).key);
    CHECK(chord_of(stroke).modifiers == chord_named(name).modifiers);
  }
}

}  // namespace lockstep::viz
