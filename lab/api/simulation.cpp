// Reading, changing and running a scenario.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cstdlib>
#include <filesystem>
#include <iostream>

#include "algorithms/registry.hpp"
#include "lab/analysis/caveats.hpp"
#include "lab/analysis/progress.hpp"
#include "lab/api/source.hpp"
#include "lab/report/changed_run.hpp"
#include "lab/report/report.hpp"
#include "lab/scenario/batch.hpp"
#include "lab/scenario/cost/costs.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/variant.hpp"
#include "lab/sweep/engine/experiment.hpp"
#include "lab/sweep/experiment/whole_file.hpp"
#include "sim/kernel/defect.hpp"

namespace lockstep {
namespace {

[[noreturn]] void reject_scenario(const std::string& file, const std::vector<Problem>& problems) {
  std::string text = format_problems(file, problems);
  if (text.ends_with('\n')) text.pop_back();
  throw InputError(text);
}

Json json_of_struct(const Scenario& scenario) {
  const auto require = [](const LockOptions& lock) {
    if (find_algorithm(lock.name) == nullptr) throw InputError("there is no lock " + quote(lock.name));
  };
  require(scenario.algorithm);
  for (const ClientSpec& client : scenario.clients) require(scenario.algorithm_of(client));
  const DefectsThrow defects_throw;
  try {
    return to_json(scenario);
  } catch (const std::exception& error) {
    throw InputError(fmt::format("the scenario is inconsistent: {}", error.what()));
  }
}

}  // namespace

Console api::plain_console() { return {.out = std::cout, .err = std::cerr, .width = 76}; }

std::size_t api::threads_for(std::size_t jobs, std::vector<std::string>& problems) {
  constexpr std::size_t jobs_max = 1024;
  if (jobs > jobs_max) problems.push_back(fmt::format("jobs: expected at most {}, found {}", jobs_max, jobs));
  return jobs == 0 ? default_jobs() : jobs;
}

std::map<std::string, std::string> api::not_exercised(const analysis::Verdict& verdict) {
  std::map<std::string, std::string> reasons;
  for (const analysis::CheckVerdict& one : verdict.checks)
    if (one.status == analysis::CheckStatus::not_exercised) reasons.emplace(name_of(one.check), one.reason);
  return reasons;
}

Caveats api::unintended(const std::vector<analysis::Caveat>& caveats) {
  Caveats named;
  for (const analysis::Caveat& one : caveats) {
    if (one.is_intended) continue;
    if (one.subjects.empty()) named.emplace(name_of(one.kind), one.text);
    for (const std::string& subject : one.subjects) named.emplace(declaration_of({one.kind, subject}), one.text);
  }
  return named;
}

Caveats api::caveats_in(const analysis::TestVerdict& verdict) {
  Caveats named;
  for (const analysis::TestCase& one : verdict.cases)
    for (const IntendedCaveat& declaration : one.declarations) named.emplace(declaration_of(declaration), one.message);
  return named;
}

std::string api::no_progress_text(const Scenario& scenario) {
  const std::optional<analysis::NoProgress> blocked = analysis::find_blocking_lock(scenario);
  return blocked ? fmt::format("The lock makes no progress: {}.\n\n", blocked->what) : "";
}

void api::reject(const std::vector<std::string>& problems) {
  if (!problems.empty()) throw InputError(fmt::format("{}", fmt::join(problems, "\n")));
}

Simulation::Simulation(Source source) {
  ReadResult read = read_scenario_json(source.json, source.file, source.base_directory, source.lock_command);
  if (!read.scenario) reject_scenario(source.file, read.problems);
  if (source.changes.empty()) source.unchanged = source.json;
  source.scenario = std::move(*read.scenario);
  source_ = std::make_shared<const Source>(std::move(source));
}

Simulation::Simulation(const Scenario& scenario)
    : Simulation(Source{.json = json_of_struct(scenario),
                        .file = scenario.file.empty() ? "scenario" : scenario.file,
                        .lock_command = scenario.lock_command}) {}

Simulation Simulation::load(const std::string& path, const std::string& catalogue) {
  std::optional<std::string> file = path;
  if (std::error_code error; !std::filesystem::exists(path, error)) {
    const char* given = std::getenv("LOCKSTEP_CATALOGUE");
    file = story_named(path, given != nullptr && *given != '\0' ? given : catalogue);
  }
  if (!file) throw InputError("there is no file or catalogue scenario " + quote_path(path));
  ReadValues values = read_values_of_file(*file);
  if (!values.json || !values.problems.empty()) reject_scenario(*file, values.problems);
  return Simulation(Source{.json = std::move(*values.json), .file = *file, .base_directory = directory_of(*file)});
}

Simulation Simulation::parse(std::string_view json, const std::string& name) {
  // First as text, whose size is limited and whose problems have lines.
  const ReadResult read = read_scenario_text(json, name, "");
  if (!read.scenario) reject_scenario(name, read.problems);
  Problems none;
  return Simulation(Source{.json = parse_json(json, none).value_or(Json()), .file = name});
}

Simulation Simulation::with(std::string_view change) const {
  const ParsedChange parsed = parse_change(change);
  if (!parsed.change) throw InputError("with: " + parsed.error);
  Source changed = *source_;
  const AppliedChanges applied = apply_changes({&*parsed.change, 1}, changed.json, changed.lock_command);
  if (!applied.problems.empty()) reject_scenario(changed.file, applied.problems);
  changed.changes.push_back(*parsed.change);
  return Simulation(std::move(changed));
}

const Scenario& Simulation::scenario() const { return source_->scenario; }

RunResult Simulation::run(std::optional<std::uint64_t> seed) const {
  const cost::Query query = cost::query_of(scenario());
  Run done = lockstep::run(scenario(), {.seed = seed, .costs = &query});
  Summary summary = summarise_with_cause(scenario(), done);
  // A probability or an experiment takes many runs, which a loop over seeds must not repeat.
  if (!seed)
    experiment::add_many_runs(summary, scenario(),
                              {.values = has_experiment(source_->json) ? source_->unchanged : Json(),
                               .changes = source_->changes,
                               .jobs = default_jobs()});
  if (lacks_expected_violation(summary, source_->changes))
    excuse_removed_violations(
        summary, scenario(), done,
        *read_scenario_json(source_->unchanged, source_->file, source_->base_directory, source_->lock_command).scenario,
        source_->changes);
  const std::string blocked = summary.verdict.passed() ? api::no_progress_text(scenario()) : "";
  std::map<std::string, double> metrics;
  for (const Metric& metric : summary.numbers) metrics.emplace(metric.name, metric.number());
  return {.passed = summary.verdict.passed() && blocked.empty(),
          .meets_expectations = summary.ok(),
          .report = blocked + full_report(api::plain_console(), summary, {.is_changed = !source_->changes.empty()}),
          .run = std::move(done),
          .not_exercised = api::not_exercised(summary.verdict),
          .caveats = api::caveats_in(summary.test_verdict()),
          .metrics = std::move(metrics),
          .verdict = summary.test_verdict().result};
}

}  // namespace lockstep
