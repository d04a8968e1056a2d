// `lockstep explore`: the fewest faults that break a scenario's lock.
#include <fmt/format.h>

#include <fmt/ranges.h>
#include <CLI/CLI.hpp>
#include <algorithm>
#include <cmath>
#include <filesystem>

#include "cli/common/commands.hpp"
#include "cli/common/lock_alone.hpp"
#include "cli/common/run_options.hpp"
#include "cli/common/scenario_files.hpp"
#include "cli/common/shard_option.hpp"
#include "cli/common/timing_options.hpp"
#include "lab/input/file_reading.hpp"
#include "lab/input/input_log.hpp"
#include "lab/input/typed_values.hpp"
#include "lab/input/units.hpp"
#include "lab/report/grace.hpp"
#include "lab/report/output.hpp"
#include "lab/report/progress.hpp"
#include "lab/report/table.hpp"
#include "lab/scenario/batch.hpp"
#include "lab/scenario/format/lua_file_name.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/program_name.hpp"
#include "lab/search/explore/budget.hpp"
#include "lab/search/explore/margins.hpp"
#include "lab/search/explore/report.hpp"
#include "lab/sweep/ranks/ranks.hpp"
#include "lab/sweep/report/program_version.hpp"

namespace lockstep {
namespace {

constexpr const char* explore_examples =
    "Examples:\n"
    "  lockstep explore my-lock.lua                                does this lock keep its contract?\n"
    "  lockstep explore my-lock.lua --max-faults 1 --require-complete 1   as a test in CI\n"
    "  lockstep explore mine.json --out found/                     search, and save the counterexamples\n"
    "  lockstep explore mine.json --faults 'pause<=5s,crash'       only the faults that you expect\n"
    "  lockstep explore mine.json --max-faults 0                   only races, which need no fault\n"
    "  lockstep explore gc-pause --with '/faults=[]' --first       rediscover a scenario's fault\n"
    "\n"
    "Exit status: 0 nothing found, 1 a violation, 2 bad input or not tested, as when the budget ends before the\n"
    "single faults are complete, 3 a defect of the simulator.";

struct ExploreArguments {
  bool details = false;
  std::string path, max_faults = "3", budget, jobs, shard, journal, out, junit, required = "0";
  std::string against;
  TimingTexts timing;
  std::vector<std::string> faults, checks, merge;
  std::shared_ptr<RunOptionTexts> run;
  bool json = false, first = false, own_only = false, suite = false;
};

class ExploreCommand {
 public:
  ExploreCommand(const ExploreArguments& arguments, const CommandContext& context)
      : arguments_(arguments), context_(context), console_(context.console) {}

  int execute() {
    const std::unique_ptr<Ranks> ranks = Ranks::join();
    const bool is_first = !ranks || ranks->is_first();
    if (ranks) console_.colour = false;
    read_arguments(ranks.get());
    std::optional<explore::Exploration> search = arguments_.merge.empty() ? run_search(is_first) : read_journals();
    if (ranks) {
      std::vector<explore::ShardText> shards;
      for (std::string& text : ranks->gather(search ? explore::shard_text(*search, program_version()) : ""))
        shards.push_back({fmt::format("the result of rank {}", shards.size()), std::move(text)});
      if (!is_first) return ranks->help(1, {}) ? as_expected : defect;  // waits until the first rank is done
      if (search) search = explore::merge_shards(shards, problems_, context_.lock_command());
    }
    int status = bad_input;
    if (search && !arguments_.journal.empty())
      note(write_output(arguments_.journal, FileKind::search_journal, explore::shard_text(*search, program_version())));
    if (search && !arguments_.shard.empty()) {
      if (search->result.is_cut_short && !context_.is_interrupted())
        console_.out << "The time budget ended the search.\n";
      console_.out << fmt::format("Shard {} is in {}. For the report: {} explore --merge JOURNAL...\n",
                                  arguments_.shard, quote_path(arguments_.journal), program_name());
      status = as_expected;
    } else if (search) {
      status = report(*search);
    }
    for (const std::string& problem : problems_) status = refuse(console_, "explore", problem);
    return context_.is_interrupted() ? interrupted : status;
  }

 private:
  std::size_t whole_number(std::string_view option, const std::string& text, std::uint64_t low, std::uint64_t high) {
    const std::optional<std::uint64_t> number = parse_whole_number(text);
    if (number && *number >= low && *number <= high) return static_cast<std::size_t>(*number);
    problems_.push_back(
        fmt::format("{}: expected a whole number from {} to {}, found {}", option, low, high, quote(text)));
    return static_cast<std::size_t>(low);
  }

  /// Then the question is whether it keeps its contract.
  bool is_lock_alone() const {
    return arguments_.merge.empty() &&
           (arguments_.path.empty() ? static_cast<bool>(context_.lock_command()) : is_lua_file_name(arguments_.path));
  }

  std::optional<Scenario> read_scenario(const std::vector<Change>& changes) {
    return is_lock_alone() ? read_scenario_for_lock(arguments_.path, context_.lock_command(), context_.console, changes)
                           : read_one_scenario(arguments_.path, context_, changes);
  }

  void read_arguments(const Ranks* ranks) {
    if (arguments_.path.empty() && arguments_.merge.empty() && !is_lock_alone())
      problems_.emplace_back("name a scenario, a Lua lock, or --lock-command");
    run_ = parse(*arguments_.run);
    if (!run_.error.empty()) problems_.push_back(run_.error);
    std::vector<std::string> wrong;
    if (!arguments_.faults.empty())
      options_.menu = explore::parse_menu(fmt::format("{}", fmt::join(arguments_.faults, ",")), wrong);
    for (const std::string& problem : wrong) problems_.push_back("--faults: " + problem);
    options_.timing =
        explore::parse_timing(arguments_.timing.mode, arguments_.timing.starts, arguments_.timing.delays, wrong = {});
    for (const std::string& problem : wrong) problems_.push_back("--" + problem);
    options_.counts_own_only = arguments_.own_only || is_lock_alone();
    options_.has_suite = arguments_.suite || is_lock_alone();
    if (!arguments_.budget.empty()) {
      const Typed<Duration> budget = parse_typed_duration(arguments_.budget);
      if (budget.value.value_or(0s) <= 0s)
        problems_.push_back("--budget: " + (budget.value ? "expected more than zero" : budget.error));
      budget_s_ = std::chrono::duration<double>(budget.value.value_or(0s)).count();
    }
    options_.max_faults = whole_number("--max-faults", arguments_.max_faults, 0, explore::faults_max);
    options_.required_faults = whole_number("--require-complete", arguments_.required, 0, options_.max_faults);
    options_.jobs = !arguments_.jobs.empty() ? whole_number("--jobs", arguments_.jobs, 1, 1024)
                    : ranks != nullptr       ? 1
                                             : default_jobs();
    options_.horizon = run_.options.until;
    options_.stops_at_first = arguments_.first || is_lock_alone();
    options_.finishes = false;
    if (ranks != nullptr) options_.shard = ranks->shard();
    if (ranks != nullptr && !(arguments_.journal.empty() && arguments_.merge.empty()))
      problems_.emplace_back("under MPI the ranks are the shards: leave out --shard, --journal and --merge");
    if (arguments_.shard.empty()) return;
    const std::optional<Shard> shard = parse_shard(arguments_.shard);
    if (!shard)
      problems_.push_back("--shard: expected k/n with k from 1 to n, such as 1/4, found " + quote(arguments_.shard));
    options_.shard = shard.value_or(Shard());
  }

  /// The default budget only ends the search for further failures.
  bool should_stop() const { return context_.is_interrupted() || (budget_ && budget_->is_over()); }

  void note(const std::optional<std::string>& problem) {
    if (problem) problems_.push_back(*problem);
  }

  /// Before the search, so that none of it is lost.
  void prepare_outputs() {
    note(check_outputs(
        {{"--junit", arguments_.junit, FileKind::junit}, {"--journal", arguments_.journal, FileKind::search_journal}}));
    if (problems_.empty()) note(prepare_output_folder("--out", arguments_.out));
  }

  std::optional<explore::Exploration> read_journals() {
    constexpr std::uintmax_t bytes_max = 256 << 20;
    std::vector<explore::ShardText> shards;
    for (const std::string& path : arguments_.merge) {
      std::error_code error;
      if (std::filesystem::file_size(path, error) > bytes_max) {
        problems_.push_back("--merge: " + quote_path(path) + ": " + (error ? error.message() : "larger than 256 MiB"));
        continue;
      }
      shards.push_back({quote_path(path), read_input(path).bytes});
    }
    prepare_outputs();
    return explore::merge_shards(shards, problems_, context_.lock_command());
  }

  std::optional<explore::Exploration> run_search(bool is_first) {
    if (arguments_.path.empty() && !is_lock_alone()) return std::nullopt;
    // As a change, the length of the runs is validated with the scenario.
    std::vector<Change> changes = run_.changes;
    if (options_.horizon) changes.push_back({"/duration", format_duration(*options_.horizon)});
    std::optional<Scenario> scenario = read_scenario(run_.changes);
    const bool has_length = options_.horizon.has_value();
    for (const std::string& problem :
         explore::choose_properties(arguments_.checks, scenario.value_or(Scenario()), options_))
      problems_.push_back("--check: " + problem);
    if (!scenario) return std::nullopt;
    for (const std::string& problem : explore::unknown_targets(options_.menu, *scenario))
      problems_.push_back("--faults: " + problem);
    for (const std::string& problem : explore::choose_reference(arguments_.against, *scenario, options_))
      problems_.push_back("--against: " + problem);
    if (is_first) prepare_outputs();
    if (!problems_.empty() || (has_length && !read_scenario(changes))) return std::nullopt;
    scenario->answer.clear();  // a journal may be passed on
    scenario->seed = run_.options.seed.value_or(scenario->seed);
    options_.random_runs = explore::usual_random_runs(*scenario, options_);
    if (is_first && !arguments_.out.empty()) {
      const InputLog earlier_results;  // which this search may replace
      replays_ = explore::replay_saved(arguments_.out, *scenario, options_);
    }
    const bool has_enough =
        options_.stops_at_first && std::any_of(replays_.begin(), replays_.end(), [this](const explore::Replay& one) {
          return std::any_of(one.findings.begin(), one.findings.end(), [this](const explore::Finding& finding) {
            return !finding.is_shared() || !options_.counts_own_only;
          });
        });

    if (scenario->lock_command) lockstep::run(*scenario);  // its start, which may compile, is not part of the budget
    explore::Budget& budget =
        budget_.emplace(budget_s_, arguments_.shard.empty() && explore::has_bounds(*scenario, options_));
    options_.is_overdue = [this] { return grace_.is_over(); };
    Progress progress(console_.err, console_.err_is_terminal && is_first, 1, "s");
    explore::Options options = options_;
    options.should_stop = [&] { return has_enough || budget.is_spent() || context_.is_interrupted(); };
    options.progress = [&](const explore::Result& so_far) {
      budget.note(so_far, options_);
      progress.show(static_cast<std::size_t>(budget.seconds()), static_cast<std::size_t>(std::ceil(budget.limit_s())),
                    fmt::format(", {}, runs: {}, causes: {}",
                                so_far.is_complete(1)   ? "pairs and triples"
                                : so_far.is_complete(0) ? "single faults"
                                                        : "races",
                                so_far.runs(), so_far.violations()));
    };
    explore::Result result = explore::search(*scenario, options);
    result.is_cut_short &= !has_enough;
    if (result.is_cut_short) seconds_until_stop_ = budget.seconds();
    if (result.menu.empty()) {
      problems_.push_back("--faults: none of these fits the scenario: " + explore::menu_text(options_.menu));
      return std::nullopt;
    }
    if (result.keeps_starts && options_.timing.starts) {
      problems_.emplace_back("--starts: no client can start in this range; the workers of jobs keep their plan");
      return std::nullopt;
    }
    return explore::Exploration{std::move(*scenario), options_, std::move(result)};
  }

  void save(const std::string& path, const Scenario& found, const explore::Exploration& search) {
    if (!path.empty()) note(write_scenario(path, to_json(found), search.scenario.file));
  }

  int report(explore::Exploration& search) {
    explore::Result& result = search.result;
    for (const explore::Replay& replay : replays_)
      for (const explore::Finding& finding : replay.findings) result.add(finding);
    search.options.required_faults = options_.required_faults;
    search.options.counts_own_only = options_.counts_own_only;
    explore::look_beyond_bounds(result, search.scenario, search.options, [this] { return should_stop(); });
    if (result.lacks_margins && budget_) seconds_until_stop_ = budget_->seconds();
    explore::finish(result, search.scenario, search.options);
    const explore::Report report{search, replays_, arguments_.out, seconds_until_stop_, context_.is_interrupted()};
    for (const explore::Finding& finding : result.findings) save(report.file_of(finding), finding.scenario, search);
    for (std::size_t i = 0; i < result.incidents.size(); ++i)
      save(report.file_of_incident(i), result.incidents[i].scenario, search);
    if (!arguments_.junit.empty()) note(write_output(arguments_.junit, FileKind::junit, report.junit_xml()));
    console_.out << (arguments_.json ? report.json_lines() : report.text(brief_unless(arguments_.details, console_)));
    if (arguments_.json && arguments_.details) console_.out << report.json_line_of_pass();
    if (arguments_.json) console_.err << plain(fmt::format("{}", fmt::join(report.summary(), " "))) << "\n";
    console_.err << report.incidents_text();
    if (!result.incidents.empty() && result.incidents.front().is_defect) return defect;
    return status_of(report.verdict().result);
  }

  const ExploreArguments& arguments_;
  const CommandContext& context_;
  Console console_;
  ParsedRunOptions run_;
  explore::Options options_;
  std::optional<double> budget_s_;
  double seconds_until_stop_ = 0;
  std::optional<explore::Budget> budget_;
  Grace grace_{[this] { return should_stop(); }};
  std::vector<explore::Replay> replays_;
  std::vector<std::string> problems_;
};

}  // namespace

Action add_explore(CLI::App& app, const CommandContext& context) {
  CLI::App* command = app.add_subcommand("explore", "Search for the fewest faults that break a scenario's lock");
  command->footer(explore_examples);
  const auto arguments = std::make_shared<ExploreArguments>();
  CLI::Option* path =
      command->add_option("FILE", arguments->path, "A scenario file, a name from the catalogue, or a Lua lock")
          ->type_name("");
  command->add_option("--faults", arguments->faults, "Only these kinds, bounds and targets: 'pause<=5s,crash@clients'")
      ->type_name("LIST")
      ->allow_extra_args(false);
  command->add_option("--max-faults", arguments->max_faults, "Inject at most so many faults into a run (default: 3)")
      ->type_name("N");
  command
      ->add_option("--check", arguments->checks, "Search only for this check, \"data\", or the scenario's \"expect\"")
      ->type_name("NAME")
      ->delimiter(',')
      ->allow_extra_args(false);
  add_timing_options(*command, arguments->timing);
  command->add_flag("--suite", arguments->suite, "Also search the standard programs that fit the lock's terms");
  command
      ->add_option("--against", arguments->against,
                   "Waive the obligations that this lock breaks too; none: every failure counts")
      ->type_name("LOCK");
  command->add_flag("--own-only", arguments->own_only,
                    "Only a broken obligation, or a failure without a fault, gives status 1");
  command
      ->add_option("--budget", arguments->budget,
                   "Stop after this much real time (default: 30s, or up to 10min to complete the single faults)")
      ->type_name("T");
  command
      ->add_option("--require-complete", arguments->required,
                   "No pass unless the search with N faults is complete (default: 1)")
      ->type_name("N");
  command->add_flag("--details", arguments->details, "Also more findings, and all that was searched");
  command->add_flag("--first", arguments->first, "Stop at the first violation");
  CLI::Option* out =
      command->add_option("--out", arguments->out, "Save the counterexamples there; replay saved ones first")
          ->type_name("DIR");
  CLI::Option* json = command->add_flag("--json", arguments->json,
                                        "One JSON object per cause and line; with --details, also one for a pass");
  CLI::Option* junit =
      command->add_option("--junit", arguments->junit, "Also write the result as JUnit XML")->type_name("OUT.xml");
  arguments->run = add_run_options(*command);
  command->get_option("--until")->description("The length of each run (default: enough for the lock to expire)");
  command->add_option("--jobs", arguments->jobs, "Number of parallel runs (default: one per core)")->type_name("N");
  CLI::Option* journal =
      command->add_option("--journal", arguments->journal, "Store the result there, for --merge")->type_name("FILE");
  command->add_option("--shard", arguments->shard, "Search only this share of the faults")
      ->type_name("K/N")
      ->needs(journal)
      ->excludes(out, json, junit);
  CLI::Option* merge = command->add_option("--merge", arguments->merge, "Report on these journals instead of searching")
                           ->type_name("JOURNAL")
                           ->excludes(path, journal);
  for (const char* name :
       {"--faults", "--max-faults", "--check", "--timing", "--starts", "--delays", "--suite", "--against"})
    merge->excludes(command->get_option(name));
  return [arguments, context] { return ExploreCommand(*arguments, context).execute(); };
}

}  // namespace lockstep
