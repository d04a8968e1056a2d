// What it takes to judge the expectations that one run cannot decide. lab/sweep/experiment/whole_file.hpp does that.
#pragma once

#include <functional>

#include "lab/report/summary.hpp"
#include "lab/scenario/variation.hpp"

namespace lockstep {

struct ManyRuns {
  Json values{};  ///< the file's, before the changes; needed only for its experiment
  std::vector<Change> changes{};
  RunOptions options{};
  std::size_t jobs = 1;
  std::function<bool()> is_interrupted = [] { return false; };
  std::function<void(std::uint64_t done, std::uint64_t planned)> progress{};

  /// With a seed or a length, the user asks for one particular run, such as one that a sweep has named.
  bool wants_one_run() const { return options.seed || options.until; }
};

}  // namespace lockstep
