#include "viz/story/doubts.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace lockstep::viz {

std::string doubt_about(const picture::Recording& recording) {
  using Trouble = exports::Condition::Trouble;
  const std::vector<TrueTime>& begins = recording.run.fault_begins;
  const auto first = std::find(begins.begin(), begins.end(), TrueTime::max());
  if (const auto count = std::count(first, begins.end(), TrueTime::max()); count > 0)
    return count > 1 ? fmt::format("{} faults never fired", count)
                     : fmt::format("Fault {} never fired", first - begins.begin() + 1);
  const exports::Story& story = recording.story;
  const Trace& trace = recording.trace();
  for (const exports::Condition& one : story.conditions)
    if (one.lasts && (one.kind == Trouble::stopped || one.kind == Trouble::suspended) &&
        trace.role_of(one.process) == Role::client)
      return fmt::format("The run ends while {} is paused", trace.name_of(one.process));
  for (const exports::Cut& cut : story.cuts)
    if (cut.is_held && cut.lasts) return "The run ends while messages are held";
  // It is asked in every frame, so only the last holds are read.
  for (auto hold = story.holds.rbegin(); hold != story.holds.rend() && hold - story.holds.rbegin() < 100; ++hold)
    if (hold->end == BeliefEnd::still_inside && !hold->lapses.empty())
      return fmt::format("The run ends before {} has finished", trace.name_of(hold->client));
  return "";
}

}  // namespace lockstep::viz
