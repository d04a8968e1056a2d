#include "extras/choose/advice.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <tuple>

#include "sim/kernel/ascii.hpp"
#include "extras/choose/advice_words.hpp"
#include "extras/choose/library_settings.hpp"
#include "extras/choose/quantities.hpp"
#include "extras/choose/step_downs.hpp"

namespace lockstep::choose {
namespace {

/// Smaller numbers of a month are only told apart from zero.
constexpr double least_shown = 0.01;

std::string reason_for(const JobSystem& system, const Findings& found) {
  const std::string reason = cause_words(system, found);
  if (!found.recovery) return reason + "; a crashed holder orphans the lock";
  return has_ttl(found.option) || found.option.may_overlap ? reason : reason + "; a paused holder blocks all others";
}

/// The options that a step names, and all other locks. The advised one comes first; then those that are no worse, by what they
/// need; then the rest, by their duplicates.
std::vector<Findings> ranked(const JobSystem& system, const std::vector<Findings>& findings, const Changes& changes) {
  const std::array named = {changes.present, changes.setting, changes.renewal, changes.renewal_only, changes.watching, changes.baseline};
  std::vector<const Findings*> rows;
  for (const Findings& found : findings) {
    const auto is_same_kind = [&](const Findings* row) { return row->option.name == found.option.name && row->option.setup == found.option.setup; };
    if (std::find(named.begin(), named.end(), &found) != named.end() || std::none_of(rows.begin(), rows.end(), is_same_kind))
      rows.push_back(&found);
  }
  const Duration limit = changes.advised->recovery ? equal_recovery(*changes.advised->recovery) : Duration::max();
  const auto rank = [&](const Findings* row) {
    const bool is_worse = row->doubled.value > system.target() && is_clearly_less(changes.advised->doubled, row->doubled);
    return std::tuple(row != changes.advised, !row->recovery, is_worse ? row->doubled.value : 0, row->recovery > limit,
                      row->option.lock != system.lock, row->option.is_elsewhere, row->doubled.value);
  };
  std::stable_sort(rows.begin(), rows.end(), [&](const Findings* a, const Findings* b) { return rank(a) < rank(b); });
  std::vector<Findings> ordered;
  for (const Findings* row : rows) ordered.push_back(*row);
  return ordered;
}

std::string sensitivity(const JobSystem& system, const Findings& advised) {
  if (advised.doubled.value < least_shown) return "At so low a rate, what is not simulated may matter more.";
  constexpr const char* events[] = {"overruns", "long pauses", "server crashes", "partitions", "large clock skews", "short jobs"};
  const Cause cause = main_cause(advised);
  const double most = system.shape == Workload::leader ? HUGE_VAL : system.jobs_a_month();
  const double tenfold = std::min(most, advised.doubled.value + 9 * advised.caused_by(cause));
  return fmt::format("If {} were ten times as frequent, line 1 would have up to {} a month instead of {}.",
                     events[static_cast<std::size_t>(cause)], count_words(tenfold),
                     count_words(advised.doubled.value));
}

std::vector<std::string> alerts_for(const JobSystem& system, const Findings& found) {
  const Option& option = found.option;
  std::vector<std::string> alerts;
  if (can_overrun(option))
    alerts.push_back(fmt::format("Job duration: alert at {}, 80 % of the TTL.", about(scaled(option.ttl, 0.8))));
  else if (system.shape != Workload::leader)
    alerts.push_back("Hold time: alert when a lock is held for longer than any job takes. Its holder hangs.");
  if (found.shortest_pause < Duration::max())
    alerts.push_back(fmt::format("Pauses: alert well below {}, the shortest that caused a duplicate by itself.", about(found.shortest_pause)));
  if (system.shape == Workload::scheduled)
    alerts.push_back("Completed runs per tick: alert on none and on two. A run that crashes is not retried.");
  else
    alerts.push_back(fmt::format("{}: expect {} a month.", system.shape == Workload::leader ? "Split brain" : "Failed unlocks (the lock has another owner)",
                                 number_words(found.doubled)));
  return alerts;
}

void add_settings(const JobSystem& system, const Option& option, Advice& advice) {
  const LibraryTerms& terms = terms_of(option);
  // Also where it changes no number, the code waits as the user's does.
  const bool keeps_waiting = system.shape == Workload::jobs && system.waits && option.lock == system.lock;
  Option printed = option;
  if (keeps_waiting) printed.waits = *system.waits;
  advice.settings = library_settings(printed, keeps_waiting || can_wait(system, option));
  if (!terms.note.empty() && !(is_on_sql_server(option) && !algorithm_of(option).uses("ttl"))) advice.notes.emplace_back(terms.note);
  if (option.renew && !terms.renewal_note.empty()) advice.notes.emplace_back(terms.renewal_note);
  if (advice.atomic)
    advice.notes.emplace_back("Without the lock: UPDATE stock SET n = n - 1 WHERE id = ? AND n > 0, and sell if a row changed. Or "
                              "DECR, and sell if the reply is not negative. If you keep the lock:");
}

}  // namespace

double supported_digits(const Monthly& monthly) {
  if (monthly.value <= 0 || monthly.high - monthly.low < 0.5 * monthly.value) return monthly.value;
  const double unit = std::pow(10, std::floor(std::log10(monthly.value)));
  return std::round(monthly.value / unit) * unit;
}

std::string number_words(const Monthly& monthly) {
  if (monthly.value < least_shown) return "fewer than " + count_words(std::max(least_shown, monthly.high));
  return "about " + count_words(supported_digits(monthly));
}

std::string number_cell(const Monthly& monthly) {
  return monthly.value > 0 && monthly.value < least_shown ? "<" + count_words(least_shown) : count_words(supported_digits(monthly));
}

std::string blocked_words(const Findings& findings) { return findings.blocked ? about(*findings.blocked) : "for ever"; }

void join_answer(Advice& advice) {
  std::vector<std::string> parts = advice.warnings;
  for (const AnswerLine& line : advice.simulated) parts.push_back(line.text);
  for (const AnswerLine& line : advice.opening) {
    const bool is_price = line.label == "Price";
    parts.push_back(is_price ? "Price: " + line.text : line.text);
    if (is_price) parts.back()[7] = lower(parts.back()[7]);
  }
  parts.insert(parts.end(), advice.caveats.begin(), advice.caveats.end());
  advice.answer = fmt::format("{}", fmt::join(parts, " "));
}

Advice advise(const JobSystem& system, std::vector<Findings> findings) { return advise_on(system, {std::move(findings)}); }

Advice advise_on(const JobSystem& system, Tried tried) {
  Advice advice{.searched = std::move(tried.findings), .left_out = std::move(tried.left_out), .is_partial = tried.is_interrupted};
  if (system.shape == Workload::hot_key) advice.atomic = try_atomic_decrement(system);
  const Changes changes = changes_among(system, advice.searched);
  if (system.shape == Workload::leader && (can_step_down(changes.present->option) || system.symptom == Symptom::stepped_down) &&
      !advice.is_partial) {
    advice.step_downs = step_downs_a_month(system, changes.present->option);
    if (changes.advised != changes.present && can_step_down(changes.advised->option))
      advice.advised_step_downs = step_downs_a_month(system, changes.advised->option);
  }
  write_answer(system, changes, advice);
  if (system.symptom == Symptom::none) advice.steps = steps_for(system, changes, advice);
  advice.findings = ranked(system, advice.searched, changes);
  for (const Findings& found : advice.findings) advice.reasons.push_back(reason_for(system, found));
  advice.sensitive = sensitivity(system, *changes.advised);
  advice.watch = alerts_for(system, *changes.advised);
  add_settings(system, changes.advised->option, advice);
  return advice;
}

}  // namespace lockstep::choose
