#include "lab/analysis/progress.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "algorithms/registry.hpp"
#include "lab/analysis/programs.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "lab/scenario/format/workload.hpp"
#include "sim/check/progress.hpp"
#include "sim/check/words.hpp"

namespace lockstep::analysis {
namespace {

constexpr std::size_t patient_clients_max = 8;
constexpr Duration probe_max = 4h;
/// A run is lengthened for a holder's long work only while it has fewer events than this.
constexpr std::uint64_t cheap_events = 20'000;

/// Lets the clients that `ended` has refused for good retry for ever.
void make_refused_patient(Scenario& scenario, const Run& ended) {
  std::set<std::string_view> impatient;
  std::set<ProcessId> refused;
  for (const Acquisition& one : ended.history.acquisitions())
    if (one.refused) refused.insert(one.client);
  for (const Acquisition* one : unserved_attempts(scenario, ended))
    if (refused.contains(one->client) && impatient.size() < patient_clients_max)
      impatient.insert(ended.trace.name_of(one->client));
  for (ClientSpec& client : scenario.clients)
    if (impatient.contains(client.name)) make_patient(client, LockOptions(scenario.algorithm_of(client)));
}

class ProgressProbe {
 public:
  explicit ProgressProbe(Scenario scenario) : scenario_(std::move(scenario)) {
    scenario_.faults.clear();
    scenario_.choices.clear();
    scenario_.expect = {};
    bound_ = scenario_.bounds.stuck_lock = std::min(scenario_.bounds.stuck_lock, Bounds().stuck_lock);
    for (const ClientSpec& client : scenario_.clients) {
      const LockOptions& lock = scenario_.algorithm_of(client);
      const Duration ttl = lock.ttl == LockOptions::no_ttl ? 0s : std::min<Duration>(lock.ttl, 1h);
      retry_ = std::max(retry_, std::min<Duration>(lock.settled_retry_delay().quantile(0.999), 1h));
      expiry_ = std::max(expiry_, 2 * ttl + lock.lock_delay + retry_);
      grants_once_ |= find_algorithm(lock.name)->grants_once;
    }
  }

  std::optional<NoProgress> find() {
    run_ = run(scenario_);
    if (grants_once_) return no_grant();
    events_max_ = 2'000'000 + 20 * run_.counters.events;
    const Duration first_length = scenario_.duration;
    for (bool is_first = true; is_first ? is_open() : needs_longer_run(); is_first = false) {
      if (!lengthen(is_first ? first_length + bound_ + 20s : 2 * scenario_.duration)) break;
    }
    if (std::optional<NoProgress> found = stuck_lock()) return found;
    if (std::optional<NoProgress> found = no_grant()) return found;
    if (const Acquisition* hung = hanging_release(run_, bound_))
      return unchecked(fmt::format("{}'s release of {} at {} never returns", run_.trace.name_of(hung->client),
                                   quoted(run_.trace, hung->resource), words_of(hung->release_started.at)));
    if (std::optional<NoProgress> found = excluded_client()) return found;
    return kept_by_program();
  }

 private:
  bool is_open() const {
    return !unserved_attempts(scenario_, run_).empty() || hanging_release(run_, 0s) != nullptr || !unended(0s).empty();
  }

  /// A key may yet expire, a holder may yet release, or a client has given up only now.
  bool needs_longer_run() const {
    if (scenario_.duration >= probe_max) return false;
    const std::vector<StuckLock> stuck = unended(bound_);
    if (!stuck.empty()) return run_.trace.end() - stuck.front().begin <= expiry_;
    const std::span<const Holding> holds = run_.history.beliefs();
    const auto is_kept = [this](const Holding& hold) { return is_kept_for_ever(hold); };
    return hanging_release(run_, bound_) == nullptr && run_.counters.events < cheap_events && is_open() &&
           std::none_of(holds.begin(), holds.end(), is_kept);
  }

  /// False: the longer run exceeds a limit, and the last one stands.
  bool lengthen(Duration length) {
    Scenario longer = scenario_;
    longer.duration = length;
    make_refused_patient(longer, run_);
    try {
      run_ = run(longer, {.events_max = events_max_});
    } catch (const TooMuchWork&) {
      return false;
    }
    has_patient_clients_ |= longer.clients != scenario_.clients;
    scenario_ = std::move(longer);
    return true;
  }

  /// Stretches without a holder that no grant ends. Workers may be refused a job that is done.
  std::vector<StuckLock> unended(Duration bound) const {
    std::vector<StuckLock> stuck = stuck_locks(run_.history, bound);
    std::erase_if(stuck, [this](const StuckLock& one) {
      return one.was_granted ||
             (scenario_.jobs && std::none_of(run_.violations.begin(), run_.violations.end(), [&](const Violation& job) {
                return job.check == Check::never_ran && job.resource == one.lock && job.at >= one.begin - 1s;
              }));
    });
    return stuck;
  }

  bool is_kept_for_ever(const Holding& hold) const {
    return run_.history.acquisitions()[hold.acquisition].why_ended == BeliefEnd::still_inside &&
           planned_hold(scenario_, run_.trace.name_of(hold.client), run_.trace.name_of(hold.resource)) ==
               Duration::max();
  }

  NoProgress proof(const std::string& what, Failure failure, bool is_violation) const {
    return {.what = fmt::format("without any fault, {}{}", what,
                                has_patient_clients_ ? ", even with unlimited retries" : ""),
            .scenario = scenario_,
            .failure = std::move(failure),
            .is_violation = is_violation,
            .has_grant = !run_.history.beliefs().empty()};
  }

  NoProgress unchecked(const std::string& what) const {
    return proof(
        what,
        {Check::stuck_lock, Mechanism::unknown, CheckSet().set(static_cast<std::size_t>(Check::stuck_lock)), 0, what},
        false);
  }

  std::optional<NoProgress> stuck_lock() const {
    const std::vector<StuckLock> stuck = unended(bound_);
    if (stuck.empty()) return std::nullopt;
    const StuckLock& first = stuck.front();
    const auto violation = std::find_if(run_.violations.begin(), run_.violations.end(), [&first](const Violation& one) {
      return one.check == Check::stuck_lock && one.resource == first.lock && one.at == first.begin;
    });
    const auto index = static_cast<std::size_t>(violation - run_.violations.begin());
    const std::span<const Holding> holds = run_.history.beliefs();
    const bool was_held =
        std::any_of(holds.begin(), holds.end(), [&](const Holding& one) { return one.resource == first.lock; });
    const std::string lock = quoted(run_.trace, first.lock);
    return proof(was_held ? fmt::format("{} cannot acquire {} although it has no holder from {} on",
                                        names_of(run_.trace, first.clients), lock, words_of(first.begin))
                          : "no client acquires " + lock,
                 with_cause(run_, failures_in(run_, {&index, 1}).front()), true);
  }

  std::optional<NoProgress> no_grant() const {
    if (run_.history.acquisitions().empty() || !run_.history.beliefs().empty()) return std::nullopt;
    return unchecked("no client acquires " + quoted(run_.trace, run_.history.acquisitions().front().resource));
  }

  /// The stretches of this wait in which the lock had no holder for at least half a second.
  std::vector<TimeSpan> free_during(const Acquisition& wait) const {
    std::vector<TimeSpan> gaps;
    TrueTime free_from = wait.started.at;
    for (const Holding& hold : run_.history.beliefs()) {
      if (hold.resource != wait.resource) continue;
      const Acquisition& holder = run_.history.acquisitions()[hold.acquisition];
      if (holder.counts_from - free_from >= 500ms) gaps.push_back({free_from, holder.counts_from});
      free_from = std::max({free_from, hold.end, holder.released ? holder.released.at : hold.end});
    }
    return gaps;
  }

  /// Others keep getting the lock, and one client does not, although it asks while the lock is free, or waits to be
  /// told.
  std::optional<NoProgress> excluded_client() const {
    constexpr std::size_t chances = 3;
    const std::vector<const Acquisition*> unserved = unserved_attempts(scenario_, run_);
    for (const Acquisition* wait : std::span(unserved).first(std::min(unserved.size(), patient_clients_max))) {
      if (wait->wait_ended.at - wait->started.at <= bound_ + 2 * retry_) break;
      std::vector<TrueTime> requests;
      for (const Fact& fact : run_.trace.facts().subspan(wait->started.fact))
        if (fact.kind == FactKind::message_sent && fact.process == wait->client && fact.resource == wait->resource)
          requests.push_back(fact.at);
      std::size_t missed = 0;
      for (const TimeSpan& gap : free_during(*wait)) {
        const auto next = std::lower_bound(requests.begin(), requests.end(), gap.begin);
        missed +=
            (next == requests.end() ? run_.trace.end() - gap.begin > 2 * retry_ : *next + 250ms < gap.end) ? 1 : 0;
      }
      if (missed >= chances)
        return unchecked(
            fmt::format("{} never gets {}, although it was free {} times while other clients got it in between",
                        run_.trace.name_of(wait->client), quoted(run_.trace, wait->resource), missed));
    }
    return std::nullopt;
  }

  std::optional<NoProgress> kept_by_program() const {
    if (scenario_.bounds.starvation == Duration::max()) return std::nullopt;
    for (const Acquisition* waiter : unserved_attempts(scenario_, run_)) {
      const std::string_view name = run_.trace.name_of(waiter->client);
      const auto has_to_finish = [name](const ClientSpec& one) {
        return one.name == name && has_step(one.does, StepKind::release);
      };
      if (waiter->refused || has_patient_clients_ ||
          std::none_of(scenario_.clients.begin(), scenario_.clients.end(), has_to_finish))
        continue;
      for (const Holding& hold : run_.history.beliefs()) {
        if (hold.resource != waiter->resource || !is_kept_for_ever(hold)) continue;
        NoProgress found = unchecked(fmt::format("{} waits for ever for {}, which {} never releases", name,
                                                 quoted(run_.trace, hold.resource), run_.trace.name_of(hold.client)));
        found.is_programs_fault = true;
        return found;
      }
    }
    return std::nullopt;
  }

  Scenario scenario_;
  Run run_;  // of scenario_
  Duration bound_{0}, expiry_{0}, retry_{0};
  std::uint64_t events_max_ = 0;
  bool has_patient_clients_ = false, grants_once_ = false;
};

/// In a crowd, how many get their turn depends on chance.
std::size_t needed_of(std::size_t reference) {
  constexpr std::size_t few = 4;
  return reference <= few ? reference : std::max(few, reference / 2);
}

}  // namespace

std::vector<const Acquisition*> unserved_attempts(const Scenario& scenario, const Run& run) {
  std::map<std::pair<ProcessId, Resource>, const Acquisition*> last;
  const bool is_any_lock = draws_locks(scenario);  // a client that draws its locks does not come back to one
  for (const Acquisition& one : run.history.acquisitions()) {
    // The end of the run always interrupts some of those that keep arriving: see load_caveats.hpp.
    const ArrivalsSpec* arrivals = arrivals_of(scenario, run.trace, one.client);
    if (arrivals != nullptr && is_steady(*arrivals, scenario) && (arrivals->is_endless || !one.refused)) continue;
    if (run.trace.facts()[one.started.fact].kind == FactKind::acquire_started)
      last[{one.client, is_any_lock ? Resource() : one.resource}] = &one;
  }
  const std::string worker = std::string(job_workers) + '-';
  std::vector<const Acquisition*> unserved;
  for (const auto& [key, one] : last)
    if (!one->granted && !one->crashed && !(scenario.jobs && run.trace.name_of(one->client).starts_with(worker)))
      unserved.push_back(one);
  std::stable_sort(unserved.begin(), unserved.end(), [](const Acquisition* a, const Acquisition* b) {
    return a->wait_ended.at - a->started.at > b->wait_ended.at - b->started.at;
  });
  return unserved;
}

const Acquisition* hanging_release(const Run& run, Duration bound) {
  for (const Acquisition& one : run.history.acquisitions())
    if (one.release_started && !one.released && !one.crashed && run.trace.end() - one.release_started.at > bound)
      return &one;
  return nullptr;
}

std::optional<std::string> client_that_hides_stuck_lock(const Scenario& scenario, const Run& run, Duration duration) {
  Scenario patient = scenario;
  patient.duration = duration;
  make_refused_patient(patient, run);
  if (patient.clients == scenario.clients || find_algorithm(scenario.algorithm.name)->grants_once) return std::nullopt;
  const Run again = lockstep::run(patient, {.seed = run.seed, .events_max = 2'000'000, .defers_digest = true});
  for (const Violation& one : again.violations)
    if (one.check == Check::stuck_lock && !one.clients.empty())
      return std::string(again.trace.name_of(one.clients.front()));
  return std::nullopt;
}

std::optional<NoProgress> find_no_progress(const Scenario& scenario) { return ProgressProbe(scenario).find(); }

std::optional<NoProgress> find_blocking_lock(const Scenario& scenario) {
  std::optional<NoProgress> found = find_no_progress(scenario);
  if (found && found->is_programs_fault) found.reset();
  return found;
}

Activity activity_of(const Run& run) {
  Activity activity;
  std::set<ProcessId> clients;
  std::set<Resource> locks;
  for (const Acquisition& one : run.history.acquisitions()) {
    if (one.cancelled) clients.insert(one.client);  // no lock could have served it
    if (!one.granted) continue;
    clients.insert(one.client);
    locks.insert(one.resource);
    if (one.abandoned || !run.history.lapses(one).empty()) ++activity.lapses;
  }
  for (const Fact& fact : run.trace.facts()) activity.writes += fact.kind == FactKind::store_written ? 1 : 0;
  activity.clients = clients.size();
  activity.locks = locks.size();
  return activity;
}

std::string missing_activity(const Activity& found, const Activity& reference) {
  if (found.clients == 0 && reference.clients > 0) return "no client acquires the lock";
  if (found.clients < needed_of(reference.clients))
    return fmt::format("only {} of {} clients acquire the lock", found.clients, reference.clients);
  if (found.locks < needed_of(reference.locks))
    return fmt::format("only {} of {} locks are acquired", found.locks, reference.locks);
  return found.writes == 0 && reference.writes > 0 ? "no write reaches the store" : "";
}

}  // namespace lockstep::analysis
