// Locks that several clients may have at once: readers beside each other, and the permits of a semaphore.
#include <catch2/catch_test_macros.hpp>

#include "tests/support/history_builder.hpp"

namespace lockstep {
namespace {

constexpr std::int64_t any_number = INT64_MAX;

struct Sharing : HistoryBuilder {
  Resource pool = resource("pool");
  std::size_t names = 0;
  /// A further client gets the lock, until then on its own clock.
  AcquisitionId enter(Duration when, std::int64_t others_max, Duration until = 60s, std::int64_t token = 0) {
    constexpr const char* clients[] = {"alice", "bob", "carol", "dave"};
    const AcquisitionId id = at(when).acquire(client(clients[names++]), pool, others_max);
    grant(id, {.until = until, .fencing = token});
    return id;
  }
};

}  // namespace

TEST_CASE("readers may be inside together, a writer may not join them", "[check][shared]") {
  Sharing story;
  const AcquisitionId alice = story.enter(1s, any_number);
  story.enter(2s, any_number);
  story.at(3s).release(alice);
  story.enter(4s, 0);
  story.at(5s).end();
  const auto violations = story.violations(Check::mutual_exclusion);
  REQUIRE(violations.size() == 1);
  CHECK(violations[0].text ==
        "bob and carol were both in the critical section of \"pool\" from 4.000 s for 1 s; neither lease had expired on "
        "its owner's clock.");
  CHECK(story.violations(Check::lease_overlap).size() == 1);
}

TEST_CASE("a semaphore has too many inside when one more comes than it has permits", "[check][shared]") {
  Sharing story;
  story.enter(1s, 1, 5s);  // alice overruns her lease
  const AcquisitionId bob = story.enter(2s, 1);
  CHECK(story.violations(Check::mutual_exclusion).empty());
  story.enter(6s, 1);
  story.at(8s).release(bob);
  story.at(20s).end();
  const auto violations = story.violations(Check::mutual_exclusion);
  REQUIRE(violations.size() == 1);
  CHECK(violations[0].lasted == 2s);  // until bob has left, there are three
  CHECK(violations[0].text ==
        "alice and carol were both in the critical section of \"pool\", with others too many for its 2 permits, from 6.000 s for "
        "2 s; alice's lease had expired at 5.000 s on its own clock.");
  CHECK(story.violations(Check::lease_overlap).empty());
}

TEST_CASE("two holders of a semaphore are said to overlap only until one leaves", "[check][shared]") {
  Sharing story;
  const AcquisitionId alice = story.enter(1s, 1);
  for (const Duration at : {2s, 3s, 4s}) story.enter(at, 1);
  story.at(5s).release(alice);
  story.at(7s).end();
  const Violation last = story.violations(Check::mutual_exclusion).at(1);
  CHECK(last.lasted == 3s);
  CHECK(last.text.find("from 4.000 s for 1 s") != std::string::npos);
}

TEST_CASE("of clients that know different numbers of permits, the smallest number counts", "[check][shared]") {
  Sharing story;
  story.enter(1s, 1);
  story.enter(2s, 4);
  story.enter(3s, 4);
  story.at(4s).end();
  const auto violations = story.violations(Check::mutual_exclusion);
  REQUIRE(violations.size() == 1);
  CHECK(violations[0].text.find("alice and carol were both in the critical section of \"pool\", with others too many for its 2 permits") == 0);
}

TEST_CASE("who may share a lock writes no stale data, needs no order of tokens, and waits for no other reader",
          "[check][shared]") {
  for (const std::int64_t others_max : {any_number, std::int64_t{0}}) {
    Sharing story;
    const AcquisitionId alice = story.enter(1s, others_max, 60s, 7);
    story.enter(2s, others_max, 60s, 6);
    const ProcessId disk = story.store("disk");
    const Resource data = story.resource("data");
    story.at(3s).write(disk, ProcessId(1), data, 1, alice);
    story.at(4s).acquire(ProcessId(1), story.pool, others_max);
    story.at(5s).end();
    const bool is_exclusive = others_max == 0;
    CHECK(story.violations(Check::stale_write).size() == (is_exclusive ? 1 : 0));
    CHECK(story.violations(Check::token_order).size() == (is_exclusive ? 1 : 0));
    CHECK(story.violations(Check::deadlock).empty() == !is_exclusive);
  }
}

TEST_CASE("a reader that wants to write waits for itself", "[check][shared]") {
  Sharing story;
  story.enter(1s, any_number);
  story.at(2s).acquire(ProcessId(1), story.pool);
  story.at(9s).end();
  CHECK(story.violations(Check::deadlock).size() == 1);
}

}  // namespace lockstep
