// The jobs of a run, and who is free to do them.
//
// When a job comes and how long it takes is drawn before the run begins. So the same seed has the same jobs whatever
// lock guards them, and comparisons are about the lock.
//
// The table of what is done is exact and costs no time: it stands for the users' own database, which is not what is
// tried here. A worker looks into it when it has got the lock, as a careful program does. Jobs that are planned have no
// such table: a scheduler that reads "every night at two" knows nothing of the others.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "sim/kernel/simulator.hpp"
#include "sim/model/recorder.hpp"
#include "lab/scenario/format/scenario.hpp"

namespace lockstep {

class World;

struct Job {
  std::int64_t number = 0;  ///< counted from 1
  TrueTime due{};
  Duration takes{0};
  Duration until_polled{0};  ///< from then on another worker looks at it, if any does: nobody's clock began with this job
  Resource lock{};
  Resource record{};      ///< the register that it reads and writes
  bool is_done = false;
  bool is_tried = false;  ///< it waits for a worker, or one is asking for its lock
};

/// The jobs of a run in order of time, without their resources.
std::vector<Job> draw_jobs(const Scenario& scenario, Choices& choices);

/// A worker's try to get the lock of a job. Until it has ended, with the worker's life if need be, nobody else tries.
class JobTry {
 public:
  explicit JobTry(Job& job) : job_(&job) {}
  JobTry(const JobTry&) = delete;
  JobTry& operator=(const JobTry&) = delete;
  ~JobTry() { job_->is_tried = false; }

 private:
  Job* job_;
};

class JobQueue {
 public:
  /// Needs: this outlives the world.
  JobQueue(World& world, const JobsSpec& spec, std::vector<Job> jobs);
  JobQueue(const JobQueue&) = delete;
  JobQueue& operator=(const JobQueue&) = delete;

  /// All of them: planned jobs are known in advance.
  std::span<Job> jobs() { return jobs_; }

  /// `Job& job = co_await queue.next(client.strand())`: as soon as there is something to do for this worker.
  class Next;
  Next next(Strand& strand);

 private:
  /// The job at this place comes, or another worker looks at it.
  void look_at(std::uint32_t place);
  void hand_out();

  Simulator* simulator_;
  Recorder* recorder_;
  bool are_planned_;
  std::optional<Duration> polls_;
  EventKind look_kind_;
  std::vector<Job> jobs_;
  std::uint32_t come_ = 0;              // how many have
  std::vector<std::uint32_t> waiting_;  // for a worker
  std::vector<Next*> idle_;             // the one that has been so for longest first
};

class [[nodiscard]] JobQueue::Next : public Waiter {
 public:
  Next(JobQueue& queue, Strand& strand) : Waiter(strand), queue_(&queue) {}
  ~Next();

  bool await_ready() const noexcept { return false; }
  void await_suspend(std::coroutine_handle<> caller);
  Job& await_resume() noexcept {
    is_taken_ = true;
    return *job_;
  }

 private:
  friend class JobQueue;
  void wait();

  JobQueue* queue_;
  Job* job_ = nullptr;
  bool is_taken_ = false;
};

inline JobQueue::Next JobQueue::next(Strand& strand) { return Next(*this, strand); }

}  // namespace lockstep
