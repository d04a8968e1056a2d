// Reduces a failing scenario to a smaller one that fails for the same reason.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "lab/analysis/failure.hpp"

namespace lockstep {

struct Shrunk {
  Scenario scenario;  ///< passes the reader; see `with_expectations` before saving it
  std::uint64_t runs = 0;
  std::vector<std::string> removed;  ///< "2 of 3 faults", "4 of 5 nodes"
  bool is_complete = false;          ///< no further reduction applies; false if it was stopped first
  CheckSet violated{};               ///< by a run of `scenario`
};

/// Any of the functions may be empty.
struct ShrinkOptions {
  bool faults_only = false;  ///< only drop faults and choices and round the faults' numbers; faults keep their names
  std::function<bool(const Scenario&)> allows{};  ///< false vetoes a candidate
  std::function<bool()> should_stop{};            ///< asked before each candidate
  std::function<void(const Shrunk&)> progress{};  ///< called after each reduction
  bool moves_starts = false;                      ///< even with `faults_only`, a start time may replace a fault
};

/// Removes faults, clients, nodes and steps, then rounds numbers. Every reduction keeps the failure's check, mechanism
/// and consequences, violates no further check, and still needs a fault if the original did, unless that fault only
/// shifted a client in time. The result is a local minimum. A scenario that does not have this failure comes back
/// unchanged. Errors: TooMuchWork and RunStopped, from the original scenario only.
Shrunk shrink(const Scenario& scenario, const Failure& failure, const ShrinkOptions& options = {});

}  // namespace lockstep
