#include "viz/shell/toolbar.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "viz/lab/background.hpp"
#include "viz/shell/controls.hpp"

namespace lockstep::viz {
namespace {

struct Tool {
  std::string label;
  const char* mark;
  const char* action;
  const char* hint;
  bool is_on = false;
  bool is_enabled = true;
};

class Toolbar {
 public:
  Toolbar(const Model& model, Ui& ui, const Area& area)
      : model_(model), ui_(ui), area_(area), at_{area.left + ui.em(0.7F), area.top + ui.em(0.35F)} {}

  float draw() {
    ImGui::GetWindowDrawList()->AddRectFilled({area_.left, area_.top}, {area_.right, area_.bottom},
                                              packed(ui_.look.panel));
    if (model_.screen != Screen::run) {
      draw_experiment();
    } else {
      model_.is_scheduling() ? draw_by_hand() : model_.is_presenting ? draw_presenting() : draw_usual();
      if (model_.shows_more && !model_.is_presenting) draw_more();
    }
    return at_.y - area_.top + ui_.em(2.05F);
  }

 private:
  float width_of(const Tool& tool) const { return ui_.metrics.width(Face::text, tool.label) + ui_.em(1.3F); }

  void next_line() { at_ = {area_.left + ui_.em(0.7F), at_.y + ui_.em(1.9F)}; }

  void place(float wide) {
    if (at_.x + wide > area_.right) next_line();
    ImGui::SetCursorScreenPos(at_);
    at_.x += wide;
  }

  /// A tool without a label is left out.
  void group(std::vector<Tool> tools, bool is_at_right = false) {
    std::erase_if(tools, [](const Tool& tool) { return tool.label.empty(); });
    float wide = ui_.em(0.4F);
    for (const Tool& tool : tools) wide += width_of(tool);
    if (is_at_right) at_.x = std::max(at_.x, area_.right - wide);
    for (const Tool& tool : tools) {
      place(width_of(tool));
      if (tool.is_on) ImGui::PushStyleColor(ImGuiCol_Button, vec(mixed(ui_.look.raised, ui_.look.past, 0.45)));
      if (button(ui_, tool.mark, tool.label, tool.is_enabled, tool.hint)) ui_.ask(tool.action);
      if (tool.is_on) ImGui::PopStyleColor();
    }
    if (!tools.empty()) at_.x += ui_.em(0.6F);
  }

  Tool play() const {
    return {model_.is_playing ? "Stop" : "Play",
            "play",
            "play.toggle",
            "Play or stop (Space); [ and ] change the speed",
            model_.is_playing,
            model_.has_run()};
  }
  Tool share() const {
    return {"Share",     "share",
            "view.link", "Copy a link to what you see",
            false,       model_.has_run() && !model_.is_read_only()};
  }
  bool has_own_file() const { return model_.edits_in_place() && !model_.document.path.empty(); }
  Tool save(const char* hint) const {
    return {"Save", "save", has_own_file() ? "lab.save" : "scenario.save-as",
            hint,   false,  model_.has_run() && !model_.is_read_only()};
  }
  Tool save_as() const {
    return {has_own_file() ? "Save as" : "", "save-as", "scenario.save-as",
            "Under another name, or as a view or a web page"};
  }
  static Tool course() {
    return {"Course", "course", "course.open", "Lessons: predict a failure, watch it, and fix it"};
  }
  static Tool open() { return {"Open", "open", "file.choose", "The catalogue, or a file (Ctrl+O)"}; }

  void draw_undoing() {
    if (model_.edits.empty()) return;
    group({{"Undo", "undo", "lab.undo", "Undo the last edit (Ctrl+Z)"},
           {"Reset", "reset", "lab.reset", "Return to the original scenario"}});
  }

  Tool by_hand() const {
    return {"Step by hand",
            "by-hand",
            "schedule.toggle",
            "You choose what happens next: hold and deliver messages, pause clients",
            false,
            model_.has_run() && !model_.is_read_only()};
  }

  void draw_by_hand() {
    group({{"\u25C0 Back", "by-hand/previous", "schedule.previous",
            "Look back. A move there takes back the later ones (Left)"},
           {"Next \u25B6", "by-hand/next", "schedule.next", "", true},
           {"Skip \u25B6\u25B6", "by-hand/skip", "schedule.skip",
            "To the next grant, release, expiry or use of the data (N)"},
           {"Undo", "undo", "lab.undo", "Undo the last move (Ctrl+Z)", false, !model_.edits.empty()},
           {"Start again", "by-hand/restart", "schedule.restart", "From the start, without your moves"}});
    std::vector<Tool> right = {{has_threads && model_.has_recent_work() ? "Recent" : "", "recent", "recent.open",
                                "Your drafts and recent files"},
                               save("Save the scenario with your moves"),
                               save_as(),
                               share(),
                               {"Timeline", "present", "present.toggle", "The whole run, and the editor"}};
    if (model_.has_seen_course) right.insert(right.begin(), course());
    if (!has_threads) right.insert(right.begin(), {"Home", "home", "site.home", "The start page"});
    group(right, true);
  }

  void draw_presenting() {
    group({{"\u25C0 Back", "present/previous", "present.previous", "Left, PageUp"},
           play(),
           {"Next \u25B6", "present/next", "present.next", "Right, PageDown", true}});
    if (model_.has_run() && !model_.recording->verdict.passed())
      group({{"To the failure", "present/failure", "present.failure",
              "Go to the first violation, or to the next kind of violation"}});
    else if (!model_.is_read_only())
      group({{"Find a failure", "present/find", "lab.find-failure",
              "Search for the fewest faults that break this lock"}});
    group(
        {{"All steps", "present/all", "present.all-steps", "Every step, or only the story (A)", model_.shows_all_steps},
         by_hand()});
    draw_undoing();
    std::vector<Tool> right = {open(),
                               share(),
                               {"Full screen", "full-screen", "window.full-screen", "F"},
                               {"Timeline", "present", "present.toggle", "Stop presenting (Esc)"}};
    if (model_.has_seen_course) right.insert(right.begin(), course());
    float room = area_.right - at_.x - ui_.em(1.5F);
    for (const Tool& tool : right) room -= width_of(tool);
    const std::string text = !model_.rerunning.empty() ? model_.rerunning
                             : !model_.notice.empty()  ? model_.notice
                             : model_.is_read_only()   ? ""
                                                     : "Click a client, a server, a link or a clock to inject a fault.";
    if (room > ui_.em(6))
      ImGui::GetWindowDrawList()->AddText({at_.x, at_.y + ui_.em(0.25F)}, packed(ui_.look.quiet),
                                          cut_to(ui_.metrics, Face::text, text, room).c_str());
    group(right, true);
  }

  void draw_experiment() {
    if (!has_threads) group({{"Lockstep", "home", "site.home", "The start page"}});
    if (model_.screen == Screen::runs) {
      group({{"\u25C0 Back", "compare/close", "compare.close", "Esc", true}});
      group({{"Zoom in", "zoom-in", "view.zoom-in", "Ctrl and the wheel, or W. Drag to pan"},
             {"Zoom out", "zoom-out", "view.zoom-out", "S"},
             {"Fit", "fit", "view.fit", "Show the whole runs (Home)"}});
      return;
    }
    group({{"\u25C0 Scenario", "experiment/close", "experiment.close",
            "The timeline and editor of the scenario that the variants change"}});
    if (model_.can_undo || model_.can_redo)
      group({{"Undo", "undo", "lab.undo", "Undo the last edit (Ctrl+Z)", false, model_.can_undo},
             {"Redo", "redo", "lab.redo", "Ctrl+Y", false, model_.can_redo}});
    group({open(),
           save("Save the experiment as a file, which lockstep sweep runs too"),
           save_as(),
           {"SVG", "experiment/svg", "export.svg", "Save the chart for a slide, as SVG (Ctrl+Shift+E)"},
           {"PNG", "experiment/png", "experiment.png", "Save the chart for a slide, as PNG"},
           share()},
          true);
  }

  void draw_usual() {
    const bool has_run = model_.has_run();
    if (!has_threads) group({{"Lockstep", "home", "site.home", "The start page"}});
    if (!model_.course.empty()) group({course()});
    group({{"Present", "present", "present.toggle", "The stage fills the window, and a click injects a fault (F2)",
            true, has_run},
           by_hand()});
    if (model_.is_visiting)
      group({{"\u25C0 All runs", "compare/back", "panel.compare", "Back to the runs that this is one of", true}});
    else
      group({{"Experiment", "experiment", "experiment.open", "Compare locks and settings over many runs", false,
              has_run && !model_.is_read_only()}});
    if (model_.real.recording) group({{"Real run", "compare/real", "compare.real", "Both runs on one time axis"}});
    group({{"\u25C0", "previous", "cursor.previous", "Previous event (,)", false, has_run},
           play(),
           {"\u25B6", "next", "cursor.next", "Next event (.)", false, has_run}});
    if (has_run && !model_.shows_details) {
      const std::vector<char>& is_hidden = model_.recording->folding.is_hidden;
      const auto shown = static_cast<std::size_t>(std::count(is_hidden.begin(), is_hidden.end(), 0));
      if (shown < is_hidden.size())
        group({{model_.shows_all_lanes ? "All lanes" : fmt::format("{} of {} lanes", shown, is_hidden.size()), "lanes",
                "lanes.toggle", "Show all lanes, or merge similar ones and hide minor clients (V)",
                model_.shows_all_lanes}});
    }
    if (!model_.shows_more && !model_.filter.empty()) draw_filter();
    if (model_.is_editing || model_.can_undo || model_.can_redo)
      group({{"Undo", "undo", "lab.undo", "Undo the last edit (Ctrl+Z)", false, model_.can_undo},
             {"Redo", "redo", "lab.redo", "Ctrl+Y", false, model_.can_redo},
             {"Reset", "reset", "lab.reset", "Return to the original scenario", false, model_.can_undo}});
    group({{"New", "new", "scenario.new", "Build a scenario from nothing (Ctrl+N)"},
           open(),
           save("Save the scenario as a file (Ctrl+S)"),
           save_as(),
           share(),
           {"More", "more", "more.toggle", "Further tabs and tools", model_.shows_more},
           {"?", "help", "help.toggle", "Keys and gestures (?)", model_.help_is_open}},
          true);
  }

  void draw_more() {
    const bool has_run = model_.has_run();
    next_line();
    std::string scale(name_of(model_.scale));
    scale[0] = static_cast<char>(scale[0] - 'a' + 'A');
    group(
        {{"\u25C0\u25C0", "previous-violation", "cursor.previous-violation", "Previous violation (P)", false, has_run},
         {"\u25B6\u25B6", "next-violation", "cursor.next-violation", "Next violation (N)", false, has_run}});
    group({{scale, "scale", "scale.next", "Time scale: linear, equal steps, gaps squeezed (T)", false, has_run},
           {model_.own_time ? "Own clocks" : "True time", "own-time", "time.toggle",
            "True time, or each lane's own clock (O)", model_.own_time, has_run},
           {"Details", "details", "details.toggle", "Show or hide every message, command and TTL (M)",
            model_.shows_details, has_run},
           {"Causes", "causes", "causes.toggle", "Causes and consequences of the selected event (C)",
            model_.shows_causes, has_run},
           {"Fit", "fit", "view.fit", "Show the whole run (Home)", false, has_run}});
    draw_filter();
    group({{"Which TTL?", "choose", "choose.open", "How many jobs a month run twice, and what is the cheapest fix?"},
           {"Actions", "palette", "palette.toggle", "Search all actions (Ctrl+P)"},
           {model_.theme == Theme::dark ? "Light" : "Dark", "theme", "theme.toggle", "Dark or light theme (L)"}},
          true);
  }

  void draw_filter() {
    std::array<char, 128> text{};
    ui_.fonts.ask_for(model_.filter);
    model_.filter.copy(text.data(), text.size() - 1);
    place(ui_.em(model_.matches ? 17.0F : 11.6F));
    ImGui::SetNextItemWidth(ui_.em(11));
    if (ImGui::InputTextWithHint("##filter", "Filter: alice granted", text.data(), text.size()))
      ui_.ask("filter.set", text.data());
    ui_.mark("filter");
    if (!ImGui::IsItemActive())
      explain_item(ui_,
                   "Words and fields:  alice lost  client:bob  at:>9.5s\nOr a sequence of events:  grant, then pause > "
                   "TTL, then write");
    if (!model_.matches) return;
    ImGui::SameLine(0, ui_.em(0.5F));
    const bool is_pattern =
        model_.filter.find(',') != std::string::npos || model_.filter.find(" then ") != std::string::npos;
    ui_.quiet(
        fmt::format("{} {}{}", model_.match_count, is_pattern ? "time" : "event", model_.match_count == 1 ? "" : "s"));
  }

  const Model& model_;
  Ui& ui_;
  Area area_;
  ImVec2 at_;  // of the next tool
};

}  // namespace

float draw_toolbar(const Model& model, Ui& ui, const Area& area) { return Toolbar(model, ui, area).draw(); }

}  // namespace lockstep::viz
