// What a failure depends on, found by experiment: which faults it needs, at which values it begins, and what prevents
// it. Every experiment is a list of --with changes to the scenario's file, so `lockstep run` repeats it.
#pragma once

#include <cstdlib>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "lab/analysis/failure.hpp"
#include "lab/scenario/variation.hpp"
#include "lab/search/explore/timing.hpp"
#include "lab/search/tighten/amount.hpp"

namespace lockstep {

/// What a change did to the failure, from best to worst.
enum class Effect : std::uint8_t {
  no_violation,
  others_remain,    ///< this failure is gone; others that the run had before are not
  data_intact,      ///< a check is still violated, but the data is no longer corrupted
  other_failure,    ///< the run now fails for another reason
  nobody_acquires,  ///< no credit: a lock is no longer acquired at all
  fault_missed,     ///< no credit: a fault is not triggered, or no longer strikes the holder
  not_exercised,    ///< no credit: the run lacks what a check needs, such as fencing tokens
  coincidental,     ///< no credit: it only shifts the timing, or adds nodes that the faults spare
  postponed,        ///< no credit: the same failure comes after the original end of the run
  check_too_early,  ///< no credit: the same pause between the last check and the write still corrupts the data
  work_not_done,    ///< no credit: holders abandon their work instead, or the store takes none of it
  still_fails
};
/// The enumerator's name, and the same for people: "no violation".
std::string_view name_of(Effect effect);
std::string_view title_of(Effect effect);
inline bool helps(Effect effect) { return effect <= Effect::data_intact; }

/// A search with free timing, in which each fault that the failure needs strikes at any point.
struct SearchScope {
  std::string faults{};  ///< as for --faults: "pause@clients<=9s"; empty: only the timing was searched
  std::uint64_t runs = 0;
  bool is_complete = false;
  bool keeps_starts = false;  ///< no client's start time could be searched
  bool longest_work = false;  ///< the aimed runs gave random work its 99.9th percentile, or a uniform one its maximum
  std::uint64_t random_runs = 0;  ///< of `runs`, with random timings, seeds and lengths of work
};

struct Experiment {
  std::string what;  ///< "with a TTL of 20 s"
  std::vector<Change> changes;
  Effect effect = Effect::still_fails;
  CheckSet violated{};
  std::optional<SearchScope> scope{};      ///< of the search with a remedy that helped in the explained schedule
  bool has_other_timing = false;           ///< `changes` go on with the schedule in which that search saw it fail
  CheckSet violated_in_search{};           ///< in any run of that search
  std::optional<Mechanism> other_cause{};  ///< of the failure in that schedule, if it is not the explained one
  bool rejects_equal_token = false;        ///< its good result rests on a store that does more than compare tokens
};

/// Where a failure begins over all timings: see bounds.hpp.
struct WorstCase {
  std::optional<Amount> safe{};  ///< next to `fails`, and searched without a failure; nothing: no such value was found
  Amount fails = 0;              ///< the safest value at which a run failed
  Check check{};                 ///< that it violates
  Experiment failing{};
  SearchScope scope{};
  bool is_undecided = false;      ///< each search on the safe side found a further failure
  bool is_solved = false;         ///< else only runs have found the value
  std::string reason{};           ///< a sentence
  std::string holder{};           ///< whose times outlast others in it
  std::optional<Check> anyway{};  ///< another check, for which no value is safe
};

/// Two values, one step apart, between which the failure begins in the explained schedule.
struct Threshold {
  std::string pointer;  ///< "/faults/0/for"
  std::string subject;  ///< "alice's pause"
  Quantity quantity = Quantity::duration;
  std::int64_t passes = 0, fails = 0;
  Experiment passing, failing;
  /// The passing side was sampled from `passes` to here.
  std::int64_t sampled_to = 0;
  /// A sample beyond `fails` that passes: the outcome is not monotonic.
  std::optional<Experiment> exception;
  std::optional<WorstCase> any_timing{};  ///< nothing: other timings were not searched
};

/// The failure is gone on its safe side. If that takes a longer or stronger fault, it is luck and no advice.
inline bool is_advice(const Threshold& threshold) {
  return threshold.passing.effect <= Effect::others_remain &&
         !(threshold.pointer.starts_with("/faults/") && std::abs(threshold.passes) > std::abs(threshold.fails));
}

/// Of the other values of the options that the lock and its service declare. Those that help are among the remedies.
struct OptionBudget {
  static constexpr std::size_t tried_max = 100, searched_max = 4;

  std::size_t tried = 0;
  std::size_t untried = 0;                ///< beyond the budget
  std::vector<std::string> unsearched{};  ///< they helped in the explained schedule, but no search was left for them
  std::vector<std::string> defeated{};    ///< likewise, but they failed in a search; without mere changes of a number
};

struct Explanation {
  Failure failure;
  std::string verdict;                    ///< of the unchanged run
  std::vector<Experiment> without_fault;  ///< one for each fault
  std::vector<Threshold> thresholds;
  std::vector<Experiment> remedies;  ///< those that fit the lock, best first
  std::uint64_t runs = 0;
  bool is_complete = true;  ///< false: it was stopped, and lacks some experiments
  std::string timing{};     ///< the ranges of start times and delays that were searched; empty: none
  std::string obstacle{};   ///< why thresholds hold for this schedule only, although the timing is free
  /// A failure of the unchanged scenario at another timing that corrupts the data, if the explained run does not.
  std::optional<Failure> worse{};
  std::string brief_verdict{};  ///< with checks by their titles
  OptionBudget options{};
  std::uint64_t search_runs_max = 0;  ///< of each search, roughly
};

struct ExplainOptions {
  /// The file's values, to which changes apply. Null: `to_json(scenario)`.
  Json source{};
  std::function<bool()> should_stop{};  ///< asked before each run; may be empty
  explore::Timing timing{};             ///< if fixed, thresholds and remedies are those of this one schedule
  std::size_t jobs = 1;                 ///< threads of the searches, which take turns in `should_stop`
  CheckSet checks{};                    ///< of the failure, whose thresholds are wanted; none: the first to begin
  bool seeks_bounds = true;             ///< false: thresholds are those of this schedule, whatever the timing
  const Run* run = nullptr;             ///< of the unchanged scenario, if the caller has it
};

/// Needs: `failure` is one of the scenario's. Errors: TooMuchWork, from the unchanged scenario only; RunStopped, before
/// the cause is known.
Explanation explain(const Scenario& scenario, const Failure& failure, const ExplainOptions& options = {});

// explain_words.cpp

/// "alice's pause is at most 9.98 s", of the explained schedule.
std::string threshold_text(const Threshold& threshold);
/// "Limit for alice's pause: lost update at 6.001 s; not found up to 6 s.". Needs: `any_timing`.
std::string worst_case_text(const Threshold& threshold);
/// Its effect, and what was searched for that: "no violation (pause@clients<=9s at any point: complete, 812 runs)".
std::string outcome_text(const Experiment& experiment);
/// "This failure was not found if ...; still found: ... It still fails with ..."
std::string summary_of(const Explanation& explanation);
std::vector<std::string> summary_sentences(const Explanation& explanation);
/// The searches look for violations alone, so with a broken obligation they rule out only this failure.
std::vector<std::string> summary_sentences(const Explanation& explanation, bool has_breach,
                                           std::size_t reasons_max = SIZE_MAX);
/// "It also tried 23 other values of ...".
std::string budget_text(const Explanation& explanation);
/// `run_command`, such as "lockstep run mine.json", followed by the experiment's changes, quoted for a POSIX shell.
std::string command_of(const Experiment& experiment, const std::string& run_command);
Json to_json(const Explanation& explanation, const std::string& run_command);

}  // namespace lockstep
