// What a Simulation holds, and what its commands share.
#pragma once

#include <lockstep/lockstep.hpp>

#include "lab/analysis/test_verdict.hpp"
#include "lab/analysis/verdict.hpp"
#include "lab/report/console.hpp"
#include "lab/scenario/variation.hpp"

namespace lockstep {

struct Simulation::Source {
  Json json;  ///< with `changes` made
  std::string file;
  std::string base_directory;
  std::vector<Change> changes;
  Scenario scenario;  ///< read from `json`
  Json unchanged{};   ///< before the first of `changes`
  LockCommand lock_command{};
};

namespace api {

/// Formats reports without colour, and narrow enough for a test framework to indent. Nothing is written to it.
Console plain_console();

/// The number of threads for a setting `jobs`. Adds a problem if there are too many.
std::size_t threads_for(std::size_t jobs, std::vector<std::string>& problems);

/// The reason for each such check, by its name.
std::map<std::string, std::string> not_exercised(const analysis::Verdict& verdict);

Caveats unintended(const std::vector<analysis::Caveat>& caveats);
Caveats caveats_in(const analysis::TestVerdict& verdict);

/// A line for a report if the lock blocks its clients without a fault; otherwise empty.
std::string no_progress_text(const Scenario& scenario);

/// Errors: InputError, with a line for each problem, if there is any.
void reject(const std::vector<std::string>& problems);

}  // namespace api
}  // namespace lockstep
