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

  /// It begins now. `given_s`: the user's, which never grows. With `has_bounds` (margins.hpp), further faults get only
  /// its first half.
  explicit Budget(std::optional<double> given_s = std::nullopt, bool has_bounds = false)
      : given_s_(given_s), has_bounds_(has_bounds) {}

  /// From Options::progress.
  void note(const Result& so_far, const Options& options) {
    const bool has_failure = (options.counts_own_only ? so_far.own_failures() : so_far.violations()) > 0;
    const std::size_t faults = std::max(options.required_faults, std::min<std::size_t>(so_far.coverage.size(), 1));
    // A run without a verdict keeps a search incomplete, however long it goes on.
    needs_more_ = !has_failure && so_far.incidents.empty() && !so_far.is_complete(faults);
    awaits_margins_ = has_bounds_ && !needs_more_ && so_far.violations() == 0 && so_far.incidents.empty();
  }

  double seconds() const { return stopwatch_.seconds(); }
  double limit_s() const { return given_s_.value_or(needs_more_ && seconds() >= usual_s ? cap_s : usual_s); }
  /// For the main search. On any thread.
  bool is_spent() const { return seconds() >= limit_s() * (given_s_ && awaits_margins_ ? 0.5 : 1); }
  /// For all that follows it, which only the user's budget ends. On any thread.
  bool is_over() const { return given_s_ && seconds() >= *given_s_; }

 private:
  std::optional<double> given_s_;
  bool has_bounds_;
  Stopwatch stopwatch_;
  std::atomic<bool> needs_more_ = true, awaits_margins_ = false;
};

}  // namespace lockstep::explore
