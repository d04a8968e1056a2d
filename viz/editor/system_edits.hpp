// Changes of what a lock runs on: persistence, replicas with Sentinel, and the latency's distribution.
#pragma once

#include <array>
#include <string>

#include "viz/editor/edit.hpp"

namespace lockstep::viz {

struct EditChoice {
  const char *name, *label, *help;
};

inline constexpr std::array<EditChoice, 4> persistence_choices = {{
    {"none", "none", "A server restarts empty"},
    {"rdb", "snapshots", "RDB: a crash loses all since the last snapshot"},
    {"everysec", "AOF", "Fsynced every second: it survives a crash, but a power loss takes the last writes"},
    {"always", "AOF, fsync always", "Each write is on the disk before its reply"},
}};
/// The name of the choice that all nodes have, or something else.
std::string persistence_in(const Json& scenario);
Edit with_persistence(Json scenario, const std::string& choice);

std::size_t replica_count(const Json& scenario);
/// One more for each master. The first come with three sentinels, which the clients ask for the master.
Edit with_replica(Json scenario);
/// One less for each master. The sentinels go with the last.
Edit without_replica(Json scenario);
/// The lock's option "wait".
Edit with_wait_toggled(Json scenario);

inline constexpr std::array<EditChoice, 6> latency_choices = {{
    {"constant", "constant", "Every message takes equally long"},
    {"uniform", "uniform", "Between a minimum and a maximum"},
    {"normal", "normal", "A mean and a standard deviation"},
    {"lognormal", "lognormal", "A long tail, as is typical of networks"},
    {"exponential", "exponential", "Given by its mean"},
    {"pareto", "Pareto", "A heavy tail: a few messages take very long"},
}};
/// The name of its choice, or something else.
std::string latency_in(const Json& scenario);
/// The median stays about the same.
Edit with_latency(Json scenario, const std::string& choice);

}  // namespace lockstep::viz
