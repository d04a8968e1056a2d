// Names the mechanism of a violation. It reads only the violation's history, so what it names is among the steps.
#include <algorithm>
#include <map>

#include "lab/analysis/cause/history.hpp"
#include "sim/check/client_crash.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep {
namespace {

using account::Account;
using account::Answer;
using account::Entry;
using account::EntryKind;
using account::KeyChange;
using account::Selection;
using Change = KeyChange::Kind;
using enum Mechanism;

template <class Matches>
const Entry* first_in(std::span<const Entry* const> entries, Matches matches) {
  const auto found = std::find_if(entries.begin(), entries.end(), [&](const Entry* one) { return matches(*one); });
  return found == entries.end() ? nullptr : *found;
}

Duration overlap(TimeSpan one, TimeSpan other) {
  return std::min(one.end, other.end) - std::max(one.begin, other.begin);
}

bool takes_key(const Entry& entry, const Acquisition& call) {
  return entry.acquisition == call.id &&
         std::any_of(entry.changes.begin(), entry.changes.end(), [](const KeyChange& one) { return one.begins_key(); });
}

class MechanismFinder {
 public:
  MechanismFinder(const Account& run, const Violation& violation, const ViolationHistory& history)
      : run_(run), violation_(violation), history_(history), wait_{violation.at, violation.at + violation.lasted} {}

  Mechanism find() const {
    switch (violation_.check) {
      case Check::lease_overlap:
      case Check::mutual_exclusion:
        return two_holders();
      case Check::stale_write:
      case Check::lost_update:
      case Check::oversold:
        return bad_write();
      case Check::foreign_release:
        return run_.trace.facts()[violation_.fact].kind == FactKind::key_deleted ? foreign_delete : foreign_renewal;
      case Check::token_order:
        return bad_token();
      case Check::stuck_lock:
        return no_holder();
      case Check::starvation:
        return starvation();
      case Check::deadlock:
        return violation_.which == ViolationCase::no_permit ? permits_exhausted
               : violation_.clients.size() == 1             ? not_reentrant
                                                            : lock_order;
      case Check::ran_twice:
        return violation_.which == ViolationCase::sequential ? rerun_after_release : two_holders();
      case Check::never_ran:
        return missed_job();
      case Check::raft_safety:
        return raft();
      default:
        return is_client_crash(violation_.check) ? uncaught_exception : unknown;
    }
  }

 private:
  template <class Matches>
  const Entry* entry(Matches matches) const {
    return first_in(history_.entries, matches);
  }
  const Entry* entry(EntryKind kind, const Acquisition* call = nullptr) const {
    return entry(
        [=](const Entry& one) { return one.kind == kind && (call == nullptr || one.acquisition == call->id); });
  }
  template <class Matches>
  const Entry* fault(Matches matches) const {
    return first_in(history_.faults, matches);
  }

  std::ptrdiff_t node_count() const {
    const std::span<const ProcessInfo> all = run_.trace.processes();
    return std::count_if(all.begin(), all.end(), [](const ProcessInfo& one) { return one.role == Role::node; });
  }

  /// For how long within the span faults of these kinds hit the process.
  Duration held_up(ProcessId process, std::initializer_list<EntryKind> kinds, TimeSpan span) const {
    Duration sum{0};
    for (const Entry* const one : history_.faults)
      if (std::count(kinds.begin(), kinds.end(), one->kind) > 0 && hits(*one, process))
        sum += std::max<Duration>(overlap(span_of(run_, *one), span), 0s);
    return sum;
  }
  Duration paused(ProcessId client, TimeSpan span) const {
    return held_up(client, {EntryKind::pause, EntryKind::suspension}, span);
  }

  /// The longest-lasting fault within the span that may keep requests from their results.
  const Entry* outage(ProcessId client, TimeSpan span) const {
    const Entry* longest = nullptr;
    for (const Entry* const one : history_.faults)
      if (!one->is_clock_fault() && !run_.has_role(one->subject, Role::client) &&
          !run_.has_role(one->subject, Role::store) && (one->subject || reaches_node(*one, client)) &&
          overlap(span_of(run_, *one), span) >= 0s &&
          (longest == nullptr || overlap(span_of(run_, *one), span) > overlap(span_of(run_, *longest), span)))
        longest = one;
    return longest;
  }
  /// Whether it has a link between a node and this client or another server.
  bool reaches_node(const Entry& fault, ProcessId client) const {
    const auto& links = fault.cut != nullptr ? fault.cut->links : fault.link_change->links;
    const auto is_server = [this](ProcessId one) {
      return run_.has_role(one, Role::node) || run_.has_role(one, Role::monitor);
    };
    return std::any_of(links.begin(), links.end(), [&](const exports::Cut::Link& link) {
      return (is_server(link.from) && (is_server(link.to) || link.to == client)) ||
             (link.from == client && is_server(link.to));
    });
  }
  bool cuts_off(const Entry& outage, ProcessId client) const { return !outage.subject && hits(outage, client); }

  /// By how much its clock was ahead at the end of the span, or gained within it.
  Duration clock_error(ProcessId process, TimeSpan span, bool counts_offset) const {
    if (fault([process](const Entry& one) { return one.is_clock_fault() && one.subject == process; }) == nullptr)
      return 0s;
    const exports::Story& story = run_.story;
    const auto gain = [&](ClockKind clock) {
      const TrueTime from = std::max(TrueTime(), span.begin - 1ns);  // with a jump that its first event has triggered
      return story.clocks.read(process, clock, span.end) - story.clocks.read(process, clock, from) - (span.end - from);
    };
    const Duration offset =
        story.clocks.read(process, ClockKind::wall, span.end) - story.wall_start - span.end.since_zero();
    return std::max({gain(ClockKind::wall), gain(ClockKind::monotonic), counts_offset ? offset : 0s},
                    [](Duration a, Duration b) { return std::chrono::abs(a) < std::chrono::abs(b); });
  }

  /// The role of the process whose clock is most wrong, if that is by more than `least`.
  std::optional<Mechanism> wrong_clock(TimeSpan span, Duration least) const {
    std::optional<Mechanism> found;
    for (const Entry* const one : history_.faults) {
      if (!one->is_clock_fault() || run_.has_role(one->subject, Role::store) ||
          run_.has_role(one->subject, Role::monitor))
        continue;
      const bool is_client = run_.has_role(one->subject, Role::client);
      const Duration total = clock_error(one->subject, span, true);
      const Duration gain =
          is_client || is_liveness(violation_.check) ? total : std::max(total, clock_error(one->subject, span, false));
      if (const Duration error = is_client || is_liveness(violation_.check) ? std::chrono::abs(gain) : gain;
          error > least) {
        least = error;
        found = is_client ? client_clock : server_clock;
      }
    }
    return found;
  }

  // -- safety --

  Mechanism two_holders() const {
    if (entry(EntryKind::entry_without_lock) != nullptr) return without_lock;
    std::vector<const Acquisition*> holders = history_.calls;
    std::erase_if(holders, [](const Acquisition* call) { return !call->granted; });
    if (holders.size() < 2) return unknown;
    // A lock that fails open has no key to lose.
    for (const Acquisition* const holder : holders)
      if (!run_.has_leader() && entry([holder](const Entry& one) {
                                  return takes_key(one, *holder) && one.at <= holder->granted.at;
                                }) == nullptr &&
          entry([holder](const Entry& one) {
            return one.acquisition == holder->id && one.phase == Phase::asking && one.has_no_result();
          }) != nullptr)
        return granted_while_held;
    TrueTime at{};
    for (const Acquisition* const holder : holders) at = std::max(at, holder->granted.at);
    for (const Acquisition* const holder : holders)
      if (const std::optional<Mechanism> found = how_lost(*holder, at, holder == holders.front())) return *found;
    if (entry(EntryKind::promotion) != nullptr) return failover;
    std::map<ProcessId, int> keys;  // by server
    for (const Acquisition* const holder : {holders.front(), holders.back()}) {
      if (entry([holder](const Entry& one) { return takes_key(one, *holder); }) == nullptr)
        return wrong_clock({holders.front()->counts_from, at}, 1ms)
            .value_or(has_lost_data() ? lost_in_restart : granted_while_held);
      for (const Entry* const one : history_.entries)
        if (takes_key(*one, *holder)) keys[one->server] |= holder == holders.front() ? 1 : 2;
    }
    const bool are_disjoint =
        !run_.has_leader() && std::none_of(keys.begin(), keys.end(), [](auto& one) { return one.second == 3; });
    // After an earlier failover, two servers may each take themselves for the master.
    if (are_disjoint && first_in(account::during(run_.of_world(), {TrueTime(), at}),
                                 [](const Entry& one) { return one.kind == EntryKind::promotion; }) != nullptr)
      return failover;
    return are_disjoint ? disjoint_quorums
                        : wrong_clock({holders.front()->counts_from, at}, 1ms).value_or(granted_while_held);
  }

  bool has_lost_data() const {
    return entry([](const Entry& one) { return one.has(Change::lost); }) != nullptr;
  }

  /// Its server's clock has ended the key early, but on a true clock it would have expired by `at` too.
  bool was_due_anyway(const Entry& loss, const Acquisition& holder, TrueTime at) const {
    if (!loss.has(Change::expired) || clock_error(loss.server, {holder.started.at, loss.at}, false) <= 0s) return false;
    TrueTime due = TrueTime::max();
    for (const Entry* const one : account::during(run_.of_process(holder.client), {holder.started.at, loss.at}))
      for (const KeyChange& change : one->changes)
        if (one->is_request() && one->server == loss.server && change.key == holder.resource && change.ttl)
          due = one->at + *change.ttl;
    return due <= at;
  }

  /// Nothing: neither its lease nor its key had ended when the other one got the lock.
  std::optional<Mechanism> how_lost(const Acquisition& holder, TrueTime at, bool is_first) const {
    const Entry* const loss = loss_of(run_, history_, holder);
    const Entry *const grant = entry(EntryKind::grant, &holder), *const lease_end =
                                                                     entry(EntryKind::lease_end, &holder);
    TrueTime lapse = grant != nullptr && grant->length && *grant->length <= 0s ? grant->at
                     : lease_end != nullptr && holder.valid_to <= at           ? holder.valid_to
                     : lease_end != nullptr && lease_end->at <= at && run_.history.lapses(holder).back().end >= at
                         ? lease_end->at
                         : TrueTime::max();
    const TimeSpan held{std::min(holder.counts_from, at), at};
    // A holder whose clock has jumped ahead may only take its own lease for expired.
    const auto reading = [&](TrueTime when) {
      return run_.story.clocks.read(holder.client, ClockKind::wall, when) - when.since_zero();
    };
    if (reading(at) - reading(holder.started.at) > 1s &&
        (!is_first || clock_error(holder.client, {holder.started.at, at}, false) == 0s))
      lapse = TrueTime::max();
    if (loss != nullptr) {
      if (loss->has(Change::lost)) return lost_in_restart;
      if (loss->has(Change::evicted)) return evicted;
      if (is_by_operator(run_.fact_of(*loss)) && !loss->is_deadline) return deleted_by_operator;
    }
    // The holders of a shared lock may have one key.
    if (holder.others_max > 0 && entry([&](const Entry& one) {
                                   return one.has(Change::lost) && one.at >= holder.granted.at && one.at <= at;
                                 }) != nullptr)
      return lost_in_restart;
    // A key may expire a network delay before its lease.
    const bool has_lapsed = lapse <= (loss == nullptr || was_due_anyway(*loss, holder, at)
                                          ? at
                                          : std::max(loss->at + 1ms, std::min(at, loss->at + held.length() / 1000)));
    if (loss == nullptr && !has_lapsed) {
      if (held_up(holder.client, {EntryKind::suspension}, held) > 0s && holder.others_max > 0)
        return paused_past_expiry;
      return std::nullopt;
    }
    const TrueTime end = has_lapsed ? lapse : loss->at;
    if (has_lapsed) {
      if (std::chrono::abs(clock_error(holder.client, {held.begin, end}, false)) * 2 > end - held.begin)
        return client_clock;
      const bool has_lost_session =
          run_.has_leader() && entry([&holder](const Entry& one) {
                                 return one.kind == EntryKind::server_event && one.peer == holder.client;
                               }) != nullptr;
      return overrun(holder, end, at)
          .value_or(has_lost_session ? session_ended : largest_delay(holder, end).value_or(work_outlasted_lease));
    }
    if (loss->kind == EntryKind::request && loss->has(Change::deleted) &&
        (holder.others_max == 0 || (loss->changes.front().owner == holder.client && !loss->has(Change::created))))
      return loss->subject == holder.client ? late_release : foreign_delete;
    const Duration early = holder.valid_to == TrueTime::max() ? 1ms : std::max<Duration>(holder.valid_to - at, 10us);
    // With a smaller error, a lease that has expired anyway would have lost its key in time too.
    const Duration least_error =
        std::max(std::min(early, held.length()) / 2, lapse <= at && loss->has(Change::expired) ? at - loss->at : 0s);
    if (held_up(holder.client, {EntryKind::suspension}, held) == 0s)
      if (const std::optional<Mechanism> clock = wrong_clock(held, least_error)) return clock;
    if (loss->kind == EntryKind::request && !loss->has(Change::overwritten)) return foreign_delete;
    if (entry([&](const Entry& one) { return is_foreign_renewal(one, holder); }) != nullptr) return foreign_renewal;
    const bool was_suspended = held_up(holder.client, {EntryKind::suspension}, held) > 0s;
    if (entry(EntryKind::promotion) != nullptr && !run_.has_leader() && !was_suspended) return failover;
    // Some locks expire by being overwritten. A key that was overwritten young has lost a race.
    const bool is_race =
        loss->kind == EntryKind::request &&
        (loss->at - held.begin < 1s || (holder.valid_to != TrueTime::max() && holder.valid_to > holder.granted.at &&
                                        loss->at - held.begin < holder.valid_to - loss->at));
    // Nothing has held up a holder whose own lease was still valid, unless its clock stood still.
    const bool may_be_late = (run_.has_leader() && run_.trace.lua_marks().empty()) ||
                             holder.valid_until == never_ends || was_suspended || lapse <= at;
    if (!is_race && may_be_late)
      if (const std::optional<Mechanism> late = overrun(holder, end, at)) return late;
    if (loss->kind == EntryKind::request) return foreign_overwrite;
    return !loss->has(Change::expired) || (run_.has_leader() && holder.valid_until == never_ends) ? session_ended
                                                                                                  : lease_overestimated;
  }

  /// The largest of its delays, if it would have left by `end` without them all. The violation may need none by itself.
  std::optional<Mechanism> largest_delay(const Acquisition& holder, TrueTime end) const {
    const TimeSpan inside{holder.granted.at, holder.belief_ended.at};
    if (holder.why_ended == BeliefEnd::still_inside || holder.why_ended == BeliefEnd::crashed) return std::nullopt;
    std::map<Mechanism, Duration> delays;
    for (const Entry* const one : account::during(run_.of_world(), {TrueTime(), inside.end})) {
      if (one->subject != holder.client || !one->is_fault() || one->is_clock_fault()) continue;
      const Duration part = std::max<Duration>(overlap(span_of(run_, *one), inside), 0s);
      if (one->kind == EntryKind::pause || one->kind == EntryKind::suspension) delays[paused_past_expiry] += part;
      if (one->kind == EntryKind::slowdown && one->value > 1000)
        delays[slowed_past_expiry] += part - part / one->value * 1000;
    }
    for (const exports::Exchange& one : run_.story.exchanges)
      if (one.client == holder.client && run_.has_role(one.server, Role::store) && overlap(one.life, inside) > 1s)
        delays[slow_store] += overlap(one.life, inside);
    const Entry* const key = entry([&holder](const Entry& one) { return takes_key(one, holder); });
    if (key != nullptr && inside.begin - key->at > 1s) delays[expired_when_granted] = inside.begin - key->at;
    Duration sum{0};
    for (const auto& [mechanism, delay] : delays) sum += delay;
    if (sum == 0s || inside.end - sum > end) return std::nullopt;
    return std::max_element(delays.begin(), delays.end(), [](auto& a, auto& b) { return a.second < b.second; })->first;
  }

  /// Another client has cut its key's TTL, or it has renewed a key that it does not share. A longer TTL loses no key.
  static bool is_foreign_renewal(const Entry& one, const Acquisition& holder) {
    return one.kind == EntryKind::request &&
           std::any_of(one.changes.begin(), one.changes.end(), [&](const KeyChange& change) {
             return change.kind == Change::retimed && change.owner && change.owner != one.subject &&
                    (change.owner == holder.client ? change.shortens_ttl()
                                                   : one.subject == holder.client && holder.others_max == 0);
           });
  }

  /// What kept a holder whose lease or key ended at `end` from renewing it, or from finishing before `at`.
  std::optional<Mechanism> overrun(const Acquisition& holder, TrueTime end, TrueTime at) const {
    const ProcessId client = holder.client;
    const TrueTime granted = holder.granted.at;
    if (entry([client](const Entry& one) { return one.kind == EntryKind::departure && one.subject == client; }) !=
            nullptr &&
        entry([&holder](const Entry& one) { return takes_key(one, holder); }) == nullptr)
      return session_ended;
    if (granted >= end) return wrong_clock({holder.started.at, granted}, 1s).value_or(expired_when_granted);
    const auto is_own = [&holder](const Entry& one) {
      return one.acquisition == holder.id && one.phase == Phase::inside;
    };
    const auto is_for_node = [this](const Entry& one) {
      return one.is_request() && run_.has_role(one.server, Role::node) && !one.is_access();
    };
    const bool has_failed = entry([&](const Entry& one) {
                              return one.at <= at && (one.kind == EntryKind::failed_renewal
                                                          ? one.acquisition == holder.id
                                                          : is_own(one) && is_for_node(one) && one.changes.empty());
                            }) != nullptr;
    const auto later = account::during(run_.of_process(client), {at, holder.belief_ended.at});
    const bool tries_later =
        std::any_of(later.begin(), later.end(), [&](auto* one) { return is_own(*one) && is_for_node(*one); });
    const bool renews =
        has_failed || tries_later || holder.extensions > 0 || holder.valid_until == never_ends || run_.has_leader();
    // Without this delay it would have left in time.
    const auto explains = [&](Duration delay) {
      return delay > 0s && delay * 100 > end - granted && holder.belief_ended.at - delay <= at;
    };
    const Duration pause = paused(client, {granted, holder.belief_ended.at}), late = granted - holder.counts_from;
    const Entry* const cut = outage(client, {granted, end});
    const bool is_cut_off =
        renews && cut != nullptr && (has_failed || overlap(span_of(run_, *cut), {granted, end}) * 4 > end - granted);
    if (paused(client, {granted, at}) > 0s && pause >= late &&
        (paused(client, {end - 1ns, end}) > 0s ||
         (!is_cut_off && (renews || explains(pause) || pause * 10 > (end - granted) * 9))))
      return paused_past_expiry;
    const std::vector<exports::Exchange>& requests = run_.story.exchanges;
    const bool is_store_slow = std::any_of(requests.begin(), requests.end(), [&](const exports::Exchange& one) {
      const Duration length = one.life.length();
      return one.client == client && length > 1s && one.life.begin >= granted && one.life.begin < end &&
             run_.has_role(one.server, Role::store) && paused(client, one.life) * 2 < length &&
             (explains(length) || one.end != exports::Exchange::End::answered);
    });
    // An idle session has no renewals that a fault could break.
    if (is_cut_off && (!is_store_slow || has_failed || run_.has_leader()))
      return cuts_off(*cut, client) ? renewal_cut_off : renewal_unanswered;
    const bool has_link_fault =
        fault([client](const Entry& one) { return !one.subject && hits(one, client); }) != nullptr;
    if (is_write_in_flight(holder, at) && (is_store_slow || has_link_fault || cut != nullptr)) return delayed_write;
    if (is_store_slow) return slow_store;
    if (held_up(client, {EntryKind::slowdown}, {granted, at}) > 0s) return slowed_past_expiry;
    // Its clock stood still, so it did not see how little was left.
    if (held_up(client, {EntryKind::suspension}, {holder.counts_from, granted}) * 2 > late && explains(late))
      return paused_past_expiry;
    if (explains(late) || late > end - granted) return expired_when_granted;
    if (has_failed) return renewal_unanswered;
    if (explains(paused(client, {holder.started.at, granted}))) return expired_when_granted;
    return std::nullopt;
  }

  /// It had sent it by `at`, and the store took it afterwards.
  bool is_write_in_flight(const Acquisition& holder, TrueTime at) const {
    const auto own = account::during(run_.of_process(holder.client), {at, run_.story.end});
    const auto write = std::find_if(own.begin(), own.end(), [](const Entry* one) { return one->is_access(); });
    return write != own.end() && (*write)->kind == EntryKind::write &&
           run_.request_of(**write).sent < at - unstated_shift_max;
  }

  Mechanism bad_write() const {
    const std::vector<const Acquisition*>& calls = history_.calls;
    if (entry(EntryKind::entry_without_lock) != nullptr) return without_lock;
    const bool is_one_lock =
        calls.size() == 2 && calls[0]->granted && calls[1]->granted && calls[0]->resource == calls[1]->resource;
    if (!is_one_lock || may_share(*calls[0], *calls[1])) return unprotected_access;
    if (calls[0]->granted.at < calls[1]->belief_ended.at && calls[1]->granted.at < calls[0]->belief_ended.at)
      return two_holders();
    const Entry* const late = entry([&](const Entry& one) {
      const Acquisition* const call = run_.history.find(one.acquisition);
      return one.kind == EntryKind::write && call != nullptr && one.phase == Phase::inside &&
             one.at > call->belief_ended.at && one.at > calls[1]->granted.at && call == calls[0];
    });
    if (late != nullptr) return delayed_write;
    return violation_.check == Check::stale_write && calls[0]->granted.at > calls[1]->granted.at ? two_holders()
                                                                                                 : unprotected_access;
  }

  Mechanism bad_token() const {
    const auto ends_counter = [this](Change how) {
      return entry([how](const Entry& one) {
        return one.kind == EntryKind::change && one.has(how) && one.changes.front().key != one.lock;
      });
    };
    if (ends_counter(Change::evicted) != nullptr) return evicted;
    if (const Entry* const deletion = ends_counter(Change::deleted);
        deletion != nullptr && is_by_operator(run_.fact_of(*deletion)))
      return deleted_by_operator;
    if (entry(EntryKind::promotion) != nullptr) return failover;
    if (ends_counter(Change::lost) != nullptr ||
        (run_.has_leader() &&
         entry([](const Entry& one) { return one.kind == EntryKind::restart && one.value == 1; }) != nullptr))
      return lost_in_restart;
    if (history_.calls.size() < 2 || ends_counter(Change::expired) != nullptr) return unordered_tokens;
    const auto draw_of = [this](const Acquisition& call) {
      return entry([&](const Entry& one) {
        return one.acquisition == call.id && std::any_of(one.changes.begin(), one.changes.end(),
                                                         [&one](auto& change) { return change.key != one.lock; });
      });
    };
    const Entry *const first = draw_of(*history_.calls.front()), *const second = draw_of(*history_.calls.back());
    return first != nullptr && second != nullptr && first->server == second->server && second < first
               ? non_atomic_token
               : unordered_tokens;
  }

  // -- waits --

  bool dominates(Duration part) const { return part * 2 > wait_.length(); }
  bool is_waiter(ProcessId client) const {
    return violation_.check == Check::never_ran ||
           (violation_.check == Check::starvation
                ? violation_.clients.front() == client
                : std::count(violation_.clients.begin(), violation_.clients.end(), client) > 0);
  }

  Mechanism starvation() const {
    Duration held{0};
    for (const Acquisition* const call : history_.calls) {
      if (!call->granted) continue;
      const Entry* const loss = loss_of(run_, history_, *call);
      const TimeSpan kept{call->granted.at,
                          loss == nullptr ? call->belief_ended.at : std::min(loss->at, call->belief_ended.at)};
      if (dominates(overlap(kept, wait_)))
        return dominates(paused(call->client, wait_)) ? paused_client : held_too_long;
      held += std::max<Duration>(overlap(kept, wait_), 0s);
    }
    const bool is_overtaken =
        entry([this](const Entry& one) { return one.kind == EntryKind::grant && one.at >= wait_.begin; }) != nullptr;
    if (is_overtaken && dominates(time_held())) return overtaken;
    const Mechanism vacant = no_holder();
    if (vacant != requests_refused || entry([](const Entry& one) { return one.answer == Answer::error; }) != nullptr)
      return vacant;
    return is_overtaken ? overtaken : held > 0s ? held_too_long : vacant;
  }

  /// For how much of the wait any client held the lock.
  Duration time_held() const {
    Duration sum{0};
    TrueTime until = wait_.begin;
    for (const Holding& hold : run_.history.beliefs())
      if (const TrueTime end = std::min(hold.end, wait_.end);
          hold.resource == violation_.resource && end > std::max(until, hold.begin))
        sum += end - std::max(hold.begin, std::exchange(until, end));
    return sum;
  }

  /// Whether enough nodes of a quorum lock have answered.
  bool reaches_quorum() const {
    const Entry* const vote =
        entry([](const Entry& one) { return one.decision != nullptr && one.decision->voters > 0; });
    std::set<ProcessId> silent;
    for (const Entry* const one : history_.entries)
      if (one->has_no_result()) silent.insert(one->server);
    return vote != nullptr && !silent.empty() && silent.size() + vote->decision->needed <= vote->decision->voters;
  }

  /// The entry that began the key that was there for most of the wait while its owner did not hold the lock.
  const Entry* blocking_key(TimeSpan wait, Duration least) const {
    std::map<std::pair<ProcessId, Resource>, const Entry*> keys;
    const Entry* longest = nullptr;
    const auto count = [&](const Entry* key, TrueTime end) {
      const Acquisition* const call = run_.history.find(key->acquisition);
      const TrueTime since = call != nullptr && call->granted.at <= wait.begin + least
                                 ? std::max(key->at, call->belief_ended.at)
                                 : key->at;
      const TimeSpan life{since, end};
      if (const Duration part =
              overlap(life, wait) - held_up(key->server, {EntryKind::crash, EntryKind::suspension}, life) *
                                        (run_.has_leader() && node_count() > 1 ? 0 : 1);
          part > least) {
        least = part;
        longest = key;
      }
    };
    for (const Entry* const one : history_.entries)
      for (const KeyChange& change : one->changes) {
        const Entry*& key = keys[{run_.has_leader() ? ProcessId() : one->server, change.key}];
        if (change.ends_key() && key != nullptr) count(std::exchange(key, nullptr), one->at);
        if (change.begins_key() && (change.key == one->lock || run_.is_scripted(*one))) key = one;
      }
    for (const auto& [place, key] : keys)
      if (key != nullptr) count(key, wait.end);
    return longest;
  }

  /// What became of the call that wrote the key, or of its release.
  Mechanism orphan(const Entry& key, TimeSpan wait) const {
    const Acquisition* const call = run_.history.find(key.acquisition);
    if (call == nullptr) return orphaned_key;
    if (key.has(Change::restored) && call->release_outcome == Outcome::yes) return key_restored;
    // Its release has taken effect, so a crash afterwards has not left the key.
    if (call->crashed && entry([&](const Entry& one) {
                           return one.acquisition == call->id && one.phase == Phase::releasing &&
                                  one.server == key.server && one.has(Change::retimed);
                         }) != nullptr)
      return orphaned_key;
    if (call->crashed.at <= wait.begin + wait.length() / 10 &&
        fault([call](const Entry& one) { return one.kind == EntryKind::crash && one.subject == call->client; }) !=
            nullptr)
      return crashed_holder;
    if (paused(call->client, wait) * 2 > wait.length() && !call->refused && call->released.at > wait.begin)
      return paused_client;
    const bool is_late =
        key.is_request() && key.exchange->end == exports::Exchange::End::timed_out && key.exchange->life.end < key.at;
    if (is_late && (run_.request_of(key).arrivals.front() > key.exchange->life.end || call->granted.at <= wait.begin))
      return late_request;
    if (call->granted.at <= std::max(wait.begin, key.at + 1s)) {
      if (!call->release_started) return orphaned_key;
      if (call->released.at > wait.begin + wait.length() / 2) return hung_release;
      if (call->release_outcome == Outcome::yes)
        if (const std::optional<Mechanism> clock = wrong_clock({key.at, wait.end}, wait.length() / 2)) return *clock;
      return call->release_outcome == Outcome::yes || call->released.at == call->release_started.at ? orphaned_key
                                                                                                    : lost_release;
    }
    const auto own_request = [&](auto matches) {
      return entry([&](const Entry& one) {
        return one.kind == EntryKind::request && one.acquisition == call->id && matches(one);
      });
    };
    const Entry* const missed =
        own_request([&](const Entry& one) { return one.has_no_result() && run_.is_lock_request(one); });
    const Entry* const waits = own_request([wait](const Entry& one) {
      return one.answer == Answer::waits && overlap(one.exchange->life, wait) * 2 > wait.length();
    });
    if (waits != nullptr) {
      if (run_.service.confirmations.has(run_.request_of(*waits).operation)) return servers_unavailable;
      const auto joins = [this](const Entry& one) {
        return run_.is_lock_request(one) && one.answer != Answer::refused;
      };
      const Entry* const first = own_request(joins);
      const bool has_asked_again =
          first != nullptr && own_request([&](const Entry& one) {
                                return one.exchange > first->exchange && joins(one) && !one.has_no_result();
                              }) != nullptr;
      const bool has_two_records =
          std::count_if(history_.entries.begin(), history_.entries.end(), [call](const Entry* one) {
            return one->acquisition == call->id && (one->answer == Answer::queued || one->has(Change::created));
          }) > 1;
      return has_two_records || has_asked_again || (missed == nullptr && key.is_request()) ? self_blocked
             : missed != nullptr                                                           ? lost_reply
                                                                                           : lost_wakeup;
    }
    if (missed != nullptr && (missed->exchange == key.exchange || !key.is_request())) return lost_reply;
    const Entry* const outvoted = entry([call](const Entry& one) {
      return one.acquisition == call->id && one.decision != nullptr && one.decision->votes < one.decision->needed;
    });
    const bool is_answered = key.is_request() && key.exchange->end == exports::Exchange::End::answered;
    if (!is_answered) return key.is_request() ? lost_reply : orphaned_key;
    return outvoted == nullptr &&
                   own_request([&](const Entry& one) { return one.has_no_result() && &one > &key; }) == nullptr
               ? discarded_grant
               : orphaned_key;
  }

  Mechanism no_holder() const {
    const Entry* const hindrance = entry([this](const Entry& one) {
      return one.kind == EntryKind::server_event && words_of(run_.fact_of(one).kind).hinders == Hindrance::requests;
    });
    if (const Entry* const key = blocking_key(wait_, hindrance == nullptr ? wait_.length() / 2 : wait_.length() / 20))
      return orphan(*key, wait_);
    if (hindrance != nullptr) return requests_refused;
    // The last round of answers stands for the time until the next.
    std::map<Mechanism, Duration> parts;
    const Entry* last = nullptr;
    const auto count = [&](TrueTime until) {
      const TimeSpan span{last == nullptr ? wait_.begin : std::max(last->at, wait_.begin), until};
      if (!span.is_empty()) parts[reason_of(last, span)] += span.length();
    };
    for (const Entry* const one : history_.entries) {
      if (one->kind != EntryKind::request || one->phase != Phase::asking || !is_waiter(one->subject)) continue;
      if (last != nullptr && one->at - last->at < 1ms && one->answer <= last->answer) continue;
      count(one->at);
      last = one;
    }
    count(wait_.end);
    const auto most =
        std::max_element(parts.begin(), parts.end(), [](auto& a, auto& b) { return a.second < b.second; });
    // A wait at a server that outlasts all faults is the waiter's own.
    if (last != nullptr && last->answer == Answer::waits && wait_.end == run_.story.end && most != parts.end() &&
        fault([&](const Entry& one) {
          return !one.is_clock_fault() && wait_.end - span_of(run_, one).end < wait_.length() / 4;
        }) == nullptr) {
      if (fault([last](const Entry& one) {
            return one.kind == EntryKind::crash && one.subject == last->server && &one > last;
          }) != nullptr)
        return hung_request;
      if (most->first == paused_client) return lost_wakeup;
    }
    if (most != parts.end() && most->first != requests_refused) return most->first;
    if (has_split_votes()) return livelock;
    if (const Entry* const key = blocking_key(wait_, wait_.length() / 5)) return orphan(*key, wait_);
    if (const std::optional<Mechanism> clock = wrong_clock(wait_, wait_.length() / 2)) return *clock;
    if (entry([this](const Entry& one) {
          return one.answer == Answer::refused && one.found == one.subject && one.at >= wait_.begin;
        }) != nullptr)
      return discarded_grant;
    if (entry([](const Entry& one) { return one.answer == Answer::queued && one.peer == one.subject; }) != nullptr)
      return self_blocked;
    if (fault([this](const Entry& one) {
          return one.kind == EntryKind::crash &&
                 std::any_of(history_.calls.begin(), history_.calls.end(),
                             [&one](auto* call) { return call->granted && call->crashed.fact == one.fact; });
        }) != nullptr)
      return crashed_holder;
    return has_lost_data() && violation_.check == Check::stuck_lock ? lost_in_restart : requests_refused;
  }

  /// Why nothing came of this answer, up to the next one. `answer`: nullptr before the first.
  Mechanism reason_of(const Entry* answer, TimeSpan span) const {
    const ProcessId waiter = answer != nullptr            ? answer->subject
                             : violation_.clients.empty() ? ProcessId()
                                                          : violation_.clients.front();
    if (paused(waiter, span) * 2 > span.length()) return paused_client;
    const bool is_open = answer != nullptr && (answer->answer == Answer::waits || answer->answer == Answer::unanswered);
    const Entry* const cut =
        has_quorum_ && !is_open
            ? nullptr
            : outage(waiter, answer == nullptr || is_open ? span : TimeSpan{run_.request_of(*answer).sent, span.end});
    const bool lasts = cut != nullptr && overlap(span_of(run_, *cut), span) * 2 > span.length();
    if (cut != nullptr &&
        (lasts || (answer != nullptr && answer->has_no_result() && !is_open && !dominates(span.length()))) &&
        (answer == nullptr || answer->changes.empty() || !has_replies(waiter)))
      return answer != nullptr && (!answer->changes.empty() || (has_own_key(waiter, span.end) && !has_replies(waiter)))
                 ? lost_reply
             : cuts_off(*cut, waiter) ? waiter_cut_off
                                      : servers_unavailable;
    if (cut != nullptr && lasts && entry([](const Entry& one) {
                                     return one.decision != nullptr && one.decision->votes < one.decision->needed;
                                   }) != nullptr)
      return cuts_off(*cut, waiter) ? waiter_cut_off : servers_unavailable;
    if (is_open)
      return answer->answer == Answer::waits && !run_.is_lock_request(*answer) && cut == nullptr ? lost_wakeup
                                                                                                 : hung_request;
    if (answer == nullptr || dominates(span.length())) return keeps_asking(waiter, span) ? requests_refused : no_retry;
    if (std::none_of(answer->changes.begin(), answer->changes.end(),
                     [answer](const KeyChange& one) { return one.key == answer->lock || one.kind == Change::created; }))
      return answer->answer == Answer::timed_out && has_own_key(waiter, wait_.end) ? lost_reply : requests_refused;
    if (answer->exchange->end != exports::Exchange::End::answered) return lost_reply;
    return has_split_votes() ? livelock : discarded_grant;
  }

  /// The history leaves out requests that only read, such as those of a waiter that polls.
  bool keeps_asking(ProcessId waiter, TimeSpan span) const {
    Duration silence{0};
    TrueTime since = span.begin;
    for (const exports::Exchange& one : run_.story.exchanges)
      if (one.client == waiter && one.life.begin > since && one.life.begin < span.end &&
          run_.story.trips[one.trip].resource && run_.has_role(one.server, Role::node))
        silence = std::max(silence, one.life.begin - std::exchange(since, one.life.begin));
    return std::max(silence, span.end - since) * 4 < span.length();
  }

  /// Waiters that have a key on one node find each other's on another.
  bool has_split_votes() const {
    std::set<ProcessId> refused;
    for (const Entry* const one : history_.entries)
      if (one->is_request() && one->phase == Phase::asking && one->changes.empty() && one->found &&
          *one->found != one->subject && is_waiter(*one->found) && one->at >= wait_.begin)
        refused.insert(one->server);
    return refused.size() > 1 && !run_.has_leader() &&
           entry([](const Entry& one) { return one.answer == Answer::refused && one.found == one.subject; }) == nullptr;
  }

  bool has_replies(ProcessId waiter) const {
    return entry([waiter](const Entry& one) {
             return one.subject == waiter && !one.changes.empty() && one.is_request() &&
                    one.exchange->end == exports::Exchange::End::answered;
           }) != nullptr;
  }
  bool has_own_key(ProcessId waiter, TrueTime until) const {
    return entry([&](const Entry& one) {
             return one.subject == waiter && one.has(Change::created) && one.at >= wait_.begin && one.at <= until;
           }) != nullptr;
  }

  Mechanism missed_job() const {
    if (violation_.which == ViolationCase::skipped) return job_skipped;
    if (violation_.which == ViolationCase::unfinished) return job_unfinished;
    const TimeSpan due{violation_.at, violation_.at + 1s};
    for (const Acquisition* const call : history_.calls)
      if (call->granted.at <= due.end && call->belief_ended.at > due.end)
        return call->started.at >= due.begin && paused(call->client, due) > 0s ? paused_client : job_skipped;
    if (entry([](const Entry& one) { return one.kind == EntryKind::server_event && one.lock; }) != nullptr)
      return requests_refused;
    // A key blocks nobody while its only server answers nobody.
    if (node_count() == 1 && fault([&](const Entry& one) {
                               return one.kind == EntryKind::pause && run_.has_role(one.subject, Role::node) &&
                                      overlap(span_of(run_, one), due) == due.length();
                             }) != nullptr)
      return servers_unavailable;
    if (const Entry* const key = blocking_key(due, 900ms)) return orphan(*key, {std::max(due.begin, key->at), due.end});
    if (fault([&](const Entry& one) {
          return run_.has_role(one.subject, Role::client) && paused(one.subject, due) > 0s;
        }) != nullptr)
      return paused_client;
    if (const Entry* const failed = entry([](const Entry& one) { return one.has_no_result(); }))
      if (const Entry* const cut = outage(failed->subject, due))
        return cuts_off(*cut, failed->subject) ? waiter_cut_off : servers_unavailable;
    return job_not_started;
  }

  Mechanism raft() const {
    if (entry([](const Entry& one) { return one.kind == EntryKind::restart && one.value == 1; }) != nullptr)
      return raft_state_lost;
    std::map<std::pair<ProcessId, std::int64_t>, ProcessId> votes;  // by voter and term
    for (const Entry* const one : history_.entries) {
      if (one->kind == EntryKind::vote &&
          votes.try_emplace({one->subject, run_.fact_of(*one).value}, one->peer).first->second != one->peer)
        return raft_double_vote;
      if (one->kind == EntryKind::election && one->value * 2 <= node_count()) return raft_minority_leader;
    }
    if (run_.trace.facts()[violation_.fact].kind != FactKind::elected) return raft_log_conflict;
    return violation_.clients.size() < 2 || violation_.clients.front() == violation_.clients.back() ? raft_stale_leader
                                                                                                    : raft_double_vote;
  }

  const Account& run_;
  const Violation& violation_;
  const ViolationHistory& history_;
  TimeSpan wait_;
  bool has_quorum_ = is_liveness(violation_.check) && reaches_quorum();
};

}  // namespace

const Entry* loss_of(const Account& run, const ViolationHistory& history, const Acquisition& holder) {
  const auto is_rivals = [&](const Entry& one) {
    return std::any_of(history.calls.begin(), history.calls.end(),
                       [&](auto* call) { return call != &holder && takes_key(one, *call); });
  };
  TrueTime until = history.calls.size() < 2 ? run.story.end : TrueTime();
  for (const Acquisition* const call : history.calls)
    if (call->granted) until = std::max(until, call->granted.at);
  // A script may keep its lock under any name.
  const bool has_lock_key = first_in(history.entries, [](const Entry& one) {
                              return std::any_of(one.changes.begin(), one.changes.end(),
                                                 [&one](auto& change) { return change.key == one.lock; });
                            }) != nullptr;
  // Of each server, how its last key of this holder ended.
  std::map<ProcessId, const Entry*> ends;
  std::set<ProcessId> retaken;
  for (const Entry* const one : history.entries) {
    const ProcessId server = run.has_leader() ? ProcessId() : one->server;
    if (one->at > until || one->fact < holder.started.fact) continue;
    if (is_rivals(*one)) retaken.insert(server);
    if (takes_key(*one, holder)) ends.erase(server);
    const bool is_release = one->subject == holder.client && one->is_request() && one->at >= holder.belief_ended.at;
    for (const KeyChange& change : one->changes) {
      // Those who share a key write it in turn.
      const bool is_shared = holder.others_max > 0 && !change.owner && change.kind != Change::overwritten;
      if (change.ends_key() && (change.owner == holder.client || is_shared) && !is_release &&
          !takes_key(*one, holder) && (change.key == one->lock || !has_lock_key))
        ends.try_emplace(server, one);
    }
  }
  if (!retaken.empty()) std::erase_if(ends, [&](const auto& end) { return !retaken.contains(end.first); });
  // Once a key has expired where the rival needed it, the loss of others changes nothing.
  const Entry* loss = nullptr;
  for (const auto& [server, end] : ends)
    if (loss == nullptr || std::pair(!end->has(Change::expired), end) < std::pair(!loss->has(Change::expired), loss))
      loss = end;
  return loss;
}

Mechanism mechanism_in(const Account& run, const Violation& violation, const ViolationHistory& history) {
  return MechanismFinder(run, violation, history).find();
}

}  // namespace lockstep
