#include "lab/report/stage/steps.hpp"

#include <algorithm>
#include <map>

#include "lab/report/stage/application_steps.hpp"
#include "lab/report/stage/events.hpp"
#include "lab/report/stage/findings.hpp"
#include "lab/report/stage/queues.hpp"
#include "lab/report/stage/requests.hpp"
#include "lab/report/stage/selection.hpp"
#include "sim/check/words.hpp"
#include "sim/kernel/assert.hpp"

namespace lockstep::stage {
namespace {

constexpr std::size_t scripted_steps_max = 150;
/// Half of them are the first of a run, and half those around its failure.
constexpr std::size_t requests_max = 5000;

/// Between two steps that are news, each repeated step is told once, with its count.
std::vector<Draft> without_repeats(const Scope& scope, const std::vector<Draft>& all) {
  constexpr std::size_t remembered = 10;
  std::vector<Draft> kept, repeats;
  const auto flush = [&] {
    std::stable_sort(repeats.begin(), repeats.end(), [](auto& a, auto& b) { return a.fact < b.fact; });
    kept.insert(kept.end(), repeats.begin(), repeats.end());
    repeats.clear();
  };
  std::map<ProcessId, std::vector<const Draft*>> recent;
  for (const Draft& step : all) {
    std::vector<const Draft*>& earlier = recent[step.is_request() ? step.subject : ProcessId()];
    const bool is_news =
        !scope.is_scripted() && (step.is_news || step.enters ||
                                 (!step.is_request() && step.kind != StepKind::copy && step.kind != StepKind::give_up));
    if (is_news || step.kind == StepKind::expiry || step.kind == StepKind::violation ||
        std::none_of(earlier.begin(), earlier.end(), [&](const Draft* one) { return one->is_like(step); })) {
      flush();
      if (earlier.size() == remembered) earlier.erase(earlier.begin());
      earlier.push_back(&step);
      kept.push_back(step);
      continue;
    }
    auto same = std::find_if(repeats.begin(), repeats.end(), [&](const Draft& one) { return one.is_like(step); });
    if (same == repeats.end()) same = repeats.insert(same, step);
    const Draft before = std::exchange(*same, step);
    same->begin = before.begin;
    same->repeats = before.repeats + 1;
  }
  flush();
  return kept;
}

/// The expiries of one client's keys within a blink are one step.
std::vector<Draft> with_expiries_joined(std::vector<Draft> all) {
  const auto may_come_between = [](const Draft& step) {
    return step.kind == StepKind::expiry || step.kind == StepKind::lapse || step.kind == StepKind::failed_attempt;
  };
  std::vector<Draft> kept;
  for (Draft& step : all) {
    for (auto earlier = kept.end(); step.kind == StepKind::expiry && earlier != kept.begin();) {
      if (--earlier; !may_come_between(*earlier) || step.end - earlier->end > 20ms) break;
      if (earlier->kind != step.kind || earlier->subject != step.subject || earlier->traits != step.traits) continue;
      step.servers.insert(step.servers.end(), earlier->servers.begin(), earlier->servers.end());
      std::sort(step.servers.begin(), step.servers.end());
      kept.erase(earlier);
      break;
    }
    kept.push_back(std::move(step));
  }
  return kept;
}

std::vector<Draft> with_grants_joined(std::vector<Draft> all) {
  std::vector<Draft> kept;
  for (Draft& step : all) {
    if (kept.empty() || !leads_to(kept.back(), step)) {
      kept.push_back(std::move(step));
      continue;
    }
    kept.back().enters = true;
    kept.back().leaves_at_once = step.leaves_at_once;
    kept.back().end = step.end;
    kept.back().fact = step.fact;
  }
  return kept;
}

/// A request lasts until its reply, unless something else is told before that.
void extend_to_replies(std::vector<Draft>& steps) {
  TrueTime next = TrueTime::max();
  for (auto step = steps.rbegin(); step != steps.rend(); ++step) {
    const TrueTime effect = step->end;
    if ((step->enters || step->replied < next) && step->replied < step->outdated)
      step->end = std::max(effect, step->replied);
    next = std::min(next, effect);
  }
}

/// A step shows all that happens in its last instant, up to a fault that a later step tells.
void complete_instants(const picture::Recording& recording, std::vector<Draft>& steps) {
  TrueTime now{};
  std::size_t shown = 0;
  for (auto step = steps.begin(); step != steps.end(); ++step) {
    step->begin = std::max(step->begin, now);
    now = step->end = std::max(step->end, step->begin);
    const std::size_t own = std::max(shown, step->fact);
    // An application can make several requests in one instant.
    shown = recording.trace().observed().program_steps() ? own : recording.fact_at(now);
    for (auto later = step + 1; later != steps.end() && later->end <= now; ++later)
      if (later->is_fault() && later->end == now && later->first_fact > own)
        shown = std::min(shown, later->first_fact - 1);
    // Also a restart that no step tells.
    if (const std::size_t restart =
            step->is_fault() ? picture::told(recording).find_fact(now, step->subject, FactKind::restarted) : 0;
        restart > own)
      shown = std::min(shown, restart - 1);
    step->fact = shown;
    std::erase_if(step->messages, [shown](const Message& one) { return one.sent > shown; });
    // A message is not lost before the fault that destroys it.
    for (Message& message : step->messages)
      for (auto later = step + 1; message.is_lost && later != steps.end() && later->end <= message.arrives; ++later)
        message.is_lost = later->kind != StepKind::fault || message.arrives <= now;
  }
}

std::string sentence_of(const Scope& scope, const Draft& step) {
  const Trace& trace = scope.recording.trace();
  Clause clause = step.clause;
  if (!step.servers.empty()) {
    const std::string servers =
        step.servers.size() > 3 ? fmt::format("{} servers", step.servers.size()) : names_of(trace, step.servers);
    if (scope.log.service().expiry == RecordExpiry::by_leader && !scope.is_scripted())
      clause = say("on {}, {}", servers, clause.words);
    else
      clause.words += " on " + servers;
  }
  if (step.enters && step.replied >= step.outdated && scope.is_scripted() && !scope.is_for_cues)
    clause.words += say(", so {} will enter the critical section", trace.name_of(step.subject)).words;
  else if (step.enters)
    clause.words += say(step.has_parts ? "; {} then enters" : ", and {} enters", trace.name_of(step.subject)).words +
                    " the critical section";
  if (step.leaves_at_once) clause.words += " and leaves it at once";
  if (const Acquisition* const hold = scope.recording.run.history.find(step.acquisition);
      step.kind == StepKind::write && !scope.is_scripted() && !clause.has_stop && hold != nullptr &&
      hold->release_started && hold->release_started.at == step.end && hold->release_started.fact <= step.fact &&
      hold->belief_ended.at == step.end)
    clause.words += say("; {} then leaves the critical section", trace.name_of(step.subject)).words;
  if (!clause.has_stop) clause.words += '.';
  if (step.repeats > 0)
    clause = say(step.repeats == 1 ? "again, {1}" : "another {} times, {}", step.repeats, clause.words);
  if (!clause.keeps_case) clause.words[0] = static_cast<char>(clause.words[0] - 'a' + 'A');
  return clause.words;
}

/// Without those for connections and sessions, which concern no lock and no register. Narrows the scope of a long run,
/// and says so in `remarks`.
std::vector<const exports::Exchange*> requests_in(Scope& scope, std::vector<Draft>& remarks) {
  const picture::Recording& recording = scope.recording;
  std::vector<const exports::Exchange*> requests;
  for (const exports::Exchange& exchange : recording.story.exchanges)
    if (const exports::Trip& trip = recording.story.trips[exchange.trip];
        (trip.resource || trip.acquisition) && recording.trace().role_of(exchange.server) != Role::monitor &&
        scope.has(exchange.client))
      requests.push_back(&exchange);
  const auto remark = [&](TrueTime at, Clause clause) {
    remarks.push_back(
        {{.kind = StepKind::skipped, .begin = at, .end = at, .fact = recording.fact_at(at)}, std::move(clause)});
  };
  if (!scope.is_scripted() && recording.headline && requests.size() > requests_max) {
    const TrueTime failure = onset_of(recording, recording.run.violations[*recording.headline]).at;
    const auto before = std::partition_point(requests.begin(), requests.end(),
                                             [failure](auto* one) { return one->life.begin < failure; });
    const auto gap = requests.begin() + requests_max / 2;
    if (const std::ptrdiff_t skipped = before - gap - std::ptrdiff_t{requests_max * 2 / 5}; skipped > 0) {
      scope.gap = {gap[0]->life.begin, gap[skipped]->life.begin};
      remark(scope.gap.end - Duration(1), say("{} requests are not narrated", skipped));
      requests.erase(gap, gap + skipped);
    }
  }
  if (requests.size() > requests_max) {
    scope.end = requests[requests_max]->life.begin;
    remark(scope.end, say("the remaining {} requests are not narrated", requests.size() - requests_max));
    requests.resize(requests_max);
  }
  return requests;
}

std::vector<Draft> drafts_of(Scope& scope) {
  std::vector<Draft> remarks;
  std::set<std::size_t> told_facts;
  std::vector<Draft> steps = scope.recording.trace().observed().program_steps()
                                 ? application_steps(scope, told_facts)
                                 : request_steps(scope, requests_in(scope, remarks), told_facts);
  for (const std::vector<Draft>& more :
       {event_steps(scope, told_facts), queue_steps(scope), finding_steps(scope), remarks})
    steps.insert(steps.end(), more.begin(), more.end());
  // Expiries fall between two facts.
  const auto place_of = [&scope](const Draft& step) {
    return std::pair(scope.is_scripted() ? TrueTime() : step.end, step.fact);
  };
  std::stable_sort(steps.begin(), steps.end(),
                   [&](const Draft& a, const Draft& b) { return place_of(a) < place_of(b); });
  return steps;
}

std::vector<Step> worded_steps(Scope scope, std::string& rest) {
  std::vector<Draft> drafts = drafts_of(scope);
  if (!scope.is_scripted()) drafts = with_expiries_joined(std::move(drafts));
  extend_to_replies(drafts);
  if (scope.telling == Telling::story) drafts = story_of(scope, drafts, rest);
  if (!scope.is_scripted()) drafts = with_grants_joined(std::move(drafts));
  if (scope.telling != Telling::story) drafts = without_repeats(scope, drafts);
  if (scope.is_scripted() && drafts.size() > scripted_steps_max) {
    drafts.resize(scripted_steps_max);
    drafts.back() = {{.kind = StepKind::skipped, .end = drafts.back().end},
                     say("the run goes on; the full viewer shows the rest")};
  }
  complete_instants(scope.recording, drafts);
  std::vector<Step> steps(drafts.begin(), drafts.end());
  for (std::size_t i = 0; i < steps.size(); ++i) steps[i].text = sentence_of(scope, drafts[i]);
  return steps;
}

}  // namespace

std::vector<Step> steps_of(const picture::Recording& recording, const picture::ProcessLog& log, const Cast& cast,
                           Telling telling) {
  std::string rest;
  std::vector<Step> steps = worded_steps({recording, log, cast, telling}, rest);
  if (telling != Telling::scripted) {
    // A rejected write or abandoned work is no good news where it has not prevented the failure.
    for (Step& step : steps)
      if (step.tone == picture::Tone::good && !recording.verdict.passed()) step.tone = picture::Tone::turn;
    steps.push_back(answer_step(recording, steps.empty() ? TrueTime() : steps.back().end));
    if (!rest.empty()) steps.back().detail += (steps.back().detail.empty() ? "" : " ") + rest;
    return steps;
  }
  const std::vector<Step> cues = worded_steps({recording, log, cast, telling, true}, rest);
  SIM_ASSERT(cues.size() == steps.size(), "the steps do not depend on their words");
  for (std::size_t i = 0; i < steps.size(); ++i) steps[i].cue = cues[i].text;
  return steps;
}

}  // namespace lockstep::stage
