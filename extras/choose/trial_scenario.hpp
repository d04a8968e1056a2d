// The scenario of one trial: a holder, its rivals, and one incident. story_of() in option.hpp gives its structure.
#pragma once

#include "extras/choose/option.hpp"

namespace lockstep::choose {

inline constexpr const char* lock_name = "job";
/// Of a scheduled job: the host that fires on the following ticks.
inline constexpr const char* next_tick_name = "next-tick";
/// A holder is displaced by the first rival to come, so more of them change little.
inline constexpr std::int64_t rivals_max = 4;

/// The clock skew of hosts that fire together: it only decides who is first.
inline constexpr Duration least_skew = 10ms;
inline constexpr int writes_throughout = 10;

/// Servers, network, lock and store, without clients.
Json deployment_of(const JobSystem& system, const Option& option, bool fenced);
/// The step with which a host of a schedule acquires; sets the retries of `deployment` to match.
Json acquire_on_tick(const JobSystem& system, const Option& option, Json& deployment);
/// That take part in a trial.
std::int64_t rivals_in(const JobSystem& system, Incident incident);
/// Errors: UnsupportedOption.
Scenario scenario_from(const Json& json);

/// Whether the incident measures recovery time instead of duplicates.
bool kills_holder(Incident incident);
/// The TTL; of a lock without one, the time scale on which it is taken from a dead holder.
Duration lease_scale(const Option& option);

/// What differs from one trial to the next. Shares and phases are from 0 to 1.
struct TrialNumbers {
  Duration length{0};  ///< of the job
  double moment = 0;   ///< the share of it that is done when the incident begins
  Duration size{0};    ///< how long the incident lasts
  double poll_phase = 0;
  double holder_phase = 0;  ///< of the background timers of its process
  double rival_phase = 0;
  Duration skew{0};                           ///< of a late start, for which poll_phase picks the rival
  std::size_t tick = 0;                       ///< of the schedule
  std::optional<Duration> to_next_tick = {};  ///< nothing: a period
};

/// Returns how long the holder works.
/// Needs: a scenario from story_of() with the same system, option and incident.
Duration fill_in(Scenario& scenario, const JobSystem& system, const Option& option, Incident incident,
                 const TrialNumbers& numbers);

}  // namespace lockstep::choose
