#include "lab/scenario/format/event_estimate.hpp"

#include <algorithm>
#include <limits>

#include "algorithms/registry.hpp"
#include "lab/scenario/format/step_search.hpp"
#include "lab/scenario/format/workload.hpp"
#include "sim/services/list/services.hpp"

namespace lockstep {
namespace {

constexpr double infinity = std::numeric_limits<double>::infinity();

double ns(Duration duration) { return static_cast<double>(duration.count()); }

/// What one pass through something costs.
struct Cost {
  double events = 0;
  double time = 0;  // ns
  bool acquires = false;
  /// Up to the first acquire that a refused client leaves the round at: {"if_refused": "next_round"}.
  double events_if_refused = 0, time_if_refused = 0;
};

struct Pace {
  double duration = 0;    // from the client's start to the end of the run
  double round_trip = 0;  // of one request that is answered, or given up
  double acquire_events = 0;
  double retries = 0;     // how long a client goes on asking after the first refusal; infinite: it never gives up
};

/// How often something that takes `time` fits into the run.
double rounds(double duration, double time) {
  return time > 0 ? duration / time : infinity;
}

Cost cost_of(const std::vector<Step>& steps, const Pace& pace) {
  constexpr double request_events = 4;  // arrives, is served, is answered, and the client goes on
  Cost total;
  for (const Step& step : steps) {
    switch (step.kind) {
      case StepKind::work:
      case StepKind::sleep:
        total.events += 1;
        total.time += ns(step.duration.expected());
        break;
      case StepKind::acquire:
      case StepKind::extend:
      case StepKind::release:
        total.events += pace.acquire_events;
        total.time += pace.round_trip;
        total.acquires = total.acquires || step.kind == StepKind::acquire;
        if (step.if_refused == IfRefused::next_round && total.events_if_refused == 0) {
          total.events_if_refused = total.events;
          total.time_if_refused = total.time + std::min(pace.retries, step.within ? ns(*step.within) : infinity);
        }
        break;
      case StepKind::read:
      case StepKind::write:
      case StepKind::take:
      case StepKind::raise_fence:
        total.events += request_events;
        total.time += pace.round_trip;
        break;
      case StepKind::loop: {
        const Cost body = cost_of(step.body, pace);
        const double most = step.times ? static_cast<double>(*step.times) : infinity;
        const double times = std::min(most, rounds(pace.duration, body.time));
        double events = body.events > 0 ? body.events * times : 0;
        // Somebody else may have the lock for the whole run: then no round gets any further than that.
        if (body.events_if_refused > 0)
          events = std::max(events, body.events_if_refused * std::min(most, rounds(pace.duration, body.time_if_refused)));
        total.events += events;
        if (body.time > 0) total.time += body.time * times;
        total.acquires = total.acquires || body.acquires;
        break;
      }
    }
  }
  return total;
}

/// The shortest that any message can be expected to travel.
double shortest_delay(const Scenario& scenario) {
  const NetworkSpec& network = scenario.network;
  double shortest = ns(network.one_way_delay.expected());
  for (const SiteSpec& site : network.sites) shortest = std::min(shortest, ns(site.one_way_delay.expected()));
  for (const BetweenSitesSpec& pair : network.between_sites)
    shortest = std::min(shortest, ns(pair.one_way_delay.expected()));
  for (const LinkSpec& link : network.links) {
    if (link.one_way_delay) shortest = std::min(shortest, ns(link.one_way_delay->expected()));
  }
  return shortest;
}

double shortest_service(const Scenario& scenario) {
  double shortest = infinity;
  const auto consider = [&shortest](const ServiceSpec& service) {
    shortest = std::min({shortest, ns(service.read.expected()), ns(service.write.expected())});
  };
  for (const NodeSpec& node : scenario.nodes) consider(node.service);
  for (const StoreSpec& store : scenario.stores) consider(store.service);
  return shortest;
}

bool asks_all_nodes(const LockOptions& lock) {
  const Algorithm* algorithm = find_algorithm(lock.name);
  return algorithm != nullptr && algorithm->majority;
}

/// Of whoever has this lock, for so long; `round_trip`: of a request that is answered.
Pace pace_of(const Scenario& scenario, const LockOptions& lock, double round_trip, double duration) {
  Pace pace;
  pace.duration = duration;
  pace.round_trip = std::min(round_trip, ns(lock.node_timeout));
  pace.acquire_events = 4 * (asks_all_nodes(lock) ? static_cast<double>(scenario.nodes.size()) : 1.0);
  pace.retries = lock.retry_count < 0 ? infinity
                                      : static_cast<double>(lock.retry_count) *
                                            (pace.round_trip + ns(lock.settled_retry_delay().expected()));
  return pace;
}

/// Of one client that begins when so much of the run is left.
double events_of(const ClientSpec& client, const Scenario& scenario, double round_trip, double left) {
  const LockOptions& lock = scenario.algorithm_of(client);
  if (left <= 0) return 0;
  const Pace pace = pace_of(scenario, lock, round_trip, left);
  const Cost cost = cost_of(client.does, pace);
  double total = cost.events;
  if (cost.acquires && lock.retry_count != 0) {
    double attempts = rounds(left, pace.round_trip + ns(lock.settled_retry_delay().expected()));
    if (lock.retry_count > 0) attempts = std::min(attempts, cost.events * static_cast<double>(lock.retry_count));
    total += attempts * pace.acquire_events * (asks_all_nodes(lock) ? 2 : 1);
  }
  if (cost.acquires && lock.extension) total += rounds(left, ns(lock.extension->every)) * pace.acquire_events;
  return total;
}

double events_of_arrivals(const ArrivalsSpec& arrivals, const Scenario& scenario, double round_trip, double duration) {
  const ClientSpec& client = scenario.clients[arrivals.first];
  const LockOptions& lock = scenario.algorithm_of(client);
  const double between = ns(arrivals.between.expected()), count = static_cast<double>(arrivals.count);
  const double beginning = std::min(arrivals.is_endless ? infinity : count, rounds(duration, between));
  const Cost each = cost_of(client.does, pace_of(scenario, lock, round_trip, duration));
  // Those that begin do so in the middle of that time, on average. While the lock keeps up, each soon stops retrying.
  double left = duration - beginning * between / 2;
  if (!is_endless(client.does) && (each.time < between || draws_locks(scenario)))
    left = std::min(left, 10 * each.time + ns(lock.settled_retry_delay().expected()));
  const double if_all_retry = beginning * events_of(client, scenario, round_trip, left);
  if (!arrivals.is_endless) return if_all_retry;
  return std::min(if_all_retry, beginning * each.events + count * events_of(client, scenario, round_trip, duration));
}

double events_of_clients(const Scenario& scenario, double round_trip, double duration) {
  const std::vector<ClientSpec>& clients = scenario.clients;
  double total = 0, of_previous = 0;
  auto arrivals = scenario.arrivals.begin();
  for (std::size_t i = 0; i < clients.size(); ++i) {
    if (arrivals != scenario.arrivals.end() && arrivals->first == i) {
      total += events_of_arrivals(*arrivals, scenario, round_trip, duration);
      i += arrivals->count - 1;
      ++arrivals;
      continue;
    }
    // A hundred thousand clients that do the same are looked at once.
    const bool as_previous = i > 0 && clients[i].starts == clients[i - 1].starts &&
                             clients[i].does == clients[i - 1].does && clients[i].algorithm == clients[i - 1].algorithm;
    if (!as_previous) of_previous = events_of(clients[i], scenario, round_trip, duration - ns(clients[i].starts.expected()));
    total += of_previous;
  }
  return total;
}

/// What the jobs cost: each is asked for, done and given back, and looked at until it is done.
double events_of_jobs(const JobsSpec& jobs, const LockOptions& lock, const Pace& pace) {
  constexpr double steps = 3, of_a_quarter = 8;
  const double takes = ns(jobs.takes.expected());
  double each = steps * pace.acquire_events + 4 * of_a_quarter;
  if (jobs.polls) each += rounds(takes, ns(*jobs.polls)) * pace.acquire_events;
  if (lock.extension) each += rounds(takes, ns(lock.extension->every)) * pace.acquire_events;
  if (jobs.if_refused == JobRefused::wait)
    each += rounds(takes, pace.round_trip + ns(lock.settled_retry_delay().expected())) * pace.acquire_events;
  if (jobs.every) each *= std::max(3.0, static_cast<double>(jobs.workers));
  return each * rounds(pace.duration, ns(jobs.interval()));
}

}  // namespace

double estimate_events(const Scenario& scenario) { return estimate_events(scenario, scenario.duration); }

double estimate_events(const Scenario& scenario, Duration length) {
  const LockOptions& lock = scenario.algorithm;
  const double round_trip = 2 * shortest_delay(scenario) + shortest_service(scenario);
  const double duration = ns(length);
  double total = events_of_clients(scenario, round_trip, duration);
  if (scenario.jobs) total += events_of_jobs(*scenario.jobs, lock, pace_of(scenario, lock, round_trip, duration));
  const LockService& service = service_of(scenario);
  if (service.events_per_second != nullptr) total += service.events_per_second(scenario) * duration / 1e9;
  for (const FaultSpec& fault : scenario.faults) {
    if (const OwnFault* own = own_fault(fault.kind); own != nullptr && own->events_per_second != nullptr)
      total += static_cast<double>(fault.processes.size()) * own->events_per_second(fault.own) * duration / 1e9;
    double size = 2 * static_cast<double>(std::max<std::size_t>(fault.processes.size(), 1));
    if (fault.aim != FaultAim::none) size = fault.groups.empty() ? 2 : 4 * static_cast<double>(fault.groups[1].size());
    if (fault.groups.size() == 2 && fault.aim == FaultAim::none)
      size = 4 * static_cast<double>(fault.groups[0].size()) * static_cast<double>(fault.groups[1].size());
    double times = 1;
    if (fault.rate) times = rounds(duration, ns(*fault.rate));
    if (fault.every)
      times = rounds(duration, ns(fault.every->expected()) + (fault.lasts ? ns(fault.lasts->expected()) : 0));
    total += times * size;
  }
  return total;
}

}  // namespace lockstep
