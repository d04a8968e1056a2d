#include "lab/analysis/tested_cause/sufficient_faults.hpp"

#include <set>
#include <utility>

#include "lab/analysis/cause/events.hpp"
#include "lab/analysis/cause/late_holder.hpp"
#include "lab/analysis/failure.hpp"
#include "sim/kernel/assert.hpp"

namespace lockstep::exports {
namespace {

/// How a holder lost the lock.
struct Loss {
  KeyLease::End how = KeyLease::End::alive;
  ProcessId by{};
  TrueTime at{};
  Duration after_grant{0};

  /// A fault may have delayed the grant, and so the loss, without having caused it.
  bool recurs_as(const Loss& other) const {
    return other.how == how && other.by == by &&
           (other.at - at <= unstated_shift_max || other.after_grant - after_grant <= unstated_shift_max);
  }
};

/// The end of the key that left the client without a majority, or of its lease if the trace shows no key.
Loss loss_of(const CauseIndex& run, ProcessId client, const Violation& violation) {
  const Hold* hold = run.last_grant(client, violation.resource, violation.at);
  if (hold == nullptr) return {};
  const TrueTime until = violation.at, taken = run.taken_at(*hold);
  const std::vector<const KeyLease*> ended = ended_keys(run, *hold, until);
  const std::int64_t keys = std::ssize(run.keys_of(*hold, until)), voters = run.nodes_asked(*hold);
  if (const std::optional<TrueTime> lapse = lapse_before(*hold, until); lapse && keys == 0)
    return {KeyLease::End::expired, {}, *lapse, *lapse - taken};
  const std::int64_t needed = voters > 1 ? keys - voters / 2 : std::ssize(ended);
  if (needed < 1 || needed > std::ssize(ended)) return {};
  const KeyLease& key = *ended[static_cast<std::size_t>(needed - 1)];
  if (key.ended_by == client && key.life.end >= hold->believed_until) return {};  // its release
  return {key.end, key.ended_by, key.life.end, key.life.end - taken};
}

/// From the previous acquisitions of the violation's clients to their next ones. Outside it, a violation of the same
/// check and clients is another one.
TimeSpan window_of(const Story& story, const Violation& violation) {
  if (violation.check == Check::never_ran) return {violation.at, violation.at};  // which identifies the job
  if (violation.clients.empty()) return {TrueTime(), story.end};
  const TrueTime end = violation.at + violation.lasted;
  struct Requests {
    TrueTime previous, current, next;
  };
  std::map<ProcessId, Requests> asked;
  for (const ProcessId client : violation.clients) asked[client].next = story.end;
  for (const Hold& hold : story.holds) {
    const auto own = asked.find(hold.client);
    if (own == asked.end()) continue;
    if (hold.asked <= violation.at) own->second.previous = std::exchange(own->second.current, hold.asked);
    if (hold.asked > end) own->second.next = std::min(own->second.next, hold.asked);
  }
  TimeSpan window{violation.at, end};
  for (const auto& [client, own] : asked)
    window = {std::min(window.begin, own.previous), std::max(window.end, own.next)};
  return window;
}

class FaultReduction {
 public:
  FaultReduction(const Scenario& scenario, const Run& run, const CauseIndex& index, const Violation& violation,
                 const Cause& traced, std::uint64_t events_max)
      : scenario_(scenario),
        run_(run),
        index_(index),
        violation_(violation),
        traced_(traced),
        events_max_(events_max),
        window_(window_of(index.story, violation)),
        until_(is_liveness(violation.check) ? index.story.end : window_.end) {}

  SufficientFaults find() && {
    found_.test = record();
    if (found_.test != FaultTest::minimal) return std::move(found_);
    found_.faults = found_.all;
    remove(those([this](const FaultOccurrence& one) { return !has_effect(one); }));
    // Of two that each suffice, one that gives the violation its times is the better cause. Of many, most shift those.
    keeps_times_ = found_.faults.size() > 1 && found_.faults.size() <= few_faults_max;
    if (keeps_times_) remove_needless();
    keeps_times_ = false;
    // One fault may be needed only to undo another, so the passes go on until nothing changes.
    for (std::size_t before = 0; std::exchange(before, found_.faults.size()) != found_.faults.size();)
      remove_needless();
    return std::move(found_);
  }

 private:
  using Faults = std::vector<FaultOccurrence>;
  static constexpr std::uint64_t repetitions_min = 8, repetitions_max = 400, few_faults_max = 4;

  std::optional<Run> repeat(FaultFilter filter) try {
    Run again = run(scenario_, {.seed = run_.seed,
                                .until = until_.since_zero(),
                                .events_max = events_max_ / 2,
                                .defers_digest = true,
                                .fault_filter = std::move(filter)});
    spent_ += std::max(again.counters.events, events_max_ / repetitions_max);
    return again;
  } catch (const RunError&) {
    spent_ += events_max_ / repetitions_min;
    return std::nullopt;
  }

  FaultTest record() {
    const double share = static_cast<double>(until_.ns() + 1) / static_cast<double>(index_.story.end.ns() + 1);
    if (share * static_cast<double>(run_.counters.events * repetitions_min) > static_cast<double>(events_max_))
      return FaultTest::too_long;
    if (run_.fault_occurrences) {
      std::copy_if(run_.fault_occurrences->begin(), run_.fault_occurrences->end(), std::back_inserter(found_.all),
                   [this](const FaultOccurrence& one) { return one.at <= until_; });
      return FaultTest::minimal;
    }
    const std::optional<Run> again = repeat([this](const FaultOccurrence& one) {
      found_.all.push_back(one);
      return true;
    });
    spent_ = 0;  // so that the limit gives the same cause on both paths
    return again && has_violation_like(*again, violation_) ? FaultTest::minimal : FaultTest::not_repeatable;
  }

  static bool has_violation_like(const Run& run, const Violation& one) {
    return std::any_of(run.violations.begin(), run.violations.end(), [&one](const Violation& other) {
      return other.at == one.at && other.check == one.check && other.clients == one.clients;
    });
  }

  /// False if it came too late, or found its processes down.
  bool has_effect(const FaultOccurrence& fault) const {
    if (fault.at > violation_.at + (is_liveness(violation_.check) ? violation_.lasted : 0s)) return false;
    const FaultKind kind = scenario_.faults[fault.fault].kind;
    return fault.processes.empty() || is_clock_fault(kind) || kind == FaultKind::slow ||
           !std::all_of(fault.processes.begin(), fault.processes.end(),
                        [&](ProcessId one) { return index_.is_down(one, fault.at - 1ns); });
  }

  bool is_suspect(const FaultOccurrence& fault) const {
    return std::any_of(traced_.evidence.begin(), traced_.evidence.end(), [&](const Evidence& one) {
      return refers_to(index_, one, fault, scenario_.faults[fault.fault].kind);
    });
  }

  template <class Matches>
  Faults those(Matches matches) const {
    Faults chosen;
    std::copy_if(found_.faults.begin(), found_.faults.end(), std::back_inserter(chosen), matches);
    return chosen;
  }

  void remove_needless() {
    for (const bool suspects : {false, true})
      remove(those([&](const FaultOccurrence& one) { return is_suspect(one) == suspects; }));
  }

  /// All of them if the violation stays, or else what it can of each half.
  void remove(std::span<const FaultOccurrence> faults) {
    if (faults.empty()) return;
    if (spent_ >= events_max_) {
      found_.test = FaultTest::sufficient;
      return;
    }
    if (try_without(faults) || faults.size() == 1) return;
    remove(faults.last(faults.size() - faults.size() / 2));
    remove(faults.first(faults.size() / 2));
  }

  /// A fault with a trigger happens once, at a time that depends on the others.
  using Identity = std::tuple<std::size_t, TrueTime, std::vector<ProcessId>>;
  Identity identity_of(const FaultOccurrence& one) const {
    return {one.fault, scenario_.faults[one.fault].when ? TrueTime() : one.at, one.processes};
  }

  bool try_without(std::span<const FaultOccurrence> faults) {
    std::set<Identity> kept;
    for (const FaultOccurrence& one : found_.faults) kept.insert(identity_of(one));
    for (const FaultOccurrence& one : faults) kept.erase(identity_of(one));
    if (!tried_.insert(kept).second) return false;
    const auto is_kept = [&](const FaultOccurrence& one) { return kept.contains(identity_of(one)); };
    std::optional<Run> again = repeat(is_kept);
    if (!again) return false;
    const auto same = std::find_if(again->violations.begin(), again->violations.end(),
                                   [&](const Violation& one) { return is_same(one, *again); });
    if (same == again->violations.end()) return false;
    if (keeps_times_ && !has_same_times(*same, *again, those(is_kept))) {
      tried_.erase(kept);
      return false;
    }
    found_.faults = those(is_kept);
    found_.violation = *same;
    found_.run = std::move(again);
    return true;
  }

  bool has_same_times(const Violation& one, const Run& again, const Faults& kept) const {
    for (const FaultOccurrence& fault : kept)
      if (scenario_.faults[fault.fault].when &&
          std::chrono::abs(again.fault_begins[fault.fault] - fault.at) > unstated_shift_max)
        return false;
    return std::chrono::abs(one.at - violation_.at) <= unstated_shift_max &&
           (!is_liveness(one.check) || std::chrono::abs(one.lasted - violation_.lasted) <= unstated_shift_max);
  }

  bool is_same(const Violation& one, const Run& again) const {
    if (one.check != violation_.check || one.resource != violation_.resource || one.at > window_.end ||
        one.at + one.lasted < window_.begin || (one.check == Check::never_ran && one.at != violation_.at))
      return false;
    // Without a fault of its own, a further client may wait too.
    const auto is_waiting = [&one](ProcessId client) {
      return std::count(one.clients.begin(), one.clients.end(), client) > 0;
    };
    if (one.check == Check::stuck_lock ? !std::all_of(violation_.clients.begin(), violation_.clients.end(), is_waiting)
                                       : one.clients != violation_.clients)
      return false;
    if (one.at != violation_.at && has_violation_like(run_, one)) return false;
    // What ended a key, or left it without a holder, is a cause even if the violation would have come anyway.
    if (one.check == Check::token_order || (is_liveness(one.check) && !leaves_orphan(traced_.mechanism))) return true;
    const Story story(again.trace, again.history);
    const CauseIndex index(again.trace, story);
    if (is_liveness(one.check)) return traced_cause(index, one).mechanism == traced_.mechanism;
    return std::all_of(one.clients.begin(), one.clients.end(), [&](ProcessId client) {
      return loss_of(index_, client, violation_).recurs_as(loss_of(index, client, one));
    });
  }

  const Scenario& scenario_;
  const Run& run_;
  const CauseIndex& index_;
  const Violation& violation_;
  const Cause& traced_;
  std::uint64_t events_max_, spent_ = 0;
  TimeSpan window_;
  TrueTime until_;
  bool keeps_times_ = false;
  std::set<std::set<Identity>> tried_;
  SufficientFaults found_;
};

}  // namespace

bool is_clock_fault(FaultKind kind) {
  return kind == FaultKind::step_clock || kind == FaultKind::slew_clock || kind == FaultKind::drift;
}

bool refers_to(const CauseIndex& index, const Evidence& evidence, const FaultOccurrence& fault, FaultKind kind) {
  const auto hits = [&fault](auto matches) {
    return std::any_of(fault.processes.begin(), fault.processes.end(), matches);
  };
  if (is_clock_fault(kind)) return hits([&](ProcessId one) { return evidence.fault == index.clock_number(one); });
  if (evidence.fault == 0 || evidence.fault > index.faults().size()) return false;
  const InjectedFault& traced = index.faults()[evidence.fault - 1];
  return traced.span.begin <= fault.at && fault.at <= traced.span.end &&
         (fault.processes.empty() ? !traced.links.empty() && traced.span.begin == fault.at
                                  : hits([&](ProcessId one) { return traced.hits(one); }));
}

SufficientFaults sufficient_faults(const Scenario& scenario, const Run& run, const CauseIndex& index,
                                   const Violation& violation, const Cause& traced, std::uint64_t events_max) {
  SIM_ASSERT(run.fault_begins.size() == scenario.faults.size(), "the run is one of this scenario");
  if (std::all_of(run.fault_begins.begin(), run.fault_begins.end(), [](TrueTime at) { return at == TrueTime::max(); }))
    return {};
  return FaultReduction(scenario, run, index, violation, traced, events_max).find();
}

}  // namespace lockstep::exports
