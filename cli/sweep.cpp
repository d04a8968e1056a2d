// `lockstep sweep`: a scenario run many times, at every combination of some parameters.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <ostream>

#include "cli/common/commands.hpp"
#include "cli/common/shard_option.hpp"
#include "cli/common/sweep_results.hpp"
#include "cli/common/run_options.hpp"
#include "cli/common/scenario_files.hpp"
#include "lab/report/chart_scale.hpp"
#include "lab/report/output.hpp"
#include "lab/report/progress.hpp"
#include "lab/report/table.hpp"
#include "lab/input/problem.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "lab/scenario/program_name.hpp"
#include "lab/scenario/variant.hpp"
#include "lab/scenario/batch.hpp"
#include "lab/sweep/experiment/whole_file.hpp"
#include "lab/sweep/ranks/ranks.hpp"
#include "lab/sweep/report/journal.hpp"
#include "lab/sweep/report/program_version.hpp"
#include "lab/sweep/report/rows_csv.hpp"
#include "lab/sweep/report/stored_sweep.hpp"
#include "lab/sweep/report/table.hpp"
#include "lab/sweep/engine/crew.hpp"
#include "lab/sweep/engine/experiment.hpp"

namespace lockstep {
namespace {

constexpr const char* sweep_examples =
    "Examples:\n"
    "  lockstep sweep locks-compared --out chart.svg                an experiment: the file names variants and parameters\n"
    "  lockstep sweep experiments/ --strict --junit out.xml         all experiments of a folder, for CI\n"
    "  lockstep sweep gc-pauses                                     how often does it fail?\n"
    "  lockstep sweep gc-pauses --vary /algorithm/ttl=5s..30s/5s    at six TTLs\n"
    "  lockstep sweep gc-pauses --vary /algorithm/name=redlock,set-token --vary /faults/0/rate=1/min..16/min*4\n"
    "  lockstep sweep gc-pauses --with '/faults/0/for={\"median\":\"50ms\",\"p99.9\":\"5s\"}'\n"
    "  lockstep sweep gc-pauses --estimate \"acquire_latency.p99 > 5s\"  how often is latency that high?\n"
    "  lockstep sweep gc-pauses --decide \"mutual_exclusion < 1% @ 95%\"\n"
    "  lockstep sweep scenario.json --runs 1000000 --journal j.jsonl --out report.html\n\n"
    "Exit status: 0 the file's expectations and the claim of --decide held, 1 one failed or --strict found a caveat,\n"
    "2 they were not tested, or bad input, 130 interrupted.";

struct SweepOptions {
  std::vector<std::string> paths;
  std::shared_ptr<RunOptionTexts> run;
  std::shared_ptr<SweepOutput> output;
  std::vector<std::string> vary, estimate;
  std::string runs, jobs, check, confidence, width, hits, decide, budget, journal, shard;
};

/// Reads option texts one by one; keeps the first thing that is wrong.
class OptionReader {
 public:
  const std::string& error() const { return error_; }
  bool good() const { return error_.empty(); }
  void fail(std::string sentence) {
    if (error_.empty()) error_ = std::move(sentence);
  }
  std::optional<std::uint64_t> whole(const char* option, const std::string& text, std::uint64_t most) {
    if (text.empty()) return std::nullopt;
    const std::optional<std::uint64_t> number = parse_whole_number(text);
    if (number && *number >= 1 && *number <= most) return number;
    fail(fmt::format("{}: expected a whole number from 1 to {}, found {}", option, most, quote(text)));
    return std::nullopt;
  }

 private:
  std::string error_;
};

void read_rules(const SweepOptions& options, SweepPlan& plan, OptionReader& reader) {
  if (!options.check.empty()) {
    const std::optional<std::size_t> hit = hit_named(options.check);
    if (hit) {
      plan.hit = *hit;
    } else {
      const std::optional<std::string> meant = suggest(options.check, check_names());
      reader.fail(fmt::format("--check: expected the name of a check or \"any\", found {}{}", quote(options.check),
                              meant ? "; did you mean \"" + *meant + "\"?" : ""));
    }
  }
  if (!options.confidence.empty()) {
    const std::optional<double> share = parse_share(options.confidence);
    if (share && *share >= 0.5 && *share < 1) {
      plan.confidence = *share;
    } else {
      reader.fail("--confidence: expected a level from 50% to below 100%, found " + quote(options.confidence));
    }
  }
  if (!options.width.empty()) {
    plan.rules.width = parse_share(options.width);
    plan.rules.width_is_relative = options.width.back() == '%';
    if (!plan.rules.width || *plan.rules.width <= 0)
      reader.fail("--until-width: expected a width such as 0.01, or 20% of the estimate, found " +
                  quote(options.width));
  }
  plan.rules.hits = reader.whole("--until-hits", options.hits, 1'000'000'000);
  if (!options.decide.empty()) {
    const std::optional<NamedClaim> claim = parse_named_claim(options.decide);
    const std::optional<std::size_t> hit = claim ? hit_named(claim->name) : std::nullopt;
    if (claim && !hit) {
      const std::optional<std::string> meant = suggest(claim->name, check_names());
      reader.fail(fmt::format("--decide: {} is not a check; {}", quote(claim->name),
                              meant ? "did you mean \"" + *meant + "\"?" : "\"p\" stands for any of them"));
    } else if (!hit) {
      reader.fail("--decide: expected a claim such as \"p < 1e-4 @ 95%\" or \"mutual_exclusion < 0.01\", found " +
                  quote(options.decide));
    } else if (claim->name != "p" && !options.check.empty() && *hit != plan.hit) {
      reader.fail("--decide and --check name different checks");
    } else {
      if (claim->name != "p") plan.hit = *hit;
      plan.rules.claim = claim->claim;
    }
  }
  constexpr std::uint64_t runs_max = 1'000'000'000;
  constexpr std::uint64_t runs_with_rules = 1'000'000;
  plan.runs = reader.whole("--runs", options.runs, runs_max).value_or(plan.rules.any() ? runs_with_rules : 1000);
}

/// Everything that the options say, checked.
struct SweepRequest {
  SweepPlan plan;
  std::size_t jobs = 1;
  Shard shard;
  std::optional<Duration> budget;
};

std::optional<SweepRequest> read_request(const SweepOptions& options, const CommandContext& context, std::size_t jobs) {
  const auto refuse = [&](const std::string& sentence) {
    context.console.err << "lockstep sweep: " << sentence << "\n";
    return std::nullopt;
  };
  SweepRequest request;
  SweepPlan& plan = request.plan;
  const ParsedRunOptions parsed = parse(*options.run);
  if (!parsed.error.empty()) return refuse(parsed.error);
  plan.until = parsed.options.until;
  plan.lock_command = context.lock_command();
  plan.changes = parsed.changes;
  if (parsed.options.seed) plan.changes.push_back({"/seed", *parsed.options.seed});

  OptionReader reader;
  read_rules(options, plan, reader);
  request.jobs = static_cast<std::size_t>(reader.whole("--jobs", options.jobs, 1024).value_or(jobs));
  for (const std::string& text : options.vary) {
    ParsedVariation variation = parse_variation(text);
    if (!variation.variation) {
      reader.fail("--vary: " + variation.error);
    } else {
      plan.vary.push_back(std::move(*variation.variation));
    }
  }
  plan.questions = options.estimate;
  if (!options.budget.empty()) {
    const ParsedDuration budget = parse_duration(options.budget);
    if (!budget.value || *budget.value <= Duration(0))
      reader.fail("--budget: expected " + std::string(a_duration) + " greater than zero, found " +
                  quote(options.budget));
    request.budget = budget.value;
  }
  if (!options.shard.empty()) {
    const std::optional<Shard> shard = parse_shard(options.shard);
    if (!shard) reader.fail("--shard: expected k/n with k from 1 to n, such as 1/4, found " + quote(options.shard));
    request.shard = shard.value_or(Shard{});
    if (options.journal.empty()) reader.fail("--shard needs --journal: `lockstep merge` combines the shards' journals");
    if (!options.output->files.empty() || options.output->json || !options.output->junit.empty())
      reader.fail("--shard has no report of its own: give --junit, --out and --json to `lockstep merge`");
  }
  if (!reader.good()) return refuse(reader.error());
  return request;
}

/// The request's plan for one file, with its points. `journal` may have the scenario as an earlier release wrote it.
PlannedExperiment plan_file(const std::string& file, ReadValues values, SweepPlan plan, bool has_runs,
                            const JournalContent& journal) {
  // A journal may be passed on. But one that has the answer already identifies its runs by it.
  if (values.json && values.json->is_object() && !(journal.plan && journal.plan->contains(Json::json_pointer("/scenario/answer"))))
    values.json->erase("answer");
  if (values.json && has_experiment(*values.json)) {
    PlannedExperiment planned = plan_experiment(std::move(*values.json), file, plan);
    if (has_runs) planned.plan.runs = plan.runs;
    return planned;
  }
  plan.file = file;
  plan.base_directory = directory_of(file);
  if (values.json)
    for (Problem& problem : apply_changes(plan.changes, *values.json, plan.lock_command).problems)
      values.problems.push_back(std::move(problem));
  if (!values.problems.empty()) return {plan, {}, {format_problems(file, values.problems)}};
  plan.scenario = std::move(*values.json);
  adopt_stored_scenario(journal, plan);
  SweepPoints made = points_of(plan);
  return {std::move(plan), std::move(made.points), std::move(made.problems)};
}

/// The first run of some of the batches that are about to be reused, done again: another program, even one of the
/// same version, may do something else.
std::string changed_since(const SweepPlan& plan, const std::vector<SweepPoint>& points, const Schedule& schedule) {
  constexpr std::size_t tried = 4;
  const auto& reused = schedule.reused();
  for (std::size_t i = 0; i < std::min(tried, reused.size()); ++i) {
    const auto& [point, batch] = reused[i * reused.size() / std::min(tried, reused.size())];
    if (do_runs(plan, points[point], {batch.runs.first, 1}).first_digest != batch.first_digest)
      return fmt::format("run {} of {} does not match the journal, which was written by a different build",
                         batch.runs.first, points[point].label);
  }
  return {};
}

std::optional<std::string> read_stored(const std::string& path, JournalContent& journal) {
  ReadJournal read = read_journal(path);
  if (!read.content) return read.error;
  journal = std::move(*read.content);
  return std::nullopt;
}

/// Runs one plan, and hands its report to `conclude`. A shard has no report.
int run_plan(const PlannedExperiment& planned, const SweepRequest& request, const SweepOptions& options,
             const CommandContext& context, JournalContent& journal, Ranks* ranks,
             const std::function<void(SweepReport&)>& conclude) {
  const Console& console = context.console;
  const auto refuse = [&](const std::string& sentence) { return lockstep::refuse(console, "sweep", sentence); };
  const SweepPlan& plan = planned.plan;
  const std::vector<SweepPoint>& points = planned.points;

  // Another version's journal is only read. Our own is read again once it is locked.
  const bool only_reports = is_of_another_version(journal);
  JournalWriter writer;
  if (!options.journal.empty() && !only_reports) {
    std::optional<std::string> wrong = writer.open(options.journal);
    if (!wrong) wrong = read_stored(options.journal, journal);
    if (wrong) return refuse(*wrong);
  }
  const auto refuse_journal = [&](const std::string& reason) {
    return refuse(fmt::format("the journal {} {}. Name another --journal; `lockstep merge --partial` reports this one",
                              quote_path(options.journal), reason));
  };
  if (journal.lines > 0) {
    const JournalHead head = head_of(plan, only_reports ? journal.head.version : program_version());
    if (const std::string reasons = foreign_because(journal.head, head); !reasons.empty())
      return refuse_journal("belongs to another sweep: " + reasons);
  }

  const StoredPoints stored = only_reports ? stored_points(journal, plan) : StoredPoints{};
  Schedule schedule(plan, stored_batches(journal, only_reports ? stored.points : points), request.shard);
  if (only_reports) {
    if (schedule.next(1) || journal.head.unrecorded[plan.hit] || !stored.settings_are_known)
      return refuse_journal(fmt::format("lacks runs that this sweep needs, and runs of version {} cannot be added to "
                                        "those of {}", quote(program_version()), quote(journal.head.version)));
  } else if (const std::string changed = changed_since(plan, points, schedule); !changed.empty()) {
    return refuse("the journal " + quote_path(options.journal) + " cannot be used: " + changed);
  }
  if (writer.is_open()) {
    if (!journal.note.empty()) console.err << "lockstep sweep: " << journal.note << "\n";
    std::optional<std::string> wrong = writer.cut_to(journal.sound_bytes);
    if (!wrong && journal.lines == 0) wrong = writer.write_head(head_of(plan, program_version()));
    const Json as_asked = json_of(plan);
    std::vector<std::string> keys;
    for (const SweepPoint& point : points) keys.push_back(point.key);
    if (!wrong && (!journal.plan || *journal.plan != as_asked || journal.point_keys != keys))
      wrong = writer.write_plan(as_asked, keys);
    if (wrong) return refuse(*wrong);
  }

  Progress progress(console.err, console.err_is_terminal && !options.output->quiet,
                    static_cast<std::size_t>(schedule.runs_planned()), "runs");
  progress.begin_at(static_cast<std::size_t>(schedule.runs_done()));
  // Each file of rows repeats the runs afterwards, and gets its share.
  const int passes = 1 + (options.output->runs_csv.empty() ? 0 : 1) + (options.output->acquires_csv.empty() ? 0 : 1);
  const double budget_s = static_cast<double>(request.budget.value_or(0s).count()) / 1e9 / passes;
  if (request.budget) progress.end_after(budget_s);
  const Stopwatch stopwatch;
  const auto is_out_of_budget = [&] { return request.budget && stopwatch.seconds() >= budget_s; };
  bool was_interrupted = false;
  CrewWatcher watcher;
  watcher.keep = [&](const SweepTask& task, const Batch& batch) -> std::optional<std::string> {
    if (!writer.is_open()) return std::nullopt;
    return writer.write_batch(points[task.point].key, batch);
  };
  watcher.progress = [&](const Schedule& now) {
    const std::string more =
        now.points() > 1 ? fmt::format(", {} of {} points", now.points_finished(), now.points()) : std::string();
    progress.show(static_cast<std::size_t>(now.runs_done()), static_cast<std::size_t>(now.runs_planned()), more);
  };
  watcher.should_stop = [&] {
    was_interrupted = was_interrupted || context.is_interrupted();
    return was_interrupted || is_out_of_budget();
  };
  if (ranks) ranks->share(plan, points);
  // First, since a budget leaves no time afterwards.
  std::vector<JudgedExpectation> own_run;
  if (request.shard.n == 1)
    own_run = experiment::judge_own_run(plan, !only_reports, request.jobs,
                                        [&] { return context.is_interrupted() || is_out_of_budget(); });
  const CrewEnd end = watcher.should_stop() ? CrewEnd{.stopped = !schedule.is_done()}
                                            : work_off(plan, points, schedule, request.jobs, watcher, ranks);
  progress.clear();
  if (!end.error.empty()) return refuse(end.error);

  if (request.shard.n > 1) {
    if (!end.stopped && !options.output->quiet)
      console.out << fmt::format(
          "Shard {}/{} is done: {} runs are in {}. When all shards are done: {} merge JOURNAL...\n", request.shard.k,
          request.shard.n, schedule.runs_done(), plain(options.journal), program_name());
    if (end.stopped)
      console.err << fmt::format("{}: {} runs are in {}; run the same command to resume\n",
                                 was_interrupted ? "interrupted" : "the time budget ran out", schedule.runs_done(),
                                 plain(options.journal));
    return was_interrupted && end.stopped ? interrupted : as_expected;
  }

  SweepReport report =
      only_reports ? stored_report(journal, plan, stored, schedule) : report_of(plan, points, schedule, LOCKSTEP_VERSION);
  report.own_run = std::move(own_run);
  if (end.stopped)
    report.incomplete =
        fmt::format("Incomplete: {} after {} of {} runs.", was_interrupted ? "interrupted" : "the time budget ran out",
                    schedule.runs_done(), schedule.runs_planned());
  conclude(report);
  if (end.stopped && was_interrupted) {
    console.err << "interrupted: the report covers the finished runs"
                << (writer.is_open() ? "; run the same command to resume\n" : "\n");
    return interrupted;
  }
  return as_expected;
}

/// What is wrong with the files that the options name.
std::optional<std::string> wrong_with_files(const SweepOptions& options, bool is_folder) {
  if (is_folder && (!options.journal.empty() || !options.output->files.empty()))
    return "--out and --journal are for one experiment: name its file, or use --json or --junit";
  if (is_folder && !(options.output->runs_csv.empty() && options.output->acquires_csv.empty()))
    return "--runs-csv and --acquires-csv are for one experiment: name its file";
  return std::nullopt;
}

/// A stopping rule may end the sweep with fewer rows.
std::optional<std::string> too_many_rows(const SweepOutput& output, const PlannedExperiment& planned) {
  if (output.runs_csv.empty() || planned.plan.rules.any() || planned.plan.runs * planned.points.size() <= csv_rows_max) return std::nullopt;
  return fmt::format("--runs-csv: expected at most {} rows; use fewer runs", grouped(csv_rows_max));
}

int sweep_command(const SweepOptions& options, const CommandContext& context) {
  Console console = context.console;
  const auto refuse = [&](const std::string& sentence) { return lockstep::refuse(console, "sweep", sentence); };
  // Under mpirun every rank comes here. The first one does what a single process would do, and the others help it.
  const std::unique_ptr<Ranks> ranks = Ranks::join();
  const std::size_t jobs = ranks ? 1 : default_jobs();
  if (ranks) console.colour = false;  // mpirun shows every rank a terminal, whatever is behind it
  if (ranks && !ranks->is_first()) {
    const std::optional<std::uint64_t> asked = parse_whole_number(options.jobs);
    return ranks->help(static_cast<std::size_t>(std::clamp<std::uint64_t>(asked.value_or(jobs), 1, 1024)), context.lock_command()) ? as_expected
                                                                                                           : bad_input;
  }
  const std::optional<SweepRequest> request = read_request(options, context, jobs);
  if (!request) return bad_input;
  const FoundFiles found = find_scenarios(options.paths, context.program_folder);
  for (const std::string& warning : found.warnings) console.err << "lockstep: warning: " << warning << "\n";
  for (const std::string& problem : found.problems) console.err << "lockstep: " << problem << "\n";
  if (!found.problems.empty()) return bad_input;
  std::error_code error;
  const bool is_folder = options.paths.size() > 1 || std::filesystem::is_directory(options.paths.front(), error);
  JournalContent journal;
  std::optional<std::string> wrong = wrong_with_files(options, is_folder);
  if (!wrong && !options.journal.empty()) wrong = read_stored(options.journal, journal);
  if (wrong) return refuse(*wrong);

  const SweepOutput& output = *options.output;
  SweepResults results(output, is_folder);
  std::vector<PlannedExperiment> plans;
  bool is_valid = true;
  for (const std::string& file : found.files) {
    ReadValues values = read_values_of_file(file, context.lock_command());
    // An invalid scenario may be an experiment with a misspelt key.
    if (is_folder && values.json && !has_experiment(*values.json) && read_scenario_file(file, context.lock_command()).scenario) continue;
    plans.push_back(plan_file(file, std::move(values), request->plan, !options.runs.empty(), journal));
    std::string problems;
    for (const std::string& problem : plans.back().problems) problems += (problem.starts_with("--") ? "lockstep sweep: " : "") + problem;
    if (problems.empty()) continue;
    console.err << problems;
    results.add_error(file, problems);
    is_valid = false;
  }
  if (const auto problem = wrong_with(output, options.journal)) return refuse(*problem);
  if (!is_valid) return results.finish(console);
  if (plans.empty()) return refuse("none of these files has an \"experiment\"; a plain sweep takes one scenario file");
  if (const auto problem = too_many_rows(output, plans.front())) return refuse(*problem);

  bool has_lost_file = false;
  const auto conclude = [&](SweepReport& report) {
    results.add(report);
    if (is_folder && !output.json && !output.details) return;
    if (const std::optional<std::string> failed = publish(output, report, console, context.is_interrupted)) has_lost_file = refuse(*failed) == bad_input;
    if (is_folder && !output.json && !output.quiet) console.out << "\n";
  };
  for (const PlannedExperiment& planned : plans) {
    try {
      const int status = run_plan(planned, *request, options, context, journal, ranks.get(), conclude);
      if (status == interrupted && request->shard.n == 1) {
        results.note_interruption();
        results.finish(console);  // an earlier JUnit file must not stay in its place
      }
      if (status != as_expected) return status;
    } catch (const RunError& stopped) {
      results.add_error(planned.plan.file, stopped.what());
      refuse(stopped.what());
      if (ranks) break;  // they are still at work
    }
  }
  console.out << (is_folder && !output.quiet && !output.json ? results.table(console, found.files.size() - plans.size())
                                                             : results.closing());
  const ExitStatus status = results.finish(console);
  return !has_lost_file ? status : context.is_interrupted() ? interrupted : bad_input;
}

}  // namespace

Action add_sweep(CLI::App& app, const CommandContext& context) {
  CLI::App* command =
      app.add_subcommand("sweep", "Run an experiment, or estimate violation rates over many seeds and settings");
  command->footer(sweep_examples);
  auto options = std::make_shared<SweepOptions>();
  command->add_option("FILE", options->paths, "A scenario or experiment, by file or name, or a folder of experiments")
      ->required()
      ->type_name("");
  command
      ->add_option(
          "--vary", options->vary,
          "A JSON pointer and its values: a list v1,v2, a range a..b/step or a..b*factor; may be repeated")
      ->type_name("/POINTER=VALUES")
      ->allow_extra_args(false);
  command->add_option("--runs", options->runs, "Maximum runs per point (default: the experiment's, or 1000; with a stopping rule, a million)")
      ->type_name("N");
  options->run = add_run_options(*command);
  command->add_option("--check", options->check, "The check used by stopping rules and charts (default: any)")
      ->type_name("NAME");
  command->add_option("--until-width", options->width, "Stop a point when its interval is this narrow: 0.01, or 20%")
      ->type_name("W");
  command->add_option("--until-hits", options->hits, "Stop a point after this many runs with a violation")->type_name("K");
  command->add_option("--decide", options->decide, "Stop a point when this is decided: \"p < 1e-4 @ 95%\"")
      ->type_name("CLAIM");
  command
      ->add_option("--estimate", options->estimate,
                   "A metric, or a bound on it: refusals, \"acquire_latency.p99 > 50ms\"; may be repeated")
      ->type_name("NUMBER")
      ->allow_extra_args(false);
  command->add_option("--confidence", options->confidence, "Confidence level of the intervals (default: 95%)")->type_name("C");
  command->add_option("--budget", options->budget, "Stop after this much real time, such as 60s")->type_name("T");
  command->add_option("--jobs", options->jobs, "Number of parallel runs (default: one per core; under MPI, per rank: 1)")
      ->type_name("N");
  command->add_option("--journal", options->journal, "Record finished runs in this file, and resume from it")
      ->type_name("FILE");
  command->add_option("--shard", options->shard, "Run only shard K of N; see lockstep merge")->type_name("K/N");
  options->output = add_sweep_output(*command);
  return [options, context] { return sweep_command(*options, context); };
}

}  // namespace lockstep
