// Repeats the draws of a run from its named streams. The shrinker runs each result, so a wrong guess is only rejected.
#include <algorithm>

#include "lab/search/shrink/edits.hpp"

namespace lockstep::shrinking {
namespace {

/// Follows FaultInjector. `name` is that of the streams.
void add_occurrences(Choices& choices, const FaultSpec& fault, const std::string& name, Duration until,
                     std::vector<FaultSpec>& occurrences) {
  const auto stream = [&](const char* purpose) { return choices.stream("fault/" + name + '/' + purpose); };
  Stream intervals = stream("interval"), lengths = stream("for"), chances = stream("happens"), picks = stream("who");
  const std::optional<Distribution> every = fault.rate ? Distribution::exponential(*fault.rate) : fault.every;
  FaultSpec one = fault;
  one.every.reset();
  one.rate.reset();
  one.probability = 1;
  const auto add = [&] {
    if (fault.probability < 1 && !chances.chance(fault.probability)) return Duration(0);
    if (fault.lasts) one.lasts = Distribution::constant(lengths.duration(*fault.lasts));
    occurrences.push_back(one);
    return one.lasts ? one.lasts->base() : Duration(0);
  };
  if (!every) {
    Distribution& delay = one.at ? *one.at : one.after;
    delay = Distribution::constant(stream("after").duration(delay));
    add();
    return;
  }
  constexpr int repeats_max = 100'000;
  Duration at = intervals.duration(*every);
  for (int n = 1; at <= until && n <= repeats_max; ++n) {
    if (fault.processes.size() > 1) one.processes = {fault.processes[picks.below(fault.processes.size())]};
    one.at = Distribution::constant(at);
    one.name = name + '-' + std::to_string(n);
    const Duration lasts = add();
    at += (fault.rate ? Duration(0) : lasts) + intervals.duration(*every);
  }
}

}  // namespace

bool is_random(const FaultSpec& fault) {
  return fault.every || fault.rate || fault.probability < 1 || !fault.after.is_constant() ||
         (fault.at && !fault.at->is_constant()) || (fault.lasts && !fault.lasts->is_constant());
}

std::vector<FaultSpec> occurrences_of(const Scenario& scenario, const FaultSpec& fault, Duration until) {
  Choices choices(scenario.seed);
  choices.set_overrides(scenario.choices);
  std::vector<FaultSpec> occurrences;
  if (!fault.rate || fault.processes.empty()) {
    add_occurrences(choices, fault, fault.name, until, occurrences);
    return occurrences;
  }
  FaultSpec own = fault;
  for (const std::string& process : fault.processes) {
    own.processes = {process};
    add_occurrences(choices, own, fault.name + '/' + process, until, occurrences);
  }
  std::sort(occurrences.begin(), occurrences.end(), [](const FaultSpec& a, const FaultSpec& b) {
    return a.at->base() != b.at->base() ? a.at->base() < b.at->base() : a.name < b.name;
  });
  return occurrences;
}

void pin_starts(Scenario& scenario) {
  Choices choices(scenario.seed);
  choices.set_overrides(scenario.choices);
  for (ClientSpec& client : scenario.clients)
    client.starts = Distribution::constant(choices.stream("client/" + client.name + "/start").duration(client.starts));
  for (const ArrivalsSpec& arrivals : scenario.arrivals) {
    Stream draws = choices.stream("population/" + arrivals.population + "/interarrival");
    Duration start{0};
    for (std::size_t i = 0; i < arrivals.count; ++i) {
      start += draws.duration(arrivals.between);
      scenario.clients[arrivals.first + i].starts = Distribution::constant(start);
    }
  }
  scenario.arrivals.clear();
}

void keep_last_iterations(Scenario& scenario, const Run& run, const Violation& violation) {
  Choices choices(scenario.seed);
  choices.set_overrides(scenario.choices);
  Names others;
  for (ClientSpec& client : scenario.clients) {
    const auto id = std::find_if(violation.clients.begin(), violation.clients.end(),
                                 [&](ProcessId one) { return run.trace.name_of(one) == client.name; });
    if (id == violation.clients.end()) others.insert(client.name);
    if (id == violation.clients.end() || client.does.size() != 1 || client.does.front().kind != StepKind::loop)
      continue;
    std::vector<Step> body = client.does.front().body;
    body.erase(body.begin(), std::find_if(body.begin(), body.end(),
                                          [&](const Step& each) { return each.kind == StepKind::acquire; }));
    Stream work = choices.stream("client/" + client.name + "/work");
    for (const Acquisition& acquisition : run.history.acquisitions()) {
      if (acquisition.client != *id || acquisition.granted.at > violation.at) continue;
      client.starts = Distribution::constant(acquisition.counts_from.since_zero());
      client.does = body;
      for (Step& step : client.does)
        if (step.kind == StepKind::work) step.duration = Distribution::constant(work.duration(step.duration));
    }
  }
  scenario.arrivals.clear();
  remove_processes(scenario, others);
}

}  // namespace lockstep::shrinking
