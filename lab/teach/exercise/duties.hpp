// What a fix may not get rid of: the clients' work, their finishing it, and the exercise's faults.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "lab/teach/exercise/exercise.hpp"

namespace lockstep::grading {

/// A phrase that says which client has less to do than both in the exercise and with its answer; empty: none has.
std::string missing_work(const Exercise& exercise, const Scenario& scenario);

/// The indices of the faults that never fire, and of changed ones that fire only when all clients are done.
std::vector<std::size_t> idle_faults(const Exercise& exercise, const Scenario& scenario, const Run& run);

struct Unfinished {
  std::string what;   ///< a phrase: "bob never gets the lock"
  Scenario scenario;  ///< long enough to show it
};

/// A client that has to finish and does not, although the run is lengthened up to the exercise's time limit. At another
/// timing than the exercise's, a client that only tries for a while may be refused. Errors: LockError.
std::optional<Unfinished> unfinished_client(const Exercise& exercise, const Scenario& scenario, const Run& run,
                                            bool is_retimed);

/// The clients that need not finish. Needs: the exercise's goal, answer and limits.
std::vector<std::string> excused_clients(const Exercise& exercise);

/// Whether some client has a program that ends, and is not excused.
bool has_client_to_finish(const Exercise& exercise);

}  // namespace lockstep::grading
