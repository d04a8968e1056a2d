// What an application test says when it fails or passes.
#pragma once

#include "extras/application/cause.hpp"
#include "extras/application/search.hpp"

namespace lockstep::application {

std::string failure_report(const Test& test, const RunRecord& run, const std::string& caveat = "",
                           const Cause& cause = {});
/// The rest of the first line, with what makes a pass doubtful, and then what was exercised.
std::string coverage_report(const Subject& subject, const RunRecord& plain, const Coverage& coverage,
                            const std::vector<std::string>& uninspected, const std::string& time);
/// Empty unless the final check held only after a recovery. Every sound queue with a lease does that, so it still
/// passes.
std::string late_pass_warning(const Coverage& coverage);
/// Why a search without a failure has no verdict, and what would give it one. Empty: it is a pass. `limit` is what
/// would have ended the search.
std::string doubts_about_pass(const Test& test, const Coverage& coverage, const std::string& limit);

}  // namespace lockstep::application
