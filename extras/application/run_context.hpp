// What the parts of one run share: its clock, its pending tasks and its record.
//
// Invariants: a step takes effect at most once, so `order` is ascending in time. A task never runs inside another, so
// no part is reentered: each reaches a process only by a task.
#pragma once

#include <deque>

#include "extras/application/run.hpp"

namespace lockstep::application {

class RunContext {
 public:
  RunContext(const Test& tested, const Schedule& planned, const RunSettings& chosen);
  RunContext(const RunContext&) = delete;
  RunContext& operator=(const RunContext&) = delete;

  Duration now() const { return simulator.now().since_zero(); }
  /// Since 1970.
  Duration wall() const;
  bool is_setup() const { return static_cast<bool>(settings.explore); }
  bool is_check(std::size_t process) const { return process == test.processes.size(); }
  std::string name_of(std::size_t process) const { return is_check(process) ? "check" : test.processes[process].name; }
  /// Of its random numbers, after so many restarts.
  std::uint64_t seed_of(std::size_t process, std::size_t restarts) const;
  /// Inspections are compared, so their clocks must agree although only some have to connect first.
  Duration latency_of(std::size_t process) const {
    return is_check(process) && settings.inspected != none ? 0ns : latency;
  }

  void at(Duration time, std::function<void()> task);
  /// For messages, which the end of a run waits for.
  void in_flight_until(Duration time, std::function<void()> task);
  bool has_messages_in_flight() const { return in_flight_ > 0; }

  // A reference to a step lasts until the next one is added.

  /// Adds a step that takes effect at once.
  Step& note(Step step);
  Step& take_effect(std::size_t step);
  void remark(std::size_t process, std::string text, std::string error = "");
  /// Its latest request that has taken effect, if any.
  const std::vector<std::size_t>& last_step_of(std::size_t process) const { return last_steps_[process]; }

  /// Throws a RunError with the place of the step, which may be none.
  [[noreturn]] void refuse(std::size_t step, const std::string& reason) const;

  Point point_of(Point::Side side, std::size_t step) const;
  /// Its length, if the schedule has such a fault.
  std::optional<Duration> planned(Fault::Kind kind, Point::Side side, std::size_t step) const;

  const Test& test;
  const Schedule& schedule;
  const RunSettings& settings;
  Simulator simulator;
  RunRecord record;

 private:
  std::deque<std::function<void()>> tasks_;
  EventKind task_kind_;
  std::size_t in_flight_ = 0;
  std::vector<std::vector<std::size_t>> last_steps_;
};

}  // namespace lockstep::application
