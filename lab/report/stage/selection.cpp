#include "lab/report/stage/selection.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <numeric>
#include <set>

#include "sim/check/words.hpp"
#include "sim/kernel/phrases.hpp"

namespace lockstep::stage {
namespace {

constexpr std::size_t steps_after_failure_max = 9;
/// A step of less weight is left out, also where there is room.
constexpr int weight_min = 25;

int weight_of(StepKind kind) {
  using enum StepKind;
  switch (kind) {
    case violation:
    case outage:
      return 100;
    case fault:
    case foreign_change:
    case effect:
    case rejected_write:
    case new_leader:
      return 90;
    case expiry:
    case key_loss:
    case service_event:
    case herd:
    case abandon:
    case candidacy:
      return 80;
    case grant:
      return 72;
    case recovery:
      return 64;
    case write:
    case release:
    case wait:
    case give_up:
    case job:
      return 54;
    case read:
    case failed_attempt:
    case warning:
    case vote:
      return 50;
    case renewal:
    case acquire:
    case copy:
    case lapse:
    case other_request:
      return 42;
    default:
      return 0;
  }
}

class StorySelector {
 public:
  StorySelector(const Scope& scope, const std::vector<Draft>& all)
      : scope_(scope), recording_(scope.recording), all_(all), is_kept_(all.size()) {}

  std::vector<Draft> select() {
    std::vector<const Step*> steps;
    for (const Draft& step : all_) steps.push_back(&step);
    for (const CauseStep& step : recording_.cause.steps)
      for (const std::size_t entry : step.entries) cause_.insert(&recording_.account.entries()[entry]);
    const std::size_t failure = decisive_step(recording_, steps);
    if (all_[failure].kind != StepKind::violation) {
      keep_heaviest(0, all_.size(), story_steps_max - 1, false);
    } else {
      if (const Violation* const violation = all_[failure].violation) {
        involved_.insert(violation->clients.begin(), violation->clients.end());
        checks_.insert(violation->check);
      }
      is_kept_[failure] = true;
      keep_heaviest(0, failure, story_steps_max - 1, true);
      keep_heaviest(failure + 1, all_.size(), steps_after_failure_max, false);
    }
    return kept_steps();
  }

  /// Needs: select().
  std::string left_out_at_end() const {
    return left_out(static_cast<std::size_t>(is_kept_.rend() - std::find(is_kept_.rbegin(), is_kept_.rend(), true)),
                    all_.size());
  }

 private:
  bool is_evidence(const Draft& step) const {
    return std::any_of(step.told.entries.begin(), step.told.entries.end(),
                       [this](auto* one) { return cause_.contains(one); });
  }

  /// Each further step of a kind weighs less. Before a failure the last ones count, and otherwise the first.
  void keep_heaviest(std::size_t begin, std::size_t end, std::size_t room, bool leads_to_failure) {
    std::vector<std::pair<int, std::size_t>> weights;
    std::map<StepKind, int> of_kind;
    std::map<std::pair<StepKind, ProcessId>, int> of_subject;
    std::map<std::pair<ProcessId, std::string>, int> of_command;
    const std::vector<bool> is_routine = routine_in(begin, end);
    const auto first_grant =
        std::find_if(all_.begin(), all_.end(), [](auto& step) { return step.kind == StepKind::grant; });
    for (std::size_t n = begin; n < end; ++n) {
      const std::size_t i = leads_to_failure ? end - 1 - (n - begin) : n;
      const Draft& step = all_[i];
      if (is_routine[i]) continue;
      int weight =
          weight_of(step.kind) - (step.is_fault() || step.kind == StepKind::vote ? 2 : 6) * of_kind[step.kind]++;
      if (step.subject) weight -= (step.is_request() ? 15 : 8) * of_subject[{step.kind, step.subject}]++;
      if (involved_.contains(step.subject)) weight += 15;
      if (step.is_request() && step.tone != picture::Tone::plain) weight += 15;
      if (step.kind == StepKind::vote && recording_.headline) weight -= 30;
      if (step.kind == StepKind::lapse && !recording_.headline) weight += 35;  // the answer warns of it
      if (is_evidence(step) || (first_grant != all_.end() && &step == &*first_grant) || follows_fault(i) ||
          completes_violation(i))
        weight = std::max(weight, 60) + 30;
      if (renews_during_fault(i)) weight = std::max(weight, 70);
      // Each statement of an application may matter, unless it repeats one.
      if (recording_.trace().observed().program_steps())
        weight = weight_of(step.kind) - of_kind[step.kind] / 4 -
                 (step.is_request() ? 25 * of_command[{step.subject, step.likeness.commands}]++ : 0);
      if (weight >= weight_min) weights.emplace_back(weight, i);
    }
    std::stable_sort(weights.begin(), weights.end(), [](auto& a, auto& b) { return a.first > b.first; });
    weights.resize(std::min(weights.size(), room));
    for (const auto& [weight, i] : weights) is_kept_[i] = true;
  }

  /// The first grant after one of the first faults, or after what it has led to.
  bool follows_fault(std::size_t i) {
    if (all_[i].kind != StepKind::grant || !involved_.empty()) return false;
    while (i-- > 0 && all_[i].kind != StepKind::grant)
      if (all_[i].kind == StepKind::fault) return ++grants_after_faults_ <= 2;
    return false;
  }

  /// Whether the holder can still renew decides what a fault does.
  bool renews_during_fault(std::size_t i) {
    const Acquisition* const served = recording_.run.history.find(all_[i].acquisition());
    if ((all_[i].kind != StepKind::renewal && all_[i].kind != StepKind::other_request) || served == nullptr ||
        !served->granted)
      return false;
    while (i-- > 0 && all_[i].end > served->granted.at)
      if (all_[i].kind == StepKind::fault) return ++renewals_during_faults_ <= 2;
    return false;
  }

  bool completes_violation(std::size_t i) const {
    return i + 1 < all_.size() && all_[i + 1].kind == StepKind::violation && all_[i + 1].end == all_[i].end &&
           (is_kept_[i + 1] || first_violations_.contains(i + 1));
  }

  /// Retries, repeated requests, elections and violations, and the releases with which a failed attempt cleans up.
  std::vector<bool> routine_in(std::size_t begin, std::size_t end) {
    std::vector<bool> is_routine(all_.size());
    for (std::size_t i = begin; i < end; ++i) {
      const Draft& step = all_[i];
      if (step.violation != nullptr) {
        is_routine[i] = !checks_.insert(step.violation->check).second;
        if (!is_routine[i]) first_violations_.insert(i);
      } else if (step.kind == StepKind::fault) {
        requests_.clear();
        candidacies_.clear();
      } else if (step.kind == StepKind::candidacy) {
        is_routine[i] = ++candidacies_[step.subject] > 2;
      } else if (step.kind == StepKind::failed_attempt) {
        is_routine[i] = !attempts_.emplace(step.subject, step.tone).second;
        has_failed_.insert(step.subject);
      } else if (step.kind == StepKind::grant || step.kind == StepKind::acquire) {
        has_failed_.erase(step.subject);
      } else if (step.kind == StepKind::release && has_failed_.contains(step.subject) && is_asking(step)) {
        is_routine[i] = true;
      } else if (step.kind == StepKind::renewal || step.kind == StepKind::other_request) {
        is_routine[i] = !requests_.emplace(step.subject, step.likeness).second;
      }
    }
    return is_routine;
  }

  bool is_asking(const Draft& request) const {
    const Acquisition* const served = recording_.run.history.find(request.acquisition());
    return served != nullptr && (!served->granted || served->granted.at > request.begin);
  }

  /// Of the steps from `begin` up to the one that is kept, and of all grants in that time.
  std::string left_out(std::size_t begin, std::size_t kept) const {
    std::map<StepKind, std::size_t> counts;
    std::set<ProcessId> failed;
    std::size_t total = 0, cleanups = 0;
    for (std::size_t i = begin; i < kept; ++i) {
      const Draft& step = all_[i];
      if (is_kept_[i]) continue;
      ++total;
      ++counts[step.kind];
      if (step.kind == StepKind::failed_attempt) failed.insert(step.subject);
      cleanups += step.kind == StepKind::release && is_asking(step) ? 1U : 0U;
    }
    const std::size_t after = begin == 0 ? 0 : all_[begin - 1].fact;
    const auto grants = std::count_if(recording_.story.holds.begin(), recording_.story.holds.end(), [&](auto& hold) {
      return hold.granted && hold.grant_fact > after && (kept == all_.size() || hold.grant_fact < all_[kept].fact);
    });
    std::vector<std::string> parts;
    if (grants > 0) parts.push_back(counted(grants, "acquisition"));
    if (!failed.empty())
      parts.push_back(counted(counts[StepKind::failed_attempt], "failed lock request") + " by " +
                      (failed.size() > 2 ? counted(failed.size(), "client")
                                         : names_of(recording_.trace(), std::vector(failed.begin(), failed.end()))));
    if (cleanups > 0) parts.push_back(counted(cleanups, "release") + " after a failed attempt");
    if (counts[StepKind::fault] > 0) parts.push_back(counted(counts[StepKind::fault], "fault"));
    const std::size_t others = total - cleanups - counts[StepKind::grant] - counts[StepKind::failed_attempt] -
                               counts[StepKind::skipped] - counts[StepKind::fault];
    if (others > 0) parts.push_back(counted(others, parts.empty() ? "step" : "other step"));
    const bool is_partial =
        counts[StepKind::skipped] > 0 || !scope_.has(kept == all_.size() ? recording_.trace().end() : all_[kept].end);
    return parts.empty() ? "" : fmt::format("Skipped: {}{}.", is_partial ? "at least " : "", in_a_row(parts));
  }

  std::vector<Draft> kept_steps() const {
    std::vector<Draft> kept;
    for (std::size_t i = 0, next = 0; i < all_.size(); ++i) {
      if (!is_kept_[i]) continue;
      kept.push_back(all_[i]);
      if (const std::string skipped = left_out(std::exchange(next, i + 1), i); !skipped.empty())
        kept.back().detail = all_[i].detail.empty() ? skipped : skipped + ' ' + all_[i].detail;
    }
    return kept;
  }

  const Scope& scope_;
  const picture::Recording& recording_;
  const std::vector<Draft>& all_;
  std::vector<bool> is_kept_;
  std::set<const account::Entry*> cause_;
  std::set<ProcessId> involved_;  // in the failure
  int grants_after_faults_ = 0, renewals_during_faults_ = 0;
  // What routine_in() has met.
  std::set<Check> checks_;
  std::set<std::size_t> first_violations_;
  std::set<std::pair<ProcessId, picture::Tone>> attempts_;
  std::set<ProcessId> has_failed_;
  std::map<ProcessId, int> candidacies_;
  std::set<std::pair<ProcessId, account::Likeness>> requests_;
};

}  // namespace

std::vector<Draft> story_of(const Scope& scope, const std::vector<Draft>& all, std::string& rest) {
  if (all.empty()) return all;
  StorySelector selector(scope, all);
  std::vector<Draft> story = selector.select();
  rest = selector.left_out_at_end();
  return story;
}

std::size_t decisive_step(const picture::Recording& recording, const std::vector<const Step*>& steps) {
  using enum StepKind;
  const Violation* const worst = recording.headline ? &recording.run.violations[*recording.headline] : nullptr;
  const auto rank_of = [&](const Step* step) {
    if (step->kind == answer) return 0;
    if (step->violation != nullptr && step->violation->check == Check::oversold) return 8;  // which the plot shows
    if (step->violation != nullptr && worst != nullptr && step->violation->at == worst->at)
      return step->violation == worst ? 7 : 6;
    if (step->kind == violation) return 5;
    if (step->tone == picture::Tone::good) return 4;
    if (step->tone == picture::Tone::turn && step->kind != give_up) return 3;
    return step->kind == fault                                                                                ? 2
           : (step->kind == acquire || step->kind == write) && step->end.ns() <= recording.scene.last_act / 2 ? 1
                                                                                                              : 0;
  };
  // The first of the worst, but the last of faults and of ordinary steps.
  const auto best = std::max_element(steps.begin(), steps.end(), [&](auto* a, auto* b) {
    return rank_of(a) < rank_of(b) || (rank_of(a) == rank_of(b) && rank_of(a) > 0 && rank_of(a) <= 2);
  });
  return static_cast<std::size_t>(best - steps.begin());
}

}  // namespace lockstep::stage
