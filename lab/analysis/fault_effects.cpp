#include "lab/analysis/fault_effects.hpp"

#include <algorithm>
#include <array>
#include <tuple>

#include "lab/analysis/activity.hpp"
#include "lab/scenario/format/workload.hpp"
#include "sim/check/violation_text.hpp"
#include "sim/kernel/assert.hpp"

namespace lockstep::analysis {
namespace {

/// The events of a fault itself, such as `crashed` or `link_cut`, are no effect.
bool can_show_effect(const Fact& fact, TrueTime clients_done) {
  using enum FactKind;
  switch (fact.kind) {
    case acquire_started:
    case granted:
    case refused:
    case extended:
    case extension_failed:
    case lease_abandoned:
    case release_started:
    case released:
    case store_read:
    case store_written:
    case store_rejected:
      return true;
    case message_sent:
    case message_delivered:
    case key_set:
    case key_retimed:
    case key_deleted:
    case key_expired:
    case key_evicted:
    case key_lost:
      return fact.at <= clients_done;  // later heartbeats and expiries reach no client
    default:
      return false;
  }
}

/// A step of a clock while nobody holds a lock moves all later readings alike, so that their difference is no effect.
bool only_moves_readings(const FaultSpec& fault, TrueTime begin, const Run& run) {
  const std::span<const Holding> holds = run.history.beliefs();
  return fault.kind == FaultKind::step_clock && !fault.every && !fault.rate &&
         std::none_of(holds.begin(), holds.end(),
                      [begin](const Holding& one) { return one.begin <= begin && begin < one.end; });
}

/// Without resource and token, which a run with a user's lock rewrites only at its end.
auto compared_fields(const Fact& fact, bool skips_readings) {
  using enum FactKind;
  const bool is_reading =
      fact.kind == key_set || fact.kind == key_retimed || fact.kind == granted || fact.kind == extended;
  return std::tuple(fact.at, fact.kind, fact.operation, fact.outcome, fact.process, fact.peer,
                    is_reading && skips_readings ? 0 : fact.value, fact.extra);
}

/// A long run has no trace to compare with, so it is repeated too. Most faults show their effect soon.
bool has_same_digest_without(std::size_t fault, const Scenario& scenario, const Run& whole, TrueTime clients_done) {
  const auto digest_until = [&](TrueTime until, bool has_fault) {
    Digest digest;
    const RunObserver add = [&](const RunProgress& now) {
      if (now.fact != nullptr && can_show_effect(*now.fact, clients_done)) digest.add(*now.fact);
      return WatchWord::go_on;
    };
    const Run again =
        run(scenario, {.seed = whole.seed,
                       .until = until.since_zero(),
                       .observers = {add},
                       .fault_filter = [=](const FaultOccurrence& one) { return has_fault || one.fault != fault; },
                       .retiring = Retiring()});
    std::uint64_t violations = 0;
    for (const Violation& one : again.violations) violations += 1 + one.omitted;
    return std::pair(digest, violations);
  };
  const TrueTime begin = whole.fault_begins[fault], end = whole.trace.end();
  return std::ranges::all_of(std::array{begin + (end - begin) / 512, begin + (end - begin) / 16, end},
                             [&](TrueTime until) { return digest_until(until, true) == digest_until(until, false); });
}

struct Repetition {
  bool is_same = false;
  std::uint64_t events = 0;  // up to the first difference
};

Repetition repeat_without(std::size_t fault, const Scenario& scenario, const Run& whole, TrueTime clients_done) try {
  if (!whole.trace.is_whole())
    return {has_same_digest_without(fault, scenario, whole, clients_done), whole.counters.events};
  const std::span<const Fact> facts = whole.trace.facts();
  const auto counts = [clients_done](const Fact& fact) { return can_show_effect(fact, clients_done); };
  const bool skips_readings = only_moves_readings(scenario.faults[fault], whole.fault_begins[fault], whole);
  auto next = std::find_if(facts.begin(), facts.end(), counts);
  const RunObserver compare = [&](const RunProgress& now) {
    if (now.fact == nullptr || !counts(*now.fact)) return WatchWord::go_on;
    if (next == facts.end() || compared_fields(*next, skips_readings) != compared_fields(*now.fact, skips_readings))
      return WatchWord::give_up;
    next = std::find_if(next + 1, facts.end(), counts);
    return WatchWord::go_on;
  };
  const Run again = run(scenario, {.seed = whole.seed,
                                   .until = whole.trace.end().since_zero(),
                                   .observers = {compare},
                                   .defers_digest = true,
                                   .fault_filter = [fault](const FaultOccurrence& one) { return one.fault != fault; }});
  // A clock's step can make two leases overlap, and a crash can end an overlap, without any message.
  const auto is_same = [](const Violation& a, const Violation& b) {
    return a.check == b.check && a.at == b.at && a.lasted == b.lasted;
  };
  return {!again.given_up && next == facts.end() && std::ranges::equal(whole.violations, again.violations, is_same),
          again.counters.events};
} catch (const RunError&) {
  return {false, whole.counters.events};  // the run with the fault had no error
}

}  // namespace

std::vector<FaultEffect> fault_effects(const Scenario& scenario, const Run& run, std::uint64_t events_max,
                                       std::optional<std::span<const FaultEffect>> known) {
  SIM_ASSERT(run.fault_begins.size() == scenario.faults.size(), "the run is one of this scenario");
  constexpr std::uint64_t events_of_setup = 100, whole_runs_min = 4;
  const std::uint64_t events_of_run = run.counters.events + events_of_setup;
  const std::uint64_t budget = std::max(events_max, whole_runs_min * events_of_run);
  std::uint64_t spent = 0;
  const UnwordedViolations unworded;
  Firings firings(run);
  const auto effect_of = [&](std::size_t i) {
    if (known && i < known->size() && (*known)[i] == FaultEffect::changed) return FaultEffect::changed;
    if (firings.of(i) == Firing::never) return FaultEffect::unfired;
    if (run.fault_begins[i] > run.trace.end()) return FaultEffect::untested;
    const bool is_late = firings.of(i) == Firing::after_clients;
    // Clients that loop are never done, so it may be this fault that has stopped them.
    const bool may_have_stopped_them = is_late && has_endless_work(scenario);
    if (is_late && run.violations.empty() && !may_have_stopped_them) return FaultEffect::late;
    // In a sweep each fault counts as a whole run, even a known one. Otherwise its split would decide which are tested.
    if ((known ? i * events_of_run : spent) + events_of_run > budget) return FaultEffect::untested;
    const Repetition again =
        repeat_without(i, scenario, run, may_have_stopped_them ? run.trace.end() : firings.clients_done());
    spent += std::min(again.events + events_of_setup, events_of_run);
    if (!again.is_same) return FaultEffect::changed;
    return is_late ? FaultEffect::late : FaultEffect::none;
  };
  std::vector<FaultEffect> effects(scenario.faults.size());
  for (std::size_t i = 0; i < effects.size(); ++i) effects[i] = effect_of(i);
  return effects;
}

}  // namespace lockstep::analysis
