// Sweeps as tests: the exit status, the JUnit file, and the table of a folder of experiments.
#pragma once

#include "sim/program/common/sweep_output.hpp"
#include "sim/report/junit_writer.hpp"

namespace lockstep {

class SweepResults {
 public:
  explicit SweepResults(const SweepOutput& output) : output_(output) {}

  void add(const SweepReport& report);
  /// A file that could not be run.
  void add_error(const std::string& file, const std::string& problems);

  /// A row for each experiment.
  std::string table(const Console& console, std::size_t other_files) const;
  /// Instead of that table: why the exit status is 1, where no report says so.
  std::string closing(bool is_experiment) const;
  /// Writes the JUnit file, if one is asked for.
  ExitStatus finish(const Console& console) const;

 private:
  /// A line for each failure and caveat.
  std::string findings() const;

  const SweepOutput& output_;
  std::vector<junit::Suite> suites_;
  std::vector<std::string> answers_;  // of each suite
};

}  // namespace lockstep
