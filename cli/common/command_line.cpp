#include "cli/common/command_line.hpp"

#include <CLI/CLI.hpp>
#include <optional>
#include <ostream>

#include "lab/input/input_log.hpp"
#include "cli/common/commands.hpp"
#include "cli/common/help_formatter.hpp"
#include "cli/common/shipped_paths.hpp"
#include "lab/input/problem.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/scenario/program_name.hpp"
#include "lab/scenario/run.hpp"
#include "lab/scenario/run_stop.hpp"

namespace lockstep {
namespace {

constexpr const char* about =
    "Lockstep: a deterministic simulator of distributed locks.\n"
    "Runs scenarios against simulated servers, networks and clocks, and reports violations.";

constexpr const char* program_examples =
    "Examples:\n"
    "  lockstep view                                           the viewer\n"
    "  lockstep run                                            the whole catalogue, as a table\n"
    "  lockstep run redlock-pause-after-check                  the verdict of one scenario\n"
    "  lockstep export redlock-pause-after-check --out p.svg   its timeline\n"
    "  lockstep sweep locks-compared                           an experiment with four locks\n"
    "  lockstep sweep gc-pauses --vary /algorithm/ttl=5s,30s   violation rates, with intervals\n"
    "  lockstep compare gc-pauses --with /algorithm/ttl=30s    the effect of a change\n"
    "  lockstep check my-scenario.json                         validate a file\n"
    "  lockstep choose --ttl 30s --takes 2s..40s               which lock for jobs of 2 to 40 s?\n"
    "  lockstep list algorithms                                the available locks\n\n"
    "Exit status: 0 all as expected, 1 an expectation failed, 2 not tested, or bad input or usage,\n"
    "3 internal error, 130 interrupted.";
constexpr const char* about_tests = "\n`./lockstep test`, in the source folder, builds and runs the tests.";

/// To every command that reads and runs scenarios.
void add_lock_command(CLI::App& command, LockCommand& given) {
  for (const char* other : {"choose", "list", "schema", "merge", "grade", "course", "generate", "application"})
    if (command.get_name() == other) return;
  command.add_option_function<std::string>("--lock-command", [&given](const std::string& text) { given = LockCommand(text); },
                                           command.get_name() == "confirm"
                                               ? "The real lock: a lock file, such as 'node my-lock.js', or a worker"
                                               : "Use a real Redis client library as the lock, such as 'node my-lock.js'")
      ->type_name("COMMAND")
      ->check([](const std::string& text) { return text.empty() ? "expected a command" : ""; });
}

/// The headings of --help, in the order of the README.
constexpr std::pair<const char*, std::string_view> command_groups[] = {
    {"Subcommands to explore a scenario", " view run explain export list "},
    {"Subcommands for batch files", " sweep merge compare matrix check schema "},
    {"Subcommands for teaching", " course grade "},
    {"Subcommands for advice", " choose "},
    {"Subcommands to test your own lock or workers", " explore shrink confirm application "}};

void assign_group(CLI::App& command) {
  if (command.get_group().empty()) return;  // hidden
  command.group("Subcommands for other purposes");
  for (const auto& [heading, names] : command_groups)
    if (names.find(' ' + command.get_name() + ' ') != std::string_view::npos) command.group(heading);
}

struct Commands {
  CLI::App app{about, "lockstep"};
  std::vector<std::pair<CLI::App*, Action>> actions;

  explicit Commands(const CommandContext& context) {
    app.formatter(std::make_shared<HelpFormatter>());
    app.footer(std::string(program_examples) + (is_installed() ? "" : about_tests));
    app.set_version_flag("--version", std::string("lockstep ") + LOCKSTEP_VERSION);
    app.require_subcommand(1);
    for (const AddCommand add : context.commands) {
      const std::size_t before = app.get_subcommands(nullptr).size();
      Action action = add(app, context);
      actions.emplace_back(app.get_subcommands(nullptr).at(before), std::move(action));
      add_lock_command(*actions.back().first, *context.parsed_lock_command);
      accept_shipped_paths(*actions.back().first);
      assign_group(*actions.back().first);
    }
  }

  std::vector<std::string> names() const {
    std::vector<std::string> result;
    for (const auto& entry : actions) result.push_back(entry.first->get_name());
    return result;
  }
};

/// The word in the place of the command, when it is none.
std::optional<std::string> unknown_command(const Commands& commands, const std::vector<std::string>& arguments) {
  if (arguments.empty() || arguments.front().empty() || arguments.front().front() == '-') return std::nullopt;
  for (const std::string& name : commands.names())
    if (name == arguments.front()) return std::nullopt;
  return arguments.front();
}

/// An option that the command does not have, when that is what CLI11 complains about.
std::string unknown_option(const CLI::App& command, const std::vector<std::string>& arguments) {
  std::vector<std::string> known;
  for (const CLI::Option* option : command.get_options())
    for (const std::string& name : option->get_lnames()) known.push_back("--" + name);
  for (const std::string& argument : arguments) {
    if (argument.size() < 2 || argument.front() != '-') continue;
    const std::string word = argument.substr(0, argument.find('='));
    if (command.get_option_no_throw(word) != nullptr) continue;
    const std::optional<std::string> meant = suggest(word, known);
    return quote(word) + " is not an option" + (meant ? "; did you mean \"" + *meant + "\"?" : "");
  }
  return {};
}

/// Says what is wrong with a command line, in the name of the command as far as that was understood.
void explain(const CLI::ParseError& error, const Commands& commands, const std::vector<std::string>& arguments,
             std::ostream& err) {
  const std::vector<CLI::App*> chosen = commands.app.get_subcommands();
  const CLI::App& command = chosen.empty() ? commands.app : *chosen.front();
  const std::string name = chosen.empty() ? "lockstep" : "lockstep " + command.get_name();
  std::string sentence;
  // Without a command CLI11 misses that first.
  if (dynamic_cast<const CLI::ExtrasError*>(&error) != nullptr || chosen.empty())
    sentence = unknown_option(command, arguments);
  err << name << ": " << (sentence.empty() ? error.what() : sentence) << "\nSee: " << name << " --help\n";
}

}  // namespace

int run_command_line(const std::vector<std::string>& arguments, const CommandContext& context) {
  const Console& console = context.console;
  const InputLog inputs;
  Commands commands(context);

  if (arguments.empty()) {
    console.err << commands.app.help();
    return bad_input;
  }
  if (const std::optional<std::string> word = unknown_command(commands, arguments)) {
    console.err << "lockstep: " << quote(*word) << " is not a command";
    if (const std::optional<std::string> meant = suggest(*word, commands.names())) {
      console.err << "; did you mean \"" << *meant << "\"?\n";
    } else {
      console.err << "; expected one of: " << list_of(commands.names()) << "\n";
    }
    return bad_input;
  }

  try {
    commands.app.parse(std::vector<std::string>(arguments.rbegin(), arguments.rend()));  // CLI11 reads from the back
  } catch (const CLI::Success& request) {                                                // --help, --version
    return commands.app.exit(request, console.out, console.err);
  } catch (const CLI::ParseError& error) {
    explain(error, commands, arguments, console.err);
    return bad_input;
  }

  for (const auto& entry : commands.actions) {
    if (!entry.first->parsed()) continue;
    try {
      return entry.second();
    } catch (const RunStopped&) {
      console.err << "lockstep " << entry.first->get_name() << ": "
                  << (context.is_interrupted() ? "interrupted" : "--budget ended") << " before it had finished\n";
      return context.is_interrupted() ? interrupted : bad_input;
    } catch (const RunError& stopped) {
      console.out.flush();
      console.err << "lockstep " << entry.first->get_name() << ": " << stopped.what() << "\n";
      return bad_input;
    }
  }
  return bad_input;
}

}  // namespace lockstep
