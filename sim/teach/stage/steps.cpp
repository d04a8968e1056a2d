#include "sim/teach/stage/steps.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/analysis/near_misses.hpp"
#include "sim/check/words.hpp"
#include "sim/teach/stage/events.hpp"
#include "sim/teach/stage/requests.hpp"

namespace lockstep::stage {
namespace {

using picture::Tone;

constexpr std::size_t scripted_steps_max = 150;
/// Half of them are the first of a run, and half those around its failure.
constexpr std::size_t requests_max = 5000;

/// Between two steps that are news, each repeated step is told once, with its count.
std::vector<Step> without_repeats(std::vector<Step> all, Telling telling) {
  constexpr std::size_t remembered = 10;
  std::vector<Step> kept;
  std::vector<std::pair<Step, std::size_t>> repeats;
  const auto flush = [&] {
    std::stable_sort(repeats.begin(), repeats.end(), [](auto& a, auto& b) { return a.first.fact < b.first.fact; });
    for (auto& [step, count] : repeats) {
      if (step.text.starts_with("On ") || step.text.starts_with("The ") || step.text.starts_with("A network"))
        step.text[0] = static_cast<char>(step.text[0] - 'A' + 'a');
      step.text = (count == 1 ? "Again, " : fmt::format("Another {} times, ", count)) + step.text;
      kept.push_back(std::move(step));
    }
    repeats.clear();
  };
  std::map<ProcessId, std::vector<std::string>> recent;
  for (Step& step : all) {
    std::vector<std::string>& texts = recent[step.client];
    const bool is_news = telling == Telling::full && (step.is_news || (!step.client && step.tone == Tone::world));
    if (is_news || !step.key_expires_on.empty() || step.tone == Tone::danger ||
        std::find(texts.begin(), texts.end(), step.text) == texts.end()) {
      flush();
      if (texts.size() == remembered) texts.erase(texts.begin());
      texts.push_back(step.text);
      kept.push_back(std::move(step));
      continue;
    }
    const auto same = std::find_if(repeats.begin(), repeats.end(), [&](auto& r) { return r.first.text == step.text; });
    if (same == repeats.end()) {
      repeats.emplace_back(std::move(step), 1);
    } else {
      step.begin = same->first.begin;
      *same = {std::move(step), same->second + 1};
    }
  }
  flush();
  return kept;
}

/// The expiries of one client's keys within a blink are one step, whose sentence gets the servers' names.
std::vector<Step> with_expiries_joined(const Trace& trace, std::vector<Step> all) {
  std::vector<Step> kept;
  for (Step& step : all) {
    if (step.key_expires_on.empty() || kept.empty() || kept.back().text != step.text ||
        step.end - kept.back().begin > 20ms) {
      kept.push_back(std::move(step));
      continue;
    }
    kept.back().key_expires_on.push_back(step.key_expires_on.front());
    kept.back().end = step.end;
    kept.back().fact = step.fact;
  }
  for (Step& step : kept) {
    if (step.key_expires_on.empty()) continue;
    std::sort(step.key_expires_on.begin(), step.key_expires_on.end());
    const std::size_t count = step.key_expires_on.size();
    step.text += count > 3 ? fmt::format(" {} servers.", count) : ' ' + names_of(trace, step.key_expires_on) + '.';
  }
  return kept;
}

/// Without those for connections and sessions, which concern no lock and no register.
std::vector<const exports::Exchange*> requests_in(const picture::Recording& recording, const Scope& scope) {
  std::vector<const exports::Exchange*> requests;
  for (const exports::Exchange& exchange : recording.story.exchanges)
    if (const exports::Trip& trip = recording.story.trips[exchange.trip];
        (trip.resource || trip.acquisition) && recording.trace().role_of(exchange.server) != Role::monitor &&
        scope.has(exchange.client))
      requests.push_back(&exchange);
  return requests;
}

/// The tellers say "key" for what a service may call a znode, a row or a Lease.
void name_records(std::string& text, std::string_view record) {
  for (const std::string_view words : {"'s key", "the key", "no key", "own key"})
    for (std::size_t at = text.find(words); at != std::string::npos; at = text.find(words, at + 1))
      text.replace(at + words.size() - 3, 3, record);
}

/// A server may answer the waiters before the client whose release has freed the lock. The release is told first.
void put_releases_before_grants(const picture::Recording& recording, std::vector<Step>& steps) {
  const auto is_deletion = [](const Message& message) { return message.label == "deleted"; };
  for (auto release = steps.begin(); release != steps.end(); ++release) {
    if (std::none_of(release->messages.begin(), release->messages.end(), is_deletion)) continue;
    const auto has_waited = [&](const Step& step) {
      return !step.messages.empty() && step.client != release->client && step.begin < release->begin &&
             recording.fact(step.fact).at == recording.fact(release->fact).at;
    };
    auto first = release;
    while (first != steps.begin() && has_waited(first[-1])) --first;
    std::rotate(first, release, release + 1);
  }
}

/// The verdict, with what limits a pass.
Step last_step(const picture::Recording& recording, TrueTime at) {
  const analysis::Verdict& verdict = recording.verdict;
  Step step{.text = recording.conclusion, .begin = at, .end = at, .fact = recording.fact_at(at)};
  step.tone = !verdict.passed() ? Tone::danger : verdict.is_clean() ? Tone::good : Tone::plain;
  if (!verdict.passed()) return step;
  if (const std::vector<std::string> luck = near_misses(recording.run); !luck.empty()) {
    step.text += " Warning: " + luck.front();
    step.tone = Tone::plain;
  }
  for (const analysis::CheckVerdict& one : verdict.checks)
    if (!verdict.is_clean() && one.check == Check::stuck_lock && one.status == analysis::CheckStatus::not_exercised)
      step.text += " Availability was not tested: " + one.reason + '.';
  return step;
}

Step remark_at(const picture::Recording& recording, TrueTime at, std::string text) {
  return {.text = std::move(text), .begin = at, .end = at, .fact = recording.fact_at(at)};
}

}  // namespace

std::vector<Step> steps_of(const picture::Recording& recording, const Cast& cast, Telling telling) {
  Scope scope{cast, telling};
  std::vector<const exports::Exchange*> requests = requests_in(recording, scope);
  std::vector<Step> remarks;
  if (telling == Telling::full && recording.headline && requests.size() > requests_max) {
    const TrueTime failure = onset_of(recording, recording.run.violations[*recording.headline]).at;
    const auto before = std::partition_point(requests.begin(), requests.end(),
                                             [failure](auto* one) { return one->life.begin < failure; });
    const auto gap = requests.begin() + requests_max / 2;
    if (const std::ptrdiff_t skipped = before - gap - std::ptrdiff_t{requests_max * 2 / 5}; skipped > 0) {
      scope.gap = {gap[0]->life.begin, gap[skipped]->life.begin};
      remarks.push_back(
          remark_at(recording, scope.gap.end - Duration(1), fmt::format("{} requests are not narrated.", skipped)));
      requests.erase(gap, gap + skipped);
    }
  }
  if (requests.size() > requests_max) {
    scope.end = requests[requests_max]->life.begin;
    remarks.push_back(
        remark_at(recording, scope.end,
                  fmt::format("The remaining {} requests are not narrated.", requests.size() - requests_max)));
    requests.resize(requests_max);
  }

  std::set<std::size_t> told_facts;
  std::vector<Step> steps = request_steps(picture::told(recording), requests, told_facts);
  for (Step& step : event_steps(recording, scope, told_facts)) steps.push_back(std::move(step));
  steps.insert(steps.end(), remarks.begin(), remarks.end());
  // Expiries fall between two facts.
  const auto place_of = [telling](const Step& step) {
    return std::pair(step.fact, telling == Telling::full && !step.client ? step.begin : TrueTime());
  };
  std::stable_sort(steps.begin(), steps.end(), [&](const Step& a, const Step& b) { return place_of(a) < place_of(b); });
  if (telling == Telling::full) {
    put_releases_before_grants(recording, steps);
    steps = with_expiries_joined(recording.trace(), std::move(steps));
  }
  steps = without_repeats(std::move(steps), telling);
  if (telling == Telling::scripted && steps.size() > scripted_steps_max) {
    steps.resize(scripted_steps_max);
    steps.back().text = "The run goes on; the full viewer shows the rest.";
    steps.back().messages.clear();
  }
  TrueTime now{};
  for (Step& step : steps) {
    step.begin = std::max(step.begin, now);
    now = step.end = std::max(step.end, step.begin);
  }
  if (telling == Telling::scripted) return steps;
  for (Step& step : steps) name_records(step.text, recording.scene.record_name);
  steps.push_back(last_step(recording, std::max(now, TrueTime(Duration(recording.scene.last_act)))));
  return steps;
}

}  // namespace lockstep::stage
