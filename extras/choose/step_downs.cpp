#include "extras/choose/step_downs.hpp"

#include <algorithm>
#include <array>

#include "extras/choose/quantities.hpp"
#include "extras/choose/trial_scenario.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep::choose {
namespace {

/// Of the renewal period, when the incident begins.
constexpr std::array renewal_phases = {0.02, 0.35, 0.65, 0.98};

class LeaderTrial {
 public:
  LeaderTrial(const JobSystem& system, const Option& option, Incident incident)
      : system_(system), option_(option), incident_(incident), scenario_(story_of(system, option, incident, false)) {
    scenario_.faults.erase(scenario_.faults.begin(), scenario_.faults.end() - 1);
  }

  bool loses_lock(Duration size, double phase) {
    fill_in(scenario_, system_, option_, incident_,
            {.length = system_.takes.expected(), .moment = phase, .size = size});
    bool is_lost = false, has_led = false;
    const auto observer = [&](const RunProgress& progress) {
      const Fact* const fact = progress.fact;
      if (fact == nullptr || !fact->resource || progress.trace.name_of(fact->resource) != lock_name)
        return WatchWord::go_on;
      const bool is_leader = progress.trace.name_of(fact->process) == worker_name;
      has_led = has_led || (is_leader && fact->kind == FactKind::granted);
      is_lost = has_led && fact->kind == (is_leader ? FactKind::lease_abandoned : FactKind::granted);
      return is_lost || (is_leader && fact->kind == FactKind::release_started) ? WatchWord::give_up : WatchWord::go_on;
    };
    run(scenario_, {.observers = {observer}});
    return is_lost;
  }

  /// Of incidents with these lengths.
  double share_lost(const Distribution& sizes) {
    double share = 0;
    for (const double phase : renewal_phases) {
      Duration survived{0}, fatal = scaled(lease_scale(option_), 3);
      if (!loses_lock(fatal, phase)) continue;
      for (int step = 0; step < 8; ++step) {
        const Duration middle = (survived + fatal) / 2;
        (loses_lock(middle, phase) ? fatal : survived) = middle;
      }
      share += share_over(sizes, (survived + fatal) / 2) / renewal_phases.size();
    }
    return share;
  }

 private:
  const JobSystem& system_;
  const Option& option_;
  Incident incident_;
  Scenario scenario_;
};

}  // namespace

bool can_step_down(const Option& option) {
  return algorithm_of(option).loss_signal == LossSignal::callback || (option.watch && can_watch(option));
}

double step_downs_a_month(const JobSystem& system, const Option& option) {
  double count = 0;
  if (system.pauses != never_happens)
    count += ratio(a_month, system.pauses) * LeaderTrial(system, option, Incident::long_pause).share_lost(system.pause);
  if (system.partitions != never_happens)
    count += ratio(a_month, system.partitions) *
             LeaderTrial(system, option, Incident::partition).share_lost(system.partition);
  if (system.crashes == never_happens) return count;
  LeaderTrial crash(system, option, Incident::server_crash);
  for (const double phase : renewal_phases)
    if (crash.loses_lock(system.downtime, phase)) count += ratio(a_month, system.crashes) / renewal_phases.size();
  return count;
}

bool survives_outage(const JobSystem& system, const Option& option, Duration length) {
  LeaderTrial trial(system, option, Incident::outage);
  return std::none_of(renewal_phases.begin(), renewal_phases.end(),
                      [&](double phase) { return trial.loses_lock(length, phase); });
}

}  // namespace lockstep::choose
