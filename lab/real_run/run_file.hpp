// A run of `lockstep confirm` as a file: the JSON lines of any trace, with a longer header. A real run cannot be
// repeated from a seed, so this file is read back. See sim/trace/README.md.
#pragma once

#include <optional>
#include <string>

#include "lab/report/exports/formats.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep::real {

std::string run_file_text(const ExportInput& input, const Scenario& scenario, const Run& run);

struct ReadRun {
  std::optional<Run> run;
  std::string problem;  ///< without a run: the file, the place in it, and the cause
};

/// Takes only a run of `scenario`.
ReadRun read_run_file(const std::string& path, const Scenario& scenario);

}  // namespace lockstep::real
