#include "algorithms/redis/redisson/multi_lock.hpp"

#include <algorithm>
#include <utility>

#include "algorithms/redis/redisson/lock.hpp"
#include "sim/model/lock_notes.hpp"
#include "sim/services/redis/requests.hpp"

namespace lockstep {

namespace scripts = redis::redisson;
namespace op = redis::op;

void RedissonMultiLock::begin(Client& client, LeaseHolder& holder) {
  owner_ = client.new_owner_token();
  watchdog_.begin(holder);
}

Task<AcquireResult> RedissonMultiLock::acquire(Client& client, Resource resource) {
  LocalTime counted_from = client.now(options_.clock);
  const std::vector<NodeId> acquired = co_await take(client, resource, wait_time(client));
  if (acquired.empty()) co_return Outcome::no;
  note_decision(client, resource, {.is_accepted = true, .votes = acquired.size(), .voters = nodes_.size(), .needed = needed_});
  if (own_.gives_lease) {                                          // Step 3
    counted_from = client.now(options_.clock);
    const Request expire = redis::expire(resource, options_.ttl);
    AskAll answers = client.ask_all(acquired, expire, options_.node_timeout);
    co_await answers;  // and nobody looks at them
  } else {
    watchdog_.keep(client, nodes_, needed_, scripts::about(op::redisson_renew, resource, owner_, options_.ttl));
  }
  co_return Lease{.resource = resource, .owner = owner_, .valid_until = counted_from + options_.ttl};
}

Duration RedissonMultiLock::wait_time(Client& client) const {
  if (client.patience() != Client::no_timeout) return client.patience();
  if (own_.wait_time) return *own_.wait_time;
  const Duration usual = 1500ms * static_cast<std::int64_t>(nodes_.size());
  if (!own_.gives_lease) return usual;
  return client.random_delay(Distribution::uniform(options_.ttl <= usual ? options_.ttl / 2 : usual, options_.ttl));
}

Task<std::vector<NodeId>> RedissonMultiLock::take(Client& client, Resource resource, Duration wait_time) {
  const bool waits = wait_time > Duration(0);
  const std::size_t failures_max = nodes_.size() - needed_;
  const Duration share = needs_all_ ? wait_time : wait_time / static_cast<std::int64_t>(nodes_.size());
  const Duration lease = own_.gives_lease && waits ? 2 * wait_time : options_.ttl;
  const Request lock = scripts::about(op::redisson_lock, resource, owner_, lease);
  const LocalTime began = client.now(options_.clock);
  Duration left = wait_time;
  std::vector<NodeId> acquired;
  std::size_t failures = 0;
  for (std::size_t i = 0; i < nodes_.size();) {                                                             // Step 1
    const NodeId node = nodes_[i];
    const Outcome taken = co_await take_one(client, i++, lock, std::min(share, left));
    if (taken == Outcome::unknown) co_await unlock(client, resource, std::vector<NodeId>(1, node));
    if (taken == Outcome::yes) {
      acquired.push_back(node);
    } else if (acquired.size() == needed_) {
      break;
    } else if (++failures > failures_max) {                                                                 // Step 2
      note_decision(client, resource, {.votes = acquired.size(), .voters = nodes_.size(), .needed = needed_});
      co_await unlock(client, resource, std::exchange(acquired, {}));
      if (!waits) break;
      failures = 0;
      i = 0;
    }
    left = wait_time - (client.now(options_.clock) - began);
    if (waits && left <= Duration(0)) {
      co_await unlock(client, resource, std::exchange(acquired, {}));
      break;
    }
  }
  co_return acquired;
}

Task<Outcome> RedissonMultiLock::take_one(Client& client, std::size_t index, Request lock, Duration longest) {
  if (!replica_checks_.empty()) {
    const bool is_counted = co_await replica_checks_[index].count_replicas(client, lock.resource);
    if (!is_counted) co_return Outcome::no;
  }
  const Request subscribe = scripts::about(op::redisson_subscribe, lock.resource);
  const NotifiedWait::Taken taken = co_await wait_.take(client, nodes_[index], lock, subscribe, longest);
  if (!taken.reply.yes() || replica_checks_.empty()) co_return taken.reply.outcome;
  const Outcome synced = co_await replica_checks_[index].confirm(client, lock.resource);
  co_return synced == Outcome::yes ? synced : Outcome::unknown;
}

Task<std::size_t> RedissonMultiLock::unlock(Client& client, Resource resource, std::vector<NodeId> locks) {
  if (locks.empty()) co_return 0;
  std::size_t unlocked = 0, asked = 0;
  std::vector<NodeId> answered;
  const Request unlock =
      scripts::unlock(scripts::reentrant_lock, resource, owner_, options_.ttl, client.unique_token());
  AskAll answers = client.ask_all(locks, unlock, options_.node_timeout);
  for (const Reply& answer : co_await answers) {
    const NodeId node = locks[asked++];
    unlocked += answer.yes() ? 1 : 0;
    if (!answer.unknown() && answer.error == ReplyError::none) answered.push_back(node);
  }
  if (!answered.empty()) {
    forgetting_ = forget_unlock(client, std::move(answered), unlock, options_.node_timeout);
    forgetting_.start();
  }
  co_return unlocked;
}

Task<std::size_t> RedissonMultiLock::unlock_in_turn(Client& client, Resource resource) {
  for (std::size_t i = 0; i < nodes_.size(); ++i) {
    const std::size_t unlocked = co_await unlock(client, resource, std::vector<NodeId>(1, nodes_[i]));
    if (unlocked == 0) co_return i;
  }
  co_return nodes_.size();
}

Task<Outcome> RedissonMultiLock::release(Client& client, Lease lease) {
  const Resource resource = lease.resource;
  Task<std::size_t> unlocking = needs_all_ ? unlock_in_turn(client, resource) : unlock(client, resource, nodes_);
  const std::size_t unlocked = co_await std::move(unlocking);
  watchdog_.release(resource);
  if (unlocked >= needed_) co_return Outcome::yes;
  if (needs_all_ && !own_.gives_lease && unlocked + 1 < nodes_.size()) {
    const std::vector<NodeId> rest(nodes_.begin() + static_cast<std::ptrdiff_t>(unlocked) + 1, nodes_.end());
    watchdog_.keep(client, rest, rest.size(), scripts::about(op::redisson_renew, resource, owner_, options_.ttl));
  }
  co_return Outcome::no;
}

namespace {

constexpr Setting redisson_multi_rows[] = {
    setting<&RedissonMultiOptions::gives_lease>(
        "gives_lease", "the caller passes the TTL as an explicit lease time, which disables the watchdog"),
    setting<&RedissonMultiOptions::wait_time>("wait_time", "how long it tries to lock enough servers before it "
                                                           "releases them; 0s: try each server once")
        .or_zero().by_default("as lock() does, 1.5s per server"),
};

}  // namespace

constexpr ObjectSettings redisson_multi_settings =
    describes<RedissonMultiOptions>("redisson_multi_options", "Options of Redisson's multi-server locks",
                                    redisson_multi_rows);

}  // namespace lockstep
