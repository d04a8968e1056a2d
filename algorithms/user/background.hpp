// What a user's lock runs beside the calls of its program. All of it ends with the lock object.
#pragma once

#include <list>

#include "sim/lock/lock.hpp"

namespace lockstep {

class Background {
 public:
  /// Runs it until it first waits.
  void start(Task<void> task) {
    if (tasks_.size() >= 2 * unfinished_ + 4) unfinished_ = count();
    tasks_.push_back(std::move(task));
    tasks_.back().start();
  }
  /// Of those that have not finished.
  std::size_t count() {
    tasks_.remove_if([](const Task<void>& task) { return task.done(); });
    return tasks_.size();
  }

  // The program may react by cancelling the call that these come from, so it is told just afterwards.
  void report_renewal(Client& client, LeaseHolder& holder, Resource lock, LocalTime valid_until) {
    start(report(client, holder, lock, valid_until));
  }
  void report_loss(Client& client, LeaseHolder& holder, Resource lock) {
    start(report(client, holder, lock, std::nullopt));
  }

 private:
  static Task<void> report(Client& client, LeaseHolder& holder, Resource lock, std::optional<LocalTime> valid_until) {
    co_await client.sleep_for(1ns);
    if (valid_until)
      holder.lease_extended(lock, *valid_until);
    else
      holder.lease_lost(lock);
  }

  std::list<Task<void>> tasks_;
  std::size_t unfinished_ = 0;  // when they were last counted
};

}  // namespace lockstep
