// `lockstep run`: scenarios in, verdicts out.
#include "lab/report/changed_run.hpp"
#include "lab/report/output.hpp"
#include "lab/report/test_cases.hpp"
#include "lab/scenario/cost/costs.hpp"
#include "sim/kernel/lock_error.hpp"
#include "lab/report/caveat_lines.hpp"
#include "lab/analysis/whole_run.hpp"
#include "lab/scenario/format/lessons.hpp"
#include "lab/scenario/program_name.hpp"
#include "lab/scenario/run.hpp"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <filesystem>
#include <map>
#include <ostream>

#include "cli/common/annotations.hpp"
#include "cli/common/commands.hpp"
#include "cli/common/export_run.hpp"
#include "cli/common/junit.hpp"
#include "cli/common/run_options.hpp"
#include "cli/common/scenario_files.hpp"
#include "lab/report/progress.hpp"
#include "lab/report/report.hpp"
#include "lab/input/problem.hpp"
#include "lab/scenario/batch.hpp"
#include "lab/scenario/variant.hpp"
#include "lab/teach/exercise/assessment.hpp"
#include "cli/run.hpp"

namespace lockstep {
namespace {

constexpr const char* run_examples =
    "Examples:\n"
    "  lockstep run                                 the whole catalogue, by topic\n"
    "  lockstep run mine.json                       its verdict, cause and timeline\n"
    "  lockstep run my-scenarios/ --json            one JSON object per scenario and line\n"
    "  lockstep run mine.json --seed 42 --until 5s  another seed, and only the first five seconds\n"
    "  lockstep run mine.json --trace mine.jsonl    every event of the run, for other tools\n"
    "  lockstep run --junit out.xml                 the expectations as test cases, for CI\n"
    "  lockstep run my-scenarios/ --strict          also fail on every caveat\n"
    "\n"
    "Exit status: 0 the expectations held, 1 one failed or --strict found a caveat, 2 they were not tested, or bad input.";

using Status = analysis::TestCase::Status;

struct RunCommandOptions {
  std::vector<std::string> paths;
  std::shared_ptr<RunOptionTexts> run;
  std::string trace;
  std::string jobs;
  std::string junit, annotations;
  bool json = false;
  bool quiet = false;
  bool timing = false;
  bool details = false;
  bool strict = false;
};

/// What a thread hands over: the summary, and the trace's export if one was asked for.
struct FinishedRun {
  Summary summary;
  std::string exported;
  std::optional<Judgement> by_exercise;  ///< what the report says instead of the summary's judgement
};

/// An error in a user's lock, with the scenario in which it happened.
struct StoppedScenario : RunError {
  StoppedScenario(const RunError& error, std::string of) : RunError(error), file(std::move(of)) {}
  std::string file;
};

/// Everything the threads read. They may outlive an interrupted command, so they own it together.
struct Work {
  std::vector<Scenario> scenarios;
  std::vector<Json> unchanged;  ///< the values of each file
  std::vector<Change> changes;
  RunOptions options;
  std::optional<ExportFormat> format;
  ExportRun export_run = nullptr;  ///< if there is a format
  std::size_t jobs_each = 1;  ///< threads for the many runs of a probability or an experiment
  ManyRunsJudge add_many_runs = nullptr;
  std::function<bool()> is_interrupted;
  bool finds_cause = false, is_json = false;
  analysis::TestRules rules;
  std::optional<Json> values;  ///< of the one scenario of a full report, with the changes of --with
  mutable std::atomic<std::size_t> simulated_s{0};  ///< of a long run
  mutable std::atomic<std::size_t> runs_done{0}, runs_planned{0};  ///< of an experiment

  bool has_experiment(std::size_t i) const {
    return unchanged[i].contains("experiment") && std::none_of(changes.begin(), changes.end(), [](const Change& one) {
      return one.pointer == variant_pointer || (one.pointer == "/experiment" && one.value.is_null());
    });
  }

  void apply_exercise(const Scenario& scenario, const Run& run, FinishedRun& finished) const {
    const bool is_changed = !options.changes.empty();
    if (!grading::states_rules(*values) && !(is_changed && grading::is_praise(finished.summary.judgement))) return;
    const std::optional<grading::Exercise> exercise = grading::read_exercise(scenario.file).exercise;
    if (is_changed)
      finished.by_exercise = grading::feedback(exercise, *values, scenario, run, finished.summary.judgement);
    else if (exercise)
      finished.summary.exercise = (scenario.exercise.empty() ? "" : scenario.exercise + " ") + rules_text(*exercise);
  }

  FinishedRun operator()(std::size_t i) const try {
    const Scenario& scenario = scenarios[i];
    const Stopwatch stopwatch;
    RunOptions measured = options;
    measured.progress = [this](TrueTime at) { simulated_s = static_cast<std::size_t>(at.since_zero() / 1s); };
    const Run run = format ? lockstep::run(scenario, measured) : analysis::run_whole(scenario, measured);
    FinishedRun finished{.summary = finds_cause ? summarise_with_cause(scenario, run) : summarise(scenario, run)};
    if (is_json && !run.violations.empty()) add_cause(finished.summary, scenario, run);
    if (values) apply_exercise(scenario, run, finished);
    if (format) finished.exported = export_run(scenario, run, *format, picture::Occasion::page);
    const auto progress = [this](std::uint64_t done, std::uint64_t planned) {
      runs_done = static_cast<std::size_t>(done);
      runs_planned = static_cast<std::size_t>(planned);
    };
    if (add_many_runs != nullptr)
      add_many_runs(finished.summary, scenario, {has_experiment(i) ? unchanged[i] : Json(), changes, options, jobs_each, is_interrupted, progress});
    if (lacks_expected_violation(finished.summary, changes))
      if (const ReadResult read = read_scenario_json(unchanged[i], scenario.file, directory_of(scenario.file), scenario.lock_command); read.scenario)
        excuse_removed_violations(finished.summary, scenario, run, *read.scenario, changes);
    finished.summary.rules = rules;
    finished.summary.wall_s = stopwatch.seconds();
    return finished;
  } catch (const RunError& error) {
    throw StoppedScenario(error, scenarios[i].file);
  }
};

/// The scenario that the closing hint speaks of: one that failed or has a caveat, or else one in which something broke.
class Hint {
 public:
  void consider(const Summary& summary, const analysis::TestVerdict& verdict) {
    const int interest = verdict.result != analysis::TestResult::held ? 3 + static_cast<int>(verdict.result) : verdict.has(Status::note) ? 3 : !summary.violations.empty() ? 2 : 1;
    if (interest <= interest_) return;
    interest_ = interest;
    file_ = shell_word(summary.file.starts_with('-') ? "./" + summary.file : summary.file);
  }
  std::string page(const std::string& flags) const { return fmt::format("Full report: {} run {}{}\n", program_name(), file_, flags); }
  std::string picture(const std::string& flags) const {
    return fmt::format("Timeline:    {} export {}{}\n", program_name(), file_, flags);
  }

 private:
  int interest_ = 0;
  std::string file_;
};

/// Prints results as they come, in one of the four ways.
class Printer {
 public:
  Printer(const RunCommandOptions& options, const Console& console, const std::vector<Scenario>& scenarios,
          bool full_page, const std::string& changes, std::string lock_flag)
      : options_(options),
        console_(console),
        full_page_(full_page),
        lock_flag_(std::move(lock_flag)),
        flags_(changes + lock_flag_),
        report_{.timing = options.timing, .is_changed = !changes.empty()} {
    if (options.json || options.quiet || full_page) return;
    std::vector<VerdictTable::Entry> entries;
    for (const Scenario& scenario : scenarios) entries.push_back({scenario.name, scenario.title});
    table_.emplace(console, entries, report_);
    console.out << table_->heading() << "\n";
  }

  void print(Summary summary, const std::optional<Judgement>& by_exercise) {
    const analysis::TestVerdict verdict = summary.test_verdict();
    results_.push_back(verdict.result);
    if (verdict.has(Status::note)) ++with_caveats_;
    if (by_exercise) summary.judgement = *by_exercise;
    for (const analysis::TestCase& one : verdict.cases) {
      if (one.status == Status::passed) continue;
      (one.status == Status::note ? caveats_ : failures_)
          .push_back(plain(summary.name + (one.status == Status::not_tested ? ": not tested: " : ": ") + one.line()) +
                     (one.command.empty() ? "" : "\n  " + plain(one.command)));
      can_declare_ |= !one.declarations.empty();
    }
    for (const analysis::Caveat& caveat : summary.caveats)
      if (caveat.is_intended && options_.details) caveats_.push_back(plain(summary.name + ": " + caveat.text + " (intended)"));
    hint_.consider(summary, verdict);
    if (options_.json) {
      console_.out << json_line(summary, report_) << "\n";
    } else if (table_) {
      console_.out << table_->row(summary) << "\n";
    } else if (full_page_ && !options_.quiet) {
      const std::string& path = options_.paths.front();
      report_.arguments = shell_word(path.starts_with('-') ? "./" + path : path) + flags_ +
                          (options_.run->seed.empty() ? "" : " --seed " + options_.run->seed);
      console_.out << full_report(brief_unless(options_.details, console_), summary, report_);
    }
    if (!options_.annotations.empty()) console_.out << github_annotations(summary, flags_);
    console_.out.flush();
    if (!options_.junit.empty()) summaries_.push_back(summary);
  }

  void finish(double wall_s, std::size_t jobs) {
    if (options_.json) return;
    if (table_ && !failures_.empty()) console_.out << "\n";
    if (table_ || options_.quiet)
      for (const std::string& sentence : failures_) console_.out << styled(console_, Style::bad, sentence) << "\n";
    if (!table_) return;
    if (!caveats_.empty()) console_.out << "\n";
    for (const std::string& line : caveats_) console_.out << line << "\n";
    console_.out << "\n" << closing_line(results_, "scenario") << "\n";
    if (with_caveats_ > 0)
      console_.out << fmt::format("{} {} caveats, on which --strict fails.\n", with_caveats_, with_caveats_ == 1 ? "has" : "have");
    if (can_declare_) console_.out << how_to_declare << "\n";
    if (options_.timing) console_.out << fmt::format("Took {:.3f} s of real time, {} at once.\n", wall_s, jobs);
    if (!results_.empty()) console_.out << hint_.page(lock_flag_) << hint_.picture(flags_);
  }

  analysis::TestResult worst() const { return *std::max_element(results_.begin(), results_.end()); }
  std::size_t printed() const { return results_.size(); }
  const std::vector<Summary>& summaries() const { return summaries_; }
  /// What a command needs to repeat these runs: --with and --lock-command.
  const std::string& flags() const { return flags_; }

 private:
  const RunCommandOptions& options_;
  const Console& console_;
  bool full_page_;
  std::string lock_flag_, flags_;
  ReportOptions report_;
  std::optional<VerdictTable> table_;
  std::vector<std::string> failures_, caveats_;
  Hint hint_;
  std::vector<analysis::TestResult> results_;
  bool can_declare_ = false;
  std::size_t with_caveats_ = 0;
  std::vector<Summary> summaries_;  // for --junit
};

ExportFormat format_of_trace(const RunCommandOptions& options) { return format_for_file(options.trace).value_or(ExportFormat::jsonl); }

std::optional<std::string> problem_with_outputs(const RunCommandOptions& options) {
  if (!options.annotations.empty() && options.annotations != "github")
    return "--annotations: expected \"github\", found " + quote(options.annotations);
  return check_outputs({{"--junit", options.junit, FileKind::junit}, {"--trace", options.trace, kind_of(format_of_trace(options))}});
}

/// Annotates the errors and writes the JUnit file, if they are asked for. False: it could not, and has said so.
bool report_to_ci(const RunCommandOptions& options, const Console& console, const std::vector<Summary>& summaries,
                  const std::string& changes, const std::vector<FileError>& errors = {},
                  const std::vector<std::string>& unfinished = {}) {
  if (!options.annotations.empty())
    for (const FileError& error : errors) console.out << github_annotation(error);
  if (options.junit.empty()) return true;
  const auto failed = write_output(options.junit, FileKind::junit, junit_xml(summaries, changes, options.timing, errors, unfinished));
  if (failed) refuse(console, "run", *failed);
  return !failed;
}

int run_command(const RunCommandOptions& options, const CommandContext& context, ManyRunsJudge judge) {
  const Console& console = context.console;
  const ParsedRunOptions parsed = parse(*options.run);
  if (!parsed.error.empty()) return refuse(console, "run", parsed.error);

  std::size_t jobs = default_jobs();
  if (!options.jobs.empty()) {
    constexpr std::uint64_t jobs_max = 1024;
    const std::optional<std::uint64_t> number = parse_whole_number(options.jobs);
    if (!number || *number < 1 || *number > jobs_max)
      return refuse(console, "run", fmt::format("--jobs: expected a whole number from 1 to {}, found {}", jobs_max,
                                         quote(options.jobs)));
    jobs = static_cast<std::size_t>(*number);
  }

  FoundFiles found = find_scenarios(options.paths, context.program_folder);
  std::map<std::size_t, std::string> topics;  // by their first rows
  if (options.paths.empty() && !options.json && !options.quiet) {
    found.files.clear();
    for (const Topic& topic : topics_of(catalogue_folder(context.program_folder))) {
      topics[found.files.size()] = topic.title;
      found.files.insert(found.files.end(), topic.files.begin(), topic.files.end());
    }
  }
  for (const std::string& warning : found.warnings) console.err << "lockstep run: warning: " << warning << "\n";
  for (const std::string& problem : found.problems) console.err << "lockstep run: " << problem << "\n";
  std::vector<FileError> errors;
  for (const std::string& problem : found.problems) errors.push_back({"", problem});
  const auto work = std::make_shared<Work>();
  std::optional<std::vector<Scenario>> scenarios = read_scenarios(found.files, console, context.lock_command(), parsed.changes, &errors, &work->unchanged);
  if (const auto problem = problem_with_outputs(options)) return refuse(console, "run", *problem);
  if (!errors.empty()) {
    report_to_ci(options, console, {}, "", errors, found.files);
    return bad_input;
  }

  work->changes = parsed.changes;
  for (std::size_t i = 0; i < scenarios->size(); ++i)
    if (judge == nullptr && (!(*scenarios)[i].expect.probabilities.empty() || work->has_experiment(i))) return needs_sweeps;

  work->add_many_runs = judge;
  work->options = parsed.options;
  work->options.records_details = !options.trace.empty();
  work->jobs_each = scenarios->size() == 1 ? jobs : 1;
  work->is_interrupted = context.is_interrupted;
  work->export_run = context.export_run;
  if (!options.trace.empty()) {
    if (context.export_run == nullptr) return refuse(console, "run", "--trace: this program was built without exports");
    if (scenarios->size() != 1)
      return refuse(console, "run", fmt::format("--trace takes one scenario, found {}; name the file whose trace you want",
                                         scenarios->size()));
    work->format = format_of_trace(options);
    if (work->format && needs_fonts(*work->format))
      return refuse(console, "run", "--trace writes no PNG or PDF; use: lockstep export " + options.paths.front() + " --out " + options.trace);
  }
  std::error_code error;
  const bool full_page = options.paths.size() == 1 && scenarios->size() == 1 &&
                         !std::filesystem::is_directory(options.paths.front(), error);

  work->rules = {.is_strict = options.strict, .is_in_suite = !full_page || !options.junit.empty() || !options.annotations.empty()};
  work->is_json = options.json;
  work->finds_cause = full_page && !options.json && !options.quiet;
  if (work->finds_cause && std::filesystem::is_regular_file(found.files.front(), error))  // a pipe is read only once
    work->values = read_changed_values(found.files.front(), parsed.changes, context.lock_command(), console);
  Printer printer(options, console, *scenarios, full_page, parsed.options.changes, lock_command_flag(context.lock_command()));
  work->scenarios = std::move(*scenarios);
  const std::size_t count = work->scenarios.size();
  const auto length_s = static_cast<std::size_t>(work->scenarios.front().duration / 1s);
  Progress progress(console.err, console.err_is_terminal && !options.quiet, count == 1 ? length_s : count,
                    count == 1 ? "simulated seconds" : "scenarios");
  Progress of_experiment(console.err, console.err_is_terminal && !options.quiet, 1, "runs of the experiment");
  const auto show_progress = [&](std::size_t done) {
    if (count == 1 && work->runs_planned > 0)
      of_experiment.show(work->runs_done, work->runs_planned, "");
    else if (count > 1 || work->simulated_s > 0) progress.show(count == 1 ? work->simulated_s.load() : done);
  };
  const Stopwatch stopwatch;
  std::string exported;
  BatchEnd end{};
  try {
    end = run_batch<FinishedRun>(
        count, jobs, [work](std::size_t i) { return (*work)(i); },
        [&](std::size_t i, FinishedRun&& finished) {
          progress.clear();
          of_experiment.clear();
          if (const auto topic = topics.find(i); topic != topics.end())
            console.out << "\n" << styled(console, Style::strong, plain(topic->second)) << "\n";
          printer.print(std::move(finished.summary), finished.by_exercise);
          exported = std::move(finished.exported);
        },
        {.progress = show_progress, .is_interrupted = context.is_interrupted});
  } catch (const StoppedScenario& stopped) {
    report_to_ci(options, console, printer.summaries(), printer.flags(), {{stopped.file, stopped.what()}},
                 {found.files.begin() + static_cast<std::ptrdiff_t>(printer.printed()), found.files.end()});
    throw;
  }
  progress.clear();

  if (end == BatchEnd::interrupted) {
    console.out.flush();
    console.err << fmt::format("interrupted: {} of {} scenarios had finished\n", printer.printed(), count);
    // An earlier report must not stay in its place.
    std::vector<std::string> finished;
    for (const Summary& one : printer.summaries()) finished.push_back(one.file);
    std::vector<FileError> rest;
    for (const Scenario& one : work->scenarios)
      if (std::ranges::find(finished, one.file) == finished.end()) rest.push_back({one.file, "interrupted before it had finished"});
    report_to_ci(options, console, printer.summaries(), printer.flags(), rest);
    return interrupted;
  }
  printer.finish(stopwatch.seconds(), std::min(jobs, count));
  const std::optional<std::string> unsaved = work->format ? write_output(options.trace, kind_of(*work->format), exported) : std::nullopt;
  if (unsaved) refuse(console, "run", *unsaved);
  if (!report_to_ci(options, console, printer.summaries(), printer.flags()) || unsaved) return bad_input;
  // A scenario that is left out for its name is a caveat of the folder.
  return options.strict && !found.warnings.empty() ? expectation_failed : status_of(printer.worst());
}

}  // namespace

Action add_run_with(CLI::App& app, const CommandContext& context, ManyRunsJudge judge) {
  CLI::App* command =
      app.add_subcommand("run", "Run scenarios and report violations; without a file, the whole catalogue");
  command->footer(run_examples);
  auto options = std::make_shared<RunCommandOptions>();
  command->add_option("FILE|DIR", options->paths, "Scenario files, folders of them, or names from the catalogue")
      ->type_name("");
  options->run = add_run_options(*command);
  command
      ->add_option("--trace", options->trace,
                   "Also write the trace there: .jsonl, .txt, .json (perfetto), .mmd, .dot, .svg, .html or .csv")
      ->type_name("OUT");
  command->add_option("--jobs", options->jobs, "How many scenarios at once (default: one per core)")->type_name("N");
  command->add_option("--junit", options->junit, "Also write the expectations as test cases there, in JUnit's XML")
      ->type_name("OUT.xml");
  CLI::Option* annotations =
      command->add_option("--annotations", options->annotations, "Print failures and caveats as GitHub Actions annotations")
          ->type_name("github");
  CLI::Option* json =
      command->add_flag("--json", options->json, "One JSON object per scenario and line")->excludes(annotations);
  command->add_flag("--strict", options->strict, "Also fail on a caveat, such as a fault that changed nothing");
  command->add_flag("--quiet", options->quiet, "Print only failures")->excludes(json);
  command->add_flag("--details", options->details, "Also every violation, the numbers, the settings and the lesson");
  command->add_flag("--timing", options->timing, "Also print the elapsed real time");
  return [options, context, judge] { return run_command(*options, context, judge); };
}

}  // namespace lockstep
