// `lockstep matrix`: which lock breaks under which fault?
#include "lab/report/output.hpp"
#include "lab/search/matrix/matrix.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <list>
#include <memory>
#include <ostream>

#include "algorithms/user/user_locks.hpp"
#include "cli/common/commands.hpp"
#include "lab/report/progress.hpp"
#include "lab/report/report.hpp"
#include "lab/scenario/format/lua_file_name.hpp"
#include "lab/scenario/format/user_lock.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/program_name.hpp"
#include "lab/scenario/run.hpp"
#include "lab/scenario/batch.hpp"
#include "lab/scenario/variation.hpp"

namespace lockstep {
namespace {

constexpr const char* matrix_examples =
    "Examples:\n"
    "  lockstep matrix                                   every lock, every fault\n"
    "  lockstep matrix set-token redlock --fenced        two of them, with a store that checks fencing tokens\n"
    "  lockstep matrix my-lock.lua set-token             a lock in Lua beside a built-in one\n"
    "  lockstep matrix --show set-token/holder-pause     the full report of one cell\n"
    "  lockstep matrix --show set-token/failover --save scenario.json";

/// The table leads with these.
constexpr std::string_view most_used[] = {"set-token",     "redlock",     "redisson-lock", "redis-py-lock", "etcd-mutex",
                                          "curator-mutex", "consul-lock", "sql-advisory",  "shedlock",      "kubernetes-election"};

struct Options {
  std::vector<std::string> locks;
  bool fenced = false, markdown = false, watches = false, majority = false;
  std::string show, save;
  std::size_t jobs = default_jobs();
};

/// Finds locks by what the user calls them: a name, a Lua file, or "command".
class LockFinder {
 public:
  explicit LockFinder(const Options& options) : majority_(options.majority) {}

  /// nullptr: there is none. A latch is no lock, since nobody ever has it.
  /// Errors: RunError, for a Lua file with problems.
  const Algorithm* operator()(std::string_view name) {
    if (is_lua_file_name(name)) {
      Problems problems;
      std::optional<Algorithm> row = row_of_lua_file(paths_.emplace_back(name), problems);
      if (!row) throw RunError(std::string(name) + ": " + message_of(problems.take().front()));
      return &rows_.emplace_back(std::move(*row));
    }
    const Algorithm* found = find_algorithm(name);
    if (found == nullptr || found->is_latch || lua_source_of(found->defaults) != nullptr) return nullptr;
    if (name != command_algorithm) return found;
    rows_.emplace_back(*found).majority = majority_;
    return &rows_.back();
  }

 private:
  bool majority_;
  std::list<std::string> paths_;
  std::list<Algorithm> rows_;
};

/// What a cell is called: set-token/holder-pause.
int show(const Options& options, const LockCommand& command, const Console& console) {
  LockFinder find_lock(options);
  const std::size_t slash = options.show.rfind('/');
  const Algorithm* lock = find_lock(options.show.substr(0, slash));
  const std::string name = slash == std::string::npos ? "" : options.show.substr(slash + 1);
  const matrix::TroubleWords* trouble = nullptr;
  std::vector<std::string> names;
  for (const matrix::TroubleWords& row : matrix::troubles()) {
    names.emplace_back(row.name);
    if (row.name == name) trouble = &row;
  }
  if (lock == nullptr || trouble == nullptr)
    return refuse(console, "matrix", fmt::format("--show: expected LOCK/FAULT, with one of the faults {}; found \"{}\"",
                                                 fmt::join(names, ", "), options.show));
  std::optional<Scenario> story = matrix::story_of(*lock, trouble->trouble, options.fenced, options.watches, command);
  if (!story) return refuse(console, "matrix", fmt::format("--show: {} has no replica to fail over to", lock->name));
  if (!options.save.empty()) {
    std::optional<std::string> failed = check_outputs({{"--save", options.save, FileKind::scenario}});
    if (!failed) failed = write_scenario(options.save, to_json(*story), "");
    if (failed) return refuse(console, "matrix", *failed);
    story->file = options.save;
  }
  console.out << full_report(console, summarise_with_cause(*story, run(*story)), {});
  if (options.save.empty())
    console.out << "To edit or draw it: add --save scenario.json, then " << program_name()
                << " export scenario.json --out timeline.svg\n";
  return as_expected;
}

int matrix_command(const Options& options, const CommandContext& context) {
  const Console& console = context.console;
  if (!options.show.empty()) return show(options, context.lock_command(), console);
  LockFinder find_lock(options);
  std::vector<const Algorithm*> locks;
  if (context.lock_command()) locks.push_back(find_lock(command_algorithm));
  for (const std::string& name : options.locks) {
    locks.push_back(find_lock(name));
    if (locks.back() == nullptr) return refuse(console, "matrix", "there is no lock \"" + name + "\": see lockstep list algorithms");
  }
  if (locks.empty()) {
    for (const std::string_view name : most_used) locks.push_back(find_lock(name));
    for (const Algorithm& lock : algorithms())
      if (!lock.is_latch && std::find(locks.begin(), locks.end(), &lock) == locks.end()) locks.push_back(&lock);
  }

  Progress progress(console.err, console.err_is_terminal, 1, "cells");
  const auto cells = matrix::run_all(locks, {.fenced = options.fenced,
                                             .jobs = options.jobs,
                                             .progress = [&](std::size_t done, std::size_t total) { progress.show(done, total, ""); },
                                             .is_interrupted = context.is_interrupted,
                                             .watches = options.watches,
                                             .lock_command = context.lock_command()});
  progress.clear();
  if (!cells) {
    console.err << "interrupted\n";
    return interrupted;
  }
  console.out << matrix::table_text(*cells, options.markdown);
  if (options.markdown) return as_expected;
  console.out << "\n-       no violation found\n"
                 "waits   other clients block while the fault lasts\n"
                 "stuck   lock unavailable for over 2 min after the fault\n"
                 "other   foreign release: a client deleted or renewed another's lock\n"
                 "two     two holders: mutual exclusion violated\n"
                 "DATA    data corrupted: a lost update or stale write\n"
                 "+       needs a second fault: a partition that leaves the lock on a bare\n"
                 "        majority, or on the master alone. No other pairs were searched\n"
                 "        (empty: there is no replica to fail over to)\n"
                 "*       a violation even without a fault: see LOCK/calm\n\n";
  for (const matrix::TroubleWords& row : matrix::troubles()) console.out << fmt::format("{:<14} {}\n", row.name, row.text);
  std::uint64_t runs = 0;
  for (const matrix::Cell& cell : *cells) runs += cell.runs;
  console.out << (options.watches
                      ? "\nAssumed: the holder watches its lock's loss signal, if there is one, and abandons its work when\n"
                        "it fires. That does not stop a write that has passed the last check.\n"
                      : "\nAssumed: the holder does not watch for the loss of its lock, and continues, unless the library has\n"
                        "an obligatory callback. --watch assumes that it does.\n")
              << "Each cell is the worst found over the fault's program points and lengths, in " << runs << " runs in all.\n";
  console.out << "\nThe run behind a cell: " << program_name() << " matrix --show "
              << shell_word(cells->front().lock + "/holder-pause")
              << lock_command_flag(context.lock_command()) << (options.majority ? " --majority" : "")
              << (options.fenced ? " --fenced" : "") << (options.watches ? " --watch" : "") << "\n";
  return as_expected;
}

}  // namespace

Action add_matrix(CLI::App& app, const CommandContext& context) {
  CLI::App* command = app.add_subcommand("matrix", "Search every lock with every kind of fault, and tabulate the worst");
  command->footer(matrix_examples);
  auto options = std::make_shared<Options>();
  command->add_option("LOCK", options->locks, "Only these locks: names, or Lua files")->type_name("");
  command->add_flag("--fenced", options->fenced, "The store checks fencing tokens, for locks that issue them");
  command->add_flag("--watch", options->watches, "The holder watches its lock's loss signal, and abandons its work");
  command->add_flag("--majority", options->majority, "The lock of --lock-command gets five independent nodes, not one");
  command->add_option("--show", options->show, "Print the full report of one cell")->type_name("LOCK/FAULT");
  command->add_option("--save", options->save, "With --show: save the cell's scenario to this file")->type_name("FILE.json");
  command->add_flag("--markdown", options->markdown, "Print only the table, as Markdown");
  command->add_option("--threads", options->jobs, "Number of parallel runs (default: one per core)")->type_name("N");
  return [options, context] { return matrix_command(*options, context); };
}

}  // namespace lockstep
