// Which lock is the reference, and with which options. comparison.cpp runs it.
#include "sim/study/explore/reference.hpp"

#include <algorithm>

#include "algorithms/registry.hpp"
#include "algorithms/user/user_locks.hpp"
#include "sim/service/list/services.hpp"
#include "sim/story/format/algorithm_options.hpp"
#include "sim/story/format/reader.hpp"
#include "sim/story/format/suggestion.hpp"
#include "sim/story/format/user_lock.hpp"
#include "sim/story/format/write.hpp"
#include "sim/study/explore/course.hpp"

namespace lockstep::explore {
namespace {

/// What the caller of a lock decides stays: TTL, retries, renewal, fencing, WAIT, and a timeout that the scenario sets.
LockOptions with_settings_of(const LockOptions& own, LockOptions reference) {
  const Algorithm &from = *find_algorithm(own.name), &to = *find_algorithm(reference.name);
  if (from.uses("ttl") && to.uses("ttl") && own.ttl != LockOptions::no_ttl) reference.ttl = own.ttl;
  if (to.uses("retry_count")) reference.retry_count = own.retry_count;
  if (to.uses("retry_delay") && own.retry_delay.expected() > 0s) reference.retry_delay = own.retry_delay;
  if (to.uses("node_timeout") && own.node_timeout != from.defaults.node_timeout)
    reference.node_timeout = own.node_timeout;
  if (to.uses("lock_delay") && from.uses("lock_delay")) reference.lock_delay = own.lock_delay;
  if (to.uses("extension") && own.extension) reference.extension = own.extension;
  if (to.uses("fencing")) reference.fencing = reference.fencing || own.fencing;
  if (to.uses("wait")) reference.wait = own.wait;
  return reference;
}

/// Adds what a lock does of its own accord, which a critical section of two TTLs shows: renewals and fencing tokens.
void add_guarantees(const Scenario& base, const std::optional<RealLibrary>& library, LockOptions& reference) {
  const Algorithm& to = *find_algorithm(reference.name);
  const Duration ttl = std::min<Duration>(reference.ttl, 1h);
  if (base.clients.empty() || base.jobs) return;
  const Run done = run_long_critical_section(base, ttl);
  if (done.history.beliefs().empty()) return;
  const Acquisition& hold = done.history.acquisitions()[done.history.beliefs().front().acquisition];
  if (hold.fencing && to.uses("fencing")) reference.fencing = true;
  for (const Fact& fact : done.trace.facts())
    if (fact.kind == FactKind::extended && to.uses("extension") && !reference.extension &&
        fact.at - hold.granted.at >= 1ms)
      reference.extension = {std::chrono::floor<std::chrono::milliseconds>(fact.at - hold.granted.at)};
  // A real library may renew without saying so. The reference keeps time to notice a failed renewal.
  if (library && library->renews_after && to.uses("extension") && !reference.extension)
    reference.extension = {
        std::chrono::floor<std::chrono::milliseconds>(std::min(*library->renews_after, ttl / 5 * 4))};
}

/// Such a reference would share every failure.
bool has_two_holders_without_faults(Scenario scenario) {
  scenario.faults.clear();
  return violated_checks(run(scenario))[static_cast<std::size_t>(Check::mutual_exclusion)];
}

}  // namespace

std::vector<LockOptions> usual_references(const LockOptions& lock) {
  const Algorithm& own = *find_algorithm(lock.name);
  std::vector<LockOptions> found;
  if (own.others_max != nullptr || own.is_latch || own.grants_once || own.is_election) return found;
  // Curator ends a session by its own timer, which locks on the plain client cannot be blamed for lacking.
  if (const Algorithm& plain = *find_algorithm("zookeeper-queue");
      own.service == plain.service && !lock.name.starts_with("curator"))
    found.push_back(defaults_of(plain));
  for (const Algorithm& other : algorithms())
    if (other.is_usual && other.service == own.service && other.majority == own.majority &&
        (own.uses("ttl") || own.blocks == nullptr))
      found.push_back(defaults_of(other));
  return found;
}

Reference::Reference(const Scenario& base, const Options& options) : options_(options), base_(base) {
  if (!options.compares) return;
  library_ = observe_real_library(base);
  const auto has_other_lock = [&base](const ClientSpec& client) {
    return base.algorithm_of(client).name != base.algorithm.name;
  };
  if (options.against)
    adopt(*options.against);
  else if (std::none_of(base.clients.begin(), base.clients.end(), has_other_lock))
    for (const LockOptions& lock : usual_references(
             library_ && library_->needs_majority ? defaults_of(*find_algorithm("redlock")) : base.algorithm))
      if (adopt(lock)) break;
}

/// A lock that is not reentrant, for example, cannot stand in for one that the programs acquire twice.
bool Reference::adopt(const LockOptions& lock) {
  lock_ = lock;
  is_jittered_ = false;
  is_itself_ = with_reference(base_) == base_;
  is_jittered_ = find_algorithm(lock.name)->majority && !options_.against;
  if (is_itself_ && !is_jittered_) return true;
  try {
    add_guarantees(base_, library_, *lock_ = with_settings_of(base_.algorithm, lock));
    Scenario theirs = with_reference(base_);
    const Run plain = run(theirs);
    blocks_ = analysis::find_blocking_lock(theirs).has_value();
    const bool is_worse =
        (blocks_ && !analysis::find_blocking_lock(base_)) ||
        (library_ && has_two_holders_without_faults(theirs) && !has_two_holders_without_faults(base_));
    if (!is_worse || options_.against) {
      has_idle_tail_ = has_idle_tail(theirs, plain);
      Timing timing = options_.timing;
      timing.moves_starts = true;  // the reference's retries have another phase
      retiming_.emplace(theirs, plain, timing, options_.menu);
      return true;
    }
  } catch (const RunError&) {
    if (options_.against) throw;
  }
  lock_.reset();
  return false;
}

Scenario Reference::with_reference(Scenario scenario) const {
  scenario.algorithm = with_settings_of(scenario.algorithm, *lock_);
  for (ClientSpec& client : scenario.clients)
    if (client.algorithm) client.algorithm = with_settings_of(*client.algorithm, *lock_);
  // Redlock asks for a random delay, so that clients that have split the votes do not meet again.
  if (Distribution& delay = scenario.algorithm.retry_delay; is_jittered_ && delay.is_constant())
    delay = Distribution::uniform(delay.base(), delay.base() + std::max<Duration>(delay.base() / 10, 20ms));
  return scenario;
}

std::string Reference::name() const {
  if (!lock_) return "";
  const std::string title = title_of_lock(*lock_);
  return is_itself_ || title != title_of_lock(base_.algorithm) ? title : title + " (default options)";
}

std::vector<std::string> choose_reference(const std::string& name, const Scenario& scenario, Options& options) {
  options.compares = name != "none";
  if (name.empty() || name == "none") return {};
  LockOptions lock;
  if (name.ends_with(".lua")) {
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
  Scenario theirs = scenario;
  theirs.algorithm = with_settings_of(scenario.algorithm, lock);
  for (ClientSpec& client : theirs.clients) client.algorithm.reset();
  if (const ReadResult read = read_scenario_json(to_json(theirs), scenario.file, ""); !read.scenario)
    return {format_problems("the scenario with " + name, read.problems)};
  options.against = std::move(lock);
  return {};
}

}  // namespace lockstep::explore
