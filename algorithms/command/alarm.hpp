// Waits that something other than their own coroutine ends or moves.
#pragma once

#include <functional>
#include <utility>

#include "sim/kernel/combinators.hpp"

namespace lockstep {

/// Calls a function when its time has come, on the monotonic clock, and the process runs.
class Alarm : private Waiter {
 public:
  Alarm(Strand& owner, std::function<void()> ring) : Waiter(owner, &Alarm::due), ring_(std::move(ring)) {}

  void set(Duration length) {
    cancel();
    strand().simulator().arm(*this, length);
  }
  void cancel() {
    if (waiting()) strand().simulator().disarm(*this);
  }

 private:
  static void due(Waiter& waiter) {
    auto& self = static_cast<Alarm&>(waiter);
    self.cancel();
    self.ring_();
  }
  std::function<void()> ring_;
};

/// `co_await` goes on after complete(), by an event of that instant.
class Completion : public Waiter {
 public:
  explicit Completion(Strand& owner) : Waiter(owner) {}

  void complete() {
    is_complete_ = true;
    if (!waiting()) return;
    strand().simulator().disarm(*this);
    strand().simulator().arm(*this, Duration(0));
  }

  bool await_ready() const noexcept { return is_complete_ && strand().running(); }
  void await_suspend(std::coroutine_handle<> caller) {
    frame = caller;
    if (is_complete_)
      strand().park(*this);
    else
      strand().simulator().arm_forever(*this);
  }
  void await_resume() const noexcept {}

 private:
  bool is_complete_ = false;
};

}  // namespace lockstep
