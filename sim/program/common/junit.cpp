#include "sim/program/common/junit.hpp"

#include <fmt/format.h>

#include "sim/report/caveat_lines.hpp"
#include "sim/scenario/format/catalogue.hpp"
#include "sim/scenario/program_name.hpp"
#include "sim/report/junit_writer.hpp"
#include "sim/scenario/variation.hpp"

namespace lockstep {
namespace {

/// That of the expectation which the caveat makes void, or else a new one. The suite begins with the expectations.
junit::Case& case_for(const analysis::Caveat& caveat, const Summary& summary, junit::Suite& suite) {
  for (std::size_t i = 0; i < summary.expectations.size(); ++i)
    if (const std::optional<IntendedCaveat>& voiding = summary.expectations[i].voided_by;
        voiding && summary.expectations[i].held && voiding->kind == caveat.kind && voiding->subject == caveat.subjects.at(0))
      return suite.cases[i];
  return suite.cases.emplace_back(junit::Case{"caveat " + declarations_of(caveat)});
}

void add_caveat_cases(junit::Suite& suite, const Summary& summary, const std::string& changes) {
  for (const analysis::Caveat& caveat : unintended_caveats(summary)) {
    junit::Case& test = case_for(caveat, summary, suite);
    test = {test.name, summary.is_strict ? junit::Case::Outcome::failure : junit::Case::Outcome::skipped, caveat.text,
            fmt::format("{}\n{}\n{}", caveat_line(caveat), how_to_declare, replay_command_of(summary, changes)), "caveat"};
  }
}

}  // namespace

std::string replay_command_of(const Summary& summary, const std::string& changes) {
  return program_name() + fmt::format(" run {}{} --seed {}{}", shell_word(summary.file), changes + lock_command_flag(), summary.seed,
                                      summary.is_strict ? " --strict" : "");
}

std::string junit_xml(const std::vector<Summary>& summaries, const std::string& changes, bool with_times,
                      const std::vector<FileError>& errors, const std::vector<std::string>& unfinished) {
  std::vector<junit::Suite> suites;
  for (const Summary& summary : summaries) {
    junit::Suite suite{.name = summary.name, .file = summary.file, .seconds = with_times ? summary.wall_s : 0};
    for (const JudgedExpectation& one : summary.expectations)
      suite.cases.push_back({one.text, one.held ? junit::Case::Outcome::pass : junit::Case::Outcome::failure,
                             "expected " + one.text + ", but " + one.found,
                             replay_command_of(summary, changes), "expectation"});
    if (ignores_experiment(summary)) suite.cases.push_back({"experiment", junit::Case::Outcome::skipped, std::string(experiment_note)});
    // A scenario that expects nothing has at least run.
    if (suite.cases.empty()) suite.cases.push_back({"runs"});
    add_caveat_cases(suite, summary, changes);
    suites.push_back(std::move(suite));
  }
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
