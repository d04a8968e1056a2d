// What the servers did: with each request, and to their keys.
#include <algorithm>
#include <map>
#include <utility>

#include "lab/analysis/account/derivation.hpp"
#include "lab/scenario/run_stop.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/raft_facts.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep::account {
namespace {

using exports::Exchange;
using exports::KeyLease;
using Change = KeyChange::Kind;

/// A server that takes longer to reply has made its client wait.
constexpr Duration prompt_reply_max = 100ms;
/// Of one client's requests that a service has not answered, the latest that may still take effect.
constexpr std::size_t pending_max = 16;

class RequestReader {
 public:
  RequestReader(const Account& run, std::vector<Entry>& entries)
      : run_(run),
        story_(run.story),
        facts_(run.trace.facts()),
        entries_(entries),
        last_entry_(story_.exchanges.size(), SIZE_MAX),
        pending_(run.trace.processes().size() + 1) {}

  void read() {
    std::span<const Detail> details = run_.trace.details();
    for (now_ = 0; now_ < facts_.size(); ++now_) {
      RunStop::throw_if_wanted_at(now_);
      for (; !details.empty() && details.front().fact <= now_; details = details.subspan(1)) take(details.front());
      take(facts_[now_]);
    }
    for (const Exchange& exchange : story_.exchanges)
      if (exchange.end == Exchange::End::cut_short) add_unanswered(exchange);
    if (run_.has_leader()) return;
    for (const auto* keys : {&story_.keys, &story_.other_keys})
      for (const KeyLease& key : *keys)
        // A row that only its taker's clock finds expired is overwritten.
        if (key.end == KeyLease::End::expired && key.lock &&
            !(run_.trace.expires_by_clients(key.resource) && key.due > key.life.end + 1ms))
          add_expiry(key);
  }

 private:
  struct Key {
    const KeyLease* life = nullptr;
    ProcessId owner{};
    std::int64_t deadline = no_deadline;
    bool is_kept = false;  ///< a row that was released with a deadline that is still ahead
  };
  using Place = std::pair<ProcessId, Resource>;

  void take(const Detail& detail) {
    if (detail.kind == Detail::Kind::kept_row || detail.kind == Detail::Kind::freed_row) ended_row_ = &detail;
    if (detail.kind != Detail::Kind::queue) return;
    const Detail* const before = std::exchange(queues_[{detail.server, detail.lock}], &detail);
    if (before != nullptr && detail.value == before->value + 1 && before->value > 0 &&
        std::cmp_equal(detail.value, detail.queue.size()))
      joined_[{detail.server, detail.queue.back().client}] = &detail;
    // As the leader has it. The end of the first record is a change of the lock's key.
    if (before == nullptr || detail.extra != 1 || detail.value + 1 != before->value) return;
    const auto gone =
        std::mismatch(before->queue.begin(), before->queue.end(), detail.queue.begin(), detail.queue.end()).first;
    if (gone == before->queue.begin() || gone == before->queue.end() || !gone->client) return;
    Entry& entry = entries_.emplace_back(facts_[detail.fact].at == detail.at
                                             ? Entry{.kind = EntryKind::departure, .at = detail.at, .fact = detail.fact}
                                             : deadline_at(run_, EntryKind::departure, detail.at));
    entry.subject = gone->client;
    entry.value = may_be_deleted(gone->client, detail.at) ? 0 : 1;
    entry.server = detail.server;
    entry.lock = detail.lock;
  }

  /// Whether a request is under way that may end a waiter's record. If none is, its session has ended.
  bool may_be_deleted(ProcessId owner, TrueTime at) const {
    for (const std::vector<const Exchange*>& of_client : pending_)
      for (const Exchange* const one : of_client)
        if (const Duration age = at - story_.trips[one->trip].arrivals.front();
            age <= prompt_reply_max ||
            (one->client == owner && one->reply && story_.trips[*one->reply].sent - at <= prompt_reply_max &&
             facts_[story_.trips[*one->reply].sent_fact].outcome == Outcome::yes))
          return true;
    return false;
  }

  /// The owner of the record behind which its server has just put one of its client; none if it has not.
  ProcessId joined_behind(const Entry& request) {
    const auto joined = joined_.extract({request.server, request.subject});
    if (!joined || joined.mapped()->at < run_.request_of(request).sent) return {};
    return joined.mapped()->queue.end()[-2].client;
  }

  void take(const Fact& fact) {
    switch (fact.kind) {
      case FactKind::message_delivered:
        if (const Exchange* const exchange = exchange_of(fact); exchange != nullptr && exchange->server == fact.process)
          add_pending(*exchange);
        return;
      case FactKind::command_executed:
        return take_execution(fact);
      case FactKind::message_sent:
        if (fact.outcome != Outcome::none) take_reply(fact);
        return;
      case FactKind::request_timed_out:
      case FactKind::connection_failed:
        return take_failure(fact);
      case FactKind::store_read:
      case FactKind::store_written:
      case FactKind::store_rejected:
        return take_access(fact);
      case FactKind::elected:
        if (run_.has_role(fact.process, Role::node)) leader_ = fact.process;
        return;
      case FactKind::key_set:
        return take_write(fact);
      case FactKind::key_retimed:
      case FactKind::key_deleted:
      case FactKind::key_expired:
      case FactKind::key_evicted:
      case FactKind::key_lost:
        return take_change(fact);
      case FactKind::memory_lost:
        return take_memory_loss(fact);
      default:
        return;
    }
  }

  // -- requests --

  const Exchange* exchange_of(const Fact& fact) const {
    const std::vector<Exchange>& all = story_.exchanges;  // in order of their messages
    const auto found =
        std::partition_point(all.begin(), all.end(), [&](const Exchange& one) { return one.message < fact.message; });
    return found == all.end() || found->message != fact.message ? nullptr : &*found;
  }
  std::size_t& last_entry(const Exchange& exchange) {
    return last_entry_[static_cast<std::size_t>(&exchange - story_.exchanges.data())];
  }

  Entry& add(const Exchange& exchange, EntryKind kind, Answer answer) {
    const exports::Trip& request = story_.trips[exchange.trip];
    const Acquisition* const call = run_.history.find(request.acquisition);
    Entry& entry = entries_.emplace_back(entry_at(run_, kind, now_));
    entry.subject = exchange.client;
    entry.server = exchange.server;
    entry.acquisition = request.acquisition;
    entry.lock = run_.history.is_lock(request.resource) ? request.resource
                 : call != nullptr                      ? call->resource
                                                        : Resource();
    if (call != nullptr) entry.phase = call->phase_after(request.sent_fact);
    entry.answer = answer;
    entry.exchange = &exchange;
    if (run_.is_scripted(entry)) entry.line = run_.trace.payload(request.value).lua_line;
    return entry;
  }

  /// A request that only keeps a connection open waits for nothing, and ends with its connection.
  bool only_keeps_open(const Exchange& exchange) const {
    const exports::Trip& request = story_.trips[exchange.trip];
    return !request.resource && !words_of(request.operation).has_payload;
  }

  void add_pending(const Exchange& exchange) {
    std::vector<const Exchange*>& pending = pending_[exchange.client.value];
    if (std::count(pending.begin(), pending.end(), &exchange) > 0) return;
    if (pending.size() == pending_max) pending.erase(pending.begin());
    pending.push_back(&exchange);
  }

  /// A server records a change before the execution that makes it, and its queue may be longer than `pending_max`.
  void add_executed_with(const Fact& change) {
    for (const Fact& next : facts_.subspan(now_)) {
      if (next.at != change.at || next.process != change.process) return;
      if (next.kind != FactKind::command_executed) continue;
      if (const Exchange* const exchange = exchange_of(next)) add_pending(*exchange);
      return;
    }
  }

  void take_execution(const Fact& fact) {
    const Exchange* const exchange = exchange_of(fact);
    if (exchange == nullptr || last_entry(*exchange) != SIZE_MAX) return;
    if (!run_.has_leader()) add_pending(*exchange);  // a server's queue may be longer
    const exports::Trip& request = story_.trips[exchange->trip];
    const TrueTime replied = exchange->reply ? story_.trips[*exchange->reply].sent : story_.end;
    if (replied - fact.at <= prompt_reply_max || only_keeps_open(*exchange)) return;
    Entry& entry = add(*exchange, EntryKind::request, Answer::waits);
    if (run_.service.confirmations.has(request.operation)) return;  // it waits for replicas
    if (run_.service.blocks || run_.service.watches.has(request.operation))
      entry.found = owner_on(fact.process, entry.lock);
  }

  void take_reply(const Fact& reply) {
    const Exchange* const exchange = exchange_of(reply);
    if (exchange == nullptr || exchange->server != reply.process || exchange->client != reply.peer ||
        run_.has_role(reply.process, Role::monitor))
      return;
    // A leader may still commit what a server has given up waiting for.
    if (!run_.has_leader() || reply.extra == 0) std::erase(pending_[reply.peer.value], exchange);
    if (const std::size_t told = last_entry(*exchange); told != SIZE_MAX) {
      Entry& entry = entries_[told];
      if (entry.kind == EntryKind::rejection && reply.extra != 0) {  // the statement has failed
        entry.kind = EntryKind::request;
        entry.answer = Answer::error;
      }
      if (run_.service.counters.has(reply.operation)) entry.answer = Answer::drawn;
      if (entry.kind == EntryKind::request) entry.value = entry.answer == Answer::drawn ? reply.value : reply.extra;
      return;
    }
    Entry& entry = add(*exchange, EntryKind::request, Answer::acknowledged);
    const bool is_yes = reply.outcome == Outcome::yes;
    const std::optional<ProcessId> found = owner_on(reply.process, entry.lock);
    if (reply.extra != 0) {
      entry.answer = Answer::error;
      entry.value = reply.extra;
    } else if (run_.service.counters.has(reply.operation)) {
      entry.answer = Answer::drawn;
      entry.value = reply.value;
    } else if (run_.service.confirmations.has(reply.operation)) {
      entry.answer = is_yes ? Answer::confirmed : Answer::unconfirmed;
    } else if (run_.service.lookups.has(reply.operation)) {
      entry.answer = Answer::found;
      entry.found = found;
    } else if (!is_yes) {
      entry.answer = run_.is_lock_request(entry) ? Answer::refused : Answer::unchanged;
      // A follower may answer from an older state.
      if (entry.answer == Answer::refused || !run_.has_leader()) entry.found = found;
    } else if (run_.is_scripted(entry)) {
      entry.found = found;
      if (const ProcessId ahead = found ? joined_behind(entry) : ProcessId()) {
        entry.answer = Answer::queued;
        entry.peer = ahead;
      }
    } else if (!run_.record.shares_session.empty() && story_.trips[exchange->trip].resource == entry.lock &&
               (run_.is_lock_request(entry) || entry.phase == Phase::releasing)) {
      entry.found = found;
    } else if (const Acquisition* const call = run_.history.find(entry.acquisition);
               run_.has_leader() && run_.is_lock_request(entry) && found && found != entry.subject && call != nullptr &&
               call->others_max == 0) {
      entry.answer = call->refused.at - entry.at <= prompt_reply_max ? Answer::refused : Answer::queued;
      entry.found = found;
    }
  }

  void take_failure(const Fact& fact) {
    const Exchange* const exchange = exchange_of(fact);
    if (exchange == nullptr || exchange->life.end != fact.at || run_.has_role(exchange->server, Role::monitor)) return;
    const std::vector<TrueTime>& arrivals = story_.trips[exchange->trip].arrivals;
    const Answer answer = fact.kind == FactKind::connection_failed         ? Answer::no_connection
                          : arrivals.empty() || arrivals.front() > fact.at ? Answer::undelivered
                                                                           : Answer::timed_out;
    add(*exchange, EntryKind::request, answer).length = exchange->life.length();
  }

  /// A request that was under way when its client or the run ended is none.
  void add_unanswered(const Exchange& exchange) {
    const exports::Trip& request = story_.trips[exchange.trip];
    if (exchange.life.length() <= prompt_reply_max || (exchange.executed && !exchange.reply) ||
        run_.has_role(exchange.server, Role::monitor))
      return;
    if (exchange.reply && facts_[story_.trips[*exchange.reply].sent_fact].extra != 0) return;  // its error has an entry
    now_ = exchange.reply ? story_.trips[*exchange.reply].sent_fact : request.sent_fact;
    add(exchange, EntryKind::request, Answer::unanswered);
  }

  void take_access(const Fact& fact) {
    const Exchange* const exchange = exchange_of(fact);
    if (exchange == nullptr) return;
    std::uint64_t& highest = highest_tokens_[{fact.process, fact.resource}];
    last_entry(*exchange) = entries_.size();
    Entry& entry = add(*exchange, EntryKind::read, Answer::acknowledged);
    entry.value = fact.value;
    entry.token = fact.token;
    entry.highest_token = highest;
    if (fact.kind == FactKind::store_written) {
      entry.kind = fact.operation == store::op::raise_fence ? EntryKind::fence : EntryKind::write;
      highest = std::max(highest, fact.token);
    } else if (fact.kind == FactKind::store_rejected) {
      entry.kind = EntryKind::rejection;
      entry.value = static_cast<std::int64_t>(fact.operation == store::op::write_if   ? Rejection::outdated_version
                                              : store::op::tested.has(fact.operation) ? Rejection::sold_out
                                              : highest > fact.token                  ? Rejection::lower_token
                                                                                      : Rejection::used_token);
    }
  }

  /// The client's request that has made this change.
  const Exchange* request_behind(const Fact& change, Change kind) const {
    if (!run_.has_role(change.peer, Role::client)) return nullptr;
    const bool takes = kind == Change::created || kind == Change::overwritten;
    const Exchange* best = nullptr;
    int most = -1;
    for (const Exchange* const one : pending_[change.peer.value]) {
      const exports::Trip& request = story_.trips[one->trip];
      const bool is_locking = words_of(request.operation).use == Use::locking;
      const bool is_now = one->server == change.process &&
                          (one->executed == change.at || (one->reply && story_.trips[*one->reply].sent == change.at));
      if (run_.has_leader() ? takes && !is_locking : !is_now) continue;
      // A request that was given up long ago may never have been executed, and a session has other renewals.
      if (kind == Change::retimed && !is_now && one->life.end < change.at) continue;
      if (one->reply &&
          static_cast<ReplyError>(facts_[story_.trips[*one->reply].sent_fact].extra) == ReplyError::closed &&
          only_keeps_open(*one) && change.at - request.sent > prompt_reply_max)
        continue;
      const int fit = (is_now && one->executed == change.at ? 4 : 0) + (is_locking == takes ? 2 : 0) +
                      (request.resource == change.resource && (kind != Change::retimed || !run_.has_leader()) ? 1 : 0);
      // Of a server's queue the first is executed, and with a leader an older request may be lost.
      if (fit < most || (fit == most && !run_.has_leader())) continue;
      best = one;
      most = fit;
    }
    return best;
  }

  // -- keys --

  const KeyLease* life_of(std::size_t fact) const {
    for (const auto* keys : {&story_.keys, &story_.other_keys}) {
      const auto found =
          std::partition_point(keys->begin(), keys->end(), [fact](auto& one) { return one.fact < fact; });
      if (found != keys->end() && found->fact == fact) return &*found;
    }
    return nullptr;
  }

  /// A key of a shared lock stands for all its holders, unless each has its own: in a queue, or with its token.
  ProcessId owner_of(const KeyLease& key) const {
    const Acquisition* const call = run_.history.find(key.acquisition);
    if (call == nullptr || call->others_max == 0 || run_.has_leader()) return key.client;
    return !run_.trace.lua_marks().empty() && key.token != 0 && key.token == call->owner.value ? key.client
                                                                                               : ProcessId();
  }

  std::optional<Duration> time_to(std::int64_t deadline, const Fact& fact) const {
    if (deadline == no_deadline) return std::nullopt;
    const Duration now = run_.trace.expires_by_clients(fact.resource)
                             ? story_.wall_start + fact.at.since_zero()
                             : story_.clocks.read(run_.trace, fact, ClockKind::wall);
    // A server counts a TTL from the beginning of its present millisecond.
    return std::chrono::ceil<std::chrono::milliseconds>(Duration(deadline) - now);
  }

  bool exists(const Key& key, const Fact& fact) const {
    const bool is_row = run_.service.expiry == RecordExpiry::kept && key.deadline != no_deadline &&
                        !run_.trace.expires_by_clients(key.life->resource);
    if (is_row && time_to(key.deadline, fact) < 0ns) return false;  // also if its server was down then
    return key.is_kept ? time_to(key.deadline, fact) > 0ns
                       : run_.has_leader() || key.life->end != KeyLease::End::expired || key.life->life.end > fact.at;
  }

  std::optional<ProcessId> owner_on(ProcessId server, Resource lock) const {
    for (const std::map<Place, Key>* const keys : {&keys_, &freed_rows_})
      if (const auto key = keys->find({server, lock}); key != keys->end() && exists(key->second, facts_[now_]))
        return key->second.owner;
    return std::nullopt;
  }

  /// Followers only repeat what their leader has done, and a new leader may repeat the old one's last changes.
  bool is_news(const Fact& fact, Change kind) {
    if (!run_.has_leader()) return true;
    if (leader_ && fact.process != leader_) return false;
    const std::pair record(fact.token, run_.trace.note_of(now_));
    const auto known = agreed_.find(fact.resource);
    const bool is_known = known != agreed_.end() && known->second == record;
    if (kind == Change::retimed) return true;
    if (kind < Change::deleted) {
      agreed_[fact.resource] = record;
      return !is_known;
    }
    return known != agreed_.end() && known->second.first == fact.token && agreed_.erase(fact.resource) > 0;
  }

  void take_write(const Fact& fact) {
    const KeyLease* const life = life_of(now_);
    if (life == nullptr) return;
    freed_rows_.erase({fact.process, fact.resource});
    Key& key = keys_[{fact.process, fact.resource}];
    const Key old = std::exchange(key, {life, owner_of(*life), fact.value});
    KeyChange change{Change::created, fact.resource, key.owner, time_to(fact.value, fact)};
    // A row that its taker's clock alone has found expired is overwritten too.
    if (old.life != nullptr && (fact.extra != 0 || (run_.service.expiry == RecordExpiry::kept &&
                                                    old.owner != key.owner && time_to(old.deadline, fact) > 0ns)))
      change = {Change::overwritten, fact.resource, old.owner, change.ttl, time_to(old.deadline, fact)};
    if (!run_.has_leader() && !run_.has_role(fact.peer, Role::client))
      change = {fact.peer ? Change::copied : Change::restored, fact.resource, key.owner, change.ttl};
    add_change(fact, *life, change);
    if (change.kind == Change::created && life->lock == life->resource && !run_.has_leader()) add_late_copies(*life);
  }

  void add_late_copies(const KeyLease& key) {
    // So many times as long as the run's first message took.
    constexpr int slow_flights = 20;
    const std::vector<exports::Trip>& trips = story_.trips;
    for (auto trip =
             std::partition_point(trips.begin(), trips.end(), [&](auto& one) { return one.sent_fact < key.fact; });
         trip != trips.end() && trip->sent == key.life.begin && trip->from == key.node && !trip->is_reply; ++trip) {
      const Duration flight = (trip->arrivals.empty() ? story_.end : trip->arrivals.front()) - trip->sent;
      if (trip->resource != key.resource || trips.front().arrivals.empty() ||
          flight <= slow_flights * (trips.front().arrivals.front() - trips.front().sent))
        continue;
      entries_.push_back({.kind = EntryKind::late_copy,
                          .at = trip->sent,
                          .fact = trip->sent_fact,
                          .subject = owner_of(key),
                          .server = trip->to,
                          .peer = key.node,
                          .lock = key.lock,
                          .acquisition = key.acquisition,
                          .value = trip->arrivals.empty() ? 1 : 0});
    }
  }

  void take_change(const Fact& fact) {
    const auto found = keys_.find({fact.process, fact.resource});
    if (found == keys_.end()) return;
    const Key key = found->second;
    KeyChange change{Change::deleted, fact.resource, key.owner, {}, time_to(key.deadline, fact)};
    const bool ends_row = ended_row_ != nullptr && ended_row_->fact == now_;
    const bool is_kept = ends_row && ended_row_->kind == Detail::Kind::kept_row;
    if (fact.kind == FactKind::key_retimed || is_kept) {
      found->second.deadline = is_kept ? ended_row_->value : fact.value;
      found->second.is_kept = is_kept;
      change.kind = Change::retimed;
      change.ttl = time_to(found->second.deadline, fact);
      return add_change(fact, *key.life, change);
    }
    keys_.erase(found);
    if (ends_row && !run_.trace.expires_by_clients(fact.resource))
      freed_rows_[{fact.process, fact.resource}] = {key.life, key.owner, ended_row_->value, true};
    // It did so at its deadline, also on a replica that keeps it until its master deletes it.
    const bool is_overdue = run_.has_role(fact.peer, Role::node) && change.left && *change.left < 0ns;
    if ((fact.kind == FactKind::key_expired || is_overdue) && !run_.has_leader()) return;
    if (fact.kind == FactKind::key_expired) change.kind = Change::expired;
    if (fact.kind == FactKind::key_evicted) change.kind = Change::evicted;
    if (fact.kind == FactKind::key_lost || (!fact.peer && is_crashing(fact))) change.kind = Change::lost;
    add_change(fact, *key.life, change);
  }

  bool is_crashing(const Fact& fact) const {
    return std::any_of(story_.conditions.begin(), story_.conditions.end(), [&fact](const exports::Condition& one) {
      return one.kind == exports::Condition::Trouble::crashed && one.process == fact.process &&
             one.span.begin == fact.at;
    });
  }

  void take_memory_loss(const Fact& fact) {
    std::erase_if(freed_rows_, [&fact](const auto& row) { return row.first.first == fact.process; });
    const bool has_others =
        run_.has_leader() && std::count_if(run_.trace.processes().begin(), run_.trace.processes().end(),
                                           [](auto& one) { return one.role == Role::node; }) > 1;
    for (auto key = keys_.lower_bound({fact.process, {}}); key != keys_.end() && key->first.first == fact.process;
         key = keys_.erase(key)) {
      const KeyLease& life = *key->second.life;
      if (has_others || life.end != KeyLease::End::lost) continue;
      Fact loss = fact;
      loss.resource = life.resource;
      loss.token = life.token;
      add_change(loss, life, {Change::lost, life.resource, key->second.owner});
    }
  }

  void add_change(const Fact& fact, const KeyLease& life, KeyChange change) {
    if (!life.lock || !is_news(fact, change.kind)) return;
    if (!run_.has_leader()) add_executed_with(fact);
    const Exchange* const request = change.kind > Change::deleted ? nullptr : request_behind(fact, change.kind);
    if (request == nullptr) {
      if (change.kind == Change::created) change.kind = Change::handed_over;
      Entry& entry = entries_.emplace_back(entry_at(run_, EntryKind::change, now_));
      entry.subject = change.owner;
      entry.server = fact.process;
      if (!run_.has_leader() && run_.has_role(fact.peer, Role::node)) entry.peer = fact.peer;
      entry.lock = life.lock;
      entry.acquisition = life.acquisition;
      entry.changes = {change};
      return;
    }
    std::size_t& told = last_entry(*request);
    if (told == SIZE_MAX || entries_[told].at != fact.at || entries_[told].kind != EntryKind::request) {
      told = entries_.size();
      add(*request, EntryKind::request, Answer::changed).server = fact.process;
    }
    Entry& entry = entries_[told];
    if (entry.changes.empty() || life.lock == life.resource) entry.lock = life.lock;
    merge(entry.changes, change);
    // A script may undo its own change.
    entry.answer = entry.changes.empty() ? Answer::acknowledged : Answer::changed;
  }

  /// What one request does to one key is one change, unless it replaces another's.
  static void merge(std::vector<KeyChange>& changes, const KeyChange& next) {
    const auto last = std::find_if(changes.rbegin(), changes.rend(), [&](auto& one) { return one.key == next.key; });
    if (last == changes.rend() || last->kind == Change::deleted) return changes.push_back(next);
    if (next.kind != Change::deleted) {
      last->ttl = next.ttl;
    } else if (last->kind == Change::created) {
      changes.erase(std::prev(last.base()));
    } else {
      *last = {Change::deleted, next.key, last->owner, {}, last->left};
    }
  }

  void add_expiry(const KeyLease& key) {
    const TrueTime at = std::min(std::max(key.due, key.life.begin), key.life.end);
    Entry entry = deadline_at(run_, EntryKind::change, at);
    // After the restart or the clock jump that brings its deadline about.
    for (std::size_t i = entry.fact + 1; i < facts_.size() && facts_[i].at == at; ++i)
      if (facts_[i].process == key.node &&
          (i == key.fact || facts_[i].kind == FactKind::wall_clock_set || facts_[i].kind == FactKind::restarted))
        entry.fact = i;
    entry.subject = owner_of(key);
    entry.server = key.node;
    entry.lock = key.lock;
    entry.acquisition = key.acquisition;
    entry.changes = {{Change::expired, key.resource, entry.subject}};
    entries_.push_back(std::move(entry));
  }

  const Account& run_;
  const exports::Story& story_;
  std::span<const Fact> facts_;
  std::vector<Entry>& entries_;
  std::size_t now_ = 0;
  std::vector<std::size_t> last_entry_;                // by exchange: of its changes or its access
  std::vector<std::vector<const Exchange*>> pending_;  // by client
  std::map<Place, Key> keys_;
  std::map<Place, Key> freed_rows_;  // they refuse others again if the server's clock is set back
  std::map<Place, const Detail*> queues_;
  std::map<std::pair<ProcessId, ProcessId>, const Detail*> joined_;  // by server and client
  const Detail* ended_row_ = nullptr;
  std::map<Place, std::uint64_t> highest_tokens_;
  ProcessId leader_{};
  std::map<Resource, std::pair<std::uint64_t, std::int64_t>> agreed_;  // the token and revision of each lock's record
};

}  // namespace

void add_requests(const Account& run, std::vector<Entry>& entries) { RequestReader(run, entries).read(); }

}  // namespace lockstep::account
