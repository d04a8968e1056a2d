// What a fault is called, and that its luck goes with its name.
#include "lab/scenario/format/fault_names.hpp"

#include <catch2/catch_test_macros.hpp>

#include "scenario_text.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep {
namespace {

using testing::said_of;
using testing::scenario_of;

std::vector<std::string> names(std::string_view faults) { return fault_names(Json::parse(faults)); }

/// When alice was stopped and went on.
std::vector<TrueTime> pauses(const Scenario& scenario) {
  REQUIRE(scenario.title == "story");
  const Run done = run(scenario);
  std::vector<TrueTime> times;
  for (const Fact& fact : done.trace.facts())
    if (done.trace.name_of(fact.process) == "alice" && (fact.kind == FactKind::stopped || fact.kind == FactKind::resumed))
      times.push_back(fact.at);
  return times;
}

}  // namespace

TEST_CASE("a fault is called by its kind and target, and never by its place, times or strength", "[faults]") {
  CHECK(names(R"([{"at": "1s", "stop": "alice", "for": "2s"}, {"rate": "1/s", "pause": "alice"}, {"at": "1s", "stop": "bob"}])") ==
        std::vector<std::string>{"stop alice", "stop alice/2", "stop bob"});
  CHECK(names(R"([{"partition": [["alice"], ["n1", "n2"]]}, {"loss": 0.3, "between": [["bob"]]}, {"crash": ["n1", "n2"]}])") ==
        std::vector<std::string>{"partition alice | n1, n2", "loss bob", "crash n1, n2"});
  CHECK(names(R"([{"name": "long", "stop": "alice"}, {"stop": "alice"}, 5, {}])") ==
        std::vector<std::string>{"long", "stop alice", "", "/2"});
}

TEST_CASE("two faults cannot have one name", "[faults]") {
  CHECK(said_of(R"({"faults": [{"at": "1s", "stop": "alice", "name": "x"}, {"at": "2s", "stop": "bob", "name": "x"}]})") ==
        "/faults/1/name: expected a unique fault name, found \"x\" again");
  CHECK(said_of(R"({"faults": [{"at": "1s", "stop": "alice", "name": 5}]})") ==
        "/faults/0/name: expected a name, such as \"long pauses\", found the number 5");
}

TEST_CASE("names survive writing and the loss of an equal", "[faults]") {
  Json faults = Json::parse(R"([{"stop": "alice"}, {"stop": "alice"}, {"stop": "alice"}])");
  std::vector<std::string> wanted = names(faults.dump());
  faults.erase(0);
  wanted.erase(wanted.begin());
  keep_fault_names(faults, wanted);
  CHECK(fault_names(faults) == wanted);
}

TEST_CASE("another fault in front, or another length, leaves a random fault its luck", "[faults]") {
  constexpr std::string_view random = R"({"rate": "20/min", "stop": "alice", "for": "100ms"})";
  const auto with = [&](std::string_view before) {
    return pauses(scenario_of("{\"faults\": [" + std::string(before) + std::string(random) + "]}"));
  };
  const std::vector<TrueTime> alone = with("");
  REQUIRE(alone.size() > 10);
  CHECK(with(R"({"at": "1s", "stop": "n3", "for": "2s"}, )") == alone);
  CHECK(with(R"({"rate": "20/min", "crash": "bob", "for": "1s"}, )") == alone);
  const std::vector<TrueTime> longer =
      pauses(scenario_of(R"({"faults": [{"rate": "20/min", "stop": "alice", "for": "101ms"}]})"));
  CHECK(longer.front() == alone.front());
  CHECK(longer.at(1) == alone.at(1) + 1ms);
  CHECK(longer.at(2) == alone.at(2));  // a rate does not wait for the end of the last one
}

}  // namespace lockstep
