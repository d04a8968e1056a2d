// `lockstep shrink`: a smaller scenario that fails for the same reason.
#include "lab/search/shrink/shrink.hpp"
#include "lab/report/cause_lines.hpp"
#include "lab/report/grace.hpp"
#include "lab/report/output.hpp"
#include "lab/scenario/format/outside_files.hpp"

#include <fmt/format.h>

#include <CLI/CLI.hpp>

#include "cli/common/failure_command.hpp"
#include "lab/analysis/cause/tested_cause.hpp"
#include "lab/report/programs.hpp"
#include "lab/report/text_page.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/program_name.hpp"
#include "lab/scenario/run_stop.hpp"

namespace lockstep {
namespace {

std::string shrunk_page(const Console& console, const Shrunk& shrunk, const Failure& failure, const std::string& out) {
  TextPage page(console, page_width_of(console));
  page.heading(fmt::format("{} after {} runs", shrunk.is_complete ? "Shrunk" : "Interrupted", shrunk.runs));
  page.paragraph(fmt::format("Removed {}. It still violates {}.",
                             shrunk.removed.empty() ? "nothing" : listed(shrunk.removed),
                             listed(check_names(failure.checks))));
  page.heading(failure.mechanism == Mechanism::unknown ? "Cause"
                                                       : fmt::format("Cause ({})", name_of(failure.mechanism)));
  write_steps(page, failure.steps);
  page.heading("Scenario");
  std::vector<std::string> nodes;
  for (const NodeSpec& node : shrunk.scenario.nodes) nodes.push_back(node.name);
  std::vector<SettingLine> lines = programs_of(shrunk.scenario);
  lines.insert(lines.begin(), {"lock", shrunk.scenario.algorithm.name + " on " + listed(nodes)});
  for (const SettingLine& line : settings_of(shrunk.scenario))
    if (line.name.starts_with("fault") || line.name == "jobs") lines.push_back(line);
  for (const SettingLine& line : lines) page.hanging(fmt::format("{:<8} ", line.name), line.text);
  page.raw("");
  page.raw(out.empty() ? "To save it: add --out FILE.json"
                       : "Saved. Next: " + program_name() + " explain " + shell_word(out) +
                             lock_command_flag(shrunk.scenario.lock_command));
  return page.take();
}

/// After Ctrl-C, a scenario that is still long gets no cause.
Failure with_cause_in(const Scenario& scenario, const Failure& original) try {
  Failure failure = original;
  const Run small = run(scenario);
  for (const Failure& one : failures_in(small))
    if (one.mechanism == original.mechanism) failure = with_tested_cause(scenario, small, one);
  return failure;
} catch (const RunStopped&) {
  return original;
}

int shrink_command(const ChosenFailure& chosen, bool faults_only, const CommandContext& context) {
  const Console& console = context.console;
  Grace grace(context.is_interrupted);
  const RunStop long_runs([&grace] { return grace.is_over(); });
  const Shrunk shrunk =
      shrink(chosen.scenario, chosen.failure, {.faults_only = faults_only, .should_stop = run_counter(context)});
  const Failure failure = with_cause_in(shrunk.scenario, chosen.failure);
  Json saved = to_json(with_expectations(shrunk.scenario, shrunk.violated));
  if (!chosen.out.empty())
    if (const auto problem = write_scenario(chosen.out, saved, chosen.scenario.file))
      return refuse(console, "shrink", *problem);
  saved.erase("answer");
  name_outside_files(saved, chosen.scenario.file);
  if (chosen.wants_json)
    console.out << compact_text(Json{{"check", name_of(failure.check)},
                                     {"mechanism", name_of(failure.mechanism)},
                                     {"checks", check_names(failure.checks)},
                                     {"cause", failure.cause},
                                     {"removed", shrunk.removed},
                                     {"runs", shrunk.runs},
                                     {"complete", shrunk.is_complete},
                                     {"scenario", saved}})
                << '\n';
  else
    console.out << shrunk_page(console, shrunk, failure, chosen.out);
  return shrunk.is_complete ? as_expected : interrupted;
}

}  // namespace

Action add_shrink(CLI::App& app, const CommandContext& context) {
  CLI::App* command = app.add_subcommand("shrink", "Reduce a failing scenario to a smaller one with the same cause");
  command->footer(
      "Examples:\n"
      "  lockstep shrink gc-pauses --out small.json   random pauses become the one that matters\n"
      "  lockstep shrink mine.json --seed 42 --check lost_update");
  auto faults_only = std::make_shared<bool>(false);
  command->add_flag("--faults-only", *faults_only, "Only drop and round faults; keep clients, nodes and steps");
  return on_chosen_failure(
      *command, context, FileKind::scenario, "Save the shrunk scenario, with its violations as expectations",
      [faults_only, context](const ChosenFailure& chosen) { return shrink_command(chosen, *faults_only, context); });
}

}  // namespace lockstep
