#pragma once

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "lab/measurements/measurements.hpp"

namespace lockstep::testing {

using Catch::Matchers::ContainsSubstring;
using Durations = std::vector<Duration>;

/// One line a problem.
inline std::string problems_in(std::string_view text, const MeasurementOptions& options = {}) {
  std::string lines;
  for (const Problem& problem : read_measurements_text(text, "file", options).problems)
    lines += message_of(problem) + "\n";
  return lines;
}

inline Measurements measured(std::string_view text, const MeasurementOptions& options = {}) {
  CAPTURE(text, problems_in(text, options));
  const MeasurementsResult result = read_measurements_text(text, "file", options);
  REQUIRE(result.measurements);
  return *result.measurements;
}

inline Durations values_in(std::string_view text, const MeasurementOptions& options = {}) {
  return *measured(text, options).distribution.values();
}

}  // namespace lockstep::testing
