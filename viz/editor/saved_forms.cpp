#include "viz/editor/saved_forms.hpp"

#include <algorithm>
#include <string>

namespace lockstep::viz {

Json with_renewed_expectations(Json scenario, const Run* run) {
  const Json before = scenario.value("expect", Json::object());
  for (const char* key : {"lesson", "exercise", "answer", "expect"}) scenario.erase(key);
  if (run == nullptr) return scenario;
  Json violated = Json::array();
  const auto is_violated = [&](const Json& check) {
    return std::find(violated.begin(), violated.end(), check) != violated.end();
  };
  for (const Violation& violation : run->violations)
    if (const Json check = std::string(lockstep::name_of(violation.check)); !is_violated(check))
      violated.push_back(check);
  for (const char* key : {"never", "sometimes"})
    for (const Json& check : before.value(key, Json::array()))
      if (!is_violated(check)) scenario["expect"]["never"].push_back(check);
  if (!violated.empty()) scenario["expect"]["sometimes"] = violated;
  return scenario;
}

Json view_patch(const Json* original, const Json& edited) {
  const auto replacement = [](const char* path, const Json& value) {
    return Json{{"op", "replace"}, {"path", path}, {"value", value}};
  };
  if (original == nullptr) return Json::array({replacement("", edited)});
  if (!edited.contains("algorithm") || !edited["algorithm"].contains("lua")) return Json::diff(*original, edited);
  Json rest = edited;
  rest["algorithm"] = original->at("algorithm");
  Json patch = Json::diff(*original, rest);
  patch.push_back(replacement("/algorithm", edited["algorithm"]));
  return patch;
}

}  // namespace lockstep::viz
