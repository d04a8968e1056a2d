// What an application test says when it fails or passes.
#pragma once

#include "sim/application/cause.hpp"
#include "sim/application/search.hpp"

namespace lockstep::application {

std::string failure_report(const Test& test, const RunRecord& run, const std::string& caveat = "",
                           const Cause& cause = {});
/// The rest of the first line, with what makes a pass doubtful, and then what was exercised.
std::string coverage_report(const Subject& subject, const RunRecord& plain, const Coverage& coverage,
                            const std::vector<std::string>& uninspected, const std::string& time);
/// For the warnings of the test runner. `limit` is what would have ended the search.
std::vector<std::string> doubts_about_pass(const Test& test, const Coverage& coverage, const std::string& limit);

}  // namespace lockstep::application
