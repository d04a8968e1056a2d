// The locks on etcd.
#include "algorithms/etcd/mutex.hpp"
#include "algorithms/etcd/pages.hpp"
#include "algorithms/lists.hpp"

namespace lockstep::etcd {
namespace {

using Made = std::unique_ptr<Lock>;

template <AfterWait after_wait>
Made make_etcd_mutex(const LockOptions& options, const LockPlace& place) {
  return std::make_unique<EtcdMutex>(options, place, after_wait);
}

const LockOptions& etcd_defaults() {
  static const LockOptions options{
      .ttl = 60s, .retry_delay = Distribution::constant(100ms), .validity_from = ValidityFrom::reply};
  return options;
}

}  // namespace

std::vector<Algorithm> locks() {
  return {
    {.name = "etcd-mutex",
     .summary = "a key per client under the lock's prefix; the lowest create revision holds the lock",
     .source = "etcd, clientv3/concurrency, Mutex (3.5)",
     .service = "etcd",
     .options = {"node_timeout", "retry_count", "retry_delay", "ttl", "clock", "validity_from"},
     .defaults = etcd_defaults(),
     .make = make_etcd_mutex<AfterWait::look>,
     .has_owner_id = false,
     .page = page_of_mutex,
     .stays_alive = true,
     .is_usual = true,
     .has_tokens = true,
     .version = "etcd client 3.5",
     .loss_signal_name = "Session.Done()",
     .if_server_dies = ServerDeath::fails_after_reboot,
     .blocks = always_blocks,
     .confirmed_with = "etcd client 3.7.4",
     .keeps_connection_for = Duration::max()},  // a deadline ends the gRPC call alone
    {.name = "etcd-mutex-3.4",
     .summary = "like etcd-mutex, but a waiter does not check that its own key still exists",
     .source = "etcd, clientv3/concurrency, Mutex (3.4, issue 11456)",
     .service = "etcd",
     .options = {"node_timeout", "retry_count", "retry_delay", "ttl", "clock", "validity_from"},
     .defaults = etcd_defaults(),
     .make = make_etcd_mutex<AfterWait::trust>,
     .has_owner_id = false,
     .page = page_of_mutex_3_4,
     .stays_alive = true,
     .has_tokens = true,
     .version = "etcd client 3.4",
     .loss_signal_name = "Session.Done()",
     .if_server_dies = ServerDeath::fails_after_reboot,
     .blocks = always_blocks,
     .keeps_connection_for = Duration::max()},
  };
}

}  // namespace lockstep::etcd
