// One of the locks to choose from, and the small story that tries it: one job, its worker, and another worker that would
// like to have the job too.
#pragma once

#include <cstdint>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include "lab/scenario/format/scenario.hpp"
#include "extras/choose/job_system.hpp"

namespace lockstep::choose {

struct Option {
  std::string name;  ///< "set-token, renewed"
  std::string lock;  ///< its name in the list of algorithms
  Duration ttl{0};
  std::optional<Duration> renew;
  const Setup* setup = nullptr;  ///< the servers on which it runs
  bool is_present = false;  ///< what the system has now
  bool is_elsewhere = false;  ///< it needs other servers than the lock in use
  bool can_fence = false;   ///< its grants can bring a fencing token
  bool watch = false;       ///< the holder stops when its library signals a lost lock
  bool durable = false;     ///< persistence is turned on, on servers that do not keep their data anyway
  Duration hold_at_least{0};
  bool has_fixed_lease = false;  ///< the library's watchdog is turned off
  std::string library = {};      ///< see JobSystem
  std::optional<Duration> deadline = {};  ///< for how long a leader tries to renew
  bool expires_when_idle = false;         ///< `ttl` is the idle timeout of the session that holds the lock
  Duration waits{0};                      ///< these three: see JobSystem
  bool once_per_tick = false, may_overlap = false;
  std::optional<Duration> retry_delay = {};  ///< of a host that waits; nothing: the library's

  friend bool operator==(const Option&, const Option&) = default;
};

const Algorithm& algorithm_of(const Option& option);
const LibraryTerms& terms_of(const Option& option);
/// The library, where another lock stands in for it, and else the lock.
std::string_view title_of(const Option& option);
/// False also if it is set to never expire.
bool has_ttl(const Option& option);
/// Whether its user can give it another TTL, and add renewal.
bool can_set_ttl(const Option& option);
bool can_renew(const Option& option);
/// By the program or by its library.
bool is_renewed(const Option& option);
/// Whether the simulated lock has a minimum hold time. If not, the program waits before it releases.
bool holds_by_itself(const Option& option);
/// Whether it is up to the program if a refused host of a schedule waits.
bool can_wait(const JobSystem& system, const Option& option);
Duration retry_delay_of(const Option& option);
/// Whether each tick is claimed for good, so that a late host does not repeat it.
bool records_ticks(const Option& option);
bool is_on_sql_server(const Option& option);
/// Whether a healthy holder loses it by working for too long.
bool can_overrun(const Option& option);
/// Whether its holder has a loss signal that it is free to watch or to ignore.
bool can_watch(const Option& option);
/// Nothing: it is not renewed, or at no fixed period.
std::optional<Duration> renewal_period(const Option& option);
/// The limit that its servers need to grant this TTL; nothing: the one that is shipped will do.
std::optional<Duration> raised_ttl_limit(const Option& option);
/// The tick that has the same effect on ZooKeeper, and lengthens the sessions of other clients.
std::optional<Duration> raised_tick(const Option& option);

/// The longest TTL up to `ttl` that the lock accepts, or else its shortest.
Duration accepted_ttl(const Algorithm& lock, Duration ttl);
Duration accepted_ttl(const Option& option, Duration ttl);
/// The same option with another TTL, renewed so many times per TTL if its library leaves the choice; 0: as before.
Option retuned(Option option, Duration ttl, int renewals = 0);

/// What is in use first, then what else could be had, with and without renewal: the usual locks of all services, or `every`
/// one. Locks that let several workers in at once are no choice for a job.
std::vector<Option> options_for(const JobSystem& system, bool every);

/// What befalls the job. A long pause and a crash of a server are rare: their stories are run for themselves, and count
/// as seldom as they happen.
enum class Incident : std::uint8_t {
  none,          ///< nothing but its own duration
  long_pause,    ///< of the worker, at any time while it has the job
  server_crash,  ///< of one of the servers, while the worker has the job
  worker_crash,  ///< to see how long nobody can take the job over; never counted
  partition,     ///< of the worker from the lock servers; it still reaches the store
  late_start,    ///< another host is paused when a scheduled job fires
  clock_skew,    ///< another host's clock is behind when a scheduled job fires
  host_failure,  ///< like worker_crash, but no connection is closed
  outage,        ///< all lock servers are down for a while, and keep their data
  waiting        ///< no fault: a refused host is still waiting when a scheduled run ends
};

/// The lock does not accept the settings of an option.
class UnsupportedOption : public std::invalid_argument {
 public:
  using std::invalid_argument::invalid_argument;
};

/// The names of what is in the story.
inline constexpr const char* worker_name = "worker";
inline constexpr const char* other_name = "other";

/// The story with everything but the lengths, which each run has its own of. `fenced`: the store refuses old tokens, and
/// a job that reads first shows its token before it does.
/// Errors: UnsupportedOption.
Scenario story_of(const JobSystem& system, const Option& option, Incident incident, bool fenced);

}  // namespace lockstep::choose
