// What a client of endless arrivals does: its steps, once for each arrival that it takes.
#include "lab/scenario/program.hpp"

namespace lockstep {

void ClientProgram::serves(ArrivalQueue& arrivals) {
  arrivals_ = &arrivals;
  work_draws_ = &arrivals.streams().works;
  sleep_draws_ = &arrivals.streams().sleeps;
}

Task<void> ClientProgram::await_arrival(Client& client) {
  memory_->is_idle = true;
  const TrueTime arrived = co_await ArrivalQueue::Next(*arrivals_, client.strand(), memory_->lock == nullptr);
  memory_->is_idle = false;
  memory_->queued_for = world_->simulator().now() - arrived;
}

Task<void> ClientProgram::serve_arrivals(Client& client) {
  for (;;) {
    co_await run_steps(client, *steps_);
    // The next arrival inherits nothing.
    while (!memory_->held.empty()) {
      Held& last = *memory_->held.back();
      if (last.granted && !last.has_expired) co_await give_back(client, last);
      forget(client, last);
    }
    memory_->reads.clear();
    co_await await_arrival(client);
  }
}

}  // namespace lockstep
