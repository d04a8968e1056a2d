#include "lab/scenario/format/write.hpp"

#include <cmath>

#include "algorithms/registry.hpp"
#include "lab/scenario/format/caveat_kinds.hpp"
#include "lab/scenario/format/fault_names.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/user_lock.hpp"
#include "lab/scenario/format/counterexample.hpp"
#include "lab/scenario/format/write_parts.hpp"

namespace lockstep {
namespace writing {

Json number(double value) {
  constexpr double exact = 9e15;  // whole numbers below are exact
  if (value == std::floor(value) && std::abs(value) < exact) return static_cast<std::int64_t>(value);
  return value;
}

Json duration(Duration value) { return format_duration(value); }

void append(Json& object, std::string key, Json value) {
  if (object.is_null()) object = Json::object();
  object.get_ref<Json::object_t&>().emplace_back(std::move(key), std::move(value));
}

Json algorithm_of(const LockOptions& lock) {
  Json object{{"name", lock.name}};
  write_settings(find_algorithm(lock.name)->settings, &lock, Write::everything, object);
  write_lua_as_lines(object);
  return object;
}

namespace {

void write_head(const Scenario& scenario, Json& root) {
  append(root, "title", scenario.title);
  if (!scenario.question.empty()) append(root, "question", scenario.question);
  if (!scenario.source.empty()) append(root, "source", scenario.source);
  if (!scenario.lesson.empty()) append(root, "lesson", scenario.lesson);
  if (!scenario.exercise.empty()) append(root, "exercise", scenario.exercise);
  if (!scenario.answer.empty()) append(root, "answer", scenario.answer);
  if (scenario.is_counterexample || is_title_of_counterexample(scenario.title))
    append(root, "counterexample", scenario.is_counterexample);
  append(root, "seed", scenario.seed);
  append(root, "duration", duration(scenario.duration));
  if (scenario.warm_up > 0s) append(root, "warm_up", duration(scenario.warm_up));
  if (scenario.shuffle_ties) append(root, "ties", word(tie_words(), 1));
}

Json algorithm_and_place_of(const Scenario& scenario) {
  Json object = algorithm_of(scenario.algorithm);
  Json place = Json::object();
  if (const Values& access = scenario.access; access.object() != nullptr)
    write_settings(*access.settings(), access.object(), Write::changes, place);
  if (!place.empty()) append(object, "place", std::move(place));
  return object;
}

Json names_of(const std::vector<Check>& checks) {
  Json names = Json::array();
  for (const Check check : checks) names.push_back(std::string(lockstep::name_of(check)));
  return names;
}

Json expect_of(const Expectations& expect) {
  Json object = Json::object();
  if (!expect.never.empty()) object["never"] = names_of(expect.never);
  if (!expect.sometimes.empty()) object["sometimes"] = names_of(expect.sometimes);
  for (const NumberExpectation& expected : expect.numbers) {
    Json& metric = object["numbers"][expected.metric];
    if (metric.is_null()) metric = Json::array();
    metric.push_back(expected.text.substr(expected.metric.size() + 1));
  }
  if (object.contains("numbers")) {
    for (auto& metric : object["numbers"])
      if (metric.size() == 1) metric = Json(metric[0]);
  }
  for (const ProbabilityExpectation& expected : expect.probabilities)
    object["probability"][expected.check ? std::string(lockstep::name_of(*expected.check)) : "any"] =
        expected.claim.text;
  if (!expect.probabilities.empty()) object["runs"] = expect.runs;
  for (const IntendedCaveat& caveat : expect.caveats) object["caveats"].push_back(declaration_of(caveat));
  return object;
}

Json choices_of(const std::vector<Choice>& choices) {
  Json array = Json::array();
  for (const Choice& choice : choices)
    array.push_back(Json{{"stream", choice.stream}, {"ordinal", choice.ordinal}, {"value", choice.value}});
  return array;
}

}  // namespace
}  // namespace writing

Json to_json(const Scenario& scenario) {
  using namespace writing;
  Json root = Json::object();
  write_head(scenario, root);
  append(root, "nodes", nodes_of(scenario));
  append(root, "network", network_of(scenario.network));
  append(root, "algorithm", algorithm_and_place_of(scenario));
  if (scenario.stores.size() == 1) append(root, "storage", store_of(scenario, scenario.stores.front()));
  if (scenario.stores.size() > 1) {
    Json stores = Json::array();
    for (const StoreSpec& store : scenario.stores) stores.push_back(store_of(scenario, store));
    append(root, "stores", std::move(stores));
  }
  if (const Values& whole = scenario.whole; whole.object() != nullptr)
    write_settings(*whole.settings(), whole.object(), Write::changes, root);
  write_clients(scenario, root);
  if (!scenario.faults.empty()) {
    Json list = Json::array();
    std::vector<std::string> names;
    for (const FaultSpec& fault : scenario.faults) {
      list.push_back(to_json(fault));
      names.push_back(fault.name);
    }
    keep_fault_names(list, names);
    append(root, "faults", std::move(list));
  }
  Json too_long = Json::object();
  write_settings(bounds_settings, &scenario.bounds, Write::everything, too_long);
  append(root, "bounds", std::move(too_long));
  append(root, "expect", expect_of(scenario.expect));
  if (!scenario.choices.empty()) append(root, "choices", choices_of(scenario.choices));
  return root;
}

}  // namespace lockstep
