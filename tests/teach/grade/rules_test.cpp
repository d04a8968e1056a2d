// The rules of exercises that state none, and what is said of a change.
#include <catch2/catch_test_macros.hpp>

#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/variation.hpp"
#include "lab/teach/exercise/assessment.hpp"
#include "tests/support/quick.hpp"

using namespace lockstep;
using namespace lockstep::grading;

namespace {

constexpr const char* catalogue = LOCKSTEP_SOURCE_DIR "/scenarios";

Exercise exercise_in(const std::string& file) {
  const ReadExercise read = read_exercise(file);
  REQUIRE(read.exercise);
  return read.exercise.value_or(Exercise());
}

Exercise exercise_named(const std::string& name) { return exercise_in(story_named(name, catalogue).value_or("")); }

Json with_changes(Json values, const std::string& changes) {
  for (std::size_t begin = 0, end = 0; begin < changes.size(); begin = end + 2) {
    end = std::min(changes.find("; ", begin), changes.size());
    REQUIRE_FALSE(make_change(parse_change(changes.substr(begin, end - begin)).change.value_or(Change()), values));
  }
  return values;
}

Scenario scenario_from(const Exercise& exercise, const Json& values) {
  const ReadResult read = read_scenario_json(values, exercise.scenario.file, directory_of(exercise.scenario.file));
  REQUIRE(read.scenario);
  return read.scenario.value_or(Scenario());
}

std::string objection_to(const Exercise& exercise, const std::string& changes) {
  const Json values = with_changes(exercise.values, changes);
  const Scenario scenario = scenario_from(exercise, values);
  const std::string objection = objection_to_changes(exercise, values, scenario);
  return objection.empty() ? objection_to_run(exercise, scenario, run(scenario)) : objection;
}

}  // namespace

TEST_CASE("each exercise of the catalogue is solved by its answer, and not by doing nothing", "[grade]") {
  const std::vector<std::string> files = scenarios_below(catalogue).files;
  CHECK(files.size() >= 200);
  for (const std::string& file : quick::sample(files, 10)) {
    CAPTURE(file);
    const Exercise exercise = exercise_in(file);
    CHECK(objection_to(exercise, exercise.scenario.answer).empty());
    CHECK_FALSE(objection_to(exercise, "").empty());
  }
}

TEST_CASE("a solution that the viewer has written out is within the rules", "[grade]") {
  for (const char* name : {"overrun", "gc-pause", "getset-late-del", "redlock-clock-jump", "raft-calm"}) {
    CAPTURE(name);
    const Exercise exercise = exercise_named(name);
    const Json values = with_changes(to_json(exercise.scenario), exercise.scenario.answer);
    const Scenario scenario = scenario_from(exercise, values);
    CHECK(objection_to_changes(exercise, values, scenario).empty());
    CHECK(objection_to_changes(exercise, to_json(scenario), scenario).empty());
  }
}

TEST_CASE("avoiding the problem is no fix", "[grade]") {
  Exercise exercise = exercise_named("gc-pause");
  CHECK(objection_to(exercise, "/faults=[]").starts_with("/faults may not be changed"));
  CHECK(objection_to(exercise, "/algorithm/ttl=129s").starts_with("/algorithm/ttl may not be changed"));
  CHECK(objection_to(exercise, "/seed=2").starts_with("/seed may not be changed"));
  exercise.may_change = {"/faults", "/duration", "/clients"};
  CHECK(objection_to(exercise, "/faults=[]") == "a fault of the exercise was removed");
  CHECK(objection_to(exercise, "/duration=70s") == "the run is shorter than the exercise's");
  CHECK(objection_to(exercise, "/clients/bob/starts=83.9999s") == "only 1 of 2 clients acquire the lock");
  CHECK(objection_to(exercise, R"(/clients/alice/does/3={"work": "1ms"}; /clients/bob/does/3={"work": "1ms"})") ==
        "the program of alice no longer makes every write");
}
