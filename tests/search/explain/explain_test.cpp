#include "lab/search/explain/explain.hpp"

#include <sstream>

#include "cli/common/command_line.hpp"
#include "cli/common/commands.hpp"
#include "lab/scenario/run_stop.hpp"
#include "lab/search/explain/experiment.hpp"
#include "scenarios.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::testing {
namespace {

constexpr explore::Timing any_timing{};

Explanation explained(const Scenario& scenario,
                      const explore::Timing& timing = quick::or_full(explore::fixed_timing, any_timing)) {
  return explain(scenario, worst_failure(scenario), {.timing = timing});
}

std::string_view effect_of(const Explanation& explanation, std::string_view remedy) {
  for (const Experiment& one : explanation.remedies)
    if (one.what.find(remedy) != std::string::npos) return name_of(one.effect);
  return "not tried";
}

int status_of(const std::vector<std::string>& arguments, std::ostringstream& out) {
  const Console console{.out = out, .err = out};
  return run_command_line(arguments, {.console = console, .program_folder = "", .commands = all_commands()});
}

TEST_CASE("a failing timing of a scenario that has only a population can be replayed", "[long]") {
  const Scenario scenario = two_writers(R"({"duration": "12s", "algorithm": {"ttl": "1s"}, "clients": null,
    "populations": {"w": {"count": 2, "lock": "l", "think": "1s", "hold": {"uniform": ["2s", "5s"]}}}})",
                                        "");
  const Experiment failing = explained(scenario, any_timing).thresholds.at(0).any_timing.value().failing;
  REQUIRE(failing.has_other_timing);
  Json json = to_json(scenario);
  for (const Change& change : failing.changes) REQUIRE_FALSE(make_change(change, json));
  CHECK_FALSE(run(read_scenario_json(json, "", "").scenario.value()).violations.empty());
}

TEST_CASE("a remedy that another cause defeats is reported with that cause", "[long]") {
  const Scenario scenario = catalogue_story("redlock-restart-without-persistence");
  const Explanation explanation = explained(scenario, any_timing);
  int defeated = 0;
  for (const Experiment& remedy : explanation.remedies) {
    if (!remedy.other_cause) continue;
    ++defeated;
    Json json = to_json(scenario);
    for (const Change& change : remedy.changes) REQUIRE_FALSE(make_change(change, json));
    const Mechanism replayed = worst_failure(read_scenario_json(json, "", "").scenario.value()).mechanism;
    CHECK(replayed != explanation.failure.mechanism);
    for (const std::string& sentence : summary_sentences(explanation))
      if (sentence.find(remedy.what) != std::string::npos) CHECK(sentence.find(name_of(replayed)) != std::string::npos);
  }
  CHECK(defeated >= 2);
}

TEST_CASE("the run that shows a fault's threshold needs that fault", "[long]") {
  const Scenario scenario = catalogue_story("redlock-clock-jump");
  const std::vector<Threshold> all = explained(scenario, any_timing).thresholds;
  const auto step = std::ranges::find_if(all, [](const Threshold& one) { return one.pointer.ends_with("/by"); });
  REQUIRE(step != all.end());
  const WorstCase& worst = step->any_timing.value();
  CHECK(worst.anyway);  // a partition from the store fails at any step
  CHECK(worst.check == Check::lease_overlap);
  CHECK(worst.safe);
  Json json = to_json(scenario);
  for (const Change& change : worst.failing.changes) REQUIRE_FALSE(make_change(change, json));
  Scenario failing = read_scenario_json(json, "", "").scenario.value();
  CHECK(violated_checks(run(failing))[static_cast<std::size_t>(Check::lease_overlap)]);
  REQUIRE(std::erase_if(failing.faults, [](const FaultSpec& one) { return one.kind == FaultKind::step_clock; }) == 1);
  CHECK_FALSE(violated_checks(run(failing))[static_cast<std::size_t>(Check::lease_overlap)]);
}

TEST_CASE("the sentence that credits a remedy names each violation of a run with it") {
  int named = 0;
  for (const char* name : {"gc-pause", "redlock-pause-after-check", "redlock-fast-node"}) {
    const Scenario scenario = catalogue_story(name);
    const Explanation explanation = explained(scenario, explore::fixed_timing);
    for (const Experiment& remedy : explanation.remedies) {
      if (!helps(remedy.effect)) continue;
      Json json = to_json(scenario);
      for (const Change& change : remedy.changes) REQUIRE_FALSE(make_change(change, json));
      const CheckSet left = violated_checks(run(read_scenario_json(json, "", "").scenario.value()));
      for (const std::string& sentence : summary_sentences(explanation)) {
        if (left.none() || sentence.find(remedy.what) == std::string::npos) continue;
        CHECK(sentence.ends_with("still found: " + check_titles(left) + '.'));
        ++named;
      }
    }
  }
  CHECK(named >= 2);
}

TEST_CASE("a threshold is exact to a microsecond") {
  // A request takes 2.005 ms. Unpaused, a leaves at 6 s plus three requests; b enters at 12 s plus one.
  const Explanation explanation = explained(
      two_writers(R"({"clients": {"b": {"starts": "12s"}}})",
                  R"({"at": "2s", "pause": "a", "for": "20s"}, {"at": "1s", "step_clock": "b", "by": "1s"})"));
  const Threshold& pause = explanation.thresholds.at(0);
  CHECK(pause.passes * 1us == 6s - 2 * 2005us);
  CHECK(pause.fails == pause.passes + 1);
  CHECK(command_of(pause.failing, "run x") == "run x --with /faults/0/for=5.995991s");
  CHECK(explanation.without_fault.at(0).effect == Effect::no_violation);
  CHECK(explanation.without_fault.at(1).effect == Effect::still_fails);
}

TEST_CASE("a stop inside an experiment's run keeps the cause") {
  const Scenario scenario = two_writers("{}", R"({"at": "2s", "pause": "a", "for": "20s"},
                                                 {"at": "1s", "step_clock": "b", "by": "1s"})");
  bool has_experiments = false;
  const RunStop stop([&has_experiments] { return has_experiments; });
  const RunStop inner([] { return false; });
  const auto go_on = [&has_experiments] { return !(has_experiments = true); };
  const Explanation explanation = explain(scenario, worst_failure(scenario), {.should_stop = go_on});
  CHECK_FALSE(explanation.is_complete);
  CHECK(explanation.failure.mechanism == Mechanism::paused_past_expiry);
  CHECK(explanation.thresholds.empty());
}

TEST_CASE("a drift and a slowdown have thresholds") {
  // Without a fault, a leaves at 6 s plus three requests of 2.005 ms; b enters at 12 s plus one.
  const char* const late_b = R"({"clients": {"b": {"starts": "12s"}}})";
  const Explanation slowed = explained(two_writers(late_b, R"({"at": "0s", "slow": "a", "times": 4})"));
  CHECK(threshold_text(slowed.thresholds.at(0)) == "a's slowdown is at most 2.199x");  // 10.996 s over 5 s
  CHECK(command_of(slowed.thresholds.at(0).failing, "run") == "run --with /faults/0/times=2.2");
  CHECK(to_json(slowed, "run").at("thresholds").at(0).at("fails_times") == 2.2);

  const Explanation drifted = explained(two_writers(late_b, R"({"at": "0s", "drift": "a", "ppm": -900000})"));
  CHECK(drifted.thresholds.at(0).fails == drifted.thresholds.at(0).passes - 1);
  CHECK(threshold_text(drifted.thresholds.at(0)).starts_with("a's clock drift is at most 5"));
  CHECK(threshold_text(drifted.thresholds.at(0)).ends_with(" % slow"));
  CHECK(summary_of(explained(catalogue_story("redlock-fast-node"), explore::fixed_timing))
            .find("the drift of C's wall clock is at most") != std::string::npos);
}

TEST_CASE("remedies outside the TTL are found, and their absence is stated with what was tried") {
  CHECK(effect_of(explained(catalogue_story("redis-py-no-timeout")), "TTL of 10 s") == "no_violation");
  CHECK(effect_of(explained(catalogue_story("for-update-power-loss")), "keepalive") == "no_violation");
  CHECK(effect_of(explained(catalogue_story("quartz-same-name")), "default for instance_id") == "no_violation");
  CHECK(effect_of(explained(catalogue_story("stock-read-then-write")), "atomic decrement") == "no_violation");
  CHECK(summary_of(explained(catalogue_story("for-update-deadlock"))).starts_with("No remedy was found"));
  CHECK(summary_of(explained(catalogue_story("setnx-lost-reply")))
            .starts_with("No remedy was found among those tried. The run goes wrong at step "));
}

TEST_CASE("remedies against a pause are told apart") {
  const Explanation explanation = explained(catalogue_story("redlock-pause-after-check"));
  CHECK(effect_of(explanation, quick::or_full("TTL of 20 s", "TTL of 40 s")) == "no_violation");  // at any timing, 40 s
  CHECK(effect_of(explanation, "fencing") == "data_intact");
  CHECK(effect_of(explanation, "stop at expiry") == "check_too_early");
  CHECK(effect_of(explanation, "renewal") == "still_fails");
  CHECK(effect_of(explanation, "7 nodes") == "still_fails");
  CHECK(effect_of(explanation, "WAIT") == "not tried");
}

TEST_CASE("a remedy gets no credit for avoiding the test") {
  CHECK(effect_of(explained(two_writers("{}", R"({"at": "2s", "pause": "a", "for": "8s"})")), "stop at expiry") ==
        "check_too_early");
  CHECK(effect_of(explained(catalogue_story("cluster-partition"), explore::fixed_timing), "WAIT") == "nobody_acquires");
  CHECK(effect_of(explained(catalogue_story("setnx-crash-before-expire"), explore::fixed_timing), "set-token") ==
        "fault_missed");
  CHECK(effect_of(explained(catalogue_story("redlock-clock-jump"), explore::fixed_timing), "7 nodes") ==
        "coincidental");
  CHECK(effect_of(explained(two_writers(R"({"duration": "15s"})", R"({"at": "2s", "pause": "a"})")), "TTL") ==
        "postponed");
}

TEST_CASE("an outcome that is not monotonic is reported with a value that passes again") {
  const Explanation explanation = explained(catalogue_story("node-redlock-old-votes"), explore::fixed_timing);
  CHECK(std::any_of(explanation.thresholds.begin(), explanation.thresholds.end(),
                    [](const Threshold& one) { return one.exception && helps(one.exception->effect); }));
}

/// With random start times and delays within the ranges that were searched, and the pause at a random moment.
int failures_at_random(Scenario scenario, Duration pause, int runs) {
  scenario.network.one_way_delay = Distribution::uniform(1ms, 3ms);
  scenario.clients[1].starts = Distribution::uniform(0s, 13s);
  scenario.faults[0].at = Distribution::uniform(1s, 7s);
  scenario.faults[0].lasts = Distribution::constant(pause);
  int failures = 0;
  for (int seed = 1; seed <= runs; ++seed) failures += run(scenario, {.seed = seed}).violations.empty() ? 0 : 1;
  return failures;
}

TEST_CASE("the safe side of a threshold holds at random timings, and is close to a failure", "[long]") {
  for (const char* lock : {R"({"name": "set-token"})", R"({"name": "set-token", "extension": {"every": "2s"}})"}) {
    const Scenario scenario = two_writers(std::string(R"({"duration": "30s", "clients": {"b": {"starts": "12s"}},
                                                          "algorithm": )") +
                                              lock + '}',
                                          R"({"at": "2s", "pause": "a", "for": "20s"})");
    const Threshold pause = explained(scenario, any_timing).thresholds.at(0);
    const WorstCase worst = pause.any_timing.value_or(WorstCase());
    const std::int64_t safe = worst.safe.value_or(0);
    CAPTURE(lock, safe, worst.fails);
    CHECK(safe < pause.passes - 500'000);
    CHECK(worst.fails * 100 <= safe * 105);
    CHECK(failures_at_random(scenario, safe * 1us, 1000) == 0);
    CHECK(failures_at_random(scenario, safe * 1us + 500ms, 1000) > 0);

    Json json = to_json(scenario);
    for (const Change& change : worst.failing.changes) REQUIRE_FALSE(make_change(change, json));
    CHECK_FALSE(run(read_scenario_json(json, "worst.json", "").scenario.value_or(Scenario())).violations.empty());
  }
}

TEST_CASE("a threshold holds for the longest work, not for the length that was drawn") {
  const Explanation explanation = explained(
      two_writers(
          R"({"clients": {"a": {"does": [{"acquire": "l"}, {"work": {"uniform": ["1s", "5s"]}}, {"release": "l"}]}}})",
          R"({"when": {"process": "a", "acquired": "l"}, "pause": "a", "for": "20s"})"),
      any_timing);
  const std::int64_t safe = explanation.thresholds.at(0).any_timing.value_or(WorstCase()).safe.value_or(0);
  CHECK(safe > 4'750'000);
  CHECK(safe < 5'000'000);
}

TEST_CASE("a TTL below the work is no remedy, although it cures this schedule", "[long]") {
  const Explanation explanation = explained(
      two_writers(
          R"({"duration": "10min", "algorithm": {"ttl": "forever", "retry_delay": "5s"}, "storage": null, "clients": {
          "a": {"does": [{"acquire": "l"}, {"work": "2min"}, {"release": "l"}]},
          "b": {"starts": "3min", "does": [{"acquire": "l"}, {"work": "2min"}, {"release": "l"}]}}})",
          R"({"at": "10s", "crash": "a"})"),
      any_timing);
  CHECK(summary_of(explanation).starts_with("No failure was found with a TTL of 30 s, renewed every 10 s."));
}

TEST_CASE("a longer outage and a script's name are no remedies") {
  const std::string outage = summary_of(explained(two_writers(
      R"({"nodes": {"service": "sql"}, "algorithm": {"name": "sql-advisory"}, "storage": null, "clients": {
          "a": {"does": [{"acquire": "l"}, {"work": "40s"}, {"release": "l"}]},
          "b": {"starts": "10s", "does": [{"acquire": "l"}, {"work": "5s"}, {"release": "l"}]}}})",
      R"({"at": "2s", "crash": "n1", "for": "1s"})")));
  CHECK(outage.starts_with("No remedy was"));
  CHECK(outage.find("at least") == std::string::npos);
  const Explanation script = explained(two_writers(
      R"json({"algorithm": {"name": null, "lua_name": "mine.lua", "lua": [
          "function acquire(name) return redis.call('SET', name, 'x', 'NX') and {} end",
          "function release(lease) return redis.call('DEL', lease.name) end"]}})json",
      R"({"at": "2s", "crash": "a"})"));
  CHECK(effect_of(script, "lua_name") == "not tried");
  CHECK(effect_of(script, "the lock set-token") == "not tried");
  CAPTURE(summary_of(script));
  CHECK(summary_of(script).find("The run goes wrong at step 1, a: acquires, no TTL (line 1).") != std::string::npos);
}

TEST_CASE("commands are quoted for the shell") {
  CHECK(command_of({"", {{"/clients/o'neil $x/on_expiry", "abort"}}}, "run") ==
        R"(run --with '/clients/o'\''neil $x/on_expiry=abort')");
}

TEST_CASE("shrink and explain select a failure, and tell no failure from bad input") {
  for (const char* command : {"shrink", "explain"}) {
    std::ostringstream out;
    std::vector<std::string> arguments = {command, "blind-del-cascade", "--check", "foreign_release", "--json"};
    if (arguments.front() == "explain") arguments.insert(arguments.end(), {"--timing", "fixed"});
    CHECK(status_of(arguments, out) == 0);
    CHECK(out.str().find(R"("mechanism":"foreign_delete")") != std::string::npos);
    CHECK(status_of({command, "gc-pause", "--with", "/faults=[]"}, out) == 1);
    CHECK(status_of({command, "gc-pause", "--check", "nonsense"}, out) == 2);
  }
}

TEST_CASE("Ctrl-C ends the longer run that shrink makes to judge a scenario without a violation") {
  std::ostringstream out;
  const Console console{.out = out, .err = out};
  const CommandContext context{
      .console = console, .program_folder = "", .commands = all_commands(), .is_interrupted = [] { return true; }};
  const std::vector<std::string> short_run = {"shrink", "etcd-calm", "--with", "/duration=1s"};
  CHECK(run_command_line(short_run, context) == 1);
  std::vector<std::string> blocked = short_run;
  blocked.insert(blocked.end(), {"--with", R"(/faults=[{"every": "5ms", "restart": "etcd"}])", "--with",
                                 R"(/populations={"w": {"interarrival": "100ms", "lock": "j", "hold": "5s"}})",
                                 "--with", "/expect={}"});
  CHECK(run_command_line(blocked, context) == 130);
}

TEST_CASE("a store that rejects every write is no remedy for a write after the release") {
  const Explanation explanation = explained(two_writers(R"({"duration": "10s", "clients": null, "populations": {"w": {
    "count": 2, "does": [{"acquire": "l"}, {"read": "d"}, {"release": "l"}, {"work": "500ms"}, {"write": "d"}]}}})",
                                                        ""));
  for (const Experiment& remedy : explanation.remedies)
    if (remedy.what.find("fencing") != std::string::npos) CHECK_FALSE(helps(remedy.effect));
  CHECK(effect_of(explanation, "release after the last write") == "no_violation");
}

TEST_CASE("a lock without tokens is no remedy for tokens out of order") {
  const Scenario scenario = two_writers(R"({"duration": "20s", "algorithm": {"name": "redisson-fenced-lock"},
    "storage": {"checks_fencing_token": true}, "clients": {"b": {"starts": "9s"}}})",
                                        R"({"at": "8s", "restart": "n1"})");
  const Failure failure = worst_failure(scenario);
  REQUIRE(failure.check == Check::token_order);
  const ExplainOptions options;
  Experimenter lab(scenario, failure, options);
  CHECK(name_of(lab.challenge({"", {{"/algorithm", "set-token"}}}).value().effect) == "not_exercised");
}

TEST_CASE("fencing that helps only by rejecting an equal token says so") {
  const Explanation explanation =
      explained(two_writers(R"({"duration": "20s"})", R"({"at": "2s", "restart": "n1"})"), explore::fixed_timing);
  CHECK(summary_of(explanation).find("only if the store also rejects an equal token") != std::string::npos);
}

}  // namespace
}  // namespace lockstep::testing
