// The order of a search: other timings without a fault, all single faults, the same at a few other timings, and then
// further faults on the runs that survived, the most promising first.
//
// A parent is extended in stages, so that many parents get their likeliest second faults before any gets all of them.
// Results are taken in the order in which trials were planned, whichever thread ran them.
#include <algorithm>
#include <array>
#include <atomic>
#include <map>
#include <set>
#include <tuple>

#include "algorithms/registry.hpp"
#include "sim/analysis/programs.hpp"
#include "sim/child/lock_command.hpp"
#include "sim/study/batch.hpp"
#include "sim/study/explore/course.hpp"
#include "sim/study/explore/reference.hpp"
#include "sim/study/explore/symmetry.hpp"
#include "sim/study/explore/trial.hpp"

namespace lockstep::explore {
namespace {

constexpr std::size_t points_per_stage = 400;
constexpr std::size_t trials_per_batch = 256;
/// Waiting parents of one size. The least promising beyond these are dropped, and the search cannot be complete.
constexpr std::size_t parents_max = 20'000;
/// Placements up to this rank make the first stage.
constexpr int likely_rank = 3;

bool is_endless(const std::vector<Step>& steps) {
  return std::any_of(steps.begin(), steps.end(), [](const Step& step) {
    return step.kind == StepKind::loop && (!step.times || is_endless(step.body));
  });
}

/// Such a holder stays in its critical section for ever, so a longer run would only show its lease expire.
bool outlasts_its_lease(const Acquisition& one, const Scenario& scenario, const Run& run) {
  const std::string_view name = run.trace.name_of(one.client);
  const auto renews = [&](const ClientSpec& client) {
    const LockOptions& lock = scenario.algorithm_of(client);
    return client.name == name && (lock.extension || find_algorithm(lock.name)->stays_alive);
  };
  return one.granted && one.why_ended == BeliefEnd::still_inside && one.valid_to != TrueTime::max() &&
         one.extensions == 0 &&
         analysis::planned_hold(scenario, name, run.trace.name_of(one.resource)) == Duration::max() &&
         std::none_of(scenario.clients.begin(), scenario.clients.end(), renews);
}

/// Long enough for a lease to expire after the last step, and for an orphaned lock to exceed its bound.
Duration horizon_of(const Scenario& scenario, const Options& options, const std::optional<RealLibrary>& library) {
  if (options.horizon) return *options.horizon;
  if (scenario.jobs) return scenario.duration;  // a longer run has other jobs
  Duration wait = library && library->ttl ? 2 * std::min<Duration>(*library->ttl, 1h) : 0s;
  bool ends = true;
  for (const ClientSpec& client : scenario.clients) {
    const LockOptions& lock = scenario.algorithm_of(client);
    if (lock.ttl != LockOptions::no_ttl) wait = std::max(wait, 2 * std::min<Duration>(lock.ttl, 1h) + lock.lock_delay);
    ends = ends && !is_endless(client.does);
  }
  if (options.checks.none() || options.checks[static_cast<std::size_t>(Check::stuck_lock)])
    wait = std::max(wait, scenario.bounds.stuck_lock);
  if (options.checks[static_cast<std::size_t>(Check::starvation)] && scenario.bounds.starvation != Duration::max())
    wait = std::max(wait, scenario.bounds.starvation);
  const Run plain = run(scenario);
  Duration last{0};
  for (const Acquisition& one : plain.history.acquisitions()) {
    if (outlasts_its_lease(one, scenario, plain)) return scenario.duration;
    if (ends) last = std::max(last, (one.released ? one.released : one.started).at.since_zero());
  }
  Scenario longer = scenario;
  longer.duration = (last + std::min<Duration>(wait, 2h)) / 10s * 10s + 20s;
  if (longer.duration <= scenario.duration) return scenario.duration;
  constexpr std::uint64_t events_max = 300'000;
  try {
    run(longer, {.events_max = events_max});
  } catch (const TooMuchWork&) {
    return scenario.duration;  // the verdict names the checks that this leaves unexercised
  }
  return longer.duration;
}

Scenario with_horizon(Scenario scenario, const Options& options, const std::optional<RealLibrary>& library) {
  scenario.duration = horizon_of(scenario, options, library);
  scenario.expect = {};
  scenario.lesson = scenario.exercise = scenario.answer = "";
  return scenario;
}

/// Runs of a real library are too slow for all single faults, so these kinds come first.
constexpr std::array common_kinds = {FaultKind::stop, FaultKind::crash, FaultKind::partition};

/// Returns how many they are; zero, and the order stays, unless there are some of each kind and others besides.
std::size_t put_common_kinds_first(std::vector<Placement>& placements) {
  std::set<FaultKind> placed;
  const auto is_common = [&placed](const Placement& one) {
    const std::optional<FaultKind> kind = one.target->item->kind;
    if (!kind || std::count(common_kinds.begin(), common_kinds.end(), *kind) == 0) return false;
    placed.insert(*kind);
    return true;
  };
  if (std::count_if(placements.begin(), placements.end(), is_common) == std::ssize(placements) ||
      placed.size() < common_kinds.size())
    return 0;
  return static_cast<std::size_t>(std::stable_partition(placements.begin(), placements.end(), is_common) -
                                  placements.begin());
}

/// A second fault of a kind must not prolong or multiply one that is in force, beyond the kind's bound.
bool exceeds_bound(const Placement& placement, const Injection& parent, const Run& parent_run) {
  const FaultSpec& next = placement.target->fault;
  const MenuItem& item = *placement.target->item;
  if (!item.kind || item.kind == FaultKind::drift || (item.bound == unbounded && item.kind != FaultKind::slow_link))
    return false;
  const auto begins = std::span(parent_run.fault_begins).last(parent.faults.size());
  for (std::size_t i = 0; i < parent.faults.size(); ++i) {
    const FaultSpec& earlier = parent.faults[i];
    const auto is_touched = [&earlier](const std::vector<std::string>& names) {
      return std::any_of(names.begin(), names.end(), [&earlier](const std::string& name) {
        return involves({.processes = earlier.processes, .groups = earlier.groups}, name);
      });
    };
    if (earlier.kind == next.kind && begins[i] != TrueTime::max() &&
        (!earlier.lasts || placement.point.at <= begins[i] + earlier.lasts->base() + 1ms) &&
        (next.groups.empty() ? is_touched(next.processes)
                             : std::all_of(next.groups.begin(), next.groups.end(), is_touched)))
      return true;
  }
  return false;
}

class Search {
 public:
  Search(const Scenario& scenario, const Options& options)
      : options_(options),
        library_(observe_real_library(scenario)),
        base_(with_horizon(scenario, options, library_)),
        base_run_(run(base_)),
        known_(findings_in(base_, base_run_, options)),
        targets_(base_, base_run_.trace, options.menu),
        retiming_(base_, base_run_, options.timing, options.menu),
        reference_(base_, options),
        classes_(client_classes(base_, options.menu)),
        has_idle_tail_(options.reductions.idle_tail && options.expectations.empty() &&
                       !options.checks[static_cast<std::size_t>(Check::raft_safety)] &&
                       has_idle_tail(base_, base_run_)),
        timings_{base_},
        waiting_(std::min(options.max_faults, faults_max)) {
    result_.coverage.resize(waiting_.size());
    result_.menu = menu_text(targets_.fitting());
    result_.horizon = base_.duration;
    result_.observed = analysis::Observations(base_run_);
    result_.timing = retiming_.text();
    result_.keeps_starts = retiming_.lacks_movers();
    if (library_) result_.warnings = library_->warnings;
    result_.reference = reference_.name();
    result_.is_reference = reference_.is_itself();
    for (Finding& finding : known_) finding.blame = reference_.blame_for(finding);
  }

  Result run_all(std::optional<analysis::NoProgress> blocked) {
    for (Finding finding : known_) {
      finding.size = {0};
      finding.runs = options_.shard.k == 1 ? 1 : 0;
      result_.add(std::move(finding));
    }
    const bool never_grants = blocked && !blocked->has_grant;  // no fault can show more
    if (blocked) {
      result_.no_progress = blocked->what;
      Finding finding = finding_of(std::move(*blocked));
      finding.runs = options_.shard.k == 1 ? 1 : 0;
      finding.blame = reference_.blame_for(finding);
      if (!base_.faults.empty() || !result_.violated()[static_cast<std::size_t>(Check::stuck_lock)])
        result_.add(std::move(finding));
    }
    has_enough_ = never_grants || has_first();
    try {
      if (options_.timing.has_races) search_races();
      search_faults();
    } catch (const RunError& error) {
      if (!has_lock_command_diverged()) throw;
      ++result_.races.incidents;
      result_.add(Incident{false, error.what(), base_, {0}});
    }
    result_.sort();
    return std::move(result_);
  }

 private:
  struct Parent {
    Injection injection{};
    std::size_t timing = 0;  // index into timings_
    std::size_t stage = 0;
    std::uint64_t done = 0;  // of Coverage::whole
  };
  /// By how often its behaviour was seen before, its copies, and its arrival.
  using Queue = std::map<std::tuple<std::uint64_t, std::size_t, std::uint64_t>, Parent>;

  bool should_stop() const {
    return has_enough_ || has_lock_command_diverged() || (options_.should_stop && options_.should_stop());
  }

  void search_faults() {
    if (!waiting_.empty()) enqueue({});
    for (std::size_t i = 1; i < timings_.size() && !waiting_.empty(); ++i)
      waiting_.front().emplace(std::tuple(std::uint64_t{1} << 32, 0, result_.retimed.parents++), Parent{.timing = i});
    while (!should_stop()) {
      Queue* queue = next_queue();
      if (queue == nullptr) break;
      auto parent = queue->extract(queue->begin());
      if (!extend(parent.mapped())) continue;
      std::get<0>(parent.key()) += 2;
      queue->insert(std::move(parent));
    }
  }

  bool has_first() {
    if (options_.stops_at_first && options_.counts_own_only && result_.own_failures() > 0) reference_.confirm(result_);
    return options_.stops_at_first && (options_.counts_own_only ? result_.own_failures() : result_.violations()) > 0;
  }
  bool is_own_share(std::size_t number) const { return number % options_.shard.n == options_.shard.k - 1; }

  TrialSetup setup_for(const Scenario& base, std::size_t timing, const Injection& parent, const Run& parent_run) const {
    const std::uint64_t events_max = options_.events_max > 0
                                         ? options_.events_max
                                         : std::max<std::uint64_t>(2'000'000, 20 * base_run_.counters.events);
    return {options_,
            base,
            known_,
            parent,
            parent_run,
            events_max,
            [this] { return should_stop(); },
            &retiming_,
            &reference_,
            static_cast<std::int64_t>(timing),
            has_idle_tail_};
  }

  /// Every shard makes all these runs and counts its share, since each needs the timings that they select for faults:
  /// those with a new order of clients or grants, a common start, and the scenario's own with the least even delays.
  void search_races() {
    const std::vector<Retiming::Family>& families = retiming_.families();
    const bool selects = !waiting_.empty() && options_.timing.others_max > 0;
    std::set<std::uint64_t> contentions = {contention_of(base_run_, base_, classes_)};
    const Injection none;
    result_.races.parents = families.size();
    for (std::size_t number = 0; number < families.size() && !should_stop(); ++number) {
      const Retiming::Family& family = families[number];
      std::vector<Duration> starts;
      try {
        starts = retiming_.racing_starts(family);
      } catch (const RunError& error) {
        ++result_.races.incidents;
        result_.add(Incident{false, std::string("at another timing: ") + error.what(), base_, {0}});
        return;
      }
      std::size_t finished = 0;
      for_each_in_order(
          0, starts.size(),
          [&](std::size_t i) {
            if (!selects && !is_own_share(number + i)) return TrialResult();
            const Scenario scenario = retiming_.scenario_of(family, starts[i]);
            return run_race(setup_for(scenario, number + 1, none, base_run_), classes_, static_cast<std::int64_t>(i));
          },
          [&](std::size_t i, TrialResult&& trial) {
            if (has_enough_) return;
            finished += trial.is_whole ? 1 : 0;
            const bool is_uneven =
                i == 0 && family.mover == families.front().mover &&
                (family.delays == Retiming::Delays::mover_fast || family.delays == Retiming::Delays::mover_slow);
            const bool is_together = number == 0 && i > 0 && starts[i] == retiming_.first_start(family.mover);
            if (selects && !trial.survivors.empty() && family.delays != Retiming::Delays::by_message &&
                (is_uneven || is_together ||
                 (contentions.size() + 1 < options_.timing.others_max &&
                  contentions.insert(trial.survivors.front().behaviour).second)))
              timings_.push_back(retiming_.scenario_of(family, starts[i]));
            trial.survivors.clear();
            if (is_own_share(number + i)) take(std::move(trial), result_.races);
          });
      result_.races.done += Coverage::whole * finished / starts.size();
    }
  }

  /// Triples get a fifth of the runs while pairs are left.
  Queue* next_queue() {
    const auto first =
        std::find_if(waiting_.begin(), waiting_.end(), [](const Queue& queue) { return !queue.empty(); });
    if (first == waiting_.end()) return nullptr;
    const bool is_triples_turn = first - waiting_.begin() == 1 && waiting_.size() > 2 && !waiting_[2].empty() &&
                                 4 * result_.coverage[2].runs + 10'000 < result_.coverage[1].runs;
    return is_triples_turn ? &waiting_[2] : &*first;
  }

  void enqueue(Survivor survivor) {
    const std::size_t faults = survivor.injection.count();
    const std::uint64_t arrival = result_.coverage[faults].parents++;
    Queue& queue = waiting_[faults];
    queue.emplace(std::tuple(seen_[survivor.behaviour % seen_.size()]++, survivor.copies, arrival),
                  Parent{std::move(survivor.injection)});
    if (queue.size() > parents_max) queue.erase(std::prev(queue.end()));
  }

  /// In a large world the earliest points stay in front, and the others follow in an order that the seed decides.
  std::vector<Point> ordered_points(const Scenario& scenario, const Run& parent_run, const Injection& parent) {
    std::vector<Point> points = points_of(parent_run, options_.reductions.time_order ? parent.last_begin : TrueTime(),
                                          !options_.reductions.repeats, options_.timing.is_free());
    if (options_.reductions.symmetry) keep_representatives(points, classes_, scenario, parent_run.trace);
    if (points.size() <= points_per_stage) return points;
    result_.is_shuffled = result_.is_shuffled || parent.count() == 0;
    for (std::size_t i = points_per_stage / 2; i < points.size(); ++i)
      std::swap(points[i], points[i + random::scale(random::mix(random::mix(base_.seed) + i), points.size() - i)]);
    return points;
  }

  /// Runs the parent's next stage. Returns whether it has another.
  bool extend(Parent& parent) {
    const Scenario scenario = parent.injection.applied_to(timings_[parent.timing]);
    const Run parent_run =
        run(scenario, {.observers = has_idle_tail_ ? stop_when_finished(scenario) : std::vector<RunObserver>()});
    const std::vector<Point> points = ordered_points(scenario, parent_run, parent.injection);
    Coverage& level = parent.timing == 0 ? result_.coverage[parent.injection.count()] : result_.retimed;
    const std::size_t slices = std::max<std::size_t>((points.size() + points_per_stage - 1) / points_per_stage, 1);
    const std::size_t slice = std::max<std::size_t>(parent.stage, 1) - 1;
    const std::span<const Point> rest = std::span(points).subspan(slice * points_per_stage);
    std::vector<Placement> placements =
        targets_.place(scenario, rest.first(std::min(rest.size(), points_per_stage)), !options_.reductions.unrelated);
    const std::vector<ProcessId> redundant = options_.reductions.symmetry
                                                 ? redundant_nodes(scenario, options_.menu, parent_run.trace)
                                                 : std::vector<ProcessId>();
    std::erase_if(placements, [&](const Placement& one) {
      const std::vector<ProcessId>& servers = one.target->servers;
      return (servers.size() == 1 && std::count(redundant.begin(), redundant.end(), servers.front()) > 0) ||
             (one.target->isolates && !options_.timing.is_free()) || exceeds_bound(one, parent.injection, parent_run) ||
             (options_.allows && !options_.allows(one, parent_run.trace));
    });
    const bool is_first_fault = parent.injection.count() == 0 && parent.timing == 0;
    const std::size_t common = is_first_fault && slices == 1 && library_ ? put_common_kinds_first(placements) : 0;
    const auto is_likely = [](const Placement& one) { return one.rank() <= likely_rank; };
    const std::size_t likely =
        common > 0 ? common : static_cast<std::size_t>(std::count_if(placements.begin(), placements.end(), is_likely));
    if (common > 0) result_.common.parents = 1;
    const std::size_t begin = parent.stage == 1 ? likely : 0, end = parent.stage == 0 ? likely : placements.size();

    const auto advance = [&](std::size_t placed) {
      const std::uint64_t done =
          (slice * Coverage::whole +
           (placements.empty() ? Coverage::whole : placed * Coverage::whole / placements.size())) /
          slices;
      level.done += done - std::exchange(parent.done, done);
    };
    const TrialSetup setup = setup_for(timings_[parent.timing], parent.timing, parent.injection, parent_run);
    bool is_whole = true;
    for_each_in_order(
        begin, end,
        [&](std::size_t i) {
          if (parent.injection.count() == 0 && !is_own_share(i)) return TrialResult();
          return run_trial(setup, placements[i], static_cast<std::int64_t>(std::uint64_t{slice} << 32 | i));
        },
        [&](std::size_t i, TrialResult&& trial) {
          if (has_enough_) return;
          is_whole = is_whole && trial.is_whole;
          if (is_whole) advance(i + 1);
          if (is_whole && i < common) result_.common.done = (i + 1) * Coverage::whole / common;
          for (const Coverage& made : trial.result.coverage)
            if (i < common) result_.common.add(made);
          take(std::move(trial), level);
        });
    if (placements.empty()) advance(0);
    return ++parent.stage <= slices && parent.done < Coverage::whole;
  }

  void take(TrialResult trial, Coverage& level) {
    for (const Coverage& made : std::exchange(trial.result.coverage, {})) level.add(made);
    result_.merge(std::move(trial.result));
    for (Survivor& survivor : trial.survivors) enqueue(std::move(survivor));
    has_enough_ = has_first();
    if (options_.progress) options_.progress(result_);
  }

  void for_each_in_order(std::size_t begin, std::size_t end, const std::function<TrialResult(std::size_t)>& work,
                         const std::function<void(std::size_t, TrialResult&&)>& deliver) const {
    for (; options_.jobs <= 1 && begin < end && !should_stop(); ++begin) deliver(begin, work(begin));
    const std::size_t batch = std::max(trials_per_batch, 16 * options_.jobs);
    for (; begin < end && !should_stop(); begin += batch)
      run_batch<TrialResult>(
          std::min(batch, end - begin), options_.jobs, [&](std::size_t i) { return work(begin + i); },
          [&](std::size_t i, TrialResult&& trial) { deliver(begin + i, std::move(trial)); });
  }

  const Options& options_;
  const std::optional<RealLibrary> library_;
  const Scenario base_;
  const Run base_run_;
  std::vector<Finding> known_;
  Targets targets_;
  const Retiming retiming_;
  const Reference reference_;
  const std::vector<std::size_t> classes_;
  const bool has_idle_tail_;
  std::vector<Scenario> timings_;                                          // that get faults; the first is base_
  std::vector<Queue> waiting_;                                             // by the number of their faults
  std::vector<std::uint32_t> seen_ = std::vector<std::uint32_t>(1 << 16);  // by the hash of a behaviour
  std::atomic<bool> has_enough_ = false;
  Result result_;
};

}  // namespace

Result search(const Scenario& scenario, const Options& options) {
  Result result = Search(scenario, options).run_all(analysis::find_blocking_lock(scenario));
  if (options.finishes) finish(result, scenario, options);
  return result;
}

}  // namespace lockstep::explore
