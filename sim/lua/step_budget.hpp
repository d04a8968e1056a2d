// A limit on the steps of all Lua code on one thread, across states and runs.
#pragma once

#include <cstdint>
#include <utility>

namespace lockstep {

/// Counts the steps of Lua locks and of their scripts on servers while it lives. Once it is exceeded, a Lua lock fails.
class LuaStepBudget {
 public:
  explicit LuaStepBudget(std::uint64_t limit) : limit_(limit), outer_(std::exchange(current_, this)) {}
  LuaStepBudget(const LuaStepBudget&) = delete;
  LuaStepBudget& operator=(const LuaStepBudget&) = delete;
  ~LuaStepBudget() { current_ = outer_; }

  /// Does nothing once it is exceeded.
  void add(std::uint64_t steps) {
    if (!is_exceeded()) limit_ += steps;
  }
  bool is_exceeded() const { return spent_ > limit_; }

  /// While one lives, this thread has no budget: for a task that lets other tasks run on its thread.
  class Suspension {
   public:
    Suspension() : suspended_(std::exchange(current_, nullptr)) {}
    Suspension(const Suspension&) = delete;
    Suspension& operator=(const Suspension&) = delete;
    ~Suspension() { current_ = suspended_; }

   private:
    LuaStepBudget* suspended_;
  };

  /// False: this thread has a budget, and it is exceeded.
  static bool spend(std::uint64_t steps) {
    if (current_ == nullptr) return true;
    current_->spent_ += steps;
    return !current_->is_exceeded();
  }

 private:
  static inline thread_local LuaStepBudget* current_ = nullptr;

  std::uint64_t limit_;
  std::uint64_t spent_ = 0;
  LuaStepBudget* outer_;
};

}  // namespace lockstep
