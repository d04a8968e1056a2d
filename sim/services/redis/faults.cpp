#include "sim/services/redis/faults.hpp"

#include <algorithm>

#include "sim/kernel/sleep.hpp"
#include "sim/model/server.hpp"
#include "sim/services/redis/errors.hpp"
#include "sim/services/redis/node.hpp"

namespace lockstep::redis {
namespace {

/// Needs: a server on which a Redis node runs; scenarios are checked for that.
RedisNode& node_on(Server& server) { return static_cast<RedisNode&>(server.service()); }

}  // namespace

void CacheFill::begin(Server& server, Duration /*lasts*/) const { node_on(server).begin_pressure(pressure_); }
void CacheFill::end(Server& server) const { node_on(server).end_pressure(); }

void MoveSlot::begin(Server& server, Duration lasts) const {
  if (server.alive()) node_on(server).take_slot(lock_, lasts);
}

namespace {

/// busy-reply-threshold, the former lua-time-limit: 5000 ms unless configured.
/// Source: redis/redis 7.0, redis.conf and src/script.c (scriptInterrupt).
constexpr Duration busy_reply_threshold = 5s;

Task<void> lose_patience(Server& server) {
  co_await sleep_for(server.strand(), busy_reply_threshold);
  server.refuse_while_occupied(err::busy);
}

Task<void> delete_when_running(Server* server, Resource key) {
  co_await server->strand().checkpoint();
  node_on(*server).delete_keys(key);
}

}  // namespace

void DeleteKeys::begin(Server& server, Duration /*lasts*/) const {
  if (server.alive()) server.strand().spawn(delete_when_running(&server, lock_));
}

void SlowScript::begin(Server& server, Duration lasts) const {
  if (!server.alive()) return;
  server.run_slow_command(lasts);
  if (lasts > busy_reply_threshold) server.strand().spawn(lose_patience(server));
}

// --- how scenarios write them ---

namespace {

constexpr Setting pressure_rows[] = {
    setting<&Pressure::interval>("keys", "cache_fill: the rate of key writes, such as \"1000/s\"")
        .as_rate(1us, "at most a million keys per second")
        .required("the rate of key writes, such as \"1000/s\"")
        .say("a key of {value_bytes} bytes every {keys}"),
    setting<&Pressure::value_bytes>("value_bytes", "cache_fill: the size of each value").from(1, 1 << 20).unsaid(),
    setting<&Pressure::ttl>("ttl", "cache_fill: the TTL of each key").by_default("none").quiet(),
};
constexpr ObjectSettings pressure_settings =
    describes<Pressure>("cache_fill", "Cache traffic that fills a node's memory", pressure_rows);

double writes_per_second(const Values& own) { 
  return 1e9 / static_cast<double>(std::max<Duration>(1ms, own.as<Pressure>().interval).count());
}

std::shared_ptr<const ServiceFault> make_deletion(const Values& /*own*/, Resource lock) { return std::make_shared<DeleteKeys>(lock); }

constexpr OwnFault faults[] = {
    {.name = "cache_fill",
     .text = "cache traffic fills a node's memory, so that it evicts keys or rejects writes",
     .kind = cache_fill,
     .settings = &pressure_settings,
     .make = [](const Values& own, Resource) -> std::shared_ptr<const ServiceFault> {
       return std::make_shared<CacheFill>(own.as<Pressure>());
     },
     .events_per_second = writes_per_second,
     // With a TTL, or a volatile-* policy has nothing left to evict and refuses the rival. With a long one, so that
     // volatile-ttl prefers the lock.
     .searched = R"({"keys": "500/s", "value_bytes": 1000, "ttl": "24h"})"},
    {.name = "move_slot",
     .text = "online resharding: a lock's hash slot migrates to another master; \"for\" is added to the transfer time",
     .kind = move_slot,
     .to = "the master that gets the slot",
     .make = [](const Values&, Resource lock) -> std::shared_ptr<const ServiceFault> {
       return std::make_shared<MoveSlot>(lock);
     }},
    {.name = "slow_script",
     .text = "a Lua script blocks the node \"for\" that long; other commands queue, and get BUSY after 5 s "
             "(busy-reply-threshold)",
     .kind = slow_script,
     .lasts = "how long the script takes",
     .make = [](const Values&, Resource) -> std::shared_ptr<const ServiceFault> { return std::make_shared<SlowScript>(); }},
    // No lock survives these, so a search would learn nothing from them.
    {.name = "delete_key",
     .text = "an operator deletes this lock's key (DEL); a replica refuses",
     .kind = delete_key,
     .make = make_deletion,
     .searched = "",
     .on = "the nodes that get the DEL",
     .is_instant = true},
    {.name = "flush",
     .text = "an operator deletes all keys of the node (FLUSHALL); a replica refuses",
     .kind = flush,
     .make = make_deletion,
     .searched = "",
     .is_instant = true},
};

}  // namespace

std::span<const OwnFault> own_faults() { return faults; }

}  // namespace lockstep::redis
