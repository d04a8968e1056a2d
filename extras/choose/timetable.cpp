#include "extras/choose/timetable.hpp"

#include <algorithm>

#include "extras/choose/quantities.hpp"
#include "lab/sweep/engine/seeds.hpp"

namespace lockstep::choose {

// Times are seconds in a double: years of ticks would overflow a Duration.
std::vector<FirstRun> first_runs(const JobSystem& system, const Option& option) {
  constexpr double round_trip = 0.0007, timer_jitter = 0.002;
  std::uint64_t draws = 0;
  const auto uniform = [&draws] { return (static_cast<double>(replication_seed(7, ++draws) >> 12) + 0.5) * 0x1p-52; };
  const std::int64_t hosts = std::min<std::int64_t>(system.hosts, 20);
  const double spacing =
      ratio(system.skew.quantile(0.5), 1s) / static_cast<double>(std::max<std::int64_t>(hosts - 1, 1));
  const Duration longest = option.may_overlap ? 0s : can_overrun(option) ? option.ttl : Duration::max();
  const double waits = ratio(option.waits, 1s),
               handover = ratio(retry_delay_of(option), 1s) / static_cast<double>(hosts + 1);
  const bool is_recorded = records_ticks(option);
  std::vector<FirstRun> runs;
  double free_from = 0;  // since the tick
  for (std::size_t tick = 0; tick < timetable_ticks; ++tick) {
    const double gap = ratio(system.gap_after(tick), 1s);
    for (std::int64_t host = 0; host < hosts; ++host) {
      // A host that is a period late takes the place of a punctual one.
      const double asks =
          std::min(spacing * static_cast<double>(host), gap / 2) + std::min(timer_jitter, gap / 100) * uniform();
      const bool is_first = runs.empty() || runs.back().tick != tick;
      if (asks + waits < free_from || (!is_first && (is_recorded || waits == 0))) continue;
      const double begins = asks >= free_from ? asks : std::min(free_from + handover, asks + waits);
      free_from = begins + round_trip +
                  ratio(std::min(std::max(system.takes.quantile(uniform()), option.hold_at_least), longest), 1s);
      if (is_first) runs.push_back({tick, scaled(1s, std::max(0.0, gap - (begins - asks)))});
    }
    free_from -= gap;
  }
  return runs;
}

Duration backlog_per_tick(const JobSystem& system, const Option& option) {
  if (system.is_out_of_phase() || option.waits <= system.jobs) return 0s;
  const Duration held = std::max(system.takes.expected(), option.hold_at_least);
  return std::max<Duration>((can_overrun(option) ? std::min(held, option.ttl) : held) - system.jobs, 0s);
}

double skipped_a_month(const JobSystem& system, const Option& option) {
  if (system.shape != Workload::scheduled) return 0;
  // The queue may take longer to fill than the timetable lasts.
  if (const Duration backlog = backlog_per_tick(system, option);
      backlog > 0s && option.waits != endless_wait && (records_ticks(option) || system.hosts == 1))
    return system.jobs_a_month() * ratio(backlog, system.jobs + backlog);
  if (!system.is_out_of_phase())
    return system.jobs_a_month() * (1 - static_cast<double>(first_runs(system, option).size()) / timetable_ticks);
  const Duration cycle = system.jobs + system.takes.expected();
  return option.hold_at_least <= cycle ? 0 : ratio(a_month, cycle) - ratio(a_month, option.hold_at_least);
}

}  // namespace lockstep::choose
