// Cooperative tasks, on the browser's stack switching (JavaScript Promise Integration).
#include <array>
#include <chrono>
#include <cstddef>
#include <memory>
#include <utility>

#include "viz/rerun/background.hpp"
#include "viz/web/browser.hpp"

namespace lockstep::viz {
namespace {

using SliceClock = std::chrono::steady_clock;
constexpr auto time_slice = std::chrono::milliseconds(8);
/// Some callers yield once a run, others at every event, which costs no more than reading the clock. So after this many
/// calls in one slice, only every so many read it.
constexpr unsigned frequent_calls = 64;

struct BackgroundTask {
  std::function<void()> work;
  /// The browser switches its own stack; variables whose address is taken live on this one.
  struct alignas(16) Stack {
    std::array<std::byte, std::size_t{8} << 20> bytes;
  };
  std::unique_ptr<Stack> stack = std::make_unique_for_overwrite<Stack>();
};

struct Slice {
  SliceClock::time_point end = SliceClock::time_point::max();  // outside a task: never
  unsigned calls = 0;
  std::unique_ptr<BackgroundTask> finished;  // kept until another one ends: it returns on its own stack

  void begin() {
    end = SliceClock::now() + time_slice;
    calls = 0;
  }
};

Slice& current_slice() {
  static Slice slice;
  return slice;
}

void run_task(void* pointer) {
  std::unique_ptr<BackgroundTask> task(static_cast<BackgroundTask*>(pointer));
  current_slice().begin();
  std::exchange(task->work, nullptr)();
  current_slice() = {.finished = std::move(task)};
}

}  // namespace

void start_task(std::function<void()> task) {
  BackgroundTask* const started = std::make_unique<BackgroundTask>().release();
  started->work = std::move(task);
  browser_start_task(run_task, started, started->stack.get() + 1);
}

void yield_task() {
  Slice& slice = current_slice();
  ++slice.calls;
  if ((slice.calls > frequent_calls && slice.calls % frequent_calls != 0) || SliceClock::now() < slice.end) return;
  slice.end = SliceClock::time_point::max();
  browser_suspend_task();
  slice.begin();
}

}  // namespace lockstep::viz
