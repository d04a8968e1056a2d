// Errors that end a run because of its input, not because of a defect of the simulator.
#pragma once

#include <stdexcept>
#include <string>

namespace lockstep {

/// The run could not finish. Commands report it as bad input.
class RunError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// A user's lock failed: it threw an exception, its Lua script raised an error, or its child process misbehaved.
class LockError : public RunError {
 public:
  using RunError::RunError;
};

/// Ends the present run with a LockError.
[[noreturn]] void fail_lock(const std::string& message);

}  // namespace lockstep
