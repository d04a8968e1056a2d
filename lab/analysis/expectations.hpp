// Whether a run did what its scenario expects: "never" and "sometimes" checks, and bounds on numbers.
//
// In a single run "sometimes" means "at least once": a run in which nothing happens satisfies every "never",
// and "sometimes" says what has to occur for the story to have been told.
#pragma once

#include <string>
#include <vector>

#include "lab/analysis/metrics.hpp"
#include "lab/analysis/verdict.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep {

/// Of one run or of many.
struct JudgedExpectation {
  enum class Kind : std::uint8_t { never, sometimes, probability, number };
  /// From the best to the worst.
  enum class Outcome : std::uint8_t {
    held,
    removed,        ///< the user's change has removed the violation that it describes
    left_out,       ///< the command line did not ask for the runs that it is about
    not_exercised,  ///< it held, but no run could have broken it
    undecided,      ///< the runs are too few, too short, or only partly checked
    failed
  };

  std::string text;  ///< "never lost_update", "acquisitions >= 2", "Fenced: never stale write"
  Outcome outcome = Outcome::held;
  std::string found{};    ///< what happened instead or in fact: "it happened twice, first at 12.000 s: ...", "found 1"
  std::string command{};  ///< replays a run that breaks it, if that is not the scenario's own
  std::string remedy{};   ///< the change that would test it, as a sentence
  std::optional<IntendedCaveat> caveat{};  ///< declares that it need not be tested
  bool is_intended = false;                ///< the scenario has that declaration
  bool was_exercised = true;               ///< by some run, though perhaps not at each point of an experiment

  Kind kind = Kind::never;
  CheckSet checks{};  ///< that it is about, also through a metric that counts their violations
  std::optional<NumberExpectation> bound{};
  bool expects_violation = false;
  std::vector<std::size_t> points{};  ///< of a sweep: those that it is about
  std::string place{};                ///< of an experiment's: its JSON pointer in the file

  bool held() const { return outcome == Outcome::held || outcome == Outcome::not_exercised; }
};

/// "held", "not exercised".
std::string_view name_of(JudgedExpectation::Outcome outcome);

/// The name of the check whose violations a metric counts: "stale_write" for "violations.stale_write". Or "any", or "".
std::string check_behind(const std::string& metric);

/// Whether a lock could be too slow or too costly for the bound. Any other bound on a cost describes a failure.
bool is_limit_on_cost(const NumberExpectation& bound);

/// By what this run shows: held or failed. In the order never, sometimes, numbers, each as the scenario lists them.
std::vector<JudgedExpectation> judge(const Scenario& scenario, const Run& run, const Metrics& metrics);

/// For an expectation that held although its checks could not have been violated.
void set_not_exercised(JudgedExpectation& judged, std::string reason, const Expectations& declared);

/// Makes it undecided if one of the caveats of its runs leaves it open.
void apply_caveats(JudgedExpectation& judged, const std::vector<analysis::Caveat>& caveats);

}  // namespace lockstep
