// Stories about Redisson, told again with one thing changed: that thing is what they are about.
#include <catch2/catch_test_macros.hpp>

#include "catalogue_story.hpp"
#include "lab/analysis/metrics.hpp"
#include "sim/services/redis/operations.hpp"

namespace lockstep {
using testing::broke, testing::catalogue_story;

TEST_CASE("a frozen process loses its lock when its watchdog has missed the whole lease", "[run][redisson]") {
  // The last renewal is at 10 s. After a stop of less than 30 s the watchdog is due at once, and in time.
  Scenario freeze = catalogue_story("redisson-freeze");
  CHECK(broke(run(freeze), Check::mutual_exclusion));
  freeze.faults.front().lasts = Distribution::constant(28s);
  CHECK(run(freeze).violations.empty());
  freeze.faults.front().lasts = Distribution::constant(30s);
  CHECK(broke(run(freeze), Check::mutual_exclusion));
}

TEST_CASE("a second hold of the same owner has to be given back, too", "[run][redisson]") {
  Scenario twice = catalogue_story("redisson-lost-reply");
  CHECK(broke(run(twice), Check::stuck_lock));
  std::vector<Step>& steps = twice.clients.front().does;
  steps.push_back(steps.back());  // another release
  twice.faults.clear();
  steps.insert(steps.begin(), steps.front());  // and another acquire
  const Run nested = run(twice);
  CHECK(nested.violations.empty());
  CHECK(nested.history.acquisitions().size() == 3);
}

TEST_CASE("who waits for a lock of Redisson's is told of its end, and asks no oftener", "[run][redisson]") {
  const Scenario calm = catalogue_story("redisson-given-lease");
  const Run waited = run(calm);
  std::size_t asked = 0;
  for (const Fact& fact : waited.trace.facts())
    if (fact.kind == FactKind::message_sent && waited.trace.name_of(fact.process) == "bob") ++asked;
  CHECK(asked < 12);
}

TEST_CASE("who notices that his connection is gone listens again, and is told of the unlock", "[run][redisson]") {
  Scenario restart = catalogue_story("redisson-lost-message");
  CHECK(broke(run(restart), Check::stuck_lock));
  restart.clients.back().if_server_dies = ServerDeath::fails;
  CHECK(run(restart).violations.empty());
}

TEST_CASE("an unlock of a fair lock that is gone succeeds, that of another lock does not", "[run][redisson]") {
  Scenario late = catalogue_story("redisson-fair-late-unlock");
  const auto outcome = [&late] { return run(late).history.acquisitions().front().release_outcome; };
  CHECK(outcome() == Outcome::yes);
  late.algorithm.name = "redisson-lock";
  CHECK(outcome() == Outcome::no);
}

TEST_CASE("without enough replicas a script of Redisson's is refused when it writes, and not before", "[run][redisson]") {
  const Run one = run(testing::scenario_of(R"({"duration": "20s", "storage": null,
      "nodes": {"names": ["m", "r"], "override": {"r": {"replica_of": "m"}}, "min_replicas_to_write": 1, "min_replicas_max_lag": "2s"},
      "algorithm": "redisson-lock", "clients": {
        "alice": {"does": [{"acquire": "file"}, {"work": "8s"}, {"release": "file"}]},
        "bob": {"starts": "6s", "does": [{"acquire": "file"}, {"release": "file"}]}},
      "faults": [{"at": "1s", "partition": [["r"]]}]})"));
  CHECK(one.history.acquisitions().front().release_outcome == Outcome::no);
  std::size_t asked = 0;
  for (const Fact& fact : one.trace.facts()) {
    if (fact.kind != FactKind::message_sent) continue;
    if (one.trace.name_of(fact.process) == "bob") ++asked;
    CHECK(fact.operation != redis::op::redisson_forget_unlock);  // an unlock that was refused may be sent again
  }
  CHECK(asked == 4);  // the script, to subscribe, the script again, and then he waits for a message
}

TEST_CASE("a RedLock with a lease is tried for a part of the lease at a time", "[run][redisson]") {
  const Run one = run(testing::scenario_of(R"({"duration": "5s", "nodes": {"count": 3}, "storage": null,
      "algorithm": {"name": "redisson-redlock", "gives_lease": true, "ttl": "1s", "node_timeout": "200ms"},
      "clients": {"alice": {"does": [{"acquire": "file"}, {"release": "file"}]}}})"));
  std::size_t asked = 0;
  for (const Fact& fact : one.trace.facts()) {
    const bool is_request = fact.kind == FactKind::message_sent && one.trace.role_of(fact.process) == Role::client;
    if (!is_request || fact.operation != redis::op::redisson_lock) continue;
    ++asked;
    CHECK(fact.value >= 1000);  // each lock is taken for twice that time
    CHECK(fact.value < 2000);
  }
  CHECK(asked == 3);
}

Run latch_run(const std::string& clients) {
  return run(testing::scenario_of(R"({"duration": "60s", "nodes": {"count": 1}, "storage": null,
      "algorithm": {"name": "redisson-count-down-latch", "count": 2}, "clients": {)" + clients + "}}"));
}

TEST_CASE("a latch lets all who wait go on when the last one has counted down", "[run][redisson]") {
  const Run opened = latch_run(R"("alice": {"does": [{"acquire": "ready"}]}, "bob": {"starts": "1s", "does": [{"acquire": "ready"}]},
      "carol": {"starts": "5s", "does": [{"release": "ready", "always": true}]},
      "dave": {"starts": "9s", "does": [{"release": "ready", "always": true}]})");
  REQUIRE(opened.history.acquisitions().size() == 2);
  for (const Acquisition& waited : opened.history.acquisitions()) {
    CHECK(waited.granted.at > TrueTime(9s));
    CHECK(waited.granted.at < TrueTime(9010ms));
  }
}

TEST_CASE("who counts down before the count is set has not been counted", "[run][redisson]") {
  const Run early = latch_run(R"("alice": {"starts": "2s", "does": [{"acquire": "ready"}]},
      "carol": {"starts": "1s", "does": [{"release": "ready", "always": true}]},
      "dave": {"starts": "9s", "does": [{"release": "ready", "always": true}]})");
  REQUIRE(early.history.acquisitions().size() == 1);
  CHECK_FALSE(early.history.acquisitions()[0].granted);
}

TEST_CASE("the unlock of a MultiLock ends at the first server that has forgotten it; a RedLock's goes on", "[run][redisson]") {
  const auto grants_of = [](const std::string& name, const std::string& servers, const std::string& restarted) {
    const Run one = run(testing::scenario_of(R"({"duration": "5min", "nodes": {"count": )" + servers + R"(}, "storage": null,
        "algorithm": {"name": ")" + name + R"("},
        "clients": {"alice": {"does": [{"acquire": "file"}, {"work": "5s"}, {"release": "file"}, {"sleep": "5min"}]},
                    "bob": {"starts": "1s", "does": [{"acquire": "file"}, {"release": "file"}]}},
        "faults": [{"at": "2s", "restart": ")" + restarted + R"("}]})"));
    return std::count_if(one.history.acquisitions().begin(), one.history.acquisitions().end(),
                         [](const Acquisition& acquisition) { return bool(acquisition.granted); });
  };
  CHECK(grants_of("redisson-multi-lock", "3", "n2") == 1);  // the watchdog keeps the lock on the third one
  CHECK(grants_of("redisson-redlock", "3", "n2") == 2);
  CHECK(grants_of("redisson-redlock", "2", "n1") == 2);  // also where more than half are all of them
}

TEST_CASE("a renewal without an answer is sent again, four times", "[run][redisson]") {
  const Run frozen = run(testing::scenario_of(R"({"duration": "38s", "storage": null, "nodes": {"count": 1},
      "algorithm": "redisson-lock", "clients": {"alice": {"does": [{"acquire": "l"}, {"work": "60s"}]}},
      "faults": [{"at": "5s", "pause": "n1"}]})"));
  std::vector<TrueTime> sent;
  for (const Fact& fact : frozen.trace.facts())
    if (fact.kind == FactKind::message_sent && fact.operation == redis::op::redisson_renew) sent.push_back(fact.at);
  REQUIRE(sent.size() == 5);
  for (std::size_t i = 1; i < sent.size(); ++i) {  // the timeout of 3 s, and a delay of 0.5 to 2 s
    CHECK(sent[i] - sent[i - 1] >= 3500ms);
    CHECK(sent[i] - sent[i - 1] <= 5s);
  }
}

TEST_CASE("a resent renewal reaches the new master in time", "[run][redisson]") {
  const Run failover = run(testing::scenario_of(R"({"duration": "80s", "storage": null,
      "nodes": {"names": ["m", "r1", "r2"], "replica_of": "m"}, "sentinels": {"down_after": "14s"},
      "algorithm": {"name": "redisson-lock", "place": "sentinels"}, "clients": {
        "alice": {"starts": "1s", "does": [{"acquire": "l"}, {"work": "60s"}, {"release": "l"}]},
        "bob": {"starts": "28s", "does": [{"acquire": "l"}, {"work": "1s"}, {"release": "l"}]}},
      "faults": [{"at": "10s", "pause": "m", "for": "69s"}]})"));
  REQUIRE(failover.history.beliefs().size() == 2);
  CHECK(failover.violations.empty());
  CHECK(failover.history.lapses(failover.history.acquisitions().front()).empty());
}

}  // namespace lockstep
