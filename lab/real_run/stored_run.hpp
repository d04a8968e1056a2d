// A run that cannot be repeated from a scenario, and so is read back: a real run, or a failure of an application test.
#pragma once

#include <optional>
#include <string>

#include "lab/input/json_text.hpp"
#include "lab/real_run/run_file.hpp"

namespace lockstep::real {

struct StoredRun : ReadRun {
  Scenario scenario{};  ///< of an application test: only its names and its duration
};

/// Nothing: the file is neither, and may be a scenario.
std::optional<StoredRun> read_stored_run(const std::string& path);

/// With the scenario that its header has.
StoredRun read_run_file(const std::string& path);

/// `saved`: the values of a saved failure, as extras/application/README.md defines them.
StoredRun run_of_saved_failure(const Json& saved, const std::string& path);

}  // namespace lockstep::real
