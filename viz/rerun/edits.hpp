// How an edited scenario differs from the one that was opened.
#pragma once

#include <string>
#include <vector>

#include "lab/input/json_text.hpp"

namespace lockstep::viz {

/// "pause alice at 1s for 15s", "bob starts 9.9s (was 10.1s)". Texts and expectations are no edits.
std::vector<std::string> describe_edits(const Json& original, const Json& edited);

/// Without the title, question and lesson that were written for the original, unless only the seed differs.
Json without_old_text(const Json& original, Json edited);

}  // namespace lockstep::viz
