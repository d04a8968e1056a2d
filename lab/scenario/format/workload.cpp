#include "lab/scenario/format/workload.hpp"

#include <algorithm>

#include "lab/input/scanning.hpp"
#include "lab/scenario/format/step_search.hpp"

namespace lockstep {

bool has_endless_arrivals(const Scenario& scenario) {
  return std::any_of(scenario.arrivals.begin(), scenario.arrivals.end(),
                     [](const ArrivalsSpec& one) { return one.is_endless; });
}

bool is_steady(const ArrivalsSpec& arrivals, const Scenario& scenario) {
  constexpr std::size_t fewest = 20;  // fewer are a story in which each client counts
  const double last = static_cast<double>(arrivals.count) * static_cast<double>(arrivals.between.expected().count());
  return arrivals.is_endless ||
         (arrivals.count >= fewest && last >= 0.9 * static_cast<double>(scenario.duration.count()));
}

bool has_steady_arrivals(const Scenario& scenario) {
  return std::any_of(scenario.arrivals.begin(), scenario.arrivals.end(),
                     [&scenario](const ArrivalsSpec& one) { return is_steady(one, scenario); });
}

const ArrivalsSpec* arrivals_of(const Scenario& scenario, std::size_t client) {
  for (const ArrivalsSpec& one : scenario.arrivals)
    if (client >= one.first && client < one.first + one.count) return &one;
  return nullptr;
}

const ArrivalsSpec* arrivals_of(const Scenario& scenario, const Trace& trace, ProcessId client) {
  // The clients are the last processes of a run.
  return arrivals_of(scenario, client.value - 1 + scenario.clients.size() - trace.processes().size());
}

std::string_view population_of(std::string_view client) {
  const std::size_t end = client.find_last_not_of(scanning::digits);
  const bool is_member = end != std::string_view::npos && end > 0 && end + 1 < client.size() && client[end] == '-';
  return is_member ? client.substr(0, end) : client;
}

bool has_endless_work(const Scenario& scenario) {
  return scenario.jobs || has_endless_arrivals(scenario) ||
         std::any_of(scenario.clients.begin(), scenario.clients.end(),
                     [](const ClientSpec& client) { return is_endless(client.does); });
}

bool draws_locks(const Scenario& scenario) {
  return std::any_of(scenario.clients.begin(), scenario.clients.end(), [](const ClientSpec& client) {
    return any_step(client.does, [](const Step& step) { return step.one_of.count > 0; });
  });
}

bool is_about_lock(const Step& step, std::string_view lock) {
  if (step.one_of.count == 0) return step.name == lock;
  return scanning::skip(lock, step.name) && scanning::skip(lock, "-") &&
         lock.find_first_not_of("0123456789") == std::string_view::npos;
}

}  // namespace lockstep
