#include "lab/report/stage/moment.hpp"

#include <fmt/format.h>

#include "sim/kernel/duration_text.hpp"

namespace lockstep::stage {

Moment onset_of(const picture::Recording& recording, const Violation& violation) {
  const auto after = [&](Duration wait) {
    const TrueTime at = violation.at + std::min(wait, violation.lasted);
    return Moment{.at = at, .fact = recording.fact_at(at - Duration(1))};
  };
  if (violation.check == Check::stuck_lock) return after(recording.run.bounds.stuck_lock);
  if (violation.check == Check::starvation) return after(recording.run.bounds.starvation);
  if (violation.check == Check::never_ran) return after(violation.lasted);
  const std::size_t fact = std::min(violation.fact, recording.fact_count() - 1);
  // The earlier of two grants may learn its token later.
  if (violation.check == Check::token_order)
    for (const exports::Hold& hold : recording.story.holds)
      if (hold.client == violation.clients.back() && hold.resource == violation.resource &&
          hold.asked <= violation.at && hold.granted > violation.at && hold.fencing_token >= recording.fact(fact).extra)
        return {.at = *hold.granted, .fact = hold.grant_fact};
  if (violation.lasted > Duration(0) && recording.fact(fact).at != violation.at)
    return {.at = violation.at, .fact = recording.fact_at(violation.at)};
  return {.at = recording.fact(fact).at, .fact = fact};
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

Duration as_told(Duration length) {
  return length < 995ms ? (length + 5ms) / 10ms * 10ms : (length + 50ms) / 100ms * 100ms;
}

std::string length_text(Duration length) { return duration_text(length, DurationStyle::narration); }

}  // namespace lockstep::stage
