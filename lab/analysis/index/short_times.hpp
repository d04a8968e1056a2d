// The times of one sentence, as a picture writes them.
#pragma once

#include <string>
#include <vector>

#include "sim/check/verdict.hpp"

namespace lockstep {

/// Seconds with as few decimals as tell the sentence's times apart: "10.1 s", but "12.126 s" beside "12.128 s".
class ShortTimes {
 public:
  explicit ShortTimes(const std::vector<Duration>& times);
  std::string operator()(Duration time) const;

 private:
  Duration step_ = Duration(100'000'000);
};

/// Its text with ShortTimes.
std::string short_text_of(const Violation& violation);

}  // namespace lockstep
