// What a search has found and covered. The results of shards add up to that of the whole search, in any order.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "lab/analysis/activity.hpp"
#include "lab/analysis/contract/judge.hpp"
#include "lab/analysis/contract/suite.hpp"
#include "lab/analysis/failure.hpp"
#include "lab/analysis/observations.hpp"
#include "lab/search/explore/menu.hpp"
#include "lab/search/tighten/tighten.hpp"
#include "sim/kernel/ties.hpp"

namespace lockstep::explore {

/// Whose mistake a failure is.
enum class Blame : std::uint8_t {
  suspected,  ///< the lock was not held to a contract, so it counts as its own
  confirmed,  ///< the lock broke an obligation
  scenario,   ///< it broke none, but no fault is needed: the settings or the programs are wrong
  shared,     ///< it broke none, and a fault is needed
  presumed    ///< no longer given
};

/// One cause, with the smallest counterexample that showed it.
struct Finding {
  Failure failure;
  /// Clients only wait while the fault lasts. That is no violation unless its check was asked for by name.
  bool only_blocks = false;
  Scenario scenario;
  /// Compared lexicographically; it begins with the number of injected faults, and no two runs have the same.
  std::vector<std::int64_t> size;
  std::uint64_t runs = 1;  ///< that showed this cause
  /// The `expect` number that it breaks, as written. Then `failure` has only its `cause`.
  std::optional<NumberExpectation> expectation{};
  /// The run of `scenario` has `failure` as a violation, so that it can be shrunk and explained.
  bool is_violation = true;
  std::optional<Check> named_after{};  ///< instead of `failure.check`
  Blame blame = Blame::suspected;
  bool has_own_namesake = false;  ///< then its name ends in "-shared"
  /// Then `failure` is its damage, if `is_violation`.
  std::optional<analysis::Breach> breach{};
  bool is_named_after_breach = false;  ///< although it has damage, if that gives no name of its own
  bool is_worst = true;                ///< of the failures in its run, as far as is known

  /// Of a finished finding: what a run without each fault leaves of `failure.mechanism`.
  std::optional<Mechanism> tested_mechanism{};
  /// Only of a finding that was worded when it was found, and so can be reported without another run.
  std::optional<Expectations> expectations_as_found{};

  Mechanism mechanism() const { return tested_mechanism.value_or(failure.mechanism); }
  bool is_shared() const { return blame >= Blame::shared; }

  /// "mutual_exclusion.paused_past_expiry", "expect.abandoned", "obligation.release"; unique among a search's finished
  /// findings.
  std::string name() const;
};

/// A run that has no verdict.
struct Incident {
  bool is_defect = false;  ///< of the simulator; otherwise the run exceeded a limit
  std::string what;
  Scenario scenario;
  std::vector<std::int64_t> size;
};

/// How far one of the user's bounds is from a failure.
struct Margin {
  std::string subject;  ///< a kind of fault as the menu calls it, or "delays"
  Quantity quantity{};
  Amount bound = 0, searched_to = 0;
  std::optional<tightening::Tightened> nearest{};
  std::int64_t faults = 0;   ///< that the search has added to it
  bool lacks_pairs = false;  ///< the search just short of it was not complete for several faults
};

/// The runs with a given number of faults. Each extends a parent: a run with one fault fewer and no violation.
struct Coverage {
  static constexpr std::uint64_t whole = 1'000'000;

  std::uint64_t runs = 0;
  std::uint64_t parents = 0;
  std::uint64_t done = 0;  ///< `whole` for each parent that has been extended in every way
  std::uint64_t incidents = 0;

  void add(const Coverage& other);
  bool is_complete() const { return done == parents * whole && incidents == 0; }
};

struct Result {
  std::vector<Finding> findings;      ///< the lock's own, then shared ones, then those that only block; smallest first
  std::vector<Incident> incidents;    ///< the smallest few, defects first
  std::vector<Coverage> coverage;     ///< for one fault, for two, ...
  std::string menu;                   ///< the kinds that fit the scenario
  Duration horizon{0};                ///< the length of each run
  bool is_shuffled = false;           ///< there are so many program points that they are taken in a seeded random order
  analysis::Observations observed{};  ///< in all runs together
  std::string no_progress{};          ///< analysis::NoProgress::what; empty: the lock works without faults
  std::string timing{};               ///< the ranges of start times and delays; empty: they were fixed
  bool keeps_starts = false;          ///< other start times were wanted, but no client can be moved
  Coverage races{};                   ///< other timings without a fault
  Coverage retimed{};                 ///< single faults at other timings; `parents` counts those timings
  std::string reference{};            ///< "contract", or the lock of Options::against; empty: none applies
  bool is_reference = false;          ///< only in journals before 0.5.0: that is the scenario's lock itself
  /// Of the single faults, the pauses, crashes and partitions at the scenario's timing; no parents: not counted apart.
  Coverage common{};
  std::vector<std::string> warnings{};        ///< Contract::warnings
  Coverage random{};                          ///< schedules; only its runs and incidents count
  std::vector<analysis::Program> programs{};  ///< the scenario's own, then the suite's
  analysis::Usages used{};
  analysis::ObligationSet waived{};
  analysis::ObligationSet broken{};  ///< in any run, also by a finding that reduce() has counted with another
  bool is_judged = false;            ///< by the contract; journals before 0.5.0 have the judgement of their release
  std::map<std::string, std::uint64_t> excuses{};  ///< of the contract, by name: the runs in which it averted a breach
  /// For a free lock, before any fault. Nothing: no run was judged, or the journal is from before 0.7.0.
  std::optional<Duration> longest_free_wait{};
  /// Options::should_stop ended it, which is usually a budget of real time. False in journals before 0.8.0.
  bool is_cut_short = false;
  /// The best of all runs, for each of the scenario's faults. Empty in journals before 0.9.0.
  std::vector<Firing> firings{};
  std::vector<Margin> margins{};  ///< see margins.hpp; they are found after the shards are merged
  bool lacks_margins = false;     ///< their search was stopped

  /// Of the suite, that the finding comes from; nullptr: the scenario's own.
  const analysis::Program* program_of(const Finding& finding) const;

  /// A run of the scenario's own program, to whose faults some may have been added.
  void add_firings(const Scenario& own, const Run& run);
  void add(Finding finding);
  void add(Incident incident);
  void merge(Result other);
  void sort();
  /// Keeps the smallest finding of each cause, and the smallest of each check that those do not show. A broken
  /// obligation stands once.
  void reduce();

  std::size_t violations() const;
  /// The violations that are not Blame::shared.
  std::size_t own_failures() const;
  /// By the findings that are violations.
  CheckSet violated() const;
  std::uint64_t runs() const;
  /// Every run with at most so many faults, at any of the timings, has a verdict.
  bool is_complete(std::size_t faults) const;
};

/// Faults that a search has injected are named so, with a number.
inline constexpr std::string_view injected_prefix = "injected-";
inline bool is_injected(const FaultSpec& fault) { return fault.name.starts_with(injected_prefix); }

/// Its other choices are draws, which cost no fault.
inline bool is_order(const Choice& choice) { return choice.stream.starts_with(Ties::prefix); }

/// What a search has added to `scenario`, as --max-faults counts it: without the drift of all clocks.
std::int64_t added_faults(const Scenario& found, const Scenario& scenario);

/// "No violation with one fault from this menu: complete, 8 212 runs. Pairs: 31 %, 90 417 runs."
std::string coverage_text(const Result& result);
/// "Completing the single faults would take about 3 min more."; empty: they and the pairs are complete, or not begun.
std::string remaining_text(const Result& result, double seconds_so_far);
/// "Timing: starts from 0s to 40s and one-way delays from 1ms to 3ms. Races: complete, 312 runs."
std::string timing_text(const Result& result);

/// Whether each part of the search has its number of runs.
enum class RunCounts : unsigned char { each, total };
/// The sentences of timing_text() and coverage_text(), as the lines of a page.
std::vector<std::string> timing_lines(const Result& result, RunCounts counts);
std::vector<std::string> coverage_lines(const Result& result, RunCounts counts);

}  // namespace lockstep::explore
