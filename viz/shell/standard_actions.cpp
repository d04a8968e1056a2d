// The viewer's own actions, in the order of the palette and of the documentation's table.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <cstdlib>

#include "viz/rerun/background.hpp"
#include "viz/shell/actions.hpp"
#include "viz/shell/palette.hpp"
#include "viz/shell/stepping.hpp"

namespace lockstep::viz {
namespace {

void go_to_fact(Model& model, std::optional<std::size_t> fact, const char* none) {
  if (!fact) {
    model.notice = none;
    return;
  }
  model.set_cursor_to_fact(*fact);
  model.select(*fact);
  model.view.reveal(model.axis, model.axis.position(static_cast<double>(model.cursor.at.ns())));
  model.notice.clear();
}

double number_or(const std::string& argument, double otherwise) {
  char* end = nullptr;
  const double value = std::strtod(argument.c_str(), &end);
  return argument.empty() || end == argument.c_str() || !std::isfinite(value) ? otherwise : value;
}

double cursor_part(const Model& model) {
  const double position = model.axis.position(static_cast<double>(model.cursor.at.ns()));
  return std::clamp((position - model.view.begin) / model.view.length(), 0.0, 1.0);
}

/// "FACTOR [PART]": how much, and around which part of the screen (0 left, 1 right; nothing: the cursor).
void zoom(Model& model, const std::string& argument, double otherwise) {
  const double factor = number_or(argument, otherwise);
  const std::size_t space = argument.find(' ');
  const double part = space == std::string::npos ? cursor_part(model) : number_or(argument.substr(space + 1), 0.5);
  model.view.zoom(model.axis, factor, std::clamp(part, 0.0, 1.0));
}

void add_moving(ActionList& list) {
  list.add({"view.fit",
            "Show the whole run",
            {"Home"},
            "double click on the overview",
            [](Model& m, const std::string&) { m.view.fit_all(m.axis); },
            ""});
  list.add({"view.fit-selection",
            "Zoom to the selected event",
            {"F"},
            "double click on it",
            [](Model& m, const std::string&) { fit_selection(m); },
            ""});
  list.add({"view.zoom-in",
            "Zoom in",
            {"W", "Up", "="},
            "wheel up",
            [](Model& m, const std::string& a) { zoom(m, a, 0.8); },
            "[FACTOR [PART]]"});
  list.add({"view.zoom-out",
            "Zoom out",
            {"S", "Down", "-"},
            "wheel down",
            [](Model& m, const std::string& a) { zoom(m, a, 1.25); },
            "[FACTOR [PART]]"});
  list.add({"view.pan-left",
            "Pan left",
            {"A", "Left"},
            "drag",
            [](Model& m, const std::string& a) { m.view.pan(m.axis, -number_or(a, 0.1)); },
            "[SCREENS]"});
  list.add({"view.pan-right",
            "Pan right",
            {"D", "Right"},
            "drag",
            [](Model& m, const std::string& a) { m.view.pan(m.axis, number_or(a, 0.1)); },
            "[SCREENS]"});
  list.add({"view.scroll",
            "Scroll the lanes",
            {"Shift+PageDown"},
            "Shift and wheel",
            [](Model& m, const std::string& a) {
              m.scroll = static_cast<float>(std::clamp(m.scroll + number_or(a, 8), 0.0, 1e5));
            },
            "[LINES]"});
  list.add({"view.scroll-up",
            "Scroll the lanes back",
            {"Shift+PageUp"},
            "",
            [](Model& m, const std::string& a) {
              m.scroll = static_cast<float>(std::clamp(m.scroll - number_or(a, 8), 0.0, 1e5));
            },
            "[LINES]"});
  list.add({"view.range",
            "Zoom to a time range",
            {},
            "",
            [](Model& m, const std::string& a) {
              const std::size_t space = a.find(' ');
              const auto from = parse_time(a.substr(0, space));
              const auto to = space == std::string::npos ? std::nullopt : parse_time(a.substr(space + 1));
              if (!from || !to || *to <= *from) {
                m.notice = "view.range needs two times, such as 1s 2.5s";
                return;
              }
              m.view.begin = m.axis.position(static_cast<double>(from->count()));
              m.view.end = m.axis.position(static_cast<double>(to->count()));
              m.view.keep_inside(m.axis);
            },
            "FROM TO"});
  list.add({"view.positions",
            "Zoom to a range of axis positions",
            {},
            "drag in the overview, or its edges",
            [](Model& m, const std::string& a) {
              const std::size_t space = a.find(' ');
              if (space == std::string::npos) return;
              m.view.begin = number_or(a, m.view.begin);
              m.view.end = number_or(a.substr(space + 1), m.view.end);
              m.view.keep_inside(m.axis);
            },
            "FROM TO"});
  list.add({"range.set",
            "Select a time range and show its statistics",
            {},
            "Shift and drag",
            [](Model& m, const std::string& a) {
              const std::size_t space = a.find(' ');
              const auto from = parse_time(a.substr(0, space));
              const auto to = space == std::string::npos ? std::nullopt : parse_time(a.substr(space + 1));
              if (!m.has_run()) return;
              if (!from || !to || *to <= *from) {
                m.notice = "range.set needs two times, such as 1s 2.5s";
                return;
              }
              m.range = TimelineInput::Range{TrueTime(std::max(*from, Duration(0))),
                                             std::min(TrueTime(*to), m.recording->trace().end())};
              if (m.range->end <= m.range->begin) m.range.reset();
            },
            "FROM TO"});
  list.add({"range.screen",
            "Select the visible range",
            {"R"},
            "",
            [](Model& m, const std::string&) {
              if (!m.has_run()) return;
              const auto limited = [&m](double position) {
                return TrueTime(Duration(static_cast<std::int64_t>(
                    std::clamp(m.axis.time(position), 0.0, static_cast<double>(m.recording->trace().end().ns())))));
              };
              m.range = TimelineInput::Range{limited(m.view.begin), limited(m.view.end)};
              if (m.range->end <= m.range->begin) m.range.reset();
            },
            ""});
  list.add({"range.clear",
            "Clear the selected range",
            {"Shift+R"},
            "",
            [](Model& m, const std::string&) { m.range.reset(); },
            ""});
}

void add_cursor(ActionList& list) {
  list.add({"cursor.set",
            "Move the cursor to a time",
            {},
            "click",
            [](Model& m, const std::string& a) {
              if (const auto time = parse_time(a)) {
                m.set_cursor(TrueTime(*time));
                m.view.reveal(m.axis, m.axis.position(static_cast<double>(m.cursor.at.ns())));
              } else {
                m.notice = "cursor.set needs a time, such as 4.2s";
              }
            },
            "TIME"});
  list.add({"cursor.next",
            "Next event (of the selected lane)",
            {"."},
            "",
            [](Model& m, const std::string&) { go_to_fact(m, next_event(m), "no later event"); },
            ""});
  list.add({"cursor.previous",
            "Previous event (of the selected lane)",
            {","},
            "",
            [](Model& m, const std::string&) { go_to_fact(m, previous_event(m), "no earlier event"); },
            ""});
  list.add({"cursor.cause",
            "Go to the cause",
            {"Shift+,"},
            "",
            [](Model& m, const std::string&) { go_to_fact(m, cause(m), "this event has no cause"); },
            ""});
  list.add({"cursor.consequence",
            "Go to the consequence",
            {"Shift+."},
            "",
            [](Model& m, const std::string&) { go_to_fact(m, consequence(m), "this event has no consequence"); },
            ""});
  list.add({"cursor.next-violation",
            "Next violation",
            {"N"},
            "click on its flag",
            [](Model& m, const std::string&) { go_to_fact(m, next_violation(m), "no later violation"); },
            ""});
  list.add({"cursor.previous-violation",
            "Previous violation",
            {"P"},
            "",
            [](Model& m, const std::string&) { go_to_fact(m, previous_violation(m), "no earlier violation"); },
            ""});
  list.add_unlisted({.name = "cursor.failure", .title = "Next violation, or else the first", .run = [](Model& m, const std::string&) {
                       if (m.has_run() && !m.recording->run.violations.empty())
                         go_to_fact(m, next_violation(m).value_or(m.recording->run.violations.front().fact), "");
                     }});
  list.add({"cursor.begin",
            "Cursor to the beginning",
            {"Ctrl+Home"},
            "",
            [](Model& m, const std::string&) {
              m.set_cursor(TrueTime());
              m.view.reveal(m.axis, m.axis.first());
            },
            ""});
  list.add({"cursor.end",
            "Cursor to the end",
            {"Ctrl+End"},
            "",
            [](Model& m, const std::string&) {
              m.set_cursor(TrueTime::max());
              m.view.reveal(m.axis, m.axis.last());
            },
            ""});
  list.add({"select.fact",
            "Select an event by its number",
            {},
            "click on it",
            [](Model& m, const std::string& a) {
              if (m.has_run()) go_to_fact(m, static_cast<std::size_t>(std::clamp(number_or(a, 0), 0.0, 1e15)), "");
            },
            "NUMBER"});
  list.add({"select.none",
            "Cancel, close or deselect",
            {"Esc"},
            "click beside the lanes",
            [](Model& m, const std::string&) {
              if (m.has_dialog()) {
                m.menu.clear();
                m.palette_is_open = m.help_is_open = m.shows_recent_work = false;
                return;
              }
              if (!m.opening.empty() || !m.rerunning.empty()) {
                ++m.stop_requests;
                return;
              }
              if (m.status == Status::failed && m.has_run()) {
                m.status = Status::showing;
                return;
              }
              m.select(std::nullopt);
              m.lane.reset();
            },
            ""});
  list.add({"select.lane",
            "Stay on a lane when stepping",
            {},
            "click on its name",
            [](Model& m, const std::string& a) {
              m.lane.reset();
              if (!m.has_run()) return;
              for (std::uint32_t id = 1; id <= m.trace().processes().size(); ++id)
                if (m.trace().name_of(ProcessId(id)) == a) m.lane = ProcessId(id);
            },
            "NAME"});
  list.add({"causes.toggle",
            "Causes and consequences of the selected event",
            {"C"},
            "",
            [](Model& m, const std::string&) {
              m.shows_causes = !m.shows_causes;
              if (!m.selected && m.has_run()) m.selected = m.cursor.fact;
              m.select(m.selected);
            },
            ""});
  list.add({"play.toggle",
            "Play or pause",
            {"Space"},
            "",
            [](Model& m, const std::string&) {
              m.is_playing = m.has_run() && !m.is_playing;
              if (m.is_playing && m.cursor.at.ns() >= (m.shows(Pane::stage) ? m.recording->scene.last_act : m.recording->trace().end().ns())) m.set_cursor(TrueTime());
            },
            ""});
  list.add({"play.slower",
            "Play slower",
            {"["},
            "",
            [](Model& m, const std::string&) { m.speed = std::max(1.0 / 16, m.speed / 2); },
            ""});
  list.add({"play.faster",
            "Play faster",
            {"]"},
            "",
            [](Model& m, const std::string&) { m.speed = std::min(64.0, m.speed * 2); },
            ""});
}

void add_looks(ActionList& list) {
  list.add({"scale.next",
            "Next time scale: linear, equal steps, gaps squeezed",
            {"T"},
            "",
            [](Model& m, const std::string&) { m.set_scale(static_cast<Scale>((static_cast<int>(m.scale) + 1) % 3)); },
            ""});
  list.add({"scale.set",
            "Choose a time scale",
            {},
            "",
            [](Model& m, const std::string& a) {
              for (const Scale scale : {Scale::linear, Scale::steps, Scale::compressed})
                if (name_of(scale) == a) return m.set_scale(scale);
              m.notice = "scale.set needs one of: linear, equal steps, gaps squeezed";
            },
            "NAME"});
  list.add({"time.toggle",
            "True time, or each lane's own clock",
            {"O"},
            "",
            [](Model& m, const std::string&) { m.own_time = !m.own_time; },
            ""});
  list.add({"details.toggle",
            "Show or hide every message, command and TTL",
            {"M"},
            "",
            [](Model& m, const std::string&) {
              m.shows_details = !m.shows_details;
              m.shows_messages = true;
            },
            ""});
  list.add({"messages.toggle",
            "Show or hide all messages",
            {},
            "",
            [](Model& m, const std::string&) { m.shows_messages = !m.shows_messages; },
            ""});
  list.add({"lanes.toggle",
            "Expand or merge similar lanes",
            {"V"},
            "click on a merged lane's name",
            [](Model& m, const std::string&) { m.shows_all_lanes = !m.shows_all_lanes; },
            ""});
  list.add({"panels.toggle",
            "Show or hide the panels",
            {"B"},
            "",
            [](Model& m, const std::string&) { m.shows_panels = !m.shows_panels; },
            ""});
  list.add({"more.toggle", "Show or hide the tabs Events, Verdicts and Legend", {}, "", [](Model& m, const std::string&) { m.shows_more = !m.shows_more; }, ""});
  list.add({"theme.toggle",
            "Dark or light theme",
            {"L"},
            "",
            [](Model& m, const std::string&) { m.theme = m.theme == Theme::dark ? Theme::light : Theme::dark; },
            ""});
  list.add({"filter.set",
            "Filter events",
            {},
            "",
            [](Model& m, const std::string& a) { m.set_filter(a); },
            "WORDS"});
  list.add({"filter.clear",
            "Show all events",
            {"Ctrl+Backspace"},
            "",
            [](Model& m, const std::string&) { m.set_filter(""); },
            ""});
  list.add({"palette.toggle",
            "All actions",
            {"Ctrl+P"},
            "",
            [](Model& m, const std::string&) {
              if (m.palette_is_open)
                m.palette_is_open = false;
              else
                m.open_palette();
            },
            ""});
  list.add({"help.toggle",
            "Keys and gestures",
            {"?", "F1"},
            "",
            [](Model& m, const std::string&) { m.help_is_open = !m.help_is_open; },
            ""});
}

void add_files(ActionList& list) {
  const auto wish = [](Wish::Action kind) {
    return [kind](Model& m, const std::string& a) { m.wishes.push_back({kind, a}); };
  };
  list.add({"file.open", "Open a scenario", {}, "drop a file on the window", wish(Wish::Action::open), "FILE", file_offers});
  list.add({"file.choose", "Choose a file, or search the catalogue", {"Ctrl+O"}, "", choose_file, "[FOLDER]"});
  list.add({"lessons.next", "Next scenario of the catalogue", {"Shift+N"}, "", wish(Wish::Action::open_next), ""});
  list.add({"lessons.previous", "Previous scenario of the catalogue", {"Shift+P"}, "", wish(Wish::Action::open_previous), ""});
  list.add({"course.open", "Take the course", {}, "", wish(Wish::Action::open_course), "[FOLDER]"});
  list.add({"file.reload",
            "Reload the file and rerun",
            {"F5"},
            "",
            [](Model& m, const std::string&) {
              m.wishes.push_back({Wish::Action::open_document, m.path});
            },
            ""});
  list.add({"export.png", "Save the window as a PNG", {"Ctrl+E"}, "", wish(Wish::Action::save_png), "[FILE]"});
  if (!has_threads) {
    list.add({"file.upload", "Open a file of this computer", {}, "", [](Model& m, const std::string&) { m.host_request = "upload"; }, ""});
    list.add({"site.home", "Go to the start page", {}, "", [](Model& m, const std::string&) { m.host_request = "home"; }, ""});
  }
  list.add({"quit", "Quit", {"Ctrl+Q"}, "", wish(Wish::Action::quit), ""});
}

}  // namespace

void add_standard_actions(ActionList& list) {
  add_moving(list);
  add_cursor(list);
  add_looks(list);
  add_files(list);
}

}  // namespace lockstep::viz
