// The schedules that are one change away from a run:
//
// - A race is reversed by delaying its first request, or else by moving a start or the end of a fault.
// - A fault is added at any point but a repeat, with its greatest length.
// - Such a fault ends sooner, just after each step that happened meanwhile; or a rival starts just before its end.
#pragma once

#include "extras/application/races.hpp"
#include "extras/application/subject.hpp"

namespace lockstep::application {

struct Neighbour {
  Schedule schedule;
  std::uint64_t label = 0;    ///< of the kind of change and the source lines, so the turns of a loop share it
  std::uint64_t goal = 0;     ///< a hash of the state that it is to reach; zero: not known
  bool can_miss = false;      ///< a reversal has reached its goal only if the run shows it
  bool is_staggered = false;  ///< it descends from staggered_schedule()
  bool is_aimed = false;      ///< a pause ends just after a write to what its process is about to use
};

std::vector<Neighbour> retimed(const Subject& subject, const RunRecord& run, const PartialOrder& order);
/// With one delay, which puts a request after the next conflicting step of another process: each request of a run
/// without faults, or again the one that is late. Reversing races reaches those orders only with several delays.
std::vector<Neighbour> with_single_delay(const Subject& subject, const RunRecord& run, const PartialOrder& order);
std::vector<Neighbour> with_further_fault(const Subject& subject, const RunRecord& run, const PartialOrder& order);
/// Whether its last fault has its greatest length.
bool has_longest_fault(const Subject& subject, const RunRecord& run);

/// Processes that start together read the same millisecond, so ids from a clock hide a race. Here each starts a
/// millisecond after the last. Nothing if no request depends on the clock, or the test fixes the starts.
std::optional<Schedule> staggered_schedule(const Subject& subject, const RunRecord& plain, const RunSettings& settings);

/// With another seed, and with starts, delays and faults anywhere in the plain run.
Schedule random_schedule(const Subject& subject, const RunRecord& plain, std::uint64_t number);

}  // namespace lockstep::application
