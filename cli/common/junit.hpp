// Runs as test cases, in the XML that CI servers read: a suite for each scenario, a case for each expectation
// and for each caveat that is not intended.
#pragma once

#include <string>
#include <vector>

#include "cli/common/scenario_files.hpp"
#include "lab/report/summary.hpp"

namespace lockstep {

/// `changes` are the options that a command to replay needs besides the seed, with --lock-command. Real time is in it only `with_times`.
/// If `errors` ended the command, the other files of `unfinished` are skipped tests.
std::string junit_xml(const std::vector<Summary>& summaries, const std::string& changes, bool with_times,
                      const std::vector<FileError>& errors = {}, const std::vector<std::string>& unfinished = {});

/// "./lockstep run story.json --with .. --seed 7": the run that a summary is about.
std::string replay_command_of(const Summary& summary, const std::string& changes);

}  // namespace lockstep
