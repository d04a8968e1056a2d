#include "lab/teach/exercise/duties.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "lab/analysis/programs.hpp"
#include "lab/scenario/format/step_search.hpp"

namespace lockstep::grading {
namespace {

const ClientSpec* client_named(const Scenario& scenario, std::string_view name) {
  const auto found = std::find_if(scenario.clients.begin(), scenario.clients.end(),
                                  [name](const ClientSpec& client) { return client.name == name; });
  return found == scenario.clients.end() ? nullptr : &*found;
}

/// What a program sets out to do. The amounts are floating point because loops multiply them.
struct Workload {
  std::set<std::string> locks;
  double locks_at_once = 0, releases = 0, reads = 0, writes = 0, locked_accesses = 0, locked_work = 0;

  explicit Workload(const ClientSpec& client) {
    double held = 0;
    for (std::vector<std::pair<std::span<const Step>, double>> open = {{client.does, 1}}; !open.empty();) {
      auto [steps, times] = open.back();
      open.pop_back();
      if (steps.empty()) continue;
      open.emplace_back(steps.subspan(1), times);
      const Step& step = steps.front();
      if (step.kind == StepKind::loop)
        open.emplace_back(step.body, times * static_cast<double>(step.times.value_or(UINT32_MAX)));
      else
        add(step, times, held);
    }
  }

 private:
  void add(const Step& step, double times, double& held) {
    const bool is_write = step.kind == StepKind::write || step.kind == StepKind::take;
    if (step.kind == StepKind::acquire) {
      locks.insert(step.name);
      locks_at_once = std::max(locks_at_once, ++held);
    } else if (step.kind == StepKind::release) {
      releases += times;
      held = std::max(0.0, held - 1);
    } else if (step.kind == StepKind::read || is_write) {
      (is_write ? writes : reads) += times;
      if (held > 0) locked_accesses += times;
    } else if (step.kind == StepKind::work && held > 0) {
      locked_work += times * static_cast<double>(step.duration.expected().count());
    }
  }
};

/// A lecturer who names a single step as changeable means that its length may change.
bool may_shorten_steps(const Exercise& exercise) {
  return std::any_of(exercise.may_change.begin(), exercise.may_change.end(),
                     [](const std::string& pointer) { return pointer.find("/does/") != std::string::npos; });
}

std::string shortfall(const Workload& found, const Workload& asked, const Workload& answered, bool may_shorten) {
  const auto has_less = [&](double Workload::*amount) {
    return found.*amount < std::min(asked.*amount, answered.*amount);
  };
  for (const std::string& lock : asked.locks)
    if (answered.locks.contains(lock) && !found.locks.contains(lock))
      return fmt::format("no longer takes the lock \"{}\"", lock);
  if (has_less(&Workload::locks_at_once)) return "holds fewer locks at once than the task needs";
  if (has_less(&Workload::releases)) return "no longer releases every lock";
  if (has_less(&Workload::writes)) return "no longer makes every write";
  if (has_less(&Workload::reads)) return "no longer makes every read";
  if (has_less(&Workload::locked_accesses)) return "uses the store outside the lock";
  if (has_less(&Workload::locked_work) && (!may_shorten || found.locked_work == 0))
    return "does less work under the lock than the task needs";
  return "";
}

bool has_end(const ClientSpec& client) {
  return analysis::has_step(client.does, StepKind::acquire) && !is_endless(client.does);
}

bool may_give_up(const Scenario& scenario, std::string_view name) {
  const ClientSpec* client = client_named(scenario, name);
  return client == nullptr || scenario.algorithm_of(*client).retry_count >= 0 ||
         any_step(client->does, [](const Step& step) { return step.within.has_value(); });
}

enum class Stage : std::uint8_t { never_asks, waits, works, releases, gives_up, abandons };
struct Straggler {
  std::string client;
  Stage stage{};
};

bool is_kept_on_purpose(const Acquisition& one, const Scenario& scenario, const Run& run) {
  return one.granted && one.why_ended == BeliefEnd::still_inside &&
         analysis::planned_hold(scenario, run.trace.name_of(one.client), run.trace.name_of(one.resource)) ==
             Duration::max();
}

/// Where a client is stuck whose last acquisition of a lock is this one. Nothing: it is done with that lock.
std::optional<Stage> stage_of(const Acquisition& one, const Scenario& scenario, const Run& run) {
  if (one.refused) return one.cancelled ? std::nullopt : std::optional(Stage::gives_up);
  if (!one.granted) {
    const std::span<const Acquisition> all = run.history.acquisitions();
    const bool is_standby = std::any_of(all.begin(), all.end(), [&](const Acquisition& other) {
      return other.resource == one.resource && other.client != one.client && is_kept_on_purpose(other, scenario, run);
    });
    return is_standby ? std::nullopt : std::optional(Stage::waits);
  }
  if (one.abandoned && scenario.faults.empty()) return Stage::abandons;
  if (one.release_started && !one.released) return Stage::releases;
  if (one.why_ended == BeliefEnd::still_inside && !is_kept_on_purpose(one, scenario, run)) return Stage::works;
  return std::nullopt;
}

std::vector<Straggler> stragglers_of(const Scenario& scenario, const Run& run) {
  if (scenario.jobs) return {};  // the checks of jobs say whether they were done
  std::map<std::string_view, std::map<Resource, const Acquisition*>> last;
  for (const Acquisition& one : run.history.acquisitions())
    if (run.trace.facts()[one.started.fact].kind == FactKind::acquire_started)
      last[run.trace.name_of(one.client)][one.resource] = &one;
  std::set<std::string_view> crashed;
  for (std::uint32_t i = 1; i <= run.trace.processes().size(); ++i)
    if (run.history.crash_after(ProcessId(i), 0)) crashed.insert(run.trace.name_of(ProcessId(i)));
  std::set<std::string_view> cancelled;
  for (const Fact& fact : run.trace.facts())
    if (fact.kind == FactKind::cancelled) cancelled.insert(run.trace.name_of(fact.process));
  std::vector<Straggler> found;
  for (const ClientSpec& client : scenario.clients) {
    if (!has_end(client) || crashed.contains(client.name)) continue;
    if (!last.contains(client.name) && !cancelled.contains(client.name))
      found.push_back({client.name, Stage::never_asks});
    for (const auto& [lock, one] : last[client.name])
      if (const std::optional<Stage> stage = stage_of(*one, scenario, run)) found.push_back({client.name, *stage});
  }
  return found;
}

/// Doubles the length of `scenario` while a straggler that counts may yet finish.
template <class Predicate>
std::vector<Straggler> stragglers_in_the_end(const Exercise& exercise, Scenario& scenario, const Run& first,
                                             const Predicate& is_ignored) {
  constexpr std::uint64_t events_factor = 20;
  std::vector<Straggler> left = stragglers_of(scenario, first);
  const auto is_final = [](const Straggler& one) { return one.stage >= Stage::gives_up; };
  for (;;) {
    std::erase_if(left, is_ignored);
    if (std::all_of(left.begin(), left.end(), is_final) || scenario.duration >= exercise.time_limit) return left;
    Scenario longer = scenario;
    longer.duration = std::min(2 * scenario.duration, exercise.time_limit);
    try {
      left = stragglers_of(longer, run(longer, {.events_max = events_factor * exercise.events_max}));
    } catch (const TooMuchWork&) {
      return left;
    }
    scenario = std::move(longer);
  }
}

bool is_struck_for_ever(const Scenario& scenario, const std::string& client) {
  const std::vector<std::string> alone = {client};
  return std::any_of(scenario.faults.begin(), scenario.faults.end(), [&alone](const FaultSpec& fault) {
    const bool freezes = fault.kind == FaultKind::stop || fault.kind == FaultKind::suspend;
    return !fault.lasts && ((freezes && fault.processes == alone) ||
                            std::find(fault.groups.begin(), fault.groups.end(), alone) != fault.groups.end());
  });
}

bool is_excused(const Exercise& exercise, const std::string& client) {
  return std::binary_search(exercise.excused.begin(), exercise.excused.end(), client);
}

}  // namespace

std::string missing_work(const Exercise& exercise, const Scenario& scenario) {
  const Scenario& solved = exercise.answer ? exercise.answer->scenario : exercise.scenario;
  if (scenario.jobs || scenario.clients == exercise.scenario.clients) return "";
  for (const ClientSpec& asked : exercise.scenario.clients) {
    const ClientSpec* answered = client_named(solved, asked.name);
    if (answered == nullptr) continue;
    const ClientSpec* found = client_named(scenario, asked.name);
    if (found == nullptr) return fmt::format("the client {} was removed", asked.name);
    const std::string lack =
        shortfall(Workload(*found), Workload(asked), Workload(*answered), may_shorten_steps(exercise));
    if (!lack.empty()) return fmt::format("the program of {} {}", asked.name, lack);
  }
  return "";
}

std::vector<std::size_t> idle_faults(const Exercise& exercise, const Scenario& scenario, const Run& run) {
  TrueTime done{};
  for (const Acquisition& one : run.history.acquisitions())
    done = std::max(done, one.granted ? one.belief_ended.at : one.wait_ended.at);
  const std::vector<FaultSpec>& own = exercise.scenario.faults;
  std::vector<std::size_t> idle;
  for (std::size_t i = 0; i < run.fault_begins.size(); ++i)
    if (run.fault_begins[i] == TrueTime::max() ||
        (run.fault_begins[i] > done && std::find(own.begin(), own.end(), scenario.faults[i]) == own.end()))
      idle.push_back(i);
  return idle;
}

std::optional<Unfinished> unfinished_client(const Exercise& exercise, const Scenario& scenario, const Run& run,
                                            bool is_retimed) {
  const auto is_ignored = [&](const Straggler& one) {
    return is_excused(exercise, one.client) ||
           (is_retimed && (one.stage == Stage::never_asks ||
                           (one.stage == Stage::gives_up && may_give_up(exercise.scenario, one.client))));
  };
  const std::vector<Straggler> at_first = stragglers_of(scenario, run);
  if (std::all_of(at_first.begin(), at_first.end(), is_ignored)) return std::nullopt;
  Scenario longer = scenario;
  const std::vector<Straggler> left = stragglers_in_the_end(exercise, longer, run, is_ignored);
  if (left.empty()) return std::nullopt;
  constexpr std::array<std::string_view, 6> phrases = {
      "never asks for the lock", "never gets the lock",       "is still working at the end",
      "is stuck in the release", "gives up without the lock", "loses the lock and abandons the work"};
  return Unfinished{fmt::format("not every client finishes: {} {}", left.front().client,
                                phrases.at(static_cast<std::size_t>(left.front().stage))),
                    std::move(longer)};
}

std::vector<std::string> excused_clients(const Exercise& exercise) {
  Scenario reference = exercise.answer ? exercise.answer->scenario : exercise.scenario;
  const bool trusts_answer = exercise.answer && !exercise.is_goal_stated;
  const auto is_inexcusable = [&](const Straggler& one) {
    return !trusts_answer && !is_struck_for_ever(exercise.scenario, one.client) &&
           !(one.stage == Stage::gives_up && may_give_up(exercise.scenario, one.client));
  };
  std::set<std::string> names;
  const Run first = run(reference);
  for (const Straggler& one : stragglers_in_the_end(exercise, reference, first, is_inexcusable))
    names.insert(one.client);
  return {names.begin(), names.end()};
}

bool has_client_to_finish(const Exercise& exercise) {
  const std::vector<ClientSpec>& clients = exercise.scenario.clients;
  return !exercise.scenario.jobs && std::any_of(clients.begin(), clients.end(), [&](const ClientSpec& client) {
    return has_end(client) && !is_excused(exercise, client.name);
  });
}

}  // namespace lockstep::grading
