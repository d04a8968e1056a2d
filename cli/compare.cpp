// `lockstep compare`: two scenarios, or one and a change of it, as a sweep with two points.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <ostream>

#include "lab/input/file_names.hpp"
#include "cli/common/commands.hpp"
#include "cli/common/run_options.hpp"
#include "cli/common/scenario_files.hpp"
#include "lab/report/output.hpp"
#include "lab/report/progress.hpp"
#include "lab/input/problem.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/batch.hpp"
#include "lab/sweep/report/comparison.hpp"
#include "lab/sweep/engine/crew.hpp"

namespace lockstep {
namespace {

constexpr const char* compare_examples =
    "Examples:\n"
    "  lockstep compare with-lease.json with-fencing.json\n"
    "  lockstep compare gc-pauses --with /algorithm/ttl=30s                            before and after\n"
    "  lockstep compare gc-pauses --with /algorithm/ttl=5s --with /algorithm/ttl=30s   two changes\n"
    "  lockstep compare gc-pauses --with '/algorithm/fencing=true; /storage/checks_fencing_token=true'\n"
    "                                                                                  several changes on one side\n\n"
    "Exit status: 0 done, whatever the difference, 2 bad input, 130 interrupted.";

struct CompareOptions {
  std::vector<std::string> paths, with;
  std::string runs, seed, until, jobs, confidence, out;
  bool json = false, details = false;
};

/// Everything that the options say, checked.
struct CompareRequest {
  std::array<SweepPlan, 2> plans;
  std::vector<SweepPoint> points;
  std::size_t jobs = 1;
  bool has_own_seed = false;
};

std::optional<CompareRequest> read_request(const CompareOptions& options, const CommandContext& context) {
  const auto refuse = [&](const std::string& sentence) {
    context.console.err << "lockstep compare: " << sentence << "\n";
    return std::nullopt;
  };
  CompareRequest request;
  SweepPlan common{.lock_command = context.lock_command(), .keeps_each_run = true};
  std::array<std::vector<Change>, 2> changes;
  if (options.paths.size() > 2) return refuse("expected one or two scenarios, found more");
  if (options.paths.size() == 1 && options.with.empty())
    return refuse("with one scenario, say what to change: --with /algorithm/ttl=5s");
  if (options.with.size() > 2) return refuse("give --with at most once per side; separate several changes with ';'");
  if (options.paths.size() == 2 && options.with.size() == 1)
    return refuse("with two scenarios, give --with once per side or not at all");
  for (std::size_t i = 0; i < options.with.size(); ++i) {
    // A single change is that of the second side.
    if (const std::string wrong = read_changes(options.with[i], changes[options.with.size() == 1 ? 1 : i]); !wrong.empty())
      return refuse(wrong);
  }

  const ParsedRunOptions parsed = parse({.seed = options.seed, .until = options.until, .with = {}});
  if (!parsed.error.empty()) return refuse(parsed.error);
  common.until = parsed.options.until;
  const auto whole = [&](const char* option, const std::string& text, std::uint64_t fallback,
                         std::uint64_t most) -> std::optional<std::uint64_t> {
    if (text.empty()) return fallback;
    const std::optional<std::uint64_t> number = parse_whole_number(text);
    if (number && *number >= 1 && *number <= most) return number;
    context.console.err << fmt::format("lockstep compare: {}: expected a whole number from 1 to {}, found {}\n", option,
                                       most, quote(text));
    return std::nullopt;
  };
  const auto runs = whole("--runs", options.runs, 1000, 100'000'000);
  const auto jobs = whole("--jobs", options.jobs, default_jobs(), 1024);
  if (!runs || !jobs) return std::nullopt;
  common.runs = *runs;
  request.jobs = static_cast<std::size_t>(*jobs);
  if (!options.confidence.empty()) {
    const std::optional<double> share = parse_share(options.confidence);
    if (!share || *share < 0.5 || *share >= 1)
      return refuse("--confidence: expected a level from 50% to below 100%, found " + quote(options.confidence));
    common.confidence = *share;
  }

  bool good = true;
  for (std::size_t i = 0; i < request.plans.size(); ++i) {
    const std::optional<std::string> file =
        find_one_scenario(options.paths[std::min(i, options.paths.size() - 1)], context);
    if (!file) return std::nullopt;
    std::optional<std::vector<Scenario>> read = read_scenarios({*file}, context.console, context.lock_command(), changes[i]);
    good = good && read;
    if (!read) continue;
    SweepPlan& plan = request.plans[i] = common;
    plan.file = *file;
    plan.changes = changes[i];
    plan.scenario = read_changed_values(*file, changes[i], context.lock_command(), context.console).value_or(Json());
    request.points.push_back({.changes = changes[i], .scenario = std::move(read->front()), .variant = i == 0 ? "A" : "B"});
  }
  if (!good) return std::nullopt;
  if (!options.out.empty()) {
    if (!has_extension(options.out, ".html") && !has_extension(options.out, ".htm"))
      return refuse("--out: expected a file that ends in .html, found " + quote_path(options.out));
    if (const std::optional<std::string> wrong = check_outputs({{"--out", options.out, FileKind::html}})) return refuse(*wrong);
  }
  const std::uint64_t seed = parsed.options.seed.value_or(request.points[0].scenario.seed);
  request.has_own_seed = seed != request.points[0].scenario.seed;
  for (SweepPoint& point : request.points) point.scenario.seed = seed;
  return request;
}

int compare_command(const CompareOptions& options, const CommandContext& context) {
  const Console& console = context.console;
  const std::optional<CompareRequest> request = read_request(options, context);
  if (!request) return bad_input;
  // The engine takes the scenarios from the points. In all else that it needs, the plans agree.
  const SweepPlan& plan = request->plans[0];
  Schedule schedule(plan, std::vector<std::vector<Batch>>(request->points.size()));
  Pairing pairing;
  Progress progress(console.err, console.err_is_terminal, static_cast<std::size_t>(plan.runs), "pairs");
  const CrewWatcher watcher{.keep = [&](const SweepTask& task, const Batch& batch) -> std::optional<std::string> {
                              pairing.add(task.point, batch);
                              return std::nullopt;
                            },
                            .progress = [&](const Schedule&) { progress.show(static_cast<std::size_t>(pairing.pairs)); },
                            .should_stop = context.is_interrupted};
  const CrewEnd end = work_off(plan, request->points, schedule, request->jobs, watcher);
  progress.clear();

  const SweepReport report = report_of(plan, request->points, schedule, LOCKSTEP_VERSION);
  const Comparison comparison{report, request->plans, pairing, request->has_own_seed};
  if (pairing.pairs > 0)
    console.out << (options.json ? comparison_json(comparison) : comparison_page(console, comparison, options.details));
  console.out.flush();
  if (pairing.pairs > 0 && !options.out.empty())
    if (const auto wrong = write_output(options.out, FileKind::html, comparison_html(comparison))) return refuse(console, "compare", *wrong);
  if (!end.stopped) return as_expected;
  console.err << fmt::format("interrupted: {} of {} pairs had finished\n", pairing.pairs, plan.runs);
  return interrupted;
}

}  // namespace

Action add_compare(CLI::App& app, const CommandContext& context) {
  CLI::App* command = app.add_subcommand("compare", "Compare two scenarios, or one before and after a change, on "
                                                    "the same seeds");
  command->footer(compare_examples);
  auto options = std::make_shared<CompareOptions>();
  command->add_option("SCENARIO", options->paths, "A, or A and B: scenario files, or names from the catalogue")
      ->required()
      ->type_name("");
  command
      ->add_option("--with", options->with,
                   "One side's changes, separated by ';'; given once, for B; given twice, for A and B")
      ->type_name("/POINTER=VALUE")
      ->allow_extra_args(false);
  command->add_option("--runs", options->runs, "Pairs of runs (default: 1000)")->type_name("N");
  command->add_option("--seed", options->seed, "Random seed (default: A's)")->type_name("N");
  command->add_option("--until", options->until, "Stop each run after this much simulated time")->type_name("T");
  command->add_option("--jobs", options->jobs, "Number of parallel runs (default: one per core)")->type_name("N");
  command->add_option("--confidence", options->confidence, "Confidence level of the intervals (default: 95%)")->type_name("C");
  command->add_option("--out", options->out, "Also write an HTML report to this file")->type_name("FILE.html");
  command->add_flag("--details", options->details, "Also the pairs of runs by their outcome, with the paired tests");
  command->add_flag("--json", options->json, "Print one JSON object instead of the report");
  return [options, context] { return compare_command(*options, context); };
}

}  // namespace lockstep
