// What travels between a client and a server: typed requests and replies, small and plain.
//
// No strings: lock names and registers are interned when a world is wired, owner tokens and values are
// numbers. Anything longer is a payload (sim/trace/payload.hpp).
#pragma once

#include "sim/kernel/time.hpp"
#include "sim/trace/fact.hpp"
#include "sim/trace/reply_error.hpp"

namespace lockstep {

/// What its numbers mean to a service is in that service's requests.hpp.
struct Request {
  Operation operation = no_operation;
  bool asking = false;          ///< sent on by another server, for this once (Redis Cluster: ASKING came before it)
  Resource resource{};          ///< the key, or the store's register
  std::uint64_t token = 0;      ///< Redis: the value to set or to compare with; WAIT: replicas. Store: fencing token
  std::int64_t argument = 0;    ///< Redis: the TTL in ms; WAIT: its timeout in ms. Store: the value to write or to add
  std::int64_t version = 0;     ///< store_write_if: the version that must still be current
  AcquisitionId acquisition{};  ///< on whose behalf; for the trace alone
  std::uint32_t patience = no_limit;  ///< in ms: so long it may wait at the server until it is its turn

  static constexpr std::uint32_t no_limit = ~std::uint32_t{0};
};
static_assert(sizeof(Request) == 40);

/// As Request::patience; Client::no_timeout is no limit.
constexpr std::uint32_t patience_of(Duration wait) {
  return wait / 1ms < Request::no_limit ? static_cast<std::uint32_t>(wait / 1ms) : Request::no_limit;
}

/// The answer to a request, as its client sees it.
struct Reply {
  Outcome outcome = Outcome::none;  ///< yes: granted, done, exists; no: refused, nothing there; unknown: no reply in time
  ReplyError error = ReplyError::none;  ///< with outcome no, unless said otherwise
  std::uint64_t token = 0;          ///< GET, GETSET: the value that was found
  std::int64_t value = 0;           ///< integer results: INCR, PTTL, DEL; store: the value read; a redirection: the node
  std::int64_t version = 0;         ///< store operations: the register's version afterwards

  bool yes() const { return outcome == Outcome::yes; }
  bool no() const { return outcome == Outcome::no; }
  bool unknown() const { return outcome == Outcome::unknown; }
};
static_assert(sizeof(Reply) == 32);

}  // namespace lockstep
