// What a client does with its connection when a request times out.
#include <catch2/catch_test_macros.hpp>
#include <map>
#include <utility>

#include "catalogue_story.hpp"

namespace lockstep {
namespace {

/// Alice's first attempts, and their unlocks, are sent into a partition.
Scenario cut_off_at_first(const std::string& lock, const std::string& length) {
  Scenario scenario = testing::scenario_of(
      R"({"duration": "100s", "storage": null, "nodes": {"count": 3}, "algorithm": )" + lock + R"(, "clients": {
        "alice": {"starts": "1s", "does": [{"acquire": "l"}, {"work": "12s"}, {"release": "l"}]},
        "bob": {"starts": "5s", "does": [{"acquire": "l"}, {"work": "1s"}, {"release": "l"}]}},
      "faults": [{"at": "900ms", "for": ")" +
      length + R"(", "partition": [["alice"], ["n1", "n2", "n3"]]}]})");
  INFO(scenario.title);
  REQUIRE(scenario.clients.size() == 2);
  return scenario;
}

bool has_overtaking_request(const Run& run) {
  std::map<std::pair<ProcessId, ProcessId>, MessageId> latest;
  for (const Fact& fact : run.trace.facts())
    if (fact.kind == FactKind::message_delivered && run.trace.role_of(fact.peer) == Role::client &&
        fact.message < std::exchange(latest[{fact.peer, fact.process}], fact.message))
      return true;
  return false;
}

TEST_CASE("RedLock.net's unlock cannot overtake its later grant", "[run][after_timeout]") {
  Scenario scenario = cut_off_at_first(R"("redlock-net")", "3s");
  CHECK(run(scenario).violations.empty());
  scenario.clients.front().after_timeout = AfterTimeout::reconnect;
  CHECK(testing::broke(run(scenario), Check::mutual_exclusion));
}

TEST_CASE("requests stay in order exactly if the client keeps its connection", "[run][after_timeout]") {
  for (const auto& [name, keeps] : {std::pair("redisson-lock", true),
                                    {"spring-lock", true},
                                    {"node-redlock", true},
                                    {"redlock-net", true},
                                    {"set-token", false},
                                    {"redsync", false}}) {
    CAPTURE(name);
    Scenario scenario =
        cut_off_at_first(std::string(R"({"node_timeout": "300ms", "name": ")") + name + "\"}", "3500ms");
    CHECK(has_overtaking_request(run(scenario)) == !keeps);
    scenario.clients.front().after_timeout = keeps ? AfterTimeout::reconnect : AfterTimeout::keep_connection;
    CHECK(has_overtaking_request(run(scenario)) == keeps);
  }
}

TEST_CASE("Redisson gives up a connection that stays silent", "[run][after_timeout]") {
  // TCP would next retransmit 102 s after the first attempt.
  Scenario scenario = cut_off_at_first(R"("redisson-lock")", "60s");
  CHECK(run(scenario).history.beliefs().size() == 2);
  scenario.clients.front().after_timeout = AfterTimeout::keep_connection;
  CHECK(run(scenario).history.beliefs().size() == 1);
}

}  // namespace
}  // namespace lockstep
