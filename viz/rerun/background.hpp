// Work beside the frames where there are no threads. A page has none unless its host sends special headers, so its
// tasks share the frames' thread and yield every few milliseconds: viz/web/tasks.cpp.
#pragma once

#include <functional>
#include <future>
#include <memory>
#include <utility>

namespace lockstep::viz {

#ifdef __EMSCRIPTEN__
inline constexpr bool has_threads = false;
#else
inline constexpr bool has_threads = true;
#endif

/// Only without threads. The task begins after the caller has returned to the browser.
void start_task(std::function<void()> task);
/// Only without threads. Suspends the calling task if its time slice has ended.
void yield_task();

/// Long work calls this often, with no mutex locked and no exception being handled.
inline void yield_to_frames() {
  if constexpr (!has_threads) yield_task();
}

/// On a thread or as a task. Ask the future whether it is ready: without threads nobody can wait for it.
template <class Work>
auto run_in_background(Work work) {
  if constexpr (has_threads) {
    return std::async(std::launch::async, std::move(work));
  } else {
    const auto task = std::make_shared<std::packaged_task<decltype(work())()>>(std::move(work));
    start_task([task] { (*task)(); });
    return task->get_future();
  }
}

}  // namespace lockstep::viz
