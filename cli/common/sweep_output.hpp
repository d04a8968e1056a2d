// Where the report of a sweep goes: the terminal, JSON lines, and files in the format of their ending.
#pragma once

#include <CLI/CLI.hpp>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cli/common/commands.hpp"
#include "lab/sweep/engine/figures.hpp"

namespace lockstep {

struct SweepOutput {
  std::vector<std::string> files;
  bool json = false;
  bool quiet = false;
  bool details = false, strict = false;
  std::string junit;
  std::string runs_csv, acquires_csv;
};

/// Adds --out, --runs-csv, --acquires-csv, --json, --quiet, --details, --junit and --strict to a command.
std::shared_ptr<SweepOutput> add_sweep_output(CLI::App& command);

/// What is wrong with the files, before any work is done; nothing: all is well. `journal`, which may not exist yet, is the sweep's.
std::optional<std::string> wrong_with(const SweepOutput& output, const std::string& journal);

/// Prints and writes the report. Returns what went wrong, or nothing.
std::optional<std::string> publish(const SweepOutput& output, const SweepReport& report, const Console& console,
                                   const std::function<bool()>& is_interrupted);

}  // namespace lockstep
