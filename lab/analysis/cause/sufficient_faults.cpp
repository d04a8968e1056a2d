#include "lab/analysis/cause/sufficient_faults.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "lab/analysis/failure.hpp"
#include "sim/kernel/assert.hpp"

namespace lockstep {
namespace {

using account::Account;
using account::Entry;
using exports::Hold;
using exports::Story;

/// How a holder lost the lock.
struct Loss {
  std::optional<account::KeyChange::Kind> how{};
  ProcessId by{};
  TrueTime at{};
  Duration after_grant{0};

  /// A fault may have delayed the grant, and so the loss, without having caused it.
  bool recurs_as(const Loss& other) const {
    return other.how == how && other.by == by &&
           (other.at - at <= unstated_shift_max || other.after_grant - after_grant <= unstated_shift_max);
  }
};

/// The end of its key, or of its lease if the trace shows no key.
Loss loss_of(const Account& run, const ViolationHistory& history, ProcessId client) {
  for (const Acquisition* const call : history.calls) {
    if (call->client != client || !call->granted) continue;
    if (const Entry* const end = loss_of(run, history, *call))
      return {end->changes.front().kind, end->is_request() ? end->subject : ProcessId(), end->at,
              end->at - call->counts_from};
    // A lease that was renewed again before the release has lost nothing.
    const std::vector<TimeSpan> lapses = run.history.lapses(*call);
    if (!lapses.empty() && lapses.back().end < std::min(call->belief_ended.at, history.calls.back()->granted.at) &&
        call->belief_ended.at <= history.calls.back()->granted.at)
      continue;
    for (const Entry* const entry : history.entries)
      if (entry->kind == account::EntryKind::lease_end && entry->acquisition == call->id)
        return {account::KeyChange::Kind::expired, {}, entry->at, entry->at - call->counts_from};
  }
  return {};
}

bool is_clock_fault(FaultKind kind) {
  return kind == FaultKind::step_clock || kind == FaultKind::slew_clock || kind == FaultKind::drift;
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
  FaultReduction(const Scenario& scenario, const Run& run, const Account& account, const Violation& violation,
                 const ViolationHistory& history, std::uint64_t events_max)
      : scenario_(scenario),
        run_(run),
        account_(account),
        violation_(violation),
        history_(history),
        mechanism_(mechanism_in(account, violation, history)),
        events_max_(events_max),
        window_(window_of(account.story, violation)),
        until_(is_liveness(violation.check) ? account.story.end : window_.end) {}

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
    const double share = static_cast<double>(until_.ns() + 1) / static_cast<double>(account_.story.end.ns() + 1);
    if (!run_.trace.is_whole() ||
        share * static_cast<double>(run_.counters.events * repetitions_min) > static_cast<double>(events_max_))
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
                        [&](ProcessId one) { return is_down(one, fault.at - 1ns); });
  }

  bool is_down(ProcessId process, TrueTime at) const {
    const auto own = account::during(account_.of_process(process), {TrueTime(), at});
    const auto last = std::find_if(own.rbegin(), own.rend(), [](const Entry* one) {
      return one->kind == account::EntryKind::crash || one->kind == account::EntryKind::restart;
    });
    return last != own.rend() && (*last)->kind == account::EntryKind::crash;
  }

  bool is_suspect(const FaultOccurrence& fault) const {
    const account::Selection own = entries_of(account_, scenario_, fault);
    return std::any_of(own.begin(), own.end(), [this](const Entry* one) {
      return std::binary_search(history_.faults.begin(), history_.faults.end(), one);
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

  static std::optional<TrueTime> counter_lost_at(const ViolationHistory& history) {
    for (const Entry* const one : history.entries)
      if (one->kind == account::EntryKind::change && one->has(account::KeyChange::Kind::lost) &&
          one->changes.front().key != one->lock)
        return one->at;
    return std::nullopt;
  }

  static std::vector<std::pair<account::KeyChange::Kind, ProcessId>> key_changes(const ViolationHistory& history) {
    std::vector<std::pair<account::KeyChange::Kind, ProcessId>> found;
    for (const Entry* const one : history.entries)
      for (const account::KeyChange& change : one->changes)
        if (change.begins_key() || change.ends_key()) found.emplace_back(change.kind, change.owner);
    return found;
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
    if (mechanism_ == Mechanism::unprotected_access) return true;
    if (one.check == Check::token_order ? !counter_lost_at(history_)
                                        : is_liveness(one.check) && !leaves_orphan(mechanism_))
      return true;
    const RunAccount repeated(again);
    const ViolationHistory history = history_of(repeated.account, one, false);
    if (one.check == Check::token_order) return counter_lost_at(history) == counter_lost_at(history_);
    if (is_liveness(one.check))
      return mechanism_in(repeated.account, one, history) == mechanism_ ||
             (mechanism_ == Mechanism::orphaned_key && key_changes(history) == key_changes(history_));
    return std::all_of(one.clients.begin(), one.clients.end(), [&](ProcessId client) {
      return loss_of(account_, history_, client).recurs_as(loss_of(repeated.account, history, client));
    });
  }

  const Scenario& scenario_;
  const Run& run_;
  const Account& account_;
  const Violation& violation_;
  const ViolationHistory& history_;
  Mechanism mechanism_;
  std::uint64_t events_max_, spent_ = 0;
  TimeSpan window_;
  TrueTime until_;
  bool keeps_times_ = false;
  std::set<std::set<Identity>> tried_;
  SufficientFaults found_;
};

}  // namespace

account::Selection entries_of(const Account& run, const Scenario& scenario, const FaultOccurrence& fault) {
  const FaultSpec& spec = scenario.faults[fault.fault];
  const auto is_named = [&](const Entry& entry) {
    for (const ProcessId process : fault.processes)
      if (hits(entry, process)) return true;
    if (!fault.processes.empty() || spec.groups.empty()) return fault.processes.empty();
    for (std::uint32_t number = 1; number <= run.trace.processes().size(); ++number)
      if (std::count(spec.groups[0].begin(), spec.groups[0].end(), run.trace.name_of(ProcessId(number))) > 0 &&
          hits(entry, ProcessId(number)))
        return true;
    return false;
  };
  const bool is_of_links = fault.processes.empty() || !spec.groups.empty();
  account::Selection found;
  for (const Entry* const entry : account::during(run.of_world(), {fault.at, fault.at}))
    if (entry->is_fault() && entry->kind != account::EntryKind::clock_offset && is_of_links == !entry->subject &&
        entry->is_clock_fault() == is_clock_fault(spec.kind) && is_named(*entry))
      found.push_back(entry);
  // A pause or a partition that begins within another one only makes that longer.
  const bool is_pause = spec.kind == FaultKind::stop || spec.kind == FaultKind::suspend;
  if (!found.empty() || (!is_pause && spec.kind != FaultKind::partition)) return found;
  for (const Entry* const entry : account::during(run.of_world(), {TrueTime(), fault.at}))
    if ((is_pause ? entry->kind == account::EntryKind::pause || entry->kind == account::EntryKind::suspension
                  : entry->kind == account::EntryKind::partition) &&
        span_of(run, *entry).end > fault.at && is_named(*entry))
      found.push_back(entry);
  return found;
}

SufficientFaults sufficient_faults(const Scenario& scenario, const Run& run, const Account& account,
                                   const Violation& violation, const ViolationHistory& history,
                                   std::uint64_t events_max) {
  SIM_ASSERT(run.fault_begins.size() == scenario.faults.size(), "the run is one of this scenario");
  if (std::all_of(run.fault_begins.begin(), run.fault_begins.end(), [](TrueTime at) { return at == TrueTime::max(); }))
    return {};
  return FaultReduction(scenario, run, account, violation, history, events_max).find();
}

}  // namespace lockstep
