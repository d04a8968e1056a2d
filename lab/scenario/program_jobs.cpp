// What a worker does: one job after the other, each under its lock.
#include "lab/scenario/program.hpp"

namespace lockstep {
namespace {

constexpr int quarters = 4;

int parts_of(const JobsSpec& jobs) { return jobs.writes == JobWrites::throughout ? quarters : 1; }

/// From the grant to the release.
std::vector<StepKind> body_of(const JobsSpec& jobs) {
  const bool reads = jobs.writes != JobWrites::never && jobs.writes != JobWrites::at_the_end;
  std::vector<StepKind> kinds;
  if (jobs.shows_token) kinds.push_back(StepKind::raise_fence);
  for (int part = 0; part < parts_of(jobs); ++part) {
    if (reads) kinds.push_back(StepKind::read);
    if (jobs.writes == JobWrites::at_the_start) kinds.push_back(StepKind::write);
    kinds.push_back(StepKind::work);
    if (jobs.writes != JobWrites::never && jobs.writes != JobWrites::at_the_start) kinds.push_back(StepKind::write);
  }
  return kinds;
}

}  // namespace

JobSteps::JobSteps(const JobsSpec& jobs, NodeId store) : parts_(parts_of(jobs)) {
  steps_.push_back({.kind = StepKind::acquire, .if_refused = IfRefused::next_round, .within = jobs.wait_at_most});
  if (jobs.if_refused == JobRefused::skip) steps_.front().within = Duration(0);
  for (const StepKind kind : body_of(jobs)) steps_.push_back({.kind = kind});
  steps_.push_back({.kind = StepKind::release});
  acquire = {.step = &steps_.front()};
  for (std::size_t i = 1; i + 1 < steps_.size(); ++i) body.push_back({.step = &steps_[i], .store = store});
  release.push_back({.step = &steps_.back()});
}

void JobSteps::begin(const Job& job) {
  acquire.resource = release.front().resource = job.lock;
  for (BoundStep& step : body) step.resource = job.record;
  for (Step& step : steps_)
    if (step.kind == StepKind::work) step.duration = Distribution::constant(job.takes / parts_);
}

void ClientProgram::does_jobs(JobQueue& queue, const JobsSpec& jobs, NodeId store) {
  queue_ = &queue;
  jobs_ = &jobs;
  job_steps_ = std::make_unique<JobSteps>(jobs, store);
}

Task<void> ClientProgram::do_jobs(Client& client) {
  for (;;) {
    Job& job = co_await queue_->next(client.strand());
    co_await do_job(client, job);
    memory_->is_idle = true;
  }
}

Task<void> ClientProgram::do_planned_jobs(Client& client) {
  for (Job& job : queue_->jobs()) {
    const WallTime planned(Process::unix_epoch_of_start + job.due.since_zero());
    if (client.wall_now() > planned || job.number <= cancelled_job_) continue;  // it was busy at that time
    // It sleeps as long as it takes by its wall clock, which may be set back meanwhile.
    for (Duration left; (left = planned - client.wall_now()) > Duration(0);) co_await client.sleep_for(left);
    if (jobs_->late_at_most && client.wall_now() - planned > *jobs_->late_at_most) continue;
    co_await do_job(client, job);
    memory_->is_idle = true;
  }
}

void ClientProgram::record_job(Client& client, FactKind kind, Outcome outcome) {
  memory_->is_doing_job = kind == FactKind::job_begun;
  world_->recorder().record({.kind = kind,
                             .outcome = outcome,
                             .process = client.process().id(),
                             .resource = memory_->job->lock,
                             .acquisition = client.serving(),
                             .value = memory_->job->number});
}

Task<void> ClientProgram::do_job(Client& client, Job& job) {
  job_steps_->begin(job);
  memory_->job = &job;
  memory_->is_idle = false;
  {
    const JobTry only_one(job);
    if (co_await acquire(client, job_steps_->acquire) != Flow::next) co_return;
  }
  const MonotonicTime granted = client.monotonic_now();
  co_await client.strand().checkpoint();
  // Somebody may have done it between the look at the table and the grant.
  if (jobs_->every || !job.is_done) {
    record_job(client, FactKind::job_begun);
    memory_->was_turned_away = false;
    memory_->reads.clear();  // of other jobs
    co_await run_steps(client, job_steps_->body);
    const bool is_done = !innermost()->abandoned && !memory_->was_turned_away;
    job.is_done = job.is_done || is_done;
    record_job(client, FactKind::job_ended, is_done ? Outcome::yes : Outcome::no);
  }
  if (jobs_->lock_at_least_for) co_await client.sleep_for(*jobs_->lock_at_least_for - (client.monotonic_now() - granted));
  co_await run_steps(client, job_steps_->release);
}

}  // namespace lockstep
