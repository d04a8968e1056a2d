#include "cli/common/failure_command.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "cli/common/run_options.hpp"
#include "cli/common/scenario_files.hpp"
#include "lab/analysis/cause/tested_cause.hpp"
#include "lab/analysis/verdict.hpp"
#include "lab/report/output.hpp"
#include "lab/report/progress.hpp"
#include "lab/report/summary.hpp"
#include "lab/report/table.hpp"
#include "lab/report/text_page.hpp"
#include "lab/scenario/program_name.hpp"
#include "lab/scenario/run_stop.hpp"

namespace lockstep {
namespace {

struct FailureArguments {
  std::string command, path, check, out;
  FileKind out_kind{};
  RunOptionTexts run;
  bool json = false;
};

bool has_check_named(const CheckSet& checks, const std::string& name) {
  return (checks & analysis::checks_named(name)).any();
}

bool names_check_or_mechanism(const std::string& name) {
  for (std::size_t i = 0; i < mechanism_count; ++i)
    if (name_of(static_cast<Mechanism>(i)) == name) return true;
  return has_check_named(~CheckSet(), name);
}

int choose_failure(const FailureArguments& arguments, const CommandContext& context,
                   const std::function<int(const ChosenFailure&)>& work,
                   const std::function<int(const ChosenFailure&)>& on_breach) {
  const Console& console = context.console;
  const ParsedRunOptions parsed = parse(arguments.run);
  const std::optional<std::string> file = find_one_scenario(arguments.path, context);
  bool is_bad = !file;
  const auto complain = [&](const std::string& sentence) {
    is_bad = refuse(console, arguments.command, sentence) == bad_input;
  };
  if (!parsed.error.empty()) complain(parsed.error);
  if (!arguments.check.empty() && !names_check_or_mechanism(arguments.check))
    complain(fmt::format("--check: expected a mechanism or one of the checks {}; found {}",
                         fmt::join(check_names(~CheckSet()), ", "), quote(arguments.check)));
  const std::optional<Json> source =
      file ? read_changed_values(*file, parsed.changes, context.lock_command(), console) : std::nullopt;
  if (!source) return bad_input;
  ReadResult read = read_scenario_json(*source, *file, directory_of(*file), context.lock_command());
  if (!read.scenario) console.err << format_problems(*file, read.problems);
  if (const auto problem = check_outputs({{"--out", arguments.out, arguments.out_kind}})) complain(*problem);
  if (!read.scenario || is_bad) return bad_input;

  Scenario& scenario = *read.scenario;
  scenario.seed = parsed.options.seed.value_or(scenario.seed);
  const std::string input = shell_word(arguments.path.starts_with('-') ? "./" + arguments.path : arguments.path) +
                            parsed.options.changes + lock_command_flag(scenario.lock_command) +
                            (parsed.options.seed ? fmt::format(" --seed {}", scenario.seed) : "");
  std::optional<RunStop> long_run(context.is_interrupted);
  const Run done = run(scenario);
  const std::vector<Failure> failures = failures_in(done);
  auto chosen = std::find_if(failures.begin(), failures.end(), [&](const Failure& one) {
    return arguments.check.empty() || name_of(one.mechanism) == arguments.check ||
           has_check_named(one.checks, arguments.check);
  });
  if (chosen == failures.end())  // a report names the tested mechanism
    chosen = std::find_if(failures.begin(), failures.end(), [&](const Failure& one) {
      return name_of(with_tested_cause(scenario, done, one).mechanism) == arguments.check;
    });
  const std::string broken = failures.empty() ? summarise_with_cause(scenario, done).broken : "";
  long_run.reset();
  int status = expectation_failed;
  if (chosen != failures.end())
    status = work({scenario, *source, done, *chosen, program_name() + " run " + input, arguments.json, arguments.out,
                   analysis::checks_named(arguments.check)});
  else if (!broken.empty() && on_breach && arguments.check.empty())
    status = on_breach({scenario, *source, done, {}, program_name() + " run " + input, arguments.json, arguments.out});
  else if (!broken.empty())
    console.err << fmt::format("{}\nNothing to {} beyond that: this run has no violation.\n",
                               fmt::join(wrapped(plain(broken), page_width_of(console)), "\n"), arguments.command);
  else
    console.err << fmt::format("Nothing to {}: this run has no {}. To search for one:\n  {} explore {}\n",
                               arguments.command, arguments.check.empty() ? "violation" : arguments.check,
                               program_name(), input);
  for (auto other = failures.begin(); other != failures.end(); ++other)
    if (other != chosen)
      console.err << fmt::format("For another failure ({}), add --check {}\n", title_of(other->check),
                                 name_of(other->mechanism));
  return status;
}

/// Progress without a known total.
class RunCounterLine {
 public:
  explicit RunCounterLine(const Console& console) : console_(console) {}
  RunCounterLine(const RunCounterLine&) = delete;
  RunCounterLine& operator=(const RunCounterLine&) = delete;
  ~RunCounterLine() {
    if (shown_at_ > 0) console_.err << "\r\x1b[K" << std::flush;
  }

  void count() {
    ++runs_;
    if (!console_.err_is_terminal || stopwatch_.seconds() < shown_at_ + 0.5) return;
    shown_at_ = stopwatch_.seconds();
    console_.err << '\r' << runs_ << " variants tried; Ctrl-C stops with the result so far" << std::flush;
  }

 private:
  const Console& console_;
  Stopwatch stopwatch_;
  double shown_at_ = 0;
  std::uint64_t runs_ = 0;
};

}  // namespace

Action on_chosen_failure(CLI::App& command, const CommandContext& context, FileKind out_kind,
                         const std::string& out_help, std::function<int(const ChosenFailure&)> work,
                         std::function<int(const ChosenFailure&)> on_breach) {
  auto arguments = std::make_shared<FailureArguments>();
  arguments->command = command.get_name();
  arguments->out_kind = out_kind;
  command.add_option("SCENARIO", arguments->path, "A scenario file, or a name from the catalogue")
      ->type_name("")
      ->required();
  command.add_option("--seed", arguments->run.seed, "Random seed (default: the scenario's)")->type_name("N");
  command.add_option("--with", arguments->run.with, "Override a setting, such as /algorithm/ttl=5s; may be repeated")
      ->type_name("/POINTER=VALUE")
      ->allow_extra_args(false);
  add_variant_option(command, arguments->run.with);
  command.add_option("--check", arguments->check, "The failure with this check or mechanism (default: the worst)")
      ->type_name("NAME");
  command.add_flag("--json", arguments->json, "Print one JSON object");
  command.add_option("--out", arguments->out, out_help)->type_name("FILE");
  return [arguments, context, work = std::move(work), on_breach = std::move(on_breach)] {
    return choose_failure(*arguments, context, work, on_breach);
  };
}

std::function<bool()> run_counter(const CommandContext& context) {
  return [line = std::make_shared<RunCounterLine>(context.console), is_interrupted = context.is_interrupted] {
    line->count();
    return is_interrupted();
  };
}

}  // namespace lockstep
