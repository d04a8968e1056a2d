#include "viz/editor/experiment/variants.hpp"

#include <algorithm>

#include "algorithms/registry.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/user_lock.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/link/untrusted.hpp"
#include "lab/scenario/variant.hpp"
#include "viz/editor/experiment/file_form.hpp"
#include "viz/editor/experiment/settings.hpp"

namespace lockstep::viz {
namespace {

/// Of all variants, where the scenario's lock has none.
constexpr Duration common_ttl = std::chrono::seconds(10);

bool expires(const LockOptions& lock) {
  return find_algorithm(lock.name)->uses("ttl") && lock.ttl != LockOptions::no_ttl;
}

bool checks_any_token(const Scenario& scenario) {
  return std::any_of(scenario.stores.begin(), scenario.stores.end(),
                     [](const auto& each) { return each.checks_fencing_token; });
}

std::string lock_of_variant(const std::string& name) { return name.substr(0, name.rfind(" + ")); }

Json overridden(Json scenario, const Json& overrides) {
  remove_experiment(scenario);
  return apply_variant(overrides, scenario).problems.empty() ? scenario : Json();
}

bool is_fencing_ending(const std::string& ending) {
  return ending == ending_for(Fencing::writes) || ending == ending_for(Fencing::reads_and_writes) ||
         ending == released_fencing_ending;
}

/// `members` has pointers as keys. Those into a fault that is gone are left out.
Json with_faults_renumbered(const Json& members, const Json& before, const Json& after) {
  if (!members.is_object()) return members;
  const auto is_same = [](Json one, Json other) {
    for (Json* fault : {&one, &other}) fault->erase("name");  // which a fault gets when it moves
    return Json::diff(one, other).empty();
  };
  Json renumbered = Json::object();
  for (const auto& member : members.items()) {
    std::string key = member.key();
    for (std::size_t i = 0; i < before.size(); ++i) {
      const std::string fault = pointer_to("/faults", i);
      if (!(member.key() + '/').starts_with(fault + '/')) continue;
      const auto now =
          std::find_if(after.begin(), after.end(), [&](const Json& one) { return is_same(one, before[i]); });
      key = now == after.end()
                ? ""
                : pointer_to("/faults", static_cast<std::size_t>(now - after.begin())) + key.substr(fault.size());
    }
    if (!key.empty()) renumbered[key] = member.value();
  }
  return renumbered;
}

void follow_faults(Json& part, const Json& before, const Json& after) {
  if (!part.is_structured()) return;
  part = with_faults_renumbered(part, before, after);
  for (const auto& member : part.items()) {
    const std::size_t size = member.value().size();
    follow_faults(member.value(), before, after);
    if (member.key() == "at" && member.value().size() < size) member.value()["/faults"] = Json::array();  // no point
  }
}

/// Leaves the expectation with the values that are still varied. False: it is about no point any more.
bool narrow_expectation(Json& expectation, const Json& parameters) {
  if (!expectation.contains("at")) return true;
  for (const auto& selected : expectation["at"].items()) {
    if (!parameters.contains(selected.key())) return false;
    const std::vector<Json> varied = listed_values(parameters[selected.key()]);
    std::vector<Json> values = listed_values(selected.value());
    if (std::erase_if(values, [&](const Json& value) {
          return std::none_of(varied.begin(), varied.end(),
                              [&](const auto& each) { return meaning_of(each) == meaning_of(value); });
        }) > 0)
      selected.value() = values;
    if (values.empty()) return false;
  }
  return true;
}

/// Those of an experiment or variant.
void narrow_expectations(Json& owner, const Json& parameters) {
  if (!owner.contains("expect")) return;
  Json& expect = owner["expect"];
  for (std::size_t i = expect.is_array() ? expect.size() : 0; i-- > 0;)
    if (!narrow_expectation(expect[i], parameters)) expect.erase(i);
  if (expect.empty() || !narrow_expectation(expect, parameters)) owner.erase("expect");
}

}  // namespace

Json experiment_part(const Json& scenario, const char* key, const Json& absent) {
  if (!scenario.contains("experiment") || !scenario["experiment"].contains(key)) return absent;
  const Json& part = scenario["experiment"][key];
  return part.type() == absent.type() || (part.is_number() && absent.is_number()) ? part : absent;
}

VariantMaker::VariantMaker(Json scenario, std::string file)
    : json_(std::move(scenario)),
      file_(std::move(file)),
      scenario_(read_scenario_json(json_, file_, directory_of(file_)).scenario),
      own_lock_(scenario_ ? title_of_lock(scenario_->algorithm) : "") {}

/// As the lock is usually deployed, and then with all servers that a fault may name.
std::vector<Json> VariantMaker::server_choices(const Algorithm& lock) const {
  const Scenario& scenario = scenario_.value();
  const std::size_t count = scenario.nodes.size();
  const bool is_same_service = lock.service == scenario.service;
  const bool is_same_kind = is_same_service && lock.majority == find_algorithm(scenario.algorithm.name)->majority;
  if (is_same_kind) return {Json::object()};
  const std::size_t usual = lock.majority ? 5 : 1;
  std::vector<Json> choices;
  for (const std::size_t wanted : {usual, std::max(usual, count)}) {
    if (is_same_service) choices.push_back(wanted == count ? Json::object() : Json{{"/nodes/count", wanted}});
    choices.push_back({{"/nodes/service", lock.service}, {"/nodes/count", wanted}});
    Json names = Json::array();
    for (std::size_t i = 0; i < wanted; ++i)
      names.push_back(i < count ? scenario.nodes[i].name : "n" + std::to_string(i + 1));
    if (json_.contains("nodes") && json_["nodes"].contains("names"))
      choices.push_back({{"/nodes/service", lock.service}, {"/nodes/count", nullptr}, {"/nodes/names", names}});
    if (json_.value("nodes", Json()).is_number())
      choices.push_back({{"/nodes", {{"service", lock.service}, {"count", wanted}}}});
  }
  return choices;
}

Json VariantMaker::lock_overrides(const Algorithm& lock) const {
  Json overrides = {{"/algorithm/name", lock.name}};
  const LockOptions& own = scenario_.value().algorithm;
  if (lock.uses("ttl") && !(expires(own) && json_.value("algorithm", Json()).contains("ttl")))
    overrides["/algorithm/ttl"] = format_duration(expires(own) ? own.ttl : common_ttl);
  if (json_.contains("choices")) overrides["/choices"] = nullptr;
  for (const std::string group : {"clients", "populations"}) {
    if (!json_.contains(group)) continue;
    for (const auto& client : json_[group].items())
      if (client.value().contains("algorithm"))
        overrides[pointer_to('/' + group, client.key()) + "/algorithm"] = nullptr;
  }
  return overrides;
}

/// Returns why not, or nothing.
std::string VariantMaker::add_fencing(const Algorithm& lock, const std::string& ending, Json& overrides) const {
  const bool is_on = is_fencing_ending(ending);
  const Scenario& scenario = scenario_.value();
  if (is_on && !lock.has_tokens && !lock.uses("fencing")) return "This lock has no fencing tokens.";
  if (is_on && scenario.stores.empty()) return "No store could check the tokens: add a write step first.";
  if (lock.uses("fencing") && (is_on || scenario.algorithm.fencing)) overrides["/algorithm/fencing"] = is_on;
  for (std::size_t i = 0; i < scenario.stores.size(); ++i) {
    const std::string check =
        (json_.contains("stores") ? pointer_to("/stores", i) : "/storage") + "/checks_fencing_token";
    const Json::json_pointer at(check);
    if (is_on != (json_.contains(at) && json_[at] == true)) overrides[check] = is_on;
  }
  if (ending == ending_for(Fencing::reads_and_writes) && !has_reads_to_fence(json_))
    return "No client reads under the lock.";
  if (ending != released_fencing_ending || !checks_any_token(scenario))
    overrides.update(read_fence_overrides(json_, is_on && ending != ending_for(Fencing::writes)));
  return "";
}

/// Leaves out the options and bounds that the lock refuses.
MadeVariant VariantMaker::fitted(Json overrides) const {
  for (;;) {
    const ReadResult read = read_scenario_json(overridden(json_, overrides), file_, directory_of(file_));
    if (read.scenario) return {.overrides = std::move(overrides)};
    const std::string& place = read.problems.front().pointer;
    const bool is_optional =
        place.starts_with("/bounds/") || (place.starts_with("/algorithm/") && place != "/algorithm/ttl");
    if (!is_optional || overrides.contains(place))
      return {.problem = "It does not fit this scenario. " + first_problem(read.problems)};
    overrides[place] = nullptr;
  }
}

MadeVariant VariantMaker::make(const std::string& name) const {
  if (!scenario_) return {.problem = "The scenario is invalid."};
  const LockOptions& own = scenario_->algorithm;
  const std::string lock_name = lock_of_variant(name), ending = name.substr(lock_name.size());
  const Algorithm* lock = find_algorithm(lock_name == own_lock_ ? own.name : lock_name);
  if (lock == nullptr || (!ending.empty() && ending != renewal_ending && !is_fencing_ending(ending)))
    return {.problem = "There is no lock " + quote(name) + '.'};
  Json overrides = lock_name == own_lock_ ? Json::object() : lock_overrides(*lock);
  if (std::string problem = add_fencing(*lock, ending, overrides); !problem.empty())
    return {.problem = std::move(problem)};
  if (ending == renewal_ending) {
    if (lock->stays_alive || lock->defaults.extension) return {.problem = "This lock renews by itself."};
    if (!lock->uses("extension")) return {.problem = "This lock cannot renew."};
    if (json_.value("algorithm", Json()).contains("extension"))
      return {.problem = "This scenario renews in every variant."};
    overrides["/algorithm/extension/every"] = "ttl/3";
  }
  MadeVariant made;
  for (const Json& servers : server_choices(*lock)) {
    Json all = overrides;
    all.update(servers);
    // A parameter does not apply to a variant that sets it.
    const Json varied = experiment_part(json_, "parameters");
    for (const auto& parameter : varied.items())
      if (parameter.key() == "/algorithm/ttl" || (parameter.key() == "/nodes/count" && lock->majority))
        all.erase(parameter.key());
    made = fitted(std::move(all));
    if (made.problem.empty()) break;
  }
  return made;
}

std::optional<Json> VariantMaker::scenario_with(const std::string& lock) const {
  MadeVariant made;
  if (scenario_ && checks_any_token(*scenario_)) made = make(lock + released_fencing_ending);
  if (made.overrides.is_null()) made = make(lock);
  if (made.overrides.is_null()) return std::nullopt;
  return overridden(json_, made.overrides);
}

std::vector<std::string> VariantMaker::locks() const {
  std::vector<std::string> names = {"setnx", "set-token", "redlock"};
  const auto add = [&names](const std::string& name) {
    if (std::find(names.begin(), names.end(), name) == names.end()) names.push_back(name);
  };
  if (scenario_) add(own_lock_);
  const Json variants = experiment_part(json_, "variants");
  for (const auto& variant : variants.items())
    if (const std::string lock = lock_of_variant(variant.key()); find_algorithm(lock) != nullptr) add(lock);
  return names;
}

Json VariantMaker::first_variants() const {
  Fencing fencing = scenario_ ? fencing_in(to_json(*scenario_)) : Fencing::writes;
  if (fencing == Fencing::off) fencing = has_reads_to_fence(json_) ? Fencing::reads_and_writes : Fencing::writes;
  const char* const ending = ending_for(fencing);
  Json variants = Json::object();
  for (const std::string& name : {own_lock_, own_lock_ + ending})
    if (MadeVariant made = make(name); made.problem.empty()) variants[name] = std::move(made.overrides);
  return variants;
}

Json experiment_after_edit(const Json& before, const Json& after, const std::string& file) {
  Json experiment = after.value("experiment", before.at("experiment"));
  const Json written = editors_form(before, file), edited = editors_form(after, file);
  if (written.is_null() || edited.is_null()) return experiment;
  const Json old_faults = written.value("faults", Json::array()), faults = edited.value("faults", Json::array());
  if (faults.size() < old_faults.size()) follow_faults(experiment, old_faults, faults);
  Json next = after;
  next["experiment"] = experiment;
  const VariantMaker old_maker(before, file), maker(next, file);
  const Json variants = experiment_part(next, "variants");
  for (const auto& variant : variants.items()) {
    const auto made_by = [&variant](const VariantMaker& one) {
      MadeVariant made = one.make(variant.key());
      if (variant.value().contains("expect")) made.overrides["expect"] = variant.value()["expect"];
      return made;
    };
    if (const MadeVariant old = made_by(old_maker); !old.problem.empty() || old.overrides != variant.value()) continue;
    if (MadeVariant made = made_by(maker); made.problem.empty())
      experiment["variants"][variant.key()] = std::move(made.overrides);
    else
      experiment["variants"].erase(variant.key());
  }
  if (const Json parameters = experiment_part(next, "parameters");
      parameters != experiment_part(before, "parameters")) {
    narrow_expectations(experiment, parameters);
    if (!variants.empty())
      for (Json& variant : experiment["variants"]) narrow_expectations(variant, parameters);
  }
  return experiment;
}

}  // namespace lockstep::viz
