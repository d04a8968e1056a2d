// What `lockstep choose` needs to know of a lock's library: the names that people type for it, which TTLs and renewal
// periods it accepts, and how they are written in its own API. A lock without a row gets generic terms.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "algorithms/algorithm.hpp"

namespace lockstep {

/// How a system uses its lock.
enum class Workload : std::uint8_t {
  jobs,       ///< a lock per job
  scheduled,  ///< several hosts fire the same job on a schedule
  leader,     ///< one process holds the lock for as long as it lives
  hot_key,    ///< all requests contend for one lock
};

/// The `set_` members are {fmt} patterns with ttl_ms, ttl_s, ttl_min, ttl_iso, renew_ms, renew_s, deadline_ms,
/// hold_s and hold_iso.
struct LibraryTerms {
  std::string_view prefix;  ///< of the names of its locks; the first row that matches counts
  std::string_view set_ttl = "TTL: {ttl_s} s";
  std::string_view set_renewal = "renew every {renew_s} s";
  std::string_view set_hold = "release no sooner than {hold_s} s after acquiring";
  std::string_view note;               ///< a pitfall of these settings
  std::string_view renewal_note;       ///< the same, if the lock is renewed
  std::string_view token;              ///< where a program gets a fencing token
  bool hides_token = false;            ///< the model has a token that the library does not hand out
  Workload workload = Workload::jobs;  ///< what it is made for
  bool fires_once = false;             ///< it records each firing of a schedule, so a late host does not repeat it

  Duration ttl_unit = 1ms;
  Duration ttl_max = Duration::max();
  Duration renewed_ttl_min{0};  ///< it refuses to renew a shorter one
  int renewals_per_ttl = 0;     ///< 0: the program chooses the period, or the lock is not renewed
  Duration timer{0};            ///< the longest period of a background timer that does not follow from the TTL

  // Keys of a scenario.
  std::string_view renewal_key;   ///< of "algorithm": the renewal period of a lock that renews itself
  Duration renewal_default{0};    ///< its value as shipped
  std::string_view deadline_key;  ///< of "algorithm": when the holder stops trying to renew; two thirds of the TTL
  std::string_view hold_key;      ///< of "algorithm": the minimum hold time
  std::string_view tick_key;      ///< of "nodes": the server's limit on TTLs is proportional to it
  Duration tick{0};               ///< its value as shipped
  Duration tick_allows{0};        ///< the longest TTL with that value

  std::string_view set_fixed_lease = {};  ///< instead of `set_ttl`, where a lease time turns the watchdog off
  std::string_view set_variant = {};      ///< what selects this lock among those of its library
  bool belongs_to_session = false;        ///< of an SQL database, which a pooler shares among clients
};

const LibraryTerms& terms_of(const Algorithm& lock);

/// A name that people type, in lower case with hyphens, and what it stands for.
struct Alias {
  std::string_view typed;
  std::string_view lock;
  std::string_view servers;  ///< "one", "replica" or "five"; empty: it names no servers
};
std::span<const Alias> aliases();

/// The configuration with which a service keeps its locks over a restart; empty: it always does.
std::string_view persistence_setting(std::string_view service);

}  // namespace lockstep
