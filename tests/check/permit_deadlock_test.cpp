// Deadlock over the permits of a semaphore.
#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <optional>
#include <random>

#include "sim/check/conclusion.hpp"
#include "tests/support/history_builder.hpp"

namespace lockstep {
namespace {

struct TwoPermits : HistoryBuilder {
  ProcessId alice = client("alice"), bob = client("bob");
  Resource pool = resource("pool");

  TwoPermits& then_at(Duration time) {
    at(time);
    return *this;
  }
  AcquisitionId ask(ProcessId who) { return acquire(who, pool, 1); }
  AcquisitionId take(ProcessId who, Duration until = Duration::max()) {
    const AcquisitionId id = ask(who);
    grant(id, {.until = until});
    return id;
  }
  std::vector<Violation> deadlocks() {
    at(9s).end();
    return violations(Check::deadlock);
  }
};

TEST_CASE("holders of all permits that wait for another are deadlocked", "[check][deadlock]") {
  TwoPermits story;
  story.take(story.alice);
  story.take(story.bob);
  story.then_at(1s).ask(story.alice);
  story.then_at(2s).ask(story.bob);
  const std::vector<Violation> found = story.deadlocks();
  REQUIRE(found.size() == 1);
  CHECK(found[0].text ==
        "From 2.000 s for 7 s alice and bob wait for a permit of \"pool\", and only waiting clients can release one: "
        "alice and bob.");
  CHECK(conclusion_of(story.trace(), found) == "Deadlock: all permits of \"pool\" are held by clients that wait.");
}

TEST_CASE("a wait for a permit that can still come is no deadlock", "[check][deadlock]") {
  TwoPermits story;
  story.take(story.alice);
  SECTION("a holder works") { story.take(story.bob); }
  SECTION("a permit has expired") {
    story.take(story.bob, 1s);
    story.then_at(2s).ask(story.bob);
  }
  SECTION("the semaphore is reentrant") {
    story.take(story.alice);
    story.then_at(1s).take(story.alice);
    story.at(2s).crash(story.alice);
  }
  story.then_at(3s).ask(story.alice);
  CHECK(story.deadlocks().empty());
}

// The oracle plays the history on: whoever can get what it waits for finishes, and releases all that it holds.
TEST_CASE("there is a deadlock exactly if the clients cannot all finish", "[check][deadlock][random]") {
  constexpr std::size_t client_count = 4, lock_count = 3;
  int deadlocked = 0, finished = 0;
  for (std::uint32_t seed = 1; seed <= 2000; ++seed) {
    INFO("seed " << seed);
    std::mt19937 random(seed);
    HistoryBuilder story;
    std::vector<ProcessId> clients;
    std::vector<Resource> locks;
    std::vector<std::int64_t> permits;
    for (std::size_t i = 0; i < client_count; ++i) clients.push_back(story.client("c" + std::to_string(i)));
    for (std::size_t i = 0; i < lock_count; ++i) {
      locks.push_back(story.resource("l" + std::to_string(i)));
      permits.push_back(1 + static_cast<std::int64_t>(random() % 3));
    }
    std::vector<std::int64_t> left = permits;
    std::vector<std::vector<std::size_t>> held(client_count);
    std::vector<std::optional<std::size_t>> awaited(client_count);
    for (int step = 1; step <= 9; ++step) {
      const std::size_t client = random() % client_count, lock = random() % lock_count;
      if (awaited[client]) continue;
      const AcquisitionId id = story.at(step * 1s).acquire(clients[client], locks[lock], permits[lock] - 1);
      if (left[lock] == 0) {
        awaited[client] = lock;
        continue;
      }
      --left[lock];
      held[client].push_back(lock);
      story.grant(id);
    }
    story.at(20s).end();

    for (std::size_t round = 0; round < client_count; ++round)
      for (std::size_t client = 0; client < client_count; ++client) {
        if (awaited[client] && left[*awaited[client]] == 0) continue;
        awaited[client].reset();
        for (const std::size_t lock : held[client]) ++left[lock];
        held[client].clear();
      }
    const bool is_stuck =
        std::any_of(awaited.begin(), awaited.end(), [](const auto& lock) { return lock.has_value(); });
    REQUIRE(story.violations(Check::deadlock).empty() == !is_stuck);
    ++(is_stuck ? deadlocked : finished);
  }
  CHECK(deadlocked > 300);
  CHECK(finished > 300);
}

}  // namespace
}  // namespace lockstep
