#include "lab/analysis/cause/cause.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "lab/analysis/account/vocabulary.hpp"
#include "lab/analysis/cause/history.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/kernel/assert.hpp"
#include "sim/kernel/duration_text.hpp"
#include "sim/kernel/phrases.hpp"

namespace lockstep {
namespace {

using account::Account;
using account::Entry;

/// Of a longer history, so many steps are told, and always those at its two ends.
constexpr std::size_t steps_max = 24, end_steps = 2;
/// Beyond those, so many faults that the trace does not record.
constexpr std::size_t unrecorded_max = 4;

CauseStep worded(const Account& run, const account::Step& step) {
  const Entry &main = main_entry(step), &last = step.last();
  CauseStep told{.kind = last.violation != nullptr                          ? CauseStep::Kind::violation
                         : main.is_fault()                                  ? CauseStep::Kind::fault
                         : main.decision != nullptr || main.mark != nullptr ? CauseStep::Kind::decision
                         : main.is_deadline                                 ? CauseStep::Kind::deadline
                                                                            : CauseStep::Kind::event,
                 .at = main.at,
                 .process = place_of(run, step),
                 .fact = main.is_deadline || main.decision != nullptr || main.mark != nullptr
                             ? std::nullopt
                             : std::optional(main.fact),
                 .text = clause_of(run, step, account::Viewpoint::hindsight).words,
                 .label = label_of(run, step)};
  for (const Entry* const entry : step.entries) {
    told.entries.push_back(static_cast<std::size_t>(entry - run.entries().data()));
    if (entry->line != 0 && std::count(told.lines.begin(), told.lines.end(), entry->line) == 0)
      told.lines.push_back(entry->line);
  }
  told.is_turn = tone_of(run, step) == account::Tone::turn || (last.violation != nullptr && step.entries.size() > 1);
  const Entry& first = *step.parts.front().entry;
  told.is_refusal = !told.is_turn && first.phase == Phase::asking && first.changes.empty() && first.found &&
                    first.answer != account::Answer::queued && last.kind != account::EntryKind::grant;
  // A fault of links stands on any of their lanes.
  const bool is_of_lane = told.process && (!main.is_fault() || main.subject) &&
                          (main.kind != account::EntryKind::change || step.parts.front().places.size() == 1);
  told.brief = is_of_lane ? fmt::format("{}: {}", run.trace.name_of(told.process), told.label) : told.label;
  // Only its own text says what a program's check has found.
  if (last.violation != nullptr && static_cast<std::size_t>(last.violation->check) >= first_user_check)
    told.brief = told.text;
  if (!told.lines.empty() && main.kind != account::EntryKind::result)
    told.brief += fmt::format(" ({} {})", told.lines.size() == 1 ? "line" : "lines", fmt::join(told.lines, ", "));
  return told;
}

/// A history of more than a few steps does without those that a later one implies.
/// `further`: steps that have no entries.
void drop_implied(std::vector<account::Step>& steps, std::size_t further, const Violation& violation) {
  using account::EntryKind;
  constexpr std::size_t few = 8;
  const auto is_implied = [&](std::size_t i) {
    const Entry& entry = steps[i].last();
    return std::any_of(steps.begin() + static_cast<std::ptrdiff_t>(i) + 1, steps.end(), [&](const account::Step& step) {
      const Entry& later = *step.entries.front();
      if (entry.kind == EntryKind::lease_end)
        return later.kind == EntryKind::change && later.has(account::KeyChange::Kind::expired) &&
               later.subject == entry.subject && later.at - entry.at <= 200ms;
      if (entry.kind == EntryKind::request)
        return entry.answer == account::Answer::waits && later.exchange == entry.exchange;
      // A lost update names the write that it has overwritten.
      return entry.kind == EntryKind::write && entry.at != violation.at && step.last().violation != nullptr &&
             later.kind == EntryKind::write;
    });
  };
  for (std::size_t i = 0; i < steps.size() && steps.size() + further > few && steps.size() <= 4 * steps_max;)
    if (is_implied(i))
      steps.erase(steps.begin() + static_cast<std::ptrdiff_t>(i));
    else
      ++i;
}

/// A fault that is over before the history begins is told with the first request that it made fail, and its outcome.
account::Selection first_effects(const Account& run, const ViolationHistory& history) {
  account::Selection effects;
  for (const Entry* const fault : history.faults) {
    const TimeSpan span = span_of(run, *fault);
    if (span.end >= history.entries.front()->at) continue;
    for (const ProcessId client : history.principals) {
      const auto own = account::during(run.of_process(client), {span.begin, history.entries.front()->at - 1ns});
      const auto failed = std::find_if(own.begin(), own.end(), [&](const Entry* one) {
        return one->has_no_result() && !is_routine(run, *one) && run.request_of(*one).sent <= span.end &&
               (hits(*fault, client) || hits(*fault, one->server));
      });
      for (auto one = failed; one != own.end() && (*one)->at == (*failed)->at; ++one) effects.push_back(*one);
    }
  }
  return effects;
}

/// Whether the step is all that a fault without an entry has done.
bool is_done_by(const Account& run, const CauseStep& step, const FaultOccurrence& fault) {
  if (step.at != fault.at || step.entries.empty()) return false;
  const Entry& first = run.entries()[step.entries.front()];
  return first.kind == account::EntryKind::change && is_by_operator(run.fact_of(first)) &&
         std::count(fault.processes.begin(), fault.processes.end(), first.server) > 0;
}

/// How much a history needs it: what changes no key and fails no request, least.
int weight_of(const Account& run, const account::Step& step) {
  const auto has = [&step](auto matches) {
    return std::any_of(step.entries.begin(), step.entries.end(), [&](const Entry* one) { return matches(*one); });
  };
  if (step.last().violation != nullptr) return 5;
  if (step.last().is_fault()) return 4;
  if (tone_of(run, step) == account::Tone::turn || has([](const Entry& one) { return one.has_no_result(); })) return 3;
  if (has([](const Entry& one) { return !one.changes.empty() || one.kind == account::EntryKind::grant; })) return 2;
  return has([](const Entry& one) { return one.answer != account::Answer::acknowledged; }) ? 1 : 0;
}

/// Returns how many it has left out: those with the least weight, and of these the middle.
std::size_t shorten(const Account& run, std::vector<account::Step>& steps) {
  const std::size_t all = steps.size();
  if (all <= steps_max) return 0;
  std::vector<std::tuple<int, std::size_t, std::size_t>> order;
  for (std::size_t i = 0; i < all; ++i) {
    const std::size_t depth = std::min(i, all - 1 - i);
    order.emplace_back(depth < end_steps ? -6 : -weight_of(run, steps[i]), depth, i);
  }
  std::sort(order.begin(), order.end());
  order.resize(steps_max);
  std::sort(order.begin(), order.end(), [](auto& a, auto& b) { return std::get<2>(a) < std::get<2>(b); });
  std::vector<account::Step> kept;
  kept.reserve(steps_max);
  for (const auto& [weight, depth, index] : order) kept.push_back(std::move(steps[index]));
  steps = std::move(kept);
  return all - steps_max;
}

/// The times are those of the whole run, so it says if they depend on faults that the cause does not name.
std::string remark_on(const Cause& cause, std::size_t left_out) {
  std::vector<std::string> notes, shifts;
  if (!cause.remark.empty()) notes.push_back(cause.remark);
  if (left_out > 0)
    notes.push_back(fmt::format("{} left out", counted(left_out, "further step") + (left_out == 1 ? " is" : " are")));
  const auto add = [&shifts](Duration shift, std::string_view verb, std::string_view more, std::string_view less) {
    if (const Duration length = std::chrono::abs(shift); length > unstated_shift_max)
      shifts.push_back(fmt::format("{} {} {}", verb, account::length_text(length), shift > 0s ? more : less));
  };
  add(cause.begin_shift, "begins", "later", "earlier");
  if (shifts.empty() || std::chrono::abs(cause.begin_shift + cause.wait_shift) > unstated_shift_max)
    add(cause.wait_shift, "is", "longer", "shorter");
  if (!shifts.empty()) notes.push_back("without the faults not named here, the violation " + in_a_row(shifts));
  if (cause.fault_test == FaultTest::sufficient)
    notes.emplace_back("fewer faults may suffice: their test reached its limit");
  if (cause.fault_test == FaultTest::too_long)
    notes.emplace_back("the faults were not tested: the run is too long to repeat");
  if (cause.fault_test == FaultTest::not_repeatable)
    notes.emplace_back("the faults were not tested: the run did not repeat");
  std::string text;
  for (const std::string& note : notes) text += (text.empty() ? "Note: " : "; ") + note;
  return text.empty() ? text : text + '.';
}

}  // namespace

Cause cause_from(const Account& run, const Violation& violation, const ViolationHistory& history, Cause cause,
                 const std::vector<account::Selection>& entries) {
  SIM_ASSERT(entries.size() == cause.faults.size(), "each fault has its entries, or none");
  cause.mechanism = mechanism_in(run, violation, history);
  if (const std::string_view reason = reason_for(cause.mechanism, violation.check); !reason.empty())
    cause.reason = std::string(reason) + '.';
  account::Selection all = first_effects(run, history);
  for (const account::Selection* part : {&history.entries, &history.faults, &history.context})
    all.insert(all.end(), part->begin(), part->end());
  std::sort(all.begin(), all.end());
  all.erase(std::unique(all.begin(), all.end()), all.end());
  std::vector<account::Step> steps = with_repeats_folded(run, steps_of(run, all, true), [&](ProcessId process) {
    return !run.has_role(process, Role::client) || history.principals.contains(process);
  });
  const auto unrecorded = std::count_if(entries.begin(), entries.end(), [](auto& one) { return one.empty(); });
  drop_implied(steps, static_cast<std::size_t>(unrecorded), violation);
  const std::size_t left_out = shorten(run, steps);
  std::set<ProcessId> processes = history.principals;
  for (const account::Step& step : steps)
    if (step.others.size() < 3) processes.insert(step.others.begin(), step.others.end());
  for (const account::Step& step : steps)
    for (const account::Part& part : step.parts)
      if (part.entry->kind >= account::EntryKind::pause || part.places.size() == 1)
        processes.insert(part.places.begin(), part.places.end());
  processes.erase(ProcessId());
  cause.processes.assign(processes.begin(), processes.end());
  // Each with the faults that it tells.
  std::vector<std::pair<CauseStep, std::vector<std::size_t>>> told;
  for (const account::Step& step : steps) {
    std::vector<std::size_t>& faults = told.emplace_back(worded(run, step), std::vector<std::size_t>()).second;
    for (std::size_t i = 0; step.last().is_fault() && i < entries.size(); ++i)
      for (const account::Selection* of_step : {&step.entries, &step.repeats})
        if (std::find_first_of(of_step->begin(), of_step->end(), entries[i].begin(), entries[i].end()) !=
            of_step->end())
          faults.push_back(i);
  }
  for (std::size_t i = 0; i < entries.size(); ++i) {
    CauseFault& fault = cause.faults[i];
    if (!entries[i].empty()) {
      fault.text = clause_of(run, step_of(run, entries[i]), account::Viewpoint::hindsight).words;
    } else if (const auto effect = std::find_if(
                   told.begin(), told.end(), [&](auto& one) { return is_done_by(run, one.first, *fault.occurrence); });
               effect != told.end()) {
      effect->second.push_back(i);
      fault.text = effect->first.text;
    } else if (told.size() < steps_max + unrecorded_max) {
      const std::vector<ProcessId>& hit = fault.occurrence->processes;
      told.insert(told.begin(), {{.kind = CauseStep::Kind::fault,
                                  .at = fault.occurrence->at,
                                  .process = hit.empty() ? ProcessId() : hit.front(),
                                  .text = fmt::format("the fault \"{}\" begins", fault.text),
                                  .label = fault.text,
                                  .brief = fault.text},
                                 {i}});
      fault.text = told.front().first.text;
    }
  }
  std::stable_sort(told.begin(), told.end(), [](const auto& a, const auto& b) { return a.first.at < b.first.at; });
  for (auto& [step, faults] : told) {
    for (const std::size_t fault : faults)
      cause.faults[fault].step = cause.faults[fault].step.value_or(cause.steps.size());
    cause.steps.push_back(std::move(step));
  }
  cause.remark = remark_on(cause, left_out);
  return cause;
}

Cause cause_of(const Account& run, const Violation& violation) {
  const ViolationHistory history = history_of(run, violation);
  std::vector<account::Selection> entries;
  for (const Entry* const fault : history.faults) entries.push_back({fault});
  return cause_from(run, violation, history, {.faults = std::vector<CauseFault>(entries.size())}, entries);
}

Cause cause_of_events(const Account& run, std::span<const std::size_t> facts) {
  const auto tells = [&run](const Entry& entry, std::size_t index) {
    const Fact& event = run.trace.facts()[index];
    if (entry.is_fault()) return entry.at <= event.at && hits(entry, event.process);
    if (entry.is_request() && event.message && entry.exchange->message == event.message) return true;
    return entry.at == event.at && (entry.server ? entry.server : entry.subject) == event.process &&
           !is_routine(run, entry);
  };
  account::Selection told;
  for (const Entry& entry : run.entries())
    if (std::any_of(facts.begin(), facts.end(),
                    [&](std::size_t index) { return index < run.trace.facts().size() && tells(entry, index); }))
      told.push_back(&entry);
  std::vector<account::Step> steps =
      with_repeats_folded(run, steps_of(run, told, true), [](ProcessId) { return true; });
  Cause cause;
  cause.remark = remark_on(cause, shorten(run, steps));
  for (const account::Step& step : steps) cause.steps.push_back(worded(run, step));
  return cause;
}

Mechanism mechanism_of(const Account& run, const Violation& violation) {
  return mechanism_in(run, violation, history_of(run, violation, false));
}

std::size_t wrong_step_of(const Cause& cause) {
  const auto rank = [](const CauseStep& step) {
    return (step.lines.empty() || step.is_refusal ? 0 : 2) + (step.is_turn ? 1 : 0);
  };
  const auto wrong = std::max_element(
      cause.steps.begin(), cause.steps.end(),
      [&](const CauseStep& a, const CauseStep& b) { return rank(a) < rank(b) || (rank(a) == rank(b) && !a.is_turn); });
  return static_cast<std::size_t>(wrong - cause.steps.begin());
}

std::string time_of(const CauseStep& step) { return decimal_seconds(step.at.since_zero() + 500us, 3) + " s"; }

std::string timed_text_of(const CauseStep& step) { return fmt::format("at {}, {}", time_of(step), step.text); }

std::string describe(const Cause& cause) {
  std::string text = cause.reason;
  for (std::size_t i = 0; i < cause.steps.size(); ++i)
    text += fmt::format("{}({}) {}", i > 0 ? "; " : text.empty() ? "" : " ", i + 1, timed_text_of(cause.steps[i]));
  if (!cause.remark.empty()) text += ". " + cause.remark.substr(0, cause.remark.size() - 1);
  return text;
}

std::ptrdiff_t root_rank(Check check) {
  static constexpr Check order[] = {
      Check::mutual_exclusion, Check::lease_overlap, Check::raft_safety, Check::stale_write,     Check::lost_update,
      Check::oversold,         Check::ran_twice,     Check::token_order, Check::foreign_release, Check::deadlock,
      Check::stuck_lock,       Check::starvation,    Check::never_ran};
  return std::find(std::begin(order), std::end(order), check) - std::begin(order);
}

std::optional<std::size_t> headline_violation(std::span<const Violation> violations) {
  if (violations.empty()) return std::nullopt;
  auto worst = violations.begin();
  for (const Check check : {Check::deadlock, Check::mutual_exclusion})
    if (const auto first = std::find_if(violations.begin(), violations.end(),
                                        [check](const Violation& one) { return one.check == check; });
        first != violations.end())
      worst = first;
  if (const auto loss = std::find_if(violations.begin(), violations.end(), loses_data); loss != violations.end())
    for (auto one = violations.begin(); one != violations.end() && one->at <= loss->at; ++one)
      if (one->check == Check::mutual_exclusion &&
          std::is_permutation(one->clients.begin(), one->clients.end(), loss->clients.begin(), loss->clients.end()))
        worst = one;
  return static_cast<std::size_t>(worst - violations.begin());
}

}  // namespace lockstep
