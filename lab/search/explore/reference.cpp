// --against: a lock whose broken obligations are not held against the scenario's.
#include <algorithm>

#include "algorithms/registry.hpp"
#include "algorithms/user/user_locks.hpp"
#include "lab/input/file_names.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/scenario/format/algorithm_options.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/user_lock.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/search/explore/judging.hpp"
#include "sim/services/list/services.hpp"

namespace lockstep::explore {
namespace {

/// What the caller of a lock decides stays: TTL, retries, renewal, fencing, WAIT, and a timeout that the scenario sets.
LockOptions with_settings_of(const LockOptions& own, LockOptions reference) {
  const Algorithm &from = *find_algorithm(own.name), &to = *find_algorithm(reference.name);
  if (from.uses("ttl") && to.uses("ttl") && own.ttl != LockOptions::no_ttl) reference.ttl = own.ttl;
  if (to.uses("retry_count")) reference.retry_count = own.retry_count;
  if (to.uses("retry_delay") && own.retry_delay.expected() > 0s) reference.retry_delay = own.retry_delay;
  if (to.uses("backoff")) reference.backoff = own.backoff;
  if (to.uses("node_timeout") && own.node_timeout != from.defaults.node_timeout)
    reference.node_timeout = own.node_timeout;
  if (to.uses("lock_delay") && from.uses("lock_delay")) reference.lock_delay = own.lock_delay;
  if (to.uses("extension") && own.extension) reference.extension = own.extension;
  if (to.uses("fencing")) reference.fencing = reference.fencing || own.fencing;
  if (to.uses("wait")) reference.wait = own.wait;
  if (to.uses("waitaof")) reference.wait_aof = own.wait_aof;
  return reference;
}

Scenario with_lock(Scenario scenario, const LockOptions& lock) {
  scenario.algorithm = with_settings_of(scenario.algorithm, lock);
  for (ClientSpec& client : scenario.clients) client.algorithm.reset();
  return scenario;
}

}  // namespace

analysis::ObligationSet obligations_broken_by_reference(const Scenario& scenario, const Options& options) {
  constexpr std::uint64_t runs_max = 20'000;
  analysis::ObligationSet broken;
  if (!options.against || !options.compares) return broken;
  const analysis::Contract contract = analysis::contract_of(with_lock(scenario, *options.against));
  std::uint64_t runs = 0;
  Options theirs{.menu = options.menu,
                 .max_faults = options.max_faults,
                 .horizon = options.horizon,
                 .finishes = false,
                 .only_expectations = true,
                 .timing = options.timing,
                 .compares = false,
                 .random_runs = runs_max / 10};
  theirs.should_stop = [&] { return runs >= runs_max || (options.should_stop && options.should_stop()); };
  theirs.inspects = [&](const Scenario& variant, const Run& done) {
    ++runs;
    while (const std::optional<analysis::Breach> breach = analysis::first_breach(contract, variant, done, broken))
      broken.set(static_cast<std::size_t>(breach->obligation));
  };
  theirs.has_suite = options.has_suite;
  search(with_lock(scenario, *options.against), theirs);
  return broken;
}

std::vector<std::string> choose_reference(const std::string& name, const Scenario& scenario, Options& options) {
  options.compares = name != "none";
  if (name.empty() || name == "none") return {};
  LockOptions lock;
  if (has_extension(name, ".lua")) {
    Problems problems;
    const std::optional<Algorithm> row = row_of_lua_file(name, problems);
    if (!row) return {format_problems(name, problems.take())};
    lock = row->defaults;
    lock.name = describe_lua(*lua_source_of(lock)).algorithm;
  } else {
    std::vector<std::string> names;
    for (const Algorithm& algorithm : algorithms()) names.emplace_back(algorithm.name);
    if (std::count(names.begin(), names.end(), name) == 0) {
      const std::optional<std::string> meant = suggest(name, names);
      return {"expected none, a Lua file or the name of a lock; found " + quote(name) +
              (meant ? "; did you mean " + quote(*meant) + "?" : "")};
    }
    lock = defaults_of(*find_algorithm(name));
  }
  const std::string_view needed = find_algorithm(lock.name)->service, service = service_of(scenario).name;
  if (needed != service)
    return {quote(name) + " runs on " + std::string(needed) + ", and the scenario on " + std::string(service)};
  if (const ReadResult read = read_scenario_json(to_json(with_lock(scenario, lock)), scenario.file, ""); !read.scenario)
    return {format_problems("the scenario with " + name, read.problems)};
  options.against = std::move(lock);
  return {};
}

}  // namespace lockstep::explore
