#include <catch2/catch_test_macros.hpp>

#include "my_lock.hpp"

TEST_CASE("no client releases another's lock, whatever the fault") {
  register_lock<MyLock>("my-lock");
  const Simulation simulation = Simulation::parse(R"({
    "title": "Two workers", "duration": "30s", "algorithm": {"name": "my-lock", "ttl": "10s"},
    "populations": {"worker": {"count": 2, "does": [{"acquire": "job"}, {"work": "2s"}, {"release": "job"}]}}
  })");
  const ExploreResult result = simulation.explore({.checks = {"foreign_release"}, .out = "found", .budget = 1min});
  INFO(result.report);
  REQUIRE(result.passed);
  REQUIRE(result.complete);
}
