// Task<T>: a lazy coroutine that runs on one thread and gives one value.
//
// A Task starts when it is first awaited (or start()ed by a combinator). When it ends it hands back to
// whoever awaits it, directly. Destroying a Task destroys its frame with everything it was waiting for:
// that is how cancellation, a timeout and a crash are modelled. An exception that leaves a coroutine does
// not reach its awaiter: it leaves the event loop and ends the run.
//
// No coroutine outlives an object that it uses. So a Task has one of three owners: the coroutine that awaits it; that
// object or its owner, as a member declared after what it uses; or a strand, if it uses only what lasts as long as the
// strand's process.
#pragma once

#include <optional>
#include <type_traits>
#include <utility>

#include "sim/kernel/assert.hpp"
#include "sim/kernel/coroutine.hpp"
#include "sim/kernel/frame_pool.hpp"

namespace lockstep {

template <class T>
class Task;

namespace detail {

/// Rethrows the current exception.
[[noreturn]] void abandon_run();

class TaskPromiseBase {
 public:
  static void* operator new(std::size_t size) { return FramePool::of_this_thread().allocate(size); }
  static void operator delete(void* frame, std::size_t size) { FramePool::of_this_thread().release(frame, size); }

  std::suspend_always initial_suspend() noexcept { return {}; }

  struct HandBack {
    bool await_ready() noexcept { return false; }
    template <class Promise>
    std::coroutine_handle<> await_suspend(std::coroutine_handle<Promise> ended) noexcept {
      return ended.promise().continuation;
    }
    void await_resume() noexcept {}
  };
  HandBack final_suspend() noexcept { return {}; }
  void unhandled_exception() { abandon_run(); }

  std::coroutine_handle<> continuation = std::noop_coroutine();
};

template <class T>
class TaskPromise : public TaskPromiseBase {
 public:
  Task<T> get_return_object();
  template <class U>
  void return_value(U&& value) {
    value_.emplace(std::forward<U>(value));
  }
  T take() { return std::move(*value_); }

 private:
  std::optional<T> value_;
};

template <>
class TaskPromise<void> : public TaskPromiseBase {
 public:
  Task<void> get_return_object();
  void return_void() {}
};

}  // namespace detail

template <class T = void>
class [[nodiscard]] Task {
 public:
  using promise_type = detail::TaskPromise<T>;
  using Handle = std::coroutine_handle<promise_type>;

  Task() = default;
  explicit Task(Handle handle) : handle_(handle) {}
  Task(Task&& other) noexcept : handle_(std::exchange(other.handle_, {})) {}
  Task& operator=(Task&& other) noexcept {
    if (this != &other) {
      reset();
      handle_ = std::exchange(other.handle_, {});
    }
    return *this;
  }
  ~Task() { reset(); }

  bool valid() const { return static_cast<bool>(handle_); }
  bool done() const { return handle_ && handle_.done(); }

  /// Runs it until it first waits, with no caller to return to. For combinators and processes.
  void start() { handle_.resume(); }

  /// Destroys the frame: whatever it was waiting for is cancelled.
  void reset() {
    if (handle_) std::exchange(handle_, {}).destroy();
  }

  /// Destroys the frame and starts `other` in its place: whoever awaits this task goes on when that one has ended.
  /// Needs: not called from inside this task.
  void replace_with(Task other)
    requires std::is_void_v<T>
  {
    other.handle_.promise().continuation = handle_.promise().continuation;
    *this = std::move(other);
    start();
  }

  auto operator co_await() && noexcept {
    struct Awaiter {
      Handle handle;
      bool await_ready() const noexcept { return false; }
      std::coroutine_handle<> await_suspend(std::coroutine_handle<> parent) noexcept {
        handle.promise().continuation = parent;
        return handle;
      }
      T await_resume() {
        if constexpr (!std::is_void_v<T>) return handle.promise().take();  // a Task<void> may have been replaced
      }
    };
    return Awaiter{handle_};
  }

 private:
  Handle handle_{};
};

namespace detail {
template <class T>
Task<T> TaskPromise<T>::get_return_object() {
  return Task<T>(std::coroutine_handle<TaskPromise<T>>::from_promise(*this));
}
inline Task<void> TaskPromise<void>::get_return_object() {
  return Task<void>(std::coroutine_handle<TaskPromise<void>>::from_promise(*this));
}
}  // namespace detail

}  // namespace lockstep
