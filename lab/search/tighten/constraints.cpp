#include "lab/search/tighten/constraints.hpp"

#include <algorithm>
#include <cmath>

#include "sim/trace/clock_history.hpp"

namespace lockstep::tightening {
namespace {

using Kind = Constraint::Kind;

/// The probe lengthens each draw by one step and the unknown by half of one. Clocks round by a nanosecond.
constexpr Duration probe_step = 16ns, probe_noise = 3ns;
/// Redis keeps a deadline in milliseconds, and a key through all of the last one.
constexpr Duration key_grain = 1ms;

bool is_lease_claim(const Fact& fact) {
  return (fact.kind == FactKind::granted || fact.kind == FactKind::extended) && fact.value != never_ends;
}

/// A start at zero has no timer that could be moved.
Duration with_timed_start(const Draw& draw, TrueTime /*now*/) {
  return draw.of == Draw::Of::start ? std::max(draw.value, 1ns) : draw.value;
}

TimedRun probe_of(Scenario scenario, const BoundQuestion& question, std::uint64_t events_max) {
  for (std::size_t i = question.own_faults; i < scenario.faults.size(); ++i) {
    FaultSpec& fault = scenario.faults[i];
    if (fault.lasts && question.is_unknown(fault, i))
      fault.lasts = Distribution::constant(fault.lasts->base() + probe_step / 2);
    if (fault.at && fault.at->base() > probe_step) fault.at = Distribution::constant(fault.at->base() - probe_step);
  }
  const Redraw later = [](const Draw& draw, TrueTime now) {
    const bool moves = draw.of <= Draw::Of::start || (draw.of <= Draw::Of::fault_delay && draw.value > 0ns);
    return with_timed_start(draw, now) + (moves ? probe_step : 0ns);
  };
  return timed_run(std::move(scenario), later, events_max);
}

class ConstraintBuilder {
 public:
  ConstraintBuilder(const Scenario& scenario, const BoundQuestion& question, const TimedRun& timed,
                    const TimedRun& probe, const Violation& violation)
      : scenario_(scenario),
        question_(question),
        timed_(timed),
        probe_(probe),
        violation_(violation),
        trace_(timed.run.trace),
        clocks_(trace_),
        probe_clocks_(probe.run.trace),
        horizon_(timed.events[timed.event_of_fact[violation.fact]].rank),
        twins_(timed.events.size()),
        is_kept_(timed.events.size()),
        lines_(trace_.processes().size() + 1) {
    out_.variables = timed.events.size();
    out_.wall_clocks.resize(lines_.size());
    out_.may_drift.resize(lines_.size());
    for (std::uint32_t id = 1; id < lines_.size(); ++id) {
      out_.wall_clocks[id] = clocks_.read(ProcessId(id), ClockKind::wall, TrueTime());
      out_.may_drift[id] = question.drifting.contains(trace_.name_of(ProcessId(id)));
    }
  }

  Constraints build() && {
    match_probe();
    is_kept_[origin] = true;
    for (const EventId id : until_violation()) {
      keep(id);
      add_orders(id);
      add_keys(id);
    }
    for (const EventId id : until_violation()) {
      for (const EventId child : event(id).children) add_outlook(child);
      for (std::size_t fact = event(id).first_fact; fact < event(id).end_fact; ++fact)
        if (is_lease_claim(trace_.facts()[fact])) add_lease(id, fact);
    }
    add_overlap();
    return std::move(out_);
  }

 private:
  struct Key {
    EventId set = origin;
    TrueTime ends{};
    Duration grain{0}, rounded_off{0};
  };

  const Event& event(EventId id) const { return timed_.events[id]; }
  std::span<const EventId> until_violation() const { return std::span(timed_.order).first(horizon_ + 1); }

  /// An event is the same in both runs if its parent is, and has posted the same.
  void match_probe() {
    twins_[origin] = origin;
    for (EventId id = origin; id < twins_.size(); ++id) {
      const std::optional<EventId> twin = twins_[id];
      if (!twin) continue;
      const std::vector<EventId>&own = event(id).children, &other = probe_.events[*twin].children;
      for (std::size_t i = 0; i < std::min(own.size(), other.size()); ++i)
        if (const Event& one = probe_.events[other[i]];
            one.kind == event(own[i]).kind && one.process == event(own[i]).process)
          twins_[own[i]] = other[i];
    }
  }

  std::optional<Duration> shift_of(EventId id) const {
    const std::optional<EventId> twin = twins_[id];
    return twin ? std::optional(probe_.events[*twin].at - event(id).at) : std::nullopt;
  }

  /// The latest event of its process, up to `set_in`, that the probe has moved as much as this deadline; and whether
  /// the unknown length lies between them.
  std::pair<EventId, int> anchor_of(ProcessId process, EventId set_in, std::optional<Duration> shift) const {
    for (int unknowns = 0; shift && unknowns <= (question_.length_of ? 1 : 0); ++unknowns) {
      const auto fits = [&](EventId id) {
        const std::optional<Duration> own = shift_of(id);
        return own && std::chrono::abs(*shift - *own - unknowns * probe_step / 2) <= probe_noise;
      };
      if (fits(set_in)) return {set_in, unknowns};
      for (std::size_t rank = event(set_in).rank; rank-- > 0;)
        if (const EventId id = timed_.order[rank];
            (id == origin ||
             ((event(id).process == process || event(id).kind == Event::Kind::fault) && !event(id).children.empty())) &&
            fits(id))
          return {id, unknowns};
    }
    return {set_in, 0};
  }

  /// A true length as the process's clock has counted it, if that clock may get another rate.
  Duration on_clock(ProcessId process, Duration length) const {
    if (!out_.may_drift[process.value]) return length;
    const auto rate = static_cast<double>(clocks_.segments(process, ClockKind::monotonic).back().rate());
    return length + Duration(std::llround(static_cast<double>(length.count()) * rate / 1e9));
  }

  void add_range(Constraint least, Range range) {
    least.length = range.min;
    Constraint most = least;
    std::swap(most.from, most.to);
    most.length = -range.max;
    most.times_unknown = -least.times_unknown;
    out_.all.insert(out_.all.end(), {least, most});
  }

  /// A timer or a lease, which ends at `at`.
  void add_deadline(Kind kind, ProcessId process, EventId set_in, std::size_t variable, TrueTime at,
                    std::optional<Duration> shift) {
    const auto [anchor, unknowns] = anchor_of(process, set_in, shift);
    keep(anchor);
    const Duration length = on_clock(process, at - event(anchor).at - unknowns * unknown_length());
    add_range({kind, anchor, variable, {}, process, out_.may_drift[process.value], unknowns}, {length, length});
    // A timer whose time has passed when it is set would be another course.
    if (anchor != set_in && at >= event(set_in).at) add_order(set_in, variable, at);
  }

  Duration unknown_length() const {
    for (std::size_t i = 0; i < scenario_.faults.size(); ++i)
      if (const FaultSpec& fault = scenario_.faults[i]; fault.lasts && question_.is_unknown(fault, i))
        return fault.lasts->base();
    return 0s;
  }

  Range delay_range(const Event& message, const Draw& draw) const {
    const std::string from(trace_.name_of(message.sender)), to(trace_.name_of(message.process));
    for (const auto& link : {std::pair(from, to), std::pair(to, from)})
      if (const auto found = question_.delays.find(link); found != question_.delays.end()) return found->second;
    return draw.range;
  }

  Range timer_range(const Event& timer, const Draw& draw) const {
    const auto start = question_.starts.find(trace_.name_of(timer.process));
    if (draw.of == Draw::Of::start && start != question_.starts.end()) return start->second;
    return {std::min(draw.range.min, draw.value), std::max(draw.range.max, draw.value)};
  }

  void add_fault(EventId id) {
    const Event& own = event(id);
    const Duration length = own.at - event(own.parent).at;
    const bool is_end = own.draw && timed_.draws[*own.draw].of == Draw::Of::fault_length;
    const bool is_begin = !is_end && (own.draw || own.parent == origin);
    const FaultSpec& fault = scenario_.faults.at(own.fault);
    if (is_end && question_.is_unknown(fault, own.fault))
      add_range({.kind = Kind::fault, .from = own.parent, .to = id, .times_unknown = 1}, {});
    else if (is_begin && own.fault >= question_.own_faults && fault.kind != FaultKind::drift)
      add_range({Kind::step, own.parent, id}, {0s, scenario_.duration});
    else
      add_range({is_begin ? Kind::step : Kind::fault, own.parent, id}, {length, length});
  }

  /// Ties the event to the one that has caused it, and so on to the origin.
  void keep(EventId last) {
    for (EventId id = last; !is_kept_[id]; id = event(id).parent) {
      is_kept_[id] = true;
      const Event& own = event(id);
      const Duration length = own.at - event(own.parent).at;
      const Draw* const draw = own.draw ? &timed_.draws[*own.draw] : nullptr;
      if (own.kind == Event::Kind::fault)
        add_fault(id);
      else if (own.kind == Event::Kind::message)
        add_range({Kind::message, own.parent, id}, draw != nullptr ? delay_range(own, *draw) : Range{length, length});
      else if (own.kind == Event::Kind::timer && draw != nullptr)
        add_range({Kind::timer, own.parent, id, {}, own.process, out_.may_drift[own.process.value]},
                  timer_range(own, *draw));
      else if (own.kind == Event::Kind::timer)
        add_deadline(Kind::timer, own.process, own.parent, id, own.at, shift_of(id));
      else
        add_range({Kind::step, own.parent, id}, {length, length});
    }
  }

  void add_order(EventId before, std::size_t after, TrueTime after_at, Kind kind = Kind::order) {
    if (before != after)
      out_.all.push_back({.kind = kind, .from = before, .to = after, .slack = after_at - event(before).at});
  }

  bool has_fact(EventId id, FactKind kind) const {
    const std::span<const Fact> facts = timed_.facts_of(id);
    return std::any_of(facts.begin(), facts.end(), [kind](const Fact& fact) { return fact.kind == kind; });
  }

  /// The events of each process keep their order. A server's timers that do nothing visible are left out.
  void add_orders(EventId id) {
    const Event& own = event(id);
    std::set<ProcessId> touched;
    for (const Fact& fact : timed_.facts_of(id))
      touched.insert(fact.kind == FactKind::message_lost ? own.process : fact.process);
    if (own.kind == Event::Kind::timer && own.process && trace_.role_of(own.process) == Role::client)
      touched.insert(own.process);
    touched.erase(ProcessId());
    for (const ProcessId process : touched) {
      std::vector<EventId>& line = lines_[process.value];
      if (!line.empty() && line.back() != own.parent) add_order(line.back(), id, own.at);
      line.push_back(id);
    }
  }

  /// What has been posted but does not run before the violation does not come sooner either. A message is lost if its
  /// receiver is down when it is sent.
  void add_outlook(EventId id) {
    const Event& own = event(id);
    if (!own.process && own.kind != Event::Kind::fault) return;
    if (own.kind == Event::Kind::message)
      for (const EventId restart : lines_[own.process.value]) {
        if (event(restart).kind != Event::Kind::fault || !has_fact(restart, FactKind::restarted)) continue;
        const auto [first, second] = event(restart).rank < event(own.parent).rank ? std::pair(restart, own.parent)
                                                                                  : std::pair(own.parent, restart);
        add_order(first, second, event(second).at);
      }
    if (own.rank <= horizon_ || own.at == TrueTime::max()) return;
    if (own.kind == Event::Kind::timer && trace_.role_of(own.process) != Role::client) return;
    keep(id);
    if (own.cancelled_by && event(*own.cancelled_by).rank <= horizon_) return add_order(*own.cancelled_by, id, own.at);
    std::set<ProcessId> touched = {own.process};
    for (const Fact& fact : timed_.facts_of(id)) touched.insert(own.process ? own.process : fact.process);
    for (const ProcessId process : touched)
      if (const std::vector<EventId>& line = lines_[process.value]; !line.empty() && line.back() != own.parent)
        add_order(line.back(), id, own.at);
  }

  /// A command finds each of its keys alive or expired, by the clock at its beginning.
  void add_keys(EventId id) {
    const EventId begin = event(id).kind == Event::Kind::step ? event(id).parent : id;
    const TrueTime at = event(begin).at;
    if (has_fact(id, FactKind::command_executed)) {
      std::set<std::pair<ProcessId, Resource>> seen;
      for (const Fact& fact : timed_.facts_of(id))
        if (const auto found = keys_.find({fact.process, fact.resource});
            found != keys_.end() && seen.insert(found->first).second)
          add_lookup(begin, fact.process, found->second);
    }
    for (const Fact& fact : timed_.facts_of(id)) {
      const bool sets = fact.kind == FactKind::key_set || fact.kind == FactKind::key_retimed;
      if (fact.kind == FactKind::memory_lost)
        std::erase_if(keys_, [&fact](const auto& key) { return key.first.first == fact.process; });
      if (sets || fact.kind == FactKind::key_deleted || fact.kind == FactKind::key_expired ||
          fact.kind == FactKind::key_evicted || fact.kind == FactKind::key_lost)
        keys_.erase({fact.process, fact.resource});
      if (!sets || fact.value == no_deadline) continue;
      const Duration deadline(fact.value), grain = deadline % key_grain == 0ns ? key_grain : 0ns;
      const TrueTime ends = clocks_.first_at(fact.process, ClockKind::wall, deadline + grain, at);
      const Duration phase = clocks_.read(fact.process, ClockKind::wall, at) % key_grain;
      if (ends != TrueTime::max())
        keys_[{fact.process, fact.resource}] = {begin, ends, grain, grain == 0ns ? 0ns : grain - phase};
    }
  }

  void add_lookup(EventId lookup, ProcessId server, const Key& key) {
    const Duration ttl = on_clock(server, key.ends - event(key.set).at) - key.rounded_off;
    const Duration late = event(lookup).at - key.ends;
    const bool drifts = out_.may_drift[server.value];
    out_.all.push_back(
        late >= 0ns ? Constraint{Kind::key_expired, key.set, lookup, ttl, server, drifts, 0, Duration::max(), key.grain}
                    : Constraint{Kind::key_alive, lookup, key.set, -ttl, server, drifts, 0, -late});
  }

  static TrueTime end_of_lease(const ClockHistory& clocks, const Fact& claim) {
    return clocks.first_at(claim.process, claim.clock, Duration(claim.value), claim.at);
  }

  /// The client may compare its clock with the end of its lease at any of its events.
  void add_lease(EventId id, std::size_t fact) {
    const Fact& claim = trace_.facts()[fact];
    const TrueTime ends = end_of_lease(clocks_, claim);
    if (ends == TrueTime::max() || ends <= claim.at) return;
    std::optional<Duration> shift;
    if (const std::optional<EventId> twin = twins_[id])
      for (const Fact& other : probe_.facts_of(*twin))
        if (is_lease_claim(other) && other.resource == claim.resource)
          shift = end_of_lease(probe_clocks_, other) - ends;
    const std::size_t variable = lease_ends_[claim.acquisition] = out_.variables++;
    add_deadline(Kind::lease, claim.process, id, variable, ends, shift);
    const std::vector<EventId>& line = lines_[claim.process.value];
    const auto later =
        std::partition_point(line.begin(), line.end(), [&](EventId one) { return event(one).at < ends; });
    if (later != line.begin()) add_order(*std::prev(later), variable, ends);
  }

  /// The later holder comes before the earlier one has left. Any other violation lies in the order at the servers.
  void add_overlap() {
    if (violation_.check != Check::lease_overlap && violation_.check != Check::mutual_exclusion) return;
    const EventId comes = timed_.order[horizon_];
    const Acquisition* earlier = nullptr;
    for (const Acquisition& one : timed_.run.history.acquisitions())
      if (one.resource == violation_.resource && one.granted.fact < violation_.fact &&
          one.belief_ended.at >= violation_.at && one.client != trace_.facts()[violation_.fact].process &&
          std::count(violation_.clients.begin(), violation_.clients.end(), one.client) > 0)
        earlier = &one;
    if (earlier == nullptr) return;
    if (earlier->why_ended != BeliefEnd::still_inside) {
      const EventId leaves = timed_.event_of_fact[earlier->belief_ended.fact];
      keep(leaves);
      add_order(comes, leaves, TrueTime::max(), Kind::violation);
    }
    if (const auto lease = lease_ends_.find(earlier->id);
        lease != lease_ends_.end() && violation_.check == Check::lease_overlap)
      add_order(comes, lease->second, TrueTime::max(), Kind::violation);
  }

  const Scenario& scenario_;
  const BoundQuestion& question_;
  const TimedRun &timed_, &probe_;
  const Violation& violation_;
  const Trace& trace_;
  const ClockHistory clocks_, probe_clocks_;
  const std::size_t horizon_;                  // the rank of the violation's event
  std::vector<std::optional<EventId>> twins_;  // in the probe
  std::vector<bool> is_kept_;
  std::vector<std::vector<EventId>> lines_;  // by process, up to the violation
  std::map<std::pair<ProcessId, Resource>, Key> keys_;
  std::map<AcquisitionId, std::size_t> lease_ends_;  // the variable of the latest
  Constraints out_;
};

}  // namespace

const Violation* violation_of(const Run& run, Check check) {
  const auto found = std::find_if(run.violations.begin(), run.violations.end(),
                                  [check](const Violation& one) { return one.check == check; });
  return found == run.violations.end() ? nullptr : &*found;
}

std::optional<std::pair<TimedRun, Constraints>> constraints_of(const Scenario& scenario, const BoundQuestion& question,
                                                               std::uint64_t events_max) {
  TimedRun timed = timed_run(scenario, with_timed_start, events_max);
  const Violation* const violation = violation_of(timed.run, question.check);
  if (violation == nullptr) return std::nullopt;
  const TimedRun probe = probe_of(scenario, question, events_max);
  Constraints constraints = ConstraintBuilder(scenario, question, timed, probe, *violation).build();
  return std::pair(std::move(timed), std::move(constraints));
}

}  // namespace lockstep::tightening
