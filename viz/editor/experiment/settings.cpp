#include "viz/editor/experiment/settings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "lab/input/units.hpp"
#include "lab/report/chart_scale.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/value_list.hpp"
#include "lab/sweep/engine/experiment.hpp"
#include "lab/sweep/engine/place_words.hpp"
#include "viz/editor/experiment/variants.hpp"

namespace lockstep::viz {
namespace {

std::optional<double> size_of_value(const Json& value) {
  if (value.is_string())
    if (const std::optional<Duration> between = parse_rate(value.get<std::string>()))
      return 1 / static_cast<double>(between->count());
  return lockstep::number_of(value);
}

/// Those of 1, 2, 5, 10, 20 and so on that lie within a factor of `middle`, which is not zero.
std::vector<double> round_numbers(double middle, double factor) {
  std::vector<double> numbers;
  for (int power = -6; power < 16; ++power)
    for (const double digit : {1.0, 2.0, 5.0})
      if (const double number = digit * std::pow(10.0, power);
          number * factor >= std::abs(middle) && number <= std::abs(middle) * factor)
        numbers.push_back(std::copysign(number, middle));
  return numbers;
}

std::vector<Json> values_around(const Parameter& parameter, double factor) {
  std::vector<double> numbers = {parameter.value};
  if (parameter.kind == ParameterKind::flag || parameter.kind == ParameterKind::word) {
    for (int i = 0; i <= static_cast<int>(parameter.high); ++i) numbers.push_back(i);
  } else if (parameter.kind == ParameterKind::whole && parameter.high <= 20) {
    for (int i = 1; i <= 9; i += factor > 10 ? 1 : 2) numbers.push_back(i);
  } else {
    for (const double number : round_numbers(parameter.value != 0 ? parameter.value : parameter.high / 10, factor))
      if (number >= parameter.low && number <= parameter.high) numbers.push_back(number);
    if (parameter.low < 0 && parameter.value == 0 && factor > 10)
      for (const double number : round_numbers(parameter.low / 10, 6)) numbers.push_back(number);
  }
  std::vector<Json> values;
  values.reserve(numbers.size());
  for (const double number : numbers) values.push_back(json_value(parameter, number));
  sort_values(values);
  return values;
}

std::vector<Json> rates_around(const std::string& rate, double factor) {
  std::vector<Json> values = {Json(rate)};
  for (const double number : round_numbers(std::strtod(rate.c_str(), nullptr), factor))
    values.emplace_back(fmt::format("{:g}{}", number, rate.substr(rate.find('/'))));
  sort_values(values);
  return values;
}

std::string label_of_setting(const Parameter& one, const Json& scenario) {
  const bool is_of_all_nodes = one.pointer.starts_with("/nodes/") && !one.pointer.starts_with("/nodes/override/");
  if (is_clock(one) || one.pointer.find("/does/") != std::string::npos)
    return (is_of_all_nodes ? "all servers" : one.group) + ": " + one.label;
  return axis_title(one.pointer, scenario);
}

}  // namespace

std::vector<VariableSetting> variable_settings(const Json& scenario, const std::string& file) {
  constexpr double wide = 21, narrow = 5.1;
  const ReadResult read = read_scenario_json(scenario, file, directory_of(file));
  if (!read.scenario) return {};
  Json with_clocks = scenario;  // variants differ in their servers, so their clocks are offered together too
  if (const Json nodes = scenario.value("nodes", Json::object()); nodes.is_object() && !nodes.contains("wall_clock"))
    with_clocks["nodes"]["wall_clock"] = Json::object();
  std::vector<Parameter> parameters = parameters_of(with_clocks, *read.scenario, scenario);
  // A variant may have a TTL where the scenario's lock has none.
  if (parameters.empty() || parameters.front().pointer != "/algorithm/ttl")
    parameters.insert(parameters.begin(), Parameter{.pointer = "/algorithm/ttl",
                                                    .label = "ttl",
                                                    .group = "Algorithm",
                                                    .kind = ParameterKind::duration,
                                                    .value = 10e9,
                                                    .high = 200e9});
  std::vector<VariableSetting> settings;
  settings.reserve(parameters.size());
  for (const Parameter& one : parameters) {
    Parameter within_run = one;
    if (one.kind == ParameterKind::duration && one.pointer != "/duration")
      within_run.high = std::clamp(static_cast<double>(read.scenario->duration.count()) - 1, one.value, one.high);
    settings.push_back({one.pointer, label_of_setting(one, scenario),
                        settings.empty() ? "" : value_text(one, one.value), values_around(one, wide),
                        values_around(within_run, narrow)});
  }
  const Json faults = scenario.value("faults", Json::array());
  for (std::size_t i = 0; i < faults.size(); ++i) {
    const std::string rate = label_of(faults[i].value("rate", Json())), pointer = pointer_to("/faults", i) + "/rate";
    if (parse_rate(rate))
      settings.push_back(
          {pointer, axis_title(pointer, scenario), rate, rates_around(rate, wide), rates_around(rate, narrow)});
  }
  // Most questions are about the TTL, the faults, the network and the servers.
  for (const char* first : {"/nodes/wall_clock/", "/nodes/count", "/network/", "/faults/"})
    std::stable_partition(settings.begin() + 1, settings.end(),
                          [first](const VariableSetting& one) { return one.pointer.starts_with(first); });
  return settings;
}

std::string setting_title(const Json& scenario, const std::string& pointer) {
  if (!pointer.starts_with('/')) return pointer;
  return label_of(experiment_part(scenario, "labels").value(pointer, Json(axis_title(pointer, scenario))));
}

std::vector<Json> valid_values(Json scenario, const std::string& file, const std::string& pointer,
                               std::vector<Json> values) {
  Json variants = experiment_part(scenario, "variants");
  for (Json& variant : variants)
    if (variant.is_object()) variant.erase("expect");
  scenario["experiment"] = variants.empty() ? Json::object() : Json{{"variants", variants}};
  std::erase_if(values, [&](const Json& value) {
    scenario["experiment"]["parameters"][pointer] = Json::array({value});
    return !plan_experiment(scenario, file).problems.empty();
  });
  return values;
}

std::vector<Json> listed_figures(const Json& scenario) {
  const bool has_any = scenario.contains("experiment") && scenario["experiment"].contains("figures");
  const Json figures = has_any ? scenario["experiment"]["figures"] : Json::array();
  return figures.is_array() ? std::vector<Json>(figures.begin(), figures.end()) : std::vector<Json>(1, figures);
}

std::string name_of_figure(const Json& figure) {
  return figure.is_object() ? label_of(figure.value("show", Json())) + (figure.contains("over") ? "/time" : "")
                            : label_of(figure);
}

std::vector<std::string> figure_names(const Json& scenario) {
  std::vector<std::string> names;
  for (const Json& figure : listed_figures(scenario)) names.push_back(name_of_figure(figure));
  return names;
}

std::vector<Json> listed_values(const Json& parameter) {
  const std::string list = label_of(parameter);
  return parse_values(parameter.is_array() ? list.substr(1, list.size() - 2) : list).values;
}

void sort_values(std::vector<Json>& values) {
  const auto key_of = [](const Json& value) {
    const std::optional<double> size = size_of_value(value);
    return std::pair(size ? "" : label_of(value), size.value_or(0));
  };
  std::stable_sort(values.begin(), values.end(), [&](const Json& a, const Json& b) { return key_of(a) < key_of(b); });
  values.erase(
      std::unique(values.begin(), values.end(), [&](const Json& a, const Json& b) { return key_of(a) == key_of(b); }),
      values.end());
}

}  // namespace lockstep::viz
