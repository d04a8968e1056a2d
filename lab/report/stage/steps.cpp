#include "lab/report/stage/steps.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "lab/report/stage/application_steps.hpp"
#include "lab/report/stage/findings.hpp"
#include "lab/report/stage/selection.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep::stage {
namespace {

constexpr std::size_t lesson_steps_max = 150;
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
        step.is_news || (!step.is_request() && step.kind != StepKind::copy && step.kind != StepKind::give_up);
    if (is_news || std::none_of(earlier.begin(), earlier.end(), [&](const Draft* one) { return one->is_like(step); })) {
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
    if (step.told.entries.empty()) continue;
    add_repeat(scope.recording.account, same->told, before.told);
  }
  flush();
  return kept;
}

/// One release wakes them all. Its step has their messages.
std::vector<Draft> with_herds_joined(const account::Account& run, std::vector<Draft> all) {
  constexpr std::ptrdiff_t herd_min = 3;
  const auto is_woken = [](const Draft& step) { return step.kind == StepKind::wait && step.told.last().is_request(); };
  std::vector<Draft> kept;
  for (auto step = all.begin(); step != all.end();) {
    const auto last = std::find_if_not(step, all.end(), [&](const Draft& one) {
      return !one.told.entries.empty() && is_woken(one) && one.end - step->end <= 3ms;
    });
    if (last - step < herd_min) {
      kept.push_back(std::move(*step++));
      continue;
    }
    Draft& herd =
        kept.emplace_back(Draft{{.kind = StepKind::herd,
                                 .tone = picture::Tone::turn,
                                 .begin = step->end,
                                 .end = last[-1].end,
                                 .fact = last[-1].fact},
                                {fmt::format("a thundering herd: {} waiters are woken at once", last - step), false}});
    for (; step != last; ++step)
      herd.messages.push_back(message_of(run.story.trips[*step->told.last().exchange->reply], "watch event"));
  }
  return kept;
}

/// A request lasts until its reply, unless something else is told before that.
void extend_to_replies(std::vector<Draft>& steps) {
  TrueTime next = TrueTime::max();
  for (auto step = steps.rbegin(); step != steps.rend(); ++step) {
    const TrueTime effect = step->end;
    if (step->replied < next && step->replied < step->outdated) step->end = std::max(effect, step->replied);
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
  account::Clause clause = step.told.entries.empty()
                               ? step.clause
                               : clause_of(scope.recording.account, step.told, account::Viewpoint::moment);
  if (!step.state.empty()) clause.words += fmt::format(" ({})", step.state);
  if (step.repeats > 0)
    clause = {(step.repeats == 1 ? "again, " : fmt::format("another {} times, ", step.repeats)) + clause.words, false};
  return scope.recording.trace().observed().program_steps() && step.told.entries.empty() &&
                 step.kind != StepKind::outage
             ? clause.words
             : clause.sentence();
}

/// Leaves out the middle and the end of a long run, and returns the remarks that say so.
std::vector<Draft> narrow(Scope& scope) {
  const picture::Recording& recording = scope.recording;
  std::vector<TrueTime> requests;
  for (const exports::Exchange& exchange : recording.story.exchanges)
    if (const exports::Trip& trip = recording.story.trips[exchange.trip];
        (trip.resource || trip.acquisition) && scope.has(exchange.client))
      requests.push_back(exchange.life.begin);
  std::vector<Draft> remarks;
  const auto remark = [&](TrueTime at, std::string words) {
    remarks.push_back({{.kind = StepKind::skipped, .begin = at, .end = at, .fact = recording.fact_at(at)},
                       {std::move(words), false}});
  };
  if (scope.telling != Telling::lesson && recording.headline && requests.size() > requests_max) {
    const auto before = std::lower_bound(requests.begin(), requests.end(),
                                         onset_of(recording, recording.run.violations[*recording.headline]).at);
    const auto gap = requests.begin() + requests_max / 2;
    if (const std::ptrdiff_t skipped = before - gap - std::ptrdiff_t{requests_max * 2 / 5}; skipped > 0) {
      scope.gap = {gap[0], gap[skipped]};
      remark(scope.gap.end - Duration(1), fmt::format("{} requests are not narrated", skipped));
      requests.erase(gap, gap + skipped);
    }
  }
  if (requests.size() > requests_max) {
    scope.end = requests[requests_max];
    remark(scope.end, fmt::format("the remaining {} requests are not narrated", requests.size() - requests_max));
  }
  return remarks;
}

std::vector<Step> worded_steps(Scope scope, std::string& rest) {
  const bool is_application = scope.recording.trace().observed().program_steps();
  std::vector<Draft> drafts = is_application ? application_steps(scope) : narrow(scope);
  for (Draft& step : account_steps(scope)) drafts.push_back(std::move(step));
  if (std::optional<Draft> outage = outage_step(scope.recording); outage && scope.telling != Telling::lesson)
    drafts.push_back(std::move(*outage));
  std::stable_sort(drafts.begin(), drafts.end(),
                   [](const Draft& a, const Draft& b) { return std::pair(a.end, a.fact) < std::pair(b.end, b.fact); });
  drafts = with_herds_joined(scope.recording.account, std::move(drafts));
  // What others do has kept steps apart and joined a herd; it has no box to be shown in.
  std::erase_if(drafts, [&scope](const Draft& step) { return !scope.has(step.subject); });
  extend_to_replies(drafts);
  drafts = scope.telling == Telling::story ? story_of(scope, drafts, rest) : without_repeats(scope, drafts);
  if (scope.telling == Telling::lesson && drafts.size() > lesson_steps_max) {
    drafts.resize(lesson_steps_max);
    drafts.back() = {{.kind = StepKind::skipped, .end = drafts.back().end},
                     {"the run goes on; the full viewer shows the rest", false}};
  }
  complete_instants(scope.recording, drafts);
  std::vector<Step> steps(drafts.begin(), drafts.end());
  for (std::size_t i = 0; i < steps.size(); ++i) steps[i].text = sentence_of(scope, drafts[i]);
  return steps;
}

}  // namespace

std::string label_with_token(const exports::Trip& trip, const std::string& label) {
  if (trip.is_reply || trip.token == 0) return label;
  if (trip.operation == store::op::write_fenced) return fmt::format("write, token {}", trip.token);
  return trip.operation == store::op::raise_fence ? fmt::format("token {}", trip.token) : label;
}

std::vector<Step> steps_of(const picture::Recording& recording, const picture::ProcessLog& log, const Cast& cast,
                           Telling telling) {
  std::string rest;
  std::vector<Step> steps = worded_steps({recording, log, cast, telling}, rest);
  if (telling == Telling::lesson) return steps;
  // A rejected write or abandoned work is no good news where it has not prevented the failure.
  for (Step& step : steps)
    if (step.tone == picture::Tone::good && !recording.verdict.passed()) step.tone = picture::Tone::turn;
  steps.push_back(answer_step(recording, steps.empty() ? TrueTime() : steps.back().end, telling != Telling::attempt));
  if (!rest.empty()) steps.back().detail += (steps.back().detail.empty() ? "" : " ") + rest;
  return steps;
}

}  // namespace lockstep::stage
