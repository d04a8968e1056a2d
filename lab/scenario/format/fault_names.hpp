// What each fault of a scenario is called. Its random numbers come from streams of that name, so it must not depend on
// the fault's place in the list, on its times or on its strength: then another fault, or another length, leaves
// everybody's luck as it was.
//
// A fault is called by its "name", or else by its kind and its target as the file has them: "stop alice". The second of
// that kind and target is "stop alice/2".
#pragma once

#include <string>
#include <vector>

#include "lab/input/json_text.hpp"

namespace lockstep {

/// The names of "faults", one for each element, whatever it is.
std::vector<std::string> fault_names(const Json& faults);

/// Writes a "name" into each of these faults that would not have the wanted one by itself.
void keep_fault_names(Json& faults, const std::vector<std::string>& wanted);

/// What stands in a file, without quotes and brackets: "alice, bob", "alice | n1, n2".
std::string plain_words(const Json& value);

}  // namespace lockstep
