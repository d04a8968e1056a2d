// Clients and nodes that are interchangeable, so that a few stand for all.
#pragma once

#include <vector>

#include "lab/search/explore/menu.hpp"
#include "lab/search/explore/points.hpp"

namespace lockstep::explore {

/// Whether the fault strikes this process or its links, or waits for an event of it.
bool involves(const FaultSpec& fault, std::string_view process);

/// For each client, the index of the first that differs from it only in name and start.
std::vector<std::size_t> client_classes(const Scenario& scenario, const Menu& menu);

/// Keeps the points of the first three clients of each class that acquire a lock, and of those that the scenario's
/// faults involve. The servers' points end with theirs.
void keep_representatives(std::vector<Point>& points, const std::vector<std::size_t>& classes, const Scenario& scenario,
                          const Trace& trace);

/// Of nodes that are set up alike, struck alike and do the same at the same times, all but the first and the last.
std::vector<ProcessId> redundant_nodes(const Scenario& scenario, const Menu& menu, const Trace& trace);

}  // namespace lockstep::explore
