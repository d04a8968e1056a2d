#include "lab/teach/schedule/moves.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "lab/analysis/index/wording.hpp"
#include "lab/scenario/triggers.hpp"
#include "lab/teach/schedule/events.hpp"
#include "sim/kernel/ascii.hpp"
#include "sim/kernel/phrases.hpp"

namespace lockstep::schedule {
namespace {

/// From what is on the screen to the move.
constexpr Duration reaction_time = 1us;
constexpr std::size_t overtaken_max = 30;

struct MoveRow {
  std::string_view title;
  FaultKind fault;
  bool ends_it = false;
};
constexpr std::array<MoveRow, 11> move_rows = {{{"Hold", FaultKind::stall},
                                                {"Deliver", FaultKind::stall, true},
                                                {"Drop", FaultKind::loss},
                                                {"Pause", FaultKind::stop},
                                                {"Resume", FaultKind::stop, true},
                                                {"Crash", FaultKind::crash},
                                                {"Restart", FaultKind::crash, true},
                                                {"Isolate", FaultKind::partition},
                                                {"Reconnect", FaultKind::partition, true},
                                                {"Clock forward", FaultKind::step_clock},
                                                {"Clock back", FaultKind::step_clock}}};

const MoveRow& row_of(Move::Kind kind) { return move_rows.at(static_cast<std::size_t>(kind)); }

auto fault_named(Scenario& scenario, const std::string& name) {
  return std::find_if(scenario.faults.begin(), scenario.faults.end(), [&](auto& one) { return one.name == name; });
}

void add_move(Scenario& scenario, FaultSpec fault) {
  for (int number = 1; number == 1 || fault_named(scenario, fault.name) != scenario.faults.end(); ++number)
    fault.name = fmt::format("move-{}", number);
  scenario.faults.push_back(std::move(fault));
}

/// A client's last event, which marks its line. For a server, or a client without one, that of any client.
std::optional<std::size_t> last_client_event(const picture::Recording& recording, ProcessId process, TrueTime at) {
  using enum FactKind;
  const Trace& trace = recording.trace();
  std::optional<std::size_t> of_any;
  for (std::size_t i = recording.fact_at(at); i > 0; --i) {
    const Fact& fact = recording.fact(i);
    // The locks of jobs have no name in a scenario.
    if (fact.kind != message_sent && fact.kind != message_delivered &&
        (fact.kind != granted || recording.scenario.jobs))
      continue;
    if (trace.role_of(fact.process) != Role::client) continue;
    if (fact.process == process || trace.role_of(process) != Role::client) return i;
    if (!of_any) of_any = i;
  }
  return of_any;
}

/// Redis removes an expired key only when it is used, so a clock that is set back before then revives it.
bool has_revivable_key(const picture::Recording& recording, ProcessId server, TrueTime now) {
  std::map<Resource, std::size_t> last_changes;
  for (std::size_t i = 0, last = recording.fact_at(now); i <= last; ++i)
    if (const Fact& fact = recording.fact(i); fact.process == server && fact.kind >= FactKind::key_set &&
                                              fact.kind <= FactKind::key_expired && fact.kind != FactKind::key_retimed)
      last_changes[fact.resource] = i;
  return std::any_of(recording.story.keys.begin(), recording.story.keys.end(), [&](const exports::KeyLease& key) {
    return key.node == server && key.end == exports::KeyLease::End::expired && key.life.end <= now &&
           last_changes[key.resource] == key.fact;
  });
}

Duration ttl_or_quarter(const Scenario& scenario) {
  const Duration ttl = scenario.algorithm.ttl;
  return ttl > 0ns && ttl < 1h ? ttl : scenario.duration / 4;
}

/// When the last of them has arrived and been handled.
TrueTime arrival_in(const Scenario& scenario, const std::vector<Flight>& flights) {
  std::set<std::pair<MessageId, ProcessId>> awaited;
  for (const Flight& flight : flights) awaited.insert({flight.trip->message, flight.trip->from});
  TrueTime arrived;
  const auto until_handled = [&](const RunProgress& now) {
    if (now.fact != nullptr && now.fact->kind == FactKind::message_delivered &&
        awaited.erase({now.fact->message, now.fact->peer}) > 0)
      arrived = now.at;
    return awaited.empty() && now.at > arrived + prompt_reply ? WatchWord::stop_here : WatchWord::go_on;
  };
  const Run seen = run(scenario, {.observers = {until_handled}, .defers_digest = true});
  const exports::Story story(seen.trace, seen.history);
  TrueTime last;
  for (const Flight& flight : flights) {
    const auto same = std::find_if(story.trips.begin(), story.trips.end(), [&](const exports::Trip& trip) {
      return trip.message == flight.trip->message && trip.from == flight.trip->from;
    });
    last = std::max(last, same == story.trips.end() ? TrueTime::max() : handled_at(story, *same));
  }
  return last;
}

}  // namespace

std::string_view title_of_move(Move::Kind kind) { return row_of(kind).title; }

std::string words_for(const explore::MenuItem& item) {
  const auto row = std::find_if(move_rows.begin(), move_rows.end(), [&](auto& one) { return one.fault == item.kind; });
  if (row == move_rows.end()) return "";
  const std::string targets = item.targets.empty() ? "any process" : in_a_row(item.targets);
  const bool is_clock = row->fault == FaultKind::step_clock;
  std::string text = is_clock ? "move the clock of " : lower(row->title) + ' ';
  if (row->fault != FaultKind::stall && row->fault != FaultKind::loss)
    text += targets;
  else
    text += item.targets.empty() ? "messages" : (targets == "servers" ? "messages between " : "messages of ") + targets;
  if (item.bound == explore::unbounded || row->fault == FaultKind::loss) return text;
  return fmt::format("{} {} up to {}", text, is_clock ? "by" : "for", exports::short_length(Duration(item.bound)));
}

Moves::Moves(const picture::Recording& recording, TrueTime now, const explore::Menu* allowed)
    : recording_(recording), now_(now), allowed_(allowed), flights_(flights_at(recording, now)) {}

const explore::MenuItem* Moves::item_for(const FaultSpec& fault) const {
  if (allowed_ != nullptr)
    for (const explore::MenuItem& item : *allowed_)
      if (item.kind == fault.kind && strikes_target(fault, item, recording_.scenario)) return &item;
  return nullptr;
}

std::optional<Distribution> Moves::longest(const FaultSpec& fault) const {
  const explore::MenuItem* const item = item_for(fault);
  if (item == nullptr || item->bound == explore::unbounded) return std::nullopt;
  return Distribution::constant(Duration(item->bound));
}

FaultSpec Moves::fault_of(FaultKind kind, const exports::Trip& trip) const {
  const Trace& trace = recording_.trace();
  return {.kind = kind,
          .groups = {{std::string(trace.name_of(trip.from))}, {std::string(trace.name_of(trip.to))}},
          .one_way = true};
}

FaultSpec Moves::fault_of(FaultKind kind, ProcessId process) const {
  const std::string name(recording_.trace().name_of(process));
  if (kind != FaultKind::partition) return {.kind = kind, .processes = {name}};
  FaultSpec fault{.kind = kind, .groups = {{}, {}}};
  for (const ProcessId task : recording_.trace().with_all_tasks({process}))
    fault.groups[0].emplace_back(recording_.trace().name_of(task));
  for (const ProcessInfo& other : recording_.trace().processes())
    if (std::ranges::count(fault.groups[0], other.name) == 0 &&
        (allowed_ == nullptr || is_allowed({.kind = kind, .groups = {{name}, {other.name}}})))
      fault.groups[1].push_back(other.name);
  return fault;
}

std::optional<std::size_t> Moves::in_force(const FaultSpec& like, TrueTime at) const {
  const std::vector<FaultSpec>& faults = recording_.scenario.faults;
  for (std::size_t i = 0; i < std::min(faults.size(), recording_.run.fault_begins.size()); ++i) {
    const FaultSpec& fault = faults[i];
    const TrueTime begin = recording_.run.fault_begins[i];
    if (fault.kind != like.kind || fault.processes != like.processes || fault.groups != like.groups ||
        fault.one_way != like.one_way || fault.every || fault.rate || (allowed_ != nullptr && !is_move(fault)))
      continue;
    if (begin <= at && (!fault.lasts || (fault.lasts->is_constant() && at < begin + fault.lasts->base()))) return i;
  }
  return std::nullopt;
}

bool Moves::can_hold(const Flight& flight) const {
  const FaultSpec stall = fault_of(FaultKind::stall, *flight.trip);
  const std::optional<Distribution> bound = longest(stall);
  return flight.can_be_held && is_allowed(stall) && (!bound || flight.trip->sent + bound->base() > now_);
}

std::vector<Move> Moves::of_flights(const std::vector<Flight>& flights) const {
  std::vector<Move> moves;
  const auto offer = [&](Move::Kind kind, auto applies) {
    if (now_ + reaction_time < recording_.story.end && std::all_of(flights.begin(), flights.end(), applies))
      moves.push_back({kind, flights});
  };
  offer(Move::Kind::hold, [this](const Flight& one) { return can_hold(one); });
  const auto is_overtaken = [&](const Flight& one) {
    return std::any_of(flights_.begin(), flights_.end(), [&](const Flight& other) {
      const bool is_chosen =
          std::any_of(flights.begin(), flights.end(), [&](auto& it) { return it.trip == other.trip; });
      return !is_chosen && other.state <= Flight::State::resent && !can_hold(other) &&
             std::pair(end_of(*other.trip), other.trip->sent_fact) < std::pair(end_of(*one.trip), one.trip->sent_fact);
    });
  };
  offer(Move::Kind::deliver, [&](const Flight& one) {
    if (one.state == Flight::State::held) return in_force(fault_of(FaultKind::stall, *one.trip), now_).has_value();
    return one.state <= Flight::State::resent && end_of(*one.trip) != TrueTime::max() && !is_overtaken(one);
  });
  offer(Move::Kind::drop, [this](const Flight& one) {
    const exports::Trip& trip = *one.trip;
    return one.can_be_held && is_allowed(fault_of(FaultKind::loss, trip)) &&
           !in_force(fault_of(FaultKind::stall, trip), trip.sent) &&
           now_ < trip.sent + recording_.scenario.network.retransmission_timeout;
  });
  return moves;
}

std::vector<Move> Moves::of_process(ProcessId process) const {
  using enum Move::Kind;
  using Trouble = exports::Condition::Trouble;
  const auto has = [&](Trouble trouble) {
    return std::any_of(recording_.story.conditions.begin(), recording_.story.conditions.end(), [&](auto& one) {
      return one.process == process && one.kind == trouble && one.span.begin <= now_ &&
             (one.lasts || now_ < one.span.end);
    });
  };
  const std::string name(recording_.trace().name_of(process));
  const bool is_down = has(Trouble::crashed), is_paused = has(Trouble::stopped);
  std::vector<Move> moves;
  if (now_ + reaction_time >= recording_.story.end) return moves;
  for (const Move::Kind kind : {pause, resume, crash, restart, isolate, reconnect, clock_forward, clock_back}) {
    const FaultSpec fault = fault_of(row_of(kind).fault, process);
    const bool is_on = fault.kind == FaultKind::stop        ? is_paused
                       : fault.kind == FaultKind::crash     ? is_down
                       : fault.kind == FaultKind::partition ? in_force(fault, now_).has_value()
                                                            : false;
    if (row_of(kind).ends_it ? is_on && in_force(fault, now_)
                             : !is_on && !is_down && is_allowed({.kind = fault.kind, .processes = {name}}) &&
                                   (fault.groups.empty() || !fault.groups[1].empty()))
      moves.push_back({kind, {}, process});
  }
  return moves;
}

std::size_t Moves::take_back_later_moves(Scenario& next) const {
  std::size_t count = 0;
  for (std::size_t i = next.faults.size(); i-- > 0;) {
    FaultSpec& fault = next.faults[i];
    const TrueTime begin = recording_.run.fault_begins.at(i);
    if (!is_move(fault)) continue;
    if (begin > now_) {
      next.faults.erase(next.faults.begin() + static_cast<std::ptrdiff_t>(i));
      ++count;
    } else if (fault.kind != FaultKind::loss && fault.lasts && fault.lasts != longest(fault) &&
               begin + fault.lasts->smallest() > now_) {
      fault.lasts = longest(fault);
      ++count;
    }
  }
  return count;
}

void Moves::end_at(Scenario& next, std::size_t fault, std::optional<TrueTime> end) const {
  FaultSpec& ended = *fault_named(next, recording_.scenario.faults[fault].name);
  ended.lasts = longest(ended);
  if (!end) return;
  const Duration length = *end - recording_.run.fault_begins[fault];
  if (!ended.lasts || length < ended.lasts->base()) ended.lasts = Distribution::constant(length);
}

void Moves::hold(Scenario& next, const exports::Trip& trip, std::optional<TrueTime> until) const {
  FaultSpec stall = fault_of(FaultKind::stall, trip);
  stall.when = trigger_for(recording_.trace(), trip.sent_fact);
  // One stall holds a direction. A second would keep the later messages when the first is delivered.
  for (const Flight& later : flights_)
    if (later.trip > &trip && later.trip->from == trip.from && later.trip->to == trip.to && !until)
      std::erase_if(next.faults, [&](const FaultSpec& one) {
        return is_move(one) && one.kind == FaultKind::stall && one.groups == stall.groups &&
               one.when == trigger_for(recording_.trace(), later.trip->sent_fact);
      });
  std::erase_if(next.faults, [&](const FaultSpec& one) {
    return is_move(one) && one.kind == FaultKind::stall && one.when == stall.when;
  });
  stall.lasts = longest(stall);
  if (until && (!stall.lasts || *until - trip.sent < stall.lasts->base()))
    stall.lasts = Distribution::constant(*until - trip.sent);
  add_move(next, std::move(stall));
}

// The chosen messages arrive next: others that would arrive before them are delayed until then.
void Moves::deliver(const Move& move, Scenario& next, Moved& moved) const {
  for (const Flight& flight : move.flights)
    if (const auto stall = in_force(fault_of(FaultKind::stall, *flight.trip), now_);
        stall && flight.state == Flight::State::held)
      end_at(next, *stall, now_ + reaction_time);
  moved.at = arrival_in(next, move.flights);
  if (moved.at == TrueTime::max()) {
    moved.at = now_ + reaction_time;
    moved.note += "It cannot arrive yet. ";
    return;
  }
  std::vector<Flight> taken = move.flights;
  for (const Flight& other : flights_) {
    const auto shares_link = [&](auto& one) {
      return one.trip->from == other.trip->from && one.trip->to == other.trip->to;
    };
    if (end_of(*other.trip) > moved.at || !can_hold(other) || std::any_of(taken.begin(), taken.end(), shares_link) ||
        in_force(fault_of(FaultKind::stall, *other.trip), now_))
      continue;
    if (taken.size() == move.flights.size() + overtaken_max) {
      moved.note += "Too many messages are in flight to delay them all. ";
      break;
    }
    hold(next, *other.trip, moved.at);
    taken.push_back(other);
  }
  if (taken.size() > move.flights.size())
    moved.note += fmt::format("Delayed {} to let it arrive first. ",
                              counted(taken.size() - move.flights.size(), "other message"));
}

void Moves::strike(Scenario& next, const Move& move) const {
  FaultSpec fault = fault_of(row_of(move.kind).fault, move.process);
  const TrueTime at = now_ + reaction_time;
  // A crash ends a pause.
  const FaultSpec ended = move.kind == Move::Kind::crash ? fault_of(FaultKind::stop, move.process) : fault;
  if (const auto found = in_force(ended, now_); found && (row_of(move.kind).ends_it || ended.kind != fault.kind))
    end_at(next, *found, ended.kind == fault.kind ? at : at + Duration(1));
  if (row_of(move.kind).ends_it) return;
  if (const std::optional<std::size_t> event = last_client_event(recording_, move.process, now_)) {
    fault.when = trigger_for(recording_.trace(), *event);
    fault.after = Distribution::constant(at - recording_.fact(*event).at);
  } else {
    fault.at = Distribution::constant(at.since_zero());
  }
  fault.lasts = longest(fault);
  if (fault.kind == FaultKind::step_clock) {
    fault.by = std::min(ttl_or_quarter(next), fault.lasts ? fault.lasts->base() : Duration::max());
    if (move.kind == Move::Kind::clock_back) fault.by = -fault.by;
    fault.lasts.reset();
  }
  add_move(next, std::move(fault));
}

bool Moves::keeps_past(const Scenario& next, const Move& move) const {
  const auto past_of = [&](const Trace& trace) {
    std::vector<Fact> past;
    for (const Fact& fact : trace.facts()) {
      if (fact.at > now_) break;
      const bool is_dropped = fact.kind == FactKind::message_lost && move.kind == Move::Kind::drop &&
                              std::any_of(flights_.begin(), flights_.end(),
                                          [&](const Flight& one) { return one.trip->message == fact.message; });
      if (!is_dropped && (fact.kind < FactKind::link_cut || fact.kind > FactKind::link_changed)) past.push_back(fact);
    }
    return past;
  };
  return past_of(run(next, {.until = now_.since_zero() + reaction_time}).trace) == past_of(recording_.trace());
}

Moved Moves::make(const Move& move) const {
  if (move.kind == Move::Kind::clock_back && has_revivable_key(recording_, move.process, now_))
    return {.note = "Too late: that would revive a key that has expired. Undo, or go back first."};
  Scenario next = recording_.scenario;
  next.seed = recording_.run.seed;
  Moved moved{.at = move.process ? now_ + reaction_time : now_};
  if (const std::size_t count = take_back_later_moves(next); count > 0)
    moved.note = fmt::format("Took back {}. ", counted(count, "later move"));
  try {
    if (move.kind == Move::Kind::deliver) deliver(move, next, moved);
    if (move.process) strike(next, move);
    for (const Flight& flight : move.flights) {
      if (move.kind == Move::Kind::hold) hold(next, *flight.trip, std::nullopt);
      if (move.kind != Move::Kind::drop) continue;
      FaultSpec loss = fault_of(FaultKind::loss, *flight.trip);
      loss.when = trigger_for(recording_.trace(), flight.trip->sent_fact);
      loss.loss = 1;
      loss.lasts = Distribution::constant(1ns);
      add_move(next, std::move(loss));
    }
    // What comes of it must fit into the run. But the duration decides which jobs there are.
    if (allowed_ == nullptr && !next.jobs && next.faults != recording_.scenario.faults)
      next.duration = std::max<Duration>(
          next.duration, std::chrono::ceil<std::chrono::seconds>(
                             now_.since_zero() + std::min(2 * ttl_or_quarter(next), 4 * next.duration)));
    if (!keeps_past(next, move)) return {.note = "Too late: that would change what has happened. Go back first."};
  } catch (const RunError& error) {
    return {.note = error.what()};
  }
  moved.scenario = std::move(next);
  return moved;
}

}  // namespace lockstep::schedule
