// `lockstep merge`: the journals of shards, or of interrupted sweeps, put together.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <ostream>

#include "cli/common/commands.hpp"
#include "cli/common/sweep_results.hpp"
#include "lab/input/problem.hpp"
#include "lab/report/output.hpp"
#include "lab/scenario/batch.hpp"
#include "lab/sweep/experiment/whole_file.hpp"
#include "lab/sweep/report/journal.hpp"
#include "lab/sweep/report/stored_sweep.hpp"

namespace lockstep {
namespace {

constexpr const char* merge_examples =
    "Examples:\n"
    "  lockstep sweep scenario.json --runs 100000 --shard 1/2 --journal one.jsonl     on one machine\n"
    "  lockstep sweep scenario.json --runs 100000 --shard 2/2 --journal two.jsonl     on another\n"
    "  lockstep merge one.jsonl two.jsonl --out report.html                           the same as without shards\n\n"
    "Exit status: as lockstep sweep; 2 when runs are missing, unless --partial is given.";

struct MergeOptions {
  std::vector<std::string> journals;
  std::string into;
  bool partial = false;
  std::shared_ptr<SweepOutput> output;
};

int merge_command(const MergeOptions& options, const CommandContext& context) {
  const Console& console = context.console;
  const auto refuse = [&](const std::string& sentence) { return lockstep::refuse(console, "merge", sentence); };
  std::optional<JournalContent> all;
  for (const std::string& path : options.journals) {
    ReadJournal read = read_journal(path);
    if (!read.content) return refuse(read.error);
    JournalContent& content = *read.content;
    if (content.lines == 0 || !content.plan) return refuse(quote_path(path) + " is empty or does not exist");
    if (!content.note.empty()) console.err << "lockstep merge: " << content.note << "\n";
    if (!all) {
      all = std::move(content);
      continue;
    }
    const std::string reasons = foreign_because(content.head, all->head);
    if (!reasons.empty())
      return refuse(fmt::format("{} and {} are from different sweeps; as for the second, {}", quote_path(options.journals.front()),
                                quote_path(path), reasons));
    if (*content.plan != *all->plan)
      return refuse(
          fmt::format("{} and {} are from sweeps with different options", quote_path(options.journals.front()), quote_path(path)));
    if (all->batches.empty()) all->head = content.head;  // only batches show which checks an older version had
    for (auto& [key, batches] : content.batches) {
      std::vector<Batch>& mine = all->batches[key];
      mine.insert(mine.end(), batches.begin(), batches.end());
    }
  }
  const std::optional<SweepPlan> plan = plan_from(*all->plan);
  if (!plan) return refuse(quote_path(options.journals.front()) + " has a plan that this program cannot read");
  if (all->point_keys.empty() && !has_same_measurements(*all, *plan))
    return refuse(fmt::format("this journal identifies its runs by the measurement files that {} names, and one of "
                              "them is missing or has changed. Restore it, and merge in the folder where the sweep ran",
                              quote_path(plan->file)));
  const StoredPoints made = stored_points(*all, *plan);
  for (const std::string& problem : made.problems) console.err << problem;
  if (!made.problems.empty()) return bad_input;

  std::optional<std::string> problem = check_outputs({{"--journal", options.into, FileKind::irreplaceable}});
  if (!problem) problem = wrong_with(*options.output, options.into);
  if (!problem && !options.into.empty()) problem = write_output(options.into, FileKind::irreplaceable, journal_text(*all));
  if (problem) return refuse(*problem);

  const Schedule schedule(*plan, stored_batches(*all, made.points));
  SweepReport report = stored_report(*all, *plan, made, schedule);
  if (!schedule.is_complete()) {
    const std::string missing =
        fmt::format("{} of at most {} runs are recorded; {} of {} points are complete", schedule.runs_done(),
                    schedule.runs_planned(), schedule.points_finished(), schedule.points());
    if (!options.partial) return refuse(missing + ". Use --partial to report them anyway");
    report.incomplete = "Incomplete: " + missing + ".";
  }
  SweepResults results(*options.output, false);
  report.own_run = experiment::judge_own_run(report.plan, report.provenance.empty(), default_jobs(), context.is_interrupted);
  results.add(report);
  problem = publish(*options.output, report, console, context.is_interrupted);
  console.out << results.closing();
  const ExitStatus status = results.finish(console);
  if (problem) refuse(*problem);
  return context.is_interrupted() ? interrupted : problem ? bad_input : status;
}

}  // namespace

Action add_merge(CLI::App& app, const CommandContext& context) {
  CLI::App* command = app.add_subcommand("merge", "Merge the journals of a sharded sweep");
  command->footer(merge_examples);
  auto options = std::make_shared<MergeOptions>();
  command->add_option("JOURNAL", options->journals, "Journals written by lockstep sweep")
      ->required()
      ->type_name("");
  command->add_option("--journal", options->into, "Also write the merged journal to this file")->type_name("FILE");
  command->add_flag("--partial", options->partial, "Report even if runs are missing");
  options->output = add_sweep_output(*command);
  return [options, context] { return merge_command(*options, context); };
}

}  // namespace lockstep
