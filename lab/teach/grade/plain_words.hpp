// Faults, settings and metrics in words for a beginner: rounded times, and no name of a check, JSON pointer or flag.
#pragma once

#include <string>
#include <string_view>

#include "lab/scenario/run.hpp"

namespace lockstep::grading {

/// "10.5 s", "200 ms", "3 min".
std::string about(Duration length);

/// A phrase as a sentence: with a capital and a full stop.
std::string sentence_of(std::string phrase);

/// What the fault at this index does in the run: "alice pauses for 10.5 s right after reading".
std::string plain_fault(const Scenario& scenario, std::size_t index, const Run& run);

/// "the crash of alice"
std::string fault_noun(const FaultSpec& fault);

/// The faults that fired, and the timing if it differs from that of `usual`: " if alice pauses ... and bob starts at
/// 2 s", " even without any fault".
std::string circumstances_of(const Scenario& shown, const Run& run, const Scenario& usual);

/// "the final value of counter"
std::string plain_metric(std::string_view metric);
/// "at least 2"
std::string plain_bound(const NumberExpectation& bound, const Scenario& scenario);

/// The setting at a JSON pointer: "the TTL", "the length of the pause of alice".
std::string plain_setting(std::string_view pointer, const Scenario& scenario);

}  // namespace lockstep::grading
