#include "lab/scenario/jobs.hpp"

#include <algorithm>
#include <utility>

#include "sim/model/world.hpp"

namespace lockstep {

std::vector<Job> draw_jobs(const Scenario& scenario, Choices& choices) {
  const JobsSpec& spec = *scenario.jobs;
  const TrueTime last(spec.last_due(scenario.duration));
  const Distribution until_next =
      spec.every ? Distribution::constant(*spec.every) : Distribution::exponential(*spec.between);
  Stream between = choices.stream("jobs/between"), takes = choices.stream("jobs/takes"),
         polls = choices.stream("jobs/polls");
  const Distribution until_polled = Distribution::uniform(Duration(0), spec.polls.value_or(Duration(0)));
  std::vector<Job> jobs;
  TrueTime due;
  while ((due = due + between.duration(until_next)) <= last)
    jobs.push_back({.number = static_cast<std::int64_t>(jobs.size()) + 1,
                    .due = due,
                    .takes = takes.duration(spec.takes),
                    .until_polled = polls.duration(until_polled)});
  return jobs;
}

JobQueue::JobQueue(World& world, const JobsSpec& spec, std::vector<Job> jobs)
    : simulator_(&world.simulator()),
      recorder_(&world.recorder()),
      are_planned_(spec.every.has_value()),
      polls_(spec.polls),
      look_kind_(simulator_->register_handler(
          [](void* self, std::uint32_t place) { static_cast<JobQueue*>(self)->look_at(place); }, this)),
      jobs_(std::move(jobs)) {
  waiting_.reserve(jobs_.size());
  idle_.reserve(world.clients().size());
  if (!jobs_.empty()) simulator_->post(jobs_.front().due, look_kind_, 0);
}

void JobQueue::look_at(std::uint32_t place) {
  Job& job = jobs_[place];
  const bool comes = place == come_;
  if (comes) {
    recorder_->record({.kind = FactKind::job_due, .resource = job.lock, .value = job.number});
    if (++come_ < jobs_.size()) simulator_->post(jobs_[come_].due, look_kind_, come_);
  }
  if (are_planned_ || job.is_done) return;
  if (polls_) simulator_->post(simulator_->now() + (comes ? job.until_polled : *polls_), look_kind_, place);
  if (std::exchange(job.is_tried, true)) return;
  waiting_.push_back(place);
  hand_out();
}

void JobQueue::hand_out() {
  while (!waiting_.empty() && !idle_.empty()) {
    // One that is stopped takes nothing, unless there is no other.
    auto worker = std::find_if(idle_.begin(), idle_.end(), [](const Next* next) { return next->strand().running(); });
    if (worker == idle_.end()) worker = idle_.begin();
    Next& next = **worker;
    idle_.erase(worker);
    next.job_ = &jobs_[waiting_.front()];
    waiting_.erase(waiting_.begin());
    simulator_->disarm(next);
    simulator_->arm(next, Duration(0));
  }
}

JobQueue::Next::~Next() {
  std::vector<Next*>& idle = queue_->idle_;
  if (job_ == nullptr) idle.erase(std::remove(idle.begin(), idle.end(), this), idle.end());
  if (job_ != nullptr && !is_taken_) job_->is_tried = false;  // it crashed in between
}

void JobQueue::Next::await_suspend(std::coroutine_handle<> caller) {
  frame = caller;
  if (!strand().running()) [[unlikely]]  // it was stopped when it wanted to: it looks afterwards
    return strand().park(*this, [](Waiter& self) { static_cast<Next&>(self).wait(); });
  wait();
}

void JobQueue::Next::wait() {
  strand().simulator().arm_forever(*this);
  queue_->idle_.push_back(this);
  queue_->hand_out();
}

}  // namespace lockstep
