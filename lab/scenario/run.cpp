#include "lab/scenario/run.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "algorithms/registry.hpp"
#include "algorithms/user/user_locks.hpp"
#include "lab/scenario/format/workload.hpp"
#include "sim/check/words.hpp"
#include "sim/kernel/assert.hpp"
#include "sim/kernel/defect.hpp"
#include "lab/scenario/build.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/lock_keys.hpp"
#include "lab/scenario/program_name.hpp"
#include "lab/scenario/retirer.hpp"
#include "lab/scenario/run_stop.hpp"

namespace lockstep {
namespace {

/// After so many events a run is looked at, whatever happens in it.
constexpr std::uint64_t events_unseen = 4096;

/// Ends a run by what it does: this is the guard that no file gets past.
class SizeGuard {
 public:
  SizeGuard(World& world, const Scenario& scenario, const RunOptions& options, TrueTime end)
      : world_(&world), scenario_(&scenario), options_(&options), end_(end) {}

  void check() {
    const std::uint64_t events = world_->simulator().executed();
    const TrueTime now = world_->simulator().now();
    RunStop::throw_if_wanted();
    if (options_->progress) options_->progress(now);
    if (events > options_->events_max) refuse(fmt::format("it exceeds the limit of {} events", options_->events_max));
    if (world_->trace().facts().size() > limits::facts)
      refuse(fmt::format("it has to keep its trace, whose limit is {} million events", limits::facts / 1'000'000));
    if (events < forecast_events_ + limits::events_between_forecasts) return;
    const double parts = static_cast<double>((end_ - now).count()) / static_cast<double>((now - forecast_at_).count() + 1);
    const double tolerance = has_endless_work(*scenario_) ? 1 : 10;  // other clients may finish long before the end
    if (parts * static_cast<double>(events - forecast_events_) > tolerance * limits::events)
      refuse(fmt::format("at this rate it exceeds the limit of {:.0f} billion", limits::events / 1e9));
    forecast_events_ = events;
    forecast_at_ = now;
  }

 private:
  [[noreturn]] void refuse(const std::string& limit) const {
    throw TooMuchWork(fmt::format(
        "{}: stopped at {} of {}, after {} simulator events, since {}: shorten the run, or slow down its clients (is there a "
        "loop without a sleep?)",
        scenario_->file, words_of(world_->simulator().now()), format_duration(scenario_->duration), world_->simulator().executed(), limit));
  }

  World* world_;
  const Scenario* scenario_;
  const RunOptions* options_;
  TrueTime end_, forecast_at_{};
  std::uint64_t forecast_events_ = 0;
};

/// Shows a run to its observers and ends it when one of them wants that.
class Audience : public Recorder::Watcher {
 public:
  Audience(World& world, const std::vector<RunObserver>& observers) : world_(&world), observers_(&observers) {}

  /// What has been recorded while the world was wired; then it looks on, and the world begins.
  void begin() {
    for (std::size_t i = 0; i < world_->trace().facts().size(); ++i) {
      const Fact fact = world_->trace().facts()[i];
      ask(&fact);
    }
    world_->recorder().add_watcher(*this);
    world_->run_until(TrueTime(), 0);  // starts everybody
  }
  void saw(const Fact& fact) override { ask(&fact); }

  /// False: there is more to do.
  bool run_until(TrueTime end) {
    Simulator& simulator = world_->simulator();
    for (std::uint64_t i = 0; i < events_unseen; ++i) {
      if (word_ != WatchWord::go_on) return true;
      if (!simulator.step(end)) return world_->run_until(end);  // the rest of the time, in which nothing happens
      if (simulator.executed() >= asked_at_ + events_unseen) ask(nullptr);
    }
    return false;
  }
  bool gave_up() const { return word_ == WatchWord::give_up; }

 private:
  void ask(const Fact* fact) {
    Simulator& simulator = world_->simulator();
    asked_at_ = simulator.executed();
    for (const RunObserver& observer : *observers_) {
      if (word_ != WatchWord::go_on) return;  // the event goes on to its end
      word_ = observer({.fact = fact, .trace = world_->trace(), .at = simulator.now(), .events = asked_at_});
    }
    if (word_ != WatchWord::go_on) simulator.stop();
  }

  World* world_;
  const std::vector<RunObserver>* observers_;
  WatchWord word_ = WatchWord::go_on;
  std::uint64_t asked_at_ = 0;
};

Run simulate(const Scenario& scenario, const RunOptions& options, bool has_user_lock = false) {
  Run result;
  result.seed = options.seed.value_or(scenario.seed);
  set_replay_hint(program_name() + " run " + scenario.file + options.changes + " --seed " + std::to_string(result.seed));

  BuiltWorld built(scenario, result.seed, true, options.oracle);
  World& world = built.world();
  if (options.fault_filter) {
    built.filter_faults(options.fault_filter);
  } else if (options.records_details && options.oracle == nullptr && !has_user_lock) {
    built.filter_faults([all = &result.fault_occurrences.emplace()](const FaultOccurrence& one) {
      all->push_back(one);
      return true;
    });
  }
  if (options.watcher != nullptr) world.simulator().watch(*options.watcher);
  if (options.defers_digest) world.trace().defer_digest();
  if (options.records_details) world.recorder().switch_details_on();
  const TrueTime end(options.until ? std::min(*options.until, scenario.duration) : scenario.duration);
  SizeGuard guard(world, scenario, options, end);
  std::optional<Retirer> retirer;
  const auto retire_if_due = [&] {
    if (!retirer && options.retiring && !has_user_lock && can_retire(scenario))
      retirer.emplace(world, scenario, options, end);
    if (retirer) retirer->retire_if_due();
  };
  const std::uint64_t events_at_once = options.retiring ? std::min<std::uint64_t>(events_unseen, options.retiring->later_parts) : events_unseen;
  std::optional<Audience> audience;  // sees the last fact, too
  if (!options.observers.empty()) audience.emplace(world, options.observers).begin();
  while (!(audience ? audience->run_until(end) : world.run_until(end, events_at_once))) {
    guard.check();
    retire_if_due();
  }
  result.given_up = audience && audience->gave_up();
  if (retirer) retirer->retire_rest();
  world.recorder().record({.kind = FactKind::ended});

  result.counters.events = world.simulator().executed();
  result.counters.messages = world.network().delivered();
  for (const auto& client : world.clients()) {
    result.counters.requests += client->requests();
    result.counters.timeouts += client->timeouts();
  }
  const auto length = static_cast<double>(std::max<std::int64_t>(world.simulator().now().ns(), 1));
  result.servers.reserve(world.all_servers().size());
  for (const auto& server : world.all_servers()) {
    result.servers.push_back({.name = std::string(world.trace().name_of(server->id())),
                              .busy = server->busy_time(),
                              .commands = server->commands(),
                              .queue_longest = server->queue_longest(),
                              .queue_mean = server->queue_area() / length,
                              .waited = Duration(static_cast<std::int64_t>(server->queue_area()))});
  }
  result.choices = world.choices().recorded();
  result.queued_arrivals = built.queued_arrivals();
  result.trace = std::move(world.trace());
  result.history = History(result.trace);
  if (has_user_lock && attribute_keys_to_locks(result.trace, result.history)) result.history = History(result.trace);
  result.bounds = scenario.bounds;
  result.fault_begins = built.fault_begins();
  if (!result.given_up) result.violations = check_all(result.trace, result.history, scenario.bounds);
  if (retirer) retirer->complete(result);
  return result;
}

const Algorithm* as_user_lock(const LockOptions& options) {
  const bool is_external = lua_source_of(options) != nullptr || options.name == command_algorithm;
  return is_external ? find_algorithm(options.name) : find_registered_algorithm(options.name);
}

const Algorithm* user_lock_in(const Scenario& scenario) {
  if (const Algorithm* common = as_user_lock(scenario.algorithm)) return common;
  for (const ClientSpec& client : scenario.clients)
    if (const Algorithm* own = client.algorithm ? as_user_lock(*client.algorithm) : nullptr) return own;
  return nullptr;
}

}  // namespace

bool can_retire(const Scenario& scenario) {
  return !scenario.jobs && check_numbers().size() == check_count && user_lock_in(scenario) == nullptr;
}

Run run(const Scenario& scenario, const RunOptions& options) {
  const Algorithm* user_lock = user_lock_in(scenario);
  if (user_lock == nullptr) return simulate(scenario, options);
  const DefectsThrow defects_throw;  // a lock can violate a precondition of the simulator
  try {
    if (user_lock->name == command_algorithm && scenario.lock_command.take_first_use())
      for (int repeat = 0; repeat < 2; ++repeat)
        simulate(scenario, {.seed = options.seed, .until = options.until, .events_max = options.events_max});
    return simulate(scenario, options, true);
  } catch (const RunError&) {
    throw;
  } catch (const RunStopped&) {
    throw;
  } catch (const std::exception& error) {
    throw LockError(fmt::format("the run with the lock {} failed: {}", user_lock->name, error.what()));
  } catch (...) {
    throw LockError(fmt::format("the lock {} threw something that is not a std::exception", user_lock->name));
  }
}

}  // namespace lockstep
