// Simulation::explore.
#include <fmt/format.h>

#include "lab/api/callbacks.hpp"
#include "lab/api/source.hpp"
#include "lab/report/output.hpp"
#include "lab/report/progress.hpp"
#include "lab/report/text_page.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/search/explain/explain.hpp"
#include "lab/search/explore/budget.hpp"
#include "lab/search/explore/margins.hpp"
#include "lab/search/explore/report.hpp"

namespace lockstep {
namespace {

explore::Options search_options(const ExploreSettings& settings, const Scenario& scenario) {
  std::vector<std::string> problems;
  explore::Options options;
  if (!settings.faults.empty()) options.menu = explore::parse_menu(settings.faults, problems);
  for (const std::string& problem : explore::unknown_targets(options.menu, scenario)) problems.push_back(problem);
  for (std::string& problem : problems) problem.insert(0, "faults: ");
  options.timing = explore::parse_timing(settings.timing, settings.starts, settings.delays, problems);
  for (const std::string& problem : explore::choose_reference(settings.against, scenario, options))
    problems.push_back("against: " + problem);
  options.counts_own_only = settings.own_only;
  for (const std::string& problem : explore::choose_properties(settings.checks, scenario, options))
    problems.push_back("checks: " + problem);
  options.max_faults = settings.max_faults;
  if (settings.max_faults > explore::faults_max)
    problems.push_back(
        fmt::format("max_faults: expected at most {}, found {}", explore::faults_max, settings.max_faults));
  options.has_suite = settings.suite;
  options.random_runs = explore::usual_random_runs(scenario, options);
  options.jobs = api::threads_for(settings.jobs, problems);
  if (settings.budget && *settings.budget <= 0s) problems.emplace_back("budget: expected more than zero");
  if (problems.empty())
    if (const auto problem = prepare_output_folder("out", settings.out)) problems.push_back(*problem);
  api::reject(problems);
  return options;
}

void save_scenario(const Scenario& found, const std::string& path, const Scenario& source) {
  if (path.empty()) return;
  if (const auto problem = write_scenario(path, to_json(found), source.file)) throw InputError("out: " + *problem);
}

std::string report_text(const explore::Report& report, const ExploreResult& result) {
  const Console console = api::plain_console();
  std::string text = report.findings_text(console);
  if (!result.counterexamples.empty()) {
    text += '\n';
    TextPage page(console, page_width_of(console));
    page.heading("Explanation");
    for (std::size_t i = 0; i < result.counterexamples.size(); ++i)
      page.hanging(fmt::format("{}. ", i + 1), result.counterexamples[i].explanation);
    text += page.take();
  }
  return text + report.incidents_text();
}

}  // namespace

ExploreResult Simulation::explore(const ExploreSettings& settings) const {
  explore::Exploration search{.scenario = scenario(), .options = search_options(settings, scenario())};
  api::Callbacks callbacks(settings.progress, settings.is_cancelled);
  const auto is_cancelled = [&] { return callbacks.should_stop(); };
  explore::Budget budget(std::chrono::duration<double>(settings.budget.value_or(Duration::max())).count(),
                         explore::has_bounds(search.scenario, search.options));
  search.options.progress = [&](const explore::Result& so_far) {
    budget.note(so_far, search.options);
    if (settings.progress) callbacks.report({so_far.runs()});
  };
  search.options.should_stop = [&] { return is_cancelled() || budget.is_spent(); };
  search.options.finishes = false;
  search.result = explore::search(search.scenario, search.options);
  explore::look_beyond_bounds(search.result, search.scenario, search.options,
                              [&] { return is_cancelled() || budget.is_over(); });
  explore::finish(search.result, search.scenario, search.options);
  const explore::Result& found = search.result;
  if (found.menu.empty())
    throw InputError("faults: none of these fits the scenario: " + explore::menu_text(search.options.menu));

  explore::Report report{.search = search, .folder = settings.out};
  report.is_interrupted = callbacks.was_cancelled();
  const analysis::Verdict verdict = report.verdict();
  ExploreResult result{.complete = found.is_complete(settings.max_faults),
                       .not_exercised = api::not_exercised(verdict),
                       .reference = found.reference};
  for (const explore::Finding& finding : found.findings) {
    if (finding.only_blocks) continue;
    save_scenario(finding.scenario, report.file_of(finding), search.scenario);
    result.counterexamples.push_back(
        {.checks = check_names(finding.failure.checks),
         .cause = finding.failure.cause,
         .explanation = finding.is_violation
                            ? summary_of(explain(finding.scenario, finding.failure, {.should_stop = is_cancelled}))
                            : finding.failure.cause + ".",
         .scenario = finding.scenario,
         .file = report.file_of(finding),
         .is_shared = finding.is_shared()});
    if (!finding.breach) continue;
    result.counterexamples.back().obligation = name_of(finding.breach->obligation);
    result.counterexamples.back().broken = finding.breach->what;
  }
  for (std::size_t i = 0; i < found.incidents.size(); ++i) {
    save_scenario(found.incidents[i].scenario, report.file_of_incident(i), search.scenario);
    result.errors.push_back(found.incidents[i].what);
  }
  result.cancelled = callbacks.was_cancelled();
  result.verdict = result.cancelled ? std::max(verdict.result, TestResult::not_tested) : verdict.result;
  result.passed = result.verdict == TestResult::held;
  result.report = report_text(report, result);
  return result;
}

}  // namespace lockstep
