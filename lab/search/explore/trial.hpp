// One placement of a fault, run with each magnitude that may matter.
#pragma once

#include <cstdint>
#include <vector>

#include "lab/search/explore/explore.hpp"

namespace lockstep::explore {

/// The faults that a search has added to the scenario.
struct Injection {
  std::vector<FaultSpec> faults;
  std::vector<Choice> orders;
  TrueTime last_begin{};
  std::int64_t rank = 0;
  std::vector<std::int64_t> path;  ///< magnitude and number of each placement

  std::size_t count() const { return faults.size() + orders.size(); }
  Scenario applied_to(Scenario scenario) const;
};

/// A run without a violation, to which a further fault can be added.
struct Survivor {
  Injection injection;
  std::uint64_t behaviour = 0;  ///< equal for runs in which the lock took the same course
  std::size_t copies = 0;       ///< the fewest servers that knew of a grant: the fewer, the closer to a failure
};

struct Judging;
class Reference;
class Retiming;

struct TrialSetup {
  const Options& options;
  const Scenario& base;
  const std::vector<Finding>& known;  ///< what the scenario violates without an injected fault
  const Injection& parent;
  const Run& parent_run;
  std::uint64_t events_max;
  std::function<bool()> should_stop;
  const Retiming* retiming = nullptr;
  std::int64_t timing = 0;  ///< the number of that of `base`; zero: the scenario's own
  bool has_idle_tail = false;
  const Judging* judging = nullptr;  ///< nullptr: every failure counts as the lock's own
  std::int64_t program = 0;          ///< its number
};

struct TrialResult {
  Result result;
  std::vector<Survivor> survivors;
  bool is_whole = true;
};

/// `number` tells the placement from the parent's others.
/// Beside the critical times, it tries 1 ms, 100 ms and half of the remaining run. A clock is stepped forward by each
/// critical length, and back by the bound. A drift is fast and slow, by the bound and by a tenth of it.
TrialResult run_trial(const TrialSetup& setup, const Placement& placement, std::int64_t number);
/// Runs `setup.base` as it is. `parent_run` has the scenario's own timing, and `classes` tell its clients apart.
TrialResult run_race(const TrialSetup& setup, const std::vector<std::size_t>& classes, std::int64_t number);
/// Runs `setup.base` as it is, with the faults that were drawn for it.
TrialResult run_random(const TrialSetup& setup, std::size_t faults, std::int64_t number);

/// For the injected fault with this number. The scenario may itself be a saved counterexample.
std::string unused_fault_name(const std::vector<FaultSpec>& faults, std::size_t number);

}  // namespace lockstep::explore
