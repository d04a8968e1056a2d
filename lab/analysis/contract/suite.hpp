// The standard programs, which between them call a lock in every way that its terms allow.
#pragma once

#include <string>
#include <vector>

#include "lab/analysis/contract/contract.hpp"
#include "lab/input/json_text.hpp"

namespace lockstep::analysis {

struct Program {
  std::string name;  ///< "long work"; empty: the scenario's own
  Scenario scenario;
  Contract contract;
  bool is_pair = false;  ///< of two features. There are many, so they get random schedules and no aimed ones
};

/// Each has the scenario's lock and servers, and no faults. A correct lock violates no check in them.
std::vector<Program> suite_for(const Scenario& scenario, const Contract& contract);

inline constexpr std::string_view nested_acquire = "nested acquire";
/// The program in which the lock's owner tokens collide, if it draws them from a small range.
inline constexpr std::string_view colliding_tokens = "colliding owner tokens";

/// The name of the suite's program that this scenario comes from; empty: it is none of them.
std::string program_of(const Scenario& scenario);

/// For a lock that comes without a scenario: two workers on servers that fit its terms. `values`: of a scenario that
/// has only a lock, and any settings that the user wants. What is wrong with them is left for the reader to report.
Json scenario_for_lock(Json values, const LockCommand& command = {});

/// Acquire, work, release.
std::vector<Step> job(const Contract& contract, Duration work);
/// The scenario's lock and servers with other clients, which start `apart` from each other and never give up.
Scenario with_programs(Scenario scenario, std::vector<std::vector<Step>> programs, Duration apart);

}  // namespace lockstep::analysis
