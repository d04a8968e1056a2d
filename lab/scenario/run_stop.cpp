#include "lab/scenario/run_stop.hpp"

#include <utility>

namespace lockstep {
namespace {

thread_local const RunStop* innermost_stop = nullptr;

}  // namespace

RunStop::RunStop(std::function<bool()> should_stop)
    : should_stop_(std::move(should_stop)), outer_(std::exchange(innermost_stop, this)) {}

RunStop::~RunStop() { innermost_stop = outer_; }

void RunStop::throw_if_wanted() {
  for (const RunStop* stop = innermost_stop; stop != nullptr; stop = stop->outer_)
    if (stop->should_stop_()) throw RunStopped();
}

}  // namespace lockstep
