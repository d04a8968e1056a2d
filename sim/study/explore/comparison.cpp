// Whether the reference lock fails under the faults of a finding.
#include <algorithm>
#include <map>
#include <set>

#include "algorithms/registry.hpp"
#include "sim/analysis/waits.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/kernel/defect.hpp"
#include "sim/study/counterexample/edits.hpp"
#include "sim/study/explore/course.hpp"
#include "sim/study/explore/reference.hpp"
#include "sim/study/explore/symmetry.hpp"

namespace lockstep::explore {
namespace {

/// Whether the last fault strikes a client that waits while another holds the lock.
bool strikes_waiter(const Scenario& scenario) {
  const Run done = run(scenario);
  const TrueTime begin = done.fault_begins.back();
  const FaultSpec victims{.processes = scenario.faults.back().processes, .groups = scenario.faults.back().groups};
  return std::any_of(done.history.acquisitions().begin(), done.history.acquisitions().end(),
                     [&](const Acquisition& one) {
                       const auto holds = [&](const Holding& other) {
                         return other.resource == one.resource && other.begin <= begin && begin < other.end;
                       };
                       return one.started.at <= begin && begin < one.wait_ended.at &&
                              involves(victims, done.trace.name_of(one.client)) &&
                              std::any_of(done.history.beliefs().begin(), done.history.beliefs().end(), holds);
                     });
}

/// Too few pairs of faults can be tried on the reference to repeat a coincidence. So if several faults together make a
/// lease expire or a key get lost, it is enough that the reference violates these checks elsewhere in the search.
bool is_likely_limit(const Finding& finding, const Result& result) {
  using enum Mechanism;
  constexpr Mechanism of_faults[] = {
      paused_past_expiry, slowed_past_expiry, work_outlasted_lease, slow_store,     renewal_cut_off, renewal_unanswered,
      server_clock,       lost_in_restart,    delayed_write,        crashed_holder, lost_reply};
  const auto has_checks = [&finding](const Finding& other) {
    return other.blame == Blame::shared && other.size.front() <= finding.size.front() &&
           (finding.failure.checks & ~other.failure.checks).none();
  };
  return finding.size.front() > 1 &&
         std::count(std::begin(of_faults), std::end(of_faults), finding.failure.mechanism) > 0 &&
         std::any_of(result.findings.begin(), result.findings.end(), has_checks);
}

/// Another lock needs a few messages more or fewer.
Scenario lengthened(Scenario scenario, int percent = 2) {
  for (FaultSpec& fault : scenario.faults) {
    if (!is_injected(fault)) continue;
    const Duration slack = 20 * analysis::delay_of_links(fault, scenario.network);
    if (fault.kind == FaultKind::slow_link) fault.factor += 20;
    if (fault.factor > 1) fault.factor *= 1 + percent / 100.0;
    if (fault.lasts && fault.kind != FaultKind::slow_link)
      fault.lasts = Distribution::constant(fault.lasts->base() + fault.lasts->base() / 100 * percent + slack);
    if (fault.by != 0s) fault.by += fault.by / 100 * percent + (fault.by < 0s ? -slack : slack);
  }
  return scenario;
}

}  // namespace

/// The runs of the reference for one finding.
class Reference::Comparison {
 public:
  Comparison(const Reference& reference, const Finding& finding)
      : reference_(reference), finding_(finding), own_(finding.scenario), missing_(finding.failure.checks) {
    if ((missing_ & reference.options_.checks).any()) missing_ &= reference.options_.checks;
    if (finding.expectation) missing_.set();
    // A library that renews without saying so states no validity time, so its leases overlap whenever its holders do.
    const auto has = [this](Check check) { return missing_[static_cast<std::size_t>(check)]; };
    if (reference.library_ && reference.library_->has_endless_lease && has(Check::mutual_exclusion))
      missing_.reset(static_cast<std::size_t>(Check::lease_overlap));
  }

  /// What a real library may do unlike the reference without being wrong.
  enum class Variant : std::uint8_t {
    as_set,
    without_timeout,  // a late reply then blocks the acquire or leaves little of the lease
    without_token,    // besides, since the reference checks the elapsed time again after drawing one
    until_expiry,     // the holder carries on after a failed renewal while its lease is valid
  };

  /// Those that bear on this finding.
  std::vector<Variant> variants() const {
    std::vector<Variant> all = {Variant::as_set};
    if (!reference_.library_) return all;
    if (finding_.failure.mechanism == Mechanism::expired_when_granted || analysis::is_wait(finding_.failure.check))
      all.push_back(Variant::without_timeout);
    // A token that is wrong violates token_order too, which this variant cannot share.
    if (finding_.failure.mechanism == Mechanism::expired_when_granted && reference_.lock_->fencing)
      all.push_back(Variant::without_token);
    if (reference_.library_->renews_after && !own_.algorithm.extension &&
        std::any_of(own_.clients.begin(), own_.clients.end(), leaves_on_failed_renewal))
      all.push_back(Variant::until_expiry);
    return all;
  }

  Scenario with_reference(const Scenario& scenario, Variant variant) const {
    Scenario theirs = reference_.with_reference(scenario);
    for (ClientSpec& client : theirs.clients) {
      if (variant != Variant::until_expiry || !leaves_on_failed_renewal(client)) continue;
      client.on_failed_renewal = OnNews::ignore;
      client.on_expiry = OnExpiry::abort;
    }
    if (variant == Variant::as_set || variant == Variant::until_expiry) return theirs;
    theirs.algorithm.node_timeout = scenario.duration;
    // Redlock prescribes a check of the time that the acquire took. The recipe for one node has none.
    if (reference_.options_.against || find_algorithm(theirs.algorithm.name)->majority) return theirs;
    theirs.algorithm.check_elapsed = false;
    if (variant == Variant::without_timeout) return theirs;
    theirs.algorithm.fencing = false;
    for (StoreSpec& store : theirs.stores) store.checks_fencing_token = false;
    return theirs;
  }

  bool is_shared() {
    const std::vector<Variant> all = variants();
    return std::any_of(all.begin(), all.end(), [this](Variant variant) { return is_shared_by(variant); });
  }

  /// Whether these findings of the reference have the same checks.
  bool is_among(const std::vector<Finding>& theirs, bool needs_same_mechanism = true) {
    for (const Finding& one : theirs)
      if (!needs_same_mechanism || one.failure.mechanism == finding_.failure.mechanism) note(one);
    return missing_.none();
  }

 private:
  static bool leaves_on_failed_renewal(const ClientSpec& client) { return client.on_failed_renewal == OnNews::act; }

  bool is_shared_by(Variant variant) {
    if (reproduces(with_reference(own_, variant))) return true;
    drop_needless_faults();
    const Run failing = run(own_);
    std::vector<std::size_t> triggered;
    for (std::size_t i = 0; i < own_.faults.size(); ++i)
      if (own_.faults[i].when && failing.fault_begins[i] != TrueTime::max()) triggered.push_back(i);
    std::stable_sort(triggered.begin(), triggered.end(), [&failing](std::size_t a, std::size_t b) {
      return failing.fault_begins[a] < failing.fault_begins[b];
    });
    begins_ = failing.fault_begins;
    triggered.resize(std::min(triggered.size(), faults_max));
    points_max_ = triggered.size() <= 1 ? 24 : triggered.size() == 2 ? 9 : 4;
    if (place(with_reference(own_, variant), triggered)) return true;
    if (std::any_of(own_.faults.begin(), own_.faults.end(), is_injected)) return false;
    return is_among(reference_.races());
  }

  void drop_needless_faults() {
    for (std::size_t i = own_.faults.size(); i-- > 0;) {
      if (!is_injected(own_.faults[i])) continue;
      Scenario without = own_;
      shrinking::remove_faults(without, i, 1);
      if (reproduce(finding_, without, reference_.options_)) own_ = std::move(without);
    }
  }

  void note(const Finding& theirs) {
    if (theirs.only_blocks) return;
    if (finding_.expectation || theirs.expectation) {
      if (finding_.name() == theirs.name()) missing_.reset();
      return;
    }
    if (is_protocol_error(finding_.failure.mechanism) && !is_protocol_error(theirs.failure.mechanism)) return;
    const CheckSet& checks = theirs.failure.checks;
    const bool is_fenced = std::any_of(own_.stores.begin(), own_.stores.end(),
                                       [](const StoreSpec& store) { return store.checks_fencing_token; });
    // Unless the store is fenced, what two holders do to the data depends on their programs, not on the lock.
    const bool harms_data =
        corrupts_data(checks) || (!is_fenced && checks[static_cast<std::size_t>(Check::mutual_exclusion)]);
    for (const std::size_t i : check_numbers()) {
      const auto check = static_cast<Check>(i);
      if (checks[i] || (harms_data && is_about_data(check)) ||
          (analysis::is_wait(check) && analysis::is_wait(theirs.failure.check)))
        missing_.reset(i);
    }
  }

  std::optional<Run> judge(const Scenario& scenario) {
    try {
      RunOptions options{.events_max = 2'000'000};
      if (reference_.has_idle_tail_) options.observers = stop_when_finished(scenario);
      Run done = run(scenario, options);
      for (const Finding& theirs : findings_in(scenario, done, reference_.options_)) note(theirs);
      return done;
    } catch (const RunError&) {
      return std::nullopt;  // shows nothing
    }
  }

  /// Moving a rival may move the holder too, so it is aimed a second time.
  bool reproduces(const Scenario& scenario, int aims = 2) {
    const std::optional<Run> done = judge(scenario);
    if (done && missing_.any() && aims > 0) {
      int again = aims - 1;
      for (const Scenario& variant : reference_.retiming_->rivals_for(scenario, *done, TrueTime()))
        if (reproduces(variant, std::exchange(again, 0))) break;
    }
    return missing_.none();
  }

  static Scenario without(Scenario scenario, std::span<const std::size_t> faults) {
    for (const std::size_t i : faults) scenario.faults[i].probability = 0;
    return scenario;
  }

  /// When the reference's clients are as far as the lock's were when this fault began: counted from the step of their
  /// programs before it, and back from the one after it.
  std::vector<TrueTime> same_moments(std::size_t fault, const Run& mine, const Run& theirs) const {
    using Step = std::pair<ProcessId, FactKind>;
    const auto steps_of = [](const Run& one) {
      std::map<Step, std::vector<TrueTime>> steps;
      for (const Fact& fact : one.trace.facts())
        if (fact.kind == FactKind::acquire_started || fact.kind == FactKind::granted ||
            fact.kind == FactKind::release_started || fact.kind == FactKind::released)
          steps[{fact.process, fact.kind}].push_back(fact.at);
      return steps;
    };
    const TrueTime begin = begins_[fault];
    const bool has_client = std::any_of(own_.clients.begin(), own_.clients.end(), [&](const ClientSpec& client) {
      return involves(own_.faults[fault], client.name);
    });
    std::map<std::pair<ProcessId, bool>, std::pair<Duration, TrueTime>> nearest;  // by client and side
    auto other = steps_of(theirs);
    for (const auto& [step, times] : steps_of(mine)) {
      if (has_client && !involves(own_.faults[fault], mine.trace.name_of(step.first))) continue;
      for (std::size_t i = 0; i < std::min(times.size(), other[step].size()); ++i) {
        const std::pair candidate(std::chrono::abs(begin - times[i]), other[step][i] + (begin - times[i]));
        auto& known =
            nearest.try_emplace({has_client ? step.first : ProcessId(), times[i] < begin}, candidate).first->second;
        known = std::min(known, candidate);
      }
    }
    std::vector<TrueTime> moments = {begin};
    for (const auto& [side, found] : nearest) moments.push_back(found.second);
    return moments;
  }

  /// Tries the first of `faults` at the reference's own program points near the same moment, and then the others.
  bool place(const Scenario& scenario, std::span<const std::size_t> faults) {
    if (faults.empty()) return reproduces(scenario) || reproduces(lengthened(scenario));
    const std::size_t index = faults.front();
    const FaultSpec& fault = own_.faults[index];
    const Run theirs = run(without(scenario, faults));
    const std::vector<TrueTime> moments = same_moments(index, run(without(own_, faults)), theirs);
    const Duration reach = 40 * analysis::delay_of_links(fault, own_.network) + 1ms;
    const bool halts = fault.kind == FaultKind::stop || fault.kind == FaultKind::suspend;
    std::vector<std::pair<Duration, Point>> near;
    std::set<TrueTime> instants;
    for (const Point& point : points_of(theirs, TrueTime(), true)) {
      Duration distance = Duration::max();
      for (const TrueTime moment : moments) distance = std::min(distance, std::chrono::abs(point.at - moment));
      const bool is_victims =
          point.trigger && involves({.processes = fault.processes}, theirs.trace.name_of(point.process()));
      if (distance <= reach && (instants.insert(point.at).second || (halts && is_victims)))
        near.emplace_back(distance, point);
    }
    std::stable_sort(near.begin(), near.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
    near.resize(std::min(near.size(), points_max_));

    Target target{.fault = fault};
    target.fault.when.reset();
    target.fault.after = {};
    Scenario placed = scenario;
    placed.faults[index] = target.fault;
    placed.faults[index].at = Distribution::constant(begins_[index].since_zero());
    std::vector<FaultSpec> candidates = {placed.faults[index]};
    for (const auto& [distance, point] : near) candidates.push_back(Placement{&target, point, {}}.fault(theirs.trace));
    for (const FaultSpec& candidate : candidates) {
      placed.faults[index] = candidate;
      if (place(placed, faults.subspan(1))) return true;
    }
    for (std::size_t i = 0; faults.size() == 1 && i < std::min(candidates.size(), points_max_ / 3); ++i) {
      placed.faults[index] = candidates[i];
      if (ends_critically(lengthened(placed), index)) return true;
    }
    return false;
  }

  /// Some failures need the fault to end at the right moment, which is a slightly other one for the reference.
  bool ends_critically(Scenario scenario, std::size_t index) {
    FaultSpec& fault = scenario.faults[index];
    if (!is_injected(fault) || fault.kind == FaultKind::slow_link) return false;
    const std::optional<Run> probe = judge(scenario);
    if (!probe || probe->fault_begins[index] == TrueTime::max()) return false;
    const TrueTime begin = probe->fault_begins[index];
    const Duration longest = fault.by > 0s ? fault.by : fault.lasts ? fault.lasts->base() : 0s;
    for (const TrueTime end : critical_times(*probe, begin)) {
      if (end - begin >= longest || missing_.none()) break;
      if (end - begin < longest - longest / 20) continue;
      if (fault.by > 0s)
        fault.by = end - begin;
      else
        fault.lasts = Distribution::constant(end - begin);
      judge(scenario);
    }
    return missing_.none();
  }

  const Reference& reference_;
  const Finding& finding_;
  Scenario own_;
  CheckSet missing_;  // that the reference has not violated yet
  std::vector<TrueTime> begins_;
  std::size_t points_max_ = 0;
};

const std::vector<Finding>& Reference::races() const {
  std::call_once(has_races_, [this] {
    const Options options{.max_faults = 0,
                          .checks = options_.checks,
                          .horizon = base_.duration,
                          .finishes = false,
                          .expectations = options_.expectations,
                          .only_expectations = options_.only_expectations,
                          .timing = options_.timing,
                          .compares = false};
    races_ = search(with_reference(base_), options).findings;
  });
  return races_;
}

bool Reference::fails_too(const Finding& finding) const {
  if (!lock_ || finding.only_blocks) return false;
  if (is_itself_ && !(is_jittered_ && finding.failure.mechanism == Mechanism::livelock)) return true;
  if (!finding.is_violation && !finding.expectation) return blocks_;
  const DefectsThrow defects_throw;
  try {
    return Comparison(*this, finding).is_shared();
  } catch (const std::exception&) {
    return false;  // nothing shows that the reference fails too
  }
}

bool Reference::stays_own_when_longer(const Finding& finding) const {
  bool has_failed = false;
  for (const int percent : {5, 10, 25}) {
    Finding longer = finding;
    longer.scenario = lengthened(finding.scenario, percent);
    if (longer.scenario == finding.scenario || !reproduce(finding, longer.scenario, options_)) continue;
    if (fails_too(longer)) return false;
    has_failed = true;
  }
  return has_failed;
}

/// With so many faults of the same kinds, as long or shorter, at any point of any client or server.
bool Reference::fails_elsewhere(const Finding& finding, std::size_t faults, bool tries_shorter) const {
  constexpr std::uint64_t runs_max = 4000;
  Options options{.menu = {},
                  .max_faults = faults,
                  .checks = options_.checks,
                  .horizon = base_.duration,
                  .finishes = false,
                  .expectations = options_.expectations,
                  .only_expectations = options_.only_expectations,
                  .timing = {.starts = options_.timing.starts, .has_races = false},
                  .compares = false};
  for (const FaultSpec& fault : lengthened(finding.scenario).faults) {
    std::optional<MenuItem> item = is_injected(fault) ? item_up_to(fault, finding.scenario.network) : std::nullopt;
    if (!item) continue;
    item->targets = {strikes_target(fault, {.targets = {"clients"}}, base_) ? "clients" : "servers"};
    options.menu.push_back(std::move(*item));
  }
  if (!tries_shorter) options.reductions.grid = base_.duration;
  Scenario timed = finding.scenario;
  std::erase_if(timed.faults, is_injected);
  timed.duration = base_.duration;
  Comparison comparison(*this, finding);
  bool is_found = false;
  std::uint64_t runs = 0;
  options.should_stop = [&] { return is_found || runs > runs_max; };
  options.progress = [&](const Result& so_far) {
    runs = so_far.runs();
    is_found = comparison.is_among(so_far.findings, faults >= options.menu.size());
  };
  for (const Comparison::Variant variant : comparison.variants()) {
    // Elsewhere that one outlasts its lease while it waits for a store, which would excuse a missing loss signal.
    if (variant == Comparison::Variant::until_expiry) continue;
    const auto search_in = [&](const Scenario& scenario) {
      runs = 0;
      if (!is_found) search(comparison.with_reference(scenario, variant), options);
    };
    search_in(base_);
    if (!timing_changes(timed, base_).empty()) search_in(timed);
  }
  return is_found;
}

/// It does not if the reference fails like it with fewer faults, or with as many at other points. There are two ways in
/// which a mistake only widens a limit: the reference needs a shorter fault that ends at the right moment, or it
/// survives the fault while it waits for the lock.
bool Reference::stands(const Finding& finding) const {
  const auto faults = static_cast<std::size_t>(
      std::count_if(finding.scenario.faults.begin(), finding.scenario.faults.end(), is_injected));
  const DefectsThrow defects_throw;
  try {
    if (faults == 0) return true;
    if (faults > 1 && fails_elsewhere(finding, faults - 1, true)) return false;
    const bool is_robust = stays_own_when_longer(finding);
    if (is_robust && faults == 1 && strikes_waiter(finding.scenario)) return true;
    return !fails_elsewhere(finding, faults, false) && (is_robust || !fails_elsewhere(finding, faults, true));
  } catch (const std::exception&) {
    return true;
  }
}

void Reference::confirm(Result& result) const {
  if (!lock_ || is_itself_) return;
  result.sort();
  for (auto one = result.findings.begin(); one != result.findings.end(); ++one) {
    const auto covers = [&one](const Finding& other) {
      return other.blame == Blame::confirmed && other.failure.mechanism == one->failure.mechanism &&
             other.expectation == one->expectation && (one->failure.checks & ~other.failure.checks).none();
    };
    if (one->blame != Blame::suspected || one->only_blocks) continue;
    if (std::any_of(result.findings.begin(), one, covers) || stands(*one))
      one->blame = is_likely_limit(*one, result) ? Blame::presumed : Blame::confirmed;
    else
      one->blame = Blame::shared;
  }
}

}  // namespace lockstep::explore
