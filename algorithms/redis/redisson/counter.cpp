#include "algorithms/redis/redisson/counter.hpp"

#include "algorithms/redis/redisson/command.hpp"

namespace lockstep {

namespace scripts = redis::redisson;

Task<AcquireResult> RedissonCounter::acquire(Client& client, Resource resource) {
  if (is_set_.insert(resource).second)
    co_await redisson::execute(client, node_, scripts::set_number(scripts_, resource, first_), options_.node_timeout,
                               redisson::Repeat::if_unanswered);
  const OwnerToken permit = client.unique_token();
  const Request take = scripts::about(scripts_.take, resource, permit, scripts_.expires ? options_.ttl : Duration(0));
  const Request subscribe = scripts::about(scripts_.subscribe, resource);
  const NotifiedWait::Taken taken = co_await wait_.take(client, node_, take, subscribe);
  if (!taken.reply.yes()) co_return taken.is_refused() ? Outcome::no : Outcome::unknown;
  co_return Lease{.resource = resource,
                  .owner = permit,
                  .valid_until = scripts_.expires ? taken.sent + options_.ttl : LocalTime::never(options_.clock)};
}

Task<Outcome> RedissonCounter::release(Client& client, Lease lease) {
  const Request give = scripts::about(scripts_.give, lease.resource, lease.owner);
  // Only a permit with a name can be returned twice without harm.
  const redisson::Repeat repeat = scripts_.expires ? redisson::Repeat::if_unanswered : redisson::Repeat::if_unsent;
  const Reply reply = co_await redisson::execute(client, node_, scripts::sent_at(client.now(ClockKind::wall), give),
                                                 options_.node_timeout, repeat);
  co_return reply.outcome;
}

namespace {

constexpr Setting latch_rows[] = {
    setting<&LatchOptions::count>("count", "number of count-downs that release the waiters").from(1, 1'000'000),
};

}  // namespace

constexpr ObjectSettings latch_settings =
    describes<LatchOptions>("latch_options", "Latch options", latch_rows);

}  // namespace lockstep
