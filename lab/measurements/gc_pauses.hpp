// What the GC logs of all runtimes share: the time that a log covers, and the pause rate that follows from it.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "lab/measurements/formats.hpp"

namespace lockstep::measuring {

/// The time that a log covers. A timestamp far before the previous one begins another run of the program.
class CoveredTime {
 public:
  void add(Duration time);
  Duration total() const { return total_; }

 private:
  std::optional<Duration> last_;
  Duration total_{0};
};

struct LoggedPauses {
  std::string_view log;  ///< "Go GC trace"
  std::string_view noun = "pause";
  std::vector<Duration> pauses;
  Duration covered{0};
  std::vector<std::size_t> incomplete_lines;
};

Sample sample_of_pauses(LoggedPauses logged, Problems& problems);

}  // namespace lockstep::measuring
