#include "lab/report/exercise.hpp"

#include <algorithm>
#include <set>

#include "lab/analysis/progress.hpp"
#include "lab/analysis/verdict.hpp"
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

}  // namespace

std::string lack_of_progress(const Scenario& scenario, const Run& run) {
  std::set<Resource> granted;
  for (const Holding& hold : run.history.beliefs()) granted.insert(hold.resource);
  for (const Acquisition& one : run.history.acquisitions())
    if (!granted.contains(one.resource))
      return "only because no client acquires the lock \"" + std::string(run.trace.name_of(one.resource)) + '"';
  try {
    const std::optional<analysis::NoProgress> found = analysis::find_no_progress(scenario);
    return found ? found->what : "";
  } catch (const RunError& error) {
    return error.what();
  }
}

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
  const analysis::Verdict verdict = analysis::verdict_of(scenario, run);
  const std::string& conclusion = verdict.conclusion;
  const auto happened = [&run](Check check) {
    return std::any_of(run.violations.begin(), run.violations.end(),
                       [check](const Violation& violation) { return violation.check == check; });
  };
  if (now > before) return {Result::broken, "You have broken it. " + conclusion};
  if (before == Harm::none) return {Result::holds, (verdict.is_clean() ? "It still holds. " : "") + conclusion};
  if (now == before) {
    const bool is_other = std::none_of(expected.begin(), expected.end(), happened);
    if (is_other) return {Result::same, "It now fails in another way. " + conclusion};
    CheckSet gone;
    for (const Check check : expected) gone[static_cast<std::size_t>(check)] = !happened(check);
    return {Result::same, "It still fails. " + conclusion + (gone.any() ? " No longer in this run: " + check_titles(gone) + '.' : "")};
  }
  const bool is_whole = run.trace.end().since_zero() >= scenario.duration;
  if (!is_whole) return {Result::same, "No violation so far, but the run was cut short."};
  if (const std::string lack = lack_of_progress(scenario, run); !lack.empty())
    return {Result::same, (now == Harm::none ? "No violation, but " : "The data is intact, but ") + lack + "."};
  if (now == Harm::blemish) return {Result::mended, "You have fixed the data corruption in this run. " + conclusion};
  const bool missed_fault = std::count(run.fault_begins.begin(), run.fault_begins.end(), TrueTime::max()) > 0;
  if (missed_fault) return {Result::mended, conclusion};
  return {Result::mended, verdict.is_clean() ? "You have fixed it: no violation remains." : "You have fixed it. " + conclusion};
}

}  // namespace lockstep
