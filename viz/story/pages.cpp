#include "viz/story/pages.hpp"

#include "algorithms/registry.hpp"
#include "lab/scenario/format/settings.hpp"

namespace lockstep::viz {

Page page_for(const Scenario& scenario) {
  const LockOptions& options = scenario.algorithm;
  const Algorithm* algorithm = find_algorithm(options.name);
  if (algorithm == nullptr || algorithm->page == nullptr) return {};
  Page page = algorithm->page();
  std::erase_if(page.steps, [&](const PageStep& step) {
    switch (step.part) {
      case StepPart::fencing:
        return !options.fencing;
      case StepPart::extension:
        return !options.extension.has_value();
      case StepPart::wait:
        return !options.wait.has_value();
      case StepPart::place:
        return value_text(scenario.access, "kind") != step.place;
      case StepPart::lock:
        break;
    }
    return false;
  });
  return page;
}

std::size_t step_at(const Page& page, const picture::ProcessState& state, const ClientTraffic& client, std::size_t applied) {
  if (state.claims.empty() || state.claims.back().lacks_lock) return SIZE_MAX;
  const auto& claim = state.claims.back();
  const Phase phase = claim.phase;
  const bool waits = client.pending > 0;
  const bool is_granted_now = phase == Phase::inside && claim.granted_fact + 1 == applied;
  // Before the first request it is at the lock's first step.
  if (phase == Phase::asking && client.asking == no_operation)
    for (std::size_t i = 0; i < page.steps.size(); ++i)
      if (page.steps[i].part == StepPart::lock) return i;
  // The best sign: the very operation and the very state of waiting, then the operation, then the phase alone.
  std::size_t best = SIZE_MAX;
  int best_score = 0;
  for (std::size_t i = 0; i < page.steps.size(); ++i) {
    for (const StepSign& sign : page.steps[i].signs) {
      if (sign.phase != phase) continue;
      const bool same = sign.asking == client.asking && sign.asking != no_operation;
      if (sign.asking != no_operation && !same) continue;
      if (sign.at_grant && !is_granted_now) continue;
      const int score = sign.at_grant ? 5 : same ? (sign.waits == waits ? 4 : 2) : 1;
      if (score > best_score) {
        best_score = score;
        best = i;
      }
    }
  }
  return best;
}

}  // namespace lockstep::viz
