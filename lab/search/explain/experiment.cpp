#include "lab/search/explain/experiment.hpp"

#include <algorithm>
#include <set>

#include "algorithms/registry.hpp"
#include "lab/analysis/contract/breach_cause.hpp"
#include "lab/analysis/observations.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/warnings.hpp"
#include "lab/scenario/format/write.hpp"
#include "sim/check/fencing.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep {
namespace {

/// Clients that were refused a lock, and never got it. They no longer wait, but nor is their work done.
std::set<std::pair<ProcessId, Resource>> given_up(const Run& run) {
  std::set<std::pair<ProcessId, Resource>> refused;
  for (const Acquisition& one : run.history.acquisitions())
    if (one.refused) refused.emplace(one.client, one.resource);
  for (const Acquisition& one : run.history.acquisitions())
    if (one.granted) refused.erase({one.client, one.resource});
  return refused;
}

/// A deadlock's victim gives up in the failure too, and a remedy has to help it.
bool lets_clients_give_up(const Run& changed, const Run& failed) {
  auto excused = given_up(failed);
  for (const Violation& violation : failed.violations)
    for (const ProcessId client : violation.clients)
      if (violation.check == Check::deadlock)
        std::erase_if(excused, [client](const auto& one) { return one.first == client; });
  return given_up(changed).size() > excused.size();
}

std::set<std::string_view> acquired_locks(const Run& run) {
  std::set<std::string_view> locks;
  for (const Holding& holding : run.history.beliefs()) locks.insert(run.trace.name_of(holding.resource));
  return locks;
}

/// What the stores of a run made of the clients' work.
struct StoredWork {
  std::set<std::pair<std::string_view, std::string_view>> written;  // store and register
  std::size_t rejected_without_token = 0;

  explicit StoredWork(const Run& run) {
    for (const Fact& fact : run.trace.facts()) {
      if (!store::op::writes.has(fact.operation)) continue;
      if (fact.kind == FactKind::store_written)
        written.emplace(run.trace.name_of(fact.process), run.trace.name_of(fact.resource));
      if (fact.kind == FactKind::store_rejected && fact.token == 0 && !store::op::tested.has(fact.operation))
        ++rejected_without_token;
    }
  }
};

/// A store does well to reject a holder that another has replaced. A write without a token would fail in any run.
bool drops_writes(const Run& changed, const Run& failed) {
  const StoredWork now(changed), before(failed);
  return now.rejected_without_token > before.rejected_without_token ||
         !std::includes(now.written.begin(), now.written.end(), before.written.begin(), before.written.end());
}

/// Whether the changed run lacks something without which a check cannot fail at any timing. Contention and late
/// releases are not among these: to end them is a cure.
bool exercises_less(const Run& changed, const Run& failed) {
  using enum analysis::Observation;
  const analysis::Observations now(changed), before(failed);
  const auto needs = {token, lock_key, write, decrement, nested_attempt, job, raft};
  return std::any_of(needs.begin(), needs.end(), [&](auto need) { return before.has(need) && !now.has(need); });
}

/// A holder that has abandoned its work before the fault counts: it has dealt with it.
bool strikes_holder(const FaultSpec& fault, TrueTime at, const Run& run) {
  return std::any_of(run.history.beliefs().begin(), run.history.beliefs().end(), [&](const Holding& holding) {
    return holding.begin <= at && (at <= holding.end || run.history.acquisitions()[holding.acquisition].abandoned) &&
           std::count(fault.processes.begin(), fault.processes.end(), run.trace.name_of(holding.client)) > 0;
  });
}

/// Whether the service takes the changed options as they are, neither rejecting nor replacing them.
bool server_accepts(const Scenario& changed, const Scenario& original) {
  const Algorithm& lock = *find_algorithm(changed.algorithm.name);
  const Duration ttl = changed.algorithm.ttl;
  if (ttl != original.algorithm.ttl && (ttl < lock.ttl_min || ttl > lock.ttl_max)) return false;
  const std::vector<ReplacedOption> before = replaced_options(original), now = replaced_options(changed);
  return std::all_of(now.begin(), now.end(), [&before](const ReplacedOption& one) {
    return std::any_of(before.begin(), before.end(), [&one](const ReplacedOption& old) { return old == one; });
  });
}

}  // namespace

Experimenter::Experimenter(const Scenario& scenario, const Failure& failure, const ExplainOptions& options)
    : scenario_(scenario),
      failure_(failure),
      options_(options),
      source_(options.source.is_null() ? to_json(scenario) : options.source),
      baseline_(options.run != nullptr ? *options.run : own_baseline_.emplace(run(scenario))),
      originals_(failures_in(baseline_)),
      has_breach_(analysis::breach_of_script(scenario, baseline_).has_value()) {}

std::optional<Scenario> Experimenter::changed(const std::vector<Change>& changes) const {
  Json json = source_;
  for (const Change& change : changes)
    if (make_change(change, json, scenario_.lock_command)) return std::nullopt;
  std::optional<Scenario> scenario =
      read_scenario_json(json, scenario_.file, directory_of(scenario_.file), scenario_.lock_command).scenario;
  if (scenario) {
    const auto is_seed = [](const Change& change) { return change.pointer == "/seed"; };
    if (std::none_of(changes.begin(), changes.end(), is_seed)) scenario->seed = scenario_.seed;
    scenario->name = scenario_.name;
  }
  return scenario;
}

std::vector<Change> Experimenter::changes_for(std::vector<Change> changes, const Scenario& found) const {
  const Scenario before = changed(changes).value_or(scenario_);
  const Json json = to_json(found);
  if (found.faults != before.faults) changes.push_back({"/faults", json.value("faults", Json::array())});
  if (found.network != before.network) changes.push_back({"/network", json.at("network")});
  if (found.duration != before.duration) changes.push_back({"/duration", json.at("duration")});
  if (found.choices != before.choices) changes.push_back({"/choices", json.value("choices", Json::array())});
  if (found.nodes != before.nodes) changes.push_back({"/nodes", json.at("nodes")});
  if (found.seed != before.seed) changes.push_back({"/seed", found.seed});
  if (found.jobs != before.jobs) changes.push_back({"/jobs/takes", json.at("jobs").at("takes")});
  if (found.clients == before.clients) return changes;
  if (source().contains("populations")) {
    for (const std::string key : {"populations", "clients"})
      changes.push_back({'/' + key, json.value(key, Json::object())});
    return changes;
  }
  for (std::size_t i = 0; i < (found.jobs ? found.jobs->first_worker : found.clients.size()); ++i) {
    const std::string& name = found.clients[i].name;
    ClientSpec moved = before.clients[i];
    moved.starts = found.clients[i].starts;
    if (moved != found.clients[i])
      changes.push_back({pointer_to("/clients", name), json.at("clients").at(name)});
    else if (moved != before.clients[i])
      changes.push_back(
          {pointer_to("/clients", name) + "/starts", json.at("clients").at(name).value("starts", Json("0s"))});
  }
  return changes;
}

bool Experimenter::should_stop() {
  const std::scoped_lock guard(asking_);
  return is_stopped_ = is_stopped_ || (options_.should_stop && options_.should_stop());
}

std::optional<Run> Experimenter::try_run(const Scenario& scenario) {
  if (should_stop()) return std::nullopt;
  ++runs_;
  try {
    return run(scenario, {.events_max = 20 * baseline_.counters.events + 1'000'000});
  } catch (const RunError&) {
    return std::nullopt;
  }
}

bool Experimenter::has_lost_data() const {
  return corrupts_data(failure_.checks) && harm_of(baseline_.violations) == Harm::data;
}

bool Experimenter::is_other_original(const Failure& failure) const {
  if (has_breach_ && (failure.checks & failure_.checks).any()) return false;
  return failure.mechanism != failure_.mechanism &&
         std::any_of(originals_.begin(), originals_.end(), [&](const Failure& original) {
           return original.mechanism == failure.mechanism && (failure.checks & ~original.checks).none();
         });
}

std::optional<bool> Experimenter::still_fails(const std::vector<Change>& changes, const CheckSet& checks) {
  const std::optional<Scenario> scenario = changed(changes);
  const std::optional<Run> done = scenario ? try_run(*scenario) : std::nullopt;
  if (!done) return std::nullopt;
  if (originals_.size() == 1) return (violated_checks(*done) & checks).any();
  const auto failures = failures_in(*done);
  return std::any_of(failures.begin(), failures.end(),
                     [&](const Failure& one) { return (one.checks & checks).any() && !is_other_original(one); });
}

Effect Experimenter::effect_in(const Run& run) const {
  const std::vector<Failure> failures = failures_in(run);
  if (failures.empty()) return Effect::no_violation;
  if (std::all_of(failures.begin(), failures.end(), [this](const Failure& one) { return is_other_original(one); }))
    return Effect::others_remain;
  if (has_lost_data() && !corrupts_data(violated_checks(run))) return Effect::data_intact;
  const bool is_same = std::any_of(failures.begin(), failures.end(), [this](const Failure& one) {
    return (has_breach_ || one.mechanism == failure_.mechanism) && (one.checks & failure_.checks).any();
  });
  return is_same ? Effect::still_fails : Effect::other_failure;
}

bool Experimenter::misses_a_fault(const Scenario& scenario, const Run& run) const {
  const auto was_acquired = [](const Run& one, TrueTime at) {
    return !one.history.beliefs().empty() && one.history.beliefs().front().begin <= at;
  };
  const std::vector<TrueTime>& begins = baseline_.fault_begins;
  for (std::size_t i = 0; i < std::min(begins.size(), scenario.faults.size()); ++i) {
    const FaultSpec& fault = scenario.faults[i];
    const TrueTime before = begins[i], now = run.fault_begins[i];
    if (before == TrueTime::max() || !(fault.when || (fault.at && fault.at->is_constant()))) continue;
    // Refusing the lock is a fair remedy once an earlier fault has struck, but not before the first.
    const bool is_first = before == *std::min_element(begins.begin(), begins.end());
    if (now == TrueTime::max() || (is_first && was_acquired(baseline_, before) && !was_acquired(run, now)) ||
        (strikes_holder(fault, before, baseline_) && !strikes_holder(fault, now, run)))
      return true;
  }
  return false;
}

/// A holder that a fault has robbed of its lease does well to leave, if another then does the work. That is no cure for
/// a lock that was unavailable, nor if the change makes holders leave without any fault.
bool Experimenter::abandons_work(const Scenario& scenario, const Run& run) {
  const auto abandoned = [](const Run& one) {
    return std::count_if(one.history.acquisitions().begin(), one.history.acquisitions().end(),
                         [](const Acquisition& hold) { return static_cast<bool>(hold.abandoned); });
  };
  const auto without_faults = [&](Scenario calm) {
    calm.faults.clear();
    const std::optional<Run> done = try_run(calm);
    return done ? abandoned(*done) : 0;
  };
  if (is_liveness(failure_.check)) return abandoned(run) > abandoned(baseline_);
  return abandoned(run) > 0 && without_faults(scenario) > without_faults(scenario_);
}

/// Neither more nodes nor fencing tokens can keep a second client out. If they seem to, the faults have missed.
bool Experimenter::is_coincidence(const Scenario& scenario, const Experiment& experiment) const {
  if (scenario.nodes.size() > scenario_.nodes.size()) return !is_liveness(failure_.check);
  return scenario.algorithm.name == scenario_.algorithm.name &&
         scenario.algorithm.fencing != scenario_.algorithm.fencing && failure_.check == Check::mutual_exclusion &&
         experiment.effect != Effect::data_intact;
}

/// A check by the holder itself cannot cover the time between that check and the write: moves the pause there.
void Experimenter::check_later_pause(Experiment& experiment) {
  const auto write = std::find_if(baseline_.violations.begin(), baseline_.violations.end(),
                                  [&](const Violation& each) { return each.check == Check::stale_write; });
  const Violation& violation = write != baseline_.violations.end() ? *write : baseline_.violations[failure_.violation];
  const std::string holder(baseline_.trace.name_of(violation.clients.front()));
  const auto earlier = baseline_.trace.facts().first(violation.fact);
  const auto earlier_writes = std::count_if(earlier.begin(), earlier.end(), [&](const Fact& fact) {
    return fact.kind == FactKind::store_written && fact.peer == violation.clients.front();
  });
  for (std::size_t i = 0; i < scenario_.faults.size(); ++i) {
    const FaultSpec& fault = scenario_.faults[i];
    if ((fault.kind != FaultKind::stop && fault.kind != FaultKind::suspend) || !fault.lasts ||
        std::count(fault.processes.begin(), fault.processes.end(), holder) == 0)
      continue;
    FaultSpec moved;
    moved.kind = fault.kind;
    moved.processes = {holder};
    moved.when = TriggerSpec{
        .fact = FactKind::write_started, .process = holder, .nth = static_cast<std::uint64_t>(earlier_writes) + 1};
    moved.lasts = Distribution::constant(fault.lasts->quantile(0.999));
    Experiment later = experiment;
    later.changes.push_back({pointer_to("/faults", i), to_json(moved)});
    later.changes.push_back({"/duration", format_duration(scenario_.duration + moved.lasts->base())});
    if (const std::optional<Experiment> done = observe(later); done && corrupts_data(done->violated)) {
      experiment = *done;
      experiment.effect = Effect::check_too_early;
      return;
    }
  }
}

/// A longer TTL may only move the failure past the end of the run.
void Experimenter::check_longer_run(const Scenario& scenario, Experiment& experiment) {
  const Duration ttl = scenario.algorithm.ttl == LockOptions::no_ttl ? Duration(0) : scenario.algorithm.ttl;
  std::vector<Change> changes = experiment.changes;
  changes.push_back(
      {"/duration", format_duration(std::chrono::ceil<std::chrono::seconds>(2 * (scenario.duration + ttl)))});
  const std::optional<Scenario> longer = changed(changes);
  const std::optional<Run> done = longer ? try_run(*longer) : std::nullopt;
  if (!done) return;
  const TrueTime end(scenario.duration);
  for (const Failure& again : failures_in(*done)) {
    if (again.mechanism != failure_.mechanism || (again.checks & failure_.checks).none()) continue;
    if (experiment.effect == Effect::data_intact && !corrupts_data(again.checks)) continue;
    // A new incident later in a repeating workload says nothing about this one.
    const Violation& violation = done->violations[again.violation];
    const auto was_pending = [&](const Acquisition& one) {
      return one.started.at < end && (one.granted ? one.belief_ended : one.wait_ended).at >= violation.at &&
             std::count(violation.clients.begin(), violation.clients.end(), one.client) > 0;
    };
    if (std::none_of(done->history.acquisitions().begin(), done->history.acquisitions().end(), was_pending)) continue;
    experiment = {experiment.what, changes, Effect::postponed, violated_checks(*done)};
  }
}

std::optional<Experiment> Experimenter::perform(Experiment experiment, bool is_sceptical) {
  const std::optional<Scenario> scenario = changed(experiment.changes);
  if (!scenario || (is_sceptical && (*scenario == scenario_ || !server_accepts(*scenario, scenario_))))
    return std::nullopt;
  const std::optional<Run> done = try_run(*scenario);
  if (!done) return std::nullopt;
  experiment.violated = violated_checks(*done);
  experiment.effect = effect_in(*done);
  if (!is_sceptical || !helps(experiment.effect)) return experiment;
  experiment.rejects_equal_token = rejection_of_equal_token(done->trace) != nullptr;
  const std::set<std::string_view> acquired = acquired_locks(*done), before = acquired_locks(baseline_);
  if ((acquired.empty() && is_liveness(failure_.check)) ||
      !std::includes(acquired.begin(), acquired.end(), before.begin(), before.end()))
    experiment.effect = Effect::nobody_acquires;
  else if (misses_a_fault(*scenario, *done))
    experiment.effect = Effect::fault_missed;
  else if (abandons_work(*scenario, *done) || (is_liveness(failure_.check) && lets_clients_give_up(*done, baseline_)))
    experiment.effect = Effect::work_not_done;
  else if (is_coincidence(*scenario, experiment))
    experiment.effect = Effect::coincidental;
  else
    check_longer_run(*scenario, experiment);
  // After the longer run, which tells better why a write is missing at the end of this one.
  if (helps(experiment.effect) && drops_writes(*done, baseline_)) experiment.effect = Effect::work_not_done;
  if (helps(experiment.effect) && exercises_less(*done, baseline_)) experiment.effect = Effect::not_exercised;
  const std::string& changed_key = experiment.changes.front().pointer;
  if (helps(experiment.effect) && corrupts_data(failure_.checks) &&
      (changed_key.ends_with("/on_expiry") || changed_key.ends_with("/on_refused_renewal")))
    check_later_pause(experiment);
  return is_stopped_ ? std::nullopt : std::optional(std::move(experiment));
}

}  // namespace lockstep
