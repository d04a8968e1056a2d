// Sweeps as tests: the exit status, the JUnit file, and the table of a folder of experiments.
#pragma once

#include "cli/common/sweep_output.hpp"
#include "lab/analysis/test_verdict.hpp"

namespace lockstep {

class SweepResults {
 public:
  SweepResults(const SweepOutput& output, bool is_folder) : output_(output), is_folder_(is_folder) {}

  /// Gives the report the rules of this command's verdict. Needs: its `own_run` is judged.
  void add(SweepReport& report);
  /// Of the sweep that was added last.
  void note_interruption();
  /// A file that could not be run.
  void add_error(const std::string& file, const std::string& problems);

  /// A row for each experiment.
  std::string table(const Console& console, std::size_t other_files) const;
  /// Instead of that table: why the exit status is not 0, where no report says so.
  std::string closing() const;
  /// Writes the JUnit file, if one is asked for.
  ExitStatus finish(const Console& console) const;

 private:
  struct Row {
    std::string file;
    analysis::TestVerdict verdict;
    std::string command{}, answer{};
    std::string problems{};  ///< if it could not be run
  };

  /// A line for each case with this status or a worse one.
  std::string findings(analysis::TestCase::Status least) const;

  const SweepOutput& output_;
  bool is_folder_;
  std::vector<Row> rows_;
};

}  // namespace lockstep
