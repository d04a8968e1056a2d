// The algorithm and its options, which start from what the registry says and are limited to what it uses; and what some
// clients have differently.
#include <algorithm>
#include <string>

#include "algorithms/registry.hpp"
#include "lab/scenario/format/algorithm_options.hpp"
#include "lab/scenario/format/reader_parts.hpp"
#include "sim/services/list/services.hpp"
#include "lab/input/limits.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/input/units.hpp"

namespace lockstep::reading {
namespace {

void add_demands(const LockOptions& options, Demands& demands) {
  if (options.wait) demands.confirmations = std::max(demands.confirmations, options.wait->replicas);
  if (!options.wait_aof) return;
  demands.needs_aof |= options.wait_aof->local;
  demands.aof_replicas = std::max(demands.aof_replicas, options.wait_aof->replicas);
}

/// How clients find the node for a lock is the service's business.
void read_place(ObjectCursor& object, Reading& reading) {
  const auto at = object.take("place");
  reading.demands.says_place = at.has_value();
  const ObjectSettings* access = service_of(reading.scenario).access;
  if (at && access == nullptr) at->complain("has no effect on " + reading.scenario.service);
  if (at && access != nullptr) read_object(*at, *access, reading.scenario.access.edit(), reading);
}

constexpr const char* a_name_of_one = "the name of an algorithm";

const Algorithm* read_name(const JsonCursor& at) {
  if (const Algorithm* known = at.is_text() ? find_algorithm(at.value().get<std::string>()) : nullptr) return known;
  const auto name = one_of(at, a_name_of_one, algorithm_names());
  return name ? find_algorithm(*name) : nullptr;
}

/// As libraries do that derive it from the TTL.
void derive_timeout(const Algorithm& algorithm, LockOptions& options) {
  if (algorithm.timeout_of_ttl == 0) return;
  const double timeout = static_cast<double>(options.ttl.count()) * algorithm.timeout_of_ttl;
  options.node_timeout = Duration(static_cast<std::int64_t>(timeout));
}

/// Of {"every": "ttl/3"}, which `said` has under "extension". `at` is the algorithm.
void derive_renewal_interval(const Json& said, const JsonCursor& at, LockOptions& options) {
  if (!options.extension || options.extension->every >= Duration(0)) return;
  if (options.ttl == LockOptions::no_ttl) return options.extension.reset();
  const std::string text = said.value(Json::json_pointer("/extension/every"), "");
  const ShareOfTtl share = parse_share_of_ttl(text).value_or(ShareOfTtl());
  const double ns = static_cast<double>(options.ttl.count()) * share.numerator / share.denominator;
  if (ns > static_cast<double>(limits::any_duration.count()))
    return at.expected("a renewal interval of at most " + format_duration(limits::any_duration), quote(text));
  const Duration every(static_cast<std::int64_t>(ns));
  options.extension->every = std::chrono::ceil<std::chrono::milliseconds>(std::max(every, Duration(1)));
}

void complain_of_unused(ObjectCursor& object, const Algorithm& algorithm) {
  for (const Setting* key : keys_of(ObjectKind::algorithm)) {
    if (key->name == "name" || !object.has(key->name) || algorithm.uses(key->name)) continue;
    const std::string used = list_of(options_of_algorithm(algorithm.name));
    object.take(key->name)->complain("is not used by " + std::string(algorithm.name) + ", which uses " + used);
  }
}

/// The algorithm of some clients: what they do not say is as in /algorithm, where their lock has it too.
void read_own_algorithm(const Reading::OwnAlgorithm& own, Reading& reading) {
  Scenario& scenario = reading.scenario;
  const JsonCursor& at = own.at;
  if (!at.is_text() && !at.is_object())
    return at.expected("overrides of /algorithm, such as {\"ttl\": \"5s\"}, or the name of another algorithm");
  const Algorithm* algorithm = find_algorithm(scenario.algorithm.name);
  Json changes = at.is_object() ? at.value() : Json::object();
  if (at.is_text()) algorithm = read_name(at);
  if (changes.contains("name"))
    algorithm = read_name(JsonCursor(changes["name"], pointer_to(at.pointer(), "name"), at.problems()));
  if (algorithm == nullptr) return;
  if (algorithm->service != scenario.service)
    return at.complain("runs on " + std::string(algorithm->service) + ", but /nodes run " + scenario.service);

  LockOptions options = defaults_of(*algorithm);
  Json common = reading.common_algorithm;
  for (const Setting* key : keys_of(ObjectKind::algorithm)) {
    const std::string name(key->name);
    if (!algorithm->uses(name) || changes.contains(name)) common.erase(name);
    if (algorithm->uses(name) && changes.contains(name) && changes[name].is_null()) changes.erase(name);
  }
  if (common.contains("lua")) changes["lua"] = common["lua"];  // each reading requires it
  const bool says_timeout = common.contains("node_timeout") || changes.contains("node_timeout");
  Problems said_already;
  ObjectCursor inherited(JsonCursor(common, "/algorithm", said_already), ObjectKind::algorithm);
  read_settings(inherited, algorithm->settings, &options, reading);

  ObjectCursor object(JsonCursor(changes, at.pointer(), at.problems()), ObjectKind::own_algorithm);
  complain_of_unused(object, *algorithm);
  read_settings(object, algorithm->settings, &options, reading);
  if (!says_timeout) derive_timeout(*algorithm, options);
  derive_renewal_interval(changes.contains("extension") ? changes : common, at, options);
  if (options.ttl == LockOptions::no_ttl) {  // there is nothing to extend, whatever the others do
    options.extension.reset();
    options.renewal = algorithm->defaults.renewal;
  }
  add_demands(options, reading.demands);
  for (std::size_t i = 0; i < own.count; ++i) scenario.clients[own.first + i].algorithm = options;
}

void read_common_algorithm(ObjectCursor& root, Reading& reading) {
  const auto at = root.take("algorithm");
  const std::vector<std::string> names = algorithm_names();
  if (!at) {
    root.missing("algorithm", "an algorithm (" + list_of(names) + ")");
    return;
  }
  LockOptions& options = reading.scenario.algorithm;
  if (at->is_text()) {
    if (const Algorithm* algorithm = read_name(*at)) options = defaults_of(*algorithm);
    return;
  }
  ObjectCursor object(*at, ObjectKind::algorithm,
                      "an algorithm such as \"redlock\" or {\"name\": \"redlock\", \"ttl\": \"10s\"}");
  if (!object) return;
  reading.common_algorithm = at->value();
  const Algorithm* algorithm = nullptr;
  if (const auto name = object.take("name")) {
    algorithm = read_name(*name);
  } else {
    object.missing("name", std::string(a_name_of_one) + " (" + list_of(names) + ")");
  }
  if (algorithm != nullptr) {
    options = defaults_of(*algorithm);
    complain_of_unused(object, *algorithm);
  }
  // Read even when the name is wrong: the options may have mistakes of their own.
  const bool says_timeout = object.has("node_timeout");
  read_settings(object, algorithm != nullptr ? algorithm->settings : lock_settings, &options, reading);
  if (algorithm != nullptr && !says_timeout) derive_timeout(*algorithm, options);
  derive_renewal_interval(at->value(), *at, options);
  add_demands(options, reading.demands);
  read_place(object, reading);
}

}  // namespace

void read_algorithm(ObjectCursor& root, Reading& reading) {
  read_common_algorithm(root, reading);
  if (const Algorithm* common = find_algorithm(reading.scenario.algorithm.name); common != nullptr && common->is_election)
    reading.scenario.bounds.starvation = Duration::max();  // unless /bounds, which is read later, says otherwise
  for (const Reading::OwnAlgorithm& own : reading.own_algorithms) read_own_algorithm(own, reading);
}

}  // namespace lockstep::reading
