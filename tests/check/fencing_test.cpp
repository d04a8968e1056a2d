// Stale writes and the order of fencing tokens.
#include <catch2/catch_test_macros.hpp>

#include "sim/trace/store_operations.hpp"
#include "tests/support/history_builder.hpp"

namespace lockstep {
namespace {

struct Writers : HistoryBuilder {
  ProcessId alice = client("alice");
  ProcessId bob = client("bob");
  ProcessId disk = store("disk");
  Resource file = resource("file");
  Resource page = resource("page");
  AcquisitionId granted(ProcessId client, Duration when, std::int64_t fencing = 0) {
    const AcquisitionId id = at(when).acquire(client, file);
    grant(id, {.until = when + 10s, .fencing = fencing});
    return id;
  }
};

TEST_CASE("a write accepted after a later holder was granted is stale", "[check][stale_write]") {
  Writers story;
  const AcquisitionId a = story.granted(story.alice, 0s);
  story.granted(story.bob, 11s);
  story.at(15s).write(story.disk, story.alice, story.page, 1, a);
  const std::size_t write = story.last_fact();
  const auto violations = story.violations(Check::stale_write);

  REQUIRE(violations.size() == 1);
  CHECK(violations[0].at == TrueTime(15s));
  CHECK(violations[0].clients == std::vector{story.alice, story.bob});
  CHECK(violations[0].resource == story.file);
  CHECK(violations[0].fact == write);
  CHECK(violations[0].text ==
        "The store accepted alice's write of \"page\" at 15.000 s, 4 s after bob had acquired \"file\"; alice had acquired "
        "it at 0.000 s.");
}

TEST_CASE("a write after the release counts under the lock that protects the register", "[check][stale_write]") {
  Writers story;
  const AcquisitionId a = story.granted(story.alice, 0s);
  story.at(1s).release(a);
  const AcquisitionId b = story.granted(story.bob, 2s);
  SECTION("a later holder has written there") {
    story.at(3s).write(story.disk, story.bob, story.page, 1, b);
    story.at(4s).write(story.disk, story.alice, story.page, 2);
    const auto violations = story.violations(Check::stale_write);
    REQUIRE(violations.size() == 1);
    CHECK(violations[0].clients == std::vector{story.alice, story.bob});
    CHECK(violations[0].text ==
          "The store accepted alice's write of \"page\" at 4.000 s, 2 s after bob had acquired \"file\"; alice had released"
          " it at 1.000 s.");
  }
  SECTION("no lock protects that register") {
    story.at(4s).write(story.disk, story.alice, story.page, 2);
    CHECK(story.violations(Check::stale_write).empty());
  }
  SECTION("an addition overwrites nothing") {
    story.at(3s).write(story.disk, story.bob, story.page, 1, b);
    story.at(4s).write(story.disk, story.alice, story.page, 2, {}, store::op::add);
    CHECK(story.violations(Check::stale_write).empty());
  }
}

TEST_CASE("a write is not stale on account of who came before, or comes after it", "[check][stale_write]") {
  Writers story;
  const AcquisitionId a = story.granted(story.alice, 0s);
  story.at(5s).write(story.disk, story.alice, story.page, 1, a);
  const AcquisitionId b = story.granted(story.bob, 11s);
  story.at(12s).write(story.disk, story.bob, story.page, 2, b);
  CHECK(story.violations(Check::stale_write).empty());
}

TEST_CASE("a grant that comes when its lease is over makes nobody else's write stale, but its own client's",
          "[check][stale_write]") {
  HistoryBuilder story;
  const Resource file = story.resource("file"), data = story.resource("data");
  const ProcessId alice = story.client("alice"), bob = story.client("bob"), disk = story.store("disk");
  const AcquisitionId late = story.at(1s).acquire(alice, file);
  const AcquisitionId own = story.at(20s).acquire(bob, file);
  story.grant(own, {.until = 40s});
  story.at(21s).grant(late, {.until = 11s});
  story.at(22s).write(disk, bob, data, 1, own);
  CHECK(story.violations(Check::stale_write).empty());
  story.at(23s).write(disk, alice, data, 2, late);
  story.at(30s).end();
  const auto violations = story.violations(Check::stale_write);
  REQUIRE(violations.size() == 1);
  CHECK(violations[0].clients.front() == alice);
}

TEST_CASE("a client's own later grant does not make its writes stale, nor hide who came between",
          "[check][stale_write]") {
  Writers story;
  const AcquisitionId a = story.granted(story.alice, 0s);
  SECTION("own later grant only") {
    story.granted(story.alice, 11s);
    story.at(12s).write(story.disk, story.alice, story.page, 1, a);
    CHECK(story.violations(Check::stale_write).empty());
  }
  SECTION("another between") {
    story.granted(story.bob, 11s);
    story.granted(story.alice, 22s);
    story.granted(story.alice, 33s);
    story.at(34s).write(story.disk, story.alice, story.page, 1, a);
    const auto violations = story.violations(Check::stale_write);
    REQUIRE(violations.size() == 1);
    CHECK(violations[0].clients == std::vector{story.alice, story.bob});
  }
}

TEST_CASE("what is no write under a granted acquisition is not judged stale", "[check][stale_write]") {
  Writers story;
  const AcquisitionId a = story.granted(story.alice, 0s);
  const AcquisitionId never = story.acquire(story.alice, story.file);
  story.granted(story.bob, 11s);
  story.at(15s);
  SECTION("a write under no lock") { story.write(story.disk, story.alice, story.page, 1); }
  SECTION("a write under a lock that was not granted") { story.write(story.disk, story.alice, story.page, 1, never); }
  SECTION("a raised fence") { story.write(story.disk, story.alice, story.page, 0, a, store::op::raise_fence); }
  SECTION("a write by version") { story.write(story.disk, story.alice, story.page, 1, a, store::op::write_if); }
  SECTION("a decrement") { story.write(story.disk, story.alice, story.page, 1, a, store::op::decrement); }
  SECTION("a rejected write") {
    story.record({.kind = FactKind::store_rejected,
                  .operation = store::op::write_fenced,
                  .process = story.disk,
                  .peer = story.alice,
                  .resource = story.page,
                  .acquisition = a});
  }
  CHECK(story.violations(Check::stale_write).empty());
}

TEST_CASE("a later grant of another lock does not make a write stale", "[check][stale_write]") {
  Writers story;
  const AcquisitionId a = story.granted(story.alice, 0s);
  const AcquisitionId other = story.at(1s).acquire(story.bob, story.resource("other"));
  story.grant(other);
  story.at(2s).write(story.disk, story.alice, story.page, 1, a);
  CHECK(story.violations(Check::stale_write).empty());
}

TEST_CASE("a fencing token that does not grow is out of order", "[check][token_order]") {
  Writers story;
  story.granted(story.alice, 0s, 34);
  SECTION("larger") {
    story.granted(story.bob, 11s, 35);
    CHECK(story.violations(Check::token_order).empty());
  }
  SECTION("equal") {
    story.granted(story.bob, 11s, 34);
    const auto violations = story.violations(Check::token_order);
    REQUIRE(violations.size() == 1);
    CHECK(violations[0].at == TrueTime(11s));
    CHECK(violations[0].clients == std::vector{story.bob, story.alice});
    CHECK(violations[0].fact == story.last_fact());
    CHECK(
        violations[0].text ==
        "bob was granted \"file\" at 11.000 s with fencing token 34, which is not larger than token 34 of alice's "
        "grant at 0.000 s.");
  }
  SECTION("smaller than an earlier one, though larger than the last") {
    story.granted(story.bob, 11s, 20);
    story.granted(story.bob, 22s, 30);
    CHECK(story.violations(Check::token_order).size() == 2);
  }
  SECTION("none at all") {
    story.granted(story.bob, 11s, 0);
    CHECK(story.violations(Check::token_order).empty());
  }
}

TEST_CASE("a grant that is read late keeps its place, unless the service never made it", "[check][token_order]") {
  for (const bool is_recorded : {true, false}) {
    HistoryBuilder story;
    const ProcessId alice = story.client("alice"), bob = story.client("bob"), node = story.node("n1");
    const Resource file = story.resource("file");
    const auto set_key = [&](ProcessId client, AcquisitionId id) {
      story.record({.kind = FactKind::key_set, .process = node, .peer = client, .resource = file, .acquisition = id});
    };
    const AcquisitionId a = story.at(1s).acquire(alice, file), b = story.acquire(bob, file);
    if (is_recorded) set_key(alice, a);
    story.at(12s);
    set_key(bob, b);
    story.record({.kind = FactKind::granted, .process = bob, .resource = file, .acquisition = b, .value = never_ends, .extra = 2});
    story.at(15s).record({.kind = FactKind::granted, .process = alice, .resource = file, .acquisition = a,
                          .value = Duration(10s).count(), .extra = 1});
    story.at(20s).end();
    CHECK(story.violations(Check::token_order).size() == (is_recorded ? 0 : 1));
  }
}

TEST_CASE("the record of a reader's failed attempt does not date its token", "[check][token_order]") {
  HistoryBuilder story;
  const ProcessId alice = story.client("alice"), bob = story.client("bob"), node = story.node("n1");
  const Resource file = story.resource("file");
  const AcquisitionId reader = story.at(1s).acquire(alice, file, 5), writer = story.acquire(bob, file);
  story.record({.kind = FactKind::key_set, .process = node, .peer = alice, .resource = file, .acquisition = reader});
  story.at(2s).grant(writer, {.fencing = 1});
  story.at(5s).grant(reader, {.fencing = 2});
  story.at(20s).end();
  CHECK(story.violations(Check::token_order).empty());
}

TEST_CASE("who finds its own record again has the same fencing token, and that is in order", "[check][token_order]") {
  Writers story;
  story.grant(story.at(0s).acquire(story.alice, story.file), {.fencing = 34, .owner = 7});
  SECTION("the same record") {
    story.grant(story.at(5s).acquire(story.alice, story.file), {.fencing = 34, .owner = 7});
    CHECK(story.violations(Check::token_order).empty());
  }
  SECTION("another one") {
    story.grant(story.at(5s).acquire(story.alice, story.file), {.fencing = 34, .owner = 8});
    CHECK(story.violations(Check::token_order).size() == 1);
  }
}

}  // namespace
}  // namespace lockstep
