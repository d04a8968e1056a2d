#include "algorithms/redis/redisson/lock.hpp"

#include <algorithm>
#include <utility>

#include "algorithms/redis/redisson/command.hpp"

namespace lockstep {

namespace scripts = redis::redisson;

namespace {

constexpr Duration fair_lock_wait_timeout = 300s;

}  // namespace

void RedissonLock::begin(Client& client, LeaseHolder& holder) {
  owner_ = client.new_owner_token();
  watchdog_.begin(holder);
}

Task<AcquireResult> RedissonLock::acquire(Client& client, Resource resource) {
  const Duration patience = client.patience();
  Request lock = scripts::about(scripts_.lock, resource, owner_, options_.ttl);
  lock.patience = patience_of(patience == Client::no_timeout ? fair_lock_wait_timeout : patience);

  const Request subscribe = scripts::about(scripts_.subscribe, resource, owner_);
  const bool has_channel = scripts_.subscribe != no_operation;
  Task<NotifiedWait::Taken> taking = has_channel ? wait_.take(client, node_, lock, subscribe) : spin(client, lock);
  const NotifiedWait::Taken taken = co_await std::move(taking);
  if (taken.is_refused() && scripts_.leave != no_operation && lock.patience > 0) {
    Request leave = scripts::about(scripts_.leave, resource, owner_);
    leave.patience = lock.patience;
    co_await redisson::execute(client, node_, leave, options_.node_timeout, redisson::Repeat::if_unanswered);
  }
  if (!taken.reply.yes()) co_return taken.is_refused() ? Outcome::no : Outcome::unknown;

  if (options_.own.as<RedissonOptions>().watchdog)
    watchdog_.keep(client, std::vector<NodeId>(1, node_), 1, scripts::about(scripts_.renew, resource, owner_, options_.ttl));
  co_return Lease{.resource = resource,
                  .owner = owner_,
                  .fencing = FencingToken(static_cast<std::uint64_t>(taken.reply.version)),
                  .valid_until = taken.sent + options_.ttl};
}

Task<NotifiedWait::Taken> RedissonLock::spin(Client& client, Request lock) {
  constexpr Duration longest = 128ms;
  Duration back_off = 1ms;
  for (std::int64_t failures = 1;; ++failures) {
    const LocalTime sent = client.now(options_.clock);
    const Reply reply = co_await redisson::execute(client, node_, lock, options_.node_timeout);
    const NotifiedWait::Taken taken{reply, sent};
    if (!taken.is_refused() || client.patience() <= back_off) co_return taken;
    co_await client.sleep_for(back_off);
    const Duration more = client.random_delay(Distribution::uniform(0ms, failures * 1ms));
    back_off = std::min(2 * back_off + more, longest);
  }
}

Task<Outcome> RedissonLock::release(Client& client, Lease lease) {
  const Request unlock = scripts::unlock(scripts_, lease.resource, owner_, options_.ttl, client.unique_token());
  const Request sent = scripts::sent_at(client.now(ClockKind::wall), unlock);
  const Reply reply = co_await redisson::execute(client, node_, sent, options_.node_timeout);
  watchdog_.release(lease.resource);
  const bool is_answered = !reply.unknown() && reply.error == ReplyError::none;
  if (is_answered && scripts_.unlock == redis::op::redisson_unlock) {
    forgetting_ = forget_unlock(client, std::vector<NodeId>(1, node_), unlock, options_.node_timeout);
    forgetting_.start();
  }
  co_return reply.outcome;
}

Task<void> forget_unlock(Client& client, std::vector<NodeId> nodes, Request unlock, Duration timeout) {
  const Request forget = scripts::forget(unlock);
  AskAll round = client.ask_all(nodes, forget, timeout);
  co_await round;
}

namespace {

constexpr Setting redisson_rows[] = {
    setting<&RedissonOptions::watchdog>("watchdog", "the watchdog renews locks every third of the TTL"),
};

}  // namespace

constexpr ObjectSettings redisson_settings =
    describes<RedissonOptions>("redisson_options", "Redisson lock options", redisson_rows);

}  // namespace lockstep
