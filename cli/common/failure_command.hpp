// What `lockstep shrink` and `lockstep explain` share: their options, and the choice of one failure of one run.
#pragma once

#include "cli/common/commands.hpp"
#include "lab/analysis/failure.hpp"
#include "lab/report/file_kind.hpp"
#include "lab/scenario/variation.hpp"

namespace lockstep {

struct ChosenFailure {
  Scenario scenario;  ///< with --with and --seed applied
  Json source;        ///< its file, with --with applied
  const Run& run;
  Failure failure;
  std::string run_command;  ///< repeats the run
  bool wants_json = false;
  std::string out;    ///< a file that can be written, or empty
  CheckSet checks{};  ///< that --check names
};

/// Adds SCENARIO, --seed, --with, --check, --json and --out. The action calls `work` unless the input is bad or the
/// run has no such failure. A run that only breaks an obligation goes to `on_breach`, without a `failure`.
Action on_chosen_failure(CLI::App& command, const CommandContext& context, FileKind out_kind,
                         const std::string& out_help, std::function<int(const ChosenFailure&)> work,
                         std::function<int(const ChosenFailure&)> on_breach = {});

/// Counts its calls as runs on a terminal, and says whether the user has interrupted. The last copy clears the line.
std::function<bool()> run_counter(const CommandContext& context);

}  // namespace lockstep
