// Lockstep as a library: register a lock or a check, then run, sweep or explore a scenario. See docs/guides/library.md.
//
// Errors are exceptions derived from RunError: InputError for bad input, LockError for a lock that throws.
// Locks and checks are registered for the whole process, while no other thread reads or runs a scenario.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

#include "lab/analysis/verdict.hpp"
#include "lab/report/interval.hpp"
#include "lab/scenario/run.hpp"
#include "sim/lock/lock.hpp"
#include "sim/lock/options.hpp"
#include "sim/services/redis/requests.hpp"

// The CMake package defines it.
#ifndef LOCKSTEP_CATALOGUE_FOLDER
#define LOCKSTEP_CATALOGUE_FOLDER "/usr/share/lockstep/scenarios"
#endif

namespace lockstep {

/// A scenario, a name or a setting is wrong. what() gives the place and the cause of each problem.
class InputError : public RunError {
 public:
  using RunError::RunError;
};

// --- Locks ---

struct LockTraits {
  std::string service = "redis";  ///< the servers that it talks to
  bool majority = false;          ///< it asks all nodes and needs more than half; otherwise only the first
  bool blocks = false;            ///< one attempt waits while another client holds the lock
  bool has_tokens = false;        ///< it sets Lease::fencing itself
  bool has_extend = false;        ///< it overrides Lock::extend, so a scenario may ask for renewal
  std::string summary = "a user's lock";
  Terms terms{};  ///< what it promises beyond mutual exclusion: docs/explanation/contract.md
};

/// Called for each client when it starts or restarts, on several threads at once. Its arguments outlive the lock.
using LockFactory = std::function<std::unique_ptr<Lock>(const LockOptions&, const LockPlace&)>;

/// Lets scenarios name the lock in "algorithm". Replaces a lock that was registered under this name.
void register_lock(const std::string& name, LockFactory factory, const LockTraits& traits = {});

namespace detail {
template <class UserLock>
concept inherits_extend = std::is_same_v<decltype(&UserLock::extend), decltype(&Lock::extend)>;
}  // namespace detail

/// The same for a class with the constructor (const LockOptions&, const LockPlace&). Detects `has_extend`.
template <class UserLock>
void register_lock(const std::string& name, LockTraits traits = {}) {
  traits.has_extend = !detail::inherits_extend<UserLock>;
  const auto factory = [](const LockOptions& options, const LockPlace& place) {
    return std::make_unique<UserLock>(options, place);
  };
  register_lock(name, factory, traits);
}

// --- Checks ---

/// Judges a finished run, on several threads at once. A violation needs only `at` and `text`.
using CheckFunction = std::function<std::vector<Violation>(const Trace&, const History&)>;

/// Adds a check to every later run. Replaces a check that was registered under this name.
void register_check(const std::string& name, const std::string& description, CheckFunction check);
/// Removes all registered checks. Scenarios and results that name one must not be used afterwards.
void unregister_checks();

// --- Running ---
//
// `passed` also needs progress: it is false if, without any fault, waiting clients cannot get a lock that has no
// holder.

/// The checks that no run could have violated, by name, each with the reason: "no two clients competed".
using NotExercised = std::map<std::string, std::string>;

/// What --strict fails on: why the runs may have tested less than they seem to, unless the scenario declares it. The
/// key is the name that would declare it, such as "idle_fault:crash n3".
using Caveats = std::map<std::string, std::string>;

/// Whether a file's expectations `held`, `failed`, or were `not_tested`: exit status 0, 1 or 2 of the command line.
using TestResult = analysis::TestResult;

struct RunResult {
  bool passed = false;              ///< no check was violated
  bool meets_expectations = false;  ///< `verdict` is `held`
  std::string report;               ///< as `lockstep run` prints it
  Run run;                          ///< trace, history and violations
  NotExercised not_exercised{};
  Caveats caveats{};
  /// By name, as `lockstep list metrics` has them: times in ns, and shares from 0 to 1. Other percentiles and deadlines
  /// are there if the scenario expects something of them.
  std::map<std::string, double> metrics{};
  TestResult verdict = TestResult::held;  ///< its probabilities and its experiment count only without a seed
};

struct WorkDone {
  std::uint64_t runs = 0;
  std::optional<std::uint64_t> planned_runs{};  ///< a search does not know them beforehand
};
// A sweep or search calls these two now and then: on any of its threads, but never two calls at once. If one throws,
// the work ends, and the exception reaches your own call.
using ProgressFunction = std::function<void(const WorkDone&)>;
/// Once it returns true, the result is that of the runs so far.
using CancelFunction = std::function<bool()>;

struct SweepSettings {
  std::uint64_t runs = 1000;        ///< at each point, also of an experiment
  std::vector<std::string> vary{};  ///< each as for --vary: "/algorithm/ttl=5s,30s"
  std::size_t jobs = 0;             ///< threads; 0: one per core
  std::vector<std::string>
      metrics{};  ///< to estimate, beside an experiment's own: "throughput", "acquire_latency.p99.9"
  ProgressFunction progress{};
  CancelFunction is_cancelled{};
};

struct SweepResult {
  struct Metric {
    double value = 0;                    ///< over all runs: a time in ns, a share from 0 to 1
    std::optional<Interval> interval{};  ///< at 95 % confidence; a maximum has none
    bool is_lower_bound = false;         ///< because of waits that were unfinished
  };
  struct Rate {
    std::uint64_t runs = 0;            ///< with a violation
    Interval interval;                 ///< of their share, at 95 % confidence
    std::vector<std::uint64_t> seeds;  ///< of the first few, for Simulation::run
  };
  struct Point {
    std::string label;                   ///< "/algorithm/ttl=5s"
    std::map<std::string, Rate> checks;  ///< by name, including "any" and "data"
    Caveats caveats{};
    std::map<std::string, Metric> metrics{};  ///< those that some run has
  };

  bool passed = false;        ///< no run violated a check, and it meets its expectations
  std::string report;         ///< as `lockstep sweep` prints it
  std::vector<Point> points;  ///< the last of `vary` varies fastest
  NotExercised not_exercised{};
  bool meets_expectations = false;        ///< `verdict` is `held`
  Caveats caveats{};                      ///< of all points
  bool cancelled = false;                 ///< then it has neither passed nor met its expectations
  TestResult verdict = TestResult::held;  ///< as for `lockstep sweep`
};

struct ExploreSettings {
  std::vector<std::string> checks{};  ///< each as for --check; none: all
  std::string faults{};               ///< as for --faults: "pause<=5s,crash"; empty: all kinds
  std::size_t max_faults = 1;         ///< in one run; at most 3
  std::string out{};                  ///< the folder for counterexamples; empty: they are not written
  std::optional<Duration> budget{};   ///< of real time; nothing: until the search is complete
  std::size_t jobs = 0;               ///< threads; 0: one per core
  std::string timing{};               ///< "fixed": only the scenario's start times and delays; empty: "free"
  std::string starts{}, delays{};     ///< as for --starts and --delays: "1ms..5ms"; empty: the usual ranges
  std::string against{};              ///< as for --against: the obligations that this lock breaks are waived
  bool own_only = false;  ///< a failure that needs a fault and breaks no obligation does not count for `passed`
  bool suite = false;     ///< the standard programs that fit the lock's terms are searched too
  ProgressFunction progress{};
  CancelFunction is_cancelled{};
};

struct ExploreResult {
  struct Counterexample {
    std::vector<std::string> checks;  ///< that it violates
    std::string cause;
    std::string explanation;  ///< what the failure depends on, and what prevents it
    Scenario scenario;
    std::string file;          ///< empty unless `out` was given
    bool is_shared = false;    ///< it needs a fault, and no obligation was broken
    std::string obligation{};  ///< that the lock broke, such as "ownership"; then `checks` may be empty
    std::string broken{};      ///< how it did
  };

  bool passed = false;    ///< `verdict` is `held`: no counterexample, in a search that exercised its checks
  bool complete = false;  ///< every run with up to `max_faults` faults has a verdict
  std::string report;
  std::vector<Counterexample>
      counterexamples;              ///< one for each cause: the lock's own, then shared ones; smallest first
  std::vector<std::string> errors;  ///< of the first runs with a fault that have no verdict
  NotExercised not_exercised{};
  std::string reference{};                ///< "contract", or the lock of `against`; empty: every failure counts
  bool cancelled = false;                 ///< then it has not passed
  TestResult verdict = TestResult::held;  ///< `not_tested` if it found nothing, but did not complete its single faults
};

/// A validated scenario. Immutable, cheap to copy, and usable from several threads.
class Simulation {
 public:
  /// A scenario file, or a name from the catalogue. The environment variable LOCKSTEP_CATALOGUE overrides `catalogue`.
  static Simulation load(const std::string& path, const std::string& catalogue = LOCKSTEP_CATALOGUE_FOLDER);
  /// The text of a scenario file. `name` is used in messages and in the names of counterexamples.
  static Simulation parse(std::string_view json, const std::string& name = "scenario");
  /// From a struct, such as an edited copy of scenario().
  explicit Simulation(const Scenario& scenario);

  /// A copy with one change, as for --with: "/algorithm/ttl=5s".
  [[nodiscard]] Simulation with(std::string_view change) const;
  const Scenario& scenario() const;

  /// Without a seed, the scenario's own is used.
  RunResult run(std::optional<std::uint64_t> seed = {}) const;
  /// With all variants and parameters, if the scenario has an "experiment".
  SweepResult sweep(const SweepSettings& settings = {}) const;
  ExploreResult explore(const ExploreSettings& settings = {}) const;

 private:
  struct Source;
  explicit Simulation(Source source);

  std::shared_ptr<const Source> source_;
};

// --- The command line ---

/// For main(): the program `lockstep`, with all that has been registered. Returns the exit status.
/// It is in the target lockstep::cli.
int run_main(int argc, char** argv, const std::string& catalogue = LOCKSTEP_CATALOGUE_FOLDER);

}  // namespace lockstep
