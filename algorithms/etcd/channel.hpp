// The gRPC channel of etcd's client. A call waits for a connection, which is attempted with exponential backoff from
// the moment it broke. A call in flight at that moment fails, unless the library knows that it is safe to repeat.
//
// Source: etcd, client/v3, options.go and retry.go; gRPC, doc/connection-backoff.md.
#pragma once

#include <optional>

#include "sim/model/client.hpp"

namespace lockstep {

class EtcdChannel {
 public:
  explicit EtcdChannel(NodeId member) : member_(member) {}

  /// For Txn and DeleteRange. unknown: the deadline has passed, the connection broke, or the member gave up.
  Task<Reply> call(Client& client, Request request, Duration timeout);
  /// For Range, LeaseGrant and LeaseRevoke, which are repeated until the deadline.
  Task<Reply> call_repeatable(Client& client, Request request, Duration timeout);

 private:
  Task<Reply> ask(Client& client, Request request, Duration timeout);
  void back_off(Client& client, Duration broken_for);

  NodeId member_;
  MonotonicTime next_attempt_{}, last_refusal_{};
  std::optional<MonotonicTime> waits_since_;  // the call in flight, unless it is a keep-alive
  Duration backoff_{0};                       // before next_attempt_, without jitter; 0: no attempt has failed yet
};

}  // namespace lockstep
