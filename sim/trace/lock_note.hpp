// Where a built-in lock is in its published steps, and what it has computed there. A note is stored as a Detail whose
// `server` is the client, so only runs for pictures have notes, and the digest ignores them.
#pragma once

#include <optional>

#include "sim/trace/detail.hpp"

namespace lockstep {

/// The procedures that lab/teach/schedule/pseudocode.cpp can list.
enum class LockProcedure : std::uint8_t {
  setnx,
  setnx_expire,
  setnx_expire_always,
  setnx_getset,
  set_nx_px,
  redlock,
  // Releases
  del,
  del_in_time,
  get_then_del,
  compare_and_delete,
  redlock_release,
  // Renewals
  renewal,
  redlock_renewal,
};

/// The comments give `value` and `extra` of a result. Without one, they are a reply's Outcome and ReplyError.
enum class LockLine : std::uint8_t {
  set,
  votes,  ///< how many said yes, of how many nodes
  expire,
  get_deadline,
  found_deadline,  ///< ns until it, on the client's wall clock
  get_set,
  replaced_deadline,  ///< the same
  validity,           ///< ns elapsed, ns left
  decision,           ///< 1: yes
  wait,               ///< nodes whose replicas have confirmed; 1: the lease is still valid
  token,              ///< the fencing token, or zero; 1: the lease is still valid
  // Releases
  own_deadline,  ///< ns until it
  get_owner,
  is_owner,  ///< 1: yes
  del,
  delete_all,  ///< as votes
  // Renewals
  lease_left,  ///< ns
  renew,
  renewal_votes,
  renewal_validity,
  renewal_decision,
};

struct LockNote {
  /// Each has 64 of the numbers of Detail::Kind, above its own.
  enum class Type : std::uint8_t {
    call = 64,      ///< value: the clock reading from which it counts the elapsed time, if it does
    request = 128,  ///< the client waits at this line; value: for so many nodes, if it counts their votes
    result = 192,
  };

  Type type = Type::call;
  std::uint8_t subject = 0;

  LockProcedure call() const { return static_cast<LockProcedure>(subject); }
  LockLine line() const { return static_cast<LockLine>(subject); }
  /// A renewal runs beside the client's steps, so its notes mix with those of other calls.
  bool is_of_renewal() const {
    return type == Type::call ? call() >= LockProcedure::renewal : line() >= LockLine::lease_left;
  }
  Detail::Kind kind() const { return static_cast<Detail::Kind>(static_cast<std::uint8_t>(type) + subject); }
};

/// Nothing: the detail is a server's.
inline std::optional<LockNote> lock_note_in(const Detail& detail) {
  const auto number = static_cast<std::uint8_t>(detail.kind);
  const auto subject = static_cast<std::uint8_t>(number % 64);
  if (number == subject) return std::nullopt;
  return LockNote{static_cast<LockNote::Type>(number - subject), subject};
}

}  // namespace lockstep
