// Save and Save as: which file, and with which expectations.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "lab/scenario/format/lua_file_name.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/teach/course/puzzle.hpp"
#include "viz/document/disk.hpp"
#include "viz/document/scenario_file.hpp"
#include "viz/editor/experiment/file_form.hpp"
#include "viz/editor/lock_edits.hpp"
#include "viz/editor/process_edits.hpp"
#include "viz/editor/saved_forms.hpp"
#include "viz/panels/lab_panels.hpp"
#include "viz/rerun/edits.hpp"
#include "viz/shell/palette.hpp"

namespace lockstep::viz {
namespace {

/// In the puzzle's own file, they would solve it for every student.
bool has_moves_of_puzzle(const Model& model, const LabDesk& lab) {
  return course::is_puzzle(model.files.document.values) &&
         lab.branches().json().value("faults", Json()) != lab.branches().root().value("faults", Json());
}

/// An exercise asks to remove the violations of its run, or to cause one.
bool may_solve_exercise(const Model& model, const LabDesk& lab) {
  const Json& values = model.files.document.values;
  const Recording* const run = lab.current_run();
  return (values.contains("answer") || values.contains("goal")) && run != nullptr &&
         run->run.violations.empty() != (lab.branches().nodes().front().violations == 0);
}

/// Whether the edits may have made an expectation of the experiment false.
bool needs_outcome(const LabDesk& lab) {
  const Json &original = lab.branches().root(), &edited = lab.branches().json();
  return edited.contains("experiment") && has_expectations(edited["experiment"]) &&
         (changes_between(original, edited) > 0 || edited["experiment"] != original.value("experiment", Json()));
}

std::vector<ExperimentOutcome::Failed> false_expectations(const Model& model, const LabDesk& lab) {
  if (!needs_outcome(lab) || model.experiment.outcome.version != lab.branches().json()) return {};
  return model.experiment.outcome.failed;
}

std::string default_save_path(const Model& model, const LabDesk& lab) {
  const std::string& path = model.files.document.path;
  const bool is_puzzle = is_same_path(path, model.files.document.source) && has_moves_of_puzzle(model, lab);
  if (!path.empty() && !is_lua_file_name(path) && !is_puzzle) return path;
  if (model.files.experiment_file.is_null() && lab.branches().json().contains("experiment"))
    return document_name(model) + "-experiment.json";
  return document_name(model) + (model.files.shown_path == new_scenario_path ? ".json" : "-edited.json");
}

/// A copy becomes a test of what is on the screen. A file that is edited in place, and the scenario of an experiment,
/// have their expectations renewed only if their author gave some.
RenewedScenario version_to_save(const Model& model, const LabDesk& lab, bool is_in_place) {
  const Json &original = lab.branches().root(), &edited = lab.branches().json();
  // The texts of a run that was taken from an experiment describe that run alone.
  RenewedScenario saved{model.files.shown_path == new_scenario_path ? without_old_text(original, edited) : edited};
  const bool has_expect = model.files.document.values.contains("expect"), is_experiment = edited.contains("experiment");
  if (is_experiment ? has_expect && changes_between(original, edited) > 0 &&
                          (is_in_place || !model.files.experiment_file.is_null())
                    : edited != original && (has_expect || !is_in_place)) {
    const Recording* run = lab.current_run();
    saved = with_renewed_expectations(saved.json, (run != nullptr ? *run : *model.recording).scenario,
                                      run != nullptr && !is_cut_short(*run) ? &run->run : nullptr);
  }
  if (!is_experiment) return saved;
  const auto note = [&saved](const std::string& words) { saved.note += (saved.note.empty() ? "" : "; ") + words; };
  std::vector<std::string> pointers;
  for (const ExperimentOutcome::Failed& failed : false_expectations(model, lab)) {
    pointers.push_back(failed.pointer);
    note("dropped " + failed.text);
  }
  remove_expectations(saved.json, pointers);
  if (needs_outcome(lab) && !(model.experiment.outcome.version == edited && model.experiment.outcome.is_complete))
    note("the experiment's expectations were not checked, since its runs have not finished");
  if (model.screens.is_on_experiment())
    add_missing_expectations(saved.json["experiment"], model.experiment.observed_expectations);
  if (saved.note.empty() && saved.json["experiment"] != edited["experiment"]) note("it expects what the charts show");
  return saved;
}

WriteRequest request_for_scenario(const Model& model, const LabDesk& lab, const std::string& path) {
  const Json& original = lab.branches().root();
  const bool is_in_place = model.edits_in_place() && is_same_path(path, model.files.document.source);
  const RenewedScenario saved = version_to_save(model, lab, is_in_place);
  ScenarioToSave scenario{lab.file(), original, saved.json, path, !model.edits_in_place()};
  WriteRequest request = scenario_request(model.files.document, scenario);
  if (request.files.empty()) return request;
  request.version = lab.branches().json();
  request.note = saved.note + (saved.note.empty() || request.note.empty() ? "" : "; ") + request.note;
  if (!is_in_place) return request;
  if (has_moves_of_puzzle(model, lab) || may_solve_exercise(model, lab))
    request.warnings.emplace_back("It sets a task, and whoever gets it will start from your solution.");
  // An expectation follows a process that is renamed, which does not drop it.
  const Json& edited = lab.branches().json();
  const bool has_all = dropped_expectations(original, edited).size() == dropped_expectations(edited, original).size();
  const Json& own = has_all ? edited : original;
  std::vector<std::string> dropped = dropped_expectations(own, saved.json);
  if (!dropped.empty()) scenario.edited["expect"] = own["expect"];
  for (const ExperimentOutcome::Failed& failed : false_expectations(model, lab)) {
    dropped.push_back(failed.text);
    scenario.edited["experiment"] = edited["experiment"];
  }
  if (dropped.empty()) return request;
  request.warnings.push_back(
      fmt::format("These expectations no longer hold, and will be dropped: {}.", fmt::join(dropped, ", ")));
  if (!editors_form(scenario.edited, lab.file()).is_null())  // they may name a client that is gone
    request.with_old_expectations = scenario_request(model.files.document, scenario).files.back().bytes;
  return request;
}

/// Nothing: the open file is not this version's Lua lock.
std::optional<WriteRequest> request_for_script(const Document& document, const Json& version) {
  const std::optional<LuaLock> lock = lua_lock_of(version), opened = lua_lock_of(document.saved);
  if (!is_lua_file_name(document.path) || !lock || !opened || lock->name != opened->name) return std::nullopt;
  WriteRequest request;
  request.files.push_back({document.path, in_style_of(bytes_of_file(document.path).value_or(""), lock->text)});
  request.version = document.saved;
  request.version["algorithm"]["lua"] = version["algorithm"]["lua"];
  if (request.version != version) request.note = "Save as keeps the scenario too";
  return request;
}

}  // namespace

std::string proposed_save_path(const Model& model, const LabDesk& lab) {
  // A script confirms the proposal unseen, so it stays as released: the open file, unless that has texts or rules.
  const Json& opened = lab.branches().root();
  const Json expect = opened.value("expect", Json::object());
  const bool is_plain = opened.value("title", "") == stem_of(model.files.shown_path) && !opened.contains("question") &&
                        !opened.contains("lesson") && !lab.rules().is_set && !expect.contains("numbers") &&
                        !expect.contains("probability");
  if (model.edits_in_place() || !is_plain || lab.branches().json().contains("experiment") ||
      !model.files.document.path.empty())
    return default_save_path(model, lab);
  return has_threads ? model.files.shown_path : stem_of(model.files.shown_path) + ".json";
}

void save_scenario(Model& model, LabDesk& lab, const std::string& file) {
  lab.notice_opening(model);
  if (!lab.has_scenario() || !model.has_run()) {
    model.notice = "nothing is open";
    return;
  }
  // A script has `wait`, and a browser may block a download that no gesture starts.
  if (model.edits_in_place() && lab.save_after_run(file)) {
    model.notice = "saving when the run has finished";
    return;
  }
  const auto refuse = [&model](const std::string& reason) {
    model.notice = "not saved: " + reason;
    model.files.failed_write = {"Cannot save, since " + reason + '.', true};
  };
  const Document& document = model.files.document;
  std::optional<WriteRequest> request =
      file.empty() ? request_for_script(document, lab.branches().json()) : std::nullopt;
  if (!request) {
    if (!lab.problems().empty() || editors_form(lab.branches().json(), lab.file()).is_null())
      return refuse("this version is invalid; undo it, or fix the errors shown in the editor");
    const std::string path = file.empty() ? default_save_path(model, lab) : file;
    if (file.empty() && path != document.path &&
        (model.edits_in_place() || model.files.shown_path == new_scenario_path))
      return ask_where_to_save(model, path);
    // A second Save does not wait.
    model.experiment.save_awaits_outcome = !model.experiment.save_awaits_outcome && !model.host.is_scripted &&
                                           needs_outcome(lab) &&
                                           model.experiment.outcome.version != lab.branches().json();
    lab.save_later(model.experiment.save_awaits_outcome ? std::optional(file) : std::nullopt);
    if (model.experiment.save_awaits_outcome) {
      model.notice = "saving when the experiment's runs have checked its expectations; Save again does not wait";
      return;
    }
    request = request_for_scenario(model, lab, path);
    if (request->files.empty()) return refuse(request->note);
  }
  request->ends_document = std::exchange(model.files.save_ends_document, false);
  model.wishes.push_back({.kind = Wish::Action::write, .request = std::move(*request)});
}

}  // namespace lockstep::viz
