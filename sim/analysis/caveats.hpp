// Why a run may have tested less than its scenario seems to. The report of one run, the table, JSON, JUnit and
// annotations all take their caveats from here.
#pragma once

#include "sim/analysis/verdict.hpp"
#include "sim/scenario/format/caveat_kinds.hpp"

namespace lockstep::analysis {

inline constexpr std::string_view no_grant = "no client acquired a lock";

/// With one subject, or with none if it is empty.
Caveat caveat_about(const Scenario& scenario, CaveatKind kind, const std::string& subject, std::string text);

/// What was left undone, which a verdict's sentence tells: clients without their lock, faults that never fired.
std::vector<Caveat> unfinished_in(const Scenario& scenario, const Run& run, const Observations& observed);

/// All of one run. `verdict` is that of the run.
std::vector<Caveat> caveats_of(const Scenario& scenario, const Run& run, const Verdict& verdict);

/// What would declare it in a file: "still_waiting:bob", "still_waiting:carol", with the quotes. For a crowd, its kind.
std::string declarations_of(const Caveat& caveat);

}  // namespace lockstep::analysis
