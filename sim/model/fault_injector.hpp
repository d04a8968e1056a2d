// Makes faults happen: at a time, when the trace shows a fact, or at random.
//
// A fault triggered by a fact without delay takes effect inside the event that recorded the fact, before the
// process concerned can do anything else; only crashes, restarts and cancellations wait for the event to end. All its draws
// come from streams named after the fault ("fault/stop alice/for"), so another fault changes nothing for this one.
#pragma once

#include <string>
#include <vector>

#include "sim/kernel/choices.hpp"
#include "sim/model/fault.hpp"
#include "sim/model/fault_targets.hpp"
#include "sim/model/network.hpp"
#include "sim/model/recorder.hpp"
#include "sim/model/trigger_count.hpp"

namespace lockstep {

class Process;
class Server;

class FaultInjector : public Recorder::Watcher {
 public:
  /// `processes` by process number; `servers` likewise, nullptr where a process is no server.
  FaultInjector(Simulator& simulator, Network& network, Choices& choices, std::vector<Process*> processes,
                std::vector<Server*> servers);

  void add(Fault fault);
  void set_filter(FaultFilter filter) { filter_ = std::move(filter); }
  /// Whether any fault waits for a fact, so that facts must be shown to this watcher.
  bool watches() const { return !watching_.empty() || aims_; }

  /// What its streams are named after.
  std::string name_of(std::size_t index) const;
  /// When it first began; TrueTime::max(): it has not.
  TrueTime first_begin(std::size_t index) const { return faults_[index].first_begin; }

  void saw(const Fact& fact) override;
  /// As if the fact that this fault waits for had just been recorded.
  void trigger(std::size_t index);

 private:
  struct Armed {  // a fault and what it draws from
    Fault fault;
    Stream intervals, delays, lengths, chances, picks;
    TriggerCount count{};
    std::size_t links_in_force = 0;  // begun and not ended
    TrueTime first_begin = TrueTime::max();
  };
  /// One occurrence, scheduled to begin or to end.
  struct Action {
    std::size_t fault = 0;
    bool ends = false;
    std::vector<ProcessId> processes;
    std::vector<std::uint32_t> lives;  // of an end: in which life of each process it began
  };

  /// A fault of a kind that changes how fast a process or a clock of it goes, from its begin to its end.
  struct InForce {
    std::size_t fault = 0;
    ProcessId process;
  };

  void schedule_next(std::size_t index, Duration from_now);
  void schedule(Duration from_now, Action action);
  void act(std::uint32_t handle);
  /// Gives it its target first, if it has an aim.
  void aim_and_begin(Action action);
  void begin(Action action);
  void end(const Action& action);
  using Links = std::vector<std::pair<ProcessId, ProcessId>>;
  static Links links_around(const std::vector<ProcessId>& targets, const Fault& fault);
  void begin_links(const Fault& fault, const Links& links);
  void end_links(const Fault& fault, const Links& links);
  /// Gives the life of the process that it concerns, or no_life when it had no effect.
  std::uint32_t begin_one(std::size_t index, ProcessId process, Duration lasts);
  void schedule_end(const Fault& fault, const Action& action, std::optional<Duration> lasts,
                    const std::vector<std::uint32_t>& lives);
  /// How long it must stay down from now on, by its operator's choice.
  Duration stays_away(ProcessId process) const;
  void end_one(std::size_t index, ProcessId process, std::uint32_t life);
  /// Sets what the faults of this kind that are in force on `process` amount to together.
  void apply_together(FaultKind kind, ProcessId process);
  static constexpr std::uint32_t no_life = ~std::uint32_t{0};

  Simulator* simulator_;
  Network* network_;
  Choices* choices_;
  std::vector<Process*> processes_;
  std::vector<Server*> servers_;
  EventKind kind_;
  FaultFilter filter_;
  std::vector<Armed> faults_;
  std::vector<Action> actions_;
  std::vector<std::uint32_t> free_actions_;
  std::vector<InForce> in_force_;  // in the order in which they began
  std::vector<std::size_t> watching_;  // those that wait for a fact
  bool aims_ = false;
  FaultTargets targets_;
  std::vector<Action> without_holder_;  // they wait for the next grant
};

}  // namespace lockstep
