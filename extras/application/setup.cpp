#include "extras/application/setup.hpp"

#include <fmt/format.h>

#include "lab/report/progress.hpp"
#include "lab/scenario/variation.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/kernel/phrases.hpp"

namespace lockstep::application {
namespace {

/// A replay may stand in a debugger.
constexpr std::chrono::seconds replay_patience = 24h, setup_patience = 15min;

}  // namespace

void run_setup(Adapter& adapter, const Session& session, decltype(RunSettings::explore) explore) {
  adapter.patience = session.replay.empty() ? setup_patience : replay_patience;
  Test setup;
  setup.processes = {{.name = "setup"}};
  setup.timeout = 24h;
  const RunRecord run = run_test(setup, setup.plain_schedule(), adapter,
                                 {.cache = Conversations::Cache::unused,
                                  .should_stop = session.is_interrupted,
                                  .explore = std::move(explore),
                                  .postgres = session.postgres});
  if (run.failure)
    throw RunError(
        fmt::format("the test's setup {}\n{}",
                    run.failure->kind == Failure::Kind::stuck ? "does not end" : "failed: " + run.failure->message,
                    run.failure->traceback));
  if (run.is_cut_short && run.steps.size() > steps_max)
    throw RunError(fmt::format("the test's setup has over {} commands", steps_max));
}

std::chrono::seconds patience_after(const FirstSetup& setup, const Session& session) {
  if (!session.replay.empty()) return replay_patience;
  return std::max(60s, std::chrono::seconds(static_cast<std::int64_t>(3 * setup.seconds)));
}

RepeatedSetups::RepeatedSetups(const Session& session, const FirstSetup& first, const std::string& draw)
    : session_(session),
      first_(first),
      reason_("an import draws a value that differs between processes" + (draw.empty() ? "" : ", at " + draw)) {}

/// The processes get the first setup's data, which they would not find under other names.
void RepeatedSetups::require_same_writes(const RunRecord& repeated) const {
  std::set<std::uint64_t> known;
  for (const Step& step : first_.run.steps) known.insert(step.content);
  for (const Step& step : repeated.steps)
    if (step.is_on_connection() && !known.contains(step.content) &&
        std::any_of(step.accesses.begin(), step.accesses.end(), std::mem_fn(&Access::changes_value)))
      throw RunError(
          fmt::format("it wrote other data than the first time, which is what the processes get:\n  {}: {}\n"
                      "Draw that value in the test's body, or make it a constant.",
                      step.place, step.text));
}

void RepeatedSetups::repeat(OwnSetup& own) const {
  std::size_t calls = 0;
  run_setup(own.adapter, session_, [&](const Json& action, const RunRecord& run, const auto&) -> std::optional<Json> {
    if (calls < first_.results.size()) return first_.results[calls++];
    if (session_.replay.empty()) require_same_writes(run);
    own.path = action.at("forks");
    return std::nullopt;
  });
  if (own.path.empty()) throw RunError("it ended before explore.");
}

std::string RepeatedSetups::forks_as(const std::string& identity) {
  std::unique_lock guard(mutex_);
  OwnSetup& own = setups_[identity];
  guard.unlock();
  const std::lock_guard starting(own.mutex);
  if (own.path.empty() && own.error.empty()) try {
      own.adapter.command = fmt::format("export LOCKSTEP_IMPORT_AS={}; {}", shell_word(identity), session_.command);
      const Stopwatch stopwatch;
      repeat(own);
      seconds_ += stopwatch.seconds();
    } catch (const RunError& error) {
      own.error = fmt::format("No verdict: the setup is repeated for each process, because {}. This time {}", reason_,
                              error.what());
    }
  if (!own.error.empty()) throw RunError(own.error);
  return own.path;
}

std::string RepeatedSetups::cost_text() const {
  if (setups_.empty()) return "";
  return fmt::format(", {:.0f} s to repeat it {} ({})", seconds(), counted(setups_.size(), "time"), reason_);
}

}  // namespace lockstep::application
