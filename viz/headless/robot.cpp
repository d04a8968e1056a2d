#include "viz/headless/robot.hpp"

#include <chrono>
#include <thread>
#include <tuple>

#include "viz/panels/editor_sections.hpp"
#include "viz/shell/panels.hpp"

namespace lockstep::viz {

Robot::Robot(int width, int height, float scale, const FontFiles& files)
    : platform_(width, height, scale, files),
      app_(platform_.fonts()),
      session_(app_, [this] { return png_of(picture()); }) {
  frames(2);
}

void Robot::frames(int count, double seconds_each) {
  for (int i = 0; i < count; ++i) {
    platform_.frame(seconds_each, [&] {
      app_.frame(static_cast<float>(platform_.width()), static_cast<float>(platform_.height()), seconds_each);
    });
    session_.work();
  }
}

void Robot::settle() {
  frames(2);
  session_.watch_files();
  do {
    while (session_.is_busy()) {
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
      frames(1);
    }
    frames(4);  // until scroll bars and the like have found their places, and a new run its narrator
  } while (session_.is_busy());
}

void Robot::open(const std::string& path, const std::vector<Change>& changes) {
  session_.open(path, changes);
  settle();
}

bool Robot::perform(const std::string& action, const std::string& argument) {
  const bool is_done = app_.perform(action, argument);
  session_.work();
  frames(1);
  return is_done;
}

static const Panel* side_panel_of(App& app, const std::string& control) {
  const std::string prefix = control.substr(0, control.find('/'));
  const Panel* const panel = app.panel(prefix == "editor" ? editor_tab : prefix);
  return panel != nullptr && panel->dock() == Dock::side ? panel : nullptr;
}

const Control* Robot::find_in_tab(const std::string& control) {
  const Panel* const panel = side_panel_of(app_, control);
  if (panel == nullptr) return nullptr;
  Model& m = model();
  const std::tuple before(m.editor.is_open, m.display.tab, m.editor.section, m.editor.process);
  m.editor.is_open = panel->name() == editor_tab;
  if (!m.editor.is_open) m.display.tab = panel->tab();
  for (const std::string_view owners : {"lab/clients.", "lab/populations.", "lab/nodes.override."})
    if (control.starts_with(owners)) m.editor.process = control.substr(owners.size(), control.find('.', owners.size()) - owners.size());
  frames(3);
  for (const EditorSection& section : editor_sections) {
    if (!m.editor.is_open || app_.marks().find(control) != nullptr) break;
    m.editor.section = section.name;
    frames(3);
  }
  if (const Control* const found = app_.marks().find(control)) return found;
  std::tie(m.editor.is_open, m.display.tab, m.editor.section, m.editor.process) = before;
  frames(3);
  return nullptr;
}

const Control* Robot::find_in_menu(const std::string& control) {
  const bool may_be_tool = control.find('/') == std::string::npos || control.starts_with("pane/") ||
                           control == "present/all" || control == "compare/back" || control == "by-hand/restart";
  if (!may_be_tool || model().files.question) return nullptr;
  model().dialog = Dialog::more_menu;
  frames(3);
  if (const Control* const found = app_.marks().find(control)) return found;
  model().close_menu();
  frames(2);
  return nullptr;
}

const Control* Robot::find(const std::string& control) {
  if (model().has_menu()) frames(2);  // until it has its size and place
  if (model().has_menu() && app_.marks().focus.find(control) == nullptr) {
    model().close_menu();
    frames(2);
  }
  if (const Control* const found = app_.marks().find(control)) return found;
  if (const Control* const found = find_in_menu(control)) return found;
  if (const Screen screen = model().screens.of_scenario(); !model().screens.is_on_run() && !model().is_open(Dialog::palette)) {
    if (control.starts_with("experiment/") || control.starts_with("compare/")) return nullptr;
    model().go_to_run();
    frames(3);
    if (const Control* const found = find(control)) return found;
    model().go_to(screen);
    frames(3);
    return nullptr;
  }
  if (const Control* const found = find_in_tab(control)) return found;
  bool& shows_all = model().is_open(Dialog::palette) && control.starts_with("palette/") ? model().palette.lists_files : model().display.shows_more;
  if (std::exchange(shows_all, true)) return nullptr;
  frames(4);
  if (const Control* const found = app_.marks().find(control)) return found;
  shows_all = false;
  frames(4);
  return nullptr;
}

const Control* Robot::scroll_to(const std::string& control) {
  const Control* found = find(control);
  if (const TabStop* const stop = app_.marks().focus.find(control);
      stop != nullptr && model().is_scheduling() && (stop->area.top < stop->clip.top || stop->area.bottom > stop->clip.bottom)) {
    perform("focus.set", control);  // which scrolls
    frames(2);
    return find(control);
  }
  if (side_panel_of(app_, control) == nullptr && (model().screens.is_on_run() || model().is_open(Dialog::palette))) return found;
  const float em = platform_.fonts().em(), bottom = static_cast<float>(platform_.height()) - 1.8F * em;
  for (int notch = 0; notch < 20 && found != nullptr && found->area.bottom > bottom; ++notch) {
    compat::move_pointer(ImGui::GetIO(), found->area.left + 1, bottom - em);
    compat::turn_wheel(ImGui::GetIO(), 0, -1);
    frames(3);
    found = find(control);
  }
  for (int notch = 0; notch < 20 && found != nullptr && control.starts_with("experiment/form/") && found->area.top < 5 * em; ++notch) {
    compat::move_pointer(ImGui::GetIO(), found->area.left + 1, bottom - em);
    compat::turn_wheel(ImGui::GetIO(), 0, 1);
    frames(3);
    found = find(control);
  }
  return found;
}

bool Robot::point_at(const std::string& control, float x_part, float y_part) {
  const Control* found = scroll_to(control);
  if (found == nullptr || !found->is_enabled) return false;
  const Area area = found->area;
  compat::move_pointer(ImGui::GetIO(), area.left + area.width() * x_part, area.top + area.height() * y_part);
  frames(2);
  return true;
}

bool Robot::hover(const std::string& control, float x_part, float y_part) { return point_at(control, x_part, y_part); }

bool Robot::click(const std::string& control, float x_part, float y_part, int button) {
  if (!point_at(control, x_part, y_part)) return false;
  compat::set_button(ImGui::GetIO(), button, true);
  frames(2);
  compat::set_button(ImGui::GetIO(), button, false);
  frames(3);
  return true;
}

bool Robot::double_click(const std::string& control, float x_part, float y_part) {
  if (!point_at(control, x_part, y_part)) return false;
  for (int i = 0; i < 2; ++i) {
    compat::set_button(ImGui::GetIO(), 0, true);
    frames(1);
    compat::set_button(ImGui::GetIO(), 0, false);
    frames(1);
  }
  frames(2);
  return true;
}

bool Robot::drag(const std::string& control, float x_part, float y_part, float dx, float dy) {
  if (!point_at(control, x_part, y_part)) return false;
  ImGuiIO& io = ImGui::GetIO();
  const ImVec2 start = io.MousePos;
  compat::set_button(io, 0, true);
  frames(2);
  constexpr int steps = 5;
  for (int i = 1; i <= steps; ++i) {
    const float part = static_cast<float>(i) / steps;
    compat::move_pointer(io, start.x + dx * part, start.y + dy * part);
    frames(1);
  }
  frames(1);
  compat::set_button(io, 0, false);
  frames(3);
  return true;
}

bool Robot::drag_to(const std::string& control, const std::string& target, float x_part, float y_part) {
  const Control* from = app_.marks().find(control);
  const Control* to = app_.marks().find(target);
  if (from == nullptr || to == nullptr) return false;
  return drag(control, 0.5F, 0.5F, to->area.left + to->area.width() * x_part - (from->area.left + from->area.right) / 2,
              to->area.top + to->area.height() * y_part - (from->area.top + from->area.bottom) / 2);
}

bool Robot::wheel(const std::string& control, float x_part, float y_part, float notches) {
  if (!point_at(control, x_part, y_part)) return false;
  compat::turn_wheel(ImGui::GetIO(), 0, notches);
  frames(3);
  return true;
}

bool Robot::press(const std::string& text) {
  const Chord chord = chord_named(text);
  if (chord.key == Key::none) return false;
  ImGuiIO& io = ImGui::GetIO();
  compat::set_modifiers(io, chord.modifiers);
  compat::set_key(io, chord.key, true);
  frames(2);
  compat::set_key(io, chord.key, false);
  compat::set_modifiers(io, {});
  frames(2);
  return true;
}

bool Robot::type(const std::string& control, const std::string& text) {
  if (!click(control, 0.3F)) return false;
  ImGui::GetIO().AddInputCharactersUTF8(text.c_str());
  frames(4);
  return true;
}

float Robot::part_of_time(TrueTime at) const {
  const Model& m = app_.model;
  return static_cast<float>((m.axis.position(static_cast<double>(at.ns())) - m.view.begin) / m.view.length());
}

Image Robot::picture() { return platform_.picture(Look(app_.model.display.theme).ground); }

bool Robot::save_png(const std::string& path) { return write_png(picture(), path); }

}  // namespace lockstep::viz
