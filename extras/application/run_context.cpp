#include "extras/application/run_context.hpp"

#include <fmt/format.h>

#include <utility>

#include "sim/kernel/assert.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/kernel/random.hpp"
#include "sim/model/process.hpp"

namespace lockstep::application {

RunContext::RunContext(const Test& tested, const Schedule& planned, const RunSettings& chosen)
    : test(tested),
      schedule(planned),
      settings(chosen),
      record{.schedule = {planned.seed, planned.starts, {}}},
      task_kind_(simulator.register_handler(
          [](void* self, std::uint32_t task) {
            std::exchange(static_cast<RunContext*>(self)->tasks_[task], nullptr)();
          },
          this)),
      last_steps_(tested.processes.size() + 1) {
  SIM_ASSERT(schedule.starts.size() == test.processes.size(), "a schedule starts each process");
}

Duration RunContext::wall() const { return Process::unix_epoch_of_start + test.initial.length + now(); }

std::uint64_t RunContext::seed_of(std::size_t process, std::size_t restarts) const {
  const std::uint64_t seed = is_check(process) ? std::uint64_t{settings.varies_check} : schedule.seed;
  return random::hash(fmt::format("{} {} {}", seed, name_of(process), restarts)) >> 32;
}

void RunContext::at(Duration time, std::function<void()> task) {
  simulator.post(TrueTime(std::max(time, now())), task_kind_, static_cast<std::uint32_t>(tasks_.size()));
  tasks_.push_back(std::move(task));
}

void RunContext::in_flight_until(Duration time, std::function<void()> task) {
  ++in_flight_;
  at(time, [this, task = std::move(task)] {
    --in_flight_;
    task();
  });
}

Step& RunContext::note(Step step) {
  step.sent = now();
  record.steps.push_back(std::move(step));
  return take_effect(record.steps.size() - 1);
}

Step& RunContext::take_effect(std::size_t index) {
  Step& step = record.steps[index];
  SIM_ASSERT(step.at == never && step.sent <= now(), "a step takes effect once, after it was sent");
  step.at = now();
  record.order.push_back(index);
  if (step.is_request()) last_steps_[step.process] = {index};
  return step;
}

void RunContext::remark(std::size_t process, std::string text, std::string error) {
  record.remarks.push_back({.process = process,
                            .name = std::move(error),
                            .text = std::move(text),
                            .sent = now(),
                            .sent_after = record.order.size()});
}

void RunContext::refuse(std::size_t step, const std::string& reason) const {
  throw RunError(step == none || record.steps[step].place.empty() ? reason : record.steps[step].place + ": " + reason);
}

Point RunContext::point_of(Point::Side side, std::size_t index) const {
  const Step& step = record.steps[index];
  return {step.process, side, step.name, step.nth};
}

std::optional<Duration> RunContext::planned(Fault::Kind kind, Point::Side side, std::size_t step) const {
  for (const Fault& fault : schedule.faults)
    if (fault.kind == kind && fault.point == point_of(side, step)) return fault.length;
  return std::nullopt;
}

}  // namespace lockstep::application
