// `lockstep choose`: which lock for my system?
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <filesystem>
#include <map>
#include <memory>
#include <ostream>

#include "sim/check/brief_times.hpp"
#include "extras/choose/advice_words.hpp"
#include "lab/input/file_names.hpp"
#include "cli/common/commands.hpp"
#include "lab/report/local_paths.hpp"
#include "lab/report/output.hpp"
#include "lab/report/progress.hpp"
#include "lab/report/report.hpp"
#include "lab/report/text_page.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/settings.hpp"
#include "lab/input/typed_values.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/program_name.hpp"
#include "lab/scenario/batch.hpp"
#include "extras/choose/advice_page.hpp"
#include "extras/choose/diagnosis/diagnosis.hpp"
#include "extras/choose/library_settings.hpp"
#include "extras/choose/search.hpp"
#include "extras/choose/sensitivity.hpp"
#include "extras/choose/trial.hpp"
#include "extras/choose/unused_options.hpp"
#include "lab/scenario/variation.hpp"
#include "lab/search/explore/race.hpp"

namespace lockstep {
namespace {

constexpr const char* choose_examples =
    "A lock per job, a scheduled job, a leader election, and one hot key:\n"
    "  lockstep choose --ttl 30s --takes 2-40s --jobs 20/min --recover-within 60s\n"
    "  lockstep choose --lock shedlock --jobs nightly --takes 20m --ttl PT30M\n"
    "  lockstep choose --lock kubernetes\n"
    "  lockstep choose --shape hot-key --jobs 5000rps --takes 5-20ms --ttl 3s\n"
    "\n"
    "In the library's own names (see --libraries), and after an incident:\n"
    "  lockstep choose --lock shedlock lockAtMostFor=PT10M --jobs hourly --takes 2-20m\n"
    "  lockstep choose --settings \"$(cat Job.java)\" --takes 10s\n"
    "  lockstep choose --lock redisson --symptom ran-twice --seen 3/week\n"
    "\n"
    "With your own measurements:\n"
    "  lockstep choose --lock redisson --takes jobs.csv --pause gc.log\n"
    "\n"
    "From a file, with an HTML report:\n"
    "  lockstep choose system.json --out report.html\n"
    "  {\"ttl\": \"30s\", \"takes\": \"2s..40s\", \"jobs\": \"20/min\", \"servers\": \"replica\"}";

struct ChooseOptions {
  std::string file, out, save, budget;
  std::map<std::string, std::string> settings;  ///< as typed, by key
  std::size_t show = 0;
  std::size_t jobs = default_jobs();
  std::vector<std::string> arguments;  ///< the file, and NAME=VALUE
  bool all = false, details = false, json = false, lists_libraries = false;
};

/// The file's values with the options on top; nothing when the file cannot be read, which has been said.
std::optional<Json> described(const ChooseOptions& options, const Console& console) {
  Json values = Json::object();
  if (!options.file.empty()) {
    ReadValues read = read_values_of_file(options.file);
    if (!read.problems.empty() || !read.json) {
      console.err << format_problems(options.file, read.problems);
      return std::nullopt;
    }
    values = std::move(*read.json);
  }
  if (values.is_object())
    for (const auto& [key, text] : options.settings)
      if (!text.empty()) values[key] = text;
  // A path on the command line is relative to the working directory, not to the file.
  for (const char* key : {"takes", "pause", "partition", "skew"}) {
    const std::string& text = options.settings.at(key);
    std::error_code error;
    if (values.is_object() && !directory_of(options.file).empty() && std::filesystem::is_regular_file(text, error))
      values[key] = std::filesystem::absolute(text, error).string();
  }
  return values;
}

std::string flag_of(std::string key) {
  std::replace(key.begin(), key.end(), '_', '-');
  return "--" + key;
}

std::string command_for(const ChooseOptions& options) {
  std::string command = program_name() + " choose";
  if (!options.file.empty()) command += " " + shell_word(options.file);
  for (const auto& [key, text] : options.settings)
    if (!text.empty()) command += fmt::format(" {} {}", flag_of(key), shell_word(text));
  return options.all ? command + " --all" : command;
}

/// A problem of a value that was not in the file names its option.
std::vector<Problem> with_flags(std::vector<Problem> problems, const ChooseOptions& options) {
  for (Problem& problem : problems) {
    if (problem.pointer.empty()) continue;
    const auto typed = options.settings.find(problem.pointer.substr(1, problem.pointer.find('/', 1) - 1));
    if (typed != options.settings.end() && (options.file.empty() || !typed->second.empty())) problem.pointer = flag_of(typed->first);
  }
  return problems;
}

/// With a budget, the search is repeated with more effort until the time is up; the last complete one counts.
choose::Tried search_within(const choose::JobSystem& system, const ChooseOptions& options, std::optional<Duration> budget,
                            const CommandContext& context) {
  Progress progress(context.console.err, context.console.err_is_terminal, 1, "configurations");
  const Stopwatch stopwatch;
  choose::TrialOptions trials{.jobs = options.jobs,
                              .has_every_lock = options.all,
                              .progress = [&](std::size_t done, std::size_t total) { progress.show(done, total, ""); },
                              .is_interrupted = context.is_interrupted,
                              .find_race = explore::first_race};
  choose::Tried tried = choose::search(system, trials);
  constexpr std::uint64_t effort_max = 4'000'000;
  constexpr int growth = 3;
  for (double began = 0; budget && !tried.is_interrupted && trials.effort < effort_max;) {
    const double now = stopwatch.seconds();
    if ((now + growth * (now - began)) * 1e9 > static_cast<double>(budget->count())) break;
    began = now;
    trials.effort *= growth;
    choose::Tried finer = choose::search(system, trials);
    if (finer.is_interrupted) break;
    tried = std::move(finer);
  }
  return tried;
}

/// Checks know locks, but not which runs are the same job, nor who should lead.
std::string unchecked_failure(const Console& console, const std::string& title, const Run& done) {
  TextPage page(console, page_width_of(console));
  page.hanging("", title + '.');
  std::size_t shown = 0;
  for (const Acquisition& one : done.history.acquisitions()) {
    if (++shown > 8) break;
    const std::vector<TrueTime> times = {one.started.at, one.wait_ended.at, one.belief_ended.at};
    std::string text = fmt::format("{} asks for \"{}\" at {}", done.trace.name_of(one.client), done.trace.name_of(one.resource), brief_words_of(one.started.at, times));
    for (const auto& [what, moment] : {std::pair("acquires it", one.granted), {"is refused", one.refused}, {"gives it up", one.abandoned},
                                       {"releases it", one.release_started}, {"crashes", one.crashed}})
      if (moment) text += fmt::format(", {} at {}", what, brief_words_of(moment.at, times));
    page.hanging("- ", text + (one.left_without_lock ? ", and works without the lock." : "."));
  }
  page.hanging("", "No check of a single run reports this.");
  return page.take();
}

/// The page of a run in which the lock of that line let a job be run twice.
int show(const choose::JobSystem& system, const choose::Advice& advice, const ChooseOptions& options, const Console& console) {
  const bool has_symptom = system.symptom != choose::Symptom::none;
  if (const std::size_t lines = has_symptom ? advice.causes.size() : advice.findings.size(); options.show > lines)
    return refuse(console, "choose", fmt::format("--show: there are {} {}", lines, has_symptom ? "causes" : "locks"));
  const choose::Findings& found = advice.findings[has_symptom ? 0 : options.show - 1];
  if (has_symptom && !advice.causes[options.show - 1].scenario)
    return refuse(console, "choose", fmt::format("--show: cause {} is not simulated", options.show));
  if (!has_symptom && !found.example) {
    console.out << "Under " << found.option.name << " no job ran twice in any of the trials.\n";
    return as_expected;
  }
  Scenario story = has_symptom ? *advice.causes[options.show - 1].scenario : choose::story_of_job(system, found.option, *found.example, false);
  if (!options.save.empty()) {
    if (const auto failed = write_scenario(options.save, to_json(story), "")) return refuse(console, "choose", *failed);
    story.file = options.save;
    story.name = stem_of(options.save);
  }
  if (const std::string stand_in = has_symptom ? advice.causes[options.show - 1].stand_in : ""; !stand_in.empty()) {
    console.out << fmt::format("Cause {} cannot be shown: it was simulated by {}.\n", options.show, stand_in);
    return as_expected;
  }
  const Run done = run(story);
  if (done.violations.empty())
    console.out << unchecked_failure(console, has_symptom ? story.title : "Duplicate run: " + choose::cause_words(system, found), done);
  if (!done.violations.empty() || options.details)
    console.out << full_report(brief_unless(options.details, console), summarise_with_cause(story, done), {});
  if (options.save.empty())
    console.out << "To edit or draw it: add --save run.json, then " << program_name() << " export run.json --out run.svg\n";
  return as_expected;
}

int choose_command(const ChooseOptions& options, const CommandContext& context) {
  const Console& console = context.console;
  if (options.lists_libraries) {
    console.out << choose::libraries_text();
    return as_expected;
  }
  const std::optional<Json> values = described(options, console);
  if (!values) return bad_input;
  choose::ReadSystem read = choose::read_system_in(*values, directory_of(options.file));
  // A stored file must still open, so its unused keys are only named in the answer.
  for (const Problem& unused : read.system.unused)
    if (choose::must_refuse(read.system, unused) &&
        (!options.settings.at(unused.pointer.substr(1)).empty() || !options.settings.at("settings").empty()))
      read.problems.push_back(unused);
  if (!read.problems.empty()) {
    console.err << format_problems(options.file.empty() ? "lockstep choose" : options.file, with_flags(read.problems, options));
    return bad_input;
  }
  std::optional<Duration> budget;
  if (!options.budget.empty()) {
    budget = parse_typed_duration(options.budget).value;
    if (!budget || *budget <= Duration(0)) return refuse(console, "choose", "--budget: expected " + std::string(a_duration));
  }
  if (const auto wrong = check_outputs({{"--out", options.out, FileKind::html}, {"--save", options.save, FileKind::scenario}}))
    return refuse(console, "choose", *wrong);

  choose::Tried tried;
  try {
    tried = search_within(read.system, options, budget, context);
  } catch (const choose::UnsupportedOption& refused) {
    return refuse(console, "choose", fmt::format("--lock {}: {}", read.system.lock, refused.what()));
  } catch (const TooMuchWork&) {
    return refuse(console, "choose", "one job of this system needs more than 5 million simulated events: shorten --takes or "
                                     "--ttl, or make --renew, --polls or --pauses less frequent");
  }
  const int status = tried.is_interrupted || context.is_interrupted() ? interrupted : as_expected;
  if (tried.findings.empty()) {
    console.err << "interrupted before the first estimate\n";
    return interrupted;
  }
  choose::Advice advice = choose::advise_on(read.system, std::move(tried));
  if (status == as_expected)
    choose::add_causes(read.system, {.jobs = options.jobs, .is_interrupted = context.is_interrupted}, advice);
  if (options.show > 0 && status == as_expected) return show(read.system, advice, options, console);
  if (status == as_expected)
    choose::add_sensitivity(read.system, {.jobs = options.jobs, .is_interrupted = context.is_interrupted}, advice);
  const choose::AdvicePage page{read.system, advice, choose::assumptions_of(*values, read.system), command_for(options)};
  console.out << (options.json ? choose::advice_json(page) : choose::advice_text(brief_unless(options.details || options.all, console), page, options.all));
  console.out.flush();
  // A partial result does not replace an earlier report.
  if (context.is_interrupted()) return interrupted;
  if (options.out.empty() || advice.is_partial) return status == as_expected ? status_of(advice.result) : status;
  const std::string html = without_local_paths(choose::advice_html(page), {options.file});
  if (const auto failed = write_output(options.out, FileKind::html, html)) return refuse(console, "choose", *failed);
  return status_of(advice.result);
}

void add_system_options(CLI::App& command, ChooseOptions& options) {
  for (const Setting& row : choose::job_system_settings.rows) {
    const std::string key(row.name);
    std::string text(row.text);
    if (!row.words.empty()) text += ": " + listed(names_of(row.words));
    const std::string names = flag_of(key) + (key == "hosts" ? ",--clients,--workers" : "");
    CLI::Option* option = command.add_option(names, options.settings[key], text)->type_name("")->group("The system");
    if (row.type == ValueType::flag) option->expected(0, 1)->default_str("yes")->option_text("[yes|no]");
  }
  constexpr std::pair<const char*, const char*> details[] = {{"_column", "its column (header or number) or histogram"},
                                                             {"_unit", "the unit of its numbers, such as ms"},
                                                             {"_decimal", "its decimal mark: . or ,"}};
  for (const std::string key : {"takes", "pause"})
    for (const auto& [suffix, text] : details)
      command.add_option(flag_of(key + suffix), options.settings[key + suffix], fmt::format("with --{} FILE: {}", key, text))
          ->type_name("")
          ->group("Files of measurements, where the file leaves it open");
}

/// Sorts the arguments into the file and the library's settings. Returns what is wrong.
std::string sort_arguments(ChooseOptions& options) {
  // `--watch system.json`: the optional yes or no of a switch has swallowed an argument.
  for (const Setting& row : choose::job_system_settings.rows) {
    std::string& text = options.settings[std::string(row.name)];
    if (row.type == ValueType::flag && (is_json_file_name(text) || text.find('=') != std::string::npos))
      options.arguments.push_back(std::exchange(text, "yes"));
  }
  for (const std::string& argument : options.arguments) {
    std::error_code error;
    std::string& settings = options.settings["settings"];
    if (argument.find('=') != std::string::npos && !std::filesystem::exists(argument, error))
      settings += (settings.empty() ? "" : settings.find_first_of("#/") != std::string::npos ? "\n" : ", ") + argument;
    else if (!std::exchange(options.file, argument).empty())
      return "expected one file, and settings as NAME=VALUE, found also " + quote(argument);
  }
  return "";
}

}  // namespace

Action add_choose(CLI::App& app, const CommandContext& context) {
  CLI::App* command = app.add_subcommand("choose", "Which lock and TTL for my system? Estimates duplicates and advises the cheapest fix");
  command->footer(choose_examples);
  auto options = std::make_shared<ChooseOptions>();
  command->add_option("FILE", options->arguments, "The system as JSON, which options override; and the library's settings as NAME=VALUE")
      ->type_name("");
  add_system_options(*command, *options);
  command->add_option("--out", options->out, "Also write an HTML report, with duplicates plotted against recovery time")->type_name("FILE.html");
  command->add_option("--show", options->show, "Show a run in which the lock of line N lets a job run twice")
      ->type_name("N")
      ->check(CLI::PositiveNumber);
  command->add_option("--save", options->save, "With --show: save that run's scenario")->type_name("FILE.json");
  command->add_option("--budget", options->budget, "Refine the estimates for up to about this long; the first one is always finished")->type_name("TIME");
  command->add_option("--threads", options->jobs, "How many trials at once (default: one per core)")->type_name("N");
  command->add_flag("--details", options->details, "Also the other options, their numbers, and every assumption");
  command->add_flag("--all", options->all, "Compare every lock, not only the usual one of each service; with --symptom, describe every cause");
  command->add_flag("--libraries", options->lists_libraries, "List the libraries with their settings and defaults");
  command->add_flag("--json", options->json, "The same as JSON");
  return [options, context] {
    if (const std::string wrong = sort_arguments(*options); !wrong.empty()) return refuse(context.console, "choose", wrong);
    return choose_command(*options, context);
  };
}

}  // namespace lockstep
