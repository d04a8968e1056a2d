// One run of a scenario in real time.
//
// It is a world like any other, with the same programs, store, network and fault injector. But each client's lock calls
// a real worker, the nodes are empty and stand for real servers, and what befalls a process in the world is done to the
// real one. So its trace is judged by the same checks.
#pragma once

#include <filesystem>
#include <functional>
#include <iosfwd>

#include "extras/confirm/fault_points.hpp"
#include "extras/spawn/process_tree.hpp"
#include "lab/analysis/contract/contract.hpp"
#include "lab/analysis/failure.hpp"

namespace lockstep::confirm {

/// What all runs of one confirmation have in common.
struct Plan {
  Scenario scenario;
  Run simulated;
  std::vector<FaultPoint> points;
  std::string command;  ///< of the workers
  std::string server;   ///< as Recipe::find gives it
  std::string program_folder;
  std::optional<Duration> narrow_room{};  ///< as in Widened
  analysis::Contract contract{};
};

struct RealRun {
  Run run;
  CheckSet unobserved;          ///< it has no violations of these, whatever happened
  Duration longest_gap{0};      ///< in which Lockstep did not run
  Duration slowest_restart{0};  ///< of a server, which is down for so much longer than the fault says
  std::string server;           ///< its product and version
  std::string first_error;      ///< of a call that ended with an unknown outcome
};

struct Surroundings {
  std::function<bool()> is_interrupted;
  std::function<void(std::optional<Duration>)> show_progress;  ///< nothing: it has not begun
  std::ostream& notices;
};

/// `number` is new in this folder. Errors: CannotEnact, Interrupted.
RealRun enact(const Plan& plan, const TemporaryFolder& folder, std::size_t number, const Surroundings& surroundings);

}  // namespace lockstep::confirm
