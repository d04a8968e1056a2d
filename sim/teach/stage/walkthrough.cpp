#include "sim/teach/stage/walkthrough.hpp"

#include <algorithm>

namespace lockstep::stage {
namespace {

constexpr double seconds_per_hop = 0.65, seconds_of_waiting = 0.8;

double hops_of(const Step* step) {
  std::size_t hops = 0;
  if (step != nullptr)
    for (const Message& message : step->messages) hops = std::max(hops, message.hop + 1);
  return static_cast<double>(hops);
}

double waiting_seconds(const Transition& transition) {
  return transition.step != nullptr && transition.step->begin - transition.from.at > 200ms ? seconds_of_waiting : 0;
}

/// The last fact of the set-up: nothing has been sent or broken yet.
std::size_t last_fact_of_setup(const picture::Recording& recording) {
  std::size_t fact = 0;
  for (; fact + 1 < recording.fact_count(); ++fact) {
    const Fact& next = recording.fact(fact + 1);
    if (next.at > TrueTime() || next.kind == FactKind::acquire_started || next.kind == FactKind::link_cut ||
        next.kind == FactKind::crashed || next.kind == FactKind::stopped)
      break;
  }
  return fact;
}

std::vector<Moment> moments_of(const picture::Recording& recording, const std::vector<Step>& steps) {
  std::vector<Moment> moments = {{.fact = last_fact_of_setup(recording)}};
  for (const Step& step : steps) {
    Moment next = moments.back();
    if (step.end - next.at > 1ms) next.expired_on.clear();
    next.expired_on.insert(step.key_expires_on.begin(), step.key_expires_on.end());
    next.at = step.end;
    next.fact = std::max(next.fact, step.fact);
    for (const auto& [process, fact] : step.later_facts)
      next.later_facts[process] = std::max(next.fact_of(process), fact);
    std::erase_if(next.later_facts, [&next](const auto& later) { return later.second <= next.fact; });
    moments.push_back(std::move(next));
  }
  return moments;
}

}  // namespace

double Transition::seconds() const { return waiting_seconds(*this) + seconds_per_hop * hops_of(step); }

double Transition::hop_at(double progress) const {
  return progress >= 1 ? hops_of(step)
                       : (std::max(progress, 0.0) * seconds() - waiting_seconds(*this)) / seconds_per_hop;
}

Moment Transition::moment_at(double progress) const {
  if (progress >= 1 || step == nullptr) return to;
  const auto between = [](TrueTime begin, TrueTime end, double part) {
    return begin + std::chrono::duration_cast<Duration>((end - begin) * std::clamp(part, 0.0, 1.0));
  };
  const double hop = hop_at(progress);
  Moment now = from;
  now.at = hop < 0 ? between(from.at, step->begin, progress * seconds() / seconds_of_waiting)
                   : between(step->begin, to.at, hop / std::max(hops_of(step), 1.0));
  // A server that answers a waiter has seen all that happened during the wait.
  const bool is_answered = hop >= 1 && hops_of(step) <= 2;
  const TrueTime known = is_answered ? run->recording->fact(step->fact).at : std::min(now.at, step->begin);
  if (known > from.at) now.fact = std::clamp(run->recording->fact_at(known - Duration(1)), from.fact, to.fact);
  // A process changes when the last message to it has arrived.
  std::map<ProcessId, double> arrivals;
  for (const Message& message : step->messages)
    arrivals[message.to] = std::max(arrivals[message.to], static_cast<double>(message.hop + 1));
  for (const auto& [process, arrival] : arrivals)
    if (hop >= arrival) now.later_facts[process] = to.fact_of(process);
  return now;
}

Walkthrough::Walkthrough(picture::RecordingPtr of, Telling telling, std::optional<std::string_view> plot)
    : recording(std::move(of)),
      cast(*recording, plot),
      snapshots(*recording, cast),
      steps(steps_of(*recording, cast, telling)),
      moments(moments_of(*recording, steps)) {}

Transition Walkthrough::step_to(std::size_t moment) const {
  if (moment == 0) return still(moments.front());
  return {this, moments[moment - 1], moments[moment], &steps[moment - 1]};
}

Transition Walkthrough::still(Moment moment) const {
  moment.has_every_message = true;
  return {this, moment, moment};
}

std::size_t Walkthrough::decisive_moment() const {
  using picture::Tone;
  const Violation* const worst = recording->headline ? &recording->run.violations[*recording->headline] : nullptr;
  const auto rank_of = [&](const Step& step) {
    if (&step == &steps.back()) return 0;
    if (step.violation != nullptr && step.violation->check == Check::oversold) return 8;  // which the plot shows
    if (step.violation != nullptr)
      return step.violation == worst ? 7 : worst != nullptr && step.violation->at == worst->at ? 6 : 5;
    if (step.tone == Tone::good) return 4;
    if (step.tone == Tone::turn && recording->fact(step.fact).kind != FactKind::refused) return 3;
    return step.tone == Tone::world && !step.client                         ? 2
           : step.is_news && step.end.ns() <= recording->scene.last_act / 2 ? 1
                                                                            : 0;
  };
  // The first of the worst, but the last of faults and of ordinary steps.
  const auto best = std::max_element(steps.begin(), steps.end(), [&](auto& a, auto& b) {
    return rank_of(a) < rank_of(b) || (rank_of(a) == rank_of(b) && rank_of(a) > 0 && rank_of(a) <= 2);
  });
  return steps.empty() ? 0 : static_cast<std::size_t>(best - steps.begin()) + 1;
}

}  // namespace lockstep::stage
