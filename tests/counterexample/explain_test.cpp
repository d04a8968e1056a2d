#include "sim/study/counterexample/explain.hpp"

#include <sstream>

#include "scenarios.hpp"
#include "sim/program/command_line.hpp"
#include "sim/program/commands.hpp"

namespace lockstep::testing {
namespace {

Explanation explained(const Scenario& scenario) { return explain(scenario, worst_failure(scenario)); }

std::string_view effect_of(const Explanation& explanation, std::string_view remedy) {
  for (const Experiment& one : explanation.remedies)
    if (one.what.find(remedy) != std::string::npos) return name_of(one.effect);
  return "not tried";
}

int status_of(const std::vector<std::string>& arguments, std::ostringstream& out) {
  const Console console{.out = out, .err = out};
  return run_command_line(arguments, {.console = console, .program_folder = "", .commands = all_commands()});
}

TEST_CASE("a threshold is exact to a microsecond") {
  // A request takes 2.005 ms. Unpaused, a leaves at 6 s plus three requests; b enters at 12 s plus one.
  const Explanation explanation = explained(
      two_writers(R"({"clients": {"b": {"starts": "12s"}}})",
                  R"({"at": "2s", "pause": "a", "for": "20s"}, {"at": "1s", "step_clock": "b", "by": "1s"})"));
  const Threshold& pause = explanation.thresholds.at(0);
  CHECK(pause.passes == 6s - 2 * 2005us);
  CHECK(pause.fails == pause.passes + 1us);
  CHECK(command_of(pause.failing, "run x") == "run x --with /faults/0/for=5.995991s");
  CHECK(explanation.without_fault.at(0).effect == Effect::no_violation);
  CHECK(explanation.without_fault.at(1).effect == Effect::still_fails);
}

TEST_CASE("remedies against a pause are told apart") {
  const Explanation explanation = explained(catalogue_story("redlock-pause-after-check"));
  CHECK(effect_of(explanation, "TTL of 20 s") == "no_violation");
  CHECK(effect_of(explanation, "fencing") == "data_intact");
  CHECK(effect_of(explanation, "stop at expiry") == "check_too_early");
  CHECK(effect_of(explanation, "renewal") == "still_fails");
  CHECK(effect_of(explanation, "7 nodes") == "still_fails");
  CHECK(effect_of(explanation, "WAIT") == "not tried");
}

TEST_CASE("a remedy gets no credit for avoiding the test") {
  CHECK(effect_of(explained(two_writers("{}", R"({"at": "2s", "pause": "a", "for": "8s"})")), "stop at expiry") ==
        "check_too_early");
  CHECK(effect_of(explained(catalogue_story("cluster-partition")), "WAIT") == "nobody_acquires");
  CHECK(effect_of(explained(catalogue_story("setnx-crash-before-expire")), "set-token") == "fault_missed");
  CHECK(effect_of(explained(catalogue_story("redlock-clock-jump")), "7 nodes") == "coincidental");
  CHECK(effect_of(explained(two_writers(R"({"duration": "15s"})", R"({"at": "2s", "pause": "a"})")), "TTL") ==
        "postponed");
}

TEST_CASE("an outcome that is not monotonic is reported with a value that passes again") {
  const Explanation explanation = explained(catalogue_story("node-redlock-old-votes"));
  CHECK(std::any_of(explanation.thresholds.begin(), explanation.thresholds.end(),
                    [](const Threshold& one) { return one.exception && helps(one.exception->effect); }));
}

TEST_CASE("commands are quoted for the shell") {
  CHECK(command_of({"", {{"/clients/o'neil $x/on_expiry", "abort"}}}, "run") ==
        R"(run --with '/clients/o'\''neil $x/on_expiry=abort')");
}

TEST_CASE("shrink and explain select a failure, and tell no failure from bad input") {
  for (const char* command : {"shrink", "explain"}) {
    std::ostringstream out;
    CHECK(status_of({command, "blind-del-cascade", "--check", "foreign_release", "--json"}, out) == 0);
    CHECK(out.str().find(R"("mechanism":"foreign_delete")") != std::string::npos);
    CHECK(status_of({command, "gc-pause", "--with", "/faults=[]"}, out) == 1);
    CHECK(status_of({command, "gc-pause", "--check", "nonsense"}, out) == 2);
  }
}

}  // namespace
}  // namespace lockstep::testing
