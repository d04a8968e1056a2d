// Ends whatever run a thread is in, however deep in an analysis that was started.
#pragma once

#include <cstddef>
#include <functional>

namespace lockstep {

/// It is no RunError, since those are results: code that repeats a run takes them for an answer.
struct RunStopped {};

/// While it lives, each run of this thread asks `should_stop` every few thousand events, and then throws RunStopped.
class RunStop {
 public:
  explicit RunStop(std::function<bool()> should_stop);
  RunStop(const RunStop&) = delete;
  RunStop& operator=(const RunStop&) = delete;
  ~RunStop();

  static void throw_if_wanted();
  /// For a loop over a trace, which asks seldom.
  static void throw_if_wanted_at(std::size_t fact) {
    if (fact % 16'384 == 16'383) throw_if_wanted();
  }

 private:
  std::function<bool()> should_stop_;
  const RunStop* outer_;
};

}  // namespace lockstep
