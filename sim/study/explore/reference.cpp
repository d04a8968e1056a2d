#include "sim/study/explore/reference.hpp"

#include <algorithm>
#include <set>

#include "algorithms/registry.hpp"
#include "algorithms/user/user_locks.hpp"
#include "sim/analysis/waits.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/kernel/defect.hpp"
#include "sim/service/list/services.hpp"
#include "sim/story/format/reader.hpp"
#include "sim/story/format/suggestion.hpp"
#include "sim/story/format/user_lock.hpp"
#include "sim/story/format/write.hpp"
#include "sim/study/counterexample/edits.hpp"
#include "sim/study/explore/course.hpp"
#include "sim/study/explore/symmetry.hpp"

namespace lockstep::explore {
namespace {

LockOptions defaults_of(const Algorithm& algorithm) {
  LockOptions options = algorithm.defaults;
  options.name = algorithm.name;
  return options;
}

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
void add_guarantees(const Scenario& base, LockOptions& reference) {
  const Algorithm& to = *find_algorithm(reference.name);
  const Duration ttl = std::min<Duration>(reference.ttl, 1h);
  if (base.clients.empty() || base.jobs) return;
  Scenario probe = base;
  probe.faults.clear();
  probe.duration = 2 * ttl + 1s;
  probe.arrivals.clear();
  for (ClientSpec& client : probe.clients) client.starts = Distribution::constant(probe.duration);
  probe.clients.front().starts = {};
  probe.clients.front().does = {{.kind = StepKind::acquire, .name = "probe"},
                                {.kind = StepKind::work, .duration = Distribution::constant(probe.duration)}};
  const Run done = run(probe);
  if (done.history.beliefs().empty()) return;
  const Acquisition& hold = done.history.acquisitions()[done.history.beliefs().front().acquisition];
  if (hold.fencing && to.uses("fencing")) reference.fencing = true;
  for (const Fact& fact : done.trace.facts())
    if (fact.kind == FactKind::extended && to.uses("extension") && !reference.extension &&
        fact.at - hold.granted.at >= 1ms)
      reference.extension = {std::chrono::floor<std::chrono::milliseconds>(fact.at - hold.granted.at)};
}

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

std::vector<LockOptions> usual_references(const LockOptions& lock) {
  const Algorithm& own = *find_algorithm(lock.name);
  std::vector<LockOptions> found;
  if (own.others_max != nullptr || own.is_latch || own.grants_once || own.is_election) return found;
  for (const Algorithm& other : algorithms())
    if (other.is_usual && other.service == own.service && other.majority == own.majority &&
        (own.uses("ttl") || own.blocks == nullptr))
      found.push_back(defaults_of(other));
  return found;
}

/// The runs of the reference for one finding.
class Reference::Comparison {
 public:
  Comparison(const Reference& reference, const Finding& finding)
      : reference_(reference), finding_(finding), own_(finding.scenario), missing_(finding.failure.checks) {
    if ((missing_ & reference.options_.checks).any()) missing_ &= reference.options_.checks;
    if (finding.expectation) missing_.set();
  }

  bool is_shared() {
    if (reproduces(reference_.with_reference(own_))) return true;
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
    if (place(reference_.with_reference(own_), triggered)) return true;
    if (std::any_of(own_.faults.begin(), own_.faults.end(), is_injected)) return false;
    return is_among(reference_.races());
  }

  /// Whether these findings of the reference have the same checks.
  bool is_among(const std::vector<Finding>& theirs, bool needs_same_mechanism = true) {
    for (const Finding& one : theirs)
      if (!needs_same_mechanism || one.failure.mechanism == finding_.failure.mechanism) note(one);
    return missing_.none();
  }

 private:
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

Reference::Reference(const Scenario& base, const Options& options) : options_(options), base_(base) {
  if (!options.compares) return;
  const auto has_other_lock = [&base](const ClientSpec& client) {
    return base.algorithm_of(client).name != base.algorithm.name;
  };
  if (options.against)
    adopt(*options.against);
  else if (std::none_of(base.clients.begin(), base.clients.end(), has_other_lock))
    for (const LockOptions& lock : usual_references(base.algorithm))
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
    add_guarantees(base_, *lock_ = with_settings_of(base_.algorithm, lock));
    Scenario theirs = with_reference(base_);
    const Run plain = run(theirs);
    blocks_ = analysis::find_blocking_lock(theirs).has_value();
    if (!blocks_ || options_.against || analysis::find_blocking_lock(base_)) {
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
  search(with_reference(base_), options);
  runs = 0;
  if (!is_found && !timing_changes(timed, base_).empty()) search(with_reference(timed), options);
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
      return other.is_confirmed && other.failure.mechanism == one->failure.mechanism &&
             other.expectation == one->expectation && (one->failure.checks & ~other.failure.checks).none();
    };
    if (one->is_shared || one->only_blocks || one->is_confirmed) continue;
    one->is_confirmed = std::any_of(result.findings.begin(), one, covers) || stands(*one);
    one->is_shared = !one->is_confirmed;
  }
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
