#include "extras/confirm/fault_points.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <tuple>

#include "extras/confirm/program_events.hpp"
#include "lab/scenario/triggers.hpp"
#include "sim/check/words.hpp"
#include "sim/services/redis/command_payloads.hpp"
#include "sim/trace/wire_operations.hpp"

namespace lockstep::confirm {
namespace {

using Stage = FaultPoint::Stage;

/// A client that the fault is not aimed at may be in any phase that it has in the simulation within so much of the
/// fault.
constexpr Duration phase_tolerance = 10ms;

bool is_like(const Fact& a, const Fact& b) {
  return std::tie(a.kind, a.process, a.peer, a.resource, a.operation) ==
         std::tie(b.kind, b.process, b.peer, b.resource, b.operation);
}

bool concerns(const FaultSpec& fault, std::string_view name) {
  const auto is_in = [name](const std::vector<std::string>& names) {
    return std::count(names.begin(), names.end(), name) > 0;
  };
  return is_in(fault.processes) || std::any_of(fault.groups.begin(), fault.groups.end(), is_in);
}

class PointFinder {
 public:
  PointFinder(const Scenario& scenario, const Run& run)
      : run_(run),
        trace_(run.trace),
        facts_(run.trace.facts()),
        burst_gap_(60ms + 2 * scenario.network.one_way_delay.expected()) {}

  std::optional<FaultPoint> find(const FaultSpec& fault) const {
    const std::optional<std::size_t> index = find_trigger(trace_, *fault.when);
    if (!index) return std::nullopt;
    const Fact& trigger = facts_[*index];
    const bool is_clients = trigger.process && trace_.role_of(trigger.process) == Role::client;
    const bool is_sending = is_request(trigger);
    // A crash waits for the end of the event, and a paused client has sent to all its nodes.
    const bool halts_client =
        is_sending && fault.kind == FaultKind::stop && has(fault.processes, trace_.name_of(trigger.process));
    if (is_clients && fault.after == Distribution() && (halts_client || ends_process(fault.kind)))
      if (const auto last = last_request_of_instant(*index)) return at_request(*last, Stage::sent, true);
    if (is_recorded_alike(trace_, trigger)) {
      FaultPoint point = at_fact(*index);
      // A lock that is paused as it is called still reads its clock and makes its request, which leaves after the
      // pause.
      if (fault.kind == FaultKind::stop && fault.after == Distribution() && trigger.kind == FactKind::acquire_started &&
          has(fault.processes, trace_.name_of(trigger.process)))
        point.request = {.client = trigger.process, .node = {}, .stage = Stage::written};
      return point;
    }
    if (is_sending) return at_request(*index, Stage::sent, fault.when->peer.empty());
    if (const std::optional<FaultPoint> point = at_message_beside(*index, is_clients)) return point;
    FaultPoint point = at_fact(anchor_before(*index, trigger.process));
    point.delay = trigger.at - point.anchor.at;
    return point;
  }

  /// A fault at a time that closely follows a step of its client follows that step.
  std::optional<FaultPoint> find_by_time(const FaultSpec& fault) const {
    if (!fault.at || !fault.at->is_constant()) return std::nullopt;
    const TrueTime at(fault.at->base());
    std::optional<FaultPoint> point;
    for (std::size_t i = 0; i < facts_.size() && facts_[i].at < at; ++i)
      if (is_phase_change(facts_[i]) && at - facts_[i].at < burst_gap_ &&
          (!point || concerns(fault, trace_.name_of(facts_[i].process)) ||
           !concerns(fault, trace_.name_of(point->client)))) {
        point = at_fact(i);
        point->delay = at - facts_[i].at;
      }
    return point;
  }

 private:
  static bool has(const std::vector<std::string>& names, std::string_view name) {
    return std::find(names.begin(), names.end(), name) != names.end();
  }
  static bool ends_process(FaultKind kind) {
    return kind == FaultKind::crash || kind == FaultKind::restart || kind == FaultKind::power_loss ||
           kind == FaultKind::shutdown;
  }
  bool is_request(const Fact& fact) const {
    return fact.kind == FactKind::message_sent && trace_.role_of(fact.process) == Role::client &&
           trace_.role_of(fact.peer) == Role::node;
  }
  /// As the proxy sees it, by the bytes. A library's HELLO is sent for a lock, but does not name it.
  bool names_lock(const Fact& request) const {
    if (!request.resource || !run_.history.is_lock(request.resource)) return false;
    if (request.operation != redis::op::command) return true;
    return std::ranges::any_of(
        trace_.payload<redis::CommandPayload>(request.value).argv,
        [name = trace_.name_of(request.resource)](const std::string& word) { return word.contains(name); });
  }

  /// The last one that names a lock, or else the last one.
  std::optional<std::size_t> last_request_of_instant(std::size_t from) const {
    std::optional<std::size_t> last;
    for (std::size_t i = from; i < facts_.size() && facts_[i].at == facts_[from].at; ++i)
      if (is_request(facts_[i]) && facts_[i].process == facts_[from].process &&
          (!last || names_lock(facts_[i]) || !names_lock(facts_[*last])))
        last = i;
    return last;
  }

  /// What a server does belongs to the command that it executes; what a client does, to the reply that it has got.
  std::optional<FaultPoint> at_message_beside(std::size_t index, bool is_clients) const {
    const Fact& trigger = facts_[index];
    const bool is_message = trigger.kind == FactKind::message_sent || trigger.kind == FactKind::message_delivered;
    const FactKind wanted = is_message   ? trigger.kind
                            : is_clients ? FactKind::message_delivered
                                         : FactKind::command_executed;
    for (std::size_t i = index; i < facts_.size() && facts_[i].at == trigger.at; is_clients ? --i : ++i) {
      if (facts_[i].kind != wanted || facts_[i].process != trigger.process) continue;
      const auto request = std::find_if(facts_.begin(), facts_.end(), [&](const Fact& fact) {
        return is_request(fact) && fact.message == facts_[i].message;
      });
      if (request == facts_.end()) break;
      const Stage stage = is_clients                              ? Stage::reply_delivered
                          : wanted == FactKind::message_delivered ? Stage::delivered
                          : wanted == FactKind::message_sent      ? Stage::replied
                                                                  : Stage::executed;
      return at_request(static_cast<std::size_t>(request - facts_.begin()), stage, false);
    }
    return std::nullopt;
  }

  FaultPoint at_fact(std::size_t index) const {
    const Fact& anchor = facts_[index];
    const auto is_same = [&anchor](const Fact& fact) { return is_like(fact, anchor); };
    const auto earlier = std::count_if(facts_.begin(), facts_.begin() + static_cast<std::ptrdiff_t>(index), is_same);
    const bool is_clients = anchor.process && trace_.role_of(anchor.process) == Role::client;
    return {.anchor = anchor,
            .nth_anchor = static_cast<std::size_t>(earlier) + 1,
            .client = is_clients ? anchor.process : ProcessId()};
  }

  /// A recent call of this client; or else the last call or grant of any; or else the first fact.
  std::size_t anchor_before(std::size_t index, ProcessId client) const {
    std::size_t last = 0;
    for (std::size_t i = index; i-- > 0;) {
      const Fact& fact = facts_[i];
      const bool is_call = fact.kind == FactKind::acquire_started || fact.kind == FactKind::release_started;
      if (!is_call && fact.kind != FactKind::granted) continue;
      const bool is_recent = facts_[index].at - fact.at < burst_gap_;
      if (is_recent && fact.process == client) return i;
      if (last == 0 && (is_call || !is_recent)) last = i;
      if (!is_recent) break;
    }
    return last;
  }

  /// The first of the requests that lead up to this one within the client's present call.
  std::size_t start_of_burst(std::size_t index) const {
    const ProcessId client = facts_[index].process;
    for (std::size_t i = index; i-- > 0 && facts_[index].at - facts_[i].at < burst_gap_;) {
      if (facts_[i].process != client) continue;
      if (is_phase_change(facts_[i])) break;
      if (is_request(facts_[i])) index = i;
    }
    return index;
  }

  FaultPoint at_request(std::size_t index, Stage stage, bool to_any_node) const {
    const Fact& request = facts_[index];
    const std::size_t anchor = anchor_before(start_of_burst(index), request.process);
    std::set<std::pair<TrueTime, ProcessId>> burst;  // what is written at once to one node is read at once
    TrueTime first = request.at;
    for (std::size_t i = index; i > anchor && first - facts_[i].at < burst_gap_; --i) {
      const Fact& fact = facts_[i];
      if (!is_request(fact) || fact.process != request.process || (names_lock(fact) && !names_lock(request))) continue;
      first = fact.at;  // also of a handshake, which a real connection may not need
      if (names_lock(fact) == names_lock(request) && (to_any_node || fact.peer == request.peer))
        burst.insert({fact.at, fact.peer});
    }
    FaultPoint point = at_fact(anchor);
    point.delay = std::max<Duration>(first - point.anchor.at - 30ms, 0s);
    // What matters about a waiter's attempt is that it is the first after a release, not how soon it comes.
    if (point.anchor.kind == FactKind::release_started && point.anchor.process != request.process &&
        names_lock(request) && std::none_of(&facts_[anchor], &facts_[index], [&](const Fact& fact) {
          return is_request(fact) && fact.process == request.process && fact.at < first;
        }))
      point.delay = std::min<Duration>(point.delay, 2ms);
    point.client = request.process;
    point.request = {request.process, to_any_node ? ProcessId() : request.peer, names_lock(request), burst.size(),
                     stage};
    return point;
  }

  const Run& run_;
  const Trace& trace_;
  std::span<const Fact> facts_;
  Duration burst_gap_;  // requests this close together follow from each other; after a longer gap a timer has fired
};

/// How far a client has come: its grants, and its last change of phase. A refused client is still trying.
using Progress = std::pair<std::size_t, FactKind>;

/// Each that it has between two times.
std::vector<Progress> progress_of(const Trace& trace, ProcessId client, TrueTime from, TrueTime until) {
  std::vector<Progress> found = {{0, FactKind::started}};
  for (const Fact& fact : trace.facts()) {
    if (fact.at > until || fact.process != client || !is_phase_change(fact)) continue;
    const Progress next = {found.back().first + (fact.kind == FactKind::granted ? 1 : 0),
                           fact.kind == FactKind::refused ? FactKind::acquire_started : fact.kind};
    if (fact.at < from) found.clear();
    found.push_back(next);
  }
  return found;
}

std::string progress_text(const Progress& progress) {
  const std::string_view phase = progress.second == FactKind::started           ? "yet to acquire"
                                 : progress.second == FactKind::acquire_started ? "acquiring"
                                 : progress.second == FactKind::granted         ? "in the critical section"
                                 : progress.second == FactKind::release_started ? "releasing"
                                                                                : "past its release";
  return progress.first > 1 ? fmt::format("{} after {} grants", phase, progress.first) : std::string(phase);
}

}  // namespace

std::vector<FaultPoint> fault_points(const Scenario& scenario, const Run& simulated) {
  std::vector<FaultPoint> points;
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    const FaultSpec& fault = scenario.faults[i];
    const PointFinder finder(scenario, simulated);
    if (const std::optional<FaultPoint> point = fault.when ? finder.find(fault) : finder.find_by_time(fault))
      points.emplace_back(*point).fault = i;
  }
  return points;
}

std::string missed_point(const Scenario& scenario, const std::vector<FaultPoint>& points, const Run& simulated,
                         const Run& real) {
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    const FaultSpec& fault = scenario.faults[i];
    const TrueTime planned = simulated.fault_begins[i], began = real.fault_begins[i];
    if (planned == TrueTime::max() || fault.every || fault.rate) continue;
    const std::string name = scenario.faults.size() == 1 ? "the fault" : fmt::format("fault {}", i + 1);
    if (began == TrueTime::max()) return name + " was never triggered";
    const std::vector<ProcessId> expected = order_of_grants(simulated.trace, planned),
                                 found = order_of_grants(real.trace, began);
    if (const auto [one, other] = std::mismatch(expected.begin(), expected.end(), found.begin(), found.end());
        one != expected.end() && other != found.end())
      return fmt::format("before {}, the lock went to {} instead of {}", name, real.trace.name_of(*other),
                         real.trace.name_of(*one));
    const auto point =
        std::find_if(points.begin(), points.end(), [i](const FaultPoint& one) { return one.fault == i; });
    for (std::uint32_t id = 1; id <= real.trace.processes().size(); ++id) {
      const ProcessId client(id);
      const bool is_aimed_at =
          concerns(fault, real.trace.name_of(client)) || (point != points.end() && point->client == client);
      const Duration tolerance = is_aimed_at ? 0ns : phase_tolerance;
      const std::vector<Progress> allowed =
          progress_of(simulated.trace, client, planned - tolerance, planned + tolerance);
      const Progress progress = progress_of(real.trace, client, began, began).back();
      if (std::count(allowed.begin(), allowed.end(), progress) > 0) continue;
      // Of the others only the holder matters: who else is waiting by then depends on the libraries' random delays.
      const bool should_hold = std::all_of(allowed.begin(), allowed.end(),
                                           [](const Progress& one) { return one.second == FactKind::granted; });
      if (should_hold || is_aimed_at)
        return fmt::format("{} came when {} was {}, not {}", name, real.trace.name_of(client), progress_text(progress),
                           progress_text(progress_of(simulated.trace, client, planned, planned).back()));
    }
  }
  return "";
}

FaultTriggers::FaultTriggers(const std::vector<FaultPoint>& points, std::function<void(std::size_t)> trigger)
    : trigger_(std::move(trigger)) {
  for (const FaultPoint& point : points) {
    Waiting& waiting = waiting_.emplace_back(Waiting{point});
    if (point.anchor.kind == FactKind::started) waiting.from = TrueTime() + point.delay;  // before anybody watches
  }
}

void FaultTriggers::saw(const Fact& fact) {
  for (Waiting& waiting : waiting_) {
    if (is_like(fact, waiting.point.anchor) && ++waiting.anchors == waiting.point.nth_anchor)
      waiting.from = fact.at + waiting.point.delay;
    if (fact.at < waiting.from) continue;
    if (!waiting.point.request)
      fire(waiting);
    else if (wire::op::all.has(fact.operation))
      follow_request(waiting, fact);
  }
}

void FaultTriggers::follow_request(Waiting& waiting, const Fact& fact) {
  const FaultPoint::Request& wanted = *waiting.point.request;
  if (fact.kind == FactKind::message_delivered) {
    if (fact.message == waiting.request) reach(waiting, Stage::delivered);
    if (fact.message == waiting.reply) reach(waiting, Stage::reply_delivered);
  } else if (waiting.request) {
    if (static_cast<std::uint64_t>(fact.value) != waiting.request.value) return;
    waiting.reply = fact.message;
    reach(waiting, Stage::replied);
  } else if (fact.process == wanted.client && (!wanted.node || fact.peer == wanted.node) &&
             (fact.operation == wire::op::lock_request) == wanted.names_lock && ++waiting.requests == wanted.nth) {
    waiting.request = fact.message;
    reach(waiting, Stage::sent);
  }
}

void FaultTriggers::written(ProcessId client) {
  for (Waiting& waiting : waiting_)
    if (waiting.point.request && waiting.point.client == client && waiting.from != TrueTime::max())
      reach(waiting, Stage::written);
}

void FaultTriggers::executed(MessageId request) {
  for (Waiting& waiting : waiting_)
    if (waiting.request == request) reach(waiting, Stage::executed);
}

void FaultTriggers::poll(TrueTime now) {
  for (Waiting& waiting : waiting_)
    if (!waiting.point.request && now >= waiting.from) fire(waiting);
}

void FaultTriggers::reach(Waiting& waiting, Stage stage) {
  if (waiting.point.request->stage == stage) fire(waiting);
}

void FaultTriggers::fire(Waiting& waiting) {
  if (!std::exchange(waiting.is_over, true)) trigger_(waiting.point.fault);
}

}  // namespace lockstep::confirm
