// Waiting for time to pass on a strand's clock: a sleep, or a computation.
#pragma once

#include <utility>

#include "sim/kernel/strand.hpp"

namespace lockstep {

/// `co_await sleep_for(strand, 5s)`: goes on when the strand's clock has advanced by that much.
class [[nodiscard]] Sleep : public Waiter {
 public:
  Sleep(Strand& strand, Duration length) : Waiter(strand), length_(length) {}
  /// Cuts it short: its coroutine goes on within this instant. Keep a Waker for that, never a pointer to the Sleep.
  void end_now();

  bool await_ready() const noexcept { return length_ <= Duration(0) && strand().running(); }
  void await_suspend(std::coroutine_handle<> caller);
  void await_resume() const noexcept {}

 private:
  Duration length_;
};

inline Sleep sleep_for(Strand& strand, Duration length) { return Sleep(strand, length); }

/// `co_await waker.sleep_for(strand, 5s)`: a sleep that wake() cuts short. A sleeping coroutine can be cancelled at any
/// time, so each of the two lets go of the other when it is destroyed.
class Waker {
 public:
  class [[nodiscard]] Sleeping : public Sleep {
   public:
    Sleeping(Waker& waker, Strand& strand, Duration length) : Sleep(strand, length), waker_(&waker) {
      waker.forget();
      waker.sleeping_ = this;
    }
    ~Sleeping() {
      if (waker_ != nullptr) waker_->forget();
    }

   private:
    friend class Waker;
    Waker* waker_;
  };

  Waker() = default;
  Waker(const Waker&) = delete;
  Waker& operator=(const Waker&) = delete;
  ~Waker() { forget(); }

  Sleeping sleep_for(Strand& strand, Duration length) { return Sleeping(*this, strand, length); }
  /// Ends the latest sleep, if that is still under way.
  void wake() {
    if (sleeping_ != nullptr) sleeping_->end_now();
  }
  /// The present sleep can no longer be woken.
  void forget() {
    if (sleeping_ != nullptr) std::exchange(sleeping_, nullptr)->waker_ = nullptr;
  }

 private:
  Sleeping* sleeping_ = nullptr;
};

/// `co_await work_for(strand, 5s)`: as a sleep, but the time in which the strand is stopped does not count. A timer
/// runs while a process is stopped; a computation does not.
class [[nodiscard]] Work : public Waiter {
 public:
  /// It takes `*slowness` times as long, which may change meanwhile: see change_speed(). Needs: that outlives it.
  Work(Strand& strand, Duration length, const double* slowness = nullptr)
      : Waiter(strand, &Work::due), length_(length), slowness_(slowness) {}
  /// The rest of each work that is under way on this strand is done at its present slowness.
  static void change_speed(Strand& strand);

  bool await_ready() const noexcept { return length_ <= Duration(0) && strand().running(); }
  void await_suspend(std::coroutine_handle<> caller);
  void await_resume() const noexcept {}

 private:
  static void begin(Waiter& waiter);
  static void due(Waiter& waiter);

  Duration length_;  // on the strand's clock, at `factor_`
  const double* slowness_;
  double factor_ = 1;
  Duration began_{0}, stopped_before_{0};
};

inline Work work_for(Strand& strand, Duration length) { return Work(strand, length); }

}  // namespace lockstep
