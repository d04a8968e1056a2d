// `lockstep choose`: which lock for my system?
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <map>
#include <memory>
#include <ostream>

#include "sim/program/commands.hpp"
#include "sim/program/output_file.hpp"
#include "sim/report/progress.hpp"
#include "sim/report/report.hpp"
#include "sim/story/format/reader.hpp"
#include "sim/story/format/settings.hpp"
#include "sim/story/format/units.hpp"
#include "sim/story/format/vocabulary.hpp"
#include "sim/story/format/write.hpp"
#include "sim/study/batch.hpp"
#include "sim/study/choose/advice_page.hpp"

namespace lockstep {
namespace {

constexpr const char* choose_examples =
    "A lock with a TTL of 30 s, jobs of 2 to 40 s, 20 a minute; processes that stop every ten seconds, usually for\n"
    "50 ms, one time in a thousand for more than 5 s:\n"
    "  lockstep choose --ttl 30s --takes 2s..40s --jobs 20/min --pauses 6/min --pause 'usually 50ms, 1 in 1000 over 5s'\n"
    "\n"
    "The same from a file, and a page for whoever decides:\n"
    "  lockstep choose system.json --out report.html\n"
    "  {\"ttl\": \"30s\", \"takes\": \"2s..40s\", \"jobs\": \"20/min\", \"servers\": \"replica\"}";

struct ChooseOptions {
  std::string file, out, save, budget;
  std::map<std::string, std::string> settings;  ///< as typed, by key
  std::size_t show = 0;
  std::size_t jobs = default_jobs();
  bool all = false, json = false;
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
  return values;
}

std::string command_for(const ChooseOptions& options) {
  std::string command = "./lockstep choose";
  if (!options.file.empty()) command += " " + options.file;
  for (const auto& [key, text] : options.settings)
    if (!text.empty()) command += fmt::format(" --{} {}", key, text.find_first_of(" {[") == std::string::npos ? text : "'" + text + "'");
  return command;
}

/// The page of a run in which the lock of that line let a job be run twice.
int show(const choose::JobSystem& system, const choose::Advice& advice, const ChooseOptions& options, const Console& console) {
  if (options.show > advice.findings.size())
    return refuse(console, "choose", fmt::format("--show: there are {} locks", advice.findings.size()));
  const choose::Findings& found = advice.findings[options.show - 1];
  if (!found.example) {
    console.out << "Under " << found.option.name << " no job was run twice in any of the trials.\n";
    return as_expected;
  }
  Scenario story = choose::story_of_job(system, found.option, *found.example, false);
  if (!options.save.empty()) {
    if (const auto failed = write_file(options.save, file_text(to_json(story)))) return refuse(console, "choose", *failed);
    story.file = options.save;
    story.name = stem_of(options.save);
  }
  console.out << full_report(console, summarise(story, run(story)), {});
  if (options.save.empty())
    console.out << "To change it, or to draw it: add --save story.json, then ./lockstep export story.json --out story.svg\n";
  return as_expected;
}

int choose_command(const ChooseOptions& options, const CommandContext& context) {
  const Console& console = context.console;
  const std::optional<Json> values = described(options, console);
  if (!values) return bad_input;
  const choose::ReadSystem read = choose::read_system(*values);
  if (!read.problems.empty()) {
    console.err << format_problems(options.file.empty() ? "lockstep choose" : options.file, read.problems);
    return bad_input;
  }
  std::optional<Duration> budget;
  if (!options.budget.empty()) {
    budget = parse_duration(options.budget).value;
    if (!budget || *budget <= Duration(0)) return refuse(console, "choose", "--budget: expected " + std::string(a_duration));
  }
  if (!options.out.empty())
    if (const auto wrong = cannot_write(options.out)) return refuse(console, "choose", "--out: " + *wrong);

  Progress progress(console.err, console.err_is_terminal, 1, "trials");
  const Stopwatch stopwatch;
  choose::TrialOptions trials{.jobs = options.jobs,
                              .has_every_lock = options.all,
                              .progress = [&](std::size_t done, std::size_t total) { progress.show(done, total, ""); },
                              .is_interrupted = context.is_interrupted};
  if (budget) {
    trials.effort = UINT64_MAX / 4;
    trials.has_time = [&] { return stopwatch.seconds() * 1e9 < static_cast<double>(budget->count()); };
  }
  std::optional<std::vector<choose::Findings>> findings = choose::try_all(read.system, trials);
  progress.clear();
  if (!findings) {
    console.err << "interrupted\n";
    return interrupted;
  }
  const choose::Advice advice = choose::advise(read.system, std::move(*findings));
  if (options.show > 0) return show(read.system, advice, options, console);
  const choose::AdvicePage page{read.system, advice, choose::assumptions_of(*values, read.system), command_for(options)};
  console.out << (options.json ? choose::advice_json(page) : choose::advice_text(console, page, options.all));
  console.out.flush();
  if (options.out.empty()) return as_expected;
  if (const auto failed = write_file(options.out, choose::advice_html(page))) return refuse(console, "choose", *failed);
  return as_expected;
}

}  // namespace

Action add_choose(CLI::App& app, const CommandContext& context) {
  CLI::App* command = app.add_subcommand("choose", "Which lock for my system? Tries them all and says what a month would bring");
  command->footer(choose_examples);
  auto options = std::make_shared<ChooseOptions>();
  command->add_option("FILE", options->file, "A description of the system; options go before what it says")->type_name("");
  for (const Setting& row : choose::job_system_settings.rows) {
    std::string text(row.text);
    if (!row.words.empty()) text += ": " + listed(names_of(row.words));
    command->add_option("--" + std::string(row.name), options->settings[std::string(row.name)], text)
        ->type_name("")
        ->group("The system");
  }
  command->add_option("--out", options->out, "Also write a page for somebody who decides")->type_name("FILE.html");
  command->add_option("--show", options->show, "Show a run in which the lock of line N lets a job be run twice")
      ->type_name("N")
      ->check(CLI::PositiveNumber);
  command->add_option("--save", options->save, "With --show: write that run's story there")->type_name("FILE.json");
  command->add_option("--budget", options->budget, "Go on for so long, where numbers are uncertain")->type_name("TIME");
  command->add_option("--threads", options->jobs, "How many trials at once (default: one per core)")->type_name("N");
  command->add_flag("--all", options->all, "All locks of all services, not just the best");
  command->add_flag("--json", options->json, "The same as JSON");
  return [options, context] { return choose_command(*options, context); };
}

}  // namespace lockstep
