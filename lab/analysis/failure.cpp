#include "lab/analysis/failure.hpp"

#include <algorithm>
#include <numeric>

#include "lab/scenario/run_stop.hpp"
#include "sim/check/conclusion.hpp"

namespace lockstep {

std::vector<Failure> failures_in(const Run& run) {
  std::vector<std::size_t> all(run.violations.size());
  std::iota(all.begin(), all.end(), 0);
  return failures_in(run, all);
}

std::vector<Failure> failures_in(const Run& run, std::span<const std::size_t> violations) {
  if (violations.empty()) return {};
  const RunAccount told(run);
  std::vector<Failure> failures;
  for (const std::size_t i : violations) {
    RunStop::throw_if_wanted();  // thousands of violations take longer than their run
    const Check check = run.violations[i].check;
    const Mechanism mechanism = mechanism_of(told.account, run.violations[i]);
    auto failure = std::find_if(failures.begin(), failures.end(), [&](const Failure& each) {
      if (is_user_check(check) || is_user_check(each.check)) return each.check == check;
      return each.mechanism == mechanism;
    });
    if (failure == failures.end()) failure = failures.insert(failure, {check, mechanism, {}, i});
    failure->checks.set(static_cast<std::size_t>(check));
    if (root_rank(check) >= root_rank(failure->check)) continue;
    failure->check = check;
    failure->violation = i;
  }
  const auto rank = [](const Failure& one) {
    return std::tuple(!corrupts_data(one.checks), root_rank(one.check), one.violation);
  };
  std::sort(failures.begin(), failures.end(), [&](const Failure& a, const Failure& b) { return rank(a) < rank(b); });
  return failures;
}

Failure with_cause(const Run& run, Failure failure) {
  failure.steps = cause_of(RunAccount(run).account, run.violations.at(failure.violation));
  failure.cause = describe(failure.steps);
  return failure;
}

CheckSet violated_checks(const Run& run) {
  CheckSet checks;
  for (const Violation& violation : run.violations) checks.set(static_cast<std::size_t>(violation.check));
  return checks;
}

std::vector<Check> listed_checks(const CheckSet& checks) {
  std::vector<Check> list;
  for (const std::size_t i : check_numbers())
    if (checks[i]) list.push_back(static_cast<Check>(i));
  return list;
}

std::vector<std::string> check_names(const CheckSet& checks) {
  std::vector<std::string> names;
  for (const Check check : listed_checks(checks)) names.emplace_back(name_of(check));
  return names;
}

std::string check_titles(const CheckSet& checks, Mechanism mechanism) {
  std::string text;
  for (const Check check : listed_checks(checks)) text.append(text.empty() ? "" : ", ") += title_of(check, mechanism);
  return text;
}

bool corrupts_data(const CheckSet& checks) {
  const auto list = listed_checks(checks);
  return std::any_of(list.begin(), list.end(), is_about_data);
}

Scenario with_expectations(Scenario scenario) {
  const CheckSet violated = violated_checks(run(scenario));
  return with_expectations(std::move(scenario), violated);
}

Scenario with_expectations(Scenario scenario, const CheckSet& violated) {
  scenario.expect = {};
  scenario.expect.sometimes = listed_checks(violated);
  scenario.lesson.clear();
  scenario.exercise.clear();
  scenario.answer.clear();
  return scenario;
}

}  // namespace lockstep
