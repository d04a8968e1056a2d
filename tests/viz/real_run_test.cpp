// A real run below its simulation.
#include <catch2/catch_test_macros.hpp>

#include "lab/real_run/parting.hpp"
#include "lab/scenario/format/reader.hpp"
#include "tests/support/real_looking.hpp"
#include "tests/viz/support.hpp"

namespace lockstep::viz {

TEST_CASE("a real run is compared from the start and through edits, until another scenario is opened") {
  const Scenario scenario = read_scenario_file(catalogue("gc-pause")).scenario.value_or(Scenario());
  Viewer viewer("");
  viewer.model().comparison.real = {
      std::make_shared<const Recording>(scenario, testing::real_looking(run(scenario), true)), real::parting_of};
  const auto shows = [&viewer](const char* control) {
    viewer.settle();
    return viewer.app().marks().find(control) != nullptr;
  };
  viewer.open(catalogue("gc-pause"));
  CHECK(shows("compare/picture"));
  REQUIRE(viewer.perform("lab.set", "/algorithm/ttl=30s"));
  CHECK(shows("compare/run/1"));
  REQUIRE(viewer.click("compare/close"));
  CHECK_FALSE(shows("compare/picture"));
  REQUIRE(viewer.perform("compare.real"));
  CHECK(shows("compare/picture"));

  viewer.open(catalogue("fencing"));
  REQUIRE(viewer.perform("compare.real"));
  CHECK_FALSE(shows("compare/picture"));
}

}  // namespace lockstep::viz
