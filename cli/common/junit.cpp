#include "cli/common/junit.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "lab/report/test_cases.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/program_name.hpp"
#include "lab/report/junit_writer.hpp"
#include "lab/scenario/variation.hpp"

namespace lockstep {

std::string replay_command_of(const Summary& summary, const std::string& changes) {
  // A seed would leave out the experiment.
  const bool has_experiment = std::any_of(summary.expectations.begin(), summary.expectations.end(), [](const auto& one) { return !one.points.empty(); });
  return program_name() + fmt::format(" run {}{}{}{}", shell_word(summary.file), changes,
                                      has_experiment ? "" : fmt::format(" --seed {}", summary.seed), summary.rules.is_strict ? " --strict" : "");
}

std::string junit_xml(const std::vector<Summary>& summaries, const std::string& changes, bool with_times,
                      const std::vector<FileError>& errors, const std::vector<std::string>& unfinished) {
  std::vector<junit::Suite> suites;
  for (const Summary& summary : summaries)
    suites.push_back({summary.name, junit_cases(summary.test_verdict(), replay_command_of(summary, changes)), summary.file,
                      with_times ? summary.wall_s : 0});
  for (const FileError& error : errors)
    suites.push_back({error.file.empty() ? "arguments" : stem_of(error.file),
                      {{"runs", junit::Case::Outcome::error, error.text.substr(0, error.text.find('\n')), error.text, "input"}},
                      error.file});
  for (const std::string& file : unfinished)
    if (std::none_of(errors.begin(), errors.end(), [&file](const FileError& error) { return error.file == file; }))
      suites.push_back({stem_of(file), {{"runs", junit::Case::Outcome::skipped, "no result, because of an error elsewhere"}}, file});
  return junit::xml_of("lockstep", suites);
}

}  // namespace lockstep
