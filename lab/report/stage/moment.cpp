#include "lab/report/stage/moment.hpp"

#include <fmt/format.h>

#include "sim/kernel/duration_text.hpp"

namespace lockstep::stage {

Moment onset_of(const picture::Recording& recording, const Violation& violation) {
  const account::Entry& onset = recording.account.entry_of(violation);
  return {.at = onset.at, .fact = onset.fact};
}

bool is_semaphore(const picture::Recording& recording, Resource lock) {
  const std::vector<exports::Hold>& holds = recording.story.holds;
  const auto hold = std::find_if(holds.begin(), holds.end(), [lock](auto& one) { return one.resource == lock; });
  return hold != holds.end() && hold->others_max > 0 && hold->others_max != INT64_MAX;
}

std::size_t first_fact_at(std::span<const Fact> facts, TrueTime at) {
  const auto found = std::partition_point(facts.begin(), facts.end(), [at](const Fact& fact) { return fact.at < at; });
  return std::min(static_cast<std::size_t>(found - facts.begin()), facts.size() - 1);
}

std::string length_text(Duration length) { return duration_text(length, DurationStyle::narration); }

}  // namespace lockstep::stage
