// The settings of a scenario that an experiment can vary, and round values for each.
#pragma once

#include <string>
#include <vector>

#include "viz/rerun/parameters.hpp"

namespace lockstep::viz {

struct VariableSetting {
  std::string pointer, label, present;
  std::vector<Json> offered;  ///< in order
  std::vector<Json> first;    ///< those of them that it begins with
};

/// `scenario`: in the form of the experiment's file.
std::vector<VariableSetting> variable_settings(const Json& scenario, const std::string& file);

/// What the charts call it.
std::string setting_title(const Json& scenario, const std::string& pointer);

/// Those with which all variants of the scenario's experiment are valid.
std::vector<Json> valid_values(Json scenario, const std::string& file, const std::string& pointer,
                               std::vector<Json> values);

/// Of the scenario's experiment, as the file has them.
std::vector<Json> listed_figures(const Json& scenario);
/// As Measure::name: "throughput/time".
std::string name_of_figure(const Json& figure);
std::vector<std::string> figure_names(const Json& scenario);

/// Of a parameter as a file has it: a list, or a text such as "1s..9s/2s".
std::vector<Json> listed_values(const Json& parameter);
/// Sorts numbers, durations and rates, and keeps the first of those that mean the same.
void sort_values(std::vector<Json>& values);

}  // namespace lockstep::viz
