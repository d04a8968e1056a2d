// What a client knows when a request fails with its server's process: whether the connection broke under the request,
// or how much earlier. It travels in the reply's `version`, which the trace does not record.
#pragma once

#include "sim/kernel/time.hpp"
#include "sim/model/request.hpp"

namespace lockstep {

/// `slot`: a request's place for its reply, which still holds the reply to some earlier request.
inline void mark_as_under_way(Reply& slot, MessageId request) {
  slot.version = -static_cast<std::int64_t>(request.value);
}

inline bool is_marked_as_under_way(const Reply& slot, MessageId request) {
  return slot.version == -static_cast<std::int64_t>(request.value);
}

inline Reply broken_under_way(Outcome outcome) {
  return {.outcome = outcome, .error = ReplyError::closed, .version = -1};
}

inline Reply refused_after(Duration broken_for) {
  return {.outcome = Outcome::no, .error = ReplyError::closed, .version = broken_for.count()};
}

/// There was no connection, so the client knows that the request has not left.
inline bool was_not_sent(const Reply& reply) {
  return reply.error == ReplyError::closed && reply.no() && reply.version >= 0;
}

/// Needs: was_not_sent(reply).
inline Duration broken_for(const Reply& reply) { return Duration(reply.version); }

}  // namespace lockstep
