// The workload `explore`: how soon a search finds what the catalogue's scenarios show, on one core.
#pragma once

#include <string>

namespace lockstep::bench {

/// `only`: a part of the scenarios' names. `budget_s`: CPU time for each search.
void print_explore(const std::string& only, double budget_s, bool json);

}  // namespace lockstep::bench
