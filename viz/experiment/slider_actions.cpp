// The script actions lab.plot, lab.plot-point and lab.plot-timing: an experiment over one slider's range, which leaves
// the scenario as it is until a point is chosen.
#include "sim/scenario/value_list.hpp"
#include "sim/sweep/engine/seeds.hpp"
#include "viz/editor/experiment/settings.hpp"
#include "viz/editor/experiment/variants.hpp"
#include "viz/experiment/desk.hpp"

namespace lockstep::viz {
namespace {

void toggle_slider_chart(ExperimentDesk& desk, Model& model, const std::string& pointer) {
  if (pointer.empty()) return model.open_palette("experiment.vary");
  if (model.screen == Screen::experiment && experiment_part(desk.file(), "parameters").contains(pointer))
    return model.open_editor();
  for (const Parameter& slider : desk.lab().sliders()) {
    if (slider.pointer != pointer) continue;
    Json scenario = desk.lab().file_form(desk.lab().branches().json());
    scenario.erase("experiment");
    Json experiment = {{"runs", 1000}, {"checks", Json::array({"any"})}};
    experiment["parameters"][pointer] = valid_values(scenario, desk.lab().file(), pointer, values_along(slider));
    model.open_editor();
    model.chart.clear();
    return desk.propose(model, std::move(experiment));
  }
  model.notice = "expected a slider such as /algorithm/ttl, found " + quote(pointer);
}

/// Sets the slider, and a seed that fails there.
bool take_slider_value(ExperimentDesk& desk, Model& model, const std::string& value) {
  const ResultsPtr results = desk.file().is_null() ? nullptr : desk.runner().results();
  LabDesk& lab = desk.lab();
  for (std::size_t i = 0; results && lab.has_scenario() && i < results->report.points.size(); ++i) {
    const SweepPoint& point = results->report.points[i];
    if (point.values.size() != 1 || label_of(point.values.front()) != value) continue;
    const Change change{results->report.plan.vary.front().pointer, point.values.front()};
    Json version = lab.branches().json();
    use_filed_form(lab.rules(), change.pointer, lab.branches().root(), version);
    if (make_change(change, version)) break;
    if (const PointFigures& figures = results->report.figures[i];
        !figures.all_alike && figures.checks[any_check].runs > 0)
      version["seed"] = replication_seed(point.scenario.seed, figures.checks[any_check].examples.front());
    if (version != lab.branches().json()) lab.edit(std::move(version), text_of(change));
    model.open_editor();
    return true;
  }
  model.notice = "no plot has a point at " + quote(value);
  return false;
}

}  // namespace

void add_slider_actions(ActionList& list, ExperimentDesk& desk) {
  list.add_unlisted(
      {.name = "lab.plot",
       .title = "Plot the failure rate over a slider's range",
       .run = [&desk](Model& model, const std::string& pointer) { toggle_slider_chart(desk, model, pointer); },
       .argument_hint = "POINTER"});
  list.add_unlisted({.name = "lab.plot-point",
                     .title = "Go to a point of the plot",
                     .run = [&desk](Model& model, const std::string& value) { take_slider_value(desk, model, value); },
                     .argument_hint = "VALUE"});
  list.add_unlisted({.name = "lab.plot-timing",
                     .title = "Find a failure at a point of the plot",
                     .run =
                         [&desk](Model& model, const std::string& value) {
                           if (take_slider_value(desk, model, value)) desk.lab().find_failure();
                         },
                     .argument_hint = "VALUE"});
}

}  // namespace lockstep::viz
