// The leader election of Kubernetes, on its records in etcd.
#include "algorithms/kubernetes/leader_election.hpp"
#include "algorithms/kubernetes/pages.hpp"
#include "algorithms/lists.hpp"

namespace lockstep::kubernetes {
namespace {

const LockOptions& kubernetes_defaults() {
  static const LockOptions options{.ttl = 15s,
                                   .node_timeout = 5s,
                                   .retry_delay = Distribution::constant(2s),
                                   .own = Values(election_settings)};
  return options;
}

}  // namespace

std::vector<Algorithm> locks() {
  return {
    {.name = "kubernetes-election",
     .summary = "the leader renews a lease record; candidates time its expiry on their own clocks",
     .source = "Kubernetes, client-go, tools/leaderelection",
     .service = "etcd",
     .options = {"node_timeout", "retry_count", "retry_delay", "ttl", "clock"},
     .defaults = kubernetes_defaults(),
     .make = make<LeaderElection>,
     .page = page_of_leader_election,
     .stays_alive = true,
     .has_tokens = true,
     .version = "client-go 0.34",
     .loss_signal = LossSignal::callback,
     .loss_signal_name = "OnStoppedLeading",
     .blocks = always_blocks,
     .is_election = true,
     .keeps_connection_for = 45s},  // HTTP/2's health check: a ping after 30 s of silence, and 15 s for its answer
  };
}

}  // namespace lockstep::kubernetes
