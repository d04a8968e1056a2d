#include "extras/choose/trials.hpp"

#include <algorithm>
#include <cmath>
#include <memory>

#include "extras/choose/timetable.hpp"
#include "sim/services/list/services.hpp"
#include "lab/scenario/run.hpp"
#include "lab/scenario/batch.hpp"
#include "extras/choose/hot_key.hpp"
#include "extras/choose/quantities.hpp"
#include "extras/choose/step_downs.hpp"
#include "extras/choose/trial.hpp"

namespace lockstep::choose {
namespace {

constexpr std::uint64_t first_round = 8, block = 16;
constexpr std::size_t doubled = 0, harmed = 1, harmed_when_fenced = 2;

Cause cause_of(Incident incident) {
  switch (incident) {
    case Incident::long_pause:
    case Incident::late_start: return Cause::pause;
    case Incident::server_crash: return Cause::failover;
    case Incident::partition: return Cause::partition;
    case Incident::clock_skew: return Cause::skew;
    case Incident::waiting: return Cause::waiting;
    default: return Cause::overrun;
  }
}

std::vector<Incident> incidents_of(const JobSystem& system, const Option& option) {
  std::vector<Incident> incidents = {Incident::none};
  if (system.pauses != never_happens) incidents.push_back(Incident::long_pause);
  if (system.crashes != never_happens) incidents.push_back(Incident::server_crash);
  if (system.partitions != never_happens) incidents.push_back(Incident::partition);
  if (system.shape == Workload::scheduled && !records_ticks(option) && system.hosts > 1) {
    if (option.waits > 0s && !system.is_out_of_phase()) incidents.push_back(Incident::waiting);
    if (option.waits == endless_wait && !system.is_out_of_phase()) return incidents;  // every tick is repeated anyway
    incidents.push_back(Incident::clock_skew);
    if (system.pauses != never_happens && !system.is_out_of_phase()) incidents.push_back(Incident::late_start);
  }
  return incidents;
}

/// The trials of one option and one kind of incident.
struct Tally {
  Incident incident{};
  std::vector<TrialResult> results;
  std::uint64_t runs = 0, events = 0;
  double exposure = 0;

  static double part(const TrialResult& result, std::size_t what) {
    return what == doubled || (what == harmed ? result.is_harmed : result.is_harmed_when_fenced) ? result.duplicates : 0;
  }
  double mean(std::size_t what) const {
    double sum = 0;
    for (const TrialResult& result : results) sum += part(result, what);
    return sum / static_cast<double>(results.size());
  }
  /// Half of the 95 % interval; without a hit, the rule of three.
  double error(std::size_t what) const {
    const double n = static_cast<double>(results.size()), average = mean(what);
    if (what != doubled && repeats_a_tick(incident) && average == 0) return 0;
    if (average == 0) return std::min(1.0, 3 / n) * (mean(doubled) > 0 ? mean(doubled) : exposure);
    if (n < 2) return average;
    double squares = 0;
    for (const TrialResult& result : results) squares += (part(result, what) - average) * (part(result, what) - average);
    const double student = 1.96 + 3 / (n - 1);
    return student * std::sqrt(squares / (n - 1) / n);
  }
};

/// All that is known of one option.
struct Record {
  std::optional<Findings> timings;  ///< all but the duplicates
  std::vector<Tally> tallies;
  bool has_failed = false;

  bool has_estimate() const {
    return !has_failed && timings &&
           std::none_of(tallies.begin(), tallies.end(), [](const Tally& tally) { return tally.results.empty(); });
  }
  /// A hot key serves no more jobs than its throughput.
  double jobs(const JobSystem& system) const {
    if (system.shape == Workload::scheduled && !system.is_out_of_phase()) return system.jobs_a_month() - timings->skipped;
    return std::min(runs_a_month(system, timings->option), timings->load ? timings->load->throughput * ratio(a_month, 1s) : HUGE_VAL);
  }
};

Findings timings_of(const JobSystem& system, const Option& option, std::uint64_t effort) {
  Findings found{.option = option};
  const std::uint64_t crashes = std::min<std::uint64_t>(effort, 16);
  // Hours of heartbeats between servers cost much, and change nothing.
  Option alone = option;
  if (lease_scale(option) > 1h && option.setup->servers == Servers::replica) alone.setup = &service_named(algorithm_of(option).service).setups.front();
  found.blocked = found.recovery = Trial(system, alone, Incident::worker_crash).recovery_time(crashes);
  if (found.blocked && !algorithm_of(option).uses("ttl")) found.recovery = Trial(system, option, Incident::host_failure).recovery_time(crashes);
  const std::vector<Duration> waits = Trial(system, option, Incident::none).latencies(std::min<std::uint64_t>(effort, 300));
  if (!waits.empty()) {
    found.wait_p50 = waits[waits.size() / 2];
    found.wait_p99 = waits[waits.size() * 99 / 100];
  }
  found.skipped = skipped_a_month(system, option);
  if (Option unheld = option; found.skipped > 0 && std::exchange(unheld.hold_at_least, 0s) >= system.shortest_gap())
    found.skipped_by_hold = std::max(0.0, found.skipped - skipped_a_month(system, unheld));
  if (system.shape == Workload::hot_key) found.load = load_of(system, option, effort);
  if (system.shape == Workload::leader && system.outage) found.survives_outage = survives_outage(system, option, *system.outage);
  return found;
}

/// All incidents together, for a month.
Monthly monthly(const JobSystem& system, const Record& record, std::size_t what) {
  double value = 0, below = 0, above = 0;
  for (const Tally& tally : record.tallies) {
    const double mean = tally.mean(what), error = tally.error(what);
    value += mean;
    below += std::min(mean, error) * std::min(mean, error);
    above += error * error;
  }
  const double most = system.shape == Workload::leader ? HUGE_VAL : 1;
  const auto in_a_month = [&](double share) { return std::clamp(share, 0.0, most) * record.jobs(system); };
  return {in_a_month(value), in_a_month(value - std::sqrt(below)), in_a_month(value + std::sqrt(above))};
}

Findings findings_of(const JobSystem& system, const Record& record) {
  Findings found = *record.timings;
  found.doubled = monthly(system, record, doubled);
  found.harmed = monthly(system, record, harmed);
  if (found.option.can_fence) found.fenced = monthly(system, record, harmed_when_fenced);
  double all = 0, most = 0;
  for (const Tally& tally : record.tallies) all += tally.mean(doubled);
  for (const Tally& tally : record.tallies) {
    found.runs += tally.runs;
    const double mean = tally.mean(doubled);
    if (mean == 0) continue;
    double& of_its_kind = repeats_a_tick(tally.incident) ? found.repeated : found.overlapping;
    of_its_kind = std::min(found.doubled.value, of_its_kind + mean * record.jobs(system));
    found.by_cause[static_cast<std::size_t>(cause_of(tally.incident))] += found.doubled.value * mean / all;
    for (const TrialResult& result : tally.results) {
      if (result.duplicates == 0) continue;
      if (cause_of(tally.incident) == Cause::pause) found.shortest_pause = std::min(found.shortest_pause, result.threshold);
      if (tally.incident == Incident::server_crash) found.latest_crash = std::max(found.latest_crash, result.threshold);
      if (auto& example = found.example_by_cause.at(static_cast<std::size_t>(cause_of(tally.incident))); !example)
        example = result.example;
      if (mean > most) found.example = result.example;
      most = std::max(most, mean);
    }
  }
  std::copy_n(found.by_cause.begin(), std::size(found.by_incident), found.by_incident);
  return found;
}

/// How many trials the tally should have after the next round. Cost is counted in events, so every machine gives one answer.
std::uint64_t trials_wanted(const JobSystem& system, const Record& record, const Tally& tally, std::uint64_t effort) {
  const std::uint64_t have = tally.results.size(), most = std::max(std::min<std::uint64_t>(effort, 32), effort / 8);
  if (have == 0) return std::min(first_round, most);
  const double scale = static_cast<double>(effort) / static_cast<double>(TrialOptions().effort);
  if (static_cast<double>(tally.events) > 600'000 * std::max(scale, 0.2)) return have;
  const double matters = std::max(monthly(system, record, doubled).value, system.target() / 2) / record.jobs(system);
  const bool is_uncertain = tally.error(doubled) > 0.07 * matters / std::sqrt(std::max(scale, 1.0));
  return have < 32 || is_uncertain ? std::min(2 * have, most) : have;
}

struct Task {
  std::size_t option;
  std::optional<std::size_t> tally;  ///< nothing: the timings
  Incident incident{};
  std::uint64_t first = 0, count = 0;
};

/// Returns its part of the option's record.
Record run_task(const JobSystem& system, const Option& option, const Task& task, std::uint64_t effort) {
  try {
    if (!task.tally) return {.timings = timings_of(system, option, effort)};
    Trial trial(system, option, task.incident);
    std::vector<TrialResult> results;
    for (std::uint64_t i = task.first; i < task.first + task.count; ++i) results.push_back(trial.measure(i));
    return {.tallies = {{task.incident, std::move(results), trial.runs(), trial.events(), trial.exposure()}}};
  } catch (const TooMuchWork&) {
    if (option.is_present) throw;
  } catch (const UnsupportedOption&) {
    if (option.is_present) throw;
  }
  return {.has_failed = true};
}

void add_part(Record& record, const Task& task, Record&& part) {
  record.has_failed = record.has_failed || part.has_failed;
  if (part.timings) record.timings = std::move(part.timings);
  for (const Tally& more : part.tallies) {
    Tally& tally = record.tallies[*task.tally];
    tally.results.insert(tally.results.end(), more.results.begin(), more.results.end());
    tally.runs += more.runs;
    tally.events += more.events;
    tally.exposure = more.exposure;
  }
}

std::vector<Task> next_round(const JobSystem& system, const std::vector<Record>& records, std::uint64_t effort) {
  std::vector<Task> tasks;
  for (std::size_t o = 0; o < records.size(); ++o) {
    const Record& record = records[o];
    if (record.has_failed) continue;
    if (!record.timings) tasks.push_back({o, std::nullopt});
    for (std::size_t t = 0; t < record.tallies.size(); ++t) {
      const Tally& tally = record.tallies[t];
      const std::uint64_t until = trials_wanted(system, record, tally, effort);
      for (std::uint64_t first = tally.results.size(); first < until; first += block)
        tasks.push_back({o, t, tally.incident, first, std::min(block, until - first)});
    }
  }
  return tasks;
}

}  // namespace

Tried try_options(const JobSystem& system, const std::vector<Option>& candidates, const TrialOptions& options) {
  std::vector<Record> records(candidates.size());
  for (std::size_t o = 0; o < candidates.size(); ++o)
    for (const Incident incident : incidents_of(system, candidates[o])) records[o].tallies.push_back({incident});

  Tried tried;
  const std::uint64_t effort = std::max<std::uint64_t>(options.effort, 1);
  for (std::size_t done = 0; !tried.is_interrupted && (done == 0 || options.has_time());) {
    const std::vector<Task> tasks = next_round(system, records, effort);
    if (tasks.empty()) break;
    // The threads may outlive an interrupted command, so they get copies.
    const BatchEnd end = run_batch<Record>(
        tasks.size(), options.jobs,
        [system, candidates, tasks, effort](std::size_t i) { return run_task(system, candidates[tasks[i].option], tasks[i], effort); },
        [&](std::size_t i, Record&& part) { add_part(records[tasks[i].option], tasks[i], std::move(part)); },
        {.progress = [&](std::size_t now) { options.progress(done + now, done + tasks.size()); },
         .is_interrupted = options.is_interrupted});
    tried.is_interrupted = end == BatchEnd::interrupted || options.is_interrupted();
    done += tasks.size();
  }
  for (std::size_t o = 0; o < records.size(); ++o) {
    if (records[o].has_estimate()) tried.findings.push_back(findings_of(system, records[o]));
    if (records[o].has_failed) tried.left_out.push_back(candidates[o].lock + " with a TTL of " + setting_words(candidates[o].ttl));
  }
  return tried;
}

std::optional<std::vector<Findings>> try_all(const JobSystem& system, const TrialOptions& options) {
  Tried tried = try_options(system, options_for(system, options.has_every_lock), options);
  if (tried.is_interrupted) return std::nullopt;
  return std::move(tried.findings);
}

Scenario story_of_job(const JobSystem& system, const Option& option, Example example, bool fenced) {
  return Trial(system, option, example.incident).scenario_of(example, fenced);
}

}  // namespace lockstep::choose
