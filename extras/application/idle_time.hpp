// Skips time in which the processes only repeat themselves. They all stand still, and then each overdue timer fires
// once. The skips double, so an hour costs about ten polls. No test allows such a schedule, so a failure after a skip
// counts only if it repeats without (Subject::run).
#pragma once

#include "extras/application/record.hpp"

namespace lockstep::application {

/// Equal for the writes and effects of a loop's turns, whatever their values. Zero: the step changes nothing.
std::uint64_t kind_of_write(const Step& step);

class IdleTime {
 public:
  /// To be called between any two events. Returns how much of the time up to `limit` can be skipped now, or zero.
  Duration skippable(const RunRecord& run, Duration now, Duration limit, bool is_quiet);

 private:
  std::map<std::uint64_t, int> writes_;  // by kind, since `changed_`
  std::size_t steps_read_ = 0, visits_before_idle_ = 0;
  Duration changed_{0};  // the last start, fault or resumption
  Duration busy_until_{0};
};

}  // namespace lockstep::application
