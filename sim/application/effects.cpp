#include "sim/application/effects.hpp"

namespace lockstep::application {

std::size_t add_effect(std::vector<Effect>& effects, Effect effect, Step& step) {
  Access& access = step.accesses.emplace_back(Access{'\0' + step.name});
  for (std::size_t i = 0; effect.key && i < effects.size(); ++i)
    if (effects[i].key == effect.key) {
      step.reply = "same key, ignored";
      return i + 1;
    }
  access.writes = access.changes_value = true;
  effects.push_back(std::move(effect));
  return effects.size();
}

Json read_effects(const std::vector<Effect>& effects, bool has_log, Step& step) {
  step.accesses = {{.key = '\0' + step.name}};
  Json values = Json::array(), names = Json::array(), times = Json::array();
  for (const Effect& effect : effects) {
    values.push_back(effect.value);
    names.push_back(effect.process);
    times.push_back(effect.wall / 1us);
  }
  return has_log ? Json{{"values", values}, {"processes", names}, {"times_us", times}} : Json{{"values", values}};
}

}  // namespace lockstep::application
