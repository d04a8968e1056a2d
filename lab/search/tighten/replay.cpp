#include "lab/search/tighten/replay.hpp"

#include <algorithm>
#include <cmath>

namespace lockstep::tightening {
namespace {

/// A draw is answered so that its event comes at this time, whenever it is drawn.
struct Aim {
  TrueTime at{};
  Range range{};
  double rate = 1;  ///< of the clock that counts it
};
/// By stream and ordinal.
using Aims = std::map<std::pair<std::string, std::uint64_t>, Aim>;

Scenario aimed(Scenario scenario, const Aims& aims, const TimedRun& before) {
  const Redraw redraw = [&aims](const Draw& draw, TrueTime now) {
    const auto found = aims.find({draw.stream, draw.ordinal});
    if (found == aims.end()) return draw.value;
    const Aim& aim = found->second;
    const Duration length(std::llround(static_cast<double>((aim.at - now).count()) * aim.rate));
    return std::clamp(length, aim.range.min, aim.range.max);
  };
  scenario.choices = timed_run(scenario, redraw, 10'000 + 20 * before.run.counters.events).run.choices;
  for (ClientSpec& client : scenario.clients)
    std::erase_if(scenario.choices, [&client](const Choice& choice) {
      const bool is_start = choice.stream == "client/" + client.name + "/start";
      if (is_start) client.starts = Distribution::constant(Duration(choice.value));
      return is_start;
    });
  return scenario;
}

bool is_added_drift(const Scenario& scenario, std::size_t index, const BoundQuestion& question) {
  return index >= question.own_faults && scenario.faults[index].kind == FaultKind::drift;
}

/// The timer with which the client's last attempt before that grant began.
std::optional<EventId> last_retry(const TimedRun& timed, const Acquisition& call) {
  const std::size_t first = timed.events[timed.event_of_fact[call.started.fact]].rank;
  for (EventId id = timed.events[timed.event_of_fact[call.granted.fact]].parent; timed.events[id].rank > first;
       id = timed.events[id].parent)
    if (timed.events[id].kind == Event::Kind::timer && timed.events[id].process == call.client) return id;
  return std::nullopt;
}

}  // namespace

void set_drift(Scenario& scenario, std::size_t own_faults, const std::vector<std::string>& fast,
               const std::vector<std::string>& slow, Amount ppm) {
  std::vector<FaultSpec>& faults = scenario.faults;
  faults.erase(std::remove_if(faults.begin() + static_cast<std::ptrdiff_t>(own_faults), faults.end(),
                              [](const FaultSpec& fault) { return fault.kind == FaultKind::drift; }),
               faults.end());
  for (const bool is_fast : {false, true}) {
    const std::vector<std::string>& processes = is_fast ? fast : slow;
    if (processes.empty() || ppm == 0) continue;
    std::string name = is_fast ? "injected-fast" : "injected-slow";
    while (std::any_of(faults.begin(), faults.end(), [&name](const FaultSpec& one) { return one.name == name; }))
      name += 'b';
    faults.push_back({.name = name,
                      .at = Distribution(),
                      .kind = FaultKind::drift,
                      .processes = processes,
                      .ppm = static_cast<double>(is_fast ? ppm : -ppm)});
  }
}

Scenario with_unknown(Scenario scenario, const BoundQuestion& question, Amount value) {
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    FaultSpec& fault = scenario.faults[i];
    if (question.is_unknown(fault, i)) fault.lasts = Distribution::constant(std::chrono::microseconds(value));
    if (!question.length_of && is_added_drift(scenario, i, question))
      fault.ppm = std::copysign(static_cast<double>(value), fault.ppm);
  }
  return scenario;
}

Amount unknown_in(const Scenario& scenario, const BoundQuestion& question) {
  Amount value = 0;
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    const FaultSpec& fault = scenario.faults[i];
    if (fault.lasts && question.is_unknown(fault, i))
      value = std::max<Amount>(value, std::chrono::ceil<std::chrono::microseconds>(fault.lasts->base()).count());
    if (!question.length_of && is_added_drift(scenario, i, question))
      value = std::max<Amount>(value, std::llround(std::abs(fault.ppm)));
  }
  return value;
}

Scenario scenario_at(Scenario scenario, const BoundQuestion& question, const TimedRun& timed,
                     const Constraints& constraints, const Assumptions& assumptions,
                     const std::vector<TrueTime>& times) {
  Aims aims;
  for (const Constraint& one : constraints.all) {
    const EventId id = std::max(one.from, one.to);
    if (one.may_be_dropped() || one.kind == Constraint::Kind::violation || id >= timed.events.size()) continue;
    const Event& event = timed.events[id];
    if (event.kind == Event::Kind::fault && one.kind == Constraint::Kind::step && event.fault >= question.own_faults) {
      FaultSpec& fault = scenario.faults[event.fault];
      (fault.at ? *fault.at : fault.after) = Distribution::constant(times[id] - times[event.parent]);
    } else if (event.draw && event.kind != Event::Kind::fault) {
      const Draw& draw = timed.draws[*event.draw];
      Aim& aim = aims[{draw.stream, draw.ordinal}];
      aim.at = times[id];
      aim.rate = one.is_on_clock ? assumptions.rate_of(one.process) : 1;
      (one.to == id ? aim.range.min : aim.range.max) = std::chrono::abs(one.length);
    }
  }
  std::vector<std::string> fast, slow;
  for (std::uint32_t id = 1; id < assumptions.signs.size(); ++id)
    if (assumptions.signs[id] != 0)
      (assumptions.signs[id] > 0 ? fast : slow).emplace_back(timed.run.trace.name_of(ProcessId(id)));
  set_drift(scenario, question.own_faults, fast, slow, assumptions.drift);
  if (question.length_of) scenario = with_unknown(std::move(scenario), question, assumptions.unknown_length / 1us);
  return aimed(std::move(scenario), aims, timed);
}

std::optional<Scenario> without_retries(const Scenario& scenario, const BoundQuestion& question, const TimedRun& timed,
                                        ProcessId client) {
  const std::span<const Acquisition> calls = timed.run.history.acquisitions();
  const auto call = std::find_if(calls.begin(), calls.end(), [client](auto& one) { return one.client == client; });
  const auto starts = question.starts.find(timed.run.trace.name_of(client));
  if (call == calls.end() || !call->granted || starts == question.starts.end()) return std::nullopt;
  const std::optional<EventId> retry = last_retry(timed, *call);
  if (!retry) return std::nullopt;
  const Event& last = timed.events[*retry];

  Aims aims;
  std::map<std::string, std::uint64_t> left_out;  // by stream
  std::vector<bool> is_of_earlier_attempt(timed.events.size());
  for (EventId id = origin + 1; id < timed.events.size(); ++id) {
    const Event& event = timed.events[id];
    const Event& parent = timed.events[event.parent];
    is_of_earlier_attempt[id] = id != *retry && (is_of_earlier_attempt[event.parent] ||
                                                 event.parent == timed.event_of_fact[call->started.fact]);
    if (!event.draw || event.kind == Event::Kind::fault) continue;
    const Draw& draw = timed.draws[*event.draw];
    const Range same{draw.value, draw.value};
    if (is_of_earlier_attempt[id] || id == *retry) {
      ++left_out[draw.stream];
    } else if (draw.of != Draw::Of::start || event.process != client) {
      aims[{draw.stream, draw.ordinal - left_out[draw.stream]}] = {event.at, same};
    } else {
      const double rate = static_cast<double>(draw.value.count()) / static_cast<double>((event.at - parent.at).count());
      aims[{draw.stream, draw.ordinal}] = {event.at + (last.at - call->started.at), starts->second, rate};
    }
  }
  return aimed(scenario, aims, timed);
}

}  // namespace lockstep::tightening
