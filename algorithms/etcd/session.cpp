#include "algorithms/etcd/session.hpp"

#include <algorithm>

#include "sim/etcd/requests.hpp"

namespace lockstep {
namespace {

/// A third of the TTL, at the next turn of the library's loop, which comes every 500 ms.
Duration keep_alive_period(Duration ttl) { return (ttl / 3 + 500ms - 1ns) / 500ms * 500ms; }

}  // namespace

Task<Outcome> EtcdSession::open(Client& client) {
  if (lease_) co_return Outcome::yes;
  const LocalTime sent = client.now(options_.clock);
  const Reply reply = co_await client.ask(member_, etcd::grant_lease(options_.ttl), options_.node_timeout);
  if (!reply.yes()) co_return reply.outcome;
  lease_ = OwnerToken(reply.token);
  ttl_ = reply.value * 1s;
  valid_until_ = counted_from(sent, client.now(options_.clock)) + ttl_;
  keeping_alive_ = keep_alive(client);
  keeping_alive_.start();
  co_return Outcome::yes;
}

Task<void> EtcdSession::keep_alive(Client& client) {
  for (;;) {
    co_await client.sleep_for(keep_alive_period(ttl_));
    // The library checks its own deadline too: after a long pause it needs no reply to end the session.
    Reply reply{.outcome = Outcome::unknown};
    while (client.now(options_.clock) < valid_until_) {
      const LocalTime sent = client.now(options_.clock);
      reply = co_await client.ask(member_, etcd::keep_alive(lease_), options_.node_timeout);
      if (reply.yes()) valid_until_ = counted_from(sent, client.now(options_.clock)) + ttl_;
      if (reply.error == ReplyError::closed)
        co_await client.sleep_for(500ms);  // retryConnWait
      else if (!reply.unknown())
        break;
    }
    if (!reply.yes()) break;
    holder_->leases_extended(valid_until_);
  }
  lease_ = {};
  holder_->leases_lost();
}

Task<void> EtcdSession::close(Client& client) {
  if (!lease_) co_return;
  keeping_alive_.reset();
  co_await client.ask(member_, etcd::revoke_lease(lease_), options_.node_timeout);
  lease_ = {};
}

}  // namespace lockstep
