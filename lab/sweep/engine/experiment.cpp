#include "lab/sweep/engine/experiment.hpp"

#include <algorithm>

#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/variant.hpp"
#include "lab/sweep/engine/experiment_file.hpp"

namespace lockstep {
namespace {

/// --vary replaces a parameter's values, and --with leaves it one.
std::vector<Variation> parameters_in_force(std::vector<Variation> parameters, const SweepPlan& asked) {
  for (Variation& parameter : parameters)
    for (const Change& change : asked.changes)
      if (change.pointer == parameter.pointer)
        parameter = {change.pointer, {change.value}, change.pointer + '=' + compact_text(change.value)};
  const auto of_file = static_cast<std::ptrdiff_t>(parameters.size());
  for (const Variation& variation : asked.vary) {
    const auto end = parameters.begin() + of_file;
    if (const auto same =
            std::find_if(parameters.begin(), end, [&](const auto& each) { return each.pointer == variation.pointer; });
        same != end)
      *same = variation;
    else
      parameters.push_back(variation);
  }
  return parameters;
}

}  // namespace

PlannedExperiment plan_experiment(Json values, const std::string& file, SweepPlan plan) {
  plan.file = file;
  plan.base_directory = directory_of(file);
  Problems problems;
  // All other changes are made after each variant's overrides, as by `run --variant`.
  for (const Change& change : plan.changes) {
    Json tried = values;
    const bool is_common = change.pointer == "/seed" || covers("/experiment", change.pointer);
    if (!is_common && change.pointer != variant_pointer) continue;
    if (std::optional<Problem> problem = make_change(change, is_common ? values : tried, plan.lock_command))
      problems.add(*problem);
  }
  plan.experiment = values.value("experiment", Json::object());
  values.erase("experiment");
  plan.scenario = std::move(values);
  const ReadResult base = read_scenario_json(plan.scenario, file, plan.base_directory);
  for (const Problem& problem : base.problems) problems.add(problem);
  const ExperimentSpec experiment = read_experiment(plan.experiment, problems);
  plan.runs = experiment.runs.value_or(plan.runs);
  plan.vary = parameters_in_force(experiment.parameters, plan);

  SweepPoints made = base.scenario ? points_of(plan) : SweepPoints();
  if (!problems.empty()) made.problems.insert(made.problems.begin(), format_problems(file, problems.take()));
  return {std::move(plan), std::move(made.points), std::move(made.problems)};
}

Json values_of_point(const SweepPlan& plan, const SweepPoint& point) {
  Json values = plan.scenario;
  values["experiment"] = plan.experiment;
  for (const Change& change : point.changes) make_change(change, values, plan.lock_command);
  remove_experiment(values);
  return values;
}

std::vector<std::size_t> points_beside(const std::vector<SweepPoint>& points, std::size_t point) {
  const auto agrees = [](std::optional<std::size_t> a, std::optional<std::size_t> b) { return !a || !b || a == b; };
  std::vector<std::size_t> beside;
  for (std::size_t i = 0; i < points.size(); ++i)
    if ((beside.empty() || points[beside.back()].variant != points[i].variant) &&
        std::equal(points[i].indices.begin(), points[i].indices.end(), points[point].indices.begin(), agrees))
      beside.push_back(i);
  return beside;
}

}  // namespace lockstep
