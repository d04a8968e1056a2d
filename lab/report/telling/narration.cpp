#include "lab/report/telling/narration.hpp"

#include <algorithm>

#include "lab/report/telling/application_narration.hpp"

namespace lockstep::picture {
namespace {

using account::Account;
using account::Entry;
using account::EntryKind;
using account::Step;

/// Of a long run, so many entries for each sentence are looked at, around its failure.
constexpr std::size_t entries_per_sentence = 40;

/// After it, what has been told before is news again.
bool is_news(const Step& step) {
  const Entry& last = step.last();
  return last.kind != EntryKind::request && last.kind != EntryKind::decision && last.kind != EntryKind::result &&
         last.kind != EntryKind::renewal && last.kind != EntryKind::failed_renewal && !last.is_copy();
}

std::vector<Step> with_retries_folded(const Account& run, std::vector<Step> all) {
  std::vector<Step> kept, between;
  const auto flush = [&] {
    for (Step& step : with_repeats_folded(run, std::exchange(between, {}), [](ProcessId) { return true; }))
      kept.push_back(std::move(step));
  };
  for (Step& step : all) {
    if (is_news(step)) flush();
    (is_news(step) ? kept : between).push_back(std::move(step));
  }
  flush();
  return kept;
}

/// What is not everyday, and of the everyday what is near the failure.
void shorten(const Account& run, std::vector<Step>& steps, const Entry* failure, std::size_t most) {
  if (steps.size() <= most) return;
  const auto centre = static_cast<std::size_t>(
      std::partition_point(steps.begin(), steps.end(), [failure](const Step& one) { return &one.last() < failure; }) -
      steps.begin());
  std::vector<std::pair<std::size_t, std::size_t>> order;  // how far from mattering, index
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const std::size_t distance = i > centre ? i - centre : centre - i;
    order.emplace_back(distance + (distance > most / 4 && tone_of(run, steps[i]) == Tone::plain ? steps.size() : 0), i);
  }
  std::sort(order.begin(), order.end());
  order.resize(most);
  std::sort(order.begin(), order.end(), [](const auto& a, const auto& b) { return a.second < b.second; });
  std::vector<Step> kept;
  kept.reserve(most);
  for (const auto& [distance, index] : order) kept.push_back(std::move(steps[index]));
  steps = std::move(kept);
}

}  // namespace

std::size_t Narration::at_fact(std::size_t fact) const {
  std::size_t found = SIZE_MAX;
  for (std::size_t i = 0; i < sentences.size(); ++i)
    if (sentences[i].fact <= fact) found = i;
  return found;
}

Narration narrate(const Told& told, const NarrationLimits& limits) {
  if (told.trace.observed().program_steps()) return narrate_application(told, limits.sentences);
  const Account& run = told.account;
  account::Selection entries;
  for (const Entry& entry : run.entries())
    if (!is_routine(run, entry)) entries.push_back(&entry);
  const std::optional<std::size_t> headline = headline_violation(run.violations);
  const Entry* const failure = headline ? &run.entry_of(run.violations[*headline]) : run.entries().data();
  Narration narration;
  if (entries.size() / entries_per_sentence > limits.sentences) {
    const auto most = static_cast<std::ptrdiff_t>(limits.sentences * entries_per_sentence);
    const std::ptrdiff_t centre = std::lower_bound(entries.begin(), entries.end(), failure) - entries.begin();
    const auto first = entries.begin() + std::clamp<std::ptrdiff_t>(centre - most / 2, 0, std::ssize(entries) - most);
    narration.left_out = entries.size() - static_cast<std::size_t>(most);
    entries = account::Selection(first, first + most);
  }
  std::vector<Step> steps = with_retries_folded(run, steps_of(run, entries, false));
  narration.left_out += steps.size() - std::min(steps.size(), limits.sentences);
  shorten(run, steps, failure, limits.sentences);
  // The beginning of a run does not know how long its faults last.
  const account::Viewpoint viewpoint = told.goes_on ? account::Viewpoint::moment : account::Viewpoint::hindsight;
  for (const Step& step : steps) {
    const Entry& last = step.last();
    Sentence& sentence = narration.sentences.emplace_back(
        Sentence{last.at, last.fact, {}, place_of(run, step), tone_of(run, step), clause_of(run, step, viewpoint).sentence()});
    for (const Entry* const entry : step.entries) sentence.facts.push_back(entry->fact);
  }
  return narration;
}

}  // namespace lockstep::picture
