#include "lab/search/explore/race.hpp"

#include "lab/search/explore/explore.hpp"

namespace lockstep::explore {

std::string first_race(const Scenario& scenario) {
  constexpr std::uint64_t runs_max = 2000;
  std::uint64_t runs = 0;
  Options options;
  options.max_faults = 0;
  for (const Check check : {Check::mutual_exclusion, Check::lost_update, Check::stale_write})
    options.checks.set(static_cast<std::size_t>(check));
  options.horizon = scenario.duration;
  options.stops_at_first = true;
  options.compares = options.finishes = false;
  options.should_stop = [&runs] { return ++runs > runs_max; };
  for (const Finding& finding : search(scenario, options).findings)
    if ((finding.failure.checks & options.checks).any())
      return with_cause(run(finding.scenario), finding.failure).cause;
  return "";
}

}  // namespace lockstep::explore
