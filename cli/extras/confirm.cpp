#include "cli/extras/confirm.hpp"

#include <fmt/format.h>

#include <csignal>
#include <cstdlib>

#include "algorithms/command/child/child_process.hpp"
#include "algorithms/registry.hpp"
#include "algorithms/user/user_locks.hpp"
#include "cli/common/run_options.hpp"
#include "cli/common/scenario_files.hpp"
#include "cli/extras/application.hpp"
#include "cli/extras/real_options.hpp"
#include "extras/application/saved_failure.hpp"
#include "extras/confirm/error.hpp"
#include "extras/confirm/limits.hpp"
#include "extras/confirm/real_verdict.hpp"
#include "extras/confirm/recipes.hpp"
#include "extras/confirm/report.hpp"
#include "extras/confirm/widening.hpp"
#include "lab/report/output.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/program_name.hpp"
#include "sim/check/client_crash.hpp"
#include "sim/check/words.hpp"

namespace lockstep::confirm {
namespace {

constexpr std::uint64_t repeat_max = 1000;
constexpr std::array<const char*, 4> saved_files = {"scenario.json", "simulated.svg", "real.svg", "real.jsonl"};

/// One line on a terminal.
class ProgressLine {
 public:
  ProgressLine(const Console& console, std::size_t runs, Duration length)
      : console_(console), runs_(runs), length_(length) {}
  ProgressLine(const ProgressLine&) = delete;
  ProgressLine& operator=(const ProgressLine&) = delete;
  ~ProgressLine() { write(""); }

  void begin_run(std::size_t done) { done_ = done; }
  void show(std::optional<Duration> now) {
    if (!console_.err_is_terminal) return;
    write(fmt::format(
        "real run {} of {}: {}", done_ + 1, runs_,
        now ? fmt::format("{} s of about {} s", *now / 1s, length_ / 1s + 1) : "starting servers and workers"));
  }

 private:
  void write(const std::string& text) {
    if (std::exchange(shown_, text) != text) console_.err << "\r\x1b[K" << text << '\r' << std::flush;
  }

  const Console& console_;
  std::size_t runs_, done_ = 0;
  Duration length_;
  std::string shown_;
};

/// While it lives, simulations' child processes keep their files in the folder, and Ctrl-C ends Lockstep at once: it
/// may be waiting for a compiler. Whatever it has started goes with it.
class Preparation {
 public:
  Preparation(const TemporaryFolder& folder, LockCommand command) : command_(std::move(command)) {
    setenv("TMPDIR", folder.make("workers", false).c_str(), 1);
    struct sigaction plain {};
    plain.sa_handler = SIG_DFL;
    sigaction(SIGINT, &plain, &on_interrupt_);
    sigaction(SIGTERM, &plain, &on_termination_);
  }
  Preparation(const Preparation&) = delete;
  Preparation& operator=(const Preparation&) = delete;
  ~Preparation() {
    command_.reset();
    sigaction(SIGINT, &on_interrupt_, nullptr);
    sigaction(SIGTERM, &on_termination_, nullptr);
  }

 private:
  LockCommand command_;
  struct sigaction on_interrupt_ {
  }, on_termination_{};
};

/// A lock file greets with the protocol of simulations; a mere worker cannot.
bool is_lock_file(const std::string& command) {
  const Json greeting = Json::parse(ChildProcess(command).exchange("", 120s).text, nullptr, false);
  return greeting.is_object() && greeting.contains("protocol") && !greeting.contains("error");
}

/// A port of a library stays the simulated lock. In place of a recipe on Redis, a lock file is simulated itself.
std::optional<Scenario> read_with_lock(const std::string& file, const std::vector<Change>& changes,
                                       const LockCommand& command, const Console& console) {
  const std::optional<Json> values = read_changed_values(file, changes, {}, console);
  if (!values) return std::nullopt;
  const auto text_at = [&values](const char* pointer) {
    const Json::json_pointer place(pointer);
    return values->contains(place) && values->at(place).is_string() ? values->at(place).get<std::string>() : "";
  };
  const std::string name = text_at("/algorithm") + text_at("/algorithm/name");
  bool simulates_command = name == command_algorithm;
  if (!simulates_command) {
    ReadResult read = read_scenario_json(*values, file, directory_of(file));
    if (!read.scenario) console.err << format_problems(file, read.problems);
    if (!read.scenario || !runs_on_redis(*read.scenario) || !obstacles_in(*read.scenario).empty()) return read.scenario;
    simulates_command = find_algorithm(read.scenario->algorithm.name)->version.empty() && is_lock_file(command.text());
    if (!simulates_command) return read.scenario;
  }
  std::optional<std::vector<Scenario>> read = read_scenarios({file}, console, command, changes);
  return read ? std::optional(std::move(read->front())) : std::nullopt;
}

std::vector<Output> outputs_in(const std::filesystem::path& folder) {
  return {{"--out", folder / saved_files[0], FileKind::scenario},
          {"--out", folder / saved_files[1], FileKind::svg},
          {"--out", folder / saved_files[2], FileKind::svg},
          {"--out", folder / saved_files[3], FileKind::real_run}};
}

std::optional<std::string> obstacle_to_saving(const std::string& folder) {
  std::error_code error;
  const bool is_new = !std::filesystem::exists(folder, error);
  std::optional<std::string> problem = prepare_output_folder("--out", folder);
  if (!problem) problem = check_outputs(outputs_in(folder));
  if (is_new) std::filesystem::remove(folder, error);
  return problem;
}

std::optional<std::string> save(const std::string& folder, const Plan& plan, const Run& real) {
  if (auto problem = prepare_output_folder("--out", folder)) return problem;
  Scenario labelled = plan.scenario;
  labelled.title = "Simulated: " + (labelled.title.empty() ? labelled.name : labelled.title);
  const std::vector<Output> files = outputs_in(folder);
  const auto write = [&files](std::size_t i, const std::string& text) {
    return write_output(files[i].path, files[i].kind, text);
  };
  for (const auto& problem : {write_scenario(files[0].path, to_json(plan.scenario), plan.scenario.file),
                              write(1, export_run(labelled, plan.simulated, ExportFormat::svg)),
                              write(2, export_run(plan.scenario, real, ExportFormat::svg)),
                              write(3, export_run(plan.scenario, real, ExportFormat::jsonl))})
    if (problem) return problem;
  return std::nullopt;
}

/// What only its simulation shows.
void check_simulation(const Scenario& scenario, const Run& simulated) {
  if (length_of(simulated) > real_time_max)
    throw CannotEnact(
        fmt::format("a real run would take {}, and the limit is {}. Shorten it with --until, or `shrink` the scenario",
                    words_of(length_of(simulated)), words_of(real_time_max)));
  for (std::size_t i = 0; i < scenario.faults.size() && simulated.violations.empty(); ++i)
    if (const FaultSpec& fault = scenario.faults[i];
        simulated.fault_begins[i] == TrueTime::max() && fault.when && fault.probability >= 1)
      throw CannotEnact(
          fmt::format("cannot enact /faults/{}: the simulation never triggers it, so a run without a violation would "
                      "say nothing about it{}",
                      i,
                      scenario.algorithm.name == command_algorithm
                          ? R"(. A lock file's requests are all called "lock command" or "command")"
                          : ""));
  std::size_t workers = scenario.clients.size();
  for (const Fact& fact : simulated.trace.facts())
    if (fact.kind == FactKind::restarted && simulated.trace.role_of(fact.process) == Role::client) ++workers;
  if (workers > workers_max)
    throw CannotEnact(fmt::format("the clients and their restarts need {} real processes, and the limit is {}", workers,
                                  workers_max));
  if (const CheckSet violated = violated_checks(simulated);
      violated.any() && (violated & ~unobservable_checks(scenario)).none())
    throw CannotEnact(fmt::format("the simulation violates only {}, which these real servers do not show",
                                  check_names(violated).front()));
}

/// Completes the plan. Returns the changes to its scenario.
std::vector<std::string> simulate(Plan& plan, bool is_exact) {
  add_client_crash_check();
  plan.simulated = run(plan.scenario);
  check_simulation(plan.scenario, plan.simulated);
  Widened widened = is_exact ? Widened{plan.scenario, {}} : widen(plan.scenario);
  plan.scenario = std::move(widened.scenario);
  plan.narrow_room = widened.narrow_room;
  plan.simulated = run(plan.scenario);
  plan.contract = analysis::contract_of(plan.scenario);
  plan.points = fault_points(plan.scenario, plan.simulated);
  return widened.changes;
}

int confirm_plan(const ConfirmArguments& arguments, const Plan& plan, const std::vector<std::string>& changes,
                 std::size_t runs, const TemporaryFolder& folder, const CommandContext& context) {
  const Console& console = context.console;
  std::signal(SIGPIPE, SIG_IGN);  // a worker may exit at any time
  const Confirmation confirmation = [&] {
    ProgressLine line(console, runs, length_of(plan.simulated));
    const Surroundings surroundings{context.is_interrupted, [&line](std::optional<Duration> now) { line.show(now); },
                                    console.err};
    return confirm(plan, runs, folder, surroundings, [&line](std::size_t done) { line.begin_run(done); });
  }();

  std::optional<std::string> unsaved;
  std::string view_command;
  if (!arguments.out.empty()) {
    const auto word = [&arguments](const char* name) {
      return shell_word((std::filesystem::path(arguments.out) / name).string());
    };
    unsaved = save(arguments.out, plan, confirmation.typical().real.run);
    view_command = fmt::format("{} view {} --real {}{}", program_name(), word(saved_files.front()),
                               word(saved_files.back()), lock_command_flag(plan.scenario.lock_command));
  }
  console.out << (arguments.wants_json ? confirmation_json(plan, confirmation, changes) + '\n'
                                       : confirmation_page(brief_unless(arguments.details, console), plan, confirmation,
                                                           changes, view_command));
  if (unsaved) return refuse(console, "confirm", *unsaved);
  if (confirmation.result == Result::inconclusive) return bad_input;
  return confirmation.result == Result::differs ? expectation_failed : as_expected;
}

int confirm_command(const ConfirmArguments& arguments, const CommandContext& context) {
  const Console& console = context.console;
  if (application::is_saved_failure(arguments.path)) {
    if (arguments.wants_json || !arguments.server.empty() || !arguments.out.empty())
      return refuse(console, "confirm", "--json, --server and --out do not apply to an application test's failure");
    return confirm_saved_failure(arguments.path, context.lock_command().text(), console);
  }
  Plan plan{{}, {}, {}, context.lock_command().text(), "", context.program_folder};
  std::vector<std::string> problems;
  const ParsedRunOptions parsed = parse(*arguments.run);
  if (!parsed.error.empty()) problems.push_back(parsed.error);
  const std::uint64_t runs = parse_whole_number(arguments.repeat).value_or(0);
  if (runs == 0 || runs > repeat_max)
    problems.push_back(
        fmt::format("--repeat: expected a number from 1 to {}, found {}", repeat_max, quote(arguments.repeat)));
  if (plan.command.empty())
    problems.emplace_back(
        "--lock-command is required: a lock file, as in 'python3 my_lock.py', or a worker, such as "
        "adapters/workers/redisson");
  const std::optional<std::string> file = find_one_scenario(arguments.path, context);
  const TemporaryFolder folder;
  std::optional<Preparation> preparation(std::in_place, folder, context.lock_command());
  std::optional<Scenario> scenario;
  if (file && !plan.command.empty()) scenario = read_with_lock(*file, parsed.changes, context.lock_command(), console);
  if (!arguments.out.empty())
    if (const std::optional<std::string> problem = obstacle_to_saving(arguments.out)) problems.push_back(*problem);
  if (scenario) {
    plan.scenario = std::move(*scenario);
    plan.scenario.seed = parsed.options.seed.value_or(plan.scenario.seed);
    plan.scenario.duration = std::min(plan.scenario.duration, parsed.options.until.value_or(Duration::max()));
    for (const std::string& obstacle : obstacles_in(plan.scenario)) problems.push_back("cannot enact " + obstacle);
    try {
      if (const Recipe* recipe = recipe_of(plan.scenario)) plan.server = recipe->find(arguments.server, plan.scenario);
    } catch (const CannotEnact& missing) {
      problems.emplace_back(missing.what());
    }
  }
  for (const std::string& problem : problems) refuse(console, "confirm", problem);
  if (!scenario || !problems.empty()) return bad_input;
  const std::vector<std::string> changes = simulate(plan, arguments.is_exact);
  preparation.reset();
  try {
    return confirm_plan(arguments, plan, changes, runs, folder, context);
  } catch (const Interrupted&) {
    console.err << "lockstep confirm: interrupted; its servers and workers have ended\n";
    return interrupted;
  }
}

}  // namespace
}  // namespace lockstep::confirm

namespace lockstep {

Action add_confirm(CLI::App& app, const CommandContext& context) {
  const std::shared_ptr<ConfirmArguments> arguments = declare_confirm(app);
  return [arguments, context] { return confirm::confirm_command(*arguments, context); };
}

}  // namespace lockstep
