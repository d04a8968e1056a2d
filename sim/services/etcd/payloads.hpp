// Any transaction or watch as the payload of a request, for locks that are not built in.
#pragma once

#include "sim/services/etcd/api.hpp"
#include "sim/trace/payload.hpp"

namespace lockstep::etcd {

/// Of op::transaction and op::range. The reply is yes if all comparisons held.
struct TxnPayload : Payload {
  Txn txn;
  /// Who has this key, or the oldest one under it and a slash, holds the lock that is the request's resource.
  /// Empty: this request does not tell.
  std::string lock_key;
  bool serializable = false;  ///< it only reads, and the member that is asked answers from its own state

  std::string guessed_key() const override { return lock_key; }
  std::string text() const override;
};

struct TxnReplyPayload : Payload {
  Result<TxnReply> result;

  std::string text() const override;
};

/// Of op::watch. The reply comes with the first events, and ends the watch.
struct WatchPayload : Payload {
  Watch watch;
  /// Set by the member that takes it up, so that the same request resumes the watch after a broken connection.
  mutable Revision resumes_from = 0;

  std::string text() const override;
};

struct EventsPayload : Payload {
  std::vector<Event> events;

  std::string text() const override;
};

}  // namespace lockstep::etcd
