#include "sim/services/etcd/member.hpp"

#include <algorithm>
#include <cstring>

#include "sim/services/etcd/operations.hpp"
#include "sim/services/etcd/payloads.hpp"
#include "sim/services/etcd/queue.hpp"
#include "sim/services/etcd/requests.hpp"
#include "sim/kernel/assert.hpp"
#include "sim/kernel/combinators.hpp"
#include "sim/model/server.hpp"

namespace lockstep::etcd {
namespace {

constexpr Reply no{.outcome = Outcome::no};

LeaseId lease_of(const Request& request) { return static_cast<LeaseId>(request.token); }

/// A lock's record as an API server stores it.
struct Holder {
  std::uint64_t token = 0;  // 0: nobody
  std::int64_t seconds = 0;
};
std::string text_of(const Holder& holder) {
  std::string text(sizeof holder, '\0');
  std::memcpy(text.data(), &holder, sizeof holder);
  return text;
}
Holder holder_in(const KeyValue& record) {
  Holder holder;
  std::memcpy(&holder, record.value.data(), sizeof holder);
  return holder;
}

}  // namespace

raft::ClusterSettings cluster_of(std::vector<ProcessId> members, const raft::Settings& raft) {
  return {.servers = std::move(members), .raft = raft, .request_timeout = 5s + 2 * raft.election_timeout};
}

Member::Member(Recorder& recorder, ProcessId self, const raft::ClusterSettings& cluster, Choices& choices,
               const std::string& name)
    : ReplicatedService(recorder, self, cluster, choices, name),
      times_{.election_timeout = cluster.raft.election_timeout},
      phase_(choices.stream(name + "/leases")),
      state_(std::in_place, times_) {}

OperationSet Member::reads() const { return op::reads; }
bool Member::is_stream(const Request& request) const { return request.operation == op::watch; }

std::string Member::prefix_of(Resource lock) const { return std::string(recorder().trace().name_of(lock)) + "/"; }
std::string Member::key_of(const Request& request) const {
  return prefix_of(request.resource) + name_of_lease(lease_of(request));
}
Clocks Member::clocks() const {
  return {server().monotonic_now(), request_began_ ? *request_began_ : server().wall_now()};
}

// --- past the log -------------------------------------------------------------------------------------------------

/// The member that is asked for a lease chooses its id, so that all members know it by the same.
Reply Member::execute(const Request& asked, ProcessId client, MessageId message, WallTime started) {
  Request request = asked;
  server().reset_streams_of(client);
  if (request.operation == op::grant_lease) request.token = new_id();
  request_began_ = started;
  const Reply reply = ReplicatedService::execute(request, client, message, started);
  request_began_.reset();
  return reply;
}

std::optional<Reply> Member::answer_alone(const Command& command) {
  const Request& request = command.request;
  if (request.operation == op::watch_deletion) return wait_for_deletion(command);
  if (request.operation == op::get_key && request.argument == serializable) return read_key(request);
  if (request.operation == op::watch) return wait_for_events(command);
  if (request.operation == op::range && recorder().trace().payload<TxnPayload>(request.argument).serializable)
    return transact(request);
  return std::nullopt;
}

std::optional<Reply> Member::answer_as_leader(const Command& command) {
  if (command.request.operation != op::keep_alive) return std::nullopt;
  const LeaseId lease = lease_of(command.request);
  const std::optional<std::int64_t> ttl = state_->leases().keep_alive(lease, clocks());
  if (!ttl) {
    late_keep_alives_.push_back({.command = command, .arrival = ++arrivals_});
    return later;
  }
  if (*ttl > 0) record_new_end(lease, cause_of(command));
  return Reply{.outcome = *ttl > 0 ? Outcome::yes : Outcome::no, .value = *ttl};
}

Reply Member::wait_for_deletion(const Command& command) {
  const std::string key = key_of(command.request);
  // A client that asks again has cancelled its first watch.
  if (const auto first = watch_of_.find({command.client, key}); first != watch_of_.end()) end_watch(first->second);
  const WatchId watch =
      state_->watches().add({.keys = {key}, .start_revision = command.request.argument, .no_put = true});
  if (state_->watches().take_events(watch).empty()) {
    watching_.emplace(watch, Waiting{.command = command, .arrival = ++arrivals_, .key = key});
    watch_of_[{command.client, key}] = watch;
    return later;
  }
  state_->watches().remove(watch);
  return {.outcome = Outcome::yes};
}

Reply Member::wait_for_events(const Command& command) {
  const auto& asked = recorder().trace().payload<WatchPayload>(command.request.argument);
  // Deviation: after a loss of all data, the real watch would wait for a revision that may never come.
  if (asked.resumes_from != 0 && has_lost_memory_) return {.outcome = Outcome::no};
  Watch wanted = asked.watch;
  if (asked.resumes_from != 0) wanted.start_revision = asked.resumes_from;
  asked.resumes_from = wanted.start_revision != 0 ? wanted.start_revision : state_->revision() + 1;
  const WatchId watch = state_->watches().add(wanted);
  if (state_->watches().ready().count(watch) == 0) {
    watching_.emplace(watch, Waiting{.command = command, .arrival = ++arrivals_});
    return later;
  }
  const Reply reply = take_events(watch);
  state_->watches().remove(watch);
  return reply;
}

Reply Member::take_events(WatchId watch) {
  auto taken = std::make_shared<EventsPayload>();
  taken->events = state_->watches().take_events(watch);
  return {.outcome = Outcome::yes, .value = recorder().trace().add_payload(std::move(taken))};
}

Member::Waiting Member::end_watch(WatchId watch) {
  Waiting ended = std::move(watching_.extract(watch).mapped());
  watch_of_.erase({ended.command.client, ended.key});
  state_->watches().remove(watch);
  return ended;
}

/// To those whose lease is gone, or whose key has been deleted.
void Member::answer_waiting() {
  std::vector<Waiting> ready;
  while (!state_->watches().ready().empty()) {
    const WatchId watch = *state_->watches().ready().begin();
    Waiting& waiting = watching_.at(watch);
    waiting.reply = waiting.command.request.operation == op::watch ? take_events(watch) : Reply{.outcome = Outcome::yes};
    ready.push_back(end_watch(watch));
  }
  std::erase_if(late_keep_alives_, [&](const Waiting& one) {
    if (state_->leases().has(lease_of(one.command.request))) return false;
    ready.push_back(one);
    return true;
  });
  std::sort(ready.begin(), ready.end(), [](const Waiting& a, const Waiting& b) { return a.arrival < b.arrival; });
  for (const Waiting& one : ready) answer(one.command, one.reply);
}

// --- from the log -------------------------------------------------------------------------------------------------

Reply Member::perform(const Command& command) {
  const Revision before = state_->revision();
  const Reply reply = change(command);
  if (recorder().on()) {
    const Cause cause = cause_of(command);
    if (const Resource lock = command.request.resource; command.request.operation == op::transaction && lock) {
      const std::string& key = recorder().trace().payload<TxnPayload>(command.request.argument).lock_key;
      if (!key.empty() && records_[lock].created == 0) lock_keys_[lock] = key;  // not while the lock is held
    }
    if (command.request.operation == op::create_key || lock_keys_.count(command.request.resource) != 0) {
      records_.try_emplace(command.request.resource);
      if (state_->revision() != before) creators_[state_->revision()] = cause;
    }
    if (state_->revision() != before) record_changes(command.request, cause);
  }
  if (state_->revision() != before) answer_waiting();
  return reply;
}

Reply Member::change(const Command& command) {
  const Request& request = command.request;
  const LeaseId lease = lease_of(request);
  switch (request.operation) {
    case op::grant_lease: {
      const auto granted = state_->grant(lease, request.argument, clocks());
      if (!granted) return no;
      return {.outcome = Outcome::yes, .token = request.token, .value = granted.reply.ttl};
    }
    case op::revoke_lease:
      return state_->revoke(lease) ? Reply{.outcome = Outcome::yes} : no;
    case op::create_key:
      return create_key(prefix_of(request.resource), lease);
    case op::get_key:
      return read_key(request);
    case op::get_key_before: {
      const RangeReply found = state_->range(last_before(prefix_of(request.resource), request.argument)).reply;
      if (found.kvs.empty()) return {.outcome = Outcome::no, .version = found.revision};
      return {.outcome = Outcome::yes,
              .token = static_cast<std::uint64_t>(found.kvs.front().lease),
              .version = found.revision};
    }
    case op::delete_key:
      return state_->remove({.keys = {key_of(request)}}).reply.deleted > 0 ? Reply{.outcome = Outcome::yes} : no;
    case op::get_record:
    case op::update_record:
      return use_record(command);
    case op::transaction:
    case op::range:
      return transact(request);
    default:
      SIM_ASSERT(false, "a member of etcd does not know this operation");
      return no;
  }
}

Reply Member::transact(const Request& request) {
  Trace& trace = recorder().trace();
  auto done = std::make_shared<TxnReplyPayload>();
  done->result = state_->txn(trace.payload<TxnPayload>(request.argument).txn);
  const Outcome outcome = done->result && done->result.reply.succeeded ? Outcome::yes : Outcome::no;
  return {.outcome = outcome, .value = trace.add_payload(std::move(done))};
}

Reply Member::use_record(const Command& command) {
  const Request& request = command.request;
  const std::string key(recorder().trace().name_of(request.resource));
  const std::vector<KeyValue> found = state_->range({.keys = {key}}).reply.kvs;
  const Holder holder = found.empty() ? Holder{} : holder_in(found.front());
  const Revision version = found.empty() ? 0 : found.front().mod_revision;
  if (request.operation == op::get_record)
    return {.outcome = found.empty() ? Outcome::no : Outcome::yes,
            .token = holder.token,
            .value = holder.seconds,
            .version = version};
  if (request.version != version) return no;
  const auto written = state_->put({.key = key, .value = text_of({request.token, request.argument})});
  if (holder.token != request.token) {
    const bool is_taken = request.token != 0;
    recorder().record({.kind = is_taken ? FactKind::key_set : FactKind::key_deleted,
                       .process = self(),
                       .peer = source_of(cause_of(command)),
                       .resource = request.resource,
                       .acquisition = request.acquisition,
                       .token = is_taken ? request.token : holder.token,
                       .value = is_taken ? no_deadline : 0,
                       .extra = is_taken ? static_cast<std::int64_t>(holder.token) : 0});
  }
  return {.outcome = Outcome::yes, .version = written.reply.revision};
}

Reply Member::create_key(const std::string& prefix, LeaseId lease) {
  const Result<TxnReply> answer = state_->txn(enter_queue(prefix, lease));
  if (!answer) return no;
  const QueuePlace place = place_in(answer.reply);
  return {.outcome = Outcome::yes, .value = place.oldest, .version = place.own};
}

Reply Member::read_key(const Request& request) const {
  const RangeReply found = state_->range({.keys = {key_of(request)}}).reply;
  return found.kvs.empty() ? no : Reply{.outcome = Outcome::yes, .version = found.kvs.front().create_revision};
}

// --- life of the server -------------------------------------------------------------------------------------------

void Member::started(Server& server) {
  ReplicatedService::started(server);
  server.strand().spawn(revoke_ended_leases());
}

void Member::begin_leading() {
  state_->leases().begin_anew(clocks());
  for (const auto& [lock, record] : records_) {
    record_queue(lock);
    if (record.lease == no_lease) continue;
    if (raft() != nullptr)
      record_new_end(record.lease, {});
    else if (state_->leases().has(record.lease))
      record_ttl(lock, state_->leases().left(record.lease, clocks().monotonic));
  }
}

Task<void> Member::revoke_ended_leases() {
  const auto first = phase_.below(static_cast<std::uint64_t>(LeaseTimes::check_period.count()));
  co_await sleep_for(server().strand(), Duration(static_cast<std::int64_t>(first)));
  for (;;) {
    if (leads())
      for (const LeaseId lease : state_->leases().ended(clocks()))
        submit({.request = revoke_lease(OwnerToken(static_cast<std::uint64_t>(lease))), .server = self()});
    co_await sleep_for(server().strand(), LeaseTimes::check_period);
  }
}

void Member::crashed(Ending how) {
  while (!watching_.empty()) end_watch(watching_.begin()->first);
  late_keep_alives_.clear();
  ReplicatedService::crashed(how);
}

void Member::lose_memory() {
  state_.emplace(times_);
  has_lost_memory_ = true;
  records_.clear();
  held_.clear();
  creators_.clear();
  ReplicatedService::lose_memory();
}

// --- for the trace ------------------------------------------------------------------------------------------------

/// A follower has its changes from the leader.
ProcessId Member::source_of(const Cause& cause) const {
  const bool is_follower = raft() != nullptr && !raft()->leads();
  return cause.client && is_follower ? raft()->leader() : cause.client;
}

void Member::record_changes(const Request& request, const Cause& cause) {
  if (const auto found = records_.find(request.resource); found != records_.end()) {
    record_change(request.resource, found->second, cause);
  } else if (request.operation == op::revoke_lease) {  // it may have keys in several locks, and creates none
    for (const Resource lock : std::vector(held_.begin(), held_.end())) record_change(lock, records_.at(lock), cause);
  } else {
    for (auto& [lock, record] : records_) record_change(lock, record, cause);
  }
}

void Member::record_queue(Resource lock) const {
  if (!recorder().wants_details()) return;
  const auto own = lock_keys_.find(lock);
  Range first = oldest_under(own != lock_keys_.end() ? own->second + "/" : prefix_of(lock));
  first.limit = queue_entries_max;
  const RangeReply found = state_->range(first).reply;
  Detail detail{Detail::Kind::queue, self(), lock, found.count, raft() == nullptr || raft()->leads() ? 1 : 0};
  for (const KeyValue& key : found.kvs) {
    const auto creator = creators_.find(key.create_revision);
    const auto lease = static_cast<std::uint64_t>(key.lease);
    detail.queue.push_back({creator == creators_.end() ? ProcessId() : creator->second.client, lease, key.create_revision, lease});
  }
  recorder().record_detail(std::move(detail));
}

void Member::record_change(Resource lock, Record& known, const Cause& cause) {
  record_queue(lock);
  const auto own = lock_keys_.find(lock);
  const bool has_own_key = own != lock_keys_.end();
  std::vector<KeyValue> oldest = state_->range(oldest_under(has_own_key ? own->second + "/" : prefix_of(lock))).reply.kvs;
  if (oldest.empty() && has_own_key) oldest = state_->range({.keys = {own->second}}).reply.kvs;
  const Record present = oldest.empty() ? Record{} : Record{oldest.front().lease, oldest.front().create_revision};
  if (present.created == known.created) {
    const LeaseId old = std::exchange(known.lease, present.lease);
    if (old == present.lease) return;
    if (!cause.client || !known.owner || std::exchange(known.owner, cause.client) == cause.client)
      return record(FactKind::key_retimed, lock, present, cause, deadline_of(present.lease));
    return record(FactKind::key_set, lock, present, cause, deadline_of(present.lease), old);
  }
  if (known.created != 0)
    record(cause.client ? FactKind::key_deleted : FactKind::key_expired, lock, known, cause);
  known = present;
  if (present.created == 0) return void(held_.erase(lock));
  held_.insert(lock);
  const auto creator = creators_.extract(present.created);
  if (creator) known.owner = creator.mapped().client;
  record(FactKind::key_set, lock, present, creator ? creator.mapped() : Cause{}, deadline_of(present.lease));
}

void Member::record_new_end(LeaseId lease, const Cause& cause) {
  if (!recorder().on()) return;
  for (const Resource lock : held_)
    if (const Record& key = records_.at(lock); key.lease == lease)
      record(FactKind::key_retimed, lock, key, cause, deadline_of(lease));
}

/// Followers do not end leases.
std::int64_t Member::deadline_of(LeaseId lease) const {
  const Clocks now = clocks();
  return leads() && lease != no_lease ? (now.wall + state_->leases().left(lease, now.monotonic)).ns() : no_deadline;
}

void Member::record(FactKind kind, Resource lock, const Record& key, const Cause& cause, std::int64_t deadline,
                    LeaseId replaced) const {
  recorder().record({.kind = kind,
                     .process = self(),
                     .peer = source_of(cause),
                     .resource = lock,
                     .acquisition = cause.acquisition,
                     .token = static_cast<std::uint64_t>(key.lease),
                     .value = deadline,
                     .extra = replaced},
                    key.created);
  // The deadline counts from the request's beginning, and the wall clock may have stepped since.
  if (recorder().wants_details() && request_began_ && deadline != no_deadline && state_->leases().has(key.lease) &&
      (kind == FactKind::key_set || kind == FactKind::key_retimed))
    record_ttl(lock, state_->leases().left(key.lease, server().monotonic_now()));
}

}  // namespace lockstep::etcd
