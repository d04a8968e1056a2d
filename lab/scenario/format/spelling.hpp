// Other ways to write the same thing in a scenario: a number in quotes, and a check as reports print it.
#pragma once

#include <string>
#include <vector>

#include "lab/input/json_text.hpp"
#include "sim/check/verdict.hpp"

namespace lockstep {

/// 3 for both 3 and "3". Null: it is no number.
Json as_number(const Json& value);

/// Its name first, each once: "mutual_exclusion", "two holders", "two_holders", ...
std::vector<std::string> spellings_of(Check check);
/// Those of all checks.
std::vector<std::string> check_spellings();

/// "violations.mutual_exclusion" for "violations.two_holders". Any other text stays as it is.
std::string canonical_metric(const std::string& name);

}  // namespace lockstep
