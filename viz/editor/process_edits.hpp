// A new scenario, and changes of its nodes, its clients and their steps.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "lab/scenario/format/scenario.hpp"
#include "viz/editor/edit.hpp"

namespace lockstep::viz {

/// Stands for the file of a new scenario, also in view files.
inline constexpr std::string_view new_scenario_path = "(new)";
/// One client, one node and one store, and no fault.
Json new_scenario();

/// Nothing: the member is missing, or no constant duration.
std::optional<Duration> duration_at(const Json& object, const char* key);
Duration run_length(const Json& scenario);

std::vector<std::string> node_names(const Json& scenario);
Edit with_node(Json scenario);
/// Removes the last one.
Edit without_node(Json scenario);

struct ClientEntry {
  std::string name, pointer;
};
/// Clients, then populations.
std::vector<ClientEntry> clients_in(const Json& scenario);
/// The new one has the last client's steps, and starts a second later.
Edit with_client(Json scenario);
Edit without_client(Json scenario, const std::string& name);

/// How often a client does its steps: a number, or "forever".
std::string repetition_of(const Json& steps);
/// Puts all its steps into one loop, or with "1" takes them out.
Edit with_repetition(Json scenario, const std::string& client, const std::string& times);

inline constexpr std::array<std::string_view, 8> new_step_kinds = {"acquire", "read",   "work",        "write",
                                                                   "sleep",   "extend", "raise_fence", "release"};
/// A step is named by its pointer, such as "/clients/alice/does/2". The new step takes that place.
Edit with_step(Json scenario, const std::string& pointer, const std::string& kind);
Edit without_step(Json scenario, const std::string& pointer);
/// Swaps it with the one before.
Edit with_step_earlier(Json scenario, const std::string& pointer);

}  // namespace lockstep::viz
