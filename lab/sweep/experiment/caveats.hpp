// The caveats of a sweep. A point with one run has those of that run. With several, it has what their sample has in
// common, and what its tally shows about the ends of all runs.
#pragma once

#include "lab/analysis/caveats.hpp"
#include "lab/sweep/engine/experiment_file.hpp"
#include "lab/sweep/engine/figures.hpp"

namespace lockstep::experiment {

/// For each point, with the intended ones.
std::vector<std::vector<analysis::Caveat>> caveats_by_point(const SweepReport& report);

/// The scenario's own "expect", as far as it bears on caveats. The points of an experiment do not have it.
Expectations own_expectations(const SweepReport& report, std::size_t point);

/// Whether the experiment has its own expectation about the check, for this variant. `allows`: one that lets it be
/// violated.
bool experiment_judges(const ExperimentSpec& file, const std::string& variant, Check check, bool allows);

/// Whether each point's runs came out the same for all values of the parameter, in all of its variant. `is_exact`:
/// event by event. Needs: all points are finished.
std::vector<bool> is_unaffected_by(const SweepReport& report, std::size_t parameter, bool is_exact);

bool is_finished(const SweepReport& report);

}  // namespace lockstep::experiment
