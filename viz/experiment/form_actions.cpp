// The actions that change an experiment.
#include <algorithm>

#include "lab/scenario/value_list.hpp"
#include "viz/editor/experiment/randomness.hpp"
#include "viz/editor/experiment/settings.hpp"
#include "viz/editor/experiment/variants.hpp"
#include "viz/editor/experiment/workload.hpp"
#include "viz/editor/name_edits.hpp"
#include "viz/experiment/desk.hpp"

namespace lockstep::viz {
namespace {

void toggle_variant(ExperimentDesk& desk, Model& model, const std::string& name) {
  Json variants = experiment_part(desk.file(), "variants");
  if (variants.erase(name) == 0) {
    const MadeVariant made = VariantMaker(desk.file(), desk.lab().file()).make(name);
    model.notice = made.problem;
    if (!made.problem.empty()) return;
    variants[name] = made.overrides;
  }
  desk.set_part("variants", variants);
}

void vary_setting(ExperimentDesk& desk, Model& model, const VariedSetting& varied) {
  const std::string& pointer = varied.pointer;
  Json parameters = experiment_part(desk.file(), "parameters");
  if (!varied.values.empty()) {
    parameters[pointer] = varied.values;
  } else if (parameters.erase(pointer) == 0) {
    for (const VariableSetting& setting : variable_settings(desk.file(), desk.lab().file())) {
      if (setting.pointer != pointer) continue;
      parameters[pointer] = setting.first;
      parameters[pointer] =
          valid_values(desk.with_part("parameters", parameters), desk.lab().file(), pointer, setting.first);
    }
    if (parameters[pointer].empty()) {
      model.notice = "none of these variants can vary " + quote(pointer);
      return;
    }
  }
  desk.set_part("parameters", parameters);
}

/// The first figure of a file takes the place of the charts that it had, so those become figures too.
void set_figure(ExperimentDesk& desk, const std::string& name, bool is_on) {
  std::vector<Json> figures = listed_figures(desk.file());
  if (figures.empty())
    for (const char* key : {"checks", "metrics"})
      for (const Json& measure : experiment_part(desk.file(), key, Json::array())) figures.push_back(measure);
  std::erase_if(figures, [&name](const Json& one) { return name_of_figure(one) == name; });
  if (is_on)
    figures.push_back(name.ends_with("/time") ? Json{{"show", name.substr(0, name.rfind('/'))}, {"over", "time"}}
                                              : Json(name));
  desk.set_part("figures", figures);
}

void toggle_measure(ExperimentDesk& desk, Model& model, const std::string& name) {
  const std::optional<std::size_t> hit = hit_named(name);
  const char* key = hit ? "checks" : "metrics";
  std::vector<Json> names = experiment_part(desk.file(), key, Json::array());
  if (std::erase_if(names, [&](const Json& one) { return hit ? hit_named(label_of(one)) == hit : one == name; }) == 0)
    names.emplace_back(name);
  model.experiment.chart.clear();
  const bool has_figures = desk.file()["experiment"].contains("figures");
  desk.set_part(key, names);
  if (has_figures) set_figure(desk, name, std::find(names.begin(), names.end(), name) != names.end());
}

/// "METRIC/time", "wait_distribution" or "grants_per_client".
void toggle_figure(ExperimentDesk& desk, Model& model, const std::string& name) {
  const std::vector<std::string> names = figure_names(desk.file());
  model.experiment.chart.clear();
  set_figure(desk, name, std::find(names.begin(), names.end(), name) == names.end());
}

void change_workload(ExperimentDesk& desk, Model& model, const WorkloadChange& change) {
  desk.lab().apply(model, [&](const Json& scenario) { return with_workload(scenario, change.name, change.value); });
}

void set_runs(ExperimentDesk& desk, Model& model, const std::uint64_t& runs) {
  if (runs > 0) return desk.set_part("runs", runs);
  model.notice = "expected at least one run";
}

void toggle_randomness(ExperimentDesk& desk, Model& model, const std::string& kind) {
  desk.lab().apply(model, [&](const Json& scenario) {
    const bool is_on = !has_randomness(scenario, kind);
    Edit edit = with_randomness(scenario, kind, is_on);
    if (edit.scenario && is_on) edit.scenario = with_time_to_finish(*edit.scenario, desk.lab().file());
    return edit;
  });
}

void set_title(ExperimentDesk& desk, Model& model, const std::string& title) {
  desk.lab().apply(model, [&](const Json& scenario) { return with_title(scenario, title); });
}

std::vector<Offer> setting_offers(const ExperimentDesk& desk) {
  std::vector<Offer> offers;
  if (!desk.lab().has_scenario()) return offers;
  const Json varied = experiment_part(desk.file(), "parameters");
  for (const VariableSetting& setting :
       variable_settings(desk.file().is_null() ? desk.lab().branches().json() : desk.file(), desk.lab().file()))
    if (!varied.contains(setting.pointer))
      offers.push_back(
          {action::vary_setting(VariedSetting{setting.pointer}), setting.label, setting.present, setting.pointer});
  return offers;
}

template <class Argument>
void add_form_action(ActionList& list, ExperimentDesk& desk, const ActionOf<std::optional<Argument>>& action,
                     void (*change)(ExperimentDesk&, Model&, const Argument&), Offers offers = {}) {
  const auto run = [&desk, &action, change](Model& model, const std::optional<Argument>& argument) {
    if (desk.open(model)) argument ? change(desk, model, *argument) : model.open_palette(&action);
  };
  list.add(action, run, std::move(offers));
}

}  // namespace

void add_form_actions(ActionList& list, ExperimentDesk& desk) {
  add_form_action(list, desk, action::toggle_variant, toggle_variant,
                  [](const Model&) { return lock_offers(std::cref(action::toggle_variant)); });
  add_form_action(list, desk, action::vary_setting, vary_setting,
                  [&desk](const Model&) { return setting_offers(desk); });
  add_form_action(list, desk, action::toggle_measure, toggle_measure);
  add_form_action(list, desk, action::toggle_figure, toggle_figure);
  add_form_action(list, desk, action::change_workload, change_workload);
  add_form_action(list, desk, action::set_runs, set_runs);
  add_form_action(list, desk, action::toggle_randomness, toggle_randomness);
  add_form_action(list, desk, action::set_experiment_title, set_title);
}

}  // namespace lockstep::viz
