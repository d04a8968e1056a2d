// A fault with a rate: so often on each process, whatever else lasts.
#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "scenario_text.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep {
namespace {

Run run_with_rate(const std::string& fault) {
  const Scenario story = testing::scenario_of(
      R"({"duration": "1000s", "clients": {"alice": {"does": [{"work": "1s"}]}, "bob": {"does": [{"work": "1s"}]}},
          "faults": [)" + fault + "]}");
  REQUIRE(story.title == "story");
  return run(story);
}

std::vector<TrueTime> times_of(const Run& run, FactKind kind, std::string_view who) {
  std::vector<TrueTime> times;
  for (const Fact& fact : run.trace.facts())
    if (fact.kind == kind && run.trace.name_of(fact.process) == who) times.push_back(fact.at);
  return times;
}

}  // namespace

TEST_CASE("0.2/s is 200 times in 1000 s, however long each of them lasts", "[faults][rate]") {
  const std::size_t stops =
      times_of(run_with_rate(R"({"rate": "0.2/s", "stop": "alice", "for": "5s"})"), FactKind::stopped, "alice").size();
  CHECK((stops > 150 && stops < 250));  // three and a half standard deviations
  const std::size_t after_each_other =
      times_of(run_with_rate(R"({"every": {"exponential": "5s"}, "stop": "alice", "for": "5s"})"), FactKind::stopped, "alice")
          .size();
  CHECK((after_each_other > 70 && after_each_other < 130));
}

TEST_CASE("stops that overlap end with the last of them", "[faults][rate]") {
  const Run done = run_with_rate(R"({"rate": "0.2/s", "stop": "alice", "for": "5s"})");
  const std::vector<TrueTime> stops = times_of(done, FactKind::stopped, "alice");
  const std::vector<TrueTime> ends = times_of(done, FactKind::resumed, "alice");
  REQUIRE(ends.size() > 10);
  CHECK(ends.size() < stops.size());
  for (const TrueTime end : ends)
    CHECK(std::find(stops.begin(), stops.end(), end - 5s) + 1 == std::lower_bound(stops.begin(), stops.end(), end));
}

TEST_CASE("each process has a rate and luck of its own", "[faults][rate]") {
  const Run both = run_with_rate(R"({"rate": "0.2/s", "stop": ["alice", "bob"], "for": "5s", "name": "gc"})");
  const Run bob = run_with_rate(R"({"rate": "0.2/s", "stop": "bob", "for": "5s", "name": "gc"})");
  const std::vector<TrueTime> of_alice = times_of(both, FactKind::stopped, "alice");
  const std::vector<TrueTime> of_bob = times_of(both, FactKind::stopped, "bob");
  CHECK(of_alice.size() > 150);
  CHECK(of_bob == times_of(bob, FactKind::stopped, "bob"));
  const bool are_hit_at_once = std::any_of(of_alice.begin(), of_alice.end(), [&](TrueTime at) {
    const auto next = std::lower_bound(of_bob.begin(), of_bob.end(), at);
    return next != of_bob.end() && *next < at + 5s;
  });
  CHECK(are_hit_at_once);
}

TEST_CASE("a process that is slow already gets no slower when the same comes again", "[faults][rate]") {
  const Run done = run_with_rate(R"({"rate": "0.5/s", "slow": "alice", "times": 10, "for": "5s"})");
  std::int64_t most = 0;
  for (const Fact& fact : done.trace.facts())
    if (fact.kind == FactKind::slowed) most = std::max(most, fact.value);
  CHECK(most == 10'000);
}

}  // namespace lockstep
