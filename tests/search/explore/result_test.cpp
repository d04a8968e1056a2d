// What a search that was cut short says about the rest.
#include "lab/search/explore/result.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>

#include "lab/scenario/run_stop.hpp"
#include "lab/search/explore/report.hpp"
#include "lab/search/explore/shard_file.hpp"
#include "tests/search/explore/support.hpp"

namespace lockstep::explore {

TEST_CASE("the time for the rest of a search follows from its speed so far", "[explore]") {
  Result result;
  result.races = {.runs = 100, .parents = 4, .done = Coverage::whole};
  result.coverage.resize(2);
  CHECK(remaining_text(result, 10) ==
        "At this speed, completing the races alone would take about 30 s more: raise --budget.");

  // 50 runs a second; 400 runs are left at this timing, and 800 at each of seven others.
  result.races.done = 4 * Coverage::whole;
  result.coverage[0] = {.runs = 400, .parents = 1, .done = Coverage::whole / 2};
  result.retimed.parents = 7;
  CHECK(remaining_text(result, 10) ==
        "At this speed, completing the single faults would take about 2 min more: raise --budget.");

  result.coverage[0].done = Coverage::whole;
  result.retimed.done = 7 * Coverage::whole;
  CHECK(remaining_text(result, 10).empty());
}

TEST_CASE("single faults are not complete while the races may yield other timings", "[explore]") {
  Result result;
  result.races = {.runs = 100, .parents = 4, .done = Coverage::whole};
  result.coverage = {{.runs = 400, .parents = 1, .done = Coverage::whole}};
  CHECK(coverage_text(result) ==
        "Single faults from this menu: complete, 400 runs, but only at the timings searched so far.");
  CHECK(remaining_text(result, 10) ==
        "At this speed, completing the single faults would take at least 6 s more: raise --budget.");
}

TEST_CASE("an overdue search ends inside a long run, and does not count that run", "[explore]") {
  const Scenario scenario = read_scenario_text(R"({"duration": "60s", "algorithm": {"name": "set-token", "ttl": "1s"},
      "populations": {"w": {"count": 3, "lock": "job", "think": "50ms", "hold": "5ms"}}})",
                                               "long.json", "")
                                .scenario.value();
  Options options = with_menu("crash");
  options.timing = fixed_timing;
  options.max_faults = 1;
  bool is_overdue = true;
  options.is_overdue = [&is_overdue] { return is_overdue; };
  CHECK_THROWS_AS(search(scenario, options), RunStopped);

  is_overdue = false;
  std::uint64_t whole_runs = 0;
  options.inspects = [&](const Scenario&, const Run&) { is_overdue = ++whole_runs >= 3; };
  const Result result = search(scenario, options);
  CHECK(result.runs() == 2);  // the third was simulated, but not judged
  CHECK(result.incidents.empty());
  CHECK(result.is_cut_short);
  CHECK_FALSE(verdict_of(scenario, options, result).passed());
}

TEST_CASE("a counterexample of a long scenario ends soon after its violation", "[explore]") {
  const Scenario scenario = read_scenario_text(R"({"duration": "200s", "algorithm": {"name": "set-token", "ttl": "1s"},
      "populations": {"w": {"count": 5, "lock": "job", "think": "50ms", "hold": "5ms"}},
      "faults": [{"when": {"client": "w-1", "acquired": "job"}, "pause": "w-1", "for": "2s"}]})",
                                               "long.json", "")
                                .scenario.value();
  Options options = with_menu("crash");
  options.timing = fixed_timing;
  options.should_stop = [] { return true; };
  const Result result = search(scenario, options);
  REQUIRE(result.violations() > 0);
  const Finding& found = result.findings.front();
  CHECK(found.scenario.duration <= 4s);
  CHECK(violated_checks(run(found.scenario)) == found.failure.checks);
}

TEST_CASE("an overdue search keeps a counterexample as it was found, and says so", "[explore]") {
  const Scenario scenario = read_scenario_file(LOCKSTEP_SOURCE_DIR "/docs/examples/two-workers.json").scenario.value();
  Options options = with_menu("pause");
  options.max_faults = 1;
  options.finishes = false;
  const Result found = search(scenario, options);
  REQUIRE(found.violations() > 0);
  Result reduced = found, overdue = found;
  finish(reduced, scenario, options);
  options.is_overdue = [] { return true; };
  finish(overdue, scenario, options);
  CHECK(reduced.warnings == found.warnings);
  CHECK(overdue.warnings.size() == found.warnings.size() + 1);
  const Finding& kept = overdue.findings.front();
  CHECK(kept.scenario.faults != reduced.findings.front().scenario.faults);
  CHECK(reproduce(kept, kept.scenario, options).has_value());
}

TEST_CASE("an overdue search reports the findings of long runs without repeating them", "[explore]") {
  const std::string lock = GENERATE("set-token", "set-blind-del");
  const Scenario scenario =
      read_scenario_text(R"({"duration": "200s", "algorithm": {"name": ")" + lock + R"(", "ttl": "1s"},
      "populations": {"w": {"count": 5, "lock": "job", "think": "50ms", "hold": "5ms"}},
      "faults": [{"when": {"client": "w-1", "acquired": "job"}, "pause": "w-1", "for": "2s"}]})",
                         "long.json", "")
          .scenario.value();
  Options options = with_menu("crash");
  options.timing = fixed_timing;
  options.should_stop = [] { return true; };
  options.finishes = false;
  Result result = search(scenario, options);
  REQUIRE(result.violations() > 0);
  options.is_overdue = [] { return true; };
  std::uint64_t looks = 0;  // a run that goes on looks every few thousand events
  {
    const RunStop counter([&looks] {
      ++looks;
      return false;
    });
    finish(result, scenario, options);
  }
  CHECK(looks == 0);
  CHECK(result.warnings.back().starts_with("the time ran out"));
  for (const Finding& found : result.findings) {
    const Run again = run(found.scenario);
    CHECK(found.scenario.is_counterexample);
    CHECK(found.scenario.expect.sometimes == listed_checks(violated_checks(again)));
    if (found.is_violation) CHECK(found.failure.cause == with_cause(again, found.failure).cause);
    if (found.breach) CHECK_FALSE(found.breach->events.empty());
  }
}

TEST_CASE("a search says that its budget ended it, also if only random schedules were left", "[explore]") {
  const Scenario scenario = read_scenario_file(LOCKSTEP_SOURCE_DIR "/docs/examples/two-workers.json").scenario.value();
  for (const bool has_budget : {false, true}) {
    Options options = with_menu("crash");
    options.timing = fixed_timing;
    options.random_runs = has_budget ? 1'000'000 : 100;
    bool is_spent = false;
    options.progress = [&](const Result& so_far) { is_spent = has_budget && so_far.is_complete(1); };
    options.should_stop = [&is_spent] { return is_spent; };
    const Exploration done{scenario, options, search(scenario, options)};
    REQUIRE(done.result.is_complete(1));
    CHECK((Report{done}.summary().at(1).find("budget ended") != std::string::npos) == has_budget);
    std::vector<std::string> problems;
    const std::vector<ShardText> shards = {{"journal", shard_text(done, "test")}};
    CHECK(merge_shards(shards, problems).value().result.is_cut_short == has_budget);
  }
}

TEST_CASE("a search that is stopped among the single faults is no pass", "[explore]") {
  const Scenario scenario = read_scenario_file(LOCKSTEP_SOURCE_DIR "/docs/examples/two-workers.json").scenario.value();
  Options options = with_menu("crash");
  options.timing = fixed_timing;
  options.random_runs = 0;
  options.jobs = 1;
  int stopped_halfway = 0;
  for (int patience = 1; stopped_halfway == 0 && patience < 100'000; patience *= 2) {
    int asked = 0;
    options.should_stop = [&] { return ++asked > patience; };
    const Result result = search(scenario, options);
    if (result.is_complete(1) || result.coverage.front().runs == 0) continue;
    ++stopped_halfway;
    REQUIRE(result.violations() == 0);
    CHECK_FALSE(verdict_of(scenario, options, result).passed());
  }
  CHECK(stopped_halfway == 1);
}

}  // namespace lockstep::explore
