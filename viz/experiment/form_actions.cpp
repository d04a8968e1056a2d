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

/// "POINTER" adds or removes it, and "POINTER=VALUES" sets its values.
void vary_setting(ExperimentDesk& desk, Model& model, const std::string& argument) {
  Json parameters = experiment_part(desk.file(), "parameters");
  if (argument.find('=') != std::string::npos) {
    const ParsedVariation parsed = parse_variation(argument);
    model.notice = parsed.error;
    if (!parsed.variation) return;
    parameters[parsed.variation->pointer] = parsed.variation->values;
  } else if (parameters.erase(argument) == 0) {
    for (const VariableSetting& setting : variable_settings(desk.file(), desk.lab().file())) {
      if (setting.pointer != argument) continue;
      parameters[argument] = setting.first;
      parameters[argument] =
          valid_values(desk.with_part("parameters", parameters), desk.lab().file(), argument, setting.first);
    }
    if (parameters[argument].empty()) {
      model.notice = "none of these variants can vary " + quote(argument);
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
  model.chart.clear();
  const bool has_figures = desk.file()["experiment"].contains("figures");
  desk.set_part(key, names);
  if (has_figures) set_figure(desk, name, std::find(names.begin(), names.end(), name) != names.end());
}

/// "METRIC/time", "wait_distribution" or "grants_per_client".
void toggle_figure(ExperimentDesk& desk, Model& model, const std::string& name) {
  const std::vector<std::string> names = figure_names(desk.file());
  model.chart.clear();
  set_figure(desk, name, std::find(names.begin(), names.end(), name) == names.end());
}

void change_workload(ExperimentDesk& desk, Model& model, const std::string& change) {
  desk.lab().apply(model, [&](const Json& scenario) { return with_workload(scenario, change); });
}

void set_runs(ExperimentDesk& desk, Model& model, const std::string& argument) {
  if (const std::uint64_t runs = whole_number(argument).value_or(0); runs > 0) return desk.set_part("runs", runs);
  model.notice = "expected a number of runs, found " + quote(argument);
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
      offers.push_back({"experiment.vary", setting.pointer, setting.label, setting.present, setting.pointer});
  return offers;
}

}  // namespace

void add_form_actions(ActionList& list, ExperimentDesk& desk) {
  const auto action = [&desk](const char* name, const char* title, const char* hint,
                              void (*change)(ExperimentDesk&, Model&, const std::string&)) {
    return Action{.name = name,
                  .title = title,
                  .run =
                      [&desk, name, change](Model& model, const std::string& argument) {
                        if (desk.open(model))
                          argument.empty() ? model.open_palette(name) : change(desk, model, argument);
                      },
                  .argument_hint = hint};
  };
  Action variant = action("experiment.variant", "Add or remove a lock of the experiment", "NAME", toggle_variant);
  variant.offers = [](const Model&) { return lock_offers("experiment.variant"); };
  list.add(std::move(variant));
  Action vary = action("experiment.vary", "Vary a setting", "POINTER[=VALUES]", vary_setting);
  vary.keys = {"Shift+F"};
  vary.offers = [&desk](const Model&) { return setting_offers(desk); };
  list.add(std::move(vary));
  list.add_unlisted(action("experiment.measure", "Add or remove a check or metric", "NAME", toggle_measure));
  list.add_unlisted(action("experiment.figure", "Add or remove a figure", "NAME", toggle_figure));
  list.add_unlisted(action("experiment.workload", "Change the workload", "KIND|FIELD=VALUE", change_workload));
  list.add_unlisted(action("experiment.runs", "The runs of each point", "N", set_runs));
  list.add_unlisted(action("experiment.random", "Add or remove a kind of randomness", "KIND", toggle_randomness));
  list.add_unlisted(action("experiment.title", "The experiment's title", "TEXT", set_title));
}

}  // namespace lockstep::viz
