// What clients and their locks did and decided.
#include <algorithm>
#include <map>

#include "lab/analysis/account/derivation.hpp"

namespace lockstep::account {
namespace {

class ClientReader {
 public:
  ClientReader(const Account& run, std::vector<Entry>& entries) : run_(run), entries_(entries) {}

  void read() {
    const std::span<const Fact> facts = run_.trace.facts();
    std::span<const LockDecision> decisions = run_.trace.decisions();
    std::span<const LuaMark> marks = run_.trace.lua_marks();
    for (std::size_t i = 0; i < facts.size(); ++i) {
      for (; !decisions.empty() && decisions.front().fact <= i; decisions = decisions.subspan(1))
        add_outcome(EntryKind::decision, decisions.front()).decision = decisions.data();
      for (; !marks.empty() && marks.front().fact <= i; marks = marks.subspan(1)) take(marks.front());
      take(facts[i], i);
    }
    for (const exports::Hold& hold : run_.story.holds)
      for (const TimeSpan& lapse : hold.lapses)
        if (!lapse.is_empty() && lapse.begin > hold.granted) add_lease_end(hold, lapse.begin);
  }

 private:
  template <class Record>
  Entry& add_outcome(EntryKind kind, const Record& record) {
    const Acquisition* const call = latest_[{record.client, record.lock}];
    const std::size_t fact = std::max<std::size_t>(record.fact, 1) - 1;
    return entries_.emplace_back(Entry{.kind = kind,
                                       .at = record.at,
                                       .fact = fact,
                                       .subject = record.client,
                                       .lock = record.lock,
                                       .acquisition = call == nullptr ? AcquisitionId() : call->id,
                                       .phase = call == nullptr ? Phase::outside : call->phase_after(fact),
                                       .is_deadline = run_.trace.facts()[fact].at != record.at});
  }

  void take(const LuaMark& mark) {
    if (mark.kind == LuaMark::Kind::sends || mark.kind == LuaMark::Kind::ends_spawned) return;
    Entry& entry = add_outcome(EntryKind::result, mark);
    entry.mark = &mark;
    entry.line = mark.line;
  }

  void take(const Fact& fact, std::size_t index) {
    const Acquisition* const call = run_.history.find(fact.acquisition);
    const auto add = [&](EntryKind kind) -> Entry& { return entries_.emplace_back(entry_at(run_, kind, index)); };
    switch (fact.kind) {
      case FactKind::acquire_started:
        latest_[{fact.process, fact.resource}] = call;
        add(EntryKind::acquire);
        break;
      case FactKind::granted:
        if (call != nullptr) add_grant(add(EntryKind::grant), *call);
        break;
      case FactKind::refused:
        add(EntryKind::give_up);
        break;
      case FactKind::entered_without_lock:
        add(EntryKind::entry_without_lock);
        break;
      case FactKind::extended:
        add(EntryKind::renewal).length = validity_in(fact);
        break;
      case FactKind::extension_failed:
        add(EntryKind::failed_renewal).value = fact.outcome == Outcome::no ? 1 : 0;
        break;
      case FactKind::lease_abandoned:
        add(EntryKind::abandon).value = call != nullptr && call->valid_to <= fact.at ? 1 : 0;
        break;
      case FactKind::release_started:
        latest_[{fact.process, fact.resource}] = call;
        add(EntryKind::release).value = call != nullptr && call->granted && call->belief_ended.fact == index ? 1 : 0;
        break;
      case FactKind::job_due:
        add(EntryKind::job_due).value = fact.value;
        break;
      case FactKind::job_begun:
        add(EntryKind::job_begin).value = fact.value;
        break;
      case FactKind::job_ended:
        if (fact.outcome == Outcome::yes) add(EntryKind::job_end).value = fact.value;
        break;
      default:
        break;
    }
  }

  std::optional<Duration> validity_in(const Fact& fact) const {
    if (fact.value == never_ends) return std::nullopt;
    return Duration(fact.value) - run_.story.clocks.read(run_.trace, fact, fact.clock);
  }

  void add_grant(Entry& grant, const Acquisition& call) {
    grant.length = validity_in(run_.fact_of(grant));
    grant.token = call.fencing.value;
    std::vector<const Acquisition*>& holders = holders_[call.resource];
    std::erase_if(holders, [&](const Acquisition* one) { return one->belief_ended.fact < grant.fact; });
    const auto others =
        std::count_if(holders.begin(), holders.end(), [&](auto* one) { return one->client != call.client; });
    for (const Acquisition* const other : holders)
      if (!grant.peer && other->client != call.client && (!may_share(call, *other) || others > call.others_max))
        grant.peer = other->client;
    holders.push_back(&call);
  }

  void add_lease_end(const exports::Hold& hold, TrueTime at) {
    Entry& entry = entries_.emplace_back(deadline_at(run_, EntryKind::lease_end, at, true));
    entry.subject = hold.client;
    entry.lock = hold.resource;
    entry.acquisition = hold.acquisition;
    entry.value = std::binary_search(hold.not_extended.begin(), hold.not_extended.end(), at) ? 1 : 0;
  }

  const Account& run_;
  std::vector<Entry>& entries_;
  std::map<std::pair<ProcessId, Resource>, const Acquisition*> latest_;  // that has begun to acquire or to release
  std::map<Resource, std::vector<const Acquisition*>> holders_;
};

}  // namespace

void add_clients(const Account& run, std::vector<Entry>& entries) { ClientReader(run, entries).read(); }

}  // namespace lockstep::account
