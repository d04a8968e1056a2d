#include "extras/choose/trial_scenario.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "extras/choose/quantities.hpp"
#include "lab/input/limits.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/reader.hpp"

namespace lockstep::choose {
namespace {

/// Arrives when a crashed server is back. The earlier rivals may hang on a dead connection, or wait for a notification
/// that never comes, which would hide that the lock is gone.
constexpr const char* newcomer_name = "newcomer";
/// Lets the holder acquire before its rivals try.
constexpr Duration head_start = 25ms;

/// Recovery is measured by a rival that polls, also where the real ones come on a schedule.
bool fires_on_ticks(const JobSystem& system, Incident incident) {
  return system.shape == Workload::scheduled && !system.is_out_of_phase() && !kills_holder(incident);
}

/// Polling more than 500 times during the wait that matters costs time and moves no result by more than 0.2 %.
Duration poll_period(const JobSystem& system, const Option& option, Incident incident) {
  if (system.is_out_of_phase() && !kills_holder(incident)) return system.jobs;
  if (terms_of(option).grace > 0s) return option.ttl - terms_of(option).grace;
  const Duration wait = incident == Incident::server_crash ? system.takes.expected() : lease_scale(option);
  return std::max(system.polls, wait / 500);
}

Json lock_of(const JobSystem& system, const Option& option, bool fenced) {
  const Algorithm& lock = algorithm_of(option);
  const LibraryTerms& terms = terms_of(option);
  Json json = {{"name", option.lock}, {"retry_delay", format_duration(system.polls)}, {"retry_count", "forever"}};
  const auto set = [&](std::string_view key, Duration value) {
    if (!key.empty() && lock.uses(key)) json[std::string(key)] = format_duration(value);
  };
  if (!terms.model_options.empty()) json.update(Json::parse(terms.model_options));
  set("ttl", option.ttl);
  if (lock.uses("ttl") && !has_ttl(option) && !option.may_overlap) json["ttl"] = "forever";
  if (option.once_per_tick) json["on_one_server"] = true;
  if (option.may_overlap) json["without_overlapping"] = false;
  set(terms.renewal_key, renewal_period(option).value_or(0s));
  set(terms.deadline_key, option.deadline.value_or(option.ttl * 2 / 3));
  if (system.shape == Workload::scheduled) set(terms.hold_key, option.hold_at_least);
  if (option.renew && lock.uses("extension")) {
    json["extension"] = {{"every", format_duration(*option.renew)}};
    if (lock.uses("renewal")) json["renewal"] = "set";
    if (lock.uses("lost_key")) json["lost_key"] = "left_out";
  }
  if (option.has_fixed_lease && lock.uses("watchdog")) json["watchdog"] = false;
  if (option.has_fixed_lease && lock.uses("gives_lease")) json["gives_lease"] = true;
  if (fenced && lock.uses("fencing")) json["fencing"] = true;
  return json;
}

/// A sleep, which gives the process its age, then the critical section, and a sleep for the minimum hold time.
Json steps_of(const JobSystem& system, const Json& acquire, bool fenced) {
  const bool reads = system.writes != Writes::at_the_end;
  Json cycle = Json::array();
  if (reads) cycle.push_back({{"read", "data"}});
  cycle.push_back({{"work", "1s"}});
  cycle.push_back({{"write", "data"}});
  Json steps = Json::array({{{"sleep", "1s"}}, acquire});
  if (fenced && reads) steps.push_back({{"raise_fence", "data"}});
  if (system.writes == Writes::throughout || system.shape == Workload::leader)
    steps.push_back({{"loop", cycle}, {"times", writes_throughout}});
  else
    steps.insert(steps.end(), cycle.begin(), cycle.end());
  if (system.shape == Workload::scheduled) steps.push_back({{"sleep", "1s"}});
  steps.push_back({{"release", lock_name}});
  return steps;
}

/// A session or a watchdog outlives one lock, so a long-lived process meets its timer at any phase.
bool needs_warm_up(const JobSystem& system, const Option& option) {
  return algorithm_of(option).stays_alive && !option.has_fixed_lease && !option.expires_when_idle &&
         (system.shape == Workload::jobs || system.shape == Workload::hot_key);
}

Json clients_of(const JobSystem& system, const Option& option, Incident incident, bool fenced, Json acquire) {
  const Algorithm& lock = algorithm_of(option);
  const bool leaves = lock.loss_signal == LossSignal::callback || (option.watch && can_watch(option));
  const auto client = [&](const Json& steps) {
    return Json{{"on_refused_renewal", leaves ? "leave" : "ignore"}, {"does", steps}};
  };
  Json steps = steps_of(system, {{"acquire", lock_name}}, fenced);
  if (needs_warm_up(system, option)) {
    const Json earlier = Json::array({{{"acquire", "earlier-job"}}, {{"release", "earlier-job"}}});
    steps.insert(steps.begin(), earlier.begin(), earlier.end());
  }
  Json clients = {{worker_name, client(steps)}};
  // Where a tick is fired once, only the runs of later ticks can wait for the lock.
  const bool is_alone = fires_on_ticks(system, incident) && records_ticks(option) && option.waits > 0s;
  for (std::int64_t i = 1; !is_alone && i <= rivals_in(system, incident); ++i)
    clients[i == 1 ? other_name : fmt::format("{}-{}", other_name, i)] = client(steps_of(system, acquire, fenced));
  if (fires_on_ticks(system, incident) && incident != Incident::waiting) {
    acquire["if_refused"] = "next_round";
    clients[next_tick_name] = client(Json::array({{{"loop", steps_of(system, acquire, fenced)}}}));
  } else if (incident == Incident::server_crash) {
    clients[newcomer_name] = client(steps_of(system, acquire, fenced));
  }
  return clients;
}

/// The incident comes last.
Json faults_of(const JobSystem& system, const Option& option, Incident incident) {
  Json faults = Json::array();
  Json fault = {{"when", {{"client", worker_name}, {"acquired", lock_name}}}, {"after", "1s"}};
  switch (incident) {
    case Incident::none:
    case Incident::waiting:
    case Incident::clock_skew:
      return faults;
    case Incident::long_pause:
      faults.push_back({{"every", {{"exponential", "1h"}}}, {"stop", worker_name}, {"for", "1ms"}});
      fault.update({{"stop", worker_name}, {"for", "1s"}});
      break;
    case Incident::server_crash:
      fault.update({{"crash", option.setup->first},
                    {"for", format_duration(system.downtime)},
                    {"data", option.setup->keeps_data || option.durable ? "kept" : "lost"}});
      break;
    case Incident::outage:
      fault.update({{"crash", option.setup->first}, {"for", "1s"}, {"data", "kept"}});
      break;
    case Incident::partition:
      fault["partition"] = Json::array({Json::array({worker_name}), Json::array({option.setup->first})});
      fault["for"] = "1s";
      break;
    case Incident::late_start:
      fault = {{"at", "1s"}, {"stop", other_name}, {"for", "1s"}};
      break;
    case Incident::worker_crash:
      fault["crash"] = worker_name;
      break;
    case Incident::host_failure:
      fault["power_loss"] = worker_name;
      break;
  }
  faults.push_back(fault);
  return faults;
}

Distribution exactly(Duration length) { return Distribution::constant(std::max<Duration>(length, 1ns)); }

struct StepLengths {
  Duration age{0};
  Duration work{0};
  Duration hold{0};
  std::int64_t cycles = 1;
};

void set_lengths(std::vector<Step>& steps, const StepLengths& lengths) {
  bool has_slept = false;
  for (Step& step : steps) {
    if (step.kind == StepKind::sleep)
      step.duration = exactly(std::exchange(has_slept, true) ? lengths.hold : lengths.age);
    if (step.kind == StepKind::work) step.duration = exactly(lengths.work / lengths.cycles);
    if (step.times) step.times = lengths.cycles;
    set_lengths(step.body, lengths);
  }
}

struct WorkSplit {
  Duration before{0};  ///< the incident
  Duration after{0};
};

/// A renewed lock is in the same state one TTL later, and an incident has played out after a few. So that much of a
/// long job, or of a leader's term, stands for all of it.
WorkSplit split_work(const JobSystem& system, const Option& option, Incident incident, const TrialNumbers& numbers) {
  const Duration lease = lease_scale(option);
  Duration aftermath =
      20s + algorithm_of(option).defaults.lock_delay + scaled(poll_period(system, option, incident), 3);
  if (incident != Incident::long_pause) aftermath += scaled(lease, 3);
  if (incident == Incident::server_crash) aftermath += system.downtime;
  if (incident == Incident::outage) aftermath += numbers.size;
  if (system.shape == Workload::leader)
    return {scaled(renewal_period(option).value_or(lease), numbers.moment), aftermath};
  const Duration before = scaled(numbers.length, numbers.moment);
  const Duration after = numbers.length - before;
  if (can_overrun(option) || system.shape == Workload::scheduled) return {before, after};
  const Duration period = renewal_period(option).value_or(lease);
  return {before > period ? period + before % period : before, std::min(after, aftermath)};
}

StepLengths lengths_of(const JobSystem& system, const Option& option, const TrialNumbers& numbers, Duration work) {
  StepLengths lengths{.work = work, .cycles = system.writes == Writes::throughout ? writes_throughout : 1};
  if (system.shape == Workload::leader) {
    const Duration cycle = std::max(numbers.length, work / 200);
    lengths.cycles = work / cycle + 1;
    lengths.work = cycle * lengths.cycles;
  }
  if (!holds_by_itself(option)) lengths.hold = option.hold_at_least - work;
  return lengths;
}

/// Repeats the loop of the next ticks for each run of equal gaps. A host that has waited in vain sleeps for the rest.
void follow_ticks(std::vector<Step>& loops, const JobSystem& system, const Option& option,
                  const TrialNumbers& numbers) {
  constexpr std::size_t loops_max = 100, followed_max = 5000;
  loops.resize(1);
  loops[0].times = 1;
  Duration at = numbers.to_next_tick.value_or(system.jobs);
  loops[0].body[0].duration = exactly(at);
  for (std::size_t i = 1; i == 1 || (i < followed_max && loops.size() < loops_max && !system.gaps.empty() &&
                                     at < numbers.length + 2 * numbers.size);
       ++i) {
    const Duration gap = system.gap_after(numbers.tick + i);
    at += gap;
    const Distribution sleep = exactly(gap - std::min(gap, option.waits));
    if (loops.back().body[0].duration == sleep) {
      loops.back().times = loops.back().times.value_or(0) + 1;
    } else {
      loops.push_back(loops.back());
      loops.back().times = 1;
      loops.back().body[0].duration = sleep;
    }
  }
  loops.back().times.reset();
}

}  // namespace

bool kills_holder(Incident incident) {
  return incident == Incident::worker_crash || incident == Incident::host_failure;
}

Duration lease_scale(const Option& option) {
  return has_ttl(option) ? option.ttl : std::max<Duration>(terms_of(option).timer, 1min);
}

Json deployment_of(const JobSystem& system, const Option& option, bool fenced) {
  Json json = {{"title", "A job under " + option.name},
               {"question", "Does another worker run the same job?"},
               {"seed", 1},
               {"duration", "2s"},
               {"network", {{"one_way_delay", {{"lognormal", {{"median", "300us"}, {"p99", "2ms"}}}}}}},
               {"algorithm", lock_of(system, option, fenced)},
               {"storage", {{"name", "data"}, {"checks_fencing_token", fenced}}}};
  json.merge_patch(Json::parse(option.setup->scenario));
  if (raised_ttl_limit(option)) json["nodes"]["max_session_timeout"] = format_duration(option.ttl);
  if (option.expires_when_idle) json["nodes"]["idle_timeout"] = format_duration(option.ttl);
  if (option.durable && algorithm_of(option).service == "redis")
    json["nodes"]["persistence"] = {{"mode", "aof"}, {"fsync", "always"}};
  if (system.pooled && algorithm_of(option).service == "sql") json["nodes"]["pooled"] = true;
  return json;
}

Json acquire_on_tick(const JobSystem& system, const Option& option, Json& deployment) {
  Json acquire = {{"acquire", lock_name}};
  Json& lock = deployment["algorithm"];
  const Duration wait = std::min(option.waits, std::max(system.takes.expected(), lease_scale(option)));
  const Duration delay = std::max(retry_delay_of(option), wait / 500);
  const Duration jitter = option.retry_delay ? 0s : terms_of(option).waiting.jitter;
  lock["retry_count"] = option.waits / delay > 100'000 ? Json("forever") : Json(option.waits / delay);
  if (option.waits > 0s)
    lock["retry_delay"] = jitter == 0s
                              ? Json(format_duration(delay))
                              : Json{{"uniform", {format_duration(delay - jitter), format_duration(delay + jitter)}}};
  if (!algorithm_of(option).retries_itself && option.waits != endless_wait && !terms_of(option).waiting.counts_retries)
    acquire["within"] = format_duration(option.waits);
  return acquire;
}

std::int64_t rivals_in(const JobSystem& system, Incident incident) {
  return std::clamp<std::int64_t>(system.hosts - 1,
                                  system.shape == Workload::scheduled && !kills_holder(incident) ? 0 : 1, rivals_max);
}

Scenario scenario_from(const Json& json) {
  ReadResult read = read_scenario_json(json, "choose.json", "");
  if (!read.scenario) throw UnsupportedOption(message_of(read.problems.front()));
  return std::move(*read.scenario);
}

Scenario story_of(const JobSystem& system, const Option& option, Incident incident, bool fenced) {
  Json json = deployment_of(system, option, fenced);
  json["algorithm"]["retry_delay"] = format_duration(poll_period(system, option, incident));
  if (kills_holder(incident)) json["algorithm"].erase("on_one_server");  // a later tick has another key
  Json acquire =
      fires_on_ticks(system, incident) ? acquire_on_tick(system, option, json) : Json{{"acquire", lock_name}};
  json["clients"] = clients_of(system, option, incident, fenced, std::move(acquire));
  json["faults"] = faults_of(system, option, incident);
  Scenario scenario = scenario_from(json);
  scenario.duration = 1h;
  if (incident == Incident::partition || incident == Incident::outage) {
    FaultSpec& fault = scenario.faults.back();
    std::vector<std::string>& servers = incident == Incident::outage ? fault.processes : fault.groups.back();
    servers.clear();
    for (const NodeSpec& node : scenario.nodes) servers.push_back(node.name);
  }
  return scenario;
}

Duration fill_in(Scenario& scenario, const JobSystem& system, const Option& option, Incident incident,
                 const TrialNumbers& numbers) {
  const WorkSplit work = split_work(system, option, incident, numbers);
  StepLengths lengths = lengths_of(system, option, numbers, work.before + work.after);
  const Duration timer = terms_of(option).timer;
  const bool has_session = needs_warm_up(system, option) && has_ttl(option);
  const Duration holder_age =
      scaled(has_session ? renewal_period(option).value_or(option.ttl / 3) : timer, numbers.holder_phase);
  const Duration rival_age = scaled(timer, numbers.rival_phase);
  const Duration begin = option.setup->ready + std::max(holder_age, rival_age);
  const Duration polls = poll_period(system, option, incident);
  Duration skew = incident == Incident::late_start ? numbers.skew : system.skew.quantile(0.5);
  if (incident == Incident::clock_skew) skew = numbers.size;
  if (incident == Incident::waiting) skew = least_skew;

  const auto rivals = static_cast<double>(rivals_in(system, incident));
  double rival = 0;
  for (ClientSpec& client : scenario.clients) {
    Duration tries = begin;
    if (client.name == worker_name) {
      lengths.age = holder_age;
    } else if (client.name == next_tick_name) {
      lengths.age = scaled(system.jobs, 1);
      tries += lengths.age;
      // The last host stands for all: a TTL as long as the period expires between the first host's try and its own.
      if (system.hosts > 1 && !records_ticks(option) && can_overrun(option) && option.ttl >= system.shortest_gap()) {
        client.clock.wall_offset = -system.skew.quantile(0.5);
        tries -= client.clock.wall_offset;
      }
    } else if (client.name == newcomer_name) {
      lengths.age = 0s;
      tries +=
          std::min(work.before + system.downtime + head_start + scaled(polls, numbers.poll_phase), limits::duration);
    } else if (fires_on_ticks(system, incident)) {
      lengths.age = rival_age;
      client.clock.wall_offset = -scaled(skew, ++rival / rivals);
      tries -= client.clock.wall_offset;
    } else {
      lengths.age = rival_age;
      tries += head_start + scaled(polls, (rival++ + numbers.poll_phase) / rivals);
    }
    client.starts = exactly(tries - lengths.age);
    set_lengths(client.does, lengths);
    if (client.name == next_tick_name) follow_ticks(client.does, system, option, numbers);
  }

  Duration duration = begin + scaled(lengths.work + numbers.size, 4) + option.hold_at_least + scaled(polls, 3) + 2min;
  if (kills_holder(incident))
    duration += scaled(lease_scale(option), 3) + (incident == Incident::host_failure ? 3h : 20min);
  // Only duplicates are saved as files, and must keep within their limit.
  scenario.duration = kills_holder(incident) ? duration : std::min(duration, limits::duration);
  if (scenario.faults.empty()) return lengths.work;
  FaultSpec& fault = scenario.faults.back();
  if (fault.at) {  // at the rival's own tick
    const std::size_t late = 1 + static_cast<std::size_t>(numbers.poll_phase * rivals);
    fault.processes = {scenario.clients.at(late).name};
    fault.at = exactly(begin + scaled(skew, static_cast<double>(late) / rivals) - 1us);
  } else {
    fault.after = exactly(work.before);
  }
  if (fault.lasts && incident != Incident::server_crash) fault.lasts = exactly(numbers.size);
  return lengths.work;
}

}  // namespace lockstep::choose
