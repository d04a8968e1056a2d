// The keys of a scenario's "experiment". They do not affect a single run; lab/sweep/engine reads them.
#pragma once

#include "lab/input/json_text.hpp"
#include "sim/service/settings.hpp"

namespace lockstep {

extern const ObjectSettings experiment_settings;
extern const ObjectSettings experiment_figure_settings;
extern const ObjectSettings experiment_expect_settings;

/// Documents a key whose value is such an object.
constexpr Setting documented_object(std::string_view key, const ObjectSettings& object, std::string_view text) {
  Setting row(key, Shape{}, "", text);
  row.object_settings = &object;
  return row;
}

/// Adds to the schema's definitions what rows cannot say: names and pointers as keys.
void complete_experiment_schema(Json& definitions);

}  // namespace lockstep
