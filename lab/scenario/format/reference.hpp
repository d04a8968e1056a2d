// The tables of docs/reference/scenario.md, which say what the rows of all settings say.
#pragma once

#include <string>
#include <string_view>

namespace lockstep {

/// The page with its tables written anew. Each stands behind a line such as `<!-- keys: persistence -->`, which names the
/// object, and ends with an empty line; a list of words behind `<!-- words: persistence.mode -->`,
/// and all locks, checks and metrics behind `<!-- algorithms -->`, `<!-- checks -->` and `<!-- metrics -->`.
std::string with_tables(std::string_view page);

}  // namespace lockstep
