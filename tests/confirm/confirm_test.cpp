// What `confirm` decides without a real process. tests/program/confirm*_test.sh start real ones.
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "extras/confirm/confirmation.hpp"
#include "extras/confirm/limits.hpp"
#include "extras/confirm/lock_names.hpp"
#include "extras/confirm/recipes.hpp"
#include "extras/confirm/report.hpp"
#include "extras/confirm/widening.hpp"
#include "extras/confirm/worker_line.hpp"
#include "lab/scenario/format/reader.hpp"
#include "sim/trace/wire_operations.hpp"

namespace lockstep::confirm {
namespace {

using Catch::Matchers::ContainsSubstring;
using Stage = FaultPoint::Stage;

/// Alice works for 1 s with a TTL of 3 s; bob tries every 100 ms.
Scenario two_workers(const char* patch) {
  Json json = Json::parse(R"({
    "duration": "12s", "network": {"one_way_delay": "1ms"}, "storage": {"name": "counter"},
    "algorithm": {"name": "set-token", "ttl": "3s", "retry_delay": "100ms"},
    "clients": {
      "alice": {"does": [{"acquire": "job"}, {"read": "counter"}, {"work": "1s"}, {"write": "counter"}, {"release": "job"}]},
      "bob": {"starts": "300ms", "does": [{"acquire": "job"}, {"work": "2s"}, {"release": "job"}]}}})");
  json.merge_patch(Json::parse(patch));
  ReadResult read = read_scenario_json(json, "test.json", "");
  if (!read.scenario) throw std::runtime_error(format_problems("test.json", read.problems));
  return std::move(*read.scenario);
}

Scenario paused_for(const std::string& length, const char* when = "acquired") {
  return two_workers((R"({"faults": [{"when": {"client": "alice", ")" + std::string(when) +
                      R"(": "job"}, "stop": "alice", "for": ")" + length + "\"}]}")
                         .c_str());
}

Plan plan_of(const Scenario& scenario) {
  Plan plan{scenario, run(scenario), {}, "", "", ""};
  plan.points = fault_points(scenario, plan.simulated);
  return plan;
}

/// Simulations of other scenarios stand for real runs.
Confirmation confirmation_of(const Scenario& scenario, const std::vector<Scenario>& real, Duration gap = 0s) {
  const Plan plan = plan_of(scenario);
  Confirmation confirmation{.wanted = real.size(), .predicted = violated_checks(plan.simulated)};
  for (const Scenario& one : real) confirmation.runs.push_back(judge(plan, {.run = run(one), .longest_gap = gap}));
  confirmation.result = result_of(confirmation);
  return confirmation;
}

TEST_CASE("a counterexample is confirmed by most runs, and a safe result only by all") {
  const Scenario failing = paused_for("2.5s"), safe = paused_for("1s");
  CHECK(confirmation_of(failing, {failing, safe, failing}).result == Result::confirmed);
  CHECK(confirmation_of(failing, {failing, safe}).result == Result::differs);
  CHECK(confirmation_of(safe, {safe, safe}).result == Result::agreed);
  const Confirmation worse = confirmation_of(safe, {safe, safe, failing});
  CHECK(worse.result == Result::differs);
  CHECK(&worse.typical() == &worse.runs.back());
  CHECK_THAT(worse.typical().difference, ContainsSubstring("in the simulation alice releases") &&
                                             ContainsSubstring("in the real run bob acquires"));
}

TEST_CASE("a run whose fault missed its point is not counted as safe") {
  const Scenario safe = paused_for("1s");
  const Confirmation late = confirmation_of(safe, {paused_for("1s", "released")});
  CHECK(late.result == Result::inconclusive);
  CHECK_THAT(late.runs[0].not_counted, ContainsSubstring("alice was past its release, not in the critical section"));
  CHECK(confirmation_of(safe, {paused_for("1s", "refused")}).runs[0].not_counted == "the fault was never triggered");
  Scenario reordered = safe;
  reordered.clients[0].starts = Distribution::constant(400ms);
  CHECK_THAT(confirmation_of(safe, {reordered}).runs[0].not_counted, ContainsSubstring("went to bob instead of alice"));
}

TEST_CASE("a run on a stalled machine confirms nothing") {
  const Scenario failing = paused_for("2.5s");
  CHECK(confirmation_of(failing, {failing}, 1s).result == Result::inconclusive);
}

TEST_CASE("a lock that serves nobody does not agree with a safe simulation") {
  const Scenario refusing = two_workers(R"({"algorithm": {"retry_count": 0}})");
  CHECK(confirmation_of(two_workers("{}"), {refusing}).result == Result::differs);
}

TEST_CASE("a minimal counterexample is moved away from its threshold, and a safe scenario is not") {
  const Scenario minimal = paused_for("2.06s");
  REQUIRE(violated_checks(run(minimal)).any());
  const Widened widened = widen(minimal);
  CHECK(widened.scenario.faults[0].lasts->base() > 2400ms);
  CHECK(violated_checks(run(widened.scenario)) == violated_checks(run(minimal)));
  CHECK_THAT(widened.changes.at(0), ContainsSubstring("\"for\" of the fault from 2.06s"));
  CHECK(widen(paused_for("2s")).scenario == paused_for("2s"));
}

TEST_CASE("a race of milliseconds is slowed down, and one that cannot be says nothing if it is missed") {
  const Scenario race = *read_scenario_file(LOCKSTEP_SOURCE_DIR "/scenarios/2-whose-lock/get-then-del.json").scenario;
  const Widened widened = widen(race);
  CHECK(widened.scenario.network.one_way_delay.base() > 30ms);
  CHECK(!widened.narrow_room);
  CHECK(violated_checks(run(widened.scenario)) == violated_checks(run(race)));

  Plan plan = plan_of(paused_for("2.5s"));
  plan.narrow_room = 1ms;
  CHECK_THAT(judge(plan, {.run = run(paused_for("1s"))}).not_counted, ContainsSubstring("leaves only 1 ms"));
}

TEST_CASE("the runs that miss a narrow race are in the ratio") {
  Plan plan = plan_of(paused_for("2.5s"));
  plan.narrow_room = 1ms;
  Confirmation confirmation{.wanted = 2, .predicted = violated_checks(plan.simulated)};
  for (const Scenario& real : {paused_for("1s"), paused_for("2.5s"), paused_for("1s"), paused_for("1s", "refused"),
                               paused_for("1s"), paused_for("2.5s")})
    confirmation.runs.push_back(judge(plan, {.run = run(real)}));
  confirmation.result = result_of(confirmation);
  CHECK(confirmation.result == Result::confirmed);
  CHECK_THAT(confirmation_json(plan, confirmation, {}), ContainsSubstring("in 2 of 5 real runs."));

  confirmation.runs.pop_back();
  confirmation.result = result_of(confirmation);
  CHECK_THAT(confirmation_json(plan, confirmation, {}), ContainsSubstring("Inconclusive: 1 of 4 real runs agreed"));
}

TEST_CASE("a server is named by its own version, and a Redis whose MONITOR would be misread is refused") {
  const auto identify = recipe_of(two_workers("{}"))->identify;
  CHECK(identify("redis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:9.1.0\r\n") == "Valkey 9.1.0");
  for (const std::string version : {"6.2.4", "6.2.14", "7.0.0", "10.0.1"})
    CHECK(identify("redis_version:" + version + "\r\n") == "Redis " + version);
  for (const std::string version : {"5.0.14", "6.0.20", "6.2.3"})
    CHECK_THROWS_WITH(identify("redis_version:" + version + "\r\n"), ContainsSubstring("is needed, not " + version));
}

TEST_CASE("clients that start together are put in the simulation's order") {
  const Widened widened = widen(two_workers(R"({"clients": {"bob": {"starts": "0s"}}})"));
  CHECK(widened.scenario.clients[1].starts.base() - widened.scenario.clients[0].starts.base() >= 15ms);
}

TEST_CASE("a request is found by the program's calls, not by its number") {
  const Plan poll = plan_of(
      two_workers(R"({"faults": [{"when": {"client": "bob", "sends": "SET NX PX", "nth": 5}, "stop": "bob"}]})"));
  const FaultPoint& point = poll.points.at(0);
  CHECK(point.anchor.kind == FactKind::acquire_started);
  CHECK(point.request->nth == 1);
  CHECK((point.delay > 310ms && point.delay < 408ms));  // between the fourth attempt and the fifth

  const Plan crash =
      plan_of(two_workers(R"({"faults": [{"when": {"client": "alice", "releases": "job"}, "crash": "n1"}]})"));
  CHECK(crash.points.at(0).request->stage == Stage::sent);
  const Plan pause = plan_of(two_workers(R"({"faults": [{"when": {"node": "n1", "fact": "key_set"}, "stop": "n1"}]})"));
  CHECK(pause.points.at(0).request->stage == Stage::executed);

  const Plan timed =
      plan_of(two_workers(R"({"faults": [{"at": "3ms", "stop": "alice"}, {"at": "500ms", "stop": "bob"}]})"));
  REQUIRE(timed.points.size() == 1);
  CHECK(timed.points[0].anchor.kind == FactKind::granted);

  // However long the requests before it take, they are counted from the call.
  const Plan slow = plan_of(two_workers(R"({"network": {"one_way_delay": "40ms"}, "algorithm": {"name": "setnx-expire"},
      "faults": [{"when": {"client": "alice", "sends": "PEXPIRE"}, "crash": "alice"}]})"));
  CHECK(slow.points.at(0).delay == 0s);
  CHECK(slow.points.at(0).request->nth == 2);

  int triggered = 0;
  FaultTriggers triggers(pause.points, [&triggered](std::size_t) { ++triggered; });
  const ProcessId alice = pause.points[0].client, node(1);
  triggers.saw(pause.points[0].anchor);
  for (const auto& [id, operation] : {std::pair(1U, wire::op::other_data), std::pair(2U, wire::op::lock_request)}) {
    triggers.saw({.kind = FactKind::message_sent,
                  .operation = operation,
                  .process = alice,
                  .peer = node,
                  .message = MessageId(id)});
    CHECK(triggered == 0);
    triggers.executed(MessageId(id));
  }
  CHECK(triggered == 1);
}

TEST_CASE("all that cannot be enacted is said at once, with its place") {
  CHECK(obstacles_in(paused_for("1s")).empty());
  const std::vector<std::string> problems = obstacles_in(two_workers(R"({"algorithm": {"fencing": true}, "faults": [
      {"at": "1s", "suspend": "counter"}, {"at": "1s", "suspend": "alice"}, {"at": "1s", "drift": "n1", "ppm": 5000}]})"));
  REQUIRE(problems.size() == 3);
  CHECK(problems[0].starts_with("/algorithm/fencing"));
  CHECK(problems[1].starts_with("/faults/1"));
  CHECK(problems[2].starts_with("/faults/2"));
}

TEST_CASE("a lock is named by a whole word") {
  const std::vector<NamedLock> locks = {{"job", Resource(1)}, {"job-1", Resource(2)}, {"job-10", Resource(3)}};
  CHECK(lock_named_in("job", locks) == Resource(1));
  CHECK(lock_named_in("/locks/job-10/7", locks) == Resource(3));
  CHECK(lock_named_in("SET {job-1}:x", locks) == Resource(2));
  CHECK(!lock_named_in("jobs cronjob", locks));
}

TEST_CASE("a worker's lines") {
  using Kind = WorkerLine::Kind;
  const WorkerLine grant = parse_worker_line("7 yes valid=2990.5 clock=wall token=17 later=1\r");
  CHECK(grant.kind == Kind::answer);
  CHECK(grant.number == 7);
  CHECK(grant.valid_for == 2990500us);
  CHECK(grant.clock == ClockKind::wall);
  CHECK(grant.token == 17);
  CHECK(parse_worker_line("renewed 7 valid=unknown").is_validity_unknown);
  CHECK(parse_worker_line("3 unknown valid=x timed out").text == "valid=x timed out");
  for (const char* line : {"7 yes valid=soon", "7 yes valid=nan", "7 yes token=0", "7 yes clock=sun", "error no table"})
    CHECK(parse_worker_line(line).kind == Kind::error);
  for (const char* line : {"", "ready to go", "7 rows", "lost connection"})
    CHECK(parse_worker_line(line).kind == Kind::other);
}

}  // namespace
}  // namespace lockstep::confirm
