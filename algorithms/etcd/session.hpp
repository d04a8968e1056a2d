// A session with etcd, as the client library has it (clientv3/concurrency, Session): a lease that is kept alive in the
// background for as long as the client's program runs. All keys that the client creates belong to it and end with it.
//
//   open    LeaseGrant, then a LeaseKeepAlive after every third of the TTL
//   over    a keep-alive is answered "no such lease", or a check, once a second, finds none answered within the TTL
//   close   LeaseRevoke, with the TTL as its deadline
#pragma once

#include "algorithms/etcd/channel.hpp"
#include "sim/lock/lock.hpp"
#include "sim/lock/options.hpp"

namespace lockstep {

class EtcdSession {
 public:
  EtcdSession(const LockOptions& options, NodeId member) : options_(options), channel_(member) {}

  /// From here on `holder` is told what becomes of the lease.
  void begin(LeaseHolder& holder) { holder_ = &holder; }

  /// Opens a new session unless the present one lives. yes: there is one.
  Task<Outcome> open(Client& client);
  Task<void> close(Client& client);

  EtcdChannel& channel() { return channel_; }
  OwnerToken lease() const { return lease_; }
  /// When the lease ends unless it is kept alive, on the client's clock.
  LocalTime valid_until() const { return valid_until_; }

 private:
  Task<void> keep_alive(Client& client, Duration grant_took);
  /// Until the check that finds the lease expired. `checked`: the time of an earlier check.
  Duration time_left(Client& client, MonotonicTime checked) const;
  LocalTime counted_from(LocalTime sent, LocalTime answered) const {
    return options_.validity_from == ValidityFrom::send ? sent : answered;
  }

  const LockOptions& options_;
  EtcdChannel channel_;
  LeaseHolder* holder_ = nullptr;
  OwnerToken lease_{};  // none: no session
  Duration ttl_{0};     // as granted
  LocalTime valid_until_{};
  Task<void> keeping_alive_;
};

}  // namespace lockstep
