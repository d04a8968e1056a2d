// How long a search may take. A search that ends before its races and single faults are complete has not tested the
// lock, so the default budget grows until they are.
#pragma once

#include <atomic>
#include <optional>

#include "lab/report/progress.hpp"
#include "lab/search/explore/explore.hpp"

namespace lockstep::explore {

class Budget {
 public:
  static constexpr double usual_s = 30, cap_s = 600;

  /// It begins now. `given_s`: the user's, which never grows.
  explicit Budget(std::optional<double> given_s = std::nullopt) : given_s_(given_s) {}

  /// From Options::progress.
  void note(const Result& so_far, const Options& options) {
    const bool has_failure = (options.counts_own_only ? so_far.own_failures() : so_far.violations()) > 0;
    const std::size_t faults = std::max(options.required_faults, std::min<std::size_t>(so_far.coverage.size(), 1));
    // A run without a verdict keeps a search incomplete, however long it goes on.
    needs_more_ = !has_failure && so_far.incidents.empty() && !so_far.is_complete(faults);
  }

  double seconds() const { return stopwatch_.seconds(); }
  double limit_s() const { return given_s_.value_or(needs_more_ && seconds() >= usual_s ? cap_s : usual_s); }
  /// On any thread.
  bool is_spent() const { return seconds() >= limit_s(); }

 private:
  std::optional<double> given_s_;
  Stopwatch stopwatch_;
  std::atomic<bool> needs_more_ = true;
};

}  // namespace lockstep::explore
