// The user's functions for progress and cancellation, as a sweep or a search calls them.
#pragma once

#include <exception>
#include <lockstep/lockstep.hpp>
#include <mutex>
#include <utility>

namespace lockstep::api {

/// Calls one function at a time. An exception cancels the work, since it cannot pass through threads that still run.
class Callbacks {
 public:
  Callbacks(ProgressFunction progress, CancelFunction is_cancelled)
      : progress_(std::move(progress)), is_cancelled_(std::move(is_cancelled)) {}

  void report(const WorkDone& done) {
    if (progress_) call([&] { progress_(done); });
  }
  bool should_stop() {
    return call([this] { cancelled_ = is_cancelled_ && is_cancelled_(); });
  }
  /// After the work. Errors: whatever one of the functions threw.
  bool was_cancelled() const {
    if (error_) std::rethrow_exception(error_);
    return cancelled_;
  }

 private:
  template <class Function>
  bool call(const Function& function) {
    const std::scoped_lock lock(mutex_);
    try {
      if (!cancelled_) function();
    } catch (...) {
      error_ = std::current_exception();
      cancelled_ = true;
    }
    return cancelled_;
  }

  ProgressFunction progress_;
  CancelFunction is_cancelled_;
  std::mutex mutex_;
  bool cancelled_ = false;
  std::exception_ptr error_;
};

}  // namespace lockstep::api
