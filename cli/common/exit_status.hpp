// What the program's exit status tells a script.
#pragma once

#include "lab/analysis/verdict.hpp"


namespace lockstep {

enum ExitStatus : int {
  as_expected = 0,
  expectation_failed = 1,
  bad_input = 2,     ///< a scenario with problems, or a command line that makes no sense
  not_tested = 2,    ///< like bad input, it asks for a change of the file and not of the lock
  defect = 3,        ///< a failed assertion or an exception that nobody expected
  interrupted = 130  ///< Ctrl-C: 128 + SIGINT
};

inline ExitStatus status_of(analysis::TestResult result) {
  return result == analysis::TestResult::held ? as_expected : result == analysis::TestResult::failed ? expectation_failed : not_tested;
}

}  // namespace lockstep
