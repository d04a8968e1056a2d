// The system that somebody needs a lock for, in the words in which they would describe it: how many jobs there are and
// how long they take, how their processes pause, which servers there are, and which lock is in use.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/library_terms.hpp"
#include "sim/kernel/distribution.hpp"
#include "sim/kernel/time.hpp"
#include "sim/service/settings.hpp"
#include "sim/service/setup.hpp"
#include "lab/input/json_text.hpp"
#include "lab/measurements/measurements.hpp"
#include "lab/input/problem.hpp"

namespace lockstep::choose {

/// When a job touches the data that the lock protects.
enum class Writes : std::uint8_t {
  read_then_write,  ///< reads when it begins, writes what follows from that when it ends
  at_the_end,       ///< only writes, when it ends
  throughout        ///< reads and writes ten times on its way
};

/// What the user has seen go wrong.
enum class Symptom : std::uint8_t { none, ran_twice, stuck, stepped_down };
/// When the hosts fire a scheduled job.
enum class Phase : std::uint8_t { same, own };

/// As the time between two faults: they do not happen.
inline constexpr Duration never_happens = Duration::max();
inline constexpr Duration a_month = 720h;

struct JobSystem {
  Duration jobs = 3s;                                           ///< from one to the next
  Distribution takes = Distribution::uniform(2s, 40s);
  Duration polls = 1s;                                          ///< how often another worker tries to get the job's lock
  Writes writes = Writes::read_then_write;
  Duration pauses = 10s;                                        ///< of one process, from one to the next
  Distribution pause = Distribution::percentiles({{50, 50ms}, {99.9, 5s}});
  Servers servers = Servers::one;
  Duration crashes = std::chrono::hours(12 * 365);              ///< of one server, from one to the next
  std::string lock = "set-token";
  Duration ttl = 30s;
  std::optional<Duration> renew;
  bool fencing = false;
  Workload shape = Workload::jobs;
  std::int64_t hosts = 2;                             ///< processes that compete for one lock, the holder included
  bool watch = false;                                 ///< the holder stops when its library signals a lost lock
  bool durable = false;                               ///< a server keeps its locks over a restart, where that is optional
  Duration downtime = 30s;                            ///< of a crashed server
  Duration partitions = std::chrono::hours(6 * 365);  ///< of one worker from the lock servers, from one to the next
  Distribution partition = Distribution::percentiles({{50, 10s}, {99, 5min}});
  Distribution skew = Distribution::percentiles({{50, 20ms}, {99, 500ms}});  ///< between the first host and the last
  Duration hold_at_least{0};
  std::optional<Duration> recover_within;
  std::optional<Duration> tolerate;  ///< from one duplicate to the next; never_happens: none at all

  std::vector<std::string> given;                           ///< the keys that are no guesses
  std::map<std::string, std::string, std::less<>> remarks;  ///< by key: how its value was understood
  std::map<std::string, std::size_t, std::less<>> sample_sizes;  ///< by key: the values in its file of measurements

  bool pooled = false;             ///< SQL connections go through a transaction pooler
  std::optional<Duration> outage;  ///< of all lock servers, which a leader must survive
  bool has_fixed_lease = false;    ///< "renew" is never, for a lock whose watchdog can be turned off
  bool refuses_renewal = false;  ///< "renew" is "never"
  /// Keys that the simulation does not follow. A stored file may have them; the answer then begins with them.
  std::vector<Problem> unused;

  std::string library;   ///< that `lock` stands in for, see find_mapped_library(); empty: it has a model of its own
  std::string settings;  ///< in the library's own names; the reader has put them into the other members
  bool has_guessed_ttl = false;  ///< neither the user nor the library gives one
  std::optional<Duration> renew_deadline;
  std::optional<Duration> idle_timeout;  ///< of an SQL session; then `ttl` is the same
  bool recovers = false;                 ///< a scheduler runs the job of a failed holder again at once
  Phase phase = Phase::same;
  Symptom symptom = Symptom::none;
  std::optional<Duration> seen;  ///< from one time that the symptom was seen to the next
  std::string noticed;           ///< words of signs.hpp

  std::optional<Duration> waits;  ///< for how long a refused host of a schedule does; nothing: the library's default
  bool once_per_tick = false;     ///< the first host claims each tick
  bool may_overlap = false;       ///< and that is all: no lock is held during the run
  bool is_on_sql_server = false;
  std::vector<Duration> gaps;  ///< between the ticks of an uneven schedule, whose mean is `jobs`
  /// Of pasted code: its calls and annotations that are not simulated.
  std::optional<std::vector<std::string>> unread_code;
  std::vector<std::string> unused_settings;  ///< of the lock, quoted; with any, it cannot be kept
  std::string doubt;           ///< why there can be no verdict: something that the user gave was not simulated

  Duration gap_after(std::size_t tick) const { return gaps.empty() ? jobs : gaps[tick % gaps.size()]; }
  Duration shortest_gap() const;

  bool is_out_of_phase() const { return shape == Workload::scheduled && phase == Phase::own; }
  /// The TTL; if the lock never expires, one to start from.
  Duration finite_ttl() const { return ttl == LockOptions::no_ttl ? 30s : ttl; }
  bool is_given(std::string_view key) const;
  bool tolerates_none() const { return tolerate == never_happens; }
  /// The number of duplicates a month that needs no change. No lock gives none: then it is the default.
  double target() const;

  /// In a month of 30 days.
  double jobs_a_month() const;
};

/// Its settings, as files and options say them.
extern const ObjectSettings job_system_settings;

/// The value that a text on the command line stands for. Beside JSON: "2s..40s", and "usually 50ms, 1 in 1000 over 5s".
Json value_of_text(std::string_view text);

/// As "waits" takes it: "no", "2s", "forever".
std::string waits_text(Duration waits);

struct ReadSystem {
  JobSystem system;
  std::vector<Problem> problems;
};
/// Reads the description; texts in it may be written as on the command line.
ReadSystem read_system(const Json& json);
/// The same; files of measurements are looked for in `directory` first.
ReadSystem read_system_in(const Json& json, const std::string& directory);
/// By key: what its file held.
using MeasuredFiles = std::map<std::string, MeasurementsResult>;
/// The same. A key in `measured` opens no file; the files that are read are added to it.
ReadSystem read_system_with(const Json& json, const std::string& directory, MeasuredFiles& measured);

/// Every setting in words: "jobs: 20/min". The second says whether it was given or is our assumption.
struct Assumption {
  std::string key, text;
  bool is_given = false;
};
std::vector<Assumption> assumptions_of(const Json& json, const JobSystem& system);

}  // namespace lockstep::choose
