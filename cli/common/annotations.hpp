// Failed expectations, caveats and invalid files as GitHub Actions shows them beside a change: workflow commands on the output.
// Source: GitHub Docs, "Workflow commands for GitHub Actions", setting an error message.
#pragma once

#include <string>

#include "cli/common/scenario_files.hpp"
#include "lab/report/summary.hpp"

namespace lockstep {

/// A line "::error file=..,title=..::.." for each case that failed or was not tested, and a warning for each other caveat.
std::string github_annotations(const Summary& summary, const std::string& changes);
std::string github_annotation(const FileError& error);

}  // namespace lockstep
