#include "lab/analysis/cause/steps.hpp"

#include <fmt/format.h>

#include "lab/analysis/cause/step_parts.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/check/words.hpp"

namespace lockstep {
namespace exports {
namespace {

class StepList {
 public:
  StepList(const CauseIndex& run, std::span<const Violation> all, const Violation& violation)
      : run_(run), all_(all), violation_(violation) {}

  void add_cause(const Cause& cause) {
    Cause told = within_limits(cause);
    const auto is_remark = [](const Evidence& one) { return one.kind == Evidence::Kind::remark; };
    const auto remarks = std::stable_partition(told.evidence.begin(), told.evidence.end(), std::not_fn(is_remark));
    const CauseClause on_faults(remarks, told.evidence.end());
    told.evidence.erase(remarks, told.evidence.end());
    for (const Cause& clause : clauses_of(told))
      if (!add(clause.evidence, true) && !is_implied(clause.evidence.front())) remarks_.push_back(clause.evidence);
    for (const Evidence& one : on_faults) remarks_.push_back({one});
    for (const Evidence& one : context_of(run_, all_, violation_, located_)) add({one}, false);
  }

  std::vector<CauseStep> steps() {
    // Within an instant: unrecorded faults, then the trace's order, then deadlines.
    const auto rank = [this](const LocatedClause& one) {
      return std::pair(one.at, one.fact != nullptr                  ? index_of(*one.fact)
                               : one.kind == CauseStep::Kind::fault ? 0
                                                                    : SIZE_MAX);
    };
    std::stable_sort(located_.begin(), located_.end(), [&](auto& a, auto& b) { return rank(a) < rank(b); });
    std::vector<CauseStep> steps;
    steps.reserve(located_.size());
    for (const LocatedClause& one : located_) steps.push_back(step_of(one));
    return steps;
  }

  std::string remark() const {
    std::string text;
    for (const CauseClause& one : remarks_) text += (text.empty() ? "Note: " : "; ") + clause_words(one, true);
    return text.empty() ? text : text + '.';
  }

 private:
  std::size_t index_of(const Fact& fact) const { return static_cast<std::size_t>(&fact - run_.trace.facts().data()); }

  /// An expiry that no server has recorded is not told at all, and the steps of a deadlock or of starvation say all
  /// that there is.
  bool is_implied(const Evidence& one) const {
    return one.event == FactKind::key_expired || (one.kind == Evidence::Kind::expiry && states_time(one)) ||
           violation_.check == Check::deadlock || (violation_.check == Check::starvation && one.whom);
  }

  /// `joins`: its words go to a step that has the same event, instead of being dropped.
  bool add(const CauseClause& clause, bool joins) {
    std::optional<LocatedClause> step = locate(run_, violation_, clause);
    if (!step) return false;
    const auto same = std::find_if(located_.begin(), located_.end(), [&](const LocatedClause& one) {
      return one.fact == step->fact && one.at == step->at && one.process == step->process;
    });
    if (same == located_.end() || clause.front().occurrence) {
      located_.push_back(std::move(*step));
    } else if (joins && clause.front().kind != Evidence::Kind::clock &&
               clause_words(same->clause, false) != clause_words(step->clause, false)) {
      same->clause.insert(same->clause.end(), step->clause.begin(), step->clause.end());
    }
    return true;
  }

  std::string clause_words(const CauseClause& clause, bool is_brief) const {
    // The numbers give the order, so two times may look alike.
    const auto time_words = [is_brief](TrueTime at) {
      return words_of(is_brief ? TrueTime(std::chrono::floor<std::chrono::milliseconds>(at.since_zero() + 500us)) : at);
    };
    std::string text;
    for (const Evidence& one : clause)
      text += (text.empty() || continues_clause(one) ? "" : "; ") + filled(run_.trace, one.pattern, one, time_words);
    return text;
  }

  CauseStep step_of(const LocatedClause& one) const {
    CauseStep step{.kind = one.kind,
                   .at = one.at,
                   .process = one.process,
                   .fault = one.clause.front().fault,
                   .text = clause_words(one.clause, false),
                   .brief = clause_words(one.clause, true),
                   .label = label_of(run_, all_, one)};
    if (one.fact == nullptr) return step;
    step.fact = index_of(*one.fact);
    const auto is_here = [&step](const Violation& other) {
      return other.fact == step.fact && !is_liveness(other.check);
    };
    if (step.kind == CauseStep::Kind::event && std::any_of(all_.begin(), all_.end(), is_here))
      step.kind = CauseStep::Kind::violation;
    return step;
  }

  const CauseIndex& run_;
  std::span<const Violation> all_;
  const Violation& violation_;
  std::vector<LocatedClause> located_;
  std::vector<CauseClause> remarks_;
};

}  // namespace
}  // namespace exports

CauseSteps steps_of(const Trace& trace, const exports::Story& story, std::span<const Violation> all,
                    const Violation& violation, const Cause& cause) {
  const exports::CauseIndex run(trace, story);
  exports::StepList list(run, all, violation);
  list.add_cause(cause);
  return {exports::reason_for(run, violation, cause), list.steps(), list.remark()};
}

std::string paragraph_of(const CauseSteps& cause) {
  std::string text = cause.reason;
  for (std::size_t i = 0; i < cause.steps.size(); ++i)
    text += fmt::format("{}({}) {}", i > 0 ? "; " : text.empty() ? "" : " ", i + 1, cause.steps[i].brief);
  if (!cause.remark.empty()) text += ". " + cause.remark.substr(0, cause.remark.size() - 1);
  return text;
}

}  // namespace lockstep
