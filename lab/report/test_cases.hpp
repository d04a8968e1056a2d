// A verdict's cases for batch runs: as lines, as JUnit's test cases, and in JSON.
#pragma once

#include "lab/analysis/test_verdict.hpp"
#include "lab/input/json_text.hpp"
#include "lab/report/console.hpp"
#include "lab/report/junit_writer.hpp"

namespace lockstep {

/// "ok", "caveat", "untested" or "FAILED", for a table's first column.
std::string_view word_for(const analysis::TestVerdict& verdict);
Style style_for(const analysis::TestVerdict& verdict);

/// "3 scenarios, 1 as expected, 1 NOT, 1 not tested.", for the noun "scenario".
std::string closing_line(const std::vector<analysis::TestResult>& results, std::string_view noun);

/// `command` repeats the whole test.
std::vector<junit::Case> junit_cases(const analysis::TestVerdict& verdict, const std::string& command);

/// Sets "verdict", "not_tested" and "ok".
void add_verdict(const analysis::TestVerdict& verdict, Json& line);

}  // namespace lockstep
