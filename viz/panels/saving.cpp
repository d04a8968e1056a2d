// What the lab saves: the edited scenario, the view, the story as a page. Text only; whoever may touch files writes it.
#include "sim/scenario/format/reader.hpp"
#include "sim/scenario/format/write.hpp"
#include "viz/editor/process_edits.hpp"
#include "viz/editor/saved_forms.hpp"
#include "viz/editor/experiment/file_form.hpp"
#include "viz/lab/view_file.hpp"
#include "viz/panels/lab_panels.hpp"
#include "viz/shell/palette.hpp"
#include "sim/report/telling/page_html.hpp"
#include "viz/lab/edits.hpp"
#include "viz/editor/view_link.hpp"

#include <imgui.h>

namespace lockstep::viz {
namespace {

Scale scale_named(std::string_view name) {
  for (const Scale scale : {Scale::linear, Scale::steps, Scale::compressed})
    if (name_of(scale) == name) return scale;
  return Scale::linear;
}

ViewFile::Position place_of(TrueTime at, const View& view, Scale scale) {
  ViewFile::Position place;
  place.cursor = at.ns();
  place.begin = view.begin;
  place.end = view.end;
  place.scale = std::string(name_of(scale));
  return place;
}

std::string name_of_edits(const Model& model, const LabDesk& lab) {
  return lab.saved_name().empty() ? model.recording->scenario.name : lab.saved_name();
}

const Json& linked_scenario(const Model& model, const LabDesk& lab) {
  return model.experiment_file.is_null() ? lab.branches().root() : model.experiment_file;
}

/// `saved`: what would be saved without an experiment. Its expectations count only where the author had some.
RenewedScenario saved_experiment(const Model& model, const LabDesk& lab, const RenewedScenario& saved) {
  Json json = lab.file_form(lab.branches().json());
  const Json before = json["experiment"];
  if (model.screen == Screen::experiment) add_missing_expectations(json["experiment"], model.observed_expectations);
  const std::string note = json["experiment"] == before ? "" : "it expects what the charts show";
  if (!json.contains("expect") || changes_between(lab.branches().root(), lab.branches().json()) == 0) return {json, note};
  json["expect"] = saved.json.value("expect", Json::object());
  return {json, saved.note};
}

}  // namespace

std::string default_save_path(const Model& model, const LabDesk& lab) {
  if (!lab.saved_path().empty()) return lab.saved_path();
  if (model.experiment_file.is_null() && lab.branches().json().contains("experiment")) return name_of_edits(model, lab) + "-experiment.json";
  return name_of_edits(model, lab) + (model.shown_path == new_scenario_path ? ".json" : "-edited.json");
}

std::string proposed_save_path(const Model& model, const LabDesk& lab) {
  // Saving drops texts and rules, and may drop bounds, so a file that has any is not offered for overwriting.
  const Json& opened = lab.branches().root();
  const Json expect = opened.value("expect", Json::object());
  const bool is_plain = opened.value("title", "") == stem_of(model.shown_path) && !opened.contains("question") && !opened.contains("lesson") &&
                        !lab.rules().is_set && !expect.contains("numbers") && !expect.contains("probability");
  if (!is_plain || lab.branches().json().contains("experiment") || !lab.saved_path().empty()) return default_save_path(model, lab);
  return has_threads ? model.shown_path : stem_of(model.shown_path) + ".json";
}

void save_scenario(Model& model, LabDesk& lab, const std::string& file) {
  if (!lab.has_scenario() || !model.has_run()) {
    model.notice = "nothing is open";
    return;
  }
  if (!lab.problems().empty()) {
    model.notice = "not saved: this version is invalid; undo it, or fix the errors shown in the editor";
    return;
  }
  if (file.empty() && model.shown_path == new_scenario_path && lab.saved_path().empty())
    return ask_where_to_save(model, default_save_path(model, lab));
  RenewedScenario saved{lab.branches().json()};
  if (saved.json != lab.branches().root()) {
    const Recording* run = lab.current_run();
    saved = with_renewed_expectations(without_old_text(lab.branches().root(), saved.json), (run != nullptr ? *run : *model.recording).scenario,
                                      run != nullptr && !is_cut_short(*run) ? &run->run : nullptr);
  }
  if (lab.branches().json().contains("experiment")) saved = saved_experiment(model, lab, saved);
  const std::string path = file.empty() ? default_save_path(model, lab) : file;
  model.wishes.push_back({Wish::Action::save_text, path, file_text(saved.json), saved.note});
  lab.note_saved(path);
}

static std::optional<ViewFile> view_of(Model& model, const LabDesk& lab) {
  if (!lab.has_scenario() || !model.has_run()) {
    model.notice = "nothing is open";
    return std::nullopt;
  }
  ViewFile view;
  view.scenario = model.shown_path.empty() ? lab.file() : model.shown_path;
  const Json* original = model.shown_path == new_scenario_path ? nullptr : &lab.branches().root();
  view.overrides = view_patch(original, lab.branches().json());
  if (model.screen == Screen::experiment) view.chart = model.chart;
  if (model.previous && !lab.branches().json().contains("experiment")) {
    Json before = to_json(model.previous->scenario);
    before["seed"] = model.previous->run.seed;
    // An edited run has dropped its text, and is called by its name.
    if (before.value("title", "") == model.previous->scenario.name) before.erase("title");
    for (const char* key : {"title", "question", "lesson"})
      if (!before.contains(key) && lab.branches().root().contains(key)) before[key] = lab.branches().root()[key];
    view.before = view_patch(original, before);
  }
  if (!lab.is_running()) view.digest = to_hex(model.whole_run()->trace().digest());  // else that of another version
  view.place = place_of(model.cursor.at, model.view, model.scale);
  if (model.recording->fact_at(model.cursor.at) != model.cursor.fact)
    view.event = static_cast<std::int64_t>(model.cursor.fact);
  if (model.lane) view.lane = model.trace().name_of(*model.lane);
  view.shows_details = model.shows_details;
  view.hides_messages = !model.shows_messages;
  view.shows_causes = model.shows_causes;
  view.selected = model.selected ? static_cast<std::int64_t>(*model.selected) : -1;
  view.filter = model.filter;
  view.theme = std::string(name_of(model.theme));
  view.own_time = model.own_time;
  view.hides_panels = !model.shows_panels;
  view.scroll = model.scroll;
  view.is_presented = model.is_presenting;
  view.is_by_hand = model.is_scheduling();
  if (model.range) view.range = {model.range->begin.ns(), model.range->end.ns()};
  for (std::size_t i = 0; i < view.bookmarks.size(); ++i)
    if (model.bookmarks[i])
      view.bookmarks[i] = place_of(model.bookmarks[i]->at, model.bookmarks[i]->view, model.bookmarks[i]->scale);
  return view;
}

void save_view(Model& model, const LabDesk& lab, const std::string& file) {
  if (const std::optional<ViewFile> view = view_of(model, lab))
    model.wishes.push_back(
        {Wish::Action::save_text, file.empty() ? model.recording->scenario.name + ".view.json" : file, text_of(*view)});
}

std::string draft_of(Model& model, const LabDesk& lab) {
  ViewFile view = view_of(model, lab).value();
  view.name = name_of_edits(model, lab);
  view.before.reset();
  view.digest.clear();
  view.theme.clear();
  const EncodedLink link = link_of(view, linked_scenario(model, lab), lab.file(), model.catalogue);
  return link.fragment ? *link.fragment : compact_text(Json::parse(text_of(view)));
}

void copy_link(Model& model, const LabDesk& lab, const std::string& file) {
  const std::optional<ViewFile> view = view_of(model, lab);
  if (!view) return;
  const EncodedLink link = link_of(*view, linked_scenario(model, lab), lab.file(), model.catalogue);
  model.notice = link.fragment ? "copied the link" : "no link: " + link.problem;
  if (!link.fragment) return;
  // A browser's page puts its address in front.
  ImGui::SetClipboardText((has_threads ? "lockstep view '" + *link.fragment + "'" : *link.fragment).c_str());
  if (!file.empty()) model.wishes.push_back({Wish::Action::save_text, file, *link.fragment + '\n'});
}

void save_page(Model& model, const std::string& file) {
  if (!model.has_run()) {
    model.notice = "nothing is open";
    return;
  }
  const Recording& recording = *model.recording;
  model.wishes.push_back({Wish::Action::save_text, file.empty() ? recording.scenario.name + ".html" : file,
                          page_html(recording)});
}

void apply_view(Model& model, const ViewFile& view) {
  if (!model.has_run()) return;
  model.go_to(view.chart ? Screen::experiment : Screen::run);
  model.chart = view.chart.value_or("");
  model.set_scale(scale_named(view.place.scale));
  if (view.place.begin != view.place.end) {
    model.view.begin = view.place.begin;
    model.view.end = view.place.end;
    model.view.keep_inside(model.axis);
  }
  model.own_time = view.own_time;
  model.is_presenting = model.is_presenting || view.is_presented;
  model.steps_by_hand = model.steps_by_hand || view.is_by_hand;
  model.shows_panels = !view.hides_panels;
  model.scroll = std::max(0.0F, view.scroll);
  model.range.reset();
  if (view.range && view.range->first < view.range->second)
    model.range = {TrueTime(Duration(view.range->first)), TrueTime(Duration(view.range->second))};
  if (!view.before) model.previous = nullptr;
  model.shows_details = view.shows_details;
  model.shows_messages = !view.hides_messages;
  model.shows_causes = view.shows_causes;
  model.lane.reset();
  for (const Lane& lane : model.recording->scene.lanes)
    if (model.trace().name_of(lane.process) == view.lane) model.lane = lane.process;
  if (const auto theme = theme_named(view.theme)) model.theme = *theme;
  model.set_filter(view.filter);
  model.select(view.selected < 0 ? std::nullopt : std::optional(static_cast<std::size_t>(view.selected)));
  model.set_cursor(TrueTime(Duration(view.place.cursor)));
  if (view.event >= 0 && static_cast<std::size_t>(view.event) < model.recording->fact_count() &&
      model.recording->fact(static_cast<std::size_t>(view.event)).at == model.cursor.at)
    model.set_cursor_to_fact(static_cast<std::size_t>(view.event));
  for (std::size_t i = 0; i < view.bookmarks.size(); ++i) {
    model.bookmarks[i].reset();
    if (!view.bookmarks[i]) continue;
    const ViewFile::Position& place = *view.bookmarks[i];
    View shown{place.begin, place.end};
    if (!(shown.end > shown.begin)) shown.fit_all(model.axis);
    model.bookmarks[i] = Bookmark{TrueTime(Duration(place.cursor)), shown, scale_named(place.scale)};
  }
  if (!view.digest.empty() && to_hex(model.trace().digest()) != view.digest)
    model.notice = "this run differs from the saved one: the scenario or Lockstep has changed";
}

}  // namespace lockstep::viz
