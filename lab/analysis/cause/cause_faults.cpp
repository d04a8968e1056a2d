// The faults of a run, and which of them had an effect on a client or a clock.
#include "lab/analysis/cause/cause_index.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::exports {
namespace {

using Trouble = Condition::Trouble;

/// A server that takes longer to reply, and has no fault of its own, waited for other servers.
constexpr Duration usual_service_max = 50ms;
/// An election that ends later than this after a fault is not attributed to it.
constexpr Duration election_max = 30s;

std::string_view pattern_of(const Condition& condition) {
  switch (condition.kind) {
    case Trouble::crashed:
      if (condition.lasts) return "{group} {was} down from {at} on";
      return condition.span.is_empty() ? "{group} restarted at {at}"
                                       : "{group} {was} down from {at} to {until}{if_run_ended}";
    case Trouble::occupied:
      return "{group} {was} blocked by a slow command from {at} to {until}{if_run_ended}";
    case Trouble::slowed:
      return "{group} {was} slowed down from {at} to {until}{if_run_ended}";
    case Trouble::suspended:
      return "{group} {was} suspended from {at} to {until}, with the monotonic clock stopped";
    default:
      return "{group} {was} paused from {at} to {until}{if_run_ended}";
  }
}

bool meets(TimeSpan fault, TimeSpan leg) {
  return fault.begin <= leg.end && (leg.begin < fault.end || leg.begin == fault.begin);
}

bool has_link(const InjectedFault& fault, ProcessId from, ProcessId to) {
  return std::find(fault.links.begin(), fault.links.end(), Cut::Link{from, to}) != fault.links.end();
}

/// The fault as it concerns this client, which it held up during `effect`.
Disturbance disturbance(const InjectedFault& fault, ProcessId client, TimeSpan effect, TimeSpan window) {
  effect = {std::max(effect.begin, window.begin), std::min(effect.end, window.end)};
  Disturbance found{fault.evidence, effect.length(), effect, &fault};
  if (std::none_of(fault.links.begin(), fault.links.end(),
                   [client](const Cut::Link& link) { return link.from == client || link.to == client; }))
    return found;
  found.evidence.who = client;
  if (fault.cut != nullptr)
    found.evidence.pattern = fault.cut->is_held ? "{who}'s messages were stalled from {at} to {until}{if_run_ended}"
                                                : "{who} was partitioned from {at} to {until}{if_run_ended}";
  return found;
}

}  // namespace

Disturbance longest(const Disturbances& all) {
  const auto found = std::max_element(all.begin(), all.end(),
                                      [](const Disturbance& a, const Disturbance& b) { return a.overlap < b.overlap; });
  return found == all.end() ? Disturbance() : *found;
}

bool names_fault(const Cause& cause) {
  return std::any_of(cause.evidence.begin(), cause.evidence.end(), [](const Evidence& one) { return one.fault != 0; });
}

void add_fault(Cause& cause, const Evidence& fault, std::ptrdiff_t named_max) {
  std::vector<Evidence>& all = cause.evidence;
  const auto named = std::count_if(all.begin(), all.end(), [](const Evidence& one) { return one.fault != 0; });
  if (fault.fault == 0 || named >= named_max ||
      std::any_of(all.begin(), all.end(), [&fault](const Evidence& one) { return one.fault == fault.fault; }))
    return;
  all.insert(named > 0 ? all.end() : all.begin(), fault)->kind =
      named > 0 ? Evidence::Kind::further_fault : Evidence::Kind::event;
}

void add_faults(Cause& cause, const Disturbances& faults) {
  for (const Disturbance& one : faults) add_fault(cause, one.evidence);
}

void CauseIndex::index_faults() {
  const auto is_server = [this](ProcessId one) { return has_role(one, Role::node) || has_role(one, Role::monitor); };
  for (const Condition& one : story.conditions) {
    std::string_view pattern = pattern_of(one);
    // The trace has only the moment at which the process ran again.
    const bool is_pause = one.kind == Trouble::stopped || one.kind == Trouble::suspended;
    if (is_pause && condition(one.process, one.kind == Trouble::stopped ? Trouble::suspended : Trouble::stopped,
                              {one.span.end - 1ns, one.span.end - 1ns}) != nullptr)
      pattern = one.kind == Trouble::stopped ? "{group} {was} paused at {at} and did not run until {until}"
                                             : "{group} {was} suspended at {at} and did not run until {until}";
    if (const Condition* frozen = condition(one.process, Trouble::suspended, {one.span.begin, one.span.begin});
        one.kind == Trouble::stopped && frozen != nullptr && frozen->span.end == one.span.end)
      continue;  // a pause within a suspension
    if (InjectedFault* last = faults_.empty() ? nullptr : &faults_.back();
        last != nullptr && last->span == one.span && last->evidence.pattern == pattern && last->is_of_servers &&
        is_server(one.process))
      last->evidence.group.push_back(one.process);
    else
      faults_.push_back({{.pattern = pattern, .group = {one.process}}, one.span, {}, &one, {}, is_server(one.process)});
  }
  const auto add = [&](std::string_view pattern, const auto& of, const std::string& detail, const Cut* cut = nullptr) {
    const bool is_of_servers = std::any_of(of.links.begin(), of.links.end(), [&](const Cut::Link& link) {
      return is_server(link.from) && is_server(link.to);
    });
    faults_.push_back({{.pattern = pattern, .detail = detail}, of.span, {}, nullptr, of.links, is_of_servers, cut});
  };
  for (const Cut& cut : story.cuts)
    add(cut.is_held ? "the servers' messages were stalled ({detail}) from {at} to {until}{if_run_ended}"
                    : "the servers were partitioned ({detail}) from {at} to {until}{if_run_ended}",
        cut, describe_links(trace, cut.links), &cut);
  for (const LinkChange& change : story.link_changes)
    add("the network had {detail} from {at} to {until}{if_run_ended}", change,
        describe_change(change) + " (" + describe_links(trace, change.links) + ')');
  std::stable_sort(faults_.begin(), faults_.end(),
                   [](const InjectedFault& a, const InjectedFault& b) { return a.span.begin < b.span.begin; });

  for (InjectedFault& fault : faults_) {
    fault.evidence.at = fault.span.begin;
    fault.evidence.until = fault.recovered = fault.span.end;
    fault.evidence.fault = static_cast<std::size_t>(&fault - faults_.data()) + 1;
    const auto next = std::find_if(&fault + 1, faults_.data() + faults_.size(), [&fault](const InjectedFault& other) {
      return !fault.is_of_servers || (other.is_of_servers && other.span.begin > fault.span.end);
    });
    const TrueTime limit =
        std::min(fault.span.end + election_max, next == faults_.data() + faults_.size() ? story.end : next->span.begin);
    for (const FactKind kind : {FactKind::elected, FactKind::role_changed})
      if (const Events later = events(kind, {fault.span.begin + 1ns, limit}); fault.is_of_servers && !later.empty())
        fault.recovered = std::max(fault.recovered, later.front()->at);
    faults_by_time_.add({fault.span.begin, fault.recovered}, fault);
  }
}

Evidence CauseIndex::evidence_of(const InjectedFault& fault) const {
  for (const Cut::Link& link : fault.links)
    for (const ProcessId end : {link.from, link.to})
      if (has_role(end, Role::client) && !fault.is_of_servers) return disturbance(fault, end, {}, {}).evidence;
  return fault.evidence;
}

bool CauseIndex::affects(const InjectedFault& fault, const Exchange& request) const {
  const auto flight = [&request](const Trip& trip) {
    return TimeSpan{trip.sent, trip.arrivals.empty() ? request.life.end : trip.arrivals.front()};
  };
  const Trip& out = trip_of(request);
  const Trip* back = request.reply ? &story.trips[*request.reply] : nullptr;
  if (has_link(fault, request.client, request.server) && meets(fault.span, flight(out))) return true;
  if (has_link(fault, request.server, request.client) &&
      (back != nullptr ? meets(fault.span, flight(*back)) : out.arrivals.empty() && meets(fault.span, flight(out))))
    return true;

  // A request that waits by design, such as a watch, is affected only if it fails, or is answered upon recovery.
  const TimeSpan service{flight(out).end, back != nullptr ? back->sent : request.life.end};
  const bool is_open = request.end == Exchange::End::cut_short && back == nullptr;
  const bool has_failed = is_open ? words_of(out.operation).use == Use::locking : !is_answered(request);
  const bool is_late = !is_open && service.length() > usual_service_max && service.end <= fault.recovered + 2s;
  if (fault.hits(request.server) && meets(fault.span, {out.sent, service.end}))
    return fault.is(Trouble::crashed) || meets(fault.span, flight(out)) || has_failed || is_late;
  return fault.is_of_servers && !is_of_monitors(fault) && (is_replicated_ || fault.hits(request.server)) &&
         (has_failed || is_late) && has_role(request.server, Role::node) &&
         meets({fault.span.begin, fault.recovered}, {out.sent, service.end});
}

Disturbances CauseIndex::delays_of(const Exchange& request) const {
  Disturbances found;
  for (const InjectedFault* fault : faults_by_time_.during(request.life)) {
    if (!affects(*fault, request)) continue;
    found.push_back(disturbance(*fault, request.client, {fault->span.begin, request.life.end}, request.life));
    found.back().request = &request;
  }
  // A brief fault adds nothing to a far longer one, or to one that has already cost the request its reply.
  const auto length = [&request](const Disturbance& one) {
    return std::min(one.fault->span.end, request.life.end) - std::max(one.fault->span.begin, request.life.begin);
  };
  const Disturbances all = found;
  std::erase_if(found, [&](const Disturbance& one) {
    return std::any_of(all.begin(), all.end(), [&](const Disturbance& other) {
      const bool was_lost =
          other.fault < one.fault && !is_answered(request) && one.fault->span.length() * 5 < request.life.length();
      return other.fault != one.fault &&
             (was_lost || (other.fault->span.length() > one.fault->span.length() * 10 && length(other) >= length(one) &&
                           !one.fault->is(Trouble::crashed)));
    });
  });
  return found;
}

Disturbances CauseIndex::delays_of(ProcessId client, TimeSpan window) const {
  std::map<const InjectedFault*, Disturbance> found;  // faults_ is in order of time
  for (const InjectedFault* fault : faults_by_time_.during(window))
    if (fault->hits(client) && !fault->is(Trouble::crashed))
      if (const Disturbance own = disturbance(*fault, client, fault->span, window); own.overlap > 0s)
        found[fault] = own;
  for (const Exchange* request : requests(client, window))
    for (const Disturbance& one : delays_of(*request)) {
      if (one.effect.begin > window.end) continue;
      const Disturbance& sum = found.try_emplace(one.fault, one).first->second;
      const Exchange* slowest = request->life.length() > sum.request->life.length() ? request : sum.request;
      found[one.fault] =
          disturbance(*one.fault, client, {sum.effect.begin, std::max(sum.effect.end, one.effect.end)}, window);
      found[one.fault].request = slowest;
    }
  Disturbances all;
  for (auto& [fault, one] : found) all.push_back(std::move(one));
  return all;
}

Disturbance CauseIndex::pause_of(ProcessId process, TimeSpan window) const {
  Disturbances all;
  for (const InjectedFault* fault : faults_by_time_.during(window))
    if (fault->hits(process) && (fault->is(Trouble::stopped) || fault->is(Trouble::suspended)))
      all.push_back(disturbance(*fault, process, fault->span, window));
  std::erase_if(all, [](const Disturbance& one) { return one.overlap <= 0s; });
  return longest(all);
}

Disturbance CauseIndex::network_fault(ProcessId client, TimeSpan window) const {
  const auto matters = [&](const Cut::Link& link) {
    return (link.from == client && has_role(link.to, Role::node)) ||
           (link.to == client && has_role(link.from, Role::node));
  };
  Disturbances all;
  for (const InjectedFault* fault : faults_by_time_.during(window))
    if (std::any_of(fault->links.begin(), fault->links.end(), matters))
      all.push_back(disturbance(*fault, client, fault->span, window));
  return longest(all);
}

Disturbances CauseIndex::server_faults(TimeSpan window) const {
  Disturbances all;
  for (const InjectedFault* fault : faults_by_time_.during(window))
    if (fault->is_of_servers) all.push_back(disturbance(*fault, {}, {fault->span.begin, fault->recovered}, window));
  return all;
}

Disturbances CauseIndex::failovers(FactKind kind, TimeSpan window) const {
  Disturbances all;
  for (const Fact* change : events(kind, window))
    if (has_role(change->process, Role::node) && (kind == FactKind::elected || change->value == 1))
      for (const Disturbance& fault : server_faults({change->at, change->at}))
        if (!is_of_monitors(*fault.fault) &&
            (!fault.fault->hits(change->process) || fault.fault->span.length() > 1s || node_count_ == 1))
          all.push_back(fault);
  return all;
}

Evidence CauseIndex::crash_as(const Condition& crash, std::string_view pattern, ProcessId whom) const {
  Evidence evidence{.pattern = pattern, .who = crash.process, .whom = whom, .at = crash.span.begin};
  constexpr std::int64_t graceful = 2;  // Ending::shutdown
  evidence.detail = trace.facts()[crash.fact].value == graceful ? "shut down" : "crashed";
  for (const InjectedFault* fault : faults_by_time_.during({crash.span.begin, crash.span.begin}))
    if (fault->is(Trouble::crashed) && fault->hits(crash.process)) evidence.fault = fault->evidence.fault;
  return evidence;
}

Duration CauseIndex::clock_gain(ProcessId process, ClockKind clock, TimeSpan window) const {
  // From just before, to include a step that the window's first event triggered.
  const TrueTime from = std::max(TrueTime(), window.begin - 1ns);
  return story.clocks.read(process, clock, window.end) - story.clocks.read(process, clock, from) - (window.end - from);
}

std::vector<Evidence> CauseIndex::clock_faults(ProcessId process, ClockKind clock, TimeSpan window, int sign,
                                               Duration noise) const {
  std::vector<Evidence> found;
  Duration drift = clock_gain(process, clock, window);
  for (const ClockStep& step : story.clock_steps) {
    if (step.process != process || step.clock != clock || step.at < window.begin || step.at > window.end) continue;
    if (step.at > TrueTime()) drift -= step.by;
    if (step.by * sign <= noise) continue;
    found.push_back(
        {.pattern = sign > 0 ? "{who}'s clock jumped {length} ahead" : "{who}'s clock jumped back by {length}",
         .who = process,
         .at = step.at,
         .length = step.by * sign,
         .fault = clock_number(process)});
  }
  if (clock == ClockKind::monotonic && condition(process, Trouble::suspended, window) != nullptr) return found;
  if (drift * sign <= noise) return found;
  found.push_back(
      {.pattern = sign > 0 ? "{who}'s clock ran fast and gained {length}" : "{who}'s clock ran slow and lost {length}",
       .who = process,
       .at = window.begin,
       .length = drift * sign,
       .fault = clock_number(process)});
  return found;
}

Duration CauseIndex::clock_offset(ProcessId process, TrueTime at) const {
  Duration by = clock_gain(process, ClockKind::wall, {TrueTime(), at});
  for (const ClockOffset& offset : story.clock_offsets)
    if (offset.process == process) by += offset.by;
  for (const ClockStep& step : story.clock_steps) {
    if (step.at > TrueTime()) break;
    if (step.process == process && step.clock == ClockKind::wall) by += step.by;
  }
  return by;
}

Evidence CauseIndex::offset_as(ProcessId process, TrueTime at, std::string_view pattern) const {
  const Duration by = clock_offset(process, at);
  return {.pattern = pattern,
          .who = process,
          .at = at,
          .length = std::chrono::abs(by),
          .detail = by > 0s ? "ahead" : "behind",
          .fault = clock_number(process)};
}

bool CauseIndex::add_clock_offset(ProcessId process, TrueTime at, Cause& cause) const {
  if (std::chrono::abs(clock_offset(process, at)) < 1ms) return false;
  cause.evidence.push_back(offset_as(process, at, ", whose clock was {length} {detail},"));
  return true;
}

}  // namespace lockstep::exports
