// What a lock can be told. A scenario's "algorithm" object fills it; the registry says which of these options an
// algorithm uses and what it takes when the scenario is silent. Options of a single lock stand beside that lock.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/kernel/distribution.hpp"
#include "sim/service/values.hpp"
#include "sim/trace/fact.hpp"

namespace lockstep {

/// From which instant a client counts the validity of a lease it was granted by one node.
enum class ValidityFrom : std::uint8_t {
  send,   ///< before the request was sent: never longer than the node keeps the key
  reply,  ///< when the reply came: too long by up to the request's travel time, and how naive clients count
  first_attempt,  ///< before the first of all attempts: what the others took is missing from the lease
};

/// What extending a lease does to the time that the service gives the lock.
enum class Renewal : std::uint8_t {
  set,      ///< sets it to the TTL, if the record is ours
  add,      ///< adds the TTL to what is left, if the record is ours
  set_any,  ///< sets it to the TTL, whoever's record it is
};

/// Renewing the lease while the work goes on.
struct ExtensionOptions {
  Duration every{0};
  std::int64_t limit = -1;  ///< at most so many renewals; -1: no limit (a watchdog)

  friend bool operator==(const ExtensionOptions&, const ExtensionOptions&) = default;
};

/// Source: M. Brooker, "Exponential Backoff And Jitter" (AWS Architecture Blog, 2015).
enum class Jitter : std::uint8_t { none, full, equal, decorrelated };

/// The delay between attempts doubles from `base` up to `cap`.
struct BackoffOptions {
  Duration base = 10ms, cap = 1s;
  Jitter jitter = Jitter::full;

  friend bool operator==(const BackoffOptions&, const BackoffOptions&) = default;
};

/// WAIT after a grant: held only if so many replicas have it.
struct WaitOptions {
  std::int64_t replicas = 1;
  Duration timeout = 100ms;

  friend bool operator==(const WaitOptions&, const WaitOptions&) = default;
};

/// WAITAOF after a grant: held only if it is in the fsynced AOF of the node, and of so many replicas.
struct WaitAofOptions {
  bool local = true;
  std::int64_t replicas = 0;
  Duration timeout = 2s;  ///< with "everysec", an fsync may be over a second away

  friend bool operator==(const WaitAofOptions&, const WaitAofOptions&) = default;
};

struct LockOptions {
  /// Instead of a TTL: the service keeps the lock until somebody deletes it. Short enough to be added to any time.
  static constexpr Duration no_ttl = std::chrono::hours(24 * 365 * 100);

  std::string name = "set-token";            ///< the algorithm's name in the registry
  Duration ttl = 10s;                        ///< how long the service keeps the lock, on its own clock
  Duration lock_delay{0};                    ///< after the end of a session that had the lock nobody gets it for so long
  Duration node_timeout = 1s;                ///< per request, on the client's monotonic clock
  std::int64_t retry_count = -1;             ///< attempts after the first; -1: for ever
  Distribution retry_delay;                  ///< between two attempts
  ClockKind clock = ClockKind::monotonic;    ///< which of its clocks the client measures with
  bool check_elapsed = true;                 ///< refuse a grant whose validity is used up when the replies are in
  ValidityFrom validity_from = ValidityFrom::send;
  Renewal renewal = Renewal::set;
  bool keeps_token = false;                  ///< one owner token for all attempts of an acquire, not a new one for each
  bool fencing = false;                      ///< fetch a fencing token (INCR of a counter) with every grant
  std::optional<ExtensionOptions> extension;
  std::optional<WaitOptions> wait;           ///< have replicas confirm every grant
  Values own;                                ///< what only this lock can be told
  bool check_synced_replicas = true;         ///< where the library does it: a grant needs one replica's acknowledgement
  std::optional<BackoffOptions> backoff{};   ///< instead of `retry_delay`
  std::optional<WaitAofOptions> wait_aof{};

  /// Of a client that has been retrying for long, or a little more.
  Distribution settled_retry_delay() const {
    if (!backoff) return retry_delay;
    return Distribution::uniform(backoff->jitter == Jitter::none ? backoff->cap : backoff->cap / 2, backoff->cap);
  }

  friend bool operator==(const LockOptions&, const LockOptions&) = default;
};

extern const ObjectSettings lock_settings;  ///< of LockOptions, without its name

}  // namespace lockstep
