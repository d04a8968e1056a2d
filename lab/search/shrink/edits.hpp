// The edits that the shrinker tries. None of them runs a scenario, and their results may not pass the reader.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "lab/scenario/run.hpp"

namespace lockstep::shrinking {

using Names = std::set<std::string, std::less<>>;

// edits.cpp

/// Also drops the recorded choices of these faults.
void remove_faults(Scenario& scenario, std::size_t first, std::size_t count);
/// Removes clients or nodes, every mention of them, and the faults that are left without a target or a trigger.
void remove_processes(Scenario& scenario, const Names& names);
/// Each program that is one edit simpler. An acquire and its release are only removed together.
std::vector<std::vector<Step>> simpler_programs(const std::vector<Step>& steps);
/// All steps, including those inside loops.
std::vector<Step*> all_steps(std::vector<Step>& steps);
/// Moves everything that has a fixed time earlier.
void shift_earlier(Scenario& scenario, Duration by);

/// Values with fewer significant digits, roundest first. With `also_smaller`, the series 1, 2, 5, 10, ... times `unit`
/// comes first, as far as it is smaller.
std::vector<std::int64_t> rounder_values(std::int64_t value, std::int64_t unit, bool also_smaller);

// draws.cpp: random values replaced by what the scenario's seed draws for them

bool is_random(const FaultSpec& fault);
/// The occurrences of a fault up to `until`, in order of time, each as a fault without randomness.
std::vector<FaultSpec> occurrences_of(const Scenario& scenario, const FaultSpec& fault, Duration until);
/// Gives each client a fixed start, so that removing one does not move the others.
void pin_starts(Scenario& scenario);
/// Keeps only the clients of this violation, each with the one iteration of its loop that led to it.
void keep_last_iterations(Scenario& scenario, const Run& run, const Violation& violation);

}  // namespace lockstep::shrinking
