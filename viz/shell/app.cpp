#include "viz/shell/app.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "viz/shell/column.hpp"
#include "viz/shell/confirmation.hpp"
#include "viz/shell/copying.hpp"
#include "viz/shell/panels.hpp"
#include "viz/shell/overlays.hpp"
#include "viz/shell/palette.hpp"
#include "viz/shell/start_bar.hpp"
#include "viz/shell/toolbar.hpp"

namespace lockstep::viz {

void Ui::words(std::string_view all, Face face, Colour colour) const {
  const WithFace with(fonts, face);
  const float wide = wrap_at > 0 ? wrap_at : ImGui::GetContentRegionAvail().x;
  const std::string text = fonts.drawable(wrapped(all, metrics, face, std::max(wide, em(2))));
  ImGui::PushStyleColor(ImGuiCol_Text, vec(colour));
  ImGui::PushTextWrapPos(wrap_at > 0 ? ImGui::GetCursorPosX() + wrap_at : 0);
  ImGui::TextUnformatted(text.data(), text.data() + text.size());
  ImGui::PopTextWrapPos();
  ImGui::PopStyleColor();
}

void Ui::heading(std::string_view text) const {
  ImGui::Dummy({1, em(0.3F)});
  words(text, Face::strong, look.quiet);
  const ImVec2 at = ImGui::GetCursorScreenPos();
  ImGui::GetWindowDrawList()->AddLine({at.x, at.y}, {at.x + ImGui::GetContentRegionAvail().x, at.y},
                                      packed(look.hairline));
  ImGui::Dummy({1, em(0.2F)});
}

App::App(const Fonts& fonts) : fonts_(fonts), metrics_(fonts), panels_(make_panels()) {
  add_standard_actions(actions_);
  present_.add_actions(actions_);
  add_start_actions(actions_);
  actions_.add({"puzzle.next", "The next puzzle", {}, "", [this](Model& m, const std::string&) { if (has_threads) course_.open_next_puzzle(m); else m.host_request = "next-puzzle"; }, ""});
  actions_.add_unlisted({"scenario.save-and-new", "Save, then start a new scenario", {}, "", [this](Model& m, const std::string&) { m.save_ends_document = true; perform("lab.save"); }, ""});
  add_copy_actions(actions_, present_);
  actions_.add({"choose.open", "Which TTL do I need?", {}, "", [](Model& m, const std::string&) { if (has_threads) m.shows_choose = true; else m.host_request = "choose"; }, ""});
  for (const auto& panel : panels_) {
    Panel* const which = panel.get();
    if (which->dock() != Dock::over)
      actions_.add({fmt::format("panel.{}", which->name()),
                    fmt::format("Panel: {}", which->title()),
                    {},
                    "",
                    [this, which](Model& m, const std::string&) {
                      m.shows_panels = true;
                      m.is_presenting = false;
                      if (which->tab() != which->name()) m.shows_more = true;
                      open_tab(*which);
                    },
                    ""});
    which->add_actions(actions_);
  }
}

void App::open_tab(const Panel& panel) {
  model.go_to(Screen::run);
  lower_tab_ = panel.dock() == Dock::below ? panel.name() : "";
  if (panel.dock() == Dock::below) return;
  if (panel.name() == editor_tab) return model.open_editor();
  model.is_editing = false;
  model.tab = panel.tab();
}

Panel* App::panel(std::string_view name) {
  for (const auto& panel : panels_)
    if (panel->name() == name) return panel.get();
  return nullptr;
}

bool App::is_shown(const Panel& panel) const {
  if (model.is_read_only() && !panel.reads_trace_only()) return false;
  return panel.is_visible(model) && !(model.hides_end() && panel.tells_end());
}

bool App::perform(const std::string& action, const std::string& argument) {
  const Action* found = actions_.find(action);
  if (found == nullptr) return false;
  model.notice.clear();
  // What a student hands in is the solution of a puzzle, and not the fix that is being tried.
  if (model.is_scheduling() && (action == "lab.save" || action == "scenario.save-as" || action == "view.link")) perform("puzzle.solution");
  if (model.screen != Screen::run && panel("experiment")->takes_over(model, action, argument)) return true;
  found->run(model, argument);
  return true;
}

void App::do_intents() {
  for (const Intent& intent : outbox_.take())
    if (!perform(intent.action, intent.argument)) model.notice = fmt::format("unknown action {}", intent.action);
}

void App::take_keys() {
  const ImGuiIO& io = ImGui::GetIO();
  // While somebody types, only what no letter can mean.
  const bool types = compat::wants_letters(io);
  const auto is_meant = [&](const Chord& chord) {
    const bool edits_text =
        chord.key == letter('C') || chord.key == letter('Z') || chord.key == letter('Y') || chord.key == Key::home || chord.key == Key::end;
    if (chord.key == Key::none || (types && edits_text)) return false;
    return !(types || model.palette_is_open) || chord.modifiers.ctrl || chord.key == Key::escape;
  };
  const bool has_own_keys = model.is_presenting && !model.palette_is_open && !model.help_is_open && !model.shows_recent_work;
  if (has_own_keys && !keys_are_told_)
    for (int code = static_cast<int>(Key::space); code <= static_cast<int>(Key::f5); ++code)
      if (const auto key = static_cast<Key>(code); (code <= 'Z' + 3 || key >= Key::escape) && compat::is_pressed(key, false))
        told_keys_.push_back({key, compat::modifiers(io)});
  if (keys_are_told_ || has_own_keys) {
    // In the order in which they came: a slow frame may have several, and one of them twice.
    for (const Chord& chord : std::exchange(told_keys_, {})) {
      if (!is_meant(chord)) continue;
      if (has_own_keys && chord.key == Key::escape && present_.close_menu()) continue;
      const bool cancels = chord.key == Key::escape && !model.rerunning.empty();
      if (const std::string_view own = has_own_keys && !cancels ? PresentView::action_of(chord, model.is_scheduling()) : ""; !own.empty()) {
        if (own != "-") outbox_.ask(own);
        continue;
      }
      const auto action = std::find_if(actions_.all().begin(), actions_.all().end(), [&](const Action& one) {
        return std::any_of(one.keys.begin(), one.keys.end(), [&](const std::string& key) {
          const Chord other = chord_named(key);
          return other.key == chord.key && other.modifiers == chord.modifiers;
        });
      });
      if (action != actions_.all().end()) outbox_.ask(action->name);
    }
    return;
  }
  const Modifiers held = compat::modifiers(io);
  std::vector<Chord> used;
  for (const Action& action : actions_.all())
    for (const std::string& key : action.keys) {
      const Chord chord = chord_named(key);
      if (!is_meant(chord) || chord.modifiers != held) continue;
      const bool repeats = action.name.substr(0, 5) == "view." || action.name.substr(0, 7) == "cursor.";
      if (!compat::is_pressed(chord.key, repeats)) continue;
      const bool is_taken = std::any_of(used.begin(), used.end(), [&](const Chord& c) { return c.key == chord.key; });
      if (is_taken) continue;
      used.push_back(chord);
      outbox_.ask(action.name);
    }
}

void App::tell_key(Chord chord) {
  keys_are_told_ = true;
  told_keys_.push_back(chord);
}

bool App::is_busy() const {
  return (model.palette_is_open && gallery_.is_busy()) || (model.shows_course && course_.is_busy()) || (model.shows_choose && choose_.is_busy()) ||
         std::any_of(panels_.begin(), panels_.end(), [](const auto& panel) { return panel->is_busy(); });
}

bool App::is_moving() const {
  return (model.is_playing && !model.shows_course && !model.shows_choose) || fonts_.lacks_glyphs() || !outbox_.empty() || !told_keys_.empty() || !model.wishes.empty() ||
         (model.shows_course && course_.is_moving()) || (model.is_presenting && present_.is_moving());
}

void App::splitter(Ui& ui, const char* name, const Area& area, bool is_upright, float& part, float whole) {
  ImGui::SetCursorScreenPos({area.left, area.top});
  ImGui::InvisibleButton(name, {std::max(1.0F, area.width()), std::max(1.0F, area.height())});
  ui.mark(name);
  const bool is_on = ImGui::IsItemHovered() || ImGui::IsItemActive();
  if (is_on) ImGui::SetMouseCursor(is_upright ? ImGuiMouseCursor_ResizeEW : ImGuiMouseCursor_ResizeNS);
  if (ImGui::IsItemActive() && whole > 1) {
    const ImVec2 moved = ImGui::GetIO().MouseDelta;
    part = std::clamp(part + (is_upright ? -moved.x : moved.y) / whole, 0.08F, 0.85F);
  }
  const float middle_x = (area.left + area.right) / 2, middle_y = (area.top + area.bottom) / 2;
  const ImU32 colour = packed(is_on ? ui.look.quiet : ui.look.hairline);
  if (is_upright)
    ImGui::GetWindowDrawList()->AddLine({middle_x, area.top}, {middle_x, area.bottom}, colour);
  else
    ImGui::GetWindowDrawList()->AddLine({area.left, middle_y}, {area.right, middle_y}, colour);
}

std::vector<Panel*> App::tabs_at(Dock place, bool is_narrow) const {
  std::vector<Panel*> tabs;
  for (const auto& panel : panels_)
    if ((is_narrow ? panel->dock() != Dock::over : panel->dock() == place) && panel->tab() == panel->name() && is_shown(*panel) &&
        (model.shows_more || !panel->is_advanced() || panel->name() == model.tab))
      tabs.push_back(panel.get());
  return tabs;
}

void App::draw_tab(Ui& ui, std::string_view tab) {
  bool is_first = true;
  for (const auto& panel : panels_) {
    if (panel->tab() != tab || !is_shown(*panel)) continue;
    if (!std::exchange(is_first, false)) ui.heading(panel->title());
    ImGui::PushID(panel->name().data());
    panel->draw(model, ui);
    ImGui::PopID();
  }
}

void App::draw_tabs(Ui& ui, Dock place, const Area& area, bool is_narrow) {
  const std::vector<Panel*> tabs = tabs_at(place, is_narrow);
  if (tabs.empty()) return;
  const auto index = static_cast<int>(place);
  ImGui::SetCursorScreenPos({area.left, area.top});
  ImGui::PushID(index);
  ImGui::PushStyleColor(ImGuiCol_ChildBg, vec(ui.look.panel));
  ImGui::BeginChild("place", {std::max(1.0F, area.width()), std::max(1.0F, area.height())}, false);
  ImGui::SetCursorPos({ui.em(0.6F), ui.em(0.4F)});
  const Panel* open = tabs.front();
  for (const Panel* panel : tabs)  // those below come last
    if (panel->name() == lower_tab_ || panel->name() == (model.is_editing ? editor_tab : model.tab)) open = panel;
  float x = ui.em(0.6F), y = ui.em(0.4F);
  for (const Panel* panel : tabs) {
    const std::string title(panel->title());
    const bool is_open = panel == open;
    const float wide = ui.metrics.width(Face::text, title);
    if (x > ui.em(0.6F) && x + wide > area.width() - ui.em(0.6F)) {  // the next line of tabs
      x = ui.em(0.6F);
      y += ui.em(1.7F);
    }
    ImGui::SetCursorPos({x, y});
    const ImVec2 at = ImGui::GetCursorScreenPos();
    if (ImGui::InvisibleButton(title.c_str(), {wide, ui.em(1.5F)})) open_tab(*panel);
    ui.marks.mark_button(fmt::format("tab/{}", panel->name()), title);
    const Colour colour = is_open ? ui.look.ink : ImGui::IsItemHovered() ? ui.look.quiet : ui.look.faint;
    ImGui::GetWindowDrawList()->AddText(ui.fonts.of(Face::text), ui.fonts.size(Face::text), at, packed(colour),
                                        title.c_str());
    if (is_open)
      ImGui::GetWindowDrawList()->AddRectFilled({at.x, at.y + ui.em(1.35F)}, {at.x + wide, at.y + ui.em(1.45F)},
                                                packed(ui.look.past));
    x += wide + ui.em(1);
  }
  const float top = y + ui.em(1.85F);
  ImGui::SetCursorPos({ui.em(0.7F), top});
  ImGui::BeginChild(
      open->name().data(), {std::max(1.0F, area.width() - ui.em(1)), std::max(1.0F, area.height() - top - ui.em(0.2F))}, false);
  draw_tab(ui, open->name());
  ImGui::EndChild();
  ImGui::EndChild();
  ImGui::PopStyleColor();
  ImGui::PopID();
}

static void begin_whole_window(float width, float height) {
  ImGui::SetNextWindowPos({0, 0});
  ImGui::SetNextWindowSize({width, height});
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {0, 0});
  ImGui::Begin("##lockstep", nullptr,
               ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_NoMove | ImGuiWindowFlags_NoSavedSettings |
                   ImGuiWindowFlags_NoBringToFrontOnFocus | ImGuiWindowFlags_NoScrollWithMouse |
                   ImGuiWindowFlags_NoNav);
  ImGui::PopStyleVar();
}

void App::draw_course(Ui& ui, float width, float height, double seconds) {
  for (const Chord& chord : std::exchange(told_keys_, {})) course_.take_key(chord);
  if (!keys_are_told_)
    for (int code = static_cast<int>(Key::space); code <= static_cast<int>(Key::page_down); ++code)
      if (const auto key = static_cast<Key>(code); (code <= 'Z' || key >= Key::escape) && compat::is_pressed(key, false))
        course_.take_key({key, compat::modifiers(ImGui::GetIO())});
  // Type of 24 px at 1080p.
  const Fonts fonts = fonts_.enlarged(std::floor(std::min(width / 64, height / 33)));
  const LoadedFontMetrics metrics(fonts);
  Ui large{fonts, metrics, ui.look, marks_, outbox_};
  apply_look(ui.look, fonts.em());
  begin_whole_window(width, height);
  course_.draw(model, large, width, height, seconds);
  ImGui::End();
}

void App::draw_choose(Ui& ui, float width, float height) {
  told_keys_.clear();
  begin_whole_window(width, height);
  choose_.draw(model, ui, width, height);
  ImGui::End();
}

void App::draw_timeline_and_panels(Ui& ui, Area middle) {
  const float gap = ui.em(0.35F), width = middle.width();
  const bool is_narrow = width <= ui.em(50);
  if (!std::exchange(had_range_, model.range.has_value()) && model.range) open_tab(*panel("range"));
  if (model.shows_panels && !is_narrow) {
    const float wide = std::clamp(width * side_part_, ui.em(19), width * 0.6F);
    const Area side{width - wide, middle.top, width, middle.bottom};
    middle.right = side.left - gap;
    splitter(ui, "splitter/side", {middle.right, side.top, side.left, side.bottom}, true, side_part_, width);
    draw_tabs(ui, Dock::side, side);
  }
  const bool has_below = model.shows_panels && !tabs_at(Dock::below, is_narrow).empty();
  const Area all = middle;
  const float high = all.height() * below_part_;
  if (has_below) middle.bottom = all.bottom - high - gap;
  timeline_.draw(model, ui, middle);
  model.signs = timeline_.picture().signs;
  if (!has_below) return;
  const Area below{all.left, all.bottom - high, all.right, all.bottom};
  float above = 1 - below_part_;
  splitter(ui, "splitter/below", {below.left, middle.bottom, below.right, below.top}, false, above, all.height());
  below_part_ = 1 - above;
  draw_tabs(ui, Dock::below, below, is_narrow);
}

void App::draw_window(Ui& ui, float width, float height, double seconds) {
  const Area window{0, 0, width, height};
  begin_whole_window(width, height);
  const float bar = std::max(ui.em(2.4F), bar_height_), line = ui.em(1.6F);
  const float top = bar + ui.em(4.9F);
  bar_height_ = draw_toolbar(model, ui, {0, 0, width, bar});
  const bool has_picture = model.status != Status::failed && model.has_run();
  if (has_picture && model.screen != Screen::run) {
    draw_bottom_line(model, ui, {0, height - line, width, height});
    const Column page("screen", {0, bar, width, height - line});
    panel("experiment")->draw(model, ui);
  } else if (has_picture && model.is_scheduling()) {
    ImGui::SetCursorScreenPos({0, bar});
    panel("schedule")->draw(model, ui);
  } else if (has_picture && model.is_presenting) {
    Area stage{0, bar, width, std::max(bar + 1, height)};
    if (model.shows_start()) stage = draw_start_screen(model, ui, stage);
    present_.draw(model, ui, stage, seconds);
  } else {
    draw_headline(model, ui, {0, bar, width, top});
    draw_bottom_line(model, ui, {0, height - line, width, height});
    const Area middle{0, top, width, std::max(top + 1, height - line)};
    has_picture ? draw_timeline_and_panels(ui, middle) : draw_no_run(model, ui, middle);
  }
  ImGui::End();
  for (const auto& panel : panels_)
    if (panel->dock() == Dock::over && is_shown(*panel) && ((model.screen == Screen::run && !model.is_presenting) || panel->name() == "draft"))
      panel->draw(model, ui);
  draw_palette(model, ui, actions_, window, gallery_);
  draw_help(model, ui, actions_, window);
}

void App::frame(float width, float height, double seconds) {
  model.is_pointer_down = ImGui::IsAnyMouseDown();
  for (const auto& panel : panels_) panel->pump(model);
  course_.note_puzzle(model);
  model.advance(seconds);
  const Look look(model.theme);
  apply_look(look, fonts_.em());
  marks_.clear();
  Ui ui{fonts_, metrics_, look, marks_, outbox_};
  if (model.question) told_keys_.clear();
  const bool shows_form = has_threads && model.shows_choose, has_actions = !shows_form && !model.shows_course;
  if (has_actions)
    draw_window(ui, width, height, seconds);
  else
    shows_form ? draw_choose(ui, width, height) : draw_course(ui, width, height, seconds);
  draw_failed_write(model, ui, {0, 0, width, height});
  draw_confirmation(model, ui, {0, 0, width, height});
  if (!has_actions) return;
  if (!model.question) take_keys();
  do_intents();
}

void apply_look(const Look& look, float em) {
  ImGuiStyle& style = ImGui::GetStyle();
  style = ImGuiStyle();
  if (look.theme == Theme::dark)
    ImGui::StyleColorsDark();
  else
    ImGui::StyleColorsLight();
  style.ScaleAllSizes(em / 16);
  style.WindowBorderSize = 0;
  style.WindowRounding = em * 0.4F;
  style.FrameRounding = em * 0.25F;
  style.GrabRounding = em * 0.25F;
  style.ChildRounding = 0;
  style.PopupRounding = em * 0.3F;
  style.PopupBorderSize = 1;
  style.FramePadding = {em * 0.5F, em * 0.25F};
  style.ItemSpacing = {em * 0.5F, em * 0.25F};
  style.ScrollbarSize = em * 0.6F;
  style.ScrollbarRounding = em * 0.3F;
  const auto set = [&style](ImGuiCol index, Colour colour) { style.Colors[index] = vec(colour); };
  set(ImGuiCol_Text, look.ink);
  set(ImGuiCol_TextDisabled, look.faint);
  set(ImGuiCol_WindowBg, look.ground);
  set(ImGuiCol_PopupBg, look.raised);
  set(ImGuiCol_Border, look.hairline);
  set(ImGuiCol_FrameBg, look.raised);
  set(ImGuiCol_FrameBgHovered, mixed(look.raised, look.ink, 0.08));
  set(ImGuiCol_FrameBgActive, mixed(look.raised, look.ink, 0.14));
  set(ImGuiCol_Button, look.raised);
  set(ImGuiCol_ButtonHovered, mixed(look.raised, look.ink, 0.12));
  set(ImGuiCol_ButtonActive, mixed(look.raised, look.ink, 0.2));
  set(ImGuiCol_Header, mixed(look.raised, look.past, 0.25));
  set(ImGuiCol_HeaderHovered, mixed(look.raised, look.past, 0.35));
  set(ImGuiCol_HeaderActive, mixed(look.raised, look.past, 0.45));
  set(ImGuiCol_SliderGrab, look.past);
  set(ImGuiCol_SliderGrabActive, look.past);
  set(ImGuiCol_CheckMark, look.past);
  set(ImGuiCol_ScrollbarBg, look.ground.faded(0));
  set(ImGuiCol_ScrollbarGrab, look.faint.faded(0.5));
  set(ImGuiCol_TableRowBg, look.ground.faded(0));
  set(ImGuiCol_TableRowBgAlt, look.ink.faded(0.03));
  set(ImGuiCol_TextSelectedBg, look.past.faded(0.4));
}

}  // namespace lockstep::viz
