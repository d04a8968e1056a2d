// What one client of a scenario does: its steps, carried out with a lock, and the facts about that lock.
//
// The lock algorithm knows nothing of scenarios or traces. This is the application around it: it acquires,
// works, reads, writes and releases as the scenario says, renews leases in the background, and does what "on_expiry" says
// when a lease ends on the client's own clock, "on_refused_renewal" when it hears that a lease is over, and "on_shutdown"
// when it is told to end. Its task can be cancelled at any wait: program_cancel.cpp.
#pragma once

#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "algorithms/registry.hpp"
#include "sim/model/world.hpp"
#include "lab/scenario/arrival_queue.hpp"
#include "lab/scenario/format/scenario.hpp"
#include "lab/scenario/jobs.hpp"
#include "lab/scenario/lock_draws.hpp"

namespace lockstep {

/// A step with its names resolved.
struct BoundStep {
  const Step* step = nullptr;
  Resource resource{};  ///< the lock or the register
  NodeId store{};       ///< for steps that ask a store
  std::vector<BoundStep> body;
  int line = 0;         ///< see CodePosition; zero: a step of a job
  const LockDraw* draw = nullptr;  ///< of an acquire of one of several locks
};

/// The steps of a worker's job: the same for all, with the lock, the register and the length of the one that it is at.
class JobSteps {
 public:
  JobSteps(const JobsSpec& jobs, NodeId store);
  void begin(const Job& job);

  BoundStep acquire;
  std::vector<BoundStep> body, release;

 private:
  int parts_;  // into which its work is divided
  std::vector<Step> steps_;
};

class ClientProgram final : private LeaseHolder {
 public:
  /// Needs: all but `world` outlive the world.
  ClientProgram(World& world, const Algorithm& algorithm, const LockOptions& options, const LockPlace& place,
                const ClientSpec& spec, const std::vector<BoundStep>& steps);

  /// Its first step comes so long after the start of the run, whatever "starts" says.
  void begin_after(Duration begins) { begins_ = begins; }
  /// So that a fault can strike between its last check and a write.
  void record_write_starts() { records_write_starts_ = true; }
  /// Instead of steps it does jobs, one after the other. `store` is asked if they write.
  void does_jobs(JobQueue& queue, const JobsSpec& jobs, NodeId store);
  /// It runs its steps once for each arrival that it takes.
  void serves(ArrivalQueue& arrivals);
  /// The whole program; started again from here after a crash and restart.
  Task<void> run(Client& client);
  /// Instead of the rest: gives up what it was doing, and releases the locks that it has, the last one first.
  Task<void> take_leave(Client& client);
  /// Ends the present wait and all that would follow it, and releases the locks that it holds.
  /// Needs: the client runs, and this is not called from the program itself.
  void cancel(Client& client);

 private:
  /// How the steps of a body go on. Only acquire() gives `next_refused`.
  enum class Flow : std::uint8_t { next, next_refused, next_round, stop };

  struct Held {
    Lease lease;
    AcquisitionId acquisition{};
    bool granted = false;    ///< false: not yet, or refused and remembered for a release that comes "always", or
                             ///< being released
    bool abandoned = false;  ///< its validity ended, or we were told so, and we left
    bool has_expired = false;  ///< abandoned at its expiry, and the library keeps nothing that a release must end
    bool lost = false;         ///< with its session: a new one does not bring it back
    bool enters_unlocked = false;  ///< refused, and the program runs the steps up to the release nevertheless
    bool is_unlocked = false;      ///< it has begun to do so
    LockCallKind call = LockCallKind::none;  ///< in which the task waits; a background renewal is not the task's
    std::uint32_t skipped_acquires = 0;  ///< nested ones since it was abandoned, whose releases are skipped too
    Resource last_refused{};       ///< another lock that was tried while this one was held
    Task<void> renewal;
    Task<void> signal;  ///< of its loss, on the way to the program

    /// By news about `lock`, or about all locks if that is empty.
    bool is_affected(Resource lock) const { return granted && !abandoned && !lost && (!lock || lease.resource == lock); }
  };
  struct LastRead {
    Resource name{};
    std::int64_t value = 0, version = 0;
    bool has_failed = false;
  };
  /// What one run of the program keeps in memory: a crash takes it along.
  struct Memory {
    explicit Memory(ClientProgram& owner) : program(&owner) { owner.memory_ = this; }
    ~Memory() { program->memory_ = nullptr; }
    Memory(const Memory&) = delete;
    Memory& operator=(const Memory&) = delete;

    Held& add(Resource name);
    void drop(const Held& held);

    ClientProgram* program;
    Client* client = nullptr;
    std::unique_ptr<Lock> lock;               // outlives the renewals of what is held
    const Declaration* declaration = nullptr;  // of that lock
    std::vector<std::unique_ptr<Held>> held;  // in the order of acquisition
    std::vector<std::unique_ptr<Held>> free;  // for the next ones: who acquires again and again allocates nothing
    std::vector<LastRead> reads;
    MonotonicTime timer = MonotonicTime::max();  // when the present sleep step is due
    Duration paused_before_timer{0};             // how long the process had been paused when that step began
    bool was_turned_away = false;  // by the store, since the present job began
    Duration queued_for{0};        // the present arrival, until its first acquire has recorded that
    const Job* job = nullptr;      // that a worker is at
    bool is_doing_job = false;     // from `job_begun` to `job_ended`
    bool is_idle = false;          // a worker or a client of a pool that has nothing to do: there is no task to cancel
    bool was_cancelled = false;
    Task<void> doing;       // owns every call of the lock but renewals; is destroyed first, since it uses the rest
  };

  void leases_extended(LocalTime valid_until) override;
  void lease_extended(Resource lock, LocalTime valid_until) override;
  void leases_lost() override;
  void leases_in_doubt() override;
  void lease_in_doubt(Resource lock) override;
  void lease_lost(Resource lock) override;
  void lease_watch_failed(Resource lock) override;
  void leases_rolled_back() override;
  void lose(Resource lock, bool leaves);
  /// The program has been notified, and abandons its work: at once, or in a race with an overdue timer.
  void signal_loss(Held& held);
  Task<void> abandon_when_scheduled(Held& held);
  /// A sleep step of a program that watches for the loss of its lock.
  Task<void> sleep_watching(Client& client, Duration length);
  bool is_timer_overdue() const;
  Duration scheduling_delay();
  bool listens() const { return watches_ || spec_->on_failed_renewal == OnNews::act; }

  Task<void> do_all(Client& client);
  Task<void> release_all_and_end(Client& client);
  Task<void> release_after_cancellation(Client& client);
  void record_job(Client& client, FactKind kind, Outcome outcome = Outcome::none);
  Task<void> await_arrival(Client& client);
  Task<void> serve_arrivals(Client& client);
  Task<void> do_jobs(Client& client);
  Task<void> do_planned_jobs(Client& client);
  Task<void> do_job(Client& client, Job& job);
  /// Until its wall clock shows that so much has passed since the run began.
  Task<void> wait_for_wall_clock(Client& client, Duration shown);
  Task<Flow> run_steps(Client& client, const std::vector<BoundStep>& steps);
  /// Whether the first of these steps belongs to a critical section that was abandoned.
  bool skips(std::span<const BoundStep> rest);
  /// Before a step that the lock should protect.
  void enter_unlocked(Client& client);
  /// Whether this acquire, made while another lock is held, gives up instead of waiting.
  bool backs_off(const BoundStep& bound);
  Task<Flow> acquire(Client& client, const BoundStep& bound);
  Task<void> release(Client& client, const BoundStep& bound);
  Task<void> give_back(Client& client, Held& mine);
  Task<void> extend(Client& client, Resource lock);
  /// Works for `length`, or until the lease has ended if the client watches for that, or hears that it is over.
  Task<void> work(Client& client, Duration length);
  /// false: the store has refused it, or nothing was left to take.
  Task<bool> ask_store(Client& client, const BoundStep& bound);
  std::optional<Request> store_request(const BoundStep& bound);

  Held* held(Resource lock);
  /// The last one that was granted.
  Held* innermost();
  void forget(Client& client, const Held& held);
  /// True when the client is inside and sees on its own clock that it should not be.
  bool too_late(Client& client);
  /// With the locks that were acquired after it.
  void abandon(Client& client, Held& held);
  void start_renewing(Client& client, Resource lock);
  /// What became of a renewal, and what the client does about it. False when it has left on account of that.
  bool renewed(Client& client, Held& mine, const AcquireResult& result);
  LastRead& last_read(Resource name);
  void record(Client& client, FactKind kind, const Held& held, Outcome outcome = Outcome::none);

  World* world_;
  const Algorithm* algorithm_;
  const LockOptions* options_;
  const LockPlace* place_;
  const ClientSpec* spec_;
  const std::vector<BoundStep>* steps_;
  std::optional<Duration> begins_;
  Stream starts_, works_, sleeps_;
  Stream *work_draws_ = &works_, *sleep_draws_ = &sleeps_;
  ArrivalQueue* arrivals_ = nullptr;
  std::optional<Stream> scheduling_;  // few runs need it
  bool watches_;
  bool records_write_starts_ = false;
  const JobsSpec* jobs_ = nullptr;  // of a worker; others have steps
  JobQueue* queue_ = nullptr;
  std::int64_t cancelled_job_ = 0;  // the number of the last one
  std::unique_ptr<JobSteps> job_steps_;
  Memory* memory_ = nullptr;
};

}  // namespace lockstep
