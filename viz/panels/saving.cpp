// What the lab saves besides its scenario: the view, a draft, a link, a page. Text only; whoever may touch files writes it.
#include "sim/input/plain_text.hpp"
#include "sim/scenario/format/reader.hpp"
#include "sim/scenario/format/write.hpp"
#include "viz/document/disk.hpp"
#include "viz/document/draft.hpp"
#include "viz/editor/process_edits.hpp"
#include "viz/editor/saved_forms.hpp"
#include "viz/lab/view_file.hpp"
#include "viz/panels/lab_panels.hpp"
#include "sim/report/telling/page_html.hpp"
#include "viz/lab/edits.hpp"
#include "viz/editor/view_link.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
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

const Json& linked_scenario(const Model& model, const LabDesk& lab) {
  return model.experiment_file.is_null() ? lab.branches().root() : model.experiment_file;
}

}  // namespace

/// `is_whole`: it holds the edited scenario, instead of the changes to the original.
static std::optional<ViewFile> view_of(Model& model, const LabDesk& lab, bool is_whole = false) {
  if (!lab.has_scenario() || !model.has_run()) {
    model.notice = "nothing is open";
    return std::nullopt;
  }
  ViewFile view;
  view.scenario = model.shown_path.empty() ? lab.file() : model.shown_path;
  const Json* original = is_whole || model.shown_path == new_scenario_path ? nullptr : &lab.branches().root();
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
  view.is_presented = model.is_presenting || model.is_scheduling();  // Lockstep 0.7 steps by hand only with both
  view.is_by_hand = model.is_scheduling();
  if (model.range) view.range = {model.range->begin.ns(), model.range->end.ns()};
  for (std::size_t i = 0; i < view.bookmarks.size(); ++i)
    if (model.bookmarks[i])
      view.bookmarks[i] = place_of(model.bookmarks[i]->at, model.bookmarks[i]->view, model.bookmarks[i]->scale);
  return view;
}

void save_view(Model& model, const LabDesk& lab, const std::string& file) {
  // Changes would be applied to the file as it is when the view is opened, and Save may have made them already.
  const Document& document = model.document;
  const bool has_lost_original =
      !document.source.empty() && measuring::utf16_as_utf8(bytes_of_file(document.source).value_or("")) != document.text;
  const bool may_lose_original = model.has_unsaved_edits && is_same_path(document.path, document.source);
  if (const std::optional<ViewFile> view = view_of(model, lab, has_lost_original || may_lose_original))
    model.export_file(export_path(model, file, ".view.json"), text_of(*view));
}

std::string draft_of(Model& model, const LabDesk& lab) {
  ViewFile view = view_of(model, lab, has_threads).value();
  view.name = document_name(model);
  view.before.reset();
  view.digest.clear();
  view.theme.clear();
  if (!has_threads)  // the address bar keeps it
    if (const EncodedLink link = link_of(view, linked_scenario(model, lab), lab.file(), model.catalogue); link.fragment) return *link.fragment;
  if (!model.document.source.empty()) view.scenario = model.document.source;
  Draft draft{model.document, lab.file(), lab.branches().root(), json_of(view),
              fmt::format("{}", fmt::join(describe_edits(model.document.saved, lab.branches().json()), "; "))};
  draft.document.name = view.name;
  return line_of_draft(draft);
}

void copy_link(Model& model, const LabDesk& lab, const std::string& file) {
  const std::optional<ViewFile> view = view_of(model, lab);
  if (!view) return;
  const EncodedLink link = link_of(*view, linked_scenario(model, lab), lab.file(), model.catalogue);
  model.notice = link.fragment ? "copied the link" : "no link: " + link.problem;
  if (!link.fragment) return;
  // A browser's page puts its address in front.
  ImGui::SetClipboardText((has_threads ? "lockstep view '" + *link.fragment + "'" : *link.fragment).c_str());
  if (!file.empty()) model.export_file(file, *link.fragment + '\n');
}

void save_page(Model& model, const std::string& file) {
  if (!model.has_run()) {
    model.notice = "nothing is open";
    return;
  }
  model.export_file(export_path(model, file, ".html"), page_html(*model.recording));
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
  if (view.is_by_hand)
    model.step_by_hand();
  else
    model.is_presenting = model.is_presenting || view.is_presented;
  model.shows_panels = !view.hides_panels || model.steps_by_hand;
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
