#include "lab/measurements/gc_pauses.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/input/limits.hpp"

namespace lockstep::measuring {

void CoveredTime::add(Duration time) {
  if (last_ && time < *last_ && time > *last_ / 2 && time > *last_ - 600s) return;  // threads log out of order
  if (last_ && time > *last_) total_ = std::min(total_ + (time - *last_), limits::any_duration);
  last_ = time;
}

Sample sample_of_pauses(LoggedPauses logged, Problems& problems) {
  Sample sample{.values = std::move(logged.pauses)};
  sample.count = sample.values.size();
  if (sample.count == 0) {
    problems.add({"", fmt::format("at least one complete pause in the {}", logged.log), "none", ""});
    return {};
  }
  sample.description = fmt::format("{}, {}", logged.log, counted(sample.count, logged.noun));
  if (logged.covered > 0s && sample.count > 1) {
    sample.interval = std::max(logged.covered / static_cast<std::int64_t>(sample.count), Duration(1));
    sample.description +=
        fmt::format(" in {} (one every {})", rounded_duration(logged.covered), rounded_duration(*sample.interval));
  } else {
    sample.notes.emplace_back("The log has too few timestamps or pauses to give a rate.");
  }
  if (!logged.incomplete_lines.empty()) {
    sample.notes.push_back("Skipped " + counted_lines(logged.incomplete_lines, "incomplete record") + ".");
  }
  return sample;
}

}  // namespace lockstep::measuring
