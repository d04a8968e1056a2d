// `lockstep export`: one run's trace in a format that other tools, or people, can read.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <memory>
#include <ostream>

#include "lab/analysis/whole_run.hpp"
#include "lab/input/input_log.hpp"
#include "lab/scenario/run_stop.hpp"
#include "sim/kernel/assert.hpp"
#include "cli/common/commands.hpp"
#include "cli/common/run_options.hpp"
#include "cli/common/scenario_files.hpp"
#include "cli/common/export_run.hpp"
#include "lab/real_run/stored_run.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/report/output.hpp"
#include "lab/scenario/program_name.hpp"

namespace lockstep {
namespace {

constexpr const char* export_examples =
    "Formats:\n"
    "  svg       the timeline of the run; also available as png and pdf\n"
    "  html      a self-contained page: timeline, narrative, verdicts\n"
    "  mermaid   a short sequence diagram that Markdown viewers draw (.mmd)\n"
    "  text      one readable line per event\n"
    "  jsonl     one JSON object per event, with all its fields\n"
    "  csv       the same as a table\n"
    "  perfetto  Chrome trace JSON, for https://ui.perfetto.dev\n"
    "  dot       the happens-before graph, for Graphviz\n\n"
    "Examples:\n"
    "  lockstep export fencing                               the timeline, fencing.svg\n"
    "  lockstep export fencing --for slide --out slide.png   large type, 16:9, key events only\n"
    "  lockstep export fencing --for handout                 A4, black on white\n"
    "  lockstep export fencing --for column --out fig.pdf    for a paper with two columns\n"
    "  lockstep export fencing --format text | less\n"
    "  lockstep export out/real.jsonl --out real.html\n"
    "  lockstep export scenario.json --format perfetto --out scenario.json.trace --until 5s";

struct ExportOptions {
  std::string path;
  std::string format;
  std::string out;
  std::string occasion;
  std::string real;
  std::shared_ptr<RunOptionTexts> run;
};

std::vector<std::string> format_names() {
  std::vector<std::string> names;
  for (std::size_t i = 0; i < export_format_count; ++i) names.emplace_back(name_of(static_cast<ExportFormat>(i)));
  return names;
}

/// The format and the occasion that the options ask for, or a sentence about what is wrong with them.
struct Wanted {
  ExportFormat format = ExportFormat::svg;
  picture::Occasion occasion = picture::Occasion::page;
  std::string error;
};

Wanted wanted_by(const ExportOptions& options) {
  Wanted wanted;
  if (!options.format.empty()) {
    const std::optional<ExportFormat> format = format_named(options.format);
    if (!format) {
      const std::optional<std::string> meant = suggest(options.format, format_names());
      wanted.error = "--format: " + quote(options.format) + " is not a format" +
                     (meant ? "; did you mean \"" + *meant + "\"?" : "; expected one of: " + list_of(format_names()));
      return wanted;
    }
    wanted.format = *format;
  } else if (!options.out.empty()) {
    const std::optional<ExportFormat> format = format_for_file(options.out);
    if (!format) {
      wanted.error = "--out: the extension of " + quote_path(options.out) +
                     " is not a known format; --format takes one of: " + list_of(format_names());
      return wanted;
    }
    wanted.format = *format;
  }
  if (options.occasion.empty()) return wanted;
  const std::vector<std::string> occasions(picture::occasion_names.begin(), picture::occasion_names.end());
  const std::optional<picture::Occasion> occasion = picture::occasion_named(options.occasion);
  const bool is_picture = wanted.format == ExportFormat::svg || needs_fonts(wanted.format) ||
                          wanted.format == ExportFormat::html;
  if (!occasion)
    wanted.error = "--for: expected one of " + list_of(occasions) + ", found " + quote(options.occasion);
  else if (!is_picture)
    wanted.error = "--for applies only to svg, png, pdf and html; found the format " + std::string(name_of(wanted.format));
  else
    wanted.occasion = *occasion;
  return wanted;
}

/// The command as it was typed, for the program that can draw it.
std::vector<std::string> arguments_of(const ExportOptions& options) {
  std::vector<std::string> arguments = {"export", options.path};
  const auto add = [&arguments](const char* name, const std::string& value) {
    if (!value.empty()) arguments.insert(arguments.end(), {name, value});
  };
  add("--format", options.format);
  add("--out", options.out);
  add("--for", options.occasion);
  add("--real", options.real);
  add("--seed", options.run->seed);
  add("--until", options.run->until);
  for (const std::string& change : options.run->with) add("--with", change);
  return arguments;
}

int export_command(const ExportOptions& options, const CommandContext& context) {
  const Console& console = context.console;
  const ParsedRunOptions parsed = parse(*options.run);
  if (!parsed.error.empty()) return refuse(console, "export", parsed.error);
  const Wanted wanted = wanted_by(options);
  if (!wanted.error.empty()) return refuse(console, "export", wanted.error);
  const std::optional<real::StoredRun> stored = options.real.empty() ? real::read_stored_run(options.path) : std::nullopt;
  if (stored && !stored->run) return refuse(console, "export", stored->problem);
  if ((stored || !options.real.empty()) && (parsed.options.seed || parsed.options.until || !parsed.changes.empty()))
    return refuse(console, "export", "--seed, --until and --with change a simulation; the run of " + (stored ? options.path : "--real") + " is over");

  const std::optional<Scenario> scenario = stored ? stored->scenario : read_one_scenario(options.path, context, parsed.changes);
  if (!scenario) return bad_input;
  // Who asks for nothing in particular gets a picture to look at.
  const bool names_file = options.out.empty() && options.format.empty();
  const std::string file = !names_file ? options.out
                                       : scenario->name + (options.real.empty() ? "" : "-real") +
                                             (options.occasion.empty() ? "" : "-" + options.occasion) + ".svg";
  const bool is_real_run = !options.real.empty() || (stored && stored->run->trace.scenario_role() == ScenarioRole::guides);
  const FileKind kind = is_real_run && wanted.format == ExportFormat::jsonl ? FileKind::real_run : kind_of(wanted.format);
  note_input(options.real);
  if (const auto problem = check_outputs({{names_file ? "the picture" : "--out", file, kind}})) return refuse(console, "export", *problem);
  if (needs_fonts(wanted.format) && !context.draw_figure)
    return become_viewer(context, "export", arguments_of(options), "--out timeline.svg writes the same timeline as SVG");

  set_replay_hint(
      program_name() + fmt::format(" run {} --seed {}", scenario->file + lock_command_flag(context.lock_command()), parsed.options.seed.value_or(scenario->seed)));
  const RunStop long_run(context.is_interrupted);
  RunOptions detailed = parsed.options;
  detailed.records_details = true;
  const bool is_picture = wanted.format == ExportFormat::svg || wanted.format == ExportFormat::html || needs_fonts(wanted.format);
  const auto simulate = [&] { return is_picture ? analysis::run_to_show(*scenario, detailed, limits::facts_of_picture) : run(*scenario, detailed); };
  const real::ReadRun read = stored                 ? real::ReadRun{stored->run, ""}
                             : options.real.empty() ? real::ReadRun{simulate(), ""}
                                                    : real::read_run_file(options.real, *scenario);
  if (!read.run) return refuse(console, "export", read.problem);
  const Run& done = *read.run;
  const std::string content = needs_fonts(wanted.format)
                                  ? context.draw_figure(*scenario, done, wanted.occasion, kind)
                                  : export_run(*scenario, done, wanted.format, wanted.occasion);
  RunStop::throw_if_wanted();
  if (file.empty()) {
    console.out << content;
    console.out.flush();
    return as_expected;
  }
  if (const std::optional<std::string> failed = write_output(file, kind, content)) return refuse(console, "export", *failed);
  if (!names_file) return as_expected;
  console.out << "Wrote the timeline to " << file << " (open it in a browser). Other formats: --out " << scenario->name
              << ".png, .html, .mmd, ...\n";
  return as_expected;
}

}  // namespace

Action add_export(CLI::App& app, const CommandContext& context) {
  CLI::App* command = app.add_subcommand("export", "Run one scenario and export its timeline, HTML report, sequence diagram or trace");
  command->footer(export_examples);
  auto options = std::make_shared<ExportOptions>();
  command->add_option("FILE", options->path, "A scenario, a name from the catalogue, a real run, or a failure of an application test")
      ->required()
      ->type_name("");
  command->add_option("--format", options->format, "One of the formats below; without --out it goes to standard "
                                                   "output (default: from the extension of --out)")
      ->type_name("F");
  command->add_option("--out", options->out, "Write to this file instead of standard output")->type_name("OUT");
  command->add_option("--for", options->occasion, "Layout of the timeline: page, slide, handout, column or bare")->type_name("WHAT");
  command->add_option("--real", options->real, "Export this real run of the scenario, from confirm --out, instead")
      ->type_name("FILE");
  options->run = add_run_options(*command);
  return [options, context] { return export_command(*options, context); };
}

}  // namespace lockstep
