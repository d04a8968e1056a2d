// The tested causes of generated scenarios. The oracle writes the named faults into a scenario of their own.
#include <fmt/format.h>

#include "lab/analysis/cause/tested_cause.hpp"
#include "lab/report/cause_json.hpp"
#include "tests/analysis/cause_oracle.hpp"
#include "tests/analysis/faulty_scenarios.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::testing {
namespace {

/// A run that has only these faults, and its violations of this check and these clients.
Run run_with(Scenario scenario, const Run& done, const Violation& violation, const std::vector<CauseFault>& faults) {
  const std::vector<FaultSpec> original = std::exchange(scenario.faults, {});
  for (const CauseFault& one : faults) {
    if (!one.occurrence) continue;
    FaultSpec& pinned = scenario.faults.emplace_back(original.at(one.occurrence->fault));
    if (pinned.at) continue;
    pinned.rate.reset();
    pinned.every.reset();
    pinned.at = Distribution::constant(one.occurrence->at.since_zero());
    pinned.lasts = Distribution::constant(one.occurrence->lasts.value());
    pinned.processes = {std::string(done.trace.name_of(one.occurrence->processes.at(0)))};
  }
  Run found = run(scenario);
  std::erase_if(found.violations, [&violation](const Violation& one) {
    return one.check != violation.check ||
           std::any_of(violation.clients.begin(), violation.clients.end(), [&one](ProcessId client) {
             return std::count(one.clients.begin(), one.clients.end(), client) == 0;
           });
  });
  return found;
}

/// All that may have ended a key before the violation, or left one without a holder in a wait.
auto key_events_of(const Run& done, const Violation& violation) {
  const TrueTime until = violation.at + (is_liveness(violation.check) ? violation.lasted : 0s);
  using enum FactKind;
  std::vector<std::tuple<FactKind, ProcessId, TrueTime>> events;
  for (const Fact& fact : done.trace.facts())
    if (fact.at <= until &&
        (fact.kind == key_set || fact.kind == key_retimed || fact.kind == key_expired || fact.kind == key_deleted ||
         fact.kind == crashed || (fact.kind == wall_clock_set && done.trace.role_of(fact.process) == Role::node)))
      events.emplace_back(fact.kind, fact.process, fact.at);
  return events;
}

CauseOracle::Objections objections_to(const Cause& cause, const Scenario& scenario, const Run& done,
                                      const Violation& violation) {
  const CauseOracle oracle(scenario, done, violation);
  CauseOracle::Objections objections;
  const Run alone = run_with(scenario, done, violation, cause.faults);
  const auto is_as_stated = [&](const Violation& one) {
    return one.at == violation.at + cause.begin_shift &&
           (!is_liveness(one.check) || one.lasted == violation.lasted + cause.wait_shift);
  };
  if (alone.violations.empty())
    objections.emplace_back("the faults do not suffice");
  else if (std::none_of(alone.violations.begin(), alone.violations.end(), is_as_stated))
    objections.emplace_back("the faults give the violation at another time");
  const std::string sentence = describe(cause);
  // A history also has the losses of keys that the violation does not depend on.
  bool has_loss = false, names_crash = false;
  for (const Fact& fact : done.trace.facts()) {
    if (fact.kind != FactKind::restarted && fact.kind != FactKind::crashed) continue;
    if (std::none_of(cause.steps.begin(), cause.steps.end(), [&fact](const CauseStep& step) {
          return step.at == fact.at && step.process == fact.process &&
                 std::regex_search(step.text, std::regex("restarts without|is lost"));
        }))
      continue;
    const auto is_that_crash = [&fact](const CauseFault& one) {
      return one.occurrence &&
             (one.occurrence->at == fact.at || one.occurrence->at + one.occurrence->lasts.value_or(0s) == fact.at);
    };
    has_loss = true;
    names_crash = names_crash || std::any_of(cause.faults.begin(), cause.faults.end(), is_that_crash);
  }
  if (scenario.nodes.size() == 1 && cause.mechanism == Mechanism::lost_in_restart && has_loss && !names_crash)
    objections.emplace_back("the crash that lost the key is not named");
  for (std::size_t i = 0; i < cause.faults.size() && cause.fault_test == FaultTest::minimal; ++i) {
    if (!cause.faults[i].occurrence) continue;
    std::vector<CauseFault> fewer = cause.faults;
    fewer[i].occurrence.reset();
    const Run without = run_with(scenario, done, violation, fewer);
    // The fault that ended or orphaned the key stays in any case.
    for (const Violation& again : without.violations)
      if (is_as_stated(again) && again.clients == violation.clients &&
          key_events_of(without, again) == key_events_of(alone, again))
        objections.push_back(fmt::format("fault {} is needless", cause.faults[i].occurrence->fault));
  }
  for (const std::string& one : oracle.check_evidence(name_of(cause.mechanism), sentence)) objections.push_back(one);
  return objections;
}

void check_generated_causes(int runs, std::size_t mechanisms_min) {
  FaultyScenarios scenarios;
  std::set<std::string> services;
  std::set<Mechanism> mechanisms;
  int with_rates = 0, with_jobs = 0, with_several = 0;
  for (int violating = 0; violating < runs;) {
    const std::optional<Scenario> scenario = scenarios.next();
    if (!scenario) continue;
    const Run done = run(*scenario);
    if (done.violations.empty()) continue;
    ++violating;
    const Violation& violation = done.violations[headline_violation(done.violations).value()];
    const Cause cause = tested_cause_of(*scenario, done, violation);
    const CauseOracle::Objections objections = objections_to(cause, *scenario, done, violation);
    CAPTURE(objections, describe(cause), to_json(*scenario).dump());
    CHECK(objections.empty());
    CHECK(cause.fault_test == FaultTest::minimal);
    const Json reported = json_of(done.trace, violation, cause);
    CAPTURE(reported.dump(1));
    const CauseOracle::Objections against_steps = CauseOracle(*scenario, done, violation).check_events(reported);
    CAPTURE(against_steps);
    CHECK(against_steps.empty());
    services.emplace(service_of(*scenario).name);
    mechanisms.insert(cause.mechanism);
    const auto count = [&](auto matches) { return std::count_if(cause.faults.begin(), cause.faults.end(), matches); };
    with_rates += count([&](auto& one) { return one.occurrence && !scenario->faults[one.occurrence->fault].at; }) > 0;
    with_several += count([](auto& one) { return one.occurrence.has_value(); }) > 1;
    with_jobs += scenario->jobs.has_value();
  }
  CAPTURE(with_rates, with_jobs, with_several);
  CHECK(services.size() >= (runs < 1000 ? 4 : lock_services().size()));
  CHECK(mechanisms.size() >= mechanisms_min);
  CHECK(std::min({with_rates, with_jobs, with_several}) * 10 >= runs);
}

TEST_CASE("the causes of generated scenarios suffice and are true") {
  check_generated_causes(quick::or_full(80, 300), 10);
}

TEST_CASE("a run that has recorded its faults gets the same cause, also at the limit of the test") {
  FaultyScenarios scenarios;
  std::set<FaultTest> tests;
  for (int tried = 0; tried < quick::or_full(150, 1000); ++tried) {
    const std::optional<Scenario> scenario = scenarios.next();
    if (!scenario) continue;
    const Run plain = run(*scenario), detailed = run(*scenario, {.records_details = true});
    if (plain.violations.empty() || !detailed.fault_occurrences) continue;  // a lock in Lua may not repeat
    const Violation& violation = plain.violations[headline_violation(plain.violations).value()];
    for (const std::uint64_t events_max : {8 * plain.counters.events, 400 * plain.counters.events}) {
      const Cause cause = tested_cause_of(*scenario, plain, violation, events_max);
      CAPTURE(to_json(*scenario).dump(), events_max);
      CHECK(json_of(plain.trace, violation, tested_cause_of(*scenario, detailed, violation, events_max)) ==
            json_of(plain.trace, violation, cause));
      tests.insert(cause.fault_test);
    }
  }
  CHECK(tests == std::set{FaultTest::sufficient, FaultTest::minimal});
}

TEST_CASE("the causes of 3000 generated violations suffice and are true", "[exhaustive]") {
  check_generated_causes(3000, 25);
}

TEST_CASE("the oracle notices that both of two interchangeable faults are dropped, and a pause that is too long") {
  const Scenario scenario =
      two_writers("{}", R"({"at": "2s", "pause": "a", "for": "12s"}, {"at": "3s", "suspend": "a", "for": "20s"})");
  const Run done = run(scenario);
  const Violation& violation = done.violations[headline_violation(done.violations).value()];
  const Cause cause = tested_cause_of(scenario, done, violation);
  CHECK(objections_to(cause, scenario, done, violation).empty());
  const Json reported = json_of(done.trace, violation, cause);
  REQUIRE(reported["events"][1]["label"] == "a's key expires");  // its own clock stood still
  for (const Json& change : {Json{{"at_ns", 11'500'000'000}}, Json{{"kind", "decision"}}, Json{{"kind", "key_expired"}},
                             Json{{"step", 9}}}) {
    Json changed = reported;
    changed["events"][1].update(change);
    CHECK_FALSE(CauseOracle(scenario, done, violation).check_events(changed).empty());
  }
  Cause wrong = cause;
  std::string& pause = wrong.steps.at(wrong.faults.front().step.value()).text;
  pause = "a pauses for 30 s";
  CHECK(objections_to(wrong, scenario, done, violation).size() == 1);
  wrong = cause;
  wrong.faults.erase(wrong.faults.begin());
  CHECK(objections_to(wrong, scenario, done, violation) == CauseOracle::Objections{"the faults do not suffice"});
}

}  // namespace
}  // namespace lockstep::testing
