// Job schedulers and idempotency keys: what their stories do not show.
#include <catch2/catch_test_macros.hpp>

#include "catalogue_story.hpp"
#include "lab/analysis/metrics.hpp"

namespace lockstep {
using testing::broke, testing::catalogue_story, testing::scenario_of;

TEST_CASE("onOneServer forgets after an hour who was the first", "[run][schedulers]") {
  // Bob's clock says ten past when he asks for the task; so did Alice's, so long ago.
  const auto grants = [](const std::string& late) {
    const Run one = run(scenario_of(R"({"duration": "2h", "nodes": {"count": 1}, "storage": null,
        "algorithm": {"name": "laravel-scheduler", "on_one_server": true, "retry_count": 0}, "clients": {
          "alice": {"starts": "10min", "starts_by": "wall_clock", "does": [{"acquire": "report"}, {"release": "report"}]},
          "bob": {"starts": "10min", "starts_by": "wall_clock", "wall_clock": {"offset": "-)" + late + R"("},
                  "does": [{"acquire": "report"}, {"release": "report"}]}}})"));
    return std::count_if(one.history.acquisitions().begin(), one.history.acquisitions().end(),
                         [](const Acquisition& acquisition) { return static_cast<bool>(acquisition.granted); });
  };
  CHECK(grants("30s") == 1);
  CHECK(grants("59min") == 1);
  CHECK(grants("61min") == 2);
}

TEST_CASE("a Quartz node is taken for dead when it has not checked in for 15 s", "[run][schedulers]") {
  Scenario pause = catalogue_story("quartz-pause");
  CHECK(broke(run(pause), Check::ran_twice));
  pause.faults.front().lasts = Distribution::constant(13s);
  CHECK(run(pause).violations.empty());
}

TEST_CASE("a Quartz node checks in for all that it runs", "[run][schedulers]") {
  const Run two = run(scenario_of(R"({"duration": "3min", "nodes": {"service": "sql", "count": 1}, "algorithm": "quartz-cluster",
      "storage": null, "clients": {
        "alice": {"does": [{"acquire": "letters"}, {"acquire": "report"}, {"work": "60s"}, {"release": "report"},
                           {"work": "30s"}, {"release": "letters"}]},
        "bob": {"starts": "1s", "does": [{"acquire": "letters"}, {"release": "letters"}]},
        "carol": {"starts": "1s", "does": [{"acquire": "report"}, {"release": "report"}]}}})"));
  CHECK(two.violations.empty());
  CHECK(two.history.acquisitions().size() == 4);
}

TEST_CASE("a planned job waits for its workers for as long as it may be late", "[run][schedulers]") {
  Scenario misfire = catalogue_story("quartz-misfire");
  CHECK(broke(run(misfire), Check::never_ran));
  misfire.faults.front().lasts = Distribution::constant(64s);  // it begins 5 s before the job is due
  CHECK(run(misfire).violations.empty());
}

TEST_CASE("a Quartz node recovers only what is there when it begins", "[run][schedulers]") {
  // The second node has been there for a while when the first one begins the report.
  const Run one = run(scenario_of(R"({"duration": "2min", "nodes": {"service": "sql", "count": 1}, "storage": null,
      "algorithm": {"name": "quartz-cluster", "instance_id": "same", "retry_count": 0}, "clients": {
        "alice": {"starts": "5s", "does": [{"acquire": "report"}, {"work": "60s"}, {"release": "report"}]},
        "bob": {"does": [{"acquire": "letters"}, {"release": "letters"}, {"sleep": "20s"},
                         {"acquire": "report"}, {"release": "report"}]}}})"));
  CHECK(one.violations.empty());
}

TEST_CASE("ShedLock counts lockAtLeastFor by the clock that people set", "[run][schedulers]") {
  // Alice's clock is set back by 20 s in her job of 1 s. By that clock the lock lasts until 30 s, and so it does by Bob's.
  const Run one = run(scenario_of(R"({"duration": "1min", "nodes": {"service": "sql", "count": 1}, "storage": null,
      "algorithm": {"name": "shedlock", "at_least": "30s", "retry_count": "forever", "retry_delay": "100ms"}, "clients": {
        "alice": {"does": [{"acquire": "report"}, {"work": "1s"}, {"release": "report"}]},
        "bob": {"starts": "2s", "does": [{"acquire": "report"}, {"release": "report"}]}},
      "faults": [{"at": "500ms", "step_clock": "alice", "by": "-20s"}]})"));
  REQUIRE(one.history.acquisitions().size() == 2);
  const Acquisition& second = one.history.acquisitions().back();
  REQUIRE(second.granted);
  CHECK(second.granted.at.since_zero() > 29s);
  CHECK(second.granted.at.since_zero() < 31s);
}

TEST_CASE("a lock-delay of 0 never reaches Consul", "[run][schedulers]") {
  Scenario delay = catalogue_story("consul-lock-delay");
  delay.algorithm.lock_delay = 0s;
  CHECK(run(delay).violations.empty());
  delay.algorithm.lock_delay = 1ms;
  CHECK(broke(run(delay), Check::lost_update));
}

TEST_CASE("redis-py deletes nothing when Redis does not answer", "[run][schedulers]") {
  // Alice's answer is late. She has given up by then, and her key stays.
  const auto bob_waits_for = [](const std::string& lock) {
    const Run one = run(scenario_of(R"({"duration": "1min", "nodes": {"count": 1}, "storage": null, "algorithm": {"name": ")" +
                                    lock + R"(", "ttl": "20s", "node_timeout": "1s"}, "clients": {
          "alice": {"algorithm": {"retry_count": 0}, "does": [{"acquire": "file"}, {"release": "file"}]},
          "bob": {"starts": "5s", "does": [{"acquire": "file"}, {"release": "file"}]}},
        "faults": [{"at": "0s", "stall": [["n1"], ["alice"]], "one_way": true, "for": "2s"}]})"));
    const Acquisition& bob = one.history.acquisitions().back();
    REQUIRE(bob.granted);
    return bob.granted.at - bob.started.at;
  };
  CHECK(bob_waits_for("set-token") < 1s);
  CHECK(bob_waits_for("redis-py-lock") > 14s);
}

TEST_CASE("the reaper spares the lock of a worker that is slow and alive", "[run][schedulers]") {
  Scenario reaper = catalogue_story("sidekiq-reaper");
  CHECK(broke(run(reaper), Check::foreign_release));
  reaper.faults.clear();
  for (Step& step : reaper.clients.front().does)
    if (step.kind == StepKind::work) step.duration = Distribution::constant(11min);
  CHECK(run(reaper).violations.empty());
}

TEST_CASE("a key that was carried out is refused until it is forgotten", "[run][schedulers]") {
  Scenario key = catalogue_story("idempotency-key-forgotten");
  CHECK(broke(run(key), Check::oversold));
  for (Step& step : key.clients.back().does)
    if (step.kind == StepKind::sleep) step.duration = Distribution::constant(29min);
  CHECK(run(key).violations.empty());
}

TEST_CASE("who finds nothing left gives the lock back, and stops or begins the next round", "[run]") {
  const auto told = [](const std::string& if_refused) {
    return run(scenario_of(R"({"duration": "10s", "nodes": {"count": 1}, "algorithm": "set-token",
        "storage": {"name": "shop", "registers": {"stock": 1, "seen": 0}}, "clients": {
          "alice": {"does": [{"loop": [{"acquire": "till"}, {"take": "shop/stock", "atomic": true)" + if_refused + R"(},
                                       {"read": "shop/seen"}, {"write": "shop/seen"}, {"release": "till"}], "times": 3}]},
          "bob": {"starts": "1s", "does": [{"acquire": "till"}, {"release": "till"}]}}})"));
  };
  const auto seen = [](const Run& one) {
    return std::count_if(one.trace.facts().begin(), one.trace.facts().end(), [&one](const Fact& fact) {
      return fact.kind == FactKind::store_written && one.trace.name_of(fact.resource) == "shop/seen";
    });
  };
  const Run goes_on = told(""), stops = told(R"(, "if_refused": "stop")"), next = told(R"(, "if_refused": "next_round")");
  CHECK(seen(goes_on) == 3);
  CHECK(seen(stops) == 1);
  CHECK(seen(next) == 1);
  CHECK(goes_on.history.acquisitions().size() == 4);
  CHECK(stops.history.acquisitions().size() == 3);
  CHECK(next.history.acquisitions().size() == 4);
  for (const Run* one : {&goes_on, &stops, &next})
    for (const Acquisition& acquisition : one->history.acquisitions()) CHECK(acquisition.granted);
}

}  // namespace lockstep
