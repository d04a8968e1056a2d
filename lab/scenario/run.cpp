#include "lab/scenario/run.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "algorithms/registry.hpp"
#include "algorithms/user/user_locks.hpp"
#include "sim/check/words.hpp"
#include "lab/scenario/cost/costs.hpp"
#include "sim/kernel/assert.hpp"
#include "sim/kernel/defect.hpp"
#include "lab/scenario/build.hpp"
#include "lab/scenario/format/workload.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/lock_keys.hpp"
#include "lab/scenario/program_name.hpp"

namespace lockstep {
namespace {

/// After so many events a run is looked at, whatever happens in it.
constexpr std::uint64_t events_unseen = 4096;

/// What a scenario asks for can only be estimated before it runs: this is the guard that no file gets past.
void check_size(World& world, const Scenario& scenario, std::uint64_t events_max) {
  const std::uint64_t events = world.simulator().executed(), facts = world.trace().facts().size();
  if (events <= events_max && facts <= limits::facts) return;
  throw TooMuchWork(fmt::format(
      "{}: stopped at {} of {}, after {} simulator events and {} trace events, which exceeds the limit of a run: "
      "shorten it, or slow down its clients (is there a loop without a sleep?)",
      scenario.file, words_of(world.simulator().now()), format_duration(scenario.duration), events, facts));
}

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

/// Goes on to `end`, and forgets each fact once it is measured. `traced` is the run so far.
std::shared_ptr<const cost::Costs> run_untraced(BuiltWorld& built, const Scenario& scenario, const RunOptions& options,
                                                const Trace& traced, TrueTime end) {
  World& world = built.world();
  Trace& trace = world.trace();
  trace.defer_digest();
  cost::Meter meter(scenario, trace, *options.costs, end.since_zero(), true);
  meter.read(traced.facts());
  meter.log().forget_overlaps();
  for (bool is_over = false; !is_over; trace.forget_facts()) {
    is_over = world.run_until(end, events_unseen);
    meter.read(trace.facts());
    if (options.untraced_progress) options.untraced_progress(world.simulator().now());
    const bool has_many_events = static_cast<double>(world.simulator().executed()) > limits::untraced_events;
    if (has_many_events || trace.payload_count() > limits::untraced_payloads)
      throw TooMuchWork(fmt::format("{}: stopped at {} of {}, after {}, which exceeds the limit of a run: shorten it",
                                    scenario.file, words_of(world.simulator().now()), format_duration(scenario.duration),
                                    has_many_events ? fmt::format("{} simulator events", world.simulator().executed())
                                                    : fmt::format("{} commands and replies", trace.payload_count())));
  }
  auto costs = std::make_shared<cost::Costs>(meter.finish(built.queued_arrivals(), world.network().delivered()));
  if (options.costs->sink) costs->names = std::make_shared<const Trace>(trace);
  return costs;
}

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
  const TrueTime last(options.until ? std::min(*options.until, scenario.duration) : scenario.duration);
  const TrueTime end = std::min(last, TrueTime(traced_length(scenario)));
  std::optional<Audience> audience;  // sees the last fact, too
  if (options.observers.empty()) {
    while (!world.run_until(end, events_unseen)) check_size(world, scenario, options.events_max);
  } else {
    audience.emplace(world, options.observers).begin();
    while (!audience->run_until(end)) check_size(world, scenario, options.events_max);
    result.given_up = audience->gave_up();
  }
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
  if (end < last && options.costs != nullptr && options.observers.empty()) {
    result.trace = world.trace().split();
    result.costs = run_untraced(built, scenario, options, result.trace, last);
  } else {
    result.trace = std::move(world.trace());
  }
  result.history = History(result.trace);
  if (has_user_lock && attribute_keys_to_locks(result.trace, result.history)) result.history = History(result.trace);
  result.bounds = scenario.bounds;
  result.fault_begins = built.fault_begins();
  if (!result.given_up) result.violations = check_all(result.trace, result.history, scenario.bounds);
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

std::uint64_t Run::late_overlaps() const { return costs == nullptr ? 0 : costs->locks.overlaps; }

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
  } catch (const std::exception& error) {
    throw LockError(fmt::format("the run with the lock {} failed: {}", user_lock->name, error.what()));
  } catch (...) {
    throw LockError(fmt::format("the lock {} threw something that is not a std::exception", user_lock->name));
  }
}

}  // namespace lockstep
