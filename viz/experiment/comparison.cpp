#include "viz/experiment/comparison.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/link/untrusted.hpp"
#include "viz/editor/experiment/file_form.hpp"
#include "viz/editor/experiment/variants.hpp"
#include "viz/editor/lock_edits.hpp"

namespace lockstep::viz {
namespace {

/// Of a long run, the few leases around the violation.
void zoom_to_violation(Model& model, const Recording& run, const CheckSet& checks) {
  if (!run.headline) return;
  const std::vector<Violation>& all = run.run.violations;
  const auto asked = std::find_if(all.begin(), all.end(),
                                  [&](const Violation& one) { return checks[static_cast<std::size_t>(one.check)]; });
  const Violation& violation = asked == all.end() ? all[*run.headline] : *asked;
  const auto lease = static_cast<double>(std::max(run.scenario.algorithm.ttl, violation.lasted).count());
  if (is_liveness(violation.check) || lease <= 0 || 6 * lease > model.view.length()) return;
  const double begin = std::clamp(static_cast<double>(violation.at.ns()) - 2.5 * lease, 0.0,
                                  std::max(0.0, static_cast<double>(run.scene.end) - 4.4 * lease));
  model.view.begin = model.axis.position(begin - 0.1 * lease);
  model.view.end = model.axis.position(begin + 4.5 * lease);
  model.view.keep_inside(model.axis);
}

void record_runs(ComparedRuns& all, const std::string& file, const LockCommand& command,
                 const std::function<bool()>& is_outdated) {
  for (ComparedRun& run : all.runs) {
    if (run.scenario.is_null()) continue;
    ReadResult read = read_scenario_json(run.scenario, stem_of(file) + "-run.json", directory_of(file), command);
    Meter meter;
    try {
      if (read.scenario) run.recording = record_beside(std::move(*read.scenario), meter, is_outdated);
      if (!run.recording) all.problem = run.label + ": " + first_problem(read.problems);
    } catch (const RunError& stopped) {
      all.problem = stopped.what();
    }
    if (!run.recording) return;
  }
}

}  // namespace

std::optional<std::uint64_t> whole_number(const std::string& text) {
  std::uint64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc() && end == text.data() + text.size() ? std::optional(number) : std::nullopt;
}

void RunComparison::add_actions(ActionList& list) {
  using Kind = ComparedRuns::Kind;
  list.add({.name = "compare.before",
            .title = "Compare with the previous run",
            .keys = {"Shift+C"},
            .run = [this](Model& model, const std::string&) {
              if (model.screen == Screen::runs && shown_.kind == Kind::previous) return close(model);
              if (model.previous) return show_beside(model, Kind::previous);
              model.notice = "no previous run: change a setting first";
            }});
  list.add({.name = "compare.algorithm",
            .title = "Compare with another algorithm, with the same seed and faults",
            .run = [this](Model& model, const std::string& name) { with_algorithm(model, name); },
            .argument_hint = "NAME",
            .offers = [](const Model&) { return lock_offers("compare.algorithm"); }});
  list.add({.name = "compare.seed",
            .title = "Compare with another seed",
            .run = [this](Model& model, const std::string& seed) { with_seed(model, seed); },
            .argument_hint = "[SEED]"});
  list.add(
      {.name = "compare.real", .title = "Compare with the real run", .run = [this](Model& model, const std::string&) {
         if (model.real.recording && model.has_run()) return show_beside(model, Kind::real);
         model.notice = "no real run: open one with lockstep view --real";
       }});
  list.add({.name = "compare.close", .title = "Close the comparison", .run = [this](Model& model, const std::string&) {
              close(model);
            }});
  list.add_unlisted({.name = "compare.open",
                     .title = "Open one of the compared runs",
                     .run = [this](Model& model, const std::string& index) { open_run(model, index); },
                     .argument_hint = "INDEX"});
  list.add_unlisted(
      {.name = "panel.compare", .title = "Back to the compared runs", .run = [this](Model& model, const std::string&) {
         const auto go_back = [this, &model] {
           if (model.is_visiting) model.real = real_;
           lab_->end_visit(model);
           if (!shown_.runs.empty()) show(model);
         };
         if (!model.is_visiting || model.may_leave(go_back)) go_back();
       }});
  list.add_unlisted({.name = "compare.focus",
                     .title = "Show the clients and the violation of one of the compared runs",
                     .run =
                         [this](Model& model, const std::string& argument) {
                           const std::uint64_t index = whole_number(argument).value_or(UINT64_MAX);
                           if (model.screen != Screen::runs || index >= shown_.runs.size()) return;
                           shown_.focus = static_cast<std::size_t>(index);
                           tell(model);
                           if (shown_.runs[shown_.focus].recording->headline) show(model);
                         },
                     .argument_hint = "INDEX"});
}

void RunComparison::pump(Model& model) {
  if (std::exchange(openings_, lab_->openings()) != lab_->openings()) {
    worker_.cancel();
    is_waiting_ = false;
    shown_ = {};
    if (model.real.recording && !model.is_presenting) show_beside(model, ComparedRuns::Kind::real);
  }
  if (std::optional<ComparedRuns> made = worker_.take()) {
    is_waiting_ = false;
    if (made->problem.empty()) {
      shown_ = std::move(*made);
      show(model);
    } else {
      model.notice = made->problem;
    }
    finish_awaited_view(model);
  }
  if (model.awaited_view && model.awaited_view->comparison && !model.awaited_view->comparison->point) {
    show_awaited_pair(model);
    finish_awaited_view(model);
  }
  if (model.screen != Screen::runs) return;
  if (shown_.runs.empty()) return model.go_to(Screen::run);  // they were runs of a scenario that is no longer open
  if (shown_.kind != ComparedRuns::Kind::variants && shown_.runs.front().recording != model.whole_run()) {
    if (shown_.kind == ComparedRuns::Kind::other) shown_.title = "Two runs";
    if (shown_.kind == ComparedRuns::Kind::other) shown_.runs.front().label = "This run";
    show(model);
  }
  model.answer = shown_.title + '.';
  for (const ComparedRun& run : shown_.runs) model.answer += '\n' + run.label + ": " + run.recording->conclusion;
}

void RunComparison::show_awaited_pair(Model& model) {
  const ViewFile::Comparison& wanted = *model.awaited_view->comparison;
  if (!model.previous) return;
  if (wanted.labels.size() != 2) return show_beside(model, ComparedRuns::Kind::previous);
  shown_ = {.title = wanted.title,
            .runs = {{wanted.labels.front()}, {.label = wanted.labels.back(), .recording = model.previous}}};
  show(model);
}

void RunComparison::finish_awaited_view(Model& model) {
  const std::optional<ViewFile> view = std::exchange(model.awaited_view, std::nullopt);
  if (!view || !view->comparison || model.screen != Screen::runs) return;
  apply_zoom(model, view->place);
  if (view->comparison->open) open_run(model, std::to_string(*view->comparison->open));
}

void RunComparison::tell(Model& model) const {
  using Kind = ComparedRuns::Kind;
  model.compared_focus = shown_.focus;
  model.compared_labels.clear();
  for (const ComparedRun& run : shown_.runs) model.compared_labels.push_back(run.label);
  model.comparison.emplace();
  if (shown_.kind == Kind::real) model.comparison.reset();
  if (shown_.kind == Kind::other) model.comparison = {.title = shown_.title, .labels = model.compared_labels};
  if (shown_.kind == Kind::variants)
    model.comparison = {.point = shown_.runs[shown_.focus].point, .run = shown_.replication, .measure = shown_.measure};
}

void RunComparison::order(ComparedRuns runs) {
  is_waiting_ = true;
  worker_.order([runs = std::move(runs), file = lab_->file(), command = lab_->lock_command()](auto& desk) {
    ComparedRuns made = runs;
    record_runs(made, file, command, [&desk] { return desk.is_outdated(); });
    desk.publish(std::move(made));
  });
}

void RunComparison::close(Model& model) {
  worker_.cancel();
  is_waiting_ = false;
  model.awaited_view.reset();
  if (model.screen != Screen::runs) return;
  model.go_to(shown_.kind == ComparedRuns::Kind::variants ? Screen::experiment : Screen::run);
}

void RunComparison::show(Model& model) {
  using Kind = ComparedRuns::Kind;
  if (shown_.kind == Kind::variants)
    model.scale = Scale::linear;
  else
    shown_.runs.front().recording = model.whole_run();
  if (shown_.kind == Kind::previous && model.previous) shown_.runs.back().recording = model.previous;
  if (shown_.kind == Kind::real && model.real.recording)
    shown_.remark = model.real.parting(model.whole_run()->trace(), model.real.recording->trace());
  else if (shown_.kind != Kind::variants)
    shown_.remark = model.whole_run()->trace().digest() == shown_.runs.back().recording->trace().digest()
                        ? "The runs are identical."
                        : "";
  std::vector<RecordingPtr> recordings;
  recordings.reserve(shown_.runs.size());
  for (const ComparedRun& run : shown_.runs) recordings.push_back(run.recording);
  model.compare(std::move(recordings));
  tell(model);
  if (shown_.kind == Kind::variants) zoom_to_violation(model, *shown_.runs[shown_.focus].recording, shown_.checks);
  ++showings_;
}

void RunComparison::show_beside(Model& model, ComparedRuns::Kind kind) {
  if (kind == ComparedRuns::Kind::real)
    shown_ = {.kind = kind,
              .title = "The simulation and the real run",
              .runs = {{"Simulated"}, {.label = "Real run", .recording = model.real.recording}}};
  else
    shown_ = {.kind = kind, .title = "After and before the last edit", .runs = {{"This run"}, {"Previous run"}}};
  show(model);
}

void RunComparison::order_beside(const std::string& title, const std::string& own_label, ComparedRun other) {
  other.scenario["title"] = other.label;
  for (const char* key : {"question", "lesson", "exercise", "answer"}) other.scenario.erase(key);
  order({.title = title, .runs = {{own_label}, std::move(other)}});
}

void RunComparison::with_algorithm(Model& model, const std::string& name) {
  if (!lab_->has_scenario() || name.empty()) {
    model.notice = "compare.algorithm needs an algorithm name, such as redlock";
    return;
  }
  const Json& open = lab_->branches().json();
  Edit other{.scenario = VariantMaker(lab_->file_form(open), lab_->file()).scenario_with(name), .note = ""};
  if (!other.scenario && !lab_->problems().empty()) other.note = "this version is invalid: undo it first";
  if (!other.scenario && lab_->problems().empty()) other = with_lock(open, name);
  model.notice = other.note;
  if (!other.scenario) return;
  const auto fencing_of = [this](const Json& scenario) {
    const Json written = editors_form(scenario, lab_->file());
    return std::string(written.is_null() ? "" : ending_for(fencing_in(written)));
  };
  const std::string label = name.find(" + ") == std::string::npos ? name + fencing_of(*other.scenario) : name;
  order_beside("Two locks with the same seed", "This run", {label, std::move(*other.scenario)});
}

void RunComparison::with_seed(Model& model, const std::string& argument) {
  if (!lab_->has_scenario()) return;
  const std::optional<std::uint64_t> seed = argument.empty() ? lab_->seed() + 1 : whole_number(argument);
  if (!seed) {
    model.notice = fmt::format("expected a seed, found \"{}\"", argument);
    return;
  }
  const bool shows_other_seed = model.screen == Screen::runs && shown_.kind == ComparedRuns::Kind::other &&
                                shown_.runs.back().recording->run.seed != lab_->seed();
  if (argument.empty() && shows_other_seed) return close(model);
  Json other = lab_->branches().json();
  other["seed"] = *seed;
  order_beside("Two seeds", fmt::format("Seed {}", lab_->seed()), {fmt::format("Seed {}", *seed), std::move(other)});
}

void RunComparison::open_run(Model& model, const std::string& argument) {
  const std::uint64_t index = whole_number(argument).value_or(UINT64_MAX);
  if (index >= shown_.runs.size()) {
    model.notice = fmt::format("there is no compared run \"{}\"", argument);
    return;
  }
  const RecordingPtr run = shown_.runs[static_cast<std::size_t>(index)].recording;
  if (run == model.whole_run()) return model.go_to(Screen::run);
  if (!model.is_visiting) real_ = std::exchange(model.real, {});
  std::optional<ViewFile> way;
  if (model.has_address && lab_->has_scenario()) way = view_for_address(model, *lab_, lab_->branches().json());
  if (way && way->comparison) way->comparison->open = index;
  const Json address = way && way->comparison ? linked_view(model, *lab_, *way) : Json();
  lab_->visit(model, run);
  if (!address.is_null()) model.indirect_address = {.view = address, .opening = model.openings};
  if (shown_.kind == ComparedRuns::Kind::variants && model.scale == Scale::linear)
    zoom_to_violation(model, *run, shown_.checks);
}

}  // namespace lockstep::viz
