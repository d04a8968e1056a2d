// What ends a confirmation before its result. All processes and files go with the stack.
#pragma once

#include <exception>

#include "sim/kernel/lock_error.hpp"

namespace lockstep::confirm {

/// A server is missing, a worker does not start, or the like.
class CannotEnact : public RunError {
 public:
  using RunError::RunError;
};

class Interrupted : public std::exception {};

}  // namespace lockstep::confirm
