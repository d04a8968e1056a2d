#include "sim/kernel/sleep.hpp"

#include <algorithm>

#include "sim/kernel/simulator.hpp"

namespace lockstep {

void Sleep::await_suspend(std::coroutine_handle<> caller) {
  frame = caller;
  if (!strand().running()) [[unlikely]]  // its process was stopped when it wanted to: it falls asleep afterwards
    return strand().park(*this, [](Waiter& self) {
      self.strand().simulator().arm(self, static_cast<Sleep&>(self).length_);
    });
  strand().simulator().arm(*this, length_);
}

void Sleep::end_now() {
  if (!waiting()) return;
  strand().simulator().disarm(*this);
  strand().simulator().arm(*this, Duration(0));
}

void Work::await_suspend(std::coroutine_handle<> caller) {
  frame = caller;
  if (!strand().running()) [[unlikely]] return strand().park(*this, &Work::begin);
  begin(*this);
}

void Work::begin(Waiter& waiter) {
  auto& self = static_cast<Work&>(waiter);
  if (self.slowness_ != nullptr && *self.slowness_ != self.factor_) [[unlikely]] {
    const double change = *self.slowness_ / std::exchange(self.factor_, *self.slowness_);
    self.length_ = Duration(static_cast<std::int64_t>(static_cast<double>(self.length_.count()) * change));
  }
  self.began_ = self.strand().running_time();
  self.stopped_before_ = self.strand().stopped_for();
  self.strand().simulator().arm(self, self.length_);
}

void Work::change_speed(Strand& strand) {
  for (Waiter* const waiter : strand.simulator().waits_of(strand, &Work::due)) {
    auto& work = static_cast<Work&>(*waiter);
    if (work.slowness_ == nullptr || *work.slowness_ == work.factor_) continue;
    work.length_ -= std::min(work.length_, strand.running_time() - work.began_);
    strand.simulator().disarm(work);
    begin(work);
  }
}

void Work::due(Waiter& waiter) {
  auto& self = static_cast<Work&>(waiter);
  Strand& strand = self.strand();
  strand.simulator().disarm(self);
  const Duration stopped = strand.stopped_for() - self.stopped_before_;
  const Duration done = strand.running_time() - self.began_;
  if (done < self.length_ && stopped > Duration(0)) [[unlikely]]
    return strand.simulator().arm(self, self.length_ - done);
  self.frame.resume();
}

}  // namespace lockstep
