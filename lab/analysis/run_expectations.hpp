// A scenario's expectations by its own run. Where the run's end leaves a check open, the run is continued to decide it.
// Its metrics stay those of the scenario's duration.
#pragma once

#include "lab/analysis/caveats.hpp"
#include "lab/analysis/expectations.hpp"

namespace lockstep::analysis {

struct RunExpectations {
  std::vector<JudgedExpectation> expectations;
  std::vector<Caveat> caveats;
};

/// `verdict` is that of the run. Its checks learn what the continued run has shown. `events_max`: of caveats_of().
RunExpectations expectations_of(const Scenario& scenario, const Run& run, const Metrics& metrics, Verdict& verdict,
                                std::uint64_t events_max = caveat_events_max);

/// The user has not said when the run ends, so what happens after that counts too.
inline bool has_default_duration(const Scenario& scenario) { return scenario.duration == Scenario().duration; }

/// How long the run must be continued to violate one of these checks, or else to exercise one. Zero if it need not be,
/// or if that does not help.
Duration duration_that_decides(const Scenario& scenario, const Run& ended, const CheckSet& checks);

}  // namespace lockstep::analysis
