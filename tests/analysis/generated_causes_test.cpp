// The tested causes of generated scenarios. The oracle writes the named faults into a scenario of their own.
#include <fmt/format.h>

#include "lab/analysis/tested_cause/tested_cause.hpp"
#include "lab/report/cause_json.hpp"
#include "sim/check/words.hpp"
#include "tests/analysis/cause_oracle.hpp"
#include "tests/analysis/faulty_scenarios.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::testing {
namespace {

/// A run that has only the faults of `evidence`, and its violations of this check and these clients.
Run run_with(Scenario scenario, const Run& done, const Violation& violation, const std::vector<Evidence>& evidence) {
  const std::vector<FaultSpec> original = std::exchange(scenario.faults, {});
  for (const Evidence& one : evidence) {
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

/// A pause is in the trace, and ends when the scenario says, unless a crash or the run's end comes first.
bool is_true_pause(const FaultSpec& spec, const Trace& trace, const Evidence& pause, const std::string& words) {
  const TrueTime begin = spec.at ? TrueTime(spec.at->base()) : pause.occurrence->at;
  TrueTime end = std::min(trace.end(), begin + (spec.at ? spec.lasts->base() : pause.occurrence->lasts.value()));
  bool has_begun = false;
  for (const Fact& fact : trace.facts()) {
    if (fact.process != pause.group.at(0) || fact.at < begin) continue;
    if (fact.kind == (spec.kind == FaultKind::stop ? FactKind::stopped : FactKind::suspended) && fact.at == begin)
      has_begun = true;
    if (fact.kind == FactKind::crashed) end = std::min(end, fact.at);
  }
  return has_begun && words.find(fmt::format("from {} to {}", words_of(begin), words_of(end))) != std::string::npos;
}

CauseOracle::Objections objections_to(const Cause& cause, const Scenario& scenario, const Run& done,
                                      const Violation& violation) {
  const CauseOracle oracle(scenario, done, violation);
  CauseOracle::Objections objections;
  const Run alone = run_with(scenario, done, violation, cause.evidence);
  const auto is_as_stated = [&](const Violation& one) {
    return one.at == violation.at + cause.begin_shift &&
           (!is_liveness(one.check) || one.lasted == violation.lasted + cause.wait_shift);
  };
  if (alone.violations.empty())
    objections.emplace_back("the faults do not suffice");
  else if (std::none_of(alone.violations.begin(), alone.violations.end(), is_as_stated))
    objections.emplace_back("the faults give the violation at another time");
  const std::string sentence = describe(done.trace, cause);
  for (const Fact& fact : done.trace.facts()) {
    if (fact.kind != FactKind::restarted && fact.kind != FactKind::crashed) continue;
    const std::string loss =
        fmt::format("key was gone from {} at {}", done.trace.name_of(fact.process), words_of(fact.at));
    if (sentence.find(loss) == std::string::npos) continue;
    const auto is_that_crash = [&fact](const Evidence& one) {
      return one.occurrence && (one.at == fact.at || one.until == fact.at);
    };
    if (scenario.nodes.size() == 1 && std::none_of(cause.evidence.begin(), cause.evidence.end(), is_that_crash))
      objections.emplace_back("the crash that lost the key is not named");
  }
  for (std::size_t i = 0; i < cause.evidence.size() && cause.fault_test == FaultTest::minimal; ++i) {
    if (!cause.evidence[i].occurrence) continue;
    std::vector<Evidence> fewer = cause.evidence;
    fewer[i].occurrence.reset();
    const Run without = run_with(scenario, done, violation, fewer);
    // The fault that ended or orphaned the key stays in any case.
    for (const Violation& again : without.violations)
      if (is_as_stated(again) && again.clients == violation.clients &&
          key_events_of(without, again) == key_events_of(alone, again))
        objections.push_back(fmt::format("fault {} is needless", cause.evidence[i].occurrence->fault));
  }
  for (const Cause& clause : clauses_of(cause)) {
    const Evidence& first = clause.evidence.front();
    const std::string words = describe(done.trace, clause);
    const FaultSpec* spec = first.occurrence ? &scenario.faults[first.occurrence->fault] : nullptr;
    if (spec == nullptr || (spec->kind != FaultKind::stop && spec->kind != FaultKind::suspend))
      for (const std::string& one : oracle.check_evidence("unknown", words)) objections.push_back(one);
    else if (!is_true_pause(*spec, done.trace, first, words))
      objections.push_back("false: " + words);
  }
  return objections;
}

Json reported_cause(const Run& done, const Violation& violation, const Cause& cause) {
  const exports::Story story(done.trace, done.history);
  return CauseJson(done.trace, violation, cause, steps_of(done.trace, story, done.violations, violation, cause)).value;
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
    CAPTURE(objections, describe(done.trace, cause), to_json(*scenario).dump());
    CHECK(objections.empty());
    CHECK(cause.fault_test == FaultTest::minimal);
    const Json reported = reported_cause(done, violation, cause);
    CAPTURE(reported.dump(1));
    const CauseOracle::Objections against_steps = CauseOracle(*scenario, done, violation).check_steps(reported);
    CAPTURE(against_steps);
    CHECK(against_steps.empty());
    services.emplace(service_of(*scenario).name);
    mechanisms.insert(cause.mechanism);
    const auto count = [&](auto matches) {
      return std::count_if(cause.evidence.begin(), cause.evidence.end(), matches);
    };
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
      CHECK(reported_cause(plain, violation, tested_cause_of(*scenario, detailed, violation, events_max)) ==
            reported_cause(plain, violation, cause));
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
  const Json reported = reported_cause(done, violation, cause);
  REQUIRE(reported["events"][1]["kind"] == "key_expired");  // its own clock stood still
  for (const Json& change :
       {Json{{"at_ns", 11'500'000'000}}, Json{{"process", "b"}}, Json{{"kind", "deadline"}}, Json{{"step", 9}}}) {
    Json changed = reported;
    changed["events"][1].update(change);
    CHECK_FALSE(CauseOracle(scenario, done, violation).check_steps(changed).empty());
  }
  Cause wrong = cause;
  REQUIRE(wrong.evidence.front().until == TrueTime(14s));
  wrong.evidence.front().until = TrueTime(23s);  // when the trace shows that it resumed
  CHECK(objections_to(wrong, scenario, done, violation).size() == 1);
  wrong.evidence.erase(wrong.evidence.begin());
  CHECK(objections_to(wrong, scenario, done, violation) == CauseOracle::Objections{"the faults do not suffice"});
}

}  // namespace
}  // namespace lockstep::testing
