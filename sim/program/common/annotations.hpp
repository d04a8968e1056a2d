// Failed expectations, caveats and invalid files as GitHub Actions shows them beside a change: workflow commands on the output.
// Source: GitHub Docs, "Workflow commands for GitHub Actions", setting an error message.
#pragma once

#include <string>

#include "sim/program/common/scenario_files.hpp"
#include "sim/report/summary.hpp"

namespace lockstep {

/// A line "::error file=..,title=..::.." for each expectation that did not hold, and a warning for each caveat
/// that is not intended, which is an error too if the summary is strict.
std::string github_annotations(const Summary& summary, const std::string& changes);
std::string github_annotation(const FileError& error);

}  // namespace lockstep
