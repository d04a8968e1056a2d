#include "sim/services/redis/node.hpp"

#include <algorithm>

#include "sim/kernel/assert.hpp"
#include "sim/model/server.hpp"
#include "sim/services/redis/aof_waits.hpp"
#include "sim/services/redis/errors.hpp"
#include "sim/services/redis/memory_limit.hpp"
#include "sim/services/redis/operations.hpp"
#include "sim/services/redis/persistence.hpp"

namespace lockstep {
namespace {

using redis::Type;

constexpr Reply nil{.outcome = Outcome::no};
constexpr Reply refused(ReplyError error) { return {.outcome = Outcome::no, .error = error}; }

// Those that Redis refuses when memory is full: deny_oom in the command table.
constexpr bool needs_memory(Operation operation) {
  return operation == redis::op::set_nx_px || operation == redis::op::set_nx || operation == redis::op::get_set ||
         operation == redis::op::incr;
}

constexpr Reply one{.outcome = Outcome::yes, .value = 1};

/// Whether the answer is no, and nothing changes: what most requests for a lock learn, and most releases of Redlock.
[[gnu::always_inline]] inline bool is_refused(const Request& request, const Record& record) {
  switch (request.operation) {
    case redis::op::set_nx:
    case redis::op::set_nx_px:
      return record.present();
    case redis::op::del:
    case redis::op::expire:
      return !record.present();
    case redis::op::compare_and_delete:
    case redis::op::compare_and_expire:
      return record.type != Type::number || record.number != request.token;
    case redis::op::compare_and_prolong:
      return record.type != Type::number || record.number != request.token || record.deadline == Record::no_deadline;
    default:
      return false;
  }
}

}  // namespace

RedisNode::RedisNode(Recorder& recorder, ProcessId self) : data_(recorder, self) {}

RedisNode::RedisNode(Recorder& recorder, ProcessId self, const RedisNodeOptions& options, Choices& choices,
                     const std::string& prefix)
    : data_(recorder, self) {
  if (options.persistence.mode != PersistenceOptions::Mode::none)
    persistence_ =
        std::make_unique<redis::Persistence>(data_, recorder, self, options.persistence, choices, prefix);
  if (options.memory.bytes != 0)
    memory_ = std::make_unique<redis::MemoryLimit>(data_, recorder, self, options.memory,
                                                   choices.stream(prefix + "/eviction"));
  const bool in_cluster = !options.cluster.members.empty();
  if (options.replication.in_group || in_cluster)
    replication_ = std::make_unique<redis::Replication>(data_, recorder, self, options.replication,
                                                        choices.stream(prefix + "/cron"));
  if (in_cluster)
    cluster_ = std::make_unique<redis::Cluster>(data_, *replication_, recorder, self, options.cluster,
                                                choices.stream(prefix + "/cluster"));
  if (persistence_ || replication_) aof_waits_ = std::make_unique<redis::AofWaits>(data_, persistence_.get(), replication_.get());
  if (persistence_) persistence_->on_fsync([this] { serve_aof_waits(); });
  if (replication_) replication_->keep_on(persistence_.get());
  with_care_ = persistence_ || memory_ || replication_;
}

RedisNode::~RedisNode() = default;

Reply RedisNode::execute(const Request& request, ProcessId client, MessageId message, WallTime started) {
  if (with_care_) [[unlikely]]
    return execute_with_care(request, client, message, started);
  return perform(request, client, message, started);
}

Reply RedisNode::execute_with_care(Request request, ProcessId client, MessageId message, WallTime started) {
  const UnixMs now = started.ns() / 1'000'000;
  const Reply refusal = refusal_of(request, client, now);
  if (refusal.error != ReplyError::none) return refusal;
  // A master that waits for its replicas in order to shut down pauses writes. The engine does so for payloads.
  if (replication_ && replication_->is_shutting_down() && !redis::op::reads.has(request.operation) &&
      !redis::op::has_payload(request.operation))
    return {.error = ReplyError::deferred};
  if (request.operation == redis::op::wait_aof && aof_waits_) return aof_waits_->wait(*server_, request, client, message);
  if (request.operation == redis::op::wait && replication_) return replication_->wait(request, client, message, now);
  if (request.operation == redis::op::count_replicas && replication_)
    return {.outcome = Outcome::yes, .value = static_cast<std::int64_t>(replication_->replicas().size())};
  const Reply reply = perform(request, client, message, started);
  if (aof_waits_) aof_waits_->note_connection(client);
  if (persistence_) persistence_->command_done();
  if (replication_) replication_->command_done(client);
  return reply;
}

/// In the order of processCommand.
Reply RedisNode::refusal_of(const Request& request, ProcessId client, UnixMs now) {
  if (redis::op::has_payload(request.operation))  // refused where it is executed
    return cluster_ && request.resource ? cluster_->admits(request, now) : Reply{};
  if (persistence_ && persistence_->loading()) return refused(redis::err::loading);
  if (request.operation == redis::op::wait || request.operation == redis::op::wait_aof ||
      request.operation == redis::op::count_replicas)
    return {};
  if (cluster_) {
    const Reply refusal = cluster_->admits(request, now);
    if (refusal.error != ReplyError::none) return refusal;
  }
  if (memory_ && !(replication_ && replication_->is_replica())) {
    if (!memory_->make_room(now) && needs_memory(request.operation)) {
      memory_->refused(client, request.resource, request.operation);
      return refused(redis::err::out_of_memory);
    }
    memory_->touch(request.resource, now);
  }
  const bool may_write = !redis::op::reads.has(request.operation) && !redis::op::is_sent_as_text(request.operation);
  if (replication_ && may_write) {  // a text is refused where it is executed
    const ReplyError refusal = replication_->refuses_writes();
    if (refusal != ReplyError::none && would_write(request, now)) return refused(refusal);
  }
  return {};
}

/// A script is refused when it writes, not before.
bool RedisNode::would_write(const Request& request, UnixMs now) {
  constexpr OperationSet scripts = {redis::op::compare_and_delete, redis::op::compare_and_expire,
                                    redis::op::compare_and_prolong};
  if (!scripts.has(request.operation)) return true;
  return !is_refused(request, data_.look(request.resource, now));
}

// One typed request against one record.
[[gnu::always_inline]] inline Reply RedisNode::perform(const Request& request, ProcessId client, MessageId message, WallTime started) {
  if (redis::op::is_sent_as_text(request.operation)) [[unlikely]]
    return execute_text(request, client, message, started);
  const UnixMs now = started.ns() / 1'000'000;
  Record& record = data_.look(request.resource, now);
  if (is_refused(request, record)) return nil;
  return carry_out(request, record, client, now);
}

Reply RedisNode::carry_out(const Request& request, Record& record, ProcessId client, UnixMs now) {
  const redis::Cause cause{client, request.acquisition, now};
  const Resource key = request.resource;
  const bool present = record.present();

  const auto expire_at = [&](UnixMs deadline) {
    if (deadline <= cause.now)
      data_.remove(key, record, cause);  // EXPIRE with a deadline in the past deletes at once
    else
      data_.retime(key, record, cause, deadline);
    return one;
  };

  switch (request.operation) {
    case redis::op::set_nx_px:
      data_.set(key, record, cause, request.token, cause.now + request.argument);
      return {.outcome = Outcome::yes, .token = request.token};
    case redis::op::set_nx:
      data_.set(key, record, cause, request.token, Record::no_deadline);
      return one;
    case redis::op::get:
      if (!redis::is_string(record.type)) return nil;
      return {.outcome = Outcome::yes, .token = redis::Data::token_of(record)};
    case redis::op::del:
    case redis::op::compare_and_delete:
      data_.remove(key, record, cause);
      return one;
    case redis::op::expire:
    case redis::op::compare_and_expire:
      return expire_at(cause.now + request.argument);
    case redis::op::compare_and_prolong:
      return expire_at(record.deadline + request.argument);
    case redis::op::pttl: {
      const std::int64_t left = !present ? -2
                                : record.deadline == Record::no_deadline
                                    ? -1
                                    : std::max<std::int64_t>(record.deadline - cause.now, 0);
      return {.outcome = present ? Outcome::yes : Outcome::no, .value = left};
    }
    case redis::op::get_set: {
      if (present && !redis::is_string(record.type)) return nil;
      const std::uint64_t old = redis::Data::token_of(record);
      data_.set(key, record, cause, request.token, Record::no_deadline);
      return {.outcome = present ? Outcome::yes : Outcome::no, .token = old};
    }
    case redis::op::incr: {
      // Redis counts in signed numbers; a negative counter is a text that this door does not read.
      if (present && (record.type != Type::number || record.number >= INT64_MAX)) return nil;
      const std::uint64_t value = (present ? record.number : 0) + 1;
      data_.set(key, record, cause, value, record.deadline);
      return {.outcome = Outcome::yes, .value = static_cast<std::int64_t>(value)};
    }
    case redis::op::count_replicas:
    case redis::op::wait:  // this node has no replica, and will not get one in time
      return {.outcome = request.token == 0 ? Outcome::yes : Outcome::no};
    default:  // a message between servers, which no client sends
      return nil;
  }
}

void RedisNode::lose_memory() {
  if (libraries_) libraries_->forget();
  if (argv_) argv_->forget();
  data_.forget();
  if (persistence_) persistence_->wipe();
  if (replication_) replication_->forget();
}

std::optional<WallTime> RedisNode::next_deadline(WallTime now) {
  const auto next = data_.next_deadline(now.ns() / 1'000'000);
  if (!next || *next >= INT64_MAX / 1'000'000) return std::nullopt;
  return WallTime(Duration((*next + 1) * 1'000'000));  // it still exists in the very millisecond of its deadline
}

void RedisNode::load() {
  if (libraries_) libraries_->forget();
  if (argv_) argv_->forget();
  persistence_->load();
  if (replication_) replication_->forget();
}

void RedisNode::started(Server& server) {
  server_ = &server;
  if (connections_) connections_->forget();
  if (aof_waits_) aof_waits_->forget();
  if (persistence_) persistence_->started(server);
  if (memory_) memory_->started(server);
  if (replication_) replication_->started(server);
  if (cluster_) cluster_->started(server);
}

void RedisNode::receive(ProcessId from, const ServerMessage& message) {
  if (cluster_ && cluster_->receive(from, message, message.operation != redis::op::migrate || takes_writes()))
    return after_message(from);
  if (!replication_) return;
  replication_->receive(from, message);
  if (persistence_ && replication_->is_replica()) persistence_->changes_applied();
  serve_aof_waits();
}

/// Also sends the replies of those who WAIT.
void RedisNode::serve_aof_waits() {
  aof_waits_->serve();
  if (argv_) argv_->serve_waiting_for_replicas();
  if (connections_) connections_->send_output();
}

bool RedisNode::delays_shutdown() { return replication_ && replication_->delays_shutdown(); }

void RedisNode::delete_keys(Resource key) {
  if ((persistence_ && persistence_->loading()) || (replication_ && replication_->refuses_writes() != ReplyError::none)) return;
  const UnixMs now = server_->wall_now().ns() / 1'000'000;
  for (unsigned database = 0; database < redis::KeyNames::databases; ++database)
    for (const Resource each : data_.names().keys_of(database))
      if (!key || server_->recorder().lock_of(each) == key) data_.remove_for_operator(each, now);
  if (persistence_) persistence_->changes_applied();
  // FLUSHALL writes a snapshot if there are save points.
  if (persistence_ && !key && persistence_->has_save_points()) persistence_->save_now();
  if (replication_) replication_->command_done(ProcessId());
}

/// What a message has changed is on its way to disk and replicas like the effects of a command.
void RedisNode::after_message(ProcessId from) {
  if (persistence_) persistence_->changes_applied();
  replication_->command_done(from);
}

/// As for a command of a client: see refusal_of.
bool RedisNode::takes_writes() {
  if (persistence_ && persistence_->loading()) return false;
  if (replication_->refuses_writes() != ReplyError::none) return false;
  return !memory_ || memory_->make_room();
}

bool RedisNode::awaits(ProcessId from, const ServerMessage& message) const { return cluster_->awaits(from, message); }
void RedisNode::take_slot(Resource key, Duration length) { cluster_->take_slot(key, length); }

void RedisNode::crashed(Ending how) {
  if (cluster_) cluster_->crashed(how);
  if (replication_) replication_->crashed(how);
  if (persistence_) persistence_->ended(how);
}

bool RedisNode::leads() const { return replication_ == nullptr || !replication_->is_replica(); }

bool RedisNode::commits_first() const { return persistence_ != nullptr && persistence_->commits_first(); }
Duration RedisNode::commit() { return persistence_->commit(); }
void RedisNode::committed() { persistence_->committed(); }

void RedisNode::begin_pressure(const redis::Pressure& pressure) {
  if (memory_) memory_->begin_pressure(pressure);
}

void RedisNode::end_pressure() {
  if (memory_) memory_->end_pressure();
}

}  // namespace lockstep
