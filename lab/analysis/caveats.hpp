// Why a run may have tested less than its scenario seems to. `run`, `sweep`, the viewer and the library all take their
// caveats from here.
#pragma once

#include "lab/analysis/caveat_evidence.hpp"
#include "lab/analysis/verdict.hpp"
#include "lab/scenario/format/caveat_kinds.hpp"

namespace lockstep::analysis {

inline constexpr std::string_view no_grant = "no client acquired a lock";

/// Some caveats take further runs. Those for each kind end after about this many events.
inline constexpr std::uint64_t caveat_events_max = 20'000'000;

/// Not a real run, one that an oracle has steered, or the beginning of a run, which has no count of events.
bool is_repeatable(const Scenario& scenario, const Run& run);

/// For a caveat of the kind unfired_fault or late_fault, about this fault and perhaps others.
void mark_untested(Caveat& caveat, const FaultSpec& fault, const Scenario& scenario);

bool is_declared(const Expectations& expect, CaveatKind kind, std::string_view subject = "");
/// Whether the scenario says in any way that these clients end in an outage.
bool expects_outage(const Expectations& expect, const std::set<std::string>& clients);

/// With one subject, or with none if it is empty.
Caveat caveat_about(const Expectations& expect, CaveatKind kind, const std::string& subject, std::string text);

/// What was left undone, which a verdict's sentence tells: clients without their lock, faults that never fired.
std::vector<Caveat> unfinished_in(const Scenario& scenario, const Run& run, const Observations& observed);

/// All of one run. `verdict` is that of the run.
std::vector<Caveat> caveats_of(const Scenario& scenario, const Run& run, const Verdict& verdict,
                               std::uint64_t events_max = caveat_events_max);

/// The same run as evidence for a sweep. It leaves out what cannot change the sum with `earlier`, the evidence of
/// earlier replications.
CaveatEvidence evidence_of(const Scenario& scenario, const Run& run, std::uint64_t replication,
                           const CaveatEvidence& earlier);
/// Settings without effect and parts without use, for any number of runs.
std::vector<Caveat> caveats_of_setup(const Scenario& scenario, const Expectations& expect, const PartUse& use);

/// Whether it needs a sentence of its own, because the verdict's sentences do not have it.
bool needs_warning(const Caveat& caveat);

/// The one to say before the verdict, or nullptr: the run has a violation after its end, or it is too short to report a
/// stuck lock and shows nothing worse.
const Caveat* opening_caveat(const std::vector<Caveat>& caveats, const Verdict& verdict);

/// What would declare it in a file: "still_waiting:bob", "still_waiting:carol", with the quotes. For a crowd, its kind.
std::string declarations_of(const Caveat& caveat);

}  // namespace lockstep::analysis
