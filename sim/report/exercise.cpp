#include "sim/report/exercise.hpp"

#include <algorithm>
#include <set>

#include "sim/analysis/cause/cause_verdict.hpp"
#include "sim/check/conclusion.hpp"

namespace lockstep {
namespace {

Harm harm_of(std::span<const Check> checks) {
  if (checks.empty()) return Harm::none;
  return std::any_of(checks.begin(), checks.end(), is_about_data) ? Harm::data : Harm::blemish;
}

/// "/algorithm/ttl=20s; /storage/name=disk" without the values.
std::string places_of(const std::string& answer) {
  std::string places;
  for (std::size_t begin = 0; begin < answer.size();) {
    const std::size_t end = std::min(answer.find(';', begin), answer.size());
    const std::string change = answer.substr(begin, end - begin);
    const std::size_t slash = change.find('/'), equals = change.find('=');
    if (slash < equals && equals != std::string::npos)
      places += (places.empty() ? "" : "; ") + change.substr(slash, equals - slash) + "=...";
    begin = end + 1;
  }
  return places.find(';') == std::string::npos ? places : "'" + places + "'";
}

/// A lock that somebody wanted and nobody got; empty: there is none.
std::string never_granted(const Run& run) {
  std::set<Resource> wanted, granted;
  for (const Acquisition& acquisition : run.history.acquisitions())
    (acquisition.granted ? granted : wanted).insert(acquisition.resource);
  for (const Resource lock : wanted)
    if (granted.count(lock) == 0) return std::string(run.trace.name_of(lock));
  return "";
}

}  // namespace

std::string exercise_of(const Scenario& scenario) {
  const std::string places = places_of(scenario.answer);
  if (scenario.exercise.empty() || places.empty()) return scenario.exercise;
  return scenario.exercise + " Try --with " + places;
}

Judgement judgement_of(const Scenario& scenario, const Run& run) {
  return judgement_of(scenario.expect.sometimes, scenario, run);
}

Judgement judgement_of(std::span<const Check> expected, const Scenario& scenario, const Run& run) {
  using Result = Judgement::Result;
  const Harm before = harm_of(expected), now = harm_of(run.violations);
  const std::string conclusion = conclusion_of(run.trace, run.history, run.violations);
  const auto happened = [&run](Check check) {
    return std::any_of(run.violations.begin(), run.violations.end(),
                       [check](const Violation& violation) { return violation.check == check; });
  };
  if (now > before) return {Result::broken, "You have broken it. " + conclusion};
  if (before == Harm::none) return {Result::holds, "It still holds. " + conclusion};
  if (now == before) {
    const bool is_other = std::none_of(expected.begin(), expected.end(), happened);
    return {Result::same, (is_other ? "It now fails in another way. " : "It still fails. ") + conclusion};
  }
  const bool is_whole = run.trace.end().since_zero() >= scenario.duration;
  if (!is_whole) return {Result::same, "No violation so far, but the run was cut short."};
  if (const std::string lock = never_granted(run); !lock.empty())
    return {Result::same, "No violation, but only because no client acquires the lock \"" + lock + "\"."};
  if (now == Harm::blemish) return {Result::mended, "You have fixed the data corruption. " + conclusion};
  return {Result::mended, "You have fixed it: no violation remains."};
}

}  // namespace lockstep
