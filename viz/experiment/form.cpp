#include "viz/experiment/form.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "algorithms/registry.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/value_list.hpp"
#include "lab/sweep/engine/answer.hpp"
#include "viz/editor/experiment/file_form.hpp"
#include "viz/editor/experiment/randomness.hpp"
#include "viz/editor/experiment/variants.hpp"
#include "viz/editor/process_edits.hpp"
#include "viz/editor/system_edits.hpp"
#include "viz/rerun/hand.hpp"
#include "viz/shell/controls.hpp"

namespace lockstep::viz {
namespace {

std::string in_form(std::string_view group, std::string_view name) {
  return fmt::format("experiment/form/{}/{}", group, name);
}

/// As --vary takes them.
std::string values_text(const std::vector<Json>& values) {
  std::string text;
  for (const Json& value : values) text += (text.empty() ? "" : ", ") + label_of(value);
  return text;
}

bool removable_line(Ui& ui, const std::string& name, const std::string& text, std::string_view hint) {
  const bool is_removed = button(ui, name, "\u00D7");
  ImGui::SameLine();
  ui.words(text);
  explain_item(ui, hint);
  return is_removed;
}

/// With its rate and the distribution of its length, which decide the results.
std::string fault_line(Json fault) {
  std::string rest;
  for (const std::string key : {"rate", "every", "for"}) {
    if (!fault.contains(key) || (key == "for" && rest.empty() && fault[key].is_string())) continue;
    rest += (key == "rate" ? ", " : ", " + key + ' ') + experiment::value_label(fault[key]);
    fault.erase(key);
  }
  return describe_fault(fault) + rest;
}

void draw_measure_choices(const Json& file, Ui& ui) {
  const auto title_of_measure = [](const std::string& name) {
    const std::optional<std::size_t> hit = hit_named(name);
    return capitalised(hit ? hit_title(*hit) : title_of_metric(name));
  };
  std::vector<std::string> names = {"two_holders",         "data",          "stuck_lock", "served", "throughput",
                                    "acquire_latency.p99", "longest_outage"};
  std::vector<std::string> chosen;
  for (const char* key : {"checks", "metrics"})
    for (const Json& name : experiment_part(file, key, Json::array())) {
      chosen.push_back(title_of_measure(label_of(name)));
      if (std::none_of(names.begin(), names.end(),
                       [&](const auto& each) { return title_of_measure(each) == chosen.back(); }))
        names.push_back(label_of(name));
    }
  ui.heading("Charts");
  ToggleRow toggles(ui);
  for (const std::string& name : names)
    if (const std::string title = title_of_measure(name);
        toggles.add(in_form("measure", name), title, std::count(chosen.begin(), chosen.end(), title) > 0))
      ui.ask(action::toggle_measure(name));
  const std::vector<std::string> figures = figure_names(file);
  for (const auto& [name, title] : {std::pair("throughput/time", "Throughput over time"),
                                    {"wait_distribution", "Distribution of waits"},
                                    {"grants_per_client", "Grants per client"}})
    if (toggles.add(in_form("figure", name), title, std::count(figures.begin(), figures.end(), name) > 0))
      ui.ask(action::toggle_figure(name));
}

void draw_run_choices(const Json& file, Ui& ui) {
  const Json runs = experiment_part(file, "runs", SweepPlan().runs);
  std::vector<Json> choices = {runs, 50, 200, 1000, 10'000};
  sort_values(choices);
  ui.heading("Runs of each point, and their length");
  ToggleRow toggles(ui);
  for (const Json& choice : choices)
    if (toggles.add(in_form("runs", choice.dump()), choice.dump(), choice == runs))
      ui.ask(action::set_runs(choice.is_number() ? choice.get<std::uint64_t>() : 0));
  const Json length = format_duration(run_length(file));
  choices = {length, "30s", "2min", "10min"};
  sort_values(choices);
  ToggleRow lengths(ui);
  for (const Json& choice : choices)
    if (lengths.add(in_form("length", label_of(choice)), label_of(choice), choice == length))
      ui.ask(action::set_setting({"/duration", choice}));
}

}  // namespace

void ExperimentForm::prepare(const ExperimentDesk& desk) {
  const std::string& path = desk.lab().file();
  scenario_ = editors_form(desk.file(), path);
  workload_kind_ = workload_kind(scenario_);
  workload_ = workload_fields(scenario_);
  const VariantMaker maker(desk.file(), path);
  locks_ = maker.locks();
  problems_.clear();
  for (const std::string& lock : locks_) {
    problems_[lock + renewal_ending] = maker.make(lock + renewal_ending).problem;
    for (const FencingChoice& choice : fencing_choices)
      problems_[lock + choice.ending] = maker.make(lock + choice.ending).problem;
  }
  varied_.clear();
  const std::vector<VariableSetting> settings = variable_settings(desk.file(), path);
  const Json parameters = experiment_part(desk.file(), "parameters");
  for (const auto& parameter : parameters.items()) {
    const std::vector<Json> values = listed_values(parameter.value());
    Varied varied{parameter.key(), setting_title(desk.file(), parameter.key()), values, values};
    if (const auto known = std::find_if(settings.begin(), settings.end(),
                                        [&](const auto& each) { return each.pointer == varied.pointer; });
        known != settings.end()) {
      varied.offered.insert(varied.offered.end(), known->offered.begin(), known->offered.end());
    }
    sort_values(varied.offered);
    if (constexpr std::size_t buttons_max = 24; varied.offered.size() > buttons_max) varied.offered.clear();
    varied_.push_back(std::move(varied));
  }
}

void ExperimentForm::draw_locks(const Json& file, Ui& ui) const {
  const Json variants = experiment_part(file, "variants");
  ui.heading("Locks");
  for (const auto& variant : variants.items())
    if (!problems_.contains(variant.key()) &&
        removable_line(ui, in_form("variant", variant.key()), variant.key(), compact_text(variant.value())))
      ui.ask(action::toggle_variant(variant.key()));
  const auto offer = [&](const std::string& name, const std::string& subject, const char* label,
                         const std::string& help) {
    const std::string& problem = problems_.at(name);
    const bool is_on = variants.contains(name);
    beside(ui, label);
    ImGui::PushStyleVar(ImGuiStyleVar_Alpha, is_on || problem.empty() ? 1 : 0.35F);
    if (ToggleRow(ui, subject).add(in_form("variant", name), label, is_on)) ui.ask(action::toggle_variant(name));
    ImGui::PopStyleVar();
    explain_item(ui, problem.empty() ? help : problem);
  };
  for (const std::string& lock : locks_) {
    ImGui::AlignTextToFramePadding();
    ui.words(cut_to(ui.metrics, Face::strong, lock, ImGui::GetContentRegionAvail().x), Face::strong, ui.look.ink);
    if (const Algorithm* known = find_algorithm(lock)) explain_item(ui, fmt::format("{}: {}", lock, known->summary));
    offer(lock + renewal_ending, lock + ' ', "with renewal", "The holder renews its lease, and there is no fencing");
    ImGui::AlignTextToFramePadding();
    ui.quiet("Fencing");
    for (const FencingChoice& choice : fencing_choices)
      offer(lock + choice.ending, lock + ", fencing: ", choice.label, choice.help);
  }
  if (button(ui, "experiment/form/add-lock", "Another lock\u2026")) ui.ask(action::toggle_variant({}));
}

void ExperimentForm::draw_varied(const Varied& varied, Ui& ui) {
  const std::string group = "vary" + varied.pointer;
  if (removable_line(ui, in_form(group, "remove"), varied.label, ""))
    ui.ask(action::vary_setting(VariedSetting{varied.pointer}));
  ToggleRow toggles(ui);
  for (const Json& value : varied.offered) {
    std::vector<Json> next = varied.values;
    const bool is_on = std::erase(next, value) > 0;
    if (!toggles.add(in_form(group, label_of(value)), experiment::value_label(value), is_on)) continue;
    if (!is_on) next.push_back(value);
    sort_values(next);
    ui.ask(action::vary_setting(VariedSetting{varied.pointer, next}));
  }
  if (const auto text = fields_.draw(in_form(group, "values"), values_text(varied.values), ui))
    ui.ask(typed(action::vary_setting, varied.pointer + '=' + *text));
  if (!ImGui::IsItemActive()) explain_item(ui, "Type any values, or a range such as 1s..9s/2s");
}

void ExperimentForm::draw_settings(Ui& ui) {
  ui.heading("Settings to vary");
  for (const Varied& varied : varied_) draw_varied(varied, ui);
  if (varied_.size() >= 2) return;
  if (varied_.empty() || varied_.front().pointer != "/algorithm/ttl") {
    if (button(ui, "experiment/form/add-ttl", "TTL")) ui.ask(action::vary_setting(VariedSetting{"/algorithm/ttl"}));
    ImGui::SameLine();
  }
  if (button(ui, "experiment/form/add-setting", "Another setting\u2026")) ui.ask(action::vary_setting({}));
}

void ExperimentForm::draw_workload(Ui& ui) {
  if (workload_.empty()) return;
  ui.heading("Workload");
  ToggleRow toggles(ui);
  for (const EditChoice& kind :
       {EditChoice{"once", "Once", "Each client runs its steps once"},
        {"loop", "In a loop", "Each client repeats its steps to the end of the run"},
        {"arrivals", "Arrivals", "Clients arrive at a rate, without end, and run the first one's steps once"}})
    if (toggles.add(in_form("workload", kind.name), kind.label, workload_kind_ == kind.name, kind.help))
      ui.ask(action::change_workload(WorkloadChange{kind.name}));
  for (const WorkloadField& field : workload_) {
    ImGui::AlignTextToFramePadding();
    ui.words(field.label);
    ImGui::SameLine(ui.em(5));
    if (const auto typed = fields_.draw(in_form("workload", field.name), field.value, ui))
      ui.ask(action::change_workload(WorkloadChange{field.name, *typed}));
    if (!ImGui::IsItemActive() && (field.name == "think" || field.name == "hold"))
      explain_item(ui, "A time such as 50ms, or ~50ms for an exponential one with that mean");
  }
}

void ExperimentForm::draw_randomness(const Json& file, Ui& ui) const {
  if (scenario_.is_null()) return;
  ui.heading("Random in each run");
  ToggleRow toggles(ui);
  for (const Randomness& kind : kinds_of_randomness)
    if (toggles.add(in_form("random", kind.name), std::string(kind.label), has_randomness(scenario_, kind.name),
                    kind.hint))
      ui.ask(action::toggle_randomness(std::string(kind.name)));
  const Json faults = file.value("faults", Json::array());
  if (!faults.empty()) ui.heading("Faults");
  for (std::size_t i = 0; i < faults.size(); ++i)
    if (removable_line(ui, in_form("fault", std::to_string(i)), fault_line(faults[i]), compact_text(faults[i])))
      ui.ask(action::remove_fault(i));
}

void ExperimentForm::draw(const ExperimentDesk& desk, Ui& ui) {
  if (desk.file().is_null()) return;
  if (std::exchange(version_, desk.version()) != desk.version()) prepare(desk);
  ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {ui.em(0.3F), ui.em(0.22F)});
  ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, {ui.em(0.4F), ui.em(0.2F)});
  draw_locks(desk.file(), ui);
  draw_settings(ui);
  draw_randomness(desk.file(), ui);
  draw_measure_choices(desk.file(), ui);
  draw_workload(ui);
  draw_run_choices(desk.file(), ui);
  ui.heading("Title");
  if (const auto title = fields_.draw("experiment/form/title", label_of(desk.file().value("title", Json(""))), ui))
    ui.ask(action::set_experiment_title(title));
  ImGui::Dummy({1, ui.em(0.5F)});
  ImGui::PopStyleVar(2);
}

}  // namespace lockstep::viz
