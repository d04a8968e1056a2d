// What a scenario simulates, in a few lines that somebody reads who has not seen its file: which lock, on what, who
// wants it, and what goes wrong. settings.hpp has all settings to the last one.
#pragma once

#include <vector>

#include "lab/scenario/format/settings.hpp"

namespace lockstep {

/// Lines called "lock", "servers", "jobs", "clients", "fault".
std::vector<SettingLine> assumptions_of(const Scenario& scenario);

/// "10 s", "1 s on average", "usually 200 ms, 1 in 100 over 8 s".
std::string usual_words(const Distribution& distribution);

/// How long a run is.
Duration length_of_run(const Scenario& scenario, std::optional<Duration> until);

/// Whether it goes on as it began: everybody works to the end, and faults come at random. Then one may say how often
/// something happens in an hour of operation; a story that is over says nothing about the time after it.
bool is_steady(const Scenario& scenario);

/// "Poisson arrivals at 8/s".
std::string words_of_arrivals(const ArrivalsSpec& arrivals);
/// "one of 1000 locks (Zipf 0.99)".
std::string words_of_choice(const LockChoice& choice);

}  // namespace lockstep
