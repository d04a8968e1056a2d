// A session with Consul, as its Go client keeps it (api/session.go, RenewPeriodic).
//
//   open    create a session, then renew it after every half of its TTL; after every second while nobody answers
//   over    a renewal is answered "no such session", or none has been answered within the TTL. Then the renewals end, and nobody
//           is told: the watch of a lock finds out for itself (lock.hpp)
//   close   destroy it
//
// The client relies on the session for the TTL after each renewal. Consul waits twice as long before it ends one.
#pragma once

#include "sim/lock/lock.hpp"
#include "sim/lock/options.hpp"

namespace lockstep {

class ConsulSession {
 public:
  ConsulSession(const LockOptions& options, NodeId server) : options_(options), server_(server) {}

  /// From here on `holder` is told when the session is renewed.
  void begin(LeaseHolder& holder) { holder_ = &holder; }

  /// Opens a new session unless the present one lives. yes: there is one.
  Task<Outcome> open(Client& client);
  Task<void> close(Client& client);
  /// Stops renewing it: it is gone, or is left to expire.
  void forget();

  OwnerToken id() const { return id_; }
  /// Until when the client relies on it, unless it is renewed, on the client's clock.
  LocalTime valid_until() const { return valid_until_; }

 private:
  Task<void> renew(Client& client);
  LocalTime counted_from(LocalTime sent, LocalTime answered) const {
    return options_.validity_from == ValidityFrom::send ? sent : answered;
  }

  const LockOptions& options_;
  NodeId server_;
  LeaseHolder* holder_ = nullptr;
  OwnerToken id_{};  // none: no session
  LocalTime valid_until_{};
  Task<void> renewing_;
};

}  // namespace lockstep
