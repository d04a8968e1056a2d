// The lock of a client's program in a real run: each call goes to the client's worker.
#pragma once

#include "algorithms/user/background.hpp"
#include "algorithms/user/held_leases.hpp"
#include "extras/confirm/worker.hpp"

namespace lockstep::confirm {

class WorkerLock final : public Lock {
 public:
  using WorkerOf = std::function<Worker&(const Process&)>;

  WorkerLock(const LockOptions& options, WorkerOf worker_of) : options_(options), worker_of_(std::move(worker_of)) {}
  ~WorkerLock() override;

  void begin(Client& client, LeaseHolder& holder) override;
  Task<AcquireResult> acquire(Client& client, Resource resource) override;
  Task<Outcome> release(Client& client, Lease lease) override;
  Task<AcquireResult> extend(Client& client, Lease lease) override;
  Task<void> end(Client& client) override;

 private:
  struct Answer {
    WorkerLine line;
    LocalTime valid_until;
  };

  Task<Answer> call(std::string_view verb, std::string rest);
  /// Of a line that has just come. `since`: when the call began.
  LocalTime validity_of(const WorkerLine& line, TrueTime since) const;
  void take_report(const WorkerLine& line);
  Task<void> tell_program(WorkerLine line, LocalTime valid_until);

  const LockOptions& options_;
  WorkerOf worker_of_;
  Worker* worker_ = nullptr;
  Client* client_ = nullptr;
  LeaseHolder* holder_ = nullptr;
  HeldLeases leases_;
  Background reports_;
};

}  // namespace lockstep::confirm
