// The programs of a search, and whose mistake a failure of one of them is.
#pragma once

#include "lab/search/explore/explore.hpp"

namespace lockstep::explore {

/// The scenario's own program, then the suite's if it is wanted; each with the length of its runs.
std::vector<analysis::Program> programs_of(Scenario scenario, const Options& options);

/// The obligations that the lock of `options.against` breaks too, in a short search of the same scenario.
analysis::ObligationSet obligations_broken_by_reference(const Scenario& scenario, const Options& options);

/// A user notices the time that it takes to repeat such a run.
inline bool is_long(const Run& run) { return run.counters.events >= 100'000; }

/// What a lock fails to do in time is judged only when the time is up, after the damage.
inline bool is_judged_late(const analysis::Breach& breach) {
  return breach.obligation == analysis::Obligation::renewal || breach.obligation == analysis::Obligation::availability;
}

/// What the finding's scenario expects as a counterexample. Needs: this is its run.
Expectations expectations_of(const Finding& finding, const Run& run);

struct Judging {
  const Options& options;
  const analysis::Contract* contract = nullptr;  ///< nullptr: every failure counts as the lock's own
  analysis::ObligationSet waived{};

  /// The first broken obligation with its damage, and the failures that came before it. If that obligation only blocks
  /// the lock, also the first unsafe one that does damage. `tally` gets the run's excuses and its wait for a free lock.
  /// Those of a long run are worded at once, since there may be no time to repeat it.
  std::vector<Finding> findings_in(const Scenario& scenario, const Run& run, Result* tally = nullptr) const;
  /// The same finding in a run of this scenario.
  std::optional<Finding> reproduce(const Finding& finding, const Scenario& scenario) const;
  /// Needs: this is the run of the finding's scenario.
  void word_breach(Finding& finding, const Run& run) const;

 private:
  std::vector<Finding> unworded_findings_in(const Scenario& scenario, const Run& run, Result* tally = nullptr) const;
};

}  // namespace lockstep::explore
