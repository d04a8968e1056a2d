// How often a job runs twice, under each of the locks to choose from.
//
// Jobs with a lock each are independent, so one small scenario per job is enough (trial.hpp), and a month is many of them.
// Each cause of duplicates is estimated by itself, with more trials where the estimate is uncertain. Two kinds of fault in
// one job are left out: they are as rare as their product.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "extras/choose/option.hpp"

namespace lockstep::choose {

/// Something of a month, with the bounds between which it lies in 95 of 100 cases.
struct Monthly {
  double value = 0, low = 0, high = 0;
};

/// One run of a story that can be looked at.
struct Example {
  Incident incident{};
  std::uint64_t number = 0;  ///< of the job
  double severity = 0;       ///< of the incident: the negative logarithm of the share of worse ones
  std::uint64_t attempt = 0;  ///< chooses among the seeds of that job
};

/// Why a job ran twice.
enum class Cause : std::uint8_t { overrun, pause, failover, partition, skew, waiting };
inline constexpr std::array<const char*, 6> cause_names = {"overrun", "pause", "failover", "partition", "skew", "waiting"};

/// What one key sustains under contention.
struct Load {
  double throughput = 0;  ///< critical sections a second, when there is always a waiter
  /// From arrival to grant at the system's rate; nothing: the queue grows without bound.
  std::optional<Duration> wait_p50, wait_p99;
};

/// What one lock makes of the jobs.
struct Findings {
  Option option;
  Monthly doubled;                ///< jobs that two workers ran at once
  Monthly harmed;                 ///< those of them in which the data suffered
  std::optional<Monthly> fenced;  ///< the same with fencing tokens, if the lock can have them
  /// Of `doubled`, what came with no fault, with a pause, with the crash of a server.
  double by_incident[3] = {};
  Duration shortest_pause = Duration::max();  ///< of those that doubled a job by themselves
  Duration latest_crash{0};                   ///< the longest time between a grant and a server's crash that doubled it
  Duration wait_p50{0}, wait_p99{0};          ///< to get the lock when nobody has it
  std::optional<Duration> blocked;  ///< how long nobody gets the lock after its holder crashed, at most; nothing: for ever
  std::optional<Example> example;   ///< a job that was run twice
  std::uint64_t runs = 0;
  std::array<double, cause_names.size()> by_cause{};  ///< adds up to `doubled`
  std::optional<Duration> recovery;                   ///< like `blocked`, if the holder's whole host may fail too
  std::optional<Load> load;                           ///< of a hot key
  bool survives_outage = true;                        ///< the system's, if it states one
  /// The cause of a duplicate without any fault, at other start times and delays; empty: none. Nothing: not searched.
  std::optional<std::string> race;
  std::array<std::optional<Example>, cause_names.size()> example_by_cause{};
  /// Of a schedule, in a month: ticks that a second host runs too, and ticks during whose run another begins.
  double repeated = 0, overlapping = 0;
  double skipped = 0;          ///< ticks that no host runs, without any fault
  double skipped_by_hold = 0;  ///< those of them that would run without the minimum hold time

  double caused_by(Cause cause) const { return by_cause.at(static_cast<std::size_t>(cause)); }
};

struct TrialOptions {
  std::size_t jobs = 1;          ///< threads
  std::uint64_t effort = 4'000;  ///< roughly the runs for each cause and lock, at most
  bool has_every_lock = false;   ///< see options_for()
  std::function<void(std::size_t done, std::size_t total)> progress = [](std::size_t, std::size_t) {};
  std::function<bool()> is_interrupted = [] { return false; };
  std::function<bool()> has_time = [] { return true; };  ///< asked before numbers that are uncertain get more jobs
  /// Searches the advised option: see lab/search/explore/race.hpp, which this library does not link. May be empty.
  std::function<std::string(const Scenario&)> find_race = {};
};

struct Tried {
  std::vector<Findings> findings;
  std::vector<std::string> left_out;  ///< locks that refuse their settings, or are too costly to simulate with them
  bool is_interrupted = false;
};

/// After an interruption, those of the options that have an estimate of every cause.
/// Errors: TooMuchWork or UnsupportedOption, of the option in use only.
Tried try_options(const JobSystem& system, const std::vector<Option>& candidates, const TrialOptions& options);

/// Tries options_for(), all with the system's TTL; search.hpp also varies that. Nothing when it was interrupted.
std::optional<std::vector<Findings>> try_all(const JobSystem& system, const TrialOptions& options);

/// The story of one job, with all its numbers in it.
Scenario story_of_job(const JobSystem& system, const Option& option, Example example, bool fenced);

}  // namespace lockstep::choose
