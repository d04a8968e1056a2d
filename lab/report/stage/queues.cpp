#include "lab/report/stage/queues.hpp"

#include <algorithm>
#include <map>

namespace lockstep::stage {
namespace {

Draft queue_step(StepKind kind, ProcessId subject, TrueTime at, std::size_t fact, Clause clause) {
  const picture::Tone tone = kind == StepKind::wait ? picture::Tone::plain : picture::Tone::turn;
  return {{.kind = kind, .subject = subject, .tone = tone, .begin = at, .end = at, .fact = fact}, std::move(clause)};
}

/// As the leader has it. The end of the first record is a release or an expiry, which other steps tell.
void add_departures(const Scope& scope, std::vector<Draft>& steps) {
  std::map<std::pair<ProcessId, Resource>, const Detail*> queues;
  for (const Detail& now : scope.recording.trace().details()) {
    if (now.kind != Detail::Kind::queue || scope.log.is_shared(now.lock)) continue;
    const Detail* const before = std::exchange(queues[{now.server, now.lock}], &now);
    if (before == nullptr || now.extra != 1 || now.value + 1 != before->value) continue;
    if (now.fact > scope.recording.fact_at(now.at)) continue;  // no event goes with it, so no picture could show it
    const auto gone =
        std::mismatch(before->queue.begin(), before->queue.end(), now.queue.begin(), now.queue.end()).first;
    if (gone == before->queue.begin() || gone == before->queue.end() || !gone->client || !scope.has(gone->client))
      continue;
    steps.push_back(queue_step(StepKind::service_event, gone->client, now.at, now.fact,
                               say("{} leaves the queue before its turn", scope.record_of(gone->client, now.lock))));
  }
}

/// Of one release. Many are one step.
void add_watch_events(const Scope& scope, const std::vector<const exports::Trip*>& events, std::vector<Draft>& steps) {
  const Trace& trace = scope.recording.trace();
  const bool is_herd = events.size() >= 3;
  if (is_herd)
    steps.push_back(queue_step(StepKind::herd, events.back()->from, events.back()->sent, events.back()->sent_fact,
                               say("a thundering herd: {} waiters are woken at once", events.size())));
  for (const exports::Trip* const event : events) {
    if (!is_herd && !scope.has(event->to)) continue;
    if (!is_herd)
      steps.push_back(queue_step(StepKind::wait, event->to, event->sent, event->sent_fact,
                                 say("{0} sends {1} a watch event: the {2} that {1} watches is gone",
                                     trace.name_of(event->from), trace.name_of(event->to), scope.words.name)));
    steps.back().messages.push_back(message_of(*event, "watch event"));
  }
}

}  // namespace

std::vector<Draft> queue_steps(const Scope& scope) {
  std::vector<Draft> steps;
  if (scope.is_scripted()) return steps;
  add_departures(scope, steps);
  std::vector<const exports::Trip*> events;
  for (const exports::Trip& trip : scope.recording.story.trips) {
    if (trip.outcome != Outcome::yes || !scope.log.service().watches.has(trip.operation)) continue;
    if (!events.empty() && (trip.sent - events.front()->sent > 3ms || trip.resource != events.front()->resource))
      add_watch_events(scope, std::exchange(events, {}), steps);
    events.push_back(&trip);
  }
  add_watch_events(scope, events, steps);
  std::erase_if(steps, [&scope](const Draft& step) { return !scope.has(step.end); });
  return steps;
}

}  // namespace lockstep::stage
