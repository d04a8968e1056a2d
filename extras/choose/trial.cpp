#include "extras/choose/trial.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "extras/choose/out_of_phase.hpp"
#include "extras/choose/quantities.hpp"
#include "extras/choose/timetable.hpp"
#include "lab/scenario/run.hpp"
#include "lab/sweep/engine/seeds.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/kernel/math.hpp"

namespace lockstep::choose {
namespace {

constexpr double rarest_a_month = 1e-4;  ///< incidents that are rarer are not tried
constexpr double six_decades = 13.815510557964274;
constexpr std::uint64_t attempts_max = 16;
constexpr std::uint64_t events_per_run = 5'000'000;
constexpr std::uint64_t events_per_measurement = 200'000;
constexpr std::uint64_t placed_pauses = 4;
constexpr int pause_quantiles = 200;

enum class Axis : std::uint8_t { length, moment, poll, holder, rival, tail, dither, second, tick };

/// A Kronecker sequence: the steps are the fractions of the golden ratio and of square roots of primes.
double draw_on(Axis axis, std::uint64_t number) {
  constexpr std::array steps = {0.6180339887498949, 0.4142135623730951, 0.7320508075688772,
                                0.6457513110645907, 0.3166247903554,    0.7958315233127191,
                                0.5677643628300215, 0.3588989435406740, 0.3851648071345040};
  const double x = 0.5 + static_cast<double>(number + 1) * steps.at(static_cast<std::size_t>(axis));
  return x - std::floor(x);
}

/// Of a Poisson count with this mean.
double at_least_one(double mean) { return mean < 1e-6 ? mean : 1 - math::exp(-std::min(mean, 50.0)); }

/// How many pauses beside the longest a job must have to outlast its TTL, even if all have the greatest length.
/// Such a coincidence is too rare to wait for, so a trial is conditioned on it.
std::uint64_t further_pauses(const JobSystem& system, const Option& option, Duration work) {
  if (!can_overrun(option) || work >= option.ttl) return 0;
  const Duration longest = exceeded_by(system.pause, 0) + 1ns;
  return std::min(static_cast<std::uint64_t>(scaled(option.ttl - work, 0.99) / longest), placed_pauses);
}

}  // namespace

bool repeats_a_tick(Incident incident) {
  return incident == Incident::late_start || incident == Incident::clock_skew || incident == Incident::waiting;
}

/// What a run has shown so far.
struct Trial::Seen {
  bool overlapped = false;
  bool repeated = false;
  bool is_duplicate = false;
  bool is_harmed = false;
  bool rival_was_first = false;
  bool holder_is_done = false;
  std::int64_t rivals_done = 0;
  std::vector<ProcessId> holders;
  TrueTime asked;
  std::optional<TrueTime> granted;
  std::optional<TrueTime> taken_over;
  /// After so many a holder only waits out the minimum hold time, which is no work; 0: it releases at once.
  int writes_per_job = 0;
  std::map<ProcessId, int> writes;

  /// False: the fact is not about the lock.
  bool note(const Fact& fact, const Trace& trace) {
    if (writes_per_job > 0 && fact.kind == FactKind::store_written && fact.operation != store::op::raise_fence &&
        ++writes[fact.peer] % writes_per_job == 0) {
      std::erase(holders, fact.peer);
      holder_is_done = holder_is_done || trace.name_of(fact.peer) == worker_name;
      return true;
    }
    const bool leaves = fact.kind == FactKind::release_started || fact.kind == FactKind::lease_abandoned ||
                        fact.kind == FactKind::refused;
    if (!leaves && fact.kind != FactKind::granted && fact.kind != FactKind::acquire_started) return false;
    if (trace.name_of(fact.resource) != lock_name) return false;
    const std::string_view who = trace.name_of(fact.process);
    if (fact.kind == FactKind::granted) {
      note_grant(fact, who);
    } else if (leaves) {
      std::erase(holders, fact.process);
      holder_is_done = holder_is_done || who == worker_name;
      if (who.starts_with(other_name)) ++rivals_done;
    } else if (who == worker_name) {
      asked = fact.at;
    }
    return true;
  }

  void note_grant(const Fact& fact, std::string_view who) {
    overlapped = overlapped || !holders.empty();
    repeated = repeated || (granted && who != next_tick_name);
    rival_was_first = rival_was_first || (!granted && who != worker_name);
    holders.push_back(fact.process);
    (who == worker_name ? granted : taken_over) = fact.at;
  }
};

double trials_a_month(const JobSystem& system) { return system.shape == Workload::leader ? 1 : system.jobs_a_month(); }

double runs_a_month(const JobSystem& system, const Option& option) {
  if (system.shape != Workload::scheduled) return trials_a_month(system);
  if (!system.is_out_of_phase()) return system.jobs_a_month() - skipped_a_month(system, option);
  constexpr int quantiles = 200;
  double periods = 0;  // from one run to the next
  for (int i = 0; i < quantiles; ++i) {
    const Duration length = system.takes.quantile((i + 0.5) / quantiles);
    const Duration held = std::max(can_overrun(option) ? std::min(length, option.ttl) : length, option.hold_at_least);
    const double share = ratio(held, system.jobs), hosts = static_cast<double>(system.hosts);
    periods += std::max((1 + ratio(length, system.jobs)) / hosts, share + 1 / (hosts + 1));
  }
  return system.jobs_a_month() * quantiles / periods;
}

Trial::Trial(const JobSystem& system, const Option& option, Incident incident)
    : system_(&system), option_(&option), incident_(incident), plain_(story_of(system, option, incident, false)) {
  if (incident == Incident::long_pause)
    for (int i = 0; i < pause_quantiles; ++i)
      pauses_.push_back(std::max<Duration>(system.pause.quantile((i + 0.5) / pause_quantiles), 1ns));
  if (system.shape == Workload::scheduled && !system.is_out_of_phase() && !kills_holder(incident) &&
      !repeats_a_tick(incident) && (!system.gaps.empty() || option.waits > 0s)) {
    for (const FirstRun& first : first_runs(system, option)) ticks_.emplace_back(first.to_next_tick, first.tick);
    std::sort(ticks_.begin(), ticks_.end());
  }
  shortest_gap_ = system.shortest_gap();
  severity_max_ = six_decades / 2;
  if (incident == Incident::late_start) {
    severity_max_ = six_decades;
  } else if (incident != Incident::server_crash) {
    const Duration mean = system.takes.expected();
    while (severity_max_ < 32 && chance_of(mean, severity_max_) * trials_a_month(system) > rarest_a_month)
      ++severity_max_;
  }
  weigh_bands();
}

/// Roughly how likely a job of this length is to run twice. It steers the sampling, and cannot bias the estimate.
double Trial::danger_of(Duration length) const {
  if (system_->shape == Workload::leader) return 1;
  if (incident_ == Incident::clock_skew) return share_over(system_->skew, std::max(length, option_->hold_at_least));
  if (incident_ == Incident::late_start)
    return late_share(std::max<Duration>(std::max(length, option_->hold_at_least) - system_->skew.quantile(0.5), 0s));
  if (incident_ != Incident::long_pause || !can_overrun(*option_)) return ratio(length, 1s);
  const Duration displaced =
      system_->shape == Workload::scheduled ? std::max(option_->ttl, shortest_gap_) : option_->ttl + system_->polls / 2;
  if (length > displaced + system_->polls) return 0;
  return at_least_one(ratio(length, system_->pauses) * share_over(system_->pause, displaced - length));
}

void Trial::weigh_bands() {
  constexpr double widest = 1.0 / 32;
  constexpr double narrowest = 1e-9;
  double danger = 0;
  for (double from = 0; from < 1 - narrowest;) {
    const double width = std::min({widest, std::max(from, 1e-4), (1 - from) / 2});
    bands_.push_back({from, width, width * danger_of(exceeded_by(system_->takes, 1 - from - width / 2))});
    danger += bands_.back().chance;
    from += width;
  }
  // A part of the trials is drawn evenly, in case the rough estimate is wrong.
  for (Band& band : bands_) band.chance = danger > 0 ? 0.85 * band.chance / danger + 0.15 * band.width : band.width;
}

Duration Trial::size_at(double severity) const {
  const double share = math::exp(-severity);
  const Duration comes_back = system_->shape == Workload::scheduled
                                  ? std::max(system_->jobs, ticks_.empty() ? 0s : ticks_.back().first)
                                  : system_->polls;
  // Beyond this, a longer incident changes nothing.
  const Duration enough = scaled(lease_scale(*option_), 4) + scaled(comes_back, 2) + 2min;
  const Duration same_tick = scaled(shortest_gap_, 0.95);
  switch (incident_) {
    case Incident::none:
      return std::min(exceeded_by(system_->takes, share), enough);
    case Incident::waiting:  // the shorter the job, the worse
      return std::min(exceeded_by(system_->takes, 1 - share),
                      option_->waits == endless_wait ? enough : scaled(option_->waits, 3) + 1s);
    case Incident::long_pause:
      return std::min(exceeded_by(system_->pause, share), enough);
    case Incident::partition:
      return std::min(exceeded_by(system_->partition, share), enough);
    case Incident::clock_skew:
      return std::min(exceeded_by(system_->skew, share), same_tick);
    case Incident::late_start:
      return scaled(std::min(exceeded_by(system_->pause, 1e-10), same_tick),
                    math::exp(std::min(0.0, severity - severity_max_)));
    default:
      return 0s;
  }
}

/// The share of time in which a process is paused and stays so for at least `lateness`.
double Trial::late_share(Duration lateness) const {
  double share = share_over(system_->pause, lateness);
  double excess = 0;
  for (int i = 0; i < 40 && share > 0; ++i) {
    excess += 0.25 * share * ratio(exceeded_by(system_->pause, 0.875 * share) - lateness, 1s);
    share *= 0.75;
  }
  return excess / (ratio(system_->pauses, 1s) + ratio(system_->pause.expected(), 1s));
}

/// That some host is paused at its tick for long enough to repeat the run. The simulated rival stands for all rivals.
/// The host with the fastest clock must also lose its lead, and then wait out the run of the second.
double Trial::chance_of_late_host(const TrialNumbers& numbers, Duration threshold) const {
  const auto rivals = static_cast<double>(system_->hosts - 1);
  const Duration run = can_overrun(*option_) ? std::min(numbers.length, option_->ttl) : numbers.length;
  const Duration fastest = std::max({run, option_->hold_at_least, threshold}) + scaled(numbers.skew, 1 / rivals);
  return at_least_one(rivals * late_share(threshold) + late_share(fastest));
}

/// That a job of this length meets an incident at least this severe.
double Trial::chance_of(Duration length, double severity) const {
  const auto meets = [&](Duration interval, double factor) {
    return system_->shape == Workload::leader ? ratio(a_month, interval) * factor
                                              : at_least_one(ratio(length, interval) * factor);
  };
  const double share = math::exp(-severity);
  switch (incident_) {
    case Incident::long_pause:
      return meets(system_->pauses, share);
    case Incident::partition:
      return meets(system_->partitions, share);
    case Incident::server_crash:
      return meets(system_->crashes, std::max(independent_nodes(option_->setup->servers), 1));
    default:
      return share;
  }
}

double Trial::exposure() const {
  const Duration mean = system_->takes.expected();
  if (incident_ == Incident::server_crash) return chance_of(mean, 0);
  // A lock that is not renewed does not notice a partition.
  if (incident_ != Incident::long_pause && (incident_ != Incident::partition || can_overrun(*option_))) return 0;
  if (option_->ttl == LockOptions::no_ttl) return 0;
  const Distribution& sizes = incident_ == Incident::partition ? system_->partition : system_->pause;
  const double share = share_over(
      sizes, std::min(lease_scale(*option_) / 2, lease_scale(*option_) - renewal_period(*option_).value_or(0s)));
  return share > 0 ? chance_of(mean, -math::log(share)) : 0;
}

Trial::Drawn Trial::draw(const Example& example) const {
  const std::uint64_t i = example.number;
  Drawn drawn{.numbers = {.moment = draw_on(Axis::moment, i),
                          .poll_phase = draw_on(Axis::poll, i),
                          .holder_phase = draw_on(Axis::holder, i),
                          .rival_phase = draw_on(Axis::rival, i)}};
  TrialNumbers& numbers = drawn.numbers;
  if (!ticks_.empty())
    std::tie(numbers.to_next_tick, numbers.tick) =
        ticks_[static_cast<std::size_t>(draw_on(Axis::tick, i) * static_cast<double>(ticks_.size()))];
  if (incident_ == Incident::none || incident_ == Incident::waiting) {
    numbers.length = size_at(example.severity);
    return drawn;
  }
  double place = draw_on(Axis::length, i);
  auto band = bands_.begin();
  for (; band + 1 != bands_.end() && place >= band->chance; ++band) place -= band->chance;
  numbers.length = exceeded_by(system_->takes, 1 - band->from - band->width * std::min(1.0, place / band->chance));
  numbers.size = size_at(example.severity);
  drawn.weight = band->width / band->chance;
  if (incident_ == Incident::long_pause)
    for (std::uint64_t k = further_pauses(*system_, *option_, numbers.length); k > 0; --k)
      drawn.weight *= at_least_one(ratio(numbers.length, system_->pauses));
  if (incident_ == Incident::late_start)
    numbers.skew = std::min(system_->skew.quantile(draw_on(Axis::tail, i)), scaled(shortest_gap_, 0.95));
  if (incident_ == Incident::server_crash && system_->shape != Workload::leader) {
    // Replication loses a grant only in its first instants: a third of the moments are log-uniform.
    const double u = 3 * numbers.moment;
    numbers.moment = u < 1 ? math::exp(-six_decades * u) : std::max((u - 1) / 2, 1e-6);
    drawn.weight *= 3 / (2 + 1 / (six_decades * numbers.moment));
  }
  // Recovery takes longest with a fresh lease.
  if (kills_holder(incident_) && i % 4 != 3) numbers.moment = numbers.holder_phase = 0;
  return drawn;
}

void Trial::fill(Scenario& scenario, const Example& example) const {
  const Duration work = fill_in(scenario, *system_, *option_, incident_, draw(example).numbers);
  scenario.seed = replication_seed(1 + example.attempt, example.number);
  if (incident_ == Incident::long_pause) add_shorter_pauses(scenario, example, work);
}

/// The next few in size are placed one by one, so that they cannot overlap; the rest is a recurring fault.
void Trial::add_shorter_pauses(Scenario& scenario, const Example& example, Duration work) const {
  const auto uniform = [&](std::uint64_t k) {
    return static_cast<double>(replication_seed(100 + k, example.number) >> 11) * 0x1p-53;
  };
  FaultSpec pause = scenario.faults.back();
  const Duration longest = pause.lasts->base();
  std::vector<std::pair<Duration, Duration>> placed = {{pause.after.base(), longest}};
  double share = math::exp(-example.severity);
  const std::uint64_t certain = further_pauses(*system_, *option_, work);
  for (std::uint64_t k = 0; k < placed_pauses; ++k) {
    // The shares of a job's pauses are a Poisson process on [0, 1].
    const double range = k < certain ? at_least_one(ratio(work, system_->pauses)) : 1;
    share -= math::log(1 - range * (k == 0 ? draw_on(Axis::second, example.number) : uniform(2 * k))) *
             ratio(system_->pauses, work + 1ns);
    if (share >= 1) break;
    placed.emplace_back(scaled(work, uniform(2 * k + 1)),
                        std::clamp<Duration>(exceeded_by(system_->pause, share), 1ns, longest));
  }
  std::sort(placed.begin(), placed.end());
  scenario.faults.resize(1);
  Duration paused{0};
  for (const auto& [work_done, length] : placed) {
    pause.name = "pause-" + std::to_string(scenario.faults.size());
    pause.after = Distribution::constant(work_done + paused);
    pause.lasts = Distribution::constant(length);
    scenario.faults.push_back(pause);
    paused += length;
  }
  scenario.duration = std::min(scenario.duration + paused, limits::duration);

  const double shorter = std::max(1 - share, 1e-9);
  const auto count = std::max<std::ptrdiff_t>(1, std::lround(shorter * pause_quantiles));
  FaultSpec& background = scenario.faults.front();
  background.every = Distribution::exponential(std::min(scaled(system_->pauses, 1 / shorter), limits::duration));
  background.lasts = Distribution::empirical({pauses_.begin(), pauses_.begin() + count});
}

Scenario Trial::scenario_of(const Example& example, bool fenced) const {
  if (system_->is_out_of_phase() && incident_ == Incident::clock_skew)
    return scenario_out_of_phase(*system_, *option_, example.number);
  Scenario scenario = story_of(*system_, *option_, incident_, fenced);
  fill(scenario, example);
  // Waiting for a dead holder's lease, or for long jobs, is no failure. Consul keeps a session for twice its TTL.
  scenario.bounds.stuck_lock += scaled(lease_scale(*option_), 2) + algorithm_of(*option_).defaults.lock_delay +
                                option_->hold_at_least + system_->polls;
  scenario.bounds.stuck_lock = std::min(scenario.bounds.stuck_lock, limits::duration);
  if (scenario.bounds.starvation != Duration::max())
    scenario.bounds.starvation = scenario.bounds.stuck_lock + scenario.duration;
  return scenario;
}

Trial::Seen Trial::observe(const Scenario& scenario, Until until) {
  Seen seen;
  if (option_->hold_at_least > 0s && !holds_by_itself(*option_))
    seen.writes_per_job = system_->writes == Writes::throughout ? writes_throughout : 1;
  const std::int64_t awaited = repeats_a_tick(incident_) ? rivals_in(*system_, incident_) : 0;
  const auto observer = [&](const RunProgress& progress) {
    if (progress.fact == nullptr || !seen.note(*progress.fact, progress.trace)) return WatchWord::go_on;
    seen.is_duplicate = awaited > 0 ? seen.repeated : seen.overlapped;
    const bool is_over = awaited > 0 ? seen.rivals_done >= awaited : seen.holder_is_done && seen.holders.empty();
    if (until == Until::end && is_over) return WatchWord::stop_here;
    const bool is_known =
        until == Until::grant ? seen.granted.has_value() : until == Until::duplicate && seen.is_duplicate;
    return is_over || is_known || seen.rival_was_first ? WatchWord::give_up : WatchWord::go_on;
  };
  const Run done = run(scenario, {.observers = {observer}, .events_max = events_per_run});
  ++runs_;
  events_ += done.counters.events;
  seen.is_harmed = harm_of(done.violations) == Harm::data;
  return seen;
}

/// The incident is aimed at the worker: a seed with which a rival acquires first shows nothing, and is replaced.
Trial::Seen Trial::probe(Scenario& scenario, Example& example, Until until) {
  for (example.attempt = 0;; ++example.attempt) {
    fill(scenario, example);
    Seen seen = observe(scenario, until);
    if ((seen.granted && !seen.rival_was_first) || example.attempt == attempts_max) return seen;
  }
}

bool Trial::fails_without_incident(const Example& example) {
  if (incident_ == Incident::clock_skew && option_->waits > 0s) {
    Scenario together = plain_;
    TrialNumbers numbers = draw(example).numbers;
    numbers.size = least_skew;
    fill_in(together, *system_, *option_, incident_, numbers);
    return observe(together, Until::duplicate).is_duplicate;
  }
  if (incident_ == Incident::none || incident_ == Incident::clock_skew || incident_ == Incident::waiting) return false;
  const bool may_overrun =
      option_->may_overlap || (can_overrun(*option_) && draw(example).numbers.length >= option_->ttl / 2);
  if (incident_ != Incident::late_start && !may_overrun && !system_->pooled) return false;
  Scenario fault_free = plain_;
  fill(fault_free, example);
  fault_free.faults.clear();
  return observe(fault_free, Until::duplicate).is_duplicate;
}

/// Leaves `example` at the mildest incident that was seen to cause a duplicate, and returns the estimated threshold.
double Trial::bisect(Example& example) {
  // At a step of a sample all trials have the same threshold, so their errors do not average out.
  const Distribution& sizes = incident_ == Incident::partition ? system_->partition : system_->pause;
  const bool is_coarse = incident_ == Incident::long_pause || incident_ == Incident::partition;
  const double precision = is_coarse && sizes.values() == nullptr ? 0.15 : 0.01;
  double harmless = 0;
  const auto causes_duplicate = [&](double severity) {
    Example milder = example;
    milder.severity = severity;
    if (!probe(plain_, milder, Until::duplicate).is_duplicate) return false;
    example = milder;
    return true;
  };
  while (example.severity - harmless > precision) {
    const double middle = (harmless + example.severity) / 2;
    if (!causes_duplicate(middle)) harmless = middle;
  }
  return harmless == 0 && causes_duplicate(0) ? 0 : (harmless + example.severity) / 2;
}

/// The example's longest pause may need the shorter ones around it, and then says nothing of what one pause does.
void Trial::shorten_single_pause(const Example& example) {
  Scenario alone = plain_;
  alone.faults.erase(alone.faults.begin(), alone.faults.end() - 1);
  alone.seed = replication_seed(1 + example.attempt, example.number);
  TrialNumbers numbers = draw(example).numbers;
  const auto causes_duplicate = [&](Duration size) {
    numbers.size = size;
    fill_in(alone, *system_, *option_, incident_, numbers);
    return observe(alone, Until::duplicate).is_duplicate;
  };
  // A sample has gaps, so the example's pause may be far longer than it needs to be.
  Duration harmless{0};
  Duration fatal = std::min({scaled(numbers.size, 1.3), scaled(single_pause_, 0.99), exceeded_by(system_->pause, 0)});
  if (!causes_duplicate(fatal)) return;
  while (fatal - harmless > std::max<Duration>(fatal / 128, 1ms)) {
    const Duration middle = (harmless + fatal) / 2;
    (causes_duplicate(middle) ? fatal : harmless) = middle;
  }
  single_pause_ = fatal;
}

TrialResult Trial::measure(std::uint64_t number) {
  if (system_->is_out_of_phase() && incident_ == Incident::clock_skew) {
    const Run done = run(scenario_out_of_phase(*system_, *option_, number), {.events_max = events_per_run});
    ++runs_;
    events_ += done.counters.events;
    return {.duplicates = early_runs_a_month(*system_, done) / runs_a_month(*system_, *option_),
            .example = {.incident = incident_, .number = number}};
  }
  // The dither keeps the rounding errors of the bisections from all pointing the same way.
  Example example{.incident = incident_, .number = number, .severity = severity_max_ + draw_on(Axis::dither, number)};
  if (!probe(plain_, example, Until::duplicate).is_duplicate || fails_without_incident(example)) return {};
  const bool is_crash = incident_ == Incident::server_crash;
  const double severity = is_crash ? 0 : bisect(example);
  const Drawn drawn = draw(example);
  const double chance = incident_ == Incident::late_start ? chance_of_late_host(drawn.numbers, size_at(severity))
                                                          : chance_of(drawn.numbers.length, severity);
  TrialResult result{.duplicates = drawn.weight * chance,
                     .threshold = is_crash ? scaled(drawn.numbers.length, drawn.numbers.moment) : drawn.numbers.size,
                     .example = example};
  // A tick's second run can overlap the first only if that outlasts its lock.
  if (repeats_a_tick(incident_) && !(can_overrun(*option_) && drawn.numbers.length > option_->ttl)) return result;
  if (incident_ == Incident::long_pause) {
    shorten_single_pause(example);
    result.threshold = single_pause_;
  }

  // Harm is judged with a typical one of the incidents beyond the threshold.
  if (incident_ == Incident::late_start) {
    const double share = late_share(size_at(example.severity)) * (1 - draw_on(Axis::second, number));
    while (example.severity < severity_max_ && late_share(size_at(example.severity)) > share) example.severity += 0.25;
  } else {
    example.severity -= math::log(1 - draw_on(Axis::tail, number));
  }
  const Seen typical = probe(plain_, example, Until::end);
  if (typical.is_duplicate) result.example = example;
  result.is_harmed = typical.is_harmed;
  if (result.is_harmed && option_->can_fence) {
    if (!fenced_) fenced_ = story_of(*system_, *option_, incident_, true);
    result.is_harmed_when_fenced = probe(*fenced_, example, Until::end).is_harmed;
  }
  return result;
}

std::optional<Duration> Trial::recovery_time(std::uint64_t samples) {
  Duration longest{0};
  for (std::uint64_t i = 0; i < samples && events_ < events_per_measurement; ++i) {
    Example example{.incident = incident_, .number = i};
    const Seen seen = probe(plain_, example, Until::duplicate);
    if (!seen.granted) throw UnsupportedOption("the lock is never granted with this TTL");
    if (seen.holder_is_done) continue;
    if (!seen.taken_over) return std::nullopt;
    longest = std::max(longest, *seen.taken_over - *seen.granted - plain_.faults.back().after.base());
  }
  return incident_ == Incident::worker_crash && is_orphaned_by_acquire() ? std::nullopt : std::optional(longest);
}

/// A lock that takes several commands to acquire may be left without a TTL by a crash between them.
bool Trial::is_orphaned_by_acquire() {
  Scenario scenario = plain_;
  fill(scenario, {.incident = incident_});
  FaultSpec& crash = scenario.faults.back();
  crash.when.value().fact = FactKind::acquire_started;
  for (const Duration after : std::to_array<Duration>({50us, 700us, 1400us})) {
    crash.after = Distribution::constant(after);
    if (const Seen seen = observe(scenario, Until::duplicate); !seen.taken_over && !seen.holder_is_done) return true;
  }
  return false;
}

std::vector<Duration> Trial::latencies(std::uint64_t samples) {
  std::vector<Duration> waits;
  fill_in(plain_, *system_, *option_, incident_, {.length = 1s});
  for (std::uint64_t i = 0; i < samples && events_ < events_per_measurement; ++i) {
    plain_.seed = replication_seed(1, i);
    if (const Seen seen = observe(plain_, Until::grant); seen.granted) waits.push_back(*seen.granted - seen.asked);
  }
  std::sort(waits.begin(), waits.end());
  return waits;
}

}  // namespace lockstep::choose
