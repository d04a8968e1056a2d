#include "extras/choose/out_of_phase.hpp"

#include "extras/choose/quantities.hpp"
#include "extras/choose/trial_scenario.hpp"
#include "lab/input/limits.hpp"
#include "lab/input/units.hpp"

namespace lockstep::choose {
namespace {

constexpr std::int64_t hosts_max = 20;

/// Of the run, after the hosts have started.
Duration counted_time(const JobSystem& system) {
  return std::min(scaled(system.jobs + system.takes.expected(), 20), limits::duration / 2);
}

}  // namespace

Scenario scenario_out_of_phase(const JobSystem& system, const Option& option, std::uint64_t number) {
  Json json = deployment_of(system, option, false);
  Json acquire = acquire_on_tick(system, option, json);
  acquire["if_refused"] = "next_round";
  const Duration rest = !holds_by_itself(option) ? option.hold_at_least - system.takes.smallest() : 0s;
  const Json round = Json::array({{{"sleep", format_duration(system.jobs)}},
                                  acquire,
                                  {{"work", "1s"}},
                                  {{"sleep", format_duration(std::max<Duration>(rest, 1ms))}},
                                  {{"release", lock_name}}});
  json["populations"]["host"] = {{"count", std::min(system.hosts, hosts_max)},
                                 {"does", Json::array({{{"loop", round}}})}};
  json["bounds"] = {{"starvation", "forever"}};
  Scenario scenario = scenario_from(json);
  scenario.seed = 1 + number;
  scenario.duration = std::min(scaled(system.jobs, 2), limits::duration / 2) + counted_time(system);
  scenario.bounds.stuck_lock = scenario.duration;
  for (ClientSpec& client : scenario.clients) {
    client.starts = Distribution::uniform(0s, system.jobs);
    client.does.front().body.at(2).duration = system.takes;
  }
  return scenario;
}

double early_runs_a_month(const JobSystem& system, const Run& run) {
  const TrueTime from(scaled(system.jobs, 2));
  const std::span<const Holding> holds = run.history.beliefs();
  double early = 0;
  TrueTime due{};
  for (std::size_t i = 0; i < holds.size(); ++i) {
    if (holds[i].begin >= due)
      due = holds[i].begin + scaled(system.jobs, 0.99);
    else if (holds[i].begin >= from && holds[i].begin >= holds[i - 1].end)  // an overlap counts as an overrun
      ++early;
  }
  return early * ratio(a_month, counted_time(system));
}

}  // namespace lockstep::choose
