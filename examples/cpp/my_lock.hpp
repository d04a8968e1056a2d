#pragma once
#include <lockstep/lockstep.hpp>

using namespace lockstep;

struct MyLock : Lock {
  MyLock(const LockOptions& options, const LockPlace& place) : ttl(options.ttl), node(place.nodes[0]) {}

  Task<AcquireResult> acquire(Client& client, Resource key) override {
    const Lease lease{key, client.new_owner_token(), {}, client.now(ClockKind::monotonic) + ttl};
    const Reply reply = co_await client.ask(node, redis::set_nx_px(key, lease.owner, ttl), 1s);
    if (reply.yes()) co_return lease;
    co_return reply.outcome;
  }
  Task<Outcome> release(Client& client, Lease lease) override {
    const Reply reply = co_await client.ask(node, redis::compare_and_delete(lease.resource, lease.owner), 1s);
    co_return reply.outcome;
  }

  Duration ttl;
  NodeId node;
};
