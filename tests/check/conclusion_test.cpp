// What a run comes to: first what became of the data.
#include "sim/check/conclusion.hpp"

#include <catch2/catch_test_macros.hpp>

#include "tests/support/history_builder.hpp"

namespace lockstep {
namespace {

struct Inside : HistoryBuilder {
  ProcessId alice = client("alice"), bob = client("bob"), disk = store("disk");
  Resource file = resource("file"), data = resource("disk");
  AcquisitionId a = at(1s).hold(alice, file), b = at(2s).hold(bob, file);

  std::string conclusion() {
    at(9s).end();
    return conclusion_of(trace(), check_all(trace(), Bounds()));
  }
  void rejected(ProcessId client, AcquisitionId under) {
    record({.kind = FactKind::store_rejected,
            .operation = store::op::write_fenced,
            .process = disk,
            .peer = client,
            .resource = data,
            .acquisition = under});
  }
};

TEST_CASE("two at once are a blemish when the store turns the late one away", "[check][conclusion]") {
  Inside story;
  story.at(3s).write(story.disk, story.bob, story.data, 1, story.b, store::op::write_fenced);
  story.at(4s);
  story.rejected(story.alice, story.a);
  CHECK(story.conclusion() == "Mutual exclusion violated, but the data is intact: the store rejected alice's stale "
                              "write.");
}

TEST_CASE("data that suffered come before everything else", "[check][conclusion]") {
  Inside story;
  story.at(3s).write(story.disk, story.bob, story.data, 1, story.b);
  story.at(4s).write(story.disk, story.alice, story.data, 2, story.a);
  CHECK(story.conclusion() == "Data corrupted: 1 stale write.");
}

TEST_CASE("a stale write corrupts the data only if it undoes an update", "[check][conclusion]") {
  Inside story;
  std::string expected =
      "Mutual exclusion violated, but no data was lost: alice's stale write undid no later holder's update.";
  SECTION("the later holder writes last") {
    story.at(3s).write(story.disk, story.alice, story.data, 1, story.a);
    story.at(4s).write(story.disk, story.bob, story.data, 2, story.b);
  }
  SECTION("it builds on the later holder's value") {
    story.at(3s).write(story.disk, story.bob, story.data, 1, story.b);
    story.at(4s).read(story.disk, story.alice, story.data, 1, story.a);
    story.at(5s).write(story.disk, story.alice, story.data, 2, story.a);
  }
  SECTION("the later holder had read before it") {
    story.at(3s).read(story.disk, story.bob, story.data, 0, story.b);
    story.at(4s).write(story.disk, story.alice, story.data, 1, story.a);
    story.at(5s).write(story.disk, story.bob, story.data, 2, story.b);
    expected = "Data corrupted: 1 lost update and 1 stale write.";
  }
  CHECK(story.conclusion() == expected);
  CHECK(story.violations(Check::stale_write).size() == 1);
}

TEST_CASE("a story without a store says nothing of data", "[check][conclusion]") {
  Inside story;
  CHECK(story.conclusion() == "Mutual exclusion violated: alice and bob were in the critical section at once.");
}

TEST_CASE("whichever check alone has found something, the conclusion is a sentence", "[check][conclusion]") {
  const auto conclusion = [](Check check) { return conclusion_of(Trace(), std::vector<Violation>{{.check = check}}); };
  for (std::size_t i = 0; i < check_count; ++i) CHECK(conclusion(static_cast<Check>(i)).size() > title_of(static_cast<Check>(i)).size());
  CHECK(conclusion(Check::raft_safety) == "Raft safety violation.");
}

TEST_CASE("of a semaphore too many are inside, not two", "[check][conclusion]") {
  HistoryBuilder story;
  const Resource printer = story.resource("printer");
  for (const char* name : {"alice", "bob", "carol"})
    story.grant(story.at(1s).acquire(story.client(name), printer, 1), {.until = 60s});
  story.at(9s).end();
  CHECK(conclusion_of(story.trace(), check_all(story.trace(), Bounds())) == "Semaphore limit exceeded: more holders than permits.");
}

TEST_CASE("an accepted write is called by what it did", "[check][conclusion]") {
  const std::vector<Violation> violations = {{.check = Check::lost_update, .fact = 4},
                                             {.check = Check::lost_update, .fact = 7},
                                             {.check = Check::stale_write, .fact = 7},
                                             {.check = Check::mutual_exclusion, .fact = 9}};
  CHECK(harm_done_at(4, violations) == "lost update");
  CHECK(harm_done_at(7, violations) == "stale write");
  CHECK(harm_done_at(9, violations).empty());
}

TEST_CASE("what happens again to the same clients is told once", "[check][conclusion]") {
  Inside story;
  story.at(3s).release(story.b);
  story.at(5500ms).hold(story.bob, story.file);
  story.at(9s).end();
  const std::vector<Violation> violations = story.violations(Check::mutual_exclusion);
  REQUIRE(violations.size() == 2);
  const std::vector<Repeated> told = told_once(violations);
  REQUIRE(told.size() == 1);
  CHECK(told[0].first == 0);
  CHECK(words_of(told[0]) == " (2 times, the last at 5.500 s)");
}

}  // namespace
}  // namespace lockstep
