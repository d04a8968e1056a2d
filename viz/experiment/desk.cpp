#include "viz/experiment/desk.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/sweep/engine/seeds.hpp"
#include "lab/sweep/experiment/expectations.hpp"
#include "viz/editor/experiment/randomness.hpp"
#include "viz/editor/experiment/settings.hpp"
#include "viz/editor/experiment/variants.hpp"

namespace lockstep::viz {
namespace {

Json first_experiment(const Json& scenario, const std::string& file) {
  Json first = {{"runs", 200},
                {"variants", VariantMaker(scenario, file).first_variants()},
                {"checks", Json::array({"two_holders"})}};
  if (first["variants"].empty()) first.erase("variants");
  if (scenario.contains("storage") || scenario.contains("stores")) first["checks"].push_back("data");
  first["metrics"] = Json::array({"served"});
  return first;
}

/// The axis of a new parameter has the name under which it was picked.
void label_parameters(Json& scenario, const Json& before, const std::string& file) {
  const Json parameters = experiment_part(scenario, "parameters");
  for (const VariableSetting& setting : variable_settings(scenario, file)) {
    Json labels = experiment_part(scenario, "labels");
    if (!parameters.contains(setting.pointer) || before.contains(setting.pointer) ||
        setting_title(scenario, setting.pointer) == setting.label)
      continue;
    labels.emplace(setting.pointer, setting.label);
    scenario["experiment"]["labels"] = labels;
  }
}

}  // namespace

void ExperimentDesk::pump(Model& model) {
  if (std::exchange(openings_, lab_->openings()) != lab_->openings()) {
    runner_.stop();
    proposal_ = edited_ = file_ = nullptr;
    shows_form = model.files.experiment_file.is_null();
  }
  comparison_.pump(model);
  runner_.pump();
  if (model.experiment.save_awaits_outcome && !std::exchange(proposal_, nullptr).is_null()) edited_ = nullptr;
  if (model.screens.is_on_experiment() || model.experiment.save_awaits_outcome) refresh();
  if (model.screens.is_on_run() && !model.edited.is_visiting && !model.experiment.save_awaits_outcome &&
      runner_.is_busy()) {
    runner_.stop();  // the editor needs the processors
    edited_ = nullptr;
  }
  const bool is_proposed = !model.screens.is_on_run() && file_.contains("experiment") &&
                           (!proposal_.is_null() || !has_experiment(lab_->branches().json()));
  model.experiment.proposed = is_proposed ? file_["experiment"] : Json();
  tell_outcome(model);
  open_awaited_point(model);
}

void ExperimentDesk::tell_outcome(Model& model) {
  if (runner_.is_busy() || !proposal_.is_null() || !lab_->has_scenario() || edited_ != lab_->branches().json()) return;
  model.experiment.save_awaits_outcome = false;
  if (std::exchange(judged_, runner_.results()) == runner_.results() && model.experiment.outcome.version == edited_)
    return;
  model.experiment.outcome = {.version = edited_, .is_complete = runner_.is_complete()};
  if (!runner_.is_complete()) return;
  using experiment::Judged;
  for (const Judged& judged : experiment::judge(runner_.results()->report)) {
    // A bound on a probability says that the runs establish it. Any other expectation stays while it is in doubt.
    const bool is_false = judged.outcome == Judged::Outcome::failed ||
                          (judged.outcome == Judged::Outcome::undecided && judged.kind == Judged::Kind::probability);
    if (is_false && !judged.place.empty()) model.experiment.outcome.failed.push_back({judged.place, judged.text});
  }
}

/// The runs of a point follow from the plan, so they do not wait for the results.
void ExperimentDesk::open_awaited_point(Model& model) {
  if (!model.awaited_view || !model.awaited_view->comparison || comparison_.is_busy()) return;
  const ViewFile::Comparison wanted = *model.awaited_view->comparison;
  const ResultsPtr& results = runner_.results();
  if (!wanted.point || (model.screens.is_on_experiment() && !results && runner_.is_busy())) return;
  if (!model.screens.is_on_experiment() || !results || *wanted.point >= results->report.points.size() ||
      wanted.run >= results->report.plan.runs) {
    model.awaited_view.reset();
    model.notice = "the experiment does not have the view's run";
    return;
  }
  const std::optional<std::size_t> hit = hit_named(wanted.measure);
  opened_ = {results, *wanted.point, hit ? experiment::measure_of_check(*hit) : experiment::Measure(), wanted.run};
  order_runs();
}

void ExperimentDesk::refresh() {
  if (!lab_->has_scenario() || edited_ == lab_->branches().json()) return;
  Json version = edited_ = lab_->branches().json();
  if (!proposal_.is_null()) version["experiment"] = proposal_;
  if (!has_experiment(version)) version["experiment"] = first_experiment(lab_->file_form(version), lab_->file());
  Json next = lab_->file_form(version);
  if (next == file_ && (runner_.is_busy() || runner_.is_complete())) return;
  file_ = std::move(next);
  ++version_;
  restart();
}

bool ExperimentDesk::open(Model& model) {
  if (!lab_->has_scenario()) {
    model.notice = "an experiment needs a scenario";
    return false;
  }
  if (model.screens.is_on_run()) {
    if (model.edited.is_visiting && !model.may_leave([this, &model] { open(model); })) return false;
    lab_->end_visit(model);
    proposal_ = edited_ = nullptr;
  }
  model.go_to(ExperimentScreen());
  refresh();
  return true;
}

void ExperimentDesk::adopt_proposal() {
  refresh();
  proposal_ = nullptr;
  Json version = lab_->branches().json();
  version["experiment"] = file_["experiment"];
  if (version != lab_->branches().json()) lab_->edit(std::move(version), "an experiment");
}

Json ExperimentDesk::with_part(const char* key, const Json& value) const {
  Json next = file_;
  Json& experiment = next["experiment"];
  if (!experiment.is_object()) experiment = Json::object();
  experiment[key] = value;
  if (value.empty()) experiment.erase(key);
  if (std::string_view(key) == "parameters") label_parameters(next, experiment_part(file_, "parameters"), lab_->file());
  experiment = experiment_after_edit(file_, next, lab_->file());
  // The order of a file that is written by hand.
  for (const char* later : {"parameters", "labels", "checks", "metrics", "figures", "expect"})
    if (Json part = experiment.value(later, Json()); experiment.erase(later) > 0) experiment[later] = std::move(part);
  return next;
}

void ExperimentDesk::set_part(const char* key, const Json& value) {
  Json version = lab_->branches().json();
  version["experiment"] = with_part(key, value)["experiment"];
  if (std::string_view(key) == "parameters") version = with_time_to_finish(std::move(version), lab_->file());
  proposal_ = edited_ = nullptr;
  if (version != lab_->branches().json()) lab_->edit(std::move(version), std::string("the experiment's ") + key);
  refresh();
}

std::vector<experiment::Measure> ExperimentDesk::measures(const Model& model) const {
  if (!runner_.results()) return {};
  std::vector<experiment::Measure> chosen = experiment::chosen_figures(runner_.results()->report);
  for (const auto& measures : {chosen, experiment::chosen_measures(runner_.results()->report)})
    for (const experiment::Measure& measure : measures)
      if (measure.name == model.experiment.chart) return {measure};
  if (const std::optional<std::size_t> hit = hit_named(model.experiment.chart))
    return {experiment::measure_of_check(*hit)};
  return chosen;
}

void ExperimentDesk::open_point(Model& model, std::size_t point, const experiment::Measure& measure) {
  if (!runner_.results() || point >= runner_.results()->report.points.size()) {
    model.notice = "the experiment has no such point";
    return;
  }
  opened_ = {runner_.results(), point, measure, experiment::example_of(runner_.results()->report, point, measure)};
  order_runs();
}

void ExperimentDesk::open_next_run() {
  if (!opened_.results || comparison_.shown().kind != ComparedRuns::Kind::variants) return;
  if (runner_.results() && runner_.results()->planned == opened_.results->planned) opened_.results = runner_.results();
  const SweepReport& report = opened_.results->report;
  const std::vector<std::uint64_t>& violating =
      report.figures[opened_.point].checks[opened_.measure.is_check ? opened_.measure.index : any_check].examples;
  const auto next = std::upper_bound(violating.begin(), violating.end(), opened_.replication);
  opened_.replication = next != violating.end() ? *next : (opened_.replication + 1) % report.plan.runs;
  order_runs();
}

void ExperimentDesk::order_runs() {
  const SweepReport& report = opened_.results->report;
  const std::uint64_t seed = replication_seed(report.points[opened_.point].scenario.seed, opened_.replication);
  ComparedRuns runs{.kind = ComparedRuns::Kind::variants,
                    .title = fmt::format("Run {} of {}, with seed {}", grouped(opened_.replication + 1),
                                         grouped(report.plan.runs), seed)};
  if (opened_.measure.is_check) runs.checks = analysis::checks_named(opened_.measure.name);
  runs.replication = opened_.replication;
  runs.measure = opened_.measure.name;
  for (const std::size_t point : points_beside(report.points, opened_.point)) {
    if (point == opened_.point) runs.focus = runs.runs.size();
    std::string name = experiment::point_name(report, point);
    if (name.empty()) name = "The scenario";
    Json scenario = values_of_point(report.plan, report.points[point]);
    scenario["seed"] = seed;
    scenario["title"] = fmt::format("{}: run {}", name, opened_.replication + 1);
    runs.runs.push_back({.label = name, .scenario = std::move(scenario), .point = point});
  }
  comparison_.order(std::move(runs));
}

}  // namespace lockstep::viz
