// The locks on Consul.
#include "algorithms/consul/lock.hpp"
#include "algorithms/consul/pages.hpp"
#include "algorithms/lists.hpp"
#include "sim/services/consul/requests.hpp"

namespace lockstep::consul {
namespace {

const LockOptions& consul_defaults() {
  static const LockOptions options{.ttl = 15s,
                                   .lock_delay = 15s,
                                   .retry_delay = Distribution::constant(1s),
                                   .validity_from = ValidityFrom::reply};
  return options;
}

}  // namespace

std::vector<Algorithm> locks() {
  return {
    {.name = "consul-lock",
     .summary = "a session-bound key; after the session expires, the lock is unavailable for the lock-delay",
     .source = "Consul, api/lock.go",
     .service = "consul",
     .options = {"node_timeout", "retry_count", "retry_delay", "ttl", "lock_delay", "clock", "validity_from"},
     .defaults = consul_defaults(),
     .make = make<ConsulLock>,
     .has_owner_id = false,
     .page = page_of_lock,
     .stays_alive = true,
     .is_usual = true,
     .has_tokens = true,
     .version = "Consul api 1",
     .loss_signal_name = "the channel that Lock() returns",
     .if_server_dies = ServerDeath::fails,
     .blocks = always_blocks,
     .ttl_min = session_ttl_min,
     .ttl_max = session_ttl_max},
  };
}

}  // namespace lockstep::consul
