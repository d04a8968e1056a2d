// What `lockstep choose` needs to know of a lock's library: the names that people type for it, the names, defaults and
// limits of its settings, and how they are written in its own API. A lock without a row gets generic terms.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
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

/// One setting of a library, as its source has it.
struct LibrarySetting {
  enum class Means : std::uint8_t {
    ttl,
    lease_time,     ///< a TTL that turns the watchdog off
    renewal,        ///< its period
    deadline,       ///< for how long a holder tries to renew
    hold,           ///< the minimum hold time
    polls,          ///< a waiter's retry interval
    ttl_limit,      ///< the server's, which caps the TTL
    idle_timeout,   ///< after which the server ends a session, and its locks
    recovers,       ///< yes or no: the job of a failed holder is run again at once
    once_per_tick,  ///< yes or no: the first host claims the tick, under a key that outlasts the run
    blocks,         ///< yes or no: an acquire waits while the lock is held
    waits,          ///< for at most so long
    retries,        ///< or for so many retry intervals
    tries           ///< the same, counting the first attempt
  };
  std::string_view names;  ///< separated by spaces; advice uses the first. Empty: no setting
  Means means = Means::ttl;
  Duration unit{0};                      ///< of a number without one; 0: it needs one
  std::optional<Duration> by_default{};  ///< LockOptions::no_ttl: never; nothing: required, or not set

  std::string_view name() const { return names.substr(0, names.find(' ')); }
};

inline constexpr Duration endless_wait = Duration::max();

/// What the usual acquire of a library does while the lock is held. The patterns have wait_s, wait_ms, retries, tries,
/// and those of LibraryTerms; one with the TTL takes the place of `set_ttl`.
struct Waiting {
  Duration by_default{0};
  std::string_view skips = "if the lock is held, skip this run";
  std::string_view blocks = "if the lock is held, wait for it";
  std::string_view times_out = "if the lock is held, wait for up to {wait_s} s";
  Duration retry_delay = 100ms, jitter{0};
  bool counts_retries = false;  ///< so its default grows with the retry interval
};

/// The `set_` members are {fmt} patterns with ttl_ms, ttl_s, ttl_min, ttl_iso, renew_ms, renew_s, deadline_ms,
/// deadline_s, hold_s and hold_iso.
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
  std::string_view deadline_key;  ///< of "algorithm": when the holder stops trying to renew
  std::string_view hold_key;      ///< of "algorithm": the minimum hold time
  std::string_view tick_key;      ///< of "nodes": the server's default limit on TTLs is proportional to it
  Duration tick{0};               ///< its value as shipped
  Duration tick_allows{0};        ///< the longest TTL with that value

  std::string_view set_fixed_lease = {};  ///< instead of `set_ttl`, where a lease time turns the watchdog off
  std::string_view set_variant = {};      ///< what selects this lock among those of its library
  bool belongs_to_session = false;        ///< of an SQL database, which a pooler shares among clients

  std::string_view library = {};  ///< as people type it; empty: a recipe, whose program can set anything
  std::array<LibrarySetting, 4> settings = {};
  /// The lock that stands in for a library without a model of its own, and how the two differ.
  std::string_view model = {}, differs = {};
  std::string_view model_options = {};  ///< JSON, of "algorithm"
  std::string_view with_ttl = {};       ///< the row that describes it if it is given a TTL
  std::string_view on_redis = {};       ///< the same if its servers are Redis
  std::string_view remedy = {};         ///< for an orphaned lock, where no other lock can take its place
  Duration only_hold{0};                ///< unused
  bool manages_lock = false;            ///< it acquires and releases by itself, around the user's job
  bool redelivers = false;              ///< its jobs come from a queue, which may deliver one again
  bool always_renews = false;           ///< although its model leaves that to the program
  Duration ttl_min{0}, renewal_min{0};
  Duration grace{0};                ///< the TTL is the renewal period and this; rivals look once per period
  double deadline_per_renewal = 0;  ///< the deadline must be longer than so many renewal periods
  /// The longest deadline that the library accepts, and the one to advise; nullptr: it has none.
  Duration (*deadline_max)(Duration ttl, Duration renewal) = nullptr;
  Duration (*usual_deadline)(Duration ttl, Duration renewal) = nullptr;
  std::string_view loss_sign = {};  ///< what a holder that has lost the lock logs or throws
  std::string_view wait_sign = {};  ///< the same of one that cannot get it

  Waiting waiting = {};
  std::string_view language = {};  ///< empty: any
  std::string_view marks = {};     ///< parts of names by which its code is recognised
  /// Its calls with positional arguments, as `name(parameter,...)`. A parameter is a setting, `waits`, `blocks`, the
  /// `unit` of the others, or `_`. A last `setting=value` is implied by the call. `name()` has only keywords.
  std::string_view calls = {};
  std::string_view cron_dialect = {}, usual_servers = {};
  std::string_view renewing_call{};  ///< with which the lock renews, unlike its model
  std::string_view as_simulated{};   ///< options, as `name` or `name=value`, that leave the lock as its model has it
  std::string_view assumes{};        ///< what its model needs and no input says, to follow "This assumes"
  std::string_view on_postgres{};    ///< as `on_redis`

  /// nullptr: it has none.
  const LibrarySetting* setting(LibrarySetting::Means means) const;
};

const LibraryTerms& terms_of(const Algorithm& lock);
std::span<const LibraryTerms> library_terms();
/// The row of a library that another lock stands in for; nullptr: there is none.
const LibraryTerms* find_mapped_library(std::string_view library);

/// A name that people type, in lower case with hyphens, and what it stands for.
struct Alias {
  std::string_view typed;
  std::string_view lock;
  std::string_view servers;       ///< "one", "replica" or "five"; empty: it names no servers
  std::string_view library = {};  ///< for find_mapped_library()
};
std::span<const Alias> aliases();

/// The configuration with which a service keeps its locks over a restart; empty: it always does.
std::string_view persistence_setting(std::string_view service);

}  // namespace lockstep
