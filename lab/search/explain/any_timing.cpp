#include "lab/search/explain/any_timing.hpp"

#include <algorithm>
#include <mutex>

#include "algorithms/user/user_locks.hpp"
#include "lab/analysis/waits.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/search/explore/explore.hpp"
#include "lab/search/explore/retiming.hpp"
#include "lab/search/shrink/edits.hpp"

namespace lockstep {
namespace {

/// Of one search; a real library is a few hundred times slower than a model.
std::uint64_t search_runs_for(const Scenario& scenario, const Run& run) {
  constexpr std::uint64_t events_of_search = 3'000'000;
  if (run.counters.events > TimingSearch::events_of_run_max) return 0;
  if (scenario.algorithm.name == command_algorithm) return 1000;
  return std::clamp<std::uint64_t>(events_of_search / (run.counters.events + 1), 3000, 12'000);
}

/// What is safe with one draw of the work's length need not be with the next.
Scenario with_longest_work(Scenario scenario) {
  const auto lengthen = [](Distribution& work) {
    const bool is_uniform = work.kind() == Distribution::Family::uniform;
    work = Distribution::constant(is_uniform ? work.base() + Duration(work.width() - 1) : work.quantile(0.999));
  };
  for (ClientSpec& client : scenario.clients)
    for (Step* step : shrinking::all_steps(client.does))
      if (step->kind == StepKind::work) lengthen(step->duration);
  if (scenario.jobs) lengthen(scenario.jobs->takes);
  return scenario;
}

/// A store that checks tokens accepts a stale write only before the next holder's first access, where it does no harm.
bool harms_data(CheckSet checks, const Scenario& scenario) {
  const auto is_fenced = [](const StoreSpec& store) { return store.checks_fencing_token; };
  if (std::all_of(scenario.stores.begin(), scenario.stores.end(), is_fenced) &&
      !checks[static_cast<std::size_t>(Check::token_order)])
    checks.reset(static_cast<std::size_t>(Check::stale_write));
  return corrupts_data(checks);
}

std::vector<std::string> victims_of_fault(const FaultSpec& fault, const Scenario& scenario, bool by_name) {
  std::vector<std::string> clients, all = fault.processes;
  for (const std::vector<std::string>& group : fault.groups) all.insert(all.end(), group.begin(), group.end());
  // Of some that are cut off from everybody, the others are no victims.
  if (fault.groups.size() == 2 &&
      all.size() >= scenario.nodes.size() + scenario.stores.size() + scenario.clients.size() &&
      2 * fault.groups[0].size() < all.size())
    all = fault.groups[0];
  for (const ClientSpec& client : scenario.clients)
    if (std::count(all.begin(), all.end(), client.name) > 0) clients.push_back(client.name);
  if (by_name)
    return clients.empty() && fault.groups.empty() ? all
           : clients.empty()                       ? std::vector<std::string>{"servers"}
                                                   : clients;
  return {clients.empty() ? "servers" : "clients"};
}

}  // namespace

std::int64_t round_towards(std::int64_t value, std::int64_t safe) {
  const std::int64_t sign = safe < value ? -1 : 1;
  std::int64_t step = 1;
  while (step * 100 <= std::abs(value)) step *= 10;
  return value + sign * (((-sign * value) % step + step) % step);
}

std::size_t fault_at(const std::string& pointer) {
  const std::string faults = "/faults/";
  return pointer.starts_with(faults) ? std::stoul(pointer.substr(faults.size())) : SIZE_MAX;
}

TimingSearch::TimingSearch(const Scenario& scenario, const Failure& failure, const ExplainOptions& options,
                           Experimenter& lab, std::vector<std::size_t> needed)
    : scenario_(scenario),
      failure_(failure),
      options_(options),
      lab_(lab),
      needed_(std::move(needed)),
      runs_max_(options.timing.is_free() ? search_runs_for(scenario, lab.baseline()) : 0) {
  needed_.resize(std::min(needed_.size(), explore::faults_max));
}

TimingSearch::Found TimingSearch::search(const Scenario& drawn, const CheckSet& checks, std::size_t victims_of) {
  const Scenario scenario = with_longest_work(drawn);
  Found found{.scope = {.is_complete = true, .longest_work = scenario != drawn}};
  explore::Menu all;
  bool is_decided = false;
  const std::uint64_t runs_max = runs_max_ / std::max<std::size_t>(needed_.size(), 1);
  const auto is_set_aside = [&](const explore::Finding& one) {
    return checks.any() && independent_.contains(one.failure.mechanism);
  };
  const auto search_once = [&](const Scenario& base, const explore::Menu& menu, std::size_t moved_fault, bool aims) {
    if (is_decided || (checks.any() && !found.failures.empty())) return;
    explore::Options options{.menu = menu,
                             .max_faults = menu.size(),
                             .checks = checks,
                             .stops_at_first = checks.any() && independent_.empty(),
                             .finishes = false,
                             .timing = options_.timing,
                             .compares = false};
    options.aims = aims;
    options.random_runs = aims ? 0 : runs_max / (menu.empty() && !needed_.empty() ? 10 : 2);
    options.timing.others_max = std::min<std::size_t>(options.timing.others_max, 4);
    options.jobs = options_.jobs;
    options.is_enough = [&](const explore::Result& so_far) {
      for (const explore::Finding& one : so_far.findings)
        is_decided = is_decided ||
                     (&drawn != &scenario_ && !one.only_blocks && !is_set_aside(one) && still_fails(one.failure, base));
      return is_decided || so_far.runs() > runs_max;
    };
    std::mutex mutex;
    options.should_stop = [&] {
      const std::lock_guard guard(mutex);
      return lab_.should_stop();
    };
    try {
      explore::Result result = explore::search(base, options);
      found.scope.runs += result.runs();
      found.scope.random_runs += result.random.runs;
      found.scope.is_complete =
          found.scope.is_complete && (aims ? result.is_complete(menu.size()) : result.incidents.empty());
      found.scope.keeps_starts = found.scope.keeps_starts || result.keeps_starts;
      timing_ = result.timing;
      for (explore::Finding& one : result.findings)
        if (!one.only_blocks && (checks.none() || (one.is_violation && (one.failure.checks & checks).any()))) {
          if (is_set_aside(one)) {
            found.has_independent_failure = true;
            continue;
          }
          if (found.failures.empty() && one.size.front() > 0) found.moved_fault = moved_fault;
          found.failures.emplace_back(std::move(one.failure), std::move(one.scenario));
        }
    } catch (const RunError&) {
      found.scope.is_complete = false;
    }
  };
  for (const bool aims : {true, false}) {
    const Scenario& base = aims ? scenario : drawn;
    search_once(base, {}, SIZE_MAX, aims);
    for (const std::size_t i : needed_) {
      const FaultSpec& fault = base.faults.at(i);
      std::optional<explore::MenuItem> item = explore::item_up_to(fault, base.network);
      if (!item || shrinking::is_random(fault) || item->bound == 0) continue;
      item->targets = victims_of_fault(fault, base, i == victims_of);
      if (!fault.groups.empty() || fault.processes.size() > 1 || fault.data_kept || fault.halts_wall_clock ||
          (fault.kind == FaultKind::slow && fault.lasts))
        item->given = fault;
      Scenario without = base;
      shrinking::remove_faults(without, i, 1);
      search_once(without, {*item}, i, aims);
      if (aims) all.push_back(std::move(*item));
    }
  }
  if (&drawn != &scenario_ && checks.none()) shift_link_faults(drawn, found);
  found.scope.faults = explore::menu_text(all);
  runs_ += found.scope.runs;
  return found;
}

/// The search begins a fault at an event of a client. One between servers may have to begin long before any.
void TimingSearch::shift_link_faults(const Scenario& scenario, Found& found) {
  explore::Draws draws(scenario.seed);
  for (const std::size_t i : needed_) {
    const FaultSpec& given = scenario.faults.at(i);
    if (given.groups.empty() || !given.at || !given.lasts || shrinking::is_random(given)) continue;
    for (std::uint64_t count = 0; count < runs_max_ / 10 && !lab_.should_stop(); ++count, ++found.scope.runs) {
      Scenario shifted = scenario;
      shifted.faults[i].at = Distribution::constant(
          draws.up_to(std::min(given.at->base() + 2 * given.lasts->base(), scenario.duration - 1ms)));
      shifted.faults[i].lasts = Distribution::constant(std::max<Duration>(draws.up_to(given.lasts->base()), 1ms));
      const std::optional<Run> done = lab_.try_run(shifted);
      if (!done) continue;
      for (Failure& failure : failures_in(*done))
        if (still_fails(failure, shifted))
          return void(found.failures.emplace(found.failures.begin(), std::move(failure), shifted));
    }
  }
}

bool TimingSearch::is_same(const Failure& found) const {
  return (found.checks & failure_.checks).any() && !lab_.is_other_original(found);
}

bool TimingSearch::still_fails(const Failure& found, const Scenario& scenario) const {
  return is_same(found) && (!lab_.has_lost_data() || harms_data(found.checks, scenario));
}

std::vector<Change> TimingSearch::changes_for(std::vector<Change> changes, const Scenario& found) const {
  const Scenario before = lab_.changed(changes).value_or(scenario_);
  const Json json = to_json(found);
  if (found.faults != before.faults) changes.push_back({"/faults", json.value("faults", Json::array())});
  if (found.network != before.network) changes.push_back({"/network", json.at("network")});
  if (found.duration != before.duration) changes.push_back({"/duration", json.at("duration")});
  if (found.seed != before.seed) changes.push_back({"/seed", found.seed});
  if (found.jobs != before.jobs) changes.push_back({"/jobs/takes", json.at("jobs").at("takes")});
  if (found.clients == before.clients) return changes;
  if (lab_.source().contains("populations")) {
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

std::size_t TimingSearch::faults_needed_for(Mechanism cause, const Scenario& scenario) {
  std::size_t needed = 0;
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    Scenario without = scenario;
    shrinking::remove_faults(without, i, 1);
    const std::optional<Run> done = lab_.try_run(without);
    const std::vector<Failure> left = done ? failures_in(*done) : std::vector<Failure>();
    if (std::none_of(left.begin(), left.end(), [cause](const Failure& one) { return one.mechanism == cause; }))
      ++needed;
  }
  return needed;
}

const std::vector<Failure>& TimingSearch::unchanged_failures() {
  if (unchanged_failures_) return *unchanged_failures_;
  std::vector<Failure>& failures = unchanged_failures_.emplace();
  for (const auto& [failure, scenario] : search(scenario_, {}).failures) {
    failures.push_back(failure);
    if (!data_loss_ && corrupts_data(failure.checks))
      if (const std::optional<Run> done = lab_.try_run(scenario); done && harm_of(done->violations) == Harm::data)
        data_loss_ = failure;
    if (needed_.size() > 1 && failure.mechanism != failure_.mechanism &&
        faults_needed_for(failure.mechanism, scenario) < needed_.size())
      independent_.insert(failure.mechanism);
  }
  return failures;
}

std::optional<Failure> TimingSearch::worse_failure() {
  if (!is_possible() || scenario_.stores.empty() || harm_of(lab_.baseline().violations) == Harm::data)
    return std::nullopt;
  unchanged_failures();
  return data_loss_;
}

void TimingSearch::examine(Experiment& remedy) {
  const std::optional<Scenario> changed = lab_.changed(remedy.changes);
  if (!is_possible() || !changed) return;
  const Found found = search(*changed, {});
  remedy.scope = found.scope;
  const auto is_new = [this](const CheckSet& checks) {
    CheckSet anyway = violated_checks(lab_.baseline());
    for (const Failure& failure : unchanged_failures()) anyway |= failure.checks;
    return (checks & ~anyway).any();
  };
  const std::vector<Change> changes = remedy.changes;
  for (const auto& [failure, scenario] : found.failures) {
    const Effect effect = still_fails(failure, scenario) ? Effect::still_fails
                          : is_same(failure)             ? Effect::data_intact
                          : is_new(failure.checks)       ? Effect::other_failure
                                                         : Effect::others_remain;
    remedy.violated_in_search |= failure.checks;
    if (effect <= remedy.effect) continue;
    remedy.effect = effect;
    remedy.violated = failure.checks;
    remedy.has_other_timing = !helps(effect);
    if (helps(effect)) continue;
    remedy.changes = changes_for(changes, scenario);
    remedy.other_cause = failure.mechanism != failure_.mechanism ? std::optional(failure.mechanism) : std::nullopt;
  }
}

/// The changed scenario if it fails, or else one of it in which a rival comes at the worst moment.
std::optional<Scenario> TimingSearch::failing_variant(const Json& json, const std::vector<Change>& changes) {
  Json changed = json;
  for (const Change& change : changes)
    if (make_change(change, changed, scenario_.lock_command)) return std::nullopt;
  std::optional<Scenario> scenario = read_scenario_json(changed, scenario_.file, "", scenario_.lock_command).scenario;
  const std::optional<Run> done = scenario ? lab_.try_run(*scenario) : std::nullopt;
  if (!done) return std::nullopt;
  const auto fails = [this](const Run& one) { return (violated_checks(one) & watched_).any(); };
  if (fails(*done)) return scenario;
  for (Scenario& variant :
       explore::Retiming(*scenario, *done, options_.timing).rivals_for(*scenario, *done, TrueTime()))
    if (const std::optional<Run> again = lab_.try_run(variant); again && fails(*again)) return std::move(variant);
  return std::nullopt;
}

/// The worst schedule needs several coincidences at once, which is rare among random ones. So one of the seed, a start
/// and the fault's moment is drawn again, and kept if the run then fails nearer to `safe`.
bool TimingSearch::climb(Scenario& failing, bool moves_last_fault, std::int64_t& fails, std::int64_t safe,
                         const std::function<std::vector<Change>(std::int64_t)>& change_to) {
  explore::Draws draws(failing.seed + static_cast<std::uint64_t>(fails));
  const std::int64_t first = fails;
  const auto moved = [&draws](const Distribution& time) {
    const Duration reach = draws.among<Duration>({10ms, 300ms, 3s});
    return Distribution::constant(std::max<Duration>(time.base() + draws.up_to(2 * reach) - reach, 0s));
  };
  for (std::uint64_t i = 0; i < runs_max_ / 10 && !lab_.should_stop(); ++i) {
    Scenario candidate = failing;
    ClientSpec& client = candidate.clients[draws.below(candidate.clients.size())];
    if (draws.one_in(2) && candidate.choices.empty() &&
        std::none_of(candidate.faults.begin(), candidate.faults.end(), shrinking::is_random)) {
      candidate.seed = 1 + draws.below(1'000'000);
    } else if (moves_last_fault && draws.one_in(2)) {
      FaultSpec& fault = candidate.faults.back();
      (fault.at ? *fault.at : fault.after) = moved(fault.at.value_or(fault.after));
    } else if (options_.timing.moves_starts && !options_.timing.starts && !candidate.jobs &&
               client.starts.is_constant()) {
      client.starts = moved(client.starts);
    }
    const std::int64_t step = std::min(std::abs(safe - fails), 1 + std::abs(fails) / draws.among({10, 50}));
    const std::int64_t nearer = safe < fails ? fails - step : fails + step;
    std::optional<Scenario> variant =
        nearer == safe ? std::nullopt : failing_variant(to_json(candidate), change_to(nearer));
    if (!variant) continue;
    failing = std::move(*variant);
    fails = nearer;
  }
  return fails != first;
}

/// Each round searches at the value that seems safe, and bisects the failure that it finds there.
void TimingSearch::examine(Threshold& threshold, const std::function<std::vector<Change>(std::int64_t)>& change_to) {
  if (!is_possible()) return;
  if (needed_.size() > 1) unchanged_failures();  // finds the independent causes
  constexpr int rounds_max = 8;
  const std::size_t fault = fault_at(threshold.pointer);
  // The search has each link fast or slow. A worse run has one message fast and the next slow.
  const Duration usual = analysis::delay_of_links({}, scenario_.network);
  const Duration spread = options_.timing.delays ? options_.timing.delays->max - options_.timing.delays->min
                                                 : std::min<Duration>(2 * usual, 5ms);
  const std::int64_t margin =
      threshold.quantity == Quantity::duration && options_.timing.varies_delays ? 2 * spread / 1us : 0;

  // A TTL that cures a wait must not let a second client in.
  watched_ = failure_.checks;
  if (fault == SIZE_MAX && is_liveness(failure_.check) &&
      !violated_checks(lab_.baseline())[static_cast<std::size_t>(Check::mutual_exclusion)])
    watched_.set(static_cast<std::size_t>(Check::mutual_exclusion));
  WorstCase worst{.fails = threshold.fails, .failing = threshold.failing};
  std::int64_t passes = threshold.passes;
  bool is_by_chance = false;
  for (int round = 1;; ++round) {
    // A failure that only a random schedule has shown is rare, and rarer ones lie beyond it.
    const std::int64_t sign = threshold.sampled_to < passes ? -1 : 1;
    const std::int64_t beyond =
        passes + sign * ((margin << (2 * std::max(round - 4, 0))) + std::abs(passes) / (is_by_chance ? 8 : 40));
    const std::int64_t rounded = round_towards(beyond, beyond + sign);
    const std::int64_t safe =
        sign < 0 ? std::max(rounded, threshold.sampled_to) : std::min(rounded, threshold.sampled_to);
    const std::optional<Scenario> changed = lab_.changed(change_to(safe));
    if (!changed) break;
    const Found found = search(*changed, watched_, fault);
    worst.scope = found.scope;
    if (found.failures.empty() && found.scope.is_complete && !found.has_independent_failure) worst.safe = safe;
    worst.is_undecided = found.failures.empty() && !worst.safe;
    if (found.failures.empty() || round == rounds_max || lab_.is_stopped()) break;

    is_by_chance = is_by_chance || found.scope.random_runs > 0;
    Scenario failing = found.failures.front().second;
    const Json json = to_json(failing);
    const bool has_fault = failing.faults.size() == scenario_.faults.size();
    const auto change = [&](std::int64_t value) {
      std::vector<Change> all = change_to(value);
      Change& one = all.front();
      if (fault != SIZE_MAX)  // the fault that was moved is the last
        one.pointer = pointer_to("/faults", fault == found.moved_fault  ? failing.faults.size() - 1
                                            : fault > found.moved_fault ? fault - 1
                                                                        : fault) +
                      one.pointer.substr(one.pointer.rfind('/'));
      return all;
    };
    worst.fails = safe;
    passes = threshold.sampled_to;
    const bool is_unbounded =
        safe == passes || (fault != SIZE_MAX && !has_fault) || failing_variant(json, change(passes));
    while (!is_unbounded && std::abs(worst.fails - passes) > 1) {
      const std::int64_t middle = passes + (worst.fails - passes) / 2;
      std::optional<Scenario> variant = failing_variant(json, change(middle));
      (variant ? worst.fails : passes) = middle;
      if (variant) failing = std::move(*variant);
    }
    if (!is_unbounded && climb(failing, found.moved_fault != SIZE_MAX, worst.fails, threshold.sampled_to, change)) {
      passes = worst.fails + (threshold.sampled_to < worst.fails ? -1 : 1);
      is_by_chance = true;
    }
    std::vector<Change> changes;
    if (fault == SIZE_MAX) changes = change_to(worst.fails);
    worst.failing = {.what = amount_text(threshold.quantity, worst.fails),
                     .changes = changes_for(std::move(changes), failing),
                     .violated = found.failures.front().first.checks,
                     .has_other_timing = true};
    if (is_unbounded && lab_.is_other_original(found.failures.front().first))
      worst.failing.other_cause = found.failures.front().first.mechanism;
    if (is_unbounded) break;
  }
  if (!lab_.is_stopped()) threshold.any_timing = std::move(worst);
}

}  // namespace lockstep
