// The exercises: every answer does what it is the answer to, and the program says so in words.
#include "lab/report/exercise.hpp"

#include <catch2/catch_test_macros.hpp>

#include "cli/common/run_options.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/reader.hpp"
#include "tests/support/quick.hpp"

using namespace lockstep;

namespace {

Judgement judgement_at(const std::string& story, const std::string& changes) {
  const std::string file = *story_named(story, std::string(LOCKSTEP_SOURCE_DIR) + "/scenarios");
  ReadValues values = read_values_of_file(file);
  std::vector<Change> made;
  REQUIRE(read_changes(changes, made).empty());
  for (const Change& change : made) REQUIRE_FALSE(make_change(change, *values.json));
  const ReadResult read = read_scenario_json(*values.json, file, directory_of(file));
  REQUIRE(read.scenario);
  return judgement_of(*read.scenario, run(*read.scenario));
}

}  // namespace

TEST_CASE("every story has an exercise, whose answer turns it round", "[exercise]") {
  const std::vector<std::string> files = scenarios_below(std::string(LOCKSTEP_SOURCE_DIR) + "/scenarios").files;
  CHECK(files.size() >= 100);
  for (const std::string& file : quick::sample(files, 10)) {
    CAPTURE(file);
    const ReadResult read = read_scenario_file(file);
    REQUIRE(read.scenario);
    CHECK_FALSE(read.scenario->exercise.empty());
    const Judgement judgement = judgement_at(read.scenario->name, read.scenario->answer);
    CAPTURE(judgement.sentence);
    CHECK((judgement.result == Judgement::Result::mended || judgement.result == Judgement::Result::broken));
  }
}

TEST_CASE("what came of a change is said in words", "[exercise]") {
  CHECK(judgement_at("overrun", "/algorithm/ttl=20s").sentence == "You have fixed it: no violation remains.");
  CHECK(judgement_at("overrun", "/algorithm/ttl=9s").sentence.find("It still fails. Data corrupted") == 0);
  CHECK(judgement_at("gc-pause", "/algorithm/fencing=true; /storage/checks_fencing_token=true").sentence.find(
            "You have fixed the data corruption in this run. Mutual exclusion violated") == 0);
  CHECK(judgement_at("fencing", "/storage/checks_fencing_token=false").sentence.find("You have broken it. ") == 0);
  CHECK(judgement_at("redlock-calm", "/seed=5").sentence.find("It still holds.") == 0);
  // A lock that nobody gets is not mended.
  const Judgement unused = judgement_at("overrun", "/network/loss=1");
  CHECK(unused.sentence == "No violation, but only because no client acquires the lock \"file\".");
  CHECK_FALSE(unused.is_good());
}

TEST_CASE("an exercise names the places to change and not the values", "[exercise]") {
  Scenario scenario;
  scenario.exercise = "What would help?";
  CHECK(exercise_of(scenario) == "What would help?");
  scenario.answer = "/algorithm/ttl=20s";
  CHECK(exercise_of(scenario) == "What would help? Try --with /algorithm/ttl=...");
  scenario.answer = "/algorithm/fencing=true; /storage/checks_fencing_token=true";
  CHECK(exercise_of(scenario) ==
        "What would help? Try --with '/algorithm/fencing=...; /storage/checks_fencing_token=...'");
}
