#include "lab/analysis/tested_cause/fault_evidence.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cmath>

#include "lab/scenario/format/settings.hpp"

namespace lockstep::exports {
namespace {

void word_link_fault(const CauseIndex& run, const FaultSpec& spec, Evidence& evidence) {
  std::vector<std::string> sides;
  std::int64_t nodes = 0;
  for (const std::vector<std::string>& side : spec.groups) {
    sides.push_back(listed(side, 6));
    for (std::uint32_t number = 1; number <= run.trace.processes().size(); ++number) {
      const ProcessId process(number);
      if (std::count(side.begin(), side.end(), run.trace.name_of(process)) == 0) continue;
      if (side.size() == 1 && run.has_role(process, Role::client)) evidence.who = process;
      nodes += run.has_role(process, Role::node) ? 1 : 0;
    }
  }
  if (sides.size() == 1) sides.emplace_back("all others");
  if (spec.groups.size() == 2 && spec.groups[1].size() > 3 &&
      spec.groups[0].size() + spec.groups[1].size() == run.trace.processes().size())
    sides[1] = "all others";
  evidence.detail = fmt::format("{}", fmt::join(sides, spec.one_way ? " -> " : " | "));
  const bool is_stall = spec.kind == FaultKind::stall;
  evidence.event = is_stall || spec.kind == FaultKind::partition ? FactKind::link_cut : FactKind::link_changed;
  if (spec.kind == FaultKind::slow_link || spec.kind == FaultKind::loss) {
    LinkChange change;
    change.delay_factor = std::llround(spec.factor * 1e3);
    change.loss_ppb = std::llround(spec.loss * 1e9);
    evidence.pattern = "the network had {detail} from {at} to {until}{if_run_ended}";
    evidence.detail = describe_change(change) + (sides.empty() ? "" : " (" + evidence.detail + ')');
  } else if (!evidence.who) {
    evidence.pattern = is_stall ? "messages were stalled ({detail}) from {at} to {until}{if_run_ended}"
                                : "the network was partitioned ({detail}) from {at} to {until}{if_run_ended}";
  } else if (!spec.one_way && sides.size() == 2 && (spec.groups.size() == 1 || nodes == run.node_count())) {
    evidence.pattern = is_stall ? "{who}'s messages were stalled from {at} to {until}{if_run_ended}"
                                : "{who} was partitioned from {at} to {until}{if_run_ended}";
  } else {
    evidence.pattern = is_stall ? "{who}'s messages were stalled ({detail}) from {at} to {until}{if_run_ended}"
                                : "{who} was partitioned ({detail}) from {at} to {until}{if_run_ended}";
  }
}

/// A process that is told to shut down may take its time, and a server may delay its restart.
void word_crash(const CauseIndex& run, const FaultSpec& spec, Evidence& evidence) {
  const bool is_graceful = spec.kind == FaultKind::shutdown;
  std::vector<const Condition*> crashes;
  for (const ProcessId process : evidence.group)
    for (const Condition* one : run.conditions({evidence.at, is_graceful ? evidence.until : evidence.at}))
      if (one->process == process && one->kind == Condition::Trouble::crashed && one->span.begin >= evidence.at) {
        crashes.push_back(one);
        break;
      }
  const auto all = [&crashes](auto matches) { return std::all_of(crashes.begin(), crashes.end(), matches); };
  if (crashes.size() != evidence.group.size() || !all([&](auto* one) { return one->span == crashes[0]->span; })) return;
  const Condition& crash = *crashes.front();
  evidence.who = crashes.size() == 1 ? crash.process : ProcessId();
  if (crash.span.begin > evidence.at) {
    evidence.pattern = "{group} began to shut down at {at}";
    return;
  }
  evidence.until = crash.span.end;
  evidence.detail = all([&](auto* one) { return has_lost_data(run, *one, run.story.end); }) ? " and lost data" : "";
  const std::string_view for_good = !run.has_role(crash.process, Role::client) ? "{group} {was} down from {at} on"
                                    : is_graceful                              ? "{group} shut down at {at}"
                                                                               : "{group} crashed at {at}";
  evidence.pattern = crash.lasts             ? for_good
                     : crash.span.is_empty() ? "{group} restarted at {at}{detail}"
                                             : "{group} {was} down from {at} to {until}{detail}";
  // Unlike a crash, it closes no connection.
  if (spec.kind == FaultKind::power_loss && crash.lasts && run.has_role(crash.process, Role::client))
    evidence.pattern = "{group} {was} down from {at} on, after a power loss";
}

/// A crash ends a pause.
void word_pause(const CauseIndex& run, const FaultSpec& spec, Evidence& evidence) {
  for (const ProcessId process : evidence.group) {
    if (run.is_down(process, evidence.at - 1ns) && run.is_down(process, evidence.at + 1ns)) return;
    for (const Fact* crash : run.events(FactKind::crashed, {evidence.at + 1ns, evidence.until})) {
      if (crash->process != process) continue;
      if (evidence.group.size() > 1) return;
      evidence.until = std::min(evidence.until, crash->at);
    }
  }
  evidence.pattern = spec.kind == FaultKind::stop ? "{group} {was} paused from {at} to {until}{if_run_ended}"
                     : spec.halts_wall_clock
                         ? "{group} {was} suspended from {at} to {until}, with both clocks stopped"
                         : "{group} {was} suspended from {at} to {until}, with the monotonic clock stopped";
}

}  // namespace

Evidence fault_evidence(const CauseIndex& run, const FaultSpec& spec, const FaultOccurrence& fault) {
  if (spec.aim != FaultAim::none) {
    FaultSpec named = spec;
    named.aim = FaultAim::none;
    if (named.groups.empty()) return fault_evidence(run, named, fault);
    named.groups.front() = {std::string(run.trace.name_of(fault.processes.front()))};
    std::erase(named.groups.back(), named.groups.front().front());
    Evidence evidence = fault_evidence(run, named, {fault.fault, fault.at, fault.lasts});
    evidence.occurrence = fault;
    return evidence;
  }
  FaultSpec drawn = spec;
  if (spec.lasts && fault.lasts) drawn.lasts = Distribution::constant(*fault.lasts);
  drawn.probability = 1;
  drawn.every.reset();
  drawn.rate.reset();
  drawn.processes.clear();
  for (const ProcessId process : fault.processes) drawn.processes.emplace_back(run.trace.name_of(process));
  Evidence evidence{.pattern = "the fault \"{detail}\" began at {at}",
                    .group = fault.processes,
                    .at = fault.at,
                    .until = fault.at + std::min(fault.lasts.value_or(Duration::max()), run.story.end - fault.at),
                    .detail = fault_action_text(drawn),
                    .occurrence = fault};
  switch (spec.kind) {
    case FaultKind::stop:
    case FaultKind::suspend:
      evidence.event = spec.kind == FaultKind::stop ? FactKind::stopped : FactKind::suspended;
      word_pause(run, spec, evidence);
      break;
    case FaultKind::crash:
    case FaultKind::restart:
    case FaultKind::power_loss:
    case FaultKind::shutdown:
      evidence.event = FactKind::crashed;
      word_crash(run, spec, evidence);
      break;
    case FaultKind::partition:
    case FaultKind::stall:
    case FaultKind::slow_link:
    case FaultKind::loss:
      word_link_fault(run, spec, evidence);
      break;
    case FaultKind::slow:
    case FaultKind::slow_server:
      evidence.pattern = "{group} {was} slowed down from {at} to {until}{if_run_ended}";
      evidence.event = FactKind::slowed;
      break;
    case FaultKind::slow_command:  // which may wait for the command before it
      evidence.pattern = "{group} got a slow command of {length} at {at}";
      evidence.event = FactKind::slow_command_began;
      evidence.length = fault.lasts.value_or(0s);
      break;
    case FaultKind::step_clock:
      evidence.pattern = spec.by > 0s ? "{group}'s clock jumped {length} ahead at {at}"
                                      : "{group}'s clock jumped back by {length} at {at}";
      evidence.length = std::chrono::abs(spec.by);
      evidence.event = FactKind::wall_clock_set;
      evidence.label = spec.by > 0s ? "clock jumps {length} ahead" : "clock jumps back by {length}";
      evidence.who = fault.processes.front();
      break;
    case FaultKind::slew_clock:
      evidence.pattern = "{group}'s clock was slewed, and ran {detail} from {at} to {until}{if_run_ended}";
      evidence.detail = fmt::format("{:.3g} % {}", std::abs(spec.ppm) / 1e4, spec.by > 0s ? "fast" : "slow");
      evidence.event = FactKind::wall_clock_set;
      evidence.label = "clock is slewed: {detail}";
      evidence.who = fault.processes.front();
      break;
    case FaultKind::drift:
      evidence.pattern = "{group}'s clock ran {detail} from {at} to {until}{if_run_ended}";
      evidence.detail = fmt::format("{:g} % {}", std::abs(spec.ppm) / 1e4, spec.ppm > 0 ? "fast" : "slow");
      evidence.event = FactKind::wall_clock_set;
      evidence.label = "clock runs {detail}";
      evidence.who = fault.processes.front();
      break;
    default:
      break;
  }
  return evidence;
}

bool has_lost_data(const CauseIndex& run, const Condition& crash, TrueTime at) {
  if (crash.kind != Condition::Trouble::crashed || !run.has_role(crash.process, Role::node) || crash.span.end > at)
    return false;
  const auto is_own = [&crash](const Fact& fact) { return fact.process == crash.process; };
  for (const Fact* load : run.events(FactKind::data_loaded, {crash.span.end, run.story.end}))
    if (is_own(*load)) return load->extra > 0;
  return crash.lost_memory && (run.last(FactKind::key_set, crash.span.begin, is_own) != nullptr ||
                               run.last(FactKind::command_executed, crash.span.begin, is_own) != nullptr);
}

}  // namespace lockstep::exports
