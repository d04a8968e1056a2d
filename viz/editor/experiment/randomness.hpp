// Edits that make a scenario's runs differ from seed to seed. Each can be switched off again.
#pragma once

#include <array>
#include <string_view>

#include "viz/editor/edit.hpp"

namespace lockstep::viz {

struct Randomness {
  std::string_view name, label, hint;
};

inline constexpr std::array<Randomness, 6> kinds_of_randomness = {{
    {"pauses", "Pauses", "Each client pauses at random, for one TTL on average"},
    {"crashes", "Client crashes", "Each client crashes at random, and restarts"},
    {"server", "Server crashes", "Each server crashes at random, and restarts"},
    {"starts", "Starts", "Each client starts up to one TTL later"},
    {"lengths", "Fault lengths", "Each fault of a fixed length lasts from nothing to twice as long"},
    {"delays", "Delays", "The network's delay is lognormal, with the same median"},
}};

/// These need a valid scenario, as to_json() writes it.
bool has_randomness(const Json& scenario, std::string_view name);
Edit with_randomness(Json scenario, std::string_view name, bool is_on);

/// If the clients' work comes to an end: with a duration that outlasts the longest TTL and the faults, also as varied.
Json with_time_to_finish(Json scenario, const std::string& file);

}  // namespace lockstep::viz
