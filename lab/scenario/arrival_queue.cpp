#include "lab/scenario/arrival_queue.hpp"

#include <algorithm>

namespace lockstep {

ArrivalQueue::ArrivalQueue(World& world, const ArrivalsSpec& spec)
    : simulator_(&world.simulator()),
      spec_(&spec),
      arrival_kind_(simulator_->register_handler(
          [](void* self, std::uint32_t) { static_cast<ArrivalQueue*>(self)->arrive(); }, this)),
      between_(world.choices().stream_of_parts({"population/", spec.population, "/interarrival"})),
      streams_{world.choices().stream_of_parts({"population/", spec.population, "/work"}),
               world.choices().stream_of_parts({"population/", spec.population, "/sleep"}),
               world.choices().stream_of_parts({"population/", spec.population, "/lock"})} {
  simulator_->post(TrueTime(between_.duration(spec.between)), arrival_kind_, 0);
}

void ArrivalQueue::arrive() {
  queued_.push_back(simulator_->now());
  simulator_->post(simulator_->now() + between_.duration(spec_->between), arrival_kind_, 0);
  hand_out();
}

void ArrivalQueue::hand_out() {
  while (!queued_.empty() && !idle_.empty()) {
    // One that is paused takes nothing, unless there is no other.
    auto client = std::find_if(idle_.rbegin(), idle_.rend(), [](const Next* one) { return one->strand().running(); });
    if (client == idle_.rend()) client = idle_.rbegin();
    Next& next = **client;
    idle_.erase(std::next(client).base());
    next.is_idle_ = false;
    next.arrived_ = queued_.front();
    queued_.pop_front();
    simulator_->disarm(next);
    simulator_->arm(next, Duration(0));
  }
}

ArrivalQueue::Next::~Next() {
  std::deque<Next*>& idle = queue_->idle_;
  if (is_idle_) idle.erase(std::next(std::find(idle.rbegin(), idle.rend(), this)).base());
}

void ArrivalQueue::Next::await_suspend(std::coroutine_handle<> caller) {
  frame = caller;
  if (strand().running()) return wait();
  // NOLINTNEXTLINE(*-static-cast-downcast): only a Next has this callback
  strand().park(*this, [](Waiter& self) { static_cast<Next&>(self).wait(); });
}

void ArrivalQueue::Next::wait() {
  strand().simulator().arm_forever(*this);
  is_idle_ = true;
  is_new_ ? queue_->idle_.push_front(this) : queue_->idle_.push_back(this);
  queue_->hand_out();
}

}  // namespace lockstep
