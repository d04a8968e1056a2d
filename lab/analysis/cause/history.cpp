#include "lab/analysis/cause/history.hpp"

#include <algorithm>
#include <map>

#include "lab/analysis/account/vocabulary.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep {
namespace {

using account::Account;
using account::Answer;
using account::during;
using account::Entry;
using account::EntryKind;
using account::KeyChange;
using account::Selection;

/// A call or a request that takes longer has been held up.
constexpr Duration prompt_max = 100ms;
/// So many clients of one violation are principals.
constexpr std::size_t principals_max = 4;

class HistoryFinder {
 public:
  HistoryFinder(const Account& run, const Violation& violation, bool has_bystanders)
      : run_(run),
        violation_(violation),
        onset_(run.entry_of(violation)),
        lock_(onset_.lock),
        has_bystanders_(has_bystanders),
        begin_(&onset_),
        until_(onset_.at) {}

  ViolationHistory find() && {
    for (const ProcessId client : violation_.clients)
      if (found_.principals.size() < principals_max) found_.principals.insert(client);
    add(onset_);
    if (violation_.check == Check::never_ran)
      add_missed_job();
    else if (violation_.check == Check::deadlock)
      add_deadlock();
    else if (is_liveness(violation_.check))
      add_wait();
    else
      add_safety();
    if (state_since_ != nullptr && !run_.trace.lua_marks().empty()) add_queue();
    add_world();
    if (has_bystanders_ && (violation_.check == Check::mutual_exclusion || violation_.check == Check::lease_overlap ||
                            violation_.check == Check::stale_write))
      add_consequences();
    std::sort(found_.entries.begin(), found_.entries.end());
    found_.entries.erase(std::unique(found_.entries.begin(), found_.entries.end()), found_.entries.end());
    if (has_bystanders_) add_context();
    return std::move(found_);
  }

 private:
  void add(const Entry& entry) {
    found_.entries.push_back(&entry);
    begin_ = std::min(begin_, &entry);
  }

  template <class Matches>
  const Entry* last_of(ProcessId client, TrueTime at, Matches matches) const {
    const auto own = during(run_.of_process(client), {TrueTime(), at});
    const auto found = std::find_if(own.rbegin(), own.rend(), [&](const Entry* one) { return matches(*one); });
    return found == own.rend() ? nullptr : *found;
  }

  /// The outermost call with which the client has the lock, or else its last one that got it or asked for it.
  const Acquisition* call_of(ProcessId client, Resource lock, TrueTime at) const {
    const Acquisition* found = nullptr;
    last_of(client, at, [&](const Entry& one) {
      if ((one.kind != EntryKind::grant && one.kind != EntryKind::entry_without_lock) || (lock && one.lock != lock))
        return false;
      const Acquisition* const call = run_.history.find(one.acquisition);
      if (found == nullptr || (call->granted && call->belief_ended.at >= at)) found = call;
      return !is_nested(*call);
    });
    if (found != nullptr) return found;
    const Entry* const start = last_of(
        client, at, [lock](const Entry& one) { return one.kind == EntryKind::acquire && (!lock || one.lock == lock); });
    return start == nullptr ? nullptr : run_.history.find(start->acquisition);
  }

  bool is_nested(const Acquisition& call) const {
    int depth = 0;
    const Entry* const outer = last_of(call.client, call.started.at, [&](const Entry& one) {
      if (one.lock != call.resource || one.fact > call.started.fact) return one.kind == EntryKind::crash;
      // Reentrant calls are few, so a client with many behind it is in none.
      return one.kind == EntryKind::grant &&
             (run_.history.find(one.acquisition)->belief_ended.fact > call.started.fact || ++depth > 4);
    });
    return outer != nullptr && outer->kind == EntryKind::grant && depth <= 4;
  }

  // -- one call --

  bool counts_votes(const Acquisition& call) const {
    const Entry* const outcome = last_of(call.client, call.wait_ended.at, [&call](const Entry& one) {
      return one.fact < call.started.fact || one.mark != nullptr ||
             (one.decision != nullptr && one.decision->voters > 0);
    });
    return outcome != nullptr && outcome->fact >= call.started.fact;
  }

  /// After its last attempt that failed, or that it had to repeat.
  const Entry* last_attempt_of(const Acquisition& call, TrueTime until) const {
    Selection later;
    const Entry* first = nullptr;
    const auto repeat_of = [&](const Entry& request) {
      const exports::Trip& sent = run_.request_of(request);
      return std::find_if(later.rbegin(), later.rend(), [&](const Entry* one) {
        const exports::Trip& again = run_.request_of(*one);
        // A lock may ask one node after the other, but only a quorum lock counts their answers.
        return one->exchange != request.exchange && again.operation == sent.operation && one->line == request.line &&
               (one->server == request.server || (again.round != 0 ? again.round != sent.round : !counts_votes(call)));
      });
    };
    last_of(call.client, std::min(call.wait_ended.at, until), [&](const Entry& one) {
      if (one.fact < call.started.fact) return true;
      if (one.acquisition != call.id || one.fact > call.wait_ended.fact) return false;
      if (one.is_rejected_attempt() && !later.empty()) return true;
      if (run_.is_lock_request(one) || one.answer == Answer::found) {
        if ((one.answer == Answer::refused || one.answer == Answer::found ||
             (one.has_no_result() && run_.answer_to(*one.exchange) == nullptr) || one.answer == Answer::error) &&
            repeat_of(one) != later.rend()) {
          // What a built-in lock has only looked up after that request belongs to the same attempt.
          const auto again = repeat_of(one);
          if (!run_.is_scripted(one) && first->answer == Answer::found &&
              std::none_of(first, *again, [&](const Entry& between) {
                return between.acquisition == call.id && !between.changes.empty();
              }))
            first = *again;
          return true;
        }
        later.push_back(&one);
      }
      if (first == nullptr || one.kind != EntryKind::acquire) first = &one;
      return false;
    });
    return first;
  }

  /// Its call has asked for the lock before, and that has failed as well.
  bool follows_lock_request(const Entry& request) const {
    const Entry* const before = last_of(request.subject, request.at, [&](const Entry& one) {
      return &one < &request &&
             (one.kind == EntryKind::acquire ||
              (run_.is_lock_request(one) && one.server == request.server && one.has_no_result()) ||
              (one.is_request() && run_.request_of(one).sent < run_.request_of(request).sent - 10 * prompt_max));
    });
    return before != nullptr && run_.is_lock_request(*before) && before->has_no_result();
  }

  /// Its server has answered the same before, and has had no other request of its client since.
  bool is_repeated_alone(const Entry& request) const {
    const Entry* const before = last_of(request.subject, request.at, [&request](const Entry& one) {
      return &one < &request && one.is_request() && one.server == request.server;
    });
    return before != nullptr && before->answer == request.answer && before->acquisition == request.acquisition &&
           run_.request_of(*before).operation == run_.request_of(request).operation &&
           run_.request_of(request).sent > before->at + prompt_max;
  }

  /// The script that sent it has returned, or stopped waiting for it, before the server answered.
  bool comes_too_late(const Entry& request) const {
    const TrueTime sent = run_.request_of(request).sent;
    if (request.answer < Answer::error || request.at - sent <= prompt_max) return false;
    const auto meanwhile = during(run_.of_process(request.subject), {sent + 1ns, request.at - 1ns});
    return std::any_of(meanwhile.begin(), meanwhile.end(), [&request](const Entry* one) {
      return one->exchange == request.exchange
                 ? one->answer <= Answer::timed_out
                 : one->kind == EntryKind::result && one->phase == Phase::asking && request.phase != Phase::inside;
    });
  }

  /// Whether a client has acted on this reply, beyond keeping its session or its place in a queue.
  bool is_decisive(const Entry& request) const {
    const bool is_wait = is_liveness(violation_.check);
    const exports::Trip& sent = run_.request_of(request);
    if (run_.is_scripted(request))
      return request.answer == Answer::waits ? is_wait : request.answer == Answer::queued || !comes_too_late(request);
    if (request.answer == Answer::error && !sent.resource && !has_plain_command(run_, request) &&
        comes_too_late(request))
      return false;
    if (request.answer == Answer::timed_out && run_.service.watches.has(sent.operation)) return false;
    if (request.answer == Answer::drawn) return violation_.check == Check::token_order;
    if (request.answer == Answer::waits || request.answer == Answer::queued)
      return is_wait && request.phase != Phase::inside;
    if (request.answer == Answer::acknowledged)
      return run_.service.watches.has(sent.operation) || request.found || (is_wait && run_.is_lock_request(request));
    if (request.phase != Phase::asking)
      return has_plain_command(run_, request) || request.found == request.subject ||
             (sent.resource && request.has_no_result()) || (is_wait && sent.resource);
    if (run_.is_lock_request(request) || (request.answer >= Answer::found && request.answer <= Answer::unconfirmed))
      return true;
    // A failed attempt cleans up after itself, and a lock with a queue reads it.
    if (!is_wait) return false;
    if (request.answer == Answer::unchanged) return !run_.has_leader() && is_repeated_alone(request);
    return (request.answer != Answer::unanswered || sent.resource) && !follows_lock_request(request);
  }

  /// Changes of keys are add_state()'s, and accesses of the store matter by the time that they take.
  bool is_told(const Entry& entry, const Entry* next) const {
    if (entry.is_access()) return entry.exchange->life.length() > 10 * prompt_max;
    if (entry.kind == EntryKind::request) return entry.changes.empty() && is_decisive(entry);
    if (entry.kind == EntryKind::departure) return !is_routine(run_, entry);
    if (entry.kind == EntryKind::release)
      return next == nullptr || !next->is_request() || run_.request_of(*next).sent - entry.at > prompt_max;
    return entry.kind == EntryKind::late_copy || (entry.kind > EntryKind::acquire && entry.kind < EntryKind::pause);
  }

  void add_call(const Acquisition& call, TrueTime until) {
    const Entry* const first = last_attempt_of(call, until);
    if (first == nullptr || !added_.insert(call.id).second) return;
    begin_ = std::min(begin_, first);
    const TrueTime end = std::min({until, call.released.at, call.crashed.at, call.left_without_lock.at});
    const auto own = during(run_.of_process(call.client), {first->at, end});
    for (std::size_t i = 0; i < own.size(); ++i) {
      const Entry& entry = *own[i];
      if (&entry < first || (call.refused && entry.at > call.refused.at && entry.acquisition != call.id)) continue;
      // Only a trace with details has departures.
      const auto next = std::find_if(own.begin() + static_cast<std::ptrdiff_t>(i) + 1, own.end(),
                                     [](auto* one) { return one->kind != EntryKind::departure; });
      // What it does with other locks meanwhile decides how long it keeps this one.
      const bool is_other = entry.lock && entry.lock != call.resource && entry.acquisition != call.id;
      if (is_other ? entry.kind == EntryKind::grant || entry.kind == EntryKind::give_up || is_long_wait(entry)
                   : is_told(entry, next == own.end() ? nullptr : *next))
        add(entry);
    }
  }

  bool is_long_wait(const Entry& entry) const {
    return entry.kind == EntryKind::acquire &&
           run_.history.find(entry.acquisition)->wait_ended.at - entry.at > prompt_max;
  }

  // -- the lock's state --

  /// From the last clean state before the entries so far. An attempt that has undone all its changes is no part of it.
  void add_state(Resource lock, TrueTime until) {
    const Entry& since = run_.since_clean_state(lock, *begin_);
    state_since_ = &since;
    std::set<ProcessId> promoted;
    for (const Entry* const entry : during(run_.of_world(), {since.at, until}))
      if (entry->kind == EntryKind::promotion) promoted.insert(entry->subject);
    std::map<std::pair<AcquisitionId, ProcessId>, const Entry*> attempts;  // by server
    std::set<const Entry*> kept;
    std::vector<std::pair<const Entry*, const Entry*>> undone;
    for (const Entry* const entry : during(run_.of_lock(lock), {since.at, until})) {
      if (entry < &since || (entry->is_copy() && !promoted.contains(entry->server)) ||
          (violation_.check != Check::token_order && (entry->answer == Answer::drawn || is_tidying(*entry))))
        continue;
      if (entry->kind == EntryKind::request && entry->phase == Phase::asking) {
        const Entry*& created = attempts[{entry->acquisition, run_.has_leader() ? ProcessId() : entry->server}];
        if (is_cleanup(*entry) && created != nullptr && run_.request_of(*created).sent < run_.request_of(*entry).sent) {
          kept.erase(created);
          undone.emplace_back(std::exchange(created, nullptr), entry);
          continue;
        }
        if (entry->has(KeyChange::Kind::created)) created = entry;
      }
      kept.insert(entry);
    }
    std::set<std::pair<AcquisitionId, TrueTime>> remaining;
    for (const Entry* const entry : kept)
      if (entry->is_request() && entry->has(KeyChange::Kind::created))
        remaining.emplace(entry->acquisition, run_.request_of(*entry).sent);
    for (const auto& [created, cleanup] : undone)
      if (const auto left = remaining.lower_bound({created->acquisition, run_.request_of(*created).sent - prompt_max});
          until - cleanup->at > prompt_max && left != remaining.end() &&
          *left < std::pair(created->acquisition, run_.request_of(*cleanup).sent))
        kept.insert({created, cleanup});
    for (const Entry* const entry : kept) {
      add(*entry);
      if (const Acquisition* const call = run_.history.find(entry->acquisition);
          call != nullptr && has_bystanders_ && entry->kind == EntryKind::grant)
        add_call(*call, until);
    }
  }

  /// Whom a script waits for depends on all records in the queue, and not only on the first.
  void add_queue() {
    const Entry* const end = run_.entries().data() + run_.entries().size();
    for (const Entry* entry = state_since_; entry != end && entry->at <= until_; ++entry)
      if (entry->lock == lock_ && (entry->answer == Answer::queued || entry->kind == EntryKind::departure))
        found_.entries.push_back(entry);
  }

  /// A built-in lock deletes what it keeps beside its key.
  bool is_tidying(const Entry& entry) const {
    return entry.kind == EntryKind::request && !run_.is_scripted(entry) && !entry.changes.empty() &&
           std::all_of(entry.changes.begin(), entry.changes.end(),
                       [&entry](auto& one) { return one.key != entry.lock && one.ends_key(); });
  }

  static bool is_cleanup(const Entry& request) {
    return request.phase == Phase::asking && !request.changes.empty() &&
           std::any_of(request.changes.begin(), request.changes.end(), [&request](const KeyChange& one) {
             return one.kind == KeyChange::Kind::deleted && one.owner == request.subject;
           });
  }

  // -- safety --

  void add_principal(const Acquisition* call) {
    if (call == nullptr || std::count(found_.calls.begin(), found_.calls.end(), call) > 0) return;
    found_.calls.push_back(call);
    found_.principals.insert(call->client);
    if (!lock_) lock_ = call->resource;
  }

  const Entry* access_at(std::size_t fact) const {
    const Fact& event = run_.trace.facts()[fact];
    if (event.kind != FactKind::store_written) return nullptr;
    return last_of(event.peer, event.at, [fact](const Entry& one) { return one.is_access() && one.fact == fact; });
  }

  /// The write of a violation, the read that it rests on, and the write that it replaces.
  Selection accesses_of(const Violation& harm) const {
    const Entry* const write = access_at(harm.fact);
    if (write == nullptr) return {};
    Selection all = {write};
    if (harm.check == Check::stale_write) return all;
    const Fact& event = run_.fact_of(*write);
    const auto is_earlier = [&](const Entry& one, EntryKind kind) {
      return one.kind == kind && &one < write && one.server == write->server &&
             run_.fact_of(one).resource == event.resource;
    };
    const std::span<const std::size_t> stored = run_.history.store_facts();
    for (auto fact = std::lower_bound(stored.begin(), stored.end(), harm.fact); fact != stored.begin();)
      if (const Entry* const other = access_at(*--fact);
          other != nullptr && is_earlier(*other, EntryKind::write) && other->subject != write->subject) {
        all.push_back(other);
        break;
      }
    if (const Entry* const read =
            last_of(write->subject, write->at, [&](const Entry& one) { return is_earlier(one, EntryKind::read); }))
      all.push_back(read);
    return all;
  }

  void add_safety() {
    for (const Entry* const access : accesses_of(violation_)) {
      add(*access);
      if (access->kind == EntryKind::write) add_principal(run_.history.find(access->acquisition));
    }
    // Its own grant may come late, as may the request that deletes another's key.
    if (const Fact& event = run_.trace.facts()[violation_.fact]; event.acquisition && event.kind != FactKind::granted)
      add_principal(run_.history.find(event.acquisition));
    for (const ProcessId client : std::set(found_.principals)) {
      const auto is_its = [client](const Acquisition* one) { return one->client == client; };
      if (run_.has_role(client, Role::client) &&
          (violation_.check == Check::token_order || std::none_of(found_.calls.begin(), found_.calls.end(), is_its)))
        add_principal(call_of(client, lock_, until_));
    }
    if (violation_.check == Check::token_order) add_principal(earlier_token());
    // A semaphore has lost count of any of its holders.
    if (!found_.calls.empty() && found_.calls.front()->others_max > 0 && !is_about_data(violation_.check))
      for (const Holding& hold : run_.history.beliefs())
        if (hold.resource == lock_ && hold.begin <= until_ && until_ < hold.end &&
            found_.calls.size() < 2 * principals_max)
          add_principal(&run_.history.acquisitions()[hold.acquisition]);
    std::sort(found_.calls.begin(), found_.calls.end(), [](const Acquisition* a, const Acquisition* b) {
      return std::pair(a->granted ? a->counts_from : a->started.at, a->granted.fact) <
             std::pair(b->granted ? b->counts_from : b->started.at, b->granted.fact);
    });
    for (const Acquisition* const call : found_.calls) add_call(*call, until_);
    if (lock_) add_state(lock_, until_);
    // Clients that may hold the lock together need no key to end.
    if (is_about_data(violation_.check) && found_.calls.size() == 2 && may_share(*found_.calls[0], *found_.calls[1]))
      std::erase_if(found_.entries, [](const Entry* one) { return one->kind == EntryKind::change; });
    if (violation_.check == Check::raft_safety) begin_ = run_.entries().data();
  }

  /// The grant whose token was not lower.
  const Acquisition* earlier_token() const {
    const Fact& later = run_.trace.facts()[violation_.fact];
    const Entry* const grant = last_of(violation_.clients.back(), until_, [&](const Entry& one) {
      return one.kind == EntryKind::grant && one.lock == lock_ && one.acquisition != later.acquisition &&
             static_cast<std::int64_t>(one.token) >= later.extra;
    });
    return grant == nullptr ? nullptr : run_.history.find(grant->acquisition);
  }

  /// The first loss of data by the writes of the two holders, or else their first stale or rejected write.
  void add_consequences() {
    const auto is_theirs = [this](const Entry* access) {
      return access != nullptr && access->at >= violation_.at &&
             std::any_of(found_.calls.begin(), found_.calls.end(), [&](const Acquisition* call) {
               return access->phase == Phase::inside ? call->id == access->acquisition
                                                     : call == call_of(access->subject, lock_, access->at);
             });
    };
    for (const bool is_stale : {false, true})
      for (const Violation& harm : run_.violations) {
        if (!is_about_data(harm.check) || (harm.check == Check::stale_write) != is_stale ||
            !is_theirs(access_at(harm.fact)))
          continue;
        const Selection accesses = accesses_of(harm);
        // The read matters only if no lock covered the write, or a fence had no reason to stop it.
        const bool has_read =
            accesses.size() == 3 && (accesses[0]->token > accesses[1]->token || accesses[0]->phase != Phase::inside);
        for (const Entry* const access : accesses)
          if (access->kind == EntryKind::write || has_read) found_.entries.push_back(access);
        // What has let the writer go on.
        for (const Entry* const entry : during(run_.of_lock(lock_), {until_, harm.at}))
          if (entry->subject == accesses[0]->subject && entry->phase == Phase::inside && entry->is_request() &&
              std::any_of(entry->changes.begin(), entry->changes.end(),
                          [](const KeyChange& one) { return one.begins_key(); }))
            found_.entries.push_back(entry);
        found_.entries.push_back(&run_.entry_of(harm));
        return;
      }
    for (const Acquisition* const call : found_.calls)
      for (const Entry* const entry : during(run_.of_process(call->client), {violation_.at, call->released.at}))
        if (entry->kind == EntryKind::rejection && is_theirs(entry)) {
          found_.entries.push_back(entry);
          // What the store has compared it with.
          for (const Acquisition* const rival : found_.calls)
            if (const Entry* const before = last_of(
                    rival->client, entry->at,
                    [](const Entry& one) { return one.kind == EntryKind::write || one.kind == EntryKind::fence; });
                rival != call && is_theirs(before))
              found_.entries.push_back(before);
          return;
        }
  }

  // -- waits --

  /// Returns whether the lock's state may be what kept it out: it was not merely left without results.
  bool add_answers(ProcessId waiter, TimeSpan wait) {
    const Entry* const start = last_of(waiter, wait.begin, [this](const Entry& one) {
      return one.kind == EntryKind::acquire && one.lock == lock_ &&
             run_.history.find(one.acquisition)->wait_ended.at > violation_.at;
    });
    const auto own = during(run_.of_process(waiter), {start == nullptr ? wait.begin : start->at, wait.end});
    bool was_refused = false, has_answer = false;
    const Entry* before_wait = nullptr;
    for (const Entry* const entry : own) {
      if (entry->lock && entry->lock != lock_) continue;
      const bool is_answer =
          entry->kind == EntryKind::request
              ? entry->phase == Phase::asking && (entry->changes.empty() ? is_decisive(*entry) : !is_cleanup(*entry))
              : entry->is_rejected_attempt() || entry->kind == EntryKind::give_up;
      if (!is_answer || (entry->at == wait.end && !entry->changes.empty())) continue;
      if (entry->at < wait.begin - prompt_max) {
        if (entry->kind == EntryKind::request) before_wait = entry;
        continue;
      }
      add(*entry);
      has_answer = true;
      was_refused = was_refused || (entry->kind == EntryKind::request && !entry->has_no_result());
    }
    // It may have been waiting for its turn since.
    if (before_wait != nullptr && (!has_answer || before_wait->answer != Answer::refused))
      found_.entries.push_back(before_wait);
    if (!has_answer && before_wait == nullptr && !own.empty() && own.front()->kind == EntryKind::acquire)
      add(*own.front());
    return was_refused || !has_answer || (before_wait != nullptr && !before_wait->has_no_result());
  }

  /// The history of the keys that were there in the wait, and of the calls that had made or held them.
  void add_refusers(TimeSpan wait) {
    const std::span<const Entry> all = run_.entries();
    begin_ = std::min(begin_, &*std::partition_point(all.begin(), all.end() - 1,
                                                     [&](const Entry& one) { return one.at < wait.begin; }));
    const std::size_t first = found_.entries.size();
    add_state(lock_, wait.end - (wait.end < run_.story.end ? 1ns : 0ns));
    std::map<AcquisitionId, Duration> kept;
    std::map<std::pair<ProcessId, Resource>, const Entry*> keys;
    const auto count = [&](const Entry& key, TrueTime end) {
      kept[key.acquisition] = std::max(kept[key.acquisition], end - std::max(key.at, wait.begin));
    };
    Selection state(found_.entries.begin() + static_cast<std::ptrdiff_t>(first), found_.entries.end());
    std::sort(state.begin(), state.end());
    for (const Entry* const entry : state)
      for (const KeyChange& change : entry->changes) {
        const Entry*& key = keys[{run_.has_leader() ? ProcessId() : entry->server, change.key}];
        if (change.ends_key() && key != nullptr) count(*std::exchange(key, nullptr), entry->at);
        if (change.begins_key()) key = entry;
      }
    for (const auto& [place, key] : keys)
      if (key != nullptr) count(*key, wait.end);
    // A lock need not have a key that the trace can tell.
    const Acquisition* last_holder = nullptr;
    for (const Holding& hold : run_.history.beliefs()) {
      if (hold.begin >= wait.end) break;
      if (hold.resource != lock_) continue;
      const Acquisition& call = run_.history.acquisitions()[hold.acquisition];
      if (hold.begin <= wait.begin) last_holder = &call;
      if (hold.end > wait.begin)
        kept[call.id] = std::max(kept[call.id], std::min(hold.end, wait.end) - std::max(hold.begin, wait.begin));
    }
    for (const auto& [id, length] : kept)
      if (length * 5 > wait.length()) add_principal(run_.history.find(id));
    if (last_holder != nullptr && (found_.calls.empty() || last_holder->release_outcome != Outcome::yes))
      add_principal(last_holder);
    for (const Acquisition* const call : found_.calls) add_call(*call, wait.end);
    if (begin_ < state_since_) add_state(lock_, state_since_->at);
  }

  void add_wait() {
    const TimeSpan wait{violation_.at, violation_.at + violation_.lasted};
    until_ = wait.end;
    if (violation_.check == Check::starvation) found_.principals = {violation_.clients.front()};
    bool was_refused = false;
    for (const ProcessId waiter : found_.principals) was_refused = add_answers(waiter, wait) || was_refused;
    const std::set<ProcessId> waiters = found_.principals;
    if (was_refused) add_refusers(wait);
    // The attempt that ends a wait is no part of it.
    std::erase_if(found_.entries, [&](const Entry* one) {
      const Acquisition* const call = run_.history.find(one->acquisition);
      return call != nullptr && waiters.contains(call->client) && call->granted && call->granted.at >= wait.end &&
             call->granted.at - one->at <= prompt_max && one->phase != Phase::inside && one->violation == nullptr;
    });
    waiters_ = waiters;
    // Those that wait alike are told together.
    if (waiters.size() > 1)
      std::erase_if(found_.principals, [&](ProcessId client) {
        return std::none_of(found_.calls.begin(), found_.calls.end(),
                            [client](auto* call) { return call->client == client; });
      });
  }

  void add_deadlock() {
    for (const Acquisition& call : run_.history.acquisitions()) {
      if (!found_.principals.contains(call.client) || call.started.at > until_) continue;
      if (call.granted.at <= until_ && until_ < call.belief_ended.at) add_principal(&call);
    }
    for (const Acquisition* const call : found_.calls) {
      for (const Entry* const entry : during(run_.of_process(call->client), {call->started.at, until_}))
        if (entry->acquisition == call->id
                ? entry->kind == EntryKind::grant
                : entry->kind == EntryKind::acquire && run_.history.find(entry->acquisition)->wait_ended.at > until_)
          add(*entry);
    }
  }

  void add_missed_job() {
    const TimeSpan due{violation_.at, violation_.at + 1s};
    for (const Entry* const entry : during(run_.of_process({}), {due.begin, due.begin})) add(*entry);
    until_ = violation_.which == ViolationCase::unfinished ? onset_.at : std::min(due.end, run_.story.end);
    if (violation_.which == ViolationCase::unfinished) {
      add_principal(call_of(violation_.clients.front(), lock_, onset_.at));
      for (const Acquisition* const call : found_.calls) add_call(*call, until_);
      return add_state(lock_, std::min(until_, due.end));
    }
    bool was_refused = false;
    for (std::uint32_t number = 1; number <= run_.trace.processes().size(); ++number)
      if (const ProcessId worker(number); run_.has_role(worker, Role::client)) {
        waiters_.insert(worker);
        was_refused = add_answers(worker, {due.begin, until_}) || was_refused;
      }
    if (was_refused) add_refusers({due.begin, until_});
  }

  // -- the context --

  void add_context() {
    std::set<AcquisitionId> seen;
    for (const Entry* const entry : Selection(found_.entries)) {
      const Acquisition* const call = run_.history.find(entry->acquisition);
      if (call == nullptr || !entry->is_request() || (entry->changes.empty() && entry->answer != Answer::queued) ||
          entry->at > until_ || !seen.insert(call->id).second)
        continue;
      if (!added_.contains(call->id) && call->granted.at < entry->at) add_former_holder(*call, *entry);
      if (std::count(found_.calls.begin(), found_.calls.end(), call) > 0) add_failed_attempt(*call, *entry);
    }
    if (!is_liveness(violation_.check)) add_foreign_release();
  }

  /// It still makes this change, although its own key had ended before the clean state. The others' keys of that time
  /// are no part of the history.
  void add_former_holder(const Acquisition& call, const Entry& change) {
    const auto known = std::ssize(found_.entries);
    add_call(call, change.at);
    for (const Entry* const entry : during(run_.of_lock(change.lock), {call.counts_from, change.at}))
      if (entry->acquisition == call.id && !entry->is_copy() && entry->answer != Answer::drawn) add(*entry);
    found_.context.insert(found_.context.end(), found_.entries.begin() + known, found_.entries.end());
    found_.entries.erase(found_.entries.begin() + known, found_.entries.end());
  }

  /// How the attempt ended that has left this key, if it was not the call's last.
  void add_failed_attempt(const Acquisition& call, const Entry& key) {
    const Entry* const last = last_attempt_of(call, until_);
    if (last == nullptr || last <= &key) return;
    for (const Entry* const entry : during(run_.of_process(call.client), {key.at, last->at})) {
      if (entry <= &key || entry >= last || entry->acquisition != call.id) continue;
      if (entry->is_rejected_attempt() || (entry->has_no_result() && !is_routine(run_, *entry)))
        found_.context.push_back(entry);
      if (entry->is_rejected_attempt()) return;
    }
  }

  /// The first time that one of the holders goes on to release or renew the other's key, unless the history has such
  /// a request already.
  void add_foreign_release() {
    if (std::any_of(found_.entries.begin(), found_.entries.end(),
                    [](const Entry* one) { return one->is_request() && account::changes_foreign_key(*one); }))
      return;
    const auto is_theirs = [this](AcquisitionId call) {
      return std::count(found_.calls.begin(), found_.calls.end(), run_.history.find(call)) > 0;
    };
    for (const Violation& harm : run_.violations) {
      if (harm.check != Check::foreign_release || harm.at < violation_.at) continue;
      const Entry* const request = last_of(harm.clients.front(), harm.at, [&harm](const Entry& one) {
        return one.at < harm.at || (one.is_request() && !one.changes.empty());
      });
      if (request == nullptr || request->at != harm.at || !is_theirs(request->acquisition)) continue;
      found_.context.insert(found_.context.end(), {request, &run_.entry_of(harm)});
      return;
    }
  }

  // -- the world --

  bool concerns_history(const Entry& fault) const {
    // Among many clients, each has an offset.
    if (fault.kind == EntryKind::clock_offset && run_.has_role(fault.subject, Role::client))
      return found_.principals.contains(fault.subject) ||
             std::any_of(found_.entries.begin(), found_.entries.end(),
                         [&fault](const Entry* one) { return one->subject == fault.subject; });
    const auto is_hit = [&fault](ProcessId client) { return hits(fault, client); };
    if (std::any_of(found_.principals.begin(), found_.principals.end(), is_hit) ||
        std::any_of(waiters_.begin(), waiters_.end(), is_hit))
      return true;
    if (fault.subject) return !run_.has_role(fault.subject, Role::client);
    const auto& links = fault.cut != nullptr ? fault.cut->links : fault.link_change->links;
    return std::any_of(links.begin(), links.end(), [this](const exports::Cut::Link& link) {
      return !run_.has_role(link.from, Role::client) && !run_.has_role(link.to, Role::client);
    });
  }

  /// A rate that is as good as the true one for so short a time is none.
  static bool is_noticeable(const Entry& fault, Duration window) {
    return fault.kind != EntryKind::clock_rate ||
           std::abs(static_cast<double>(fault.value)) * 1e-9 * static_cast<double>(window.count()) >= 1e6;
  }

  void add_world() {
    const TrueTime since = begin_->at;
    for (const Entry* const entry : during(run_.of_world(), {TrueTime(), until_})) {
      if (entry->is_fault()) {
        if (span_of(run_, *entry).end >= since && concerns_history(*entry) && is_noticeable(*entry, until_ - since))
          found_.faults.push_back(entry);
      } else if (entry->at >= since ? is_turn(*entry)
                                    : entry->kind == EntryKind::promotion && has_one_holder(entry->subject)) {
        found_.entries.push_back(entry);
      }
    }
  }

  /// One holder has its key on this server alone, and another one has none there.
  bool has_one_holder(ProcessId server) const {
    std::map<AcquisitionId, std::set<ProcessId>> servers;
    for (const Entry* const one : found_.entries)
      if (one->is_request() && one->has(KeyChange::Kind::created)) servers[one->acquisition].insert(one->server);
    const auto count =
        std::count_if(servers.begin(), servers.end(), [server](auto& one) { return one.second.contains(server); });
    return !is_liveness(violation_.check) && count > 0 && count < std::ssize(servers);
  }

  /// Whether it can decide who has the lock.
  bool is_turn(const Entry& entry) const {
    if (entry.kind == EntryKind::restart)  // the loss of a key is a change of the lock's state
      return entry.value != 0 && run_.has_role(entry.subject, Role::node) &&
             (violation_.check == Check::raft_safety || violation_.check == Check::token_order);
    if (entry.kind == EntryKind::vote) return violation_.check == Check::raft_safety;
    if (entry.kind == EntryKind::election) return run_.has_leader();
    if (entry.kind != EntryKind::server_event) return entry.kind == EntryKind::promotion;
    const FactWords& words = words_of(run_.fact_of(entry).kind);
    const bool is_about_others = run_.has_role(entry.peer, Role::client) && !found_.principals.contains(entry.peer) &&
                                 !waiters_.contains(entry.peer);
    return (words.is_turn || (words.hinders != Hindrance::none && is_liveness(violation_.check))) && !is_about_others &&
           (!entry.lock || entry.lock == lock_);
  }

  const Account& run_;
  const Violation& violation_;
  const Entry& onset_;
  Resource lock_;
  bool has_bystanders_;
  const Entry* begin_;
  const Entry* state_since_ = nullptr;
  TrueTime until_;
  std::set<AcquisitionId> added_;
  std::set<ProcessId> waiters_;
  ViolationHistory found_;
};

}  // namespace

bool hits(const Entry& fault, ProcessId process) {
  if (fault.subject) return fault.subject == process;
  const auto& links = fault.cut != nullptr ? fault.cut->links : fault.link_change->links;
  return std::any_of(links.begin(), links.end(),
                     [process](auto& link) { return link.from == process || link.to == process; });
}

TimeSpan span_of(const Account& run, const Entry& fault) {
  return {fault.at, fault.length && !fault.is_clock_fault() ? fault.at + *fault.length : run.story.end};
}

ViolationHistory history_of(const Account& run, const Violation& violation, bool has_bystanders) {
  return HistoryFinder(run, violation, has_bystanders).find();
}

}  // namespace lockstep
