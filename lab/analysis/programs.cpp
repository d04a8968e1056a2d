#include "lab/analysis/programs.hpp"

#include "algorithms/registry.hpp"
#include "lab/scenario/format/step_search.hpp"
#include "lab/scenario/format/workload.hpp"

namespace lockstep::analysis {
namespace {

constexpr double high_quantile = 0.999;

/// Walks a program. Times are in ns, as floating point because loops multiply them.
struct HoldTimer {
  std::string_view lock;
  std::string_view name{};  // of the lock, or of the set that it is drawn from
  int depth = 0;
  double held = 0, longest = 0;

  void walk(const std::vector<Step>& steps) {
    for (const Step& step : steps) {
      if (step.kind == StepKind::acquire && is_about_lock(step, lock) && depth++ == 0) {
        held = 0;
        name = step.name;
      }
      if (step.kind == StepKind::release && step.name == name && depth > 0) --depth;
      if (depth > 0 && (step.kind == StepKind::work || step.kind == StepKind::sleep))
        held += static_cast<double>(step.duration.quantile(high_quantile).count());
      if (step.kind == StepKind::loop) {
        const double before = depth > 0 ? held : -1;
        walk(step.body);
        if (before >= 0 && depth > 0)
          held += (held - before) * (step.times ? static_cast<double>(*step.times) - 1 : 1e30);
      }
      longest = std::max(longest, held);
    }
  }
};

void remove_deadlines(std::vector<Step>& steps) {
  for (Step& step : steps) {
    step.within.reset();
    remove_deadlines(step.body);
  }
}

}  // namespace

Duration planned_hold(const Scenario& scenario, std::string_view client, std::string_view lock) {
  const auto spec = std::find_if(scenario.clients.begin(), scenario.clients.end(),
                                 [client](const ClientSpec& one) { return one.name == client; });
  if (spec == scenario.clients.end()) return Duration(0);
  HoldTimer timer{lock};
  timer.walk(spec->does);
  return timer.depth > 0 || timer.longest > 1e18 ? Duration::max() : Duration(static_cast<std::int64_t>(timer.longest));
}

bool has_step(const std::vector<Step>& steps, StepKind kind) {
  return any_step(steps, [kind](const Step& step) { return step.kind == kind; });
}

bool uses_lock(const Scenario& scenario) {
  return scenario.jobs || std::any_of(scenario.clients.begin(), scenario.clients.end(), [](const ClientSpec& client) {
           return has_step(client.does, StepKind::acquire);
         });
}

bool may_wait_longer_than(Duration bound, const Scenario& scenario) {
  return scenario.jobs || std::any_of(scenario.clients.begin(), scenario.clients.end(), [&](const ClientSpec& client) {
           const LockOptions& lock = scenario.algorithm_of(client);
           const Algorithm* algorithm = find_algorithm(lock.name);
           const bool retries =
               lock.retry_count < 0 || (algorithm->blocks != nullptr && algorithm->blocks(lock)) ||
               lock.settled_retry_delay().expected() > bound / std::max<std::int64_t>(lock.retry_count, 1);
           return any_step(client.does, [&](const Step& step) {
             return step.kind == StepKind::loop
                        ? !step.times && has_step(step.body, StepKind::acquire)
                        : step.kind == StepKind::acquire && retries && step.within.value_or(Duration::max()) > bound;
           });
         });
}

void make_patient(ClientSpec& client, const LockOptions& lock) {
  remove_deadlines(client.does);
  if (lock.retry_count < 0 || !find_algorithm(lock.name)->uses("retry_count")) return;
  LockOptions patient = lock;
  patient.retry_count = -1;
  if (lock.retry_delay.expected() < 100ms && find_algorithm(lock.name)->uses("retry_delay"))
    patient.retry_delay = Distribution::uniform(100ms, 300ms);
  client.algorithm = std::move(patient);
}

}  // namespace lockstep::analysis
