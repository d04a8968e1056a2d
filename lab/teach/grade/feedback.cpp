#include "lab/teach/grade/feedback.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/analysis/account/vocabulary.hpp"
#include "lab/analysis/cause/tested_cause.hpp"
#include "lab/analysis/failure.hpp"
#include "lab/teach/grade/plain_words.hpp"

namespace lockstep::grading {
namespace {

using account::Account;
using account::Entry;

std::string timed_sentence(const Account& run, const account::Step& step) {
  return fmt::format(" At {}, {}.", about(step.last().at.since_zero()),
                     clause_of(run, step, account::Viewpoint::hindsight).words);
}

/// Of the call that this event belongs to: its last step up to the event, or else its first one.
std::string step_of_script(const Account& run, std::size_t fact) {
  const Fact& event = run.trace.facts()[fact];
  account::Selection lines;
  for (const Entry& entry : run.entries())
    if (event.acquisition && entry.acquisition == event.acquisition && entry.line != 0) lines.push_back(&entry);
  const std::vector<account::Step> steps = steps_of(run, lines, true);
  if (steps.empty()) return "";
  const auto later = std::find_if(steps.begin() + 1, steps.end(),
                                  [&event](const account::Step& one) { return one.entries.front()->at > event.at; });
  // A return that stands alone is told with the reply that it follows.
  const auto last = std::prev(later);
  std::string text;
  for (auto step = last != steps.begin() && !last->entries.front()->is_request() ? last - 1 : last; step != later;
       ++step)
    text += timed_sentence(run, *step);
  return text;
}

/// Of a Lua lock: the steps of the cause in which its lines act, and the turns between them. Which of them is the
/// mistake is the student's to find.
std::string steps_of_lines(const Account& run, const Cause& cause) {
  constexpr std::size_t steps_max = 8;
  const auto is_own = [](const CauseStep& step) { return !step.lines.empty() && !step.is_refusal; };
  if (std::none_of(cause.steps.begin(), cause.steps.end(), is_own)) return "";
  std::vector<const CauseStep*> told;
  for (const CauseStep& step : cause.steps)
    if (is_own(step) || step.is_turn) told.push_back(&step);
  // Routine steps go first, from the earliest on.
  for (auto step = told.begin(); told.size() > steps_max && step != told.end();)
    step = (*step)->is_turn ? step + 1 : told.erase(step);
  std::string text;
  for (const CauseStep* const step : told) {
    account::Selection entries;
    for (const std::size_t index : step->entries)
      if (run.entries()[index].violation == nullptr) entries.push_back(&run.entries()[index]);
    text += timed_sentence(run, step_of(run, entries));
  }
  return text;
}

std::string of_violation(const Scenario& shown, Run& seen, const Violation& violation, const Scenario& submitted) {
  const RunAccount told(seen);
  const Account& run = told.account;
  const Cause cause = tested_cause_of(shown, seen, run, violation, tested_events_max);
  if (cause.fault_test == FaultTest::minimal) {  // the others count as not having fired
    std::fill(seen.fault_begins.begin(), seen.fault_begins.end(), TrueTime::max());
    for (const CauseFault& one : cause.faults)
      if (one.occurrence) seen.fault_begins[one.occurrence->fault] = one.occurrence->at;
  }
  const account::Step harm = step_of(run, {&run.entry_of(violation)});
  return fmt::format("{} This happens{}.{}", clause_of(run, harm, account::Viewpoint::hindsight).sentence(),
                     circumstances_of(shown, seen, submitted), steps_of_lines(run, cause));
}

}  // namespace

std::string sentence_for(const Objection& objection, const Scenario* submitted, std::uint64_t events_max) {
  if ((!objection.has_circumstances && !objection.fact) || !objection.shown_by || submitted == nullptr)
    return sentence_of(objection.missed);
  const Scenario& shown = *objection.shown_by;
  Run seen;
  std::string steps;
  try {
    seen = run(shown, {.events_max = events_max});
    for (const Violation& violation : seen.violations)
      if (violation.check == objection.check) return of_violation(shown, seen, violation, *submitted);
    if (objection.fact && *objection.fact < seen.trace.facts().size())
      steps = step_of_script(RunAccount(seen).account, *objection.fact);
  } catch (const std::exception&) {
    seen.fault_begins.resize(shown.faults.size());  // the error is the objection, and it came after the faults
  }
  return sentence_of(objection.missed +
                     (objection.has_circumstances ? circumstances_of(shown, seen, *submitted) : "")) +
         steps;
}

}  // namespace lockstep::grading
