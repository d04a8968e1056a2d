// `lockstep explain`: the cause of a failure, its thresholds, and what would have prevented it.
#include "lab/search/explain/explain.hpp"
#include "lab/input/typed_values.hpp"
#include "lab/report/cause_lines.hpp"
#include "lab/report/grace.hpp"
#include "lab/report/output.hpp"
#include "lab/report/progress.hpp"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <filesystem>

#include "algorithms/registry.hpp"
#include "cli/common/failure_command.hpp"
#include "cli/common/timing_options.hpp"
#include "cli/explain_breach.hpp"
#include "lab/input/units.hpp"
#include "lab/report/summary.hpp"
#include "lab/report/table.hpp"
#include "lab/report/text_page.hpp"
#include "lab/scenario/batch.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/settings.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/program_name.hpp"
#include "lab/scenario/run_stop.hpp"
#include "sim/kernel/phrases.hpp"

namespace lockstep {
namespace {

struct ExplainArguments {
  TimingTexts timing;
  std::string folder;  ///< for the experiments' scenarios
  std::string budget = "2min";
  bool details = false;
  std::size_t jobs = default_jobs();
  std::function<bool()> is_budget_over;
};

/// The commands that repeat experiments. With a folder, each experiment is saved there.
class ExperimentCommands {
 public:
  ExperimentCommands(const ChosenFailure& chosen, std::string folder) : chosen_(chosen), folder_(std::move(folder)) {}

  /// Empty: it is longer than a line.
  std::string of(const Experiment& experiment) {
    if (folder_.empty()) {
      const std::string command = command_of(experiment, chosen_.run_command);
      return !chosen_.out.empty() || columns_of(command) + 4 <= page_width ? command : "";
    }
    Json values = chosen_.source;
    values["seed"] = chosen_.scenario.seed;
    for (const Change& change : experiment.changes) make_change(change, values, chosen_.scenario.lock_command);
    const std::string& file = chosen_.scenario.file;
    // As written by the program, it holds the Lua lock and the measurements that the file only names.
    if (const ReadResult read = read_scenario_json(values, file, directory_of(file)); read.scenario)
      values = to_json(*read.scenario);
    values.erase("expect");  // it is that of the unchanged scenario
    std::string path;
    do path = (std::filesystem::path(folder_) / fmt::format("experiment-{}.json", ++saved_)).string();
    while (is_protected(path, FileKind::scenario));
    if (!problem) problem = write_scenario(path, std::move(values), file);
    return program_name() + " run " + shell_word(path) + lock_command_flag(chosen_.scenario.lock_command);
  }

  std::optional<std::string> problem;

 private:
  const ChosenFailure& chosen_;
  std::string folder_;
  std::size_t saved_ = 0;
};

std::string explanation_page(const Console& console, const Explanation& explanation, const ChosenFailure& chosen,
                             const Summary& summary, ExperimentCommands& commands) {
  TextPage page(console, page_width_of(console));
  bool lacks_commands = false;
  const auto show = [&](const Experiment& experiment, std::string_view outcome) {
    const CheckSet violated =
        experiment.violated | (helps(experiment.effect) ? experiment.violated_in_search : CheckSet());
    const bool differs = violated.any() && violated != explanation.failure.checks;
    page.paragraph(
        fmt::format("{}: {}{}", experiment.what, outcome, differs ? " (" + check_titles(violated) + ')' : ""));
    const std::string command = commands.of(experiment);
    lacks_commands = lacks_commands || command.empty();
    if (!command.empty()) page.line("  " + styled(console, Style::faint, command));
  };
  const Mechanism mechanism = explanation.failure.mechanism;
  page.heading(mechanism == Mechanism::unknown ? "Cause" : fmt::format("Cause ({})", name_of(mechanism)));
  write_steps(page, explanation.failure.steps);
  page.paragraph(page.wording(explanation.verdict, explanation.brief_verdict));
  if (const std::optional<Failure>& worse = explanation.worse)
    page.paragraph(
        fmt::format("At another timing the data is corrupted ({}). To see how, use explore with --check data.",
                    check_titles(worse->checks)));
  const bool is_users_bug =
      !summary.broken.empty() && find_algorithm(chosen.scenario.algorithm.name)->terms_are_declared;
  if (!summary.broken.empty())
    page.paragraph(
        page.wording(summary.broken, summary.brief_broken) +
        (is_users_bug
             ? " Fix that first: what follows concerns only this violation, and no limit or setting removes the bug."
             : " A change of settings may only hide this bug."));
  for (const std::string& warning : summary.warnings) page.hanging("Warning: ", warning);
  page.raw("");
  // A page that is too long keeps only its first reason, and then loses its last sentences whole.
  page.part(Shown::always);
  for (const std::string& sentence : summary_sentences(explanation, is_users_bug)) page.hanging("- ", sentence);
  TextPage sentences = page.draft();
  std::vector<std::string> beginnings;
  for (const std::string& sentence : summary_sentences(explanation, is_users_bug, 1)) {
    if (!sentences.text().empty()) beginnings.push_back(sentences.text() + "  ...\n");
    sentences.hanging("- ", sentence);
  }
  page.shorter(sentences.text());
  for (; !beginnings.empty(); beginnings.pop_back()) page.shorter(beginnings.back());
  page.part(Shown::in_details);
  if (!explanation.without_fault.empty()) page.heading("Faults");
  for (const Experiment& experiment : explanation.without_fault) show(experiment, title_of(experiment.effect));
  for (const Threshold& threshold : explanation.thresholds) {
    page.heading("Threshold of " + threshold.subject);
    if (threshold.any_timing) {
      page.paragraph(worst_case_text(threshold) +
                     (threshold.any_timing->safe ? " " + threshold.any_timing->reason : ""));
      show(threshold.any_timing->failing, "fails at another timing");
    }
    page.paragraph(
        fmt::format("In this schedule, sampled {} to {}:", threshold.sampled_to < threshold.fails ? "down" : "up",
                    amount_text(threshold.quantity, threshold.sampled_to)));
    show(threshold.passing, title_of(threshold.passing.effect));
    show(threshold.failing, "fails");
    if (threshold.exception) show(*threshold.exception, "passes again, so the outcome is not monotonic");
  }
  if (!explanation.remedies.empty()) page.heading("Remedies");
  for (const Experiment& remedy : explanation.remedies) show(remedy, outcome_text(remedy));
  if (std::any_of(explanation.remedies.begin(), explanation.remedies.end(),
                  [](const Experiment& one) { return helps(one.effect) && one.violated_in_search.any(); }))
    page.paragraph("A remedy that helps is rated by the worst timing found, but its command runs this schedule.");
  if (lacks_commands) page.paragraph("Commands that are longer than a line are left out: add --save DIR.");
  page.part(Shown::always);
  page.heading("Scope");
  const bool has_faults = !chosen.scenario.faults.empty();
  page.paragraph(fmt::format(
      "{}{} with seed {}, one change at a time. {}", explanation.is_complete ? "" : "Interrupted after ",
      counted(explanation.runs, "run"), chosen.scenario.seed,
      explanation.timing.empty()
          ? "Only this scenario's timing was tested; another may fail."
          : fmt::format("The searches tried {}. {}Work of random length was set to its maximum, or its 99.9th "
                        "percentile. {} may defeat a remedy.",
                        explanation.timing,
                        has_faults ? "Each run changed the time, length or target of at most one fault. " : "",
                        has_faults ? "A longer, different or additional fault" : "A fault")));
  if (!explanation.obstacle.empty())
    page.paragraph(fmt::format("Thresholds hold for this schedule only, since {}.", explanation.obstacle));
  const Bounds& bounds = chosen.scenario.bounds;
  for (const auto& [check, bound] :
       {std::pair(Check::stuck_lock, bounds.stuck_lock), {Check::starvation, bounds.starvation}})
    if (explanation.failure.checks[static_cast<std::size_t>(check)])
      page.paragraph(fmt::format("A wait counts only above {} (/bounds/{}).", format_duration(bound), name_of(check)));
  if (console.is_brief) {
    page.part(Shown::if_room);
    page.paragraph("To get a command that runs each experiment, add --save DIR.");
  }
  page.part(Shown::if_room);
  page.paragraph(budget_text(explanation));
  page.paragraph("If you change another setting or a client's program, run explain again.");
  return page.take();
}

int explain_command(const ChosenFailure& chosen, const ExplainArguments& arguments, const CommandContext& context) {
  const TimingTexts& texts = arguments.timing;
  std::vector<std::string> problems;
  const explore::Timing timing = explore::parse_timing(texts.mode, texts.starts, texts.delays, problems);
  for (const std::string& problem : problems) refuse(context.console, "explain", "--" + problem);
  if (!problems.empty()) return bad_input;
  if (const auto problem = prepare_output_folder("--save", arguments.folder))
    return refuse(context.console, "explain", *problem);
  Summary summary;  // before the experiments, which may use up the budget
  if (!chosen.wants_json) {
    summary = summarise_with_warnings(chosen.scenario, chosen.run);
    add_broken_obligation(summary, chosen.scenario, chosen.run);
  }
  const auto should_stop = [is_interrupted = run_counter(context), &arguments] {
    return is_interrupted() || arguments.is_budget_over();
  };
  const Explanation explanation = explain(chosen.scenario, chosen.failure,
                                          {.source = chosen.source,
                                           .should_stop = should_stop,
                                           .timing = timing,
                                           .jobs = arguments.jobs,
                                           .checks = chosen.checks,
                                           .run = &chosen.run});
  if (!explanation.is_complete && !context.is_interrupted())
    context.console.err << "The time budget of " << arguments.budget
                        << " ended the experiments, so some are missing. --budget sets it.\n";
  Console console =
      brief_unless(arguments.details || !arguments.folder.empty() || !chosen.out.empty(), context.console);
  ExperimentCommands commands(chosen, arguments.folder);
  console.colour = console.colour && chosen.out.empty();
  const std::string text = chosen.wants_json ? compact_text(to_json(explanation, chosen.run_command)) + '\n'
                                             : explanation_page(console, explanation, chosen, summary, commands);
  if (chosen.out.empty())
    console.out << text;
  else if (const auto problem = write_output(chosen.out, FileKind::explanation, text))
    return refuse(console, "explain", *problem);
  if (commands.problem) return refuse(console, "explain", *commands.problem);
  return explanation.is_complete || !context.is_interrupted() ? as_expected : interrupted;
}

}  // namespace

Action add_explain(CLI::App& app, const CommandContext& context) {
  CLI::App* command = app.add_subcommand("explain", "Find the cause of a failure, its thresholds, and remedies");
  command->footer(
      "Examples:\n"
      "  lockstep explain redlock-pause-after-check\n"
      "  lockstep explain mine.json --seed 42 --check lost_update --json");
  const auto arguments = std::make_shared<ExplainArguments>();
  add_timing_options(*command, arguments->timing);
  command->add_flag("--details", arguments->details, "Also each experiment, with its command");
  command->add_option("--budget", arguments->budget, "Stop after this long, and report what was found (default: 2min)")
      ->type_name("TIME");
  command->add_option("--jobs", arguments->jobs, "Number of parallel runs (default: one per core)")
      ->type_name("N")
      ->check(CLI::Range(1, 1024).description(""));
  CLI::Option* save =
      command->add_option("--save", arguments->folder, "The details, with each experiment saved as a scenario there")
          ->type_name("DIR");
  Action action = on_chosen_failure(
      *command, context, FileKind::explanation, "Write the details to this file instead of printing them",
      [arguments, context](const ChosenFailure& chosen) { return explain_command(chosen, *arguments, context); },
      [context](const ChosenFailure& chosen) { return explain_breach(chosen, context.console); });
  save->excludes("--json");
  return [arguments, context, action = std::move(action)] {
    const Typed<Duration> budget = parse_typed_duration(arguments->budget);
    if (budget.value.value_or(0s) <= 0s)
      return refuse(context.console, "explain",
                    "--budget: " + (budget.value ? "expected more than zero" : budget.error));
    arguments->is_budget_over = [stopwatch = Stopwatch(), limit = budget.value.value_or(0s)] {
      return std::chrono::duration<double>(stopwatch.seconds()) >= limit;
    };
    Grace grace([&] { return context.is_interrupted() || arguments->is_budget_over(); });
    const RunStop long_runs([&grace] { return grace.is_over(); });
    return action();
  };
}

}  // namespace lockstep
