// Redlock as redsync has it, on go-redis with its default options.
//
// An acquire has a context that ends after 5 % of the TTL (node_timeout). go-redis heeds it while it connects and
// between its retries, but on an open connection it waits for its own read timeout (holder_timeout), and then closes
// it. A refused connection is tried five times, 100 ms apart.
//
// Deviations: the connections are open from the start, as in a process that has been running. A round has one timeout
// for all nodes: the shorter one, if a reply was missing in the round before. An error reply counts as a refused
// connection.
//
// Source: go-redsync/redsync, mutex.go; redis/go-redis, options.go.
#pragma once

#include "algorithms/redis/redlock.hpp"

namespace lockstep {

class Redsync : public Redlock {
 public:
  using Redlock::Redlock;
  Task<AcquireResult> acquire(Client& client, Resource resource) override;
};

}  // namespace lockstep
