#include "extras/choose/search.hpp"

#include <algorithm>
#include <utility>

#include "extras/choose/changes.hpp"
#include "extras/choose/quantities.hpp"
#include "extras/choose/trial.hpp"
#include "lab/scenario/batch.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep::choose {
namespace {

constexpr auto round_ttls =
    std::to_array<Duration>({100ms, 200ms, 500ms, 1s,   2s,   3s,   5s,   10s,  15s,  20s,   30s,   45s,   60s,
                             75s,   90s,   2min,  150s, 3min, 4min, 5min, 6min, 8min, 10min, 15min, 20min, 30min,
                             45min, 60min, 90min, 2h,   3h,   4h,   6h,   8h,   12h,  24h,   48h});
constexpr int usual_renewals = 3;
constexpr int frequent_renewals = 10;
/// Simulating a consensus service for longer takes seconds a run.
constexpr Duration longest_comparison = 1h;

/// The option with about the longest TTL that recovers within `limit`; if there is none, with the shortest that was
/// tried.
Option fitted(const JobSystem& system, const Option& option, Duration first_ttl, Duration limit, std::uint64_t effort) {
  if (!has_ttl(option)) return option;
  const int renewals = option.renew ? usual_renewals : 0;
  std::optional<Option> best;
  const Duration shortest = std::min(system.finite_ttl(), round_ttls.front());
  Option next = retuned(option, std::max(first_ttl, shortest), renewals);
  try {
    for (int step = 0; step < 8; ++step) {
      const auto recovery =
          Trial(system, next, Incident::worker_crash).recovery_time(std::min<std::uint64_t>(effort, 16));
      if (!recovery || *recovery <= 0s) break;
      if (*recovery <= limit && (!best || next.ttl > best->ttl)) best = next;
      if (*recovery <= limit && *recovery > scaled(limit, 0.92)) break;
      const Duration tried = next.ttl;
      const Duration ttl = rounded_down(std::min(limit, scaled(tried, 0.99 * ratio(limit, *recovery))));
      next = retuned(option, std::max(ttl, shortest), renewals);
      if (next.ttl == tried) break;
    }
  } catch (const TooMuchWork&) {
    return best.value_or(next);  // try_options() reports it
  } catch (const UnsupportedOption&) {
    return best.value_or(next);
  }
  return best.value_or(next);
}

class Search {
 public:
  Search(const JobSystem& system, const TrialOptions& options)
      : system_(&system), options_(&options), locks_(options_for(system, options.has_every_lock)) {}

  Tried run() {
    add({locks_.front()});
    if (tried_.is_interrupted || system_->symptom != Symptom::none || !system_->doubt.empty()) return tried_;
    Option base = locks_.front();
    if (!has_ttl(base) && can_set_ttl(base)) base = retuned(base, system_->finite_ttl());
    add({base});
    base = with_hold_time(with_one_run_per_tick(base));
    tune(base);
    if (suffers_from_crashes(changes().own) && !base.setup->keeps_data && !base.durable) {
      base.durable = true;
      tune(base);
    }
    try_smaller_changes();
    // A lock that excludes nobody sets no recovery time for the others to match.
    if (system_->pooled) search_advised();
    compare();
    search_advised();
    return tried_;
  }

 private:
  Changes changes() const { return changes_among(*system_, tried_.findings); }

  /// A race is the lock's, whatever its settings, so another lock takes its place and is searched in turn.
  void search_advised() {
    while (options_->find_race && !tried_.is_interrupted && !changes().advised->race) {
      const Option advised = changes().advised->option;
      const std::string race = advised.may_overlap ? "" : options_->find_race(calm_scenario(advised));
      for (Findings& found : tried_.findings)
        if (found.option == advised || (!race.empty() && found.option.lock == advised.lock)) found.race = race;
    }
  }

  /// Two workers and no fault. The job fits into the TTL: one that does not is counted as an overrun.
  Scenario calm_scenario(Option option) const {
    if (!holds_by_itself(option)) option.hold_at_least = 0s;  // the key may expire while its holder only waits
    JobSystem pair = *system_;
    pair.hosts = 2;
    pair.skew = Distribution::constant(0s);  // the trials count that, at the start times that the schedule allows
    if (pair.shape != Workload::scheduled) pair.shape = Workload::jobs;
    Scenario scenario = story_of(pair, option, Incident::none, false);
    const Duration length = std::min({longest_job(pair), lease_scale(option) / 2, Duration(scaled(pair.polls, 20))});
    fill_in(scenario, pair, option, Incident::none, {.length = length});
    return scenario;
  }

  const Findings* find(Option option) const {
    for (const Findings& found : tried_.findings) {
      option.is_present = found.option.is_present;
      if (found.option == option) return &found;
    }
    return nullptr;
  }

  void add(const std::vector<Option>& wanted) {
    std::vector<Option> fresh;
    for (const Option& option : wanted)
      if (find(option) == nullptr && std::find(fresh.begin(), fresh.end(), option) == fresh.end())
        fresh.push_back(option);
    if (tried_.is_interrupted || fresh.empty()) return;
    const std::size_t before = tried_.findings.size();
    std::size_t shown = before;
    TrialOptions options = *options_;
    options.progress = [&](std::size_t done, std::size_t total) {
      shown = std::max(shown, before + fresh.size() * done / (total + 10 * fresh.size()));
      options_->progress(shown, before + std::max(fresh.size(), locks_.size()));
    };
    const Tried more = try_options(*system_, fresh, options);
    tried_.findings.insert(tried_.findings.end(), more.findings.begin(), more.findings.end());
    tried_.left_out.insert(tried_.left_out.end(), more.left_out.begin(), more.left_out.end());
    tried_.is_interrupted = more.is_interrupted;
  }

  bool suffers_from_crashes(const Findings* own) const {
    return own != nullptr && !meets_target(*system_, *own) &&
           own->caused_by(Cause::failover) > 0.3 * own->doubled.value;
  }

  /// Where the crashes of a single server are the problem, all locks get replicas, the one in use too.
  std::vector<Option> alternatives(const Findings* own) const {
    JobSystem replicated = *system_;
    if (replicated.servers == Servers::one && suffers_from_crashes(own)) replicated.servers = Servers::replica;
    std::vector<Option> others = options_for(replicated, options_->has_every_lock);
    // A lock of the same database that ends with its transaction needs no TTL, and no session of its own.
    for (const Option& option : system_->pooled ? options_for(*system_, true) : std::vector<Option>())
      if (option.setup == locks_.front().setup && !algorithm_of(option).uses("ttl") &&
          !terms_of(option).belongs_to_session)
        others.insert(others.begin(), option);
    for (Option& other : others) {
      other.is_present = false;
      other.is_elsewhere = other.setup != locks_.front().setup;
    }
    std::erase_if(others, [&](const Option& other) {
      return title_of(other) == title_of(locks_.front()) && !other.is_elsewhere;
    });
    return others;
  }

  /// Without what repeats or skips ticks even when nothing goes wrong.
  Option with_one_run_per_tick(Option option) {
    const Findings present = tried_.findings.front();
    if (system_->shape != Workload::scheduled || meets_target(*system_, present)) return option;
    option.is_present = false;
    option.waits = 0s;
    if (loses_runs(*system_, present)) option.hold_at_least = rounded_down(system_->shortest_gap() / 2);
    if (terms_of(option).setting(LibrarySetting::Means::once_per_tick) != nullptr) option.once_per_tick = true;
    add({option});
    return option;
  }

  /// A scheduled job: with the shortest minimum hold time that is enough, or the longest that helps.
  Option with_hold_time(Option option) {
    option.is_present = false;
    if (system_->shape != Workload::scheduled ||
        terms_of(option).setting(LibrarySetting::Means::once_per_tick) != nullptr)
      return option;
    for (const Duration hold : system_->is_out_of_phase()
                                   ? std::vector{rounded_down(scaled(system_->jobs, 0.9)), system_->jobs}
                                   : std::vector<Duration>{5s, 30s, 1min, 5min}) {
      const Findings* before = find(option);
      if (before == nullptr || meets_target(*system_, *before)) break;
      const double duplicates = before->doubled.value;
      Option held = option;
      held.hold_at_least =
          system_->is_out_of_phase() ? hold : std::min(hold, rounded_down(scaled(system_->shortest_gap(), 0.85)));
      if (held.hold_at_least <= std::max(option.hold_at_least, system_->takes.smallest())) continue;
      const bool must_fit = can_overrun(held) || !terms_of(held).hold_key.empty();
      // A program that waits before its release should still own the key then.
      const bool is_tight = terms_of(held).hold_key.empty() && held.ttl <= held.hold_at_least &&
                            2 * held.hold_at_least < system_->recover_within.value_or(Duration::max());
      if (must_fit && (is_tight || held.ttl < held.hold_at_least))
        held = retuned(held, (is_tight ? 2 : 1) * held.hold_at_least);
      add({held});
      const Findings* after = find(held);
      if (after != nullptr && after->doubled.value < duplicates &&
          (after->recovery <= system_->recover_within.value_or(Duration::max())))
        option = held;
    }
    return option;
  }

  /// From the TTL of `base` upwards.
  std::vector<Duration> ladder(const Option& base) const {
    Duration top = std::max({scaled(base.ttl, 10), scaled(exceeded_by(system_->takes, 1e-6), 3), Duration(5min),
                             scaled(system_->outage.value_or(0s), 4)});
    if (const auto limit = system_->recover_within) top = fitted(*system_, base, *limit, *limit, options_->effort).ttl;
    std::vector<Duration> ttls = {std::min(base.ttl, top)};
    for (const Duration ttl : round_ttls)
      if (ttl > base.ttl && ttl <= top) ttls.push_back(ttl);
    if (system_->recover_within && top > ttls.back()) ttls.push_back(top);
    return ttls;
  }

  /// Until the target is met, or what remains does not depend on the TTL.
  void climb(const Option& base, const std::vector<Duration>& ttls, int renewals) {
    double last_overruns = share_over(system_->takes, ttls.front());
    for (const Duration ttl : ttls) {
      const Option option = retuned(base, ttl, renewals);
      const double overruns = can_overrun(option) ? share_over(system_->takes, ttl + system_->polls) : 0;
      // Far from the target, the plot needs only a few points of the curve.
      const bool adds_little = system_->shape == Workload::jobs && overruns > last_overruns / 4 &&
                               overruns * system_->jobs_a_month() > 10 * system_->target();
      const bool is_hopeless = can_overrun(option) && share_over(system_->takes, ttl) > 0.1;
      if ((is_hopeless || adds_little) && ttl != ttls.back()) continue;
      last_overruns = overruns;
      add({option});
      const Findings* found = find(option);
      if (found == nullptr || meets_target(*system_, *found)) return;
      const double fixed = found->caused_by(Cause::failover);
      const bool is_flat =
          fixed > 0.9 * found->doubled.value && fixed > system_->target() && ttl > 2 * system_->downtime;
      if (is_flat && found->survives_outage && !lacks_headroom(*system_, option)) return;
      // More frequent renewal gains up to a quarter of the TTL, at no cost in recovery time.
      if (option.renew && (found->doubled.value < 2.5 * system_->target() || ttl == ttls.back()))
        add({retuned(base, ttl, frequent_renewals)});
    }
  }

  void tune(const Option& base) {
    add({base});
    if (!can_set_ttl(base) || tried_.is_interrupted) return;
    const std::vector<Duration> ttls = ladder(base);
    climb(base, ttls, 0);
    if (!is_renewed(base) && can_renew(base)) climb(base, ttls, usual_renewals);
    if (Option watched = base; std::exchange(watched.has_fixed_lease, false)) climb(watched, ttls, 0);
  }

  /// A setting that helped at the first TTL may be needless at the last.
  void try_smaller_changes() {
    const auto try_without = [this](auto setting) {
      const Changes found = changes();
      std::vector<Option> smaller;
      for (const Findings* change : {found.setting, found.renewal, found.renewal_only})
        if (change != nullptr) smaller.emplace_back(change->option).*setting = locks_.front().*setting;
      add(smaller);
    };
    try_without(&Option::durable);
    try_without(&Option::hold_at_least);
    try_without(&Option::once_per_tick);
    try_without(&Option::waits);
  }

  void compare() {
    if (tried_.is_interrupted || !terms_of(locks_.front()).remedy.empty() || changes().advised->option.may_overlap)
      return;
    const Findings* found = changes().own;
    const Option own = found != nullptr ? found->option : locks_.front();
    Duration limit = system_->recover_within.value_or(equal_recovery(system_->finite_ttl() + system_->polls));
    if (found != nullptr) limit = comparison_limit(*system_, *found);
    limit = std::min(limit, longest_comparison);

    std::vector<Option> wanted;
    // Another lock has to beat the best that the one in use can do.
    if (can_renew(own) && has_ttl(own))
      wanted = {retuned(own, own.ttl, usual_renewals), retuned(own, own.ttl, frequent_renewals)};
    // Where nothing needs to change, the plot shows what quicker recovery would cost.
    if (own.is_present && has_ttl(own) && can_set_ttl(own)) wanted.push_back(retuned(own, own.ttl / 2));
    if (!own.watch && can_watch(own)) {
      wanted.push_back(own);
      wanted.back().watch = true;
      wanted.back().is_present = false;
    }
    std::vector<Option> others = alternatives(found);
    for (Option& other : others) {
      other.hold_at_least = own.hold_at_least;
      other.durable = other.durable || (own.durable && !other.setup->keeps_data);
    }
    const Duration first_ttl = has_ttl(own) ? std::min(own.ttl, limit) : rounded_down(limit);
    const BatchEnd end = run_batch<Option>(
        others.size(), options_->jobs,
        [system = *system_, others, first_ttl, limit, effort = options_->effort](std::size_t i) {
          return fitted(system, others[i], first_ttl, limit, effort);
        },
        [&](std::size_t, Option&& option) { wanted.push_back(std::move(option)); },
        {.is_interrupted = options_->is_interrupted});
    tried_.is_interrupted = end == BatchEnd::interrupted;
    add(wanted);
  }

  const JobSystem* system_;
  const TrialOptions* options_;
  std::vector<Option> locks_;
  Tried tried_;
};

}  // namespace

Tried search(const JobSystem& system, const TrialOptions& options) { return Search(system, options).run(); }

}  // namespace lockstep::choose
