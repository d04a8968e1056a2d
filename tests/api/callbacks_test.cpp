#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <lockstep/lockstep.hpp>
#include <stdexcept>

namespace lockstep {

TEST_CASE("a sweep reports its progress, which does not change its result") {
  const Simulation calm = Simulation::load("redlock-calm");
  std::vector<std::uint64_t> runs;
  const SweepResult result = calm.sweep({.runs = 40, .progress = [&](const WorkDone& done) {
                                           if (done.planned_runs == 40U) runs.push_back(done.runs);
                                         }});
  REQUIRE_FALSE(runs.empty());
  CHECK(std::is_sorted(runs.begin(), runs.end()));
  CHECK(runs.back() == 40);
  CHECK(result.passed);
  CHECK_FALSE(result.cancelled);
  CHECK(result.report == calm.sweep({.runs = 40}).report);
}

TEST_CASE("a cancelled sweep does not pass, also if some points have no run") {
  for (const char* name : {"redlock-calm", LOCKSTEP_SOURCE_DIR "/experiments/locks-compared.json"}) {
    const SweepResult result = Simulation::load(name).sweep({.runs = 100'000'000, .is_cancelled = [] { return true; }});
    CHECK(result.cancelled);
    CHECK_FALSE(result.passed);
    CHECK_FALSE(result.meets_expectations);
    CHECK(result.report.find("Incomplete: cancelled after") != std::string::npos);
  }
}

TEST_CASE("a search can be cancelled by its progress, and does not blame a budget") {
  std::uint64_t runs = 0;
  const ExploreResult result = Simulation::load("redlock-calm")
                                   .explore({.checks = {"foreign_release"},
                                             .max_faults = 3,
                                             .progress = [&](const WorkDone& done) { runs = done.runs; },
                                             .is_cancelled = [&] { return runs >= 20; }});
  CHECK(result.cancelled);
  CHECK_FALSE(result.passed);
  CHECK_FALSE(result.complete);
  CHECK(result.report.find("The search was interrupted") != std::string::npos);
}

TEST_CASE("an exception of a callback reaches the caller") {
  const Simulation calm = Simulation::load("redlock-calm");
  const auto fail = [](const WorkDone&) { throw std::domain_error("enough"); };
  CHECK_THROWS_AS(calm.sweep({.runs = 100'000'000, .progress = fail}), std::domain_error);
  CHECK_THROWS_AS(calm.explore({.max_faults = 3, .progress = fail}), std::domain_error);
}

}  // namespace lockstep
