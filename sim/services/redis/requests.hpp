// The requests that a client sends to Redis, with the arguments of the command: what a lock is written in.
//
//   const Reply reply = co_await client.ask(node, redis::set_nx_px(resource, owner, ttl), timeout);
//
// The value under a lock's key is its owner's token. A time to live counts in whole milliseconds, as on the wire.
#pragma once

#include "sim/model/request.hpp"
#include "sim/services/redis/operations.hpp"

namespace lockstep::redis {

/// SET key value NX PX ttl. yes: the key is new and has this value.
constexpr Request set_nx_px(Resource key, OwnerToken value, Duration ttl) {
  return {.operation = op::set_nx_px, .resource = key, .token = value.value, .argument = ttl / 1ms};
}

/// SETNX key value. yes: the key is new and has this value, without an end.
constexpr Request set_nx(Resource key, OwnerToken value) {
  return {.operation = op::set_nx, .resource = key, .token = value.value};
}

/// GET key. yes: `token` is its value.
constexpr Request get(Resource key) { return {.operation = op::get, .resource = key}; }

/// DEL key. yes: it was there.
constexpr Request del(Resource key) { return {.operation = op::del, .resource = key}; }

/// PEXPIRE key ttl. yes: it was there.
constexpr Request expire(Resource key, Duration ttl) {
  return {.operation = op::expire, .resource = key, .argument = ttl / 1ms};
}

/// PTTL key. `value`: what is left in milliseconds, -1 without an end, -2 without the key.
constexpr Request pttl(Resource key) { return {.operation = op::pttl, .resource = key}; }

/// GETSET key value. yes: `token` is the value before; no: there was none. Either way the new one is set, without an end.
constexpr Request get_set(Resource key, OwnerToken value) {
  return {.operation = op::get_set, .resource = key, .token = value.value};
}

/// INCR key. `value`: the number afterwards.
constexpr Request incr(Resource key) { return {.operation = op::incr, .resource = key}; }

/// The published release script: DEL key, if it has this value.
constexpr Request compare_and_delete(Resource key, OwnerToken value) {
  return {.operation = op::compare_and_delete, .resource = key, .token = value.value};
}

/// The published extend script: PEXPIRE key ttl, if it has this value.
constexpr Request compare_and_expire(Resource key, OwnerToken value, Duration ttl) {
  return {.operation = op::compare_and_expire, .resource = key, .token = value.value, .argument = ttl / 1ms};
}

/// The extend script of redis-py: PEXPIRE key (what is left + more), if it has this value and an end.
constexpr Request compare_and_prolong(Resource key, OwnerToken value, Duration more) {
  return {.operation = op::compare_and_prolong, .resource = key, .token = value.value, .argument = more / 1ms};
}

/// WAIT replicas timeout. `value`: how many replicas have all that this client wrote before.
/// `key`: where several masters share the keys, the one of this key is asked. Zero `timeout`: for ever.
constexpr Request wait(std::int64_t replicas, Duration timeout, Resource key = {}) {
  return {.operation = op::wait,
          .resource = key,
          .token = static_cast<std::uint64_t>(replicas),
          .argument = timeout / 1ms};
}

/// WAITAOF local replicas timeout. Yes if all that were asked for have fsynced what this client wrote before. `value`: how
/// many replicas have. `key` and `timeout`: as for wait().
constexpr Request wait_aof(bool local, std::int64_t replicas, Duration timeout, Resource key = {}) {
  Request request = wait(replicas, timeout, key);
  request.operation = op::wait_aof;
  request.version = local ? 1 : 0;
  return request;
}

/// INFO replication. `value`: how many replicas are connected. `key`: as for wait().
constexpr Request count_replicas(Resource key) { return {.operation = op::count_replicas, .resource = key}; }
/// SENTINEL GET-MASTER-ADDR-BY-NAME. `value`: the node that this sentinel takes for the master of that group.
/// `known`: answer when it is another than this one, as a subscription does.
constexpr Request get_master(std::size_t group, NodeId known = {}) {
  return {.operation = op::get_master, .token = known.value, .argument = static_cast<std::int64_t>(group)};
}

/// The next message of this client's subscriptions, now or when it is published. `unknown`: none within the timeout.
/// `key`: as for wait().
constexpr Request next_message(Resource key) { return {.operation = op::next_message, .resource = key}; }
/// UNSUBSCRIBE, from all channels.
constexpr Request unsubscribe(Resource key) { return {.operation = op::unsubscribe, .resource = key}; }

}  // namespace lockstep::redis
