#include "extras/choose/hot_key.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "extras/choose/quantities.hpp"
#include "extras/choose/trial_scenario.hpp"
#include "lab/scenario/run.hpp"
#include "sim/check/jobs.hpp"

namespace lockstep::choose {
namespace {

/// Until so many locks were released, or the run has become costly.
Run run_under_load(const Scenario& scenario, std::uint64_t releases) {
  std::uint64_t released = 0;
  const auto observer = [&](const RunProgress& progress) {
    if (progress.fact != nullptr && progress.fact->kind == FactKind::released) ++released;
    const bool is_costly =
        (progress.events > 75 * releases && released >= std::min<std::uint64_t>(releases / 20 + 3, 50)) ||
        progress.events > 2'000'000;
    return released >= releases || is_costly ? WatchWord::give_up : WatchWord::go_on;
  };
  return run(scenario, {.observers = {observer}});
}

/// The system's clients, which all repeat these steps. `times` 0: without end.
Scenario closed_loop(const JobSystem& system, const Option& option, const Json& steps, std::int64_t times) {
  Json json = deployment_of(system, option, false);
  Json loop = {{"loop", steps}};
  if (times > 0) loop["times"] = times;
  json["clients"] = {{"client", {{"does", Json::array({loop})}}}};
  Scenario scenario = scenario_from(json);
  scenario.clients.resize(static_cast<std::size_t>(system.hosts), ClientSpec(scenario.clients.front()));
  int number = 0;
  for (ClientSpec& client : scenario.clients) {
    client.name = fmt::format("client-{}", ++number);
    client.starts = Distribution::uniform(option.setup->ready, option.setup->ready + (times > 0 ? 1ms : system.polls));
  }
  return scenario;
}

/// The run gives the time in which the lock changes hands; the mean critical section is known exactly.
double throughput_of(const JobSystem& system, const Option& option, std::uint64_t releases) {
  const Json steps = Json::array({{{"acquire", lock_name}}, {{"work", "1s"}}, {{"release", lock_name}}});
  Scenario scenario = closed_loop(system, option, steps, 0);
  for (ClientSpec& client : scenario.clients) client.does.front().body.at(1).duration = system.takes;
  const Duration slowest = system.takes.expected() + system.polls + 1s;
  scenario.duration = std::min(scaled(slowest, static_cast<double>(releases)) + 1min, limits::duration);
  const Run done = run_under_load(scenario, releases);
  const auto holds = done.history.beliefs();
  if (holds.size() < 2) return ratio(1s, scenario.duration);
  Duration idle{0};
  TrueTime free = holds.front().begin;
  for (const Holding& hold : holds) {
    idle += std::max<Duration>(hold.begin - free, 0s);
    free = std::max(free, hold.end);
  }
  return ratio(1s, system.takes.expected() + idle / static_cast<std::int64_t>(holds.size() - 1) + 1ns);
}

/// With Poisson arrivals at the system's rate, sorted.
std::vector<Duration> queueing_delays(const JobSystem& system, const Option& option, std::uint64_t releases) {
  Json json = deployment_of(system, option, false);
  json["jobs"] = {
      {"rate", "1/s"}, {"takes", "1ms"}, {"lock", "all"}, {"if_refused", "wait"}, {"workers", system.hosts}};
  Scenario scenario = scenario_from(json);
  // At this load 99 % of jobs find the lock free; a lower one only adds idle time.
  const Duration between = std::min(system.jobs, scaled(system.takes.expected() + 5ms, 200));
  scenario.jobs->between = between;
  scenario.jobs->takes = system.takes;
  scenario.duration = std::min(scaled(between, 2 * static_cast<double>(releases)), limits::duration);
  const Run done = run_under_load(scenario, releases);
  std::vector<Duration> delays;
  for (const JobRecord& job : jobs_of(done.trace, done.history))
    delays.push_back((job.runs.empty() ? done.history.end() : job.runs.front().begun).at - job.due.at);
  std::sort(delays.begin(), delays.end());
  return delays;
}

}  // namespace

Load load_of(const JobSystem& system, const Option& option, std::uint64_t effort) {
  const std::uint64_t releases = std::clamp<std::uint64_t>(2 * effort, 60, 40'000);
  Load load{.throughput = throughput_of(system, option, releases / 20)};
  if (ratio(1s, system.jobs) >= load.throughput) return load;
  const std::vector<Duration> delays = queueing_delays(system, option, releases);
  load.wait_p50 = delays.empty() ? 0s : delays[delays.size() / 2];
  load.wait_p99 = delays.empty() ? 0s : delays[delays.size() * 99 / 100];
  return load;
}

AtomicDecrement try_atomic_decrement(const JobSystem& system) {
  const std::int64_t each = 5'000 / system.hosts + 4;
  const Option option = options_for(system, false).front();
  Scenario scenario = closed_loop(system, option, Json::array({{{"take", "data"}, {"atomic", true}}}), 2 * each);
  AtomicDecrement result{.stock = each * system.hosts};
  scenario.stores.front().registers["data"] = result.stock;
  scenario.duration = 30s;
  const Run done = run(scenario);
  for (const Fact& fact : done.trace.facts()) {
    if (fact.kind != FactKind::store_written) continue;
    ++result.sold;
    result.throughput = static_cast<double>(result.sold) * ratio(1s, fact.at.since_zero() - option.setup->ready);
  }
  return result;
}

}  // namespace lockstep::choose
