// The difference constraints between the times of a run's events, under which it fails in the same way.
#pragma once

#include "lab/search/tighten/question.hpp"

namespace lockstep::tightening {

/// time[to] - time[from] >= length / (the rate of `clock`) + times_unknown * (the unknown length)
struct Constraint {
  /// Those from `order` on only say what the run has seen. The failure may not need them.
  enum class Kind : std::uint8_t { message, timer, lease, fault, step, violation, order, key_alive, key_expired };

  Kind kind{};
  std::size_t from = 0, to = 0;
  Duration length{0};
  ProcessId process{};       ///< whose timer, lease or key it is
  bool is_on_clock = false;  ///< of that process, which may drift; else in true time
  int times_unknown = 0;
  Duration slack{0};  ///< of an order or a deadline: by so much it held in the run
  Duration grain{0};  ///< of a key: its server's clock counts in such steps, so it lives up to that much longer

  bool may_be_dropped() const { return kind >= Kind::order; }
};

/// Its variables are the run's events, by their ids, and then the ends of its leases.
struct Constraints {
  std::size_t variables = 0;
  std::vector<Constraint> all;
  std::vector<Duration> wall_clocks;  ///< by process: the reading at the start
  std::vector<bool> may_drift;        ///< by process
};

/// Runs the scenario twice: as it is, and with each delay some nanoseconds longer. The second run shows from which
/// event each timer and lease is counted, which a lock's code does not tell. Nothing: it does not violate the check.
/// Errors: RunError.
std::optional<std::pair<TimedRun, Constraints>> constraints_of(const Scenario& scenario, const BoundQuestion& question,
                                                               std::uint64_t events_max);

/// The first violation of the check; nullptr: none.
const Violation* violation_of(const Run& run, Check check);

}  // namespace lockstep::tightening
