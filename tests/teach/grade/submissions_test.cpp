// Right and wrong submissions for the assignments and for lessons: the name of each file says which it is.
#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <filesystem>
#include <fstream>

#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/teach/grade/grade.hpp"
#include "lab/teach/grade/solvable.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::grading {
namespace {

using Catch::Matchers::ContainsSubstring;
constexpr const char* source = LOCKSTEP_SOURCE_DIR;

std::string in_source(const std::string& path) { return std::string(source) + '/' + path; }

Exercise readable(const ReadExercise& read) {
  REQUIRE(read.exercise);
  return read.exercise.value_or(Exercise());
}

Exercise lesson(const std::string& name) {
  return readable(read_exercise(story_named(name, in_source("scenarios")).value_or("")));
}

Exercise assignment(const std::string& name) {
  return readable(read_exercise(in_source("assignments/" + name + "/exercise.json")));
}

Json changed(Json values, const std::string& changes) {
  for (const Change& change : changes_in(changes)) REQUIRE_FALSE(make_change(change, values));
  return values;
}

Grade grade_changes(const Exercise& exercise, const std::string& changes) {
  return grade(exercise, submission_from_values(exercise, changed(exercise.values, changes), "mine.json"));
}

void check_plain(const std::string& sentence) {
  CAPTURE(sentence);
  CHECK(sentence.ends_with('.'));
  for (const char* jargon : {" /", "_", "--", "=="}) CHECK(sentence.find(jargon) == std::string::npos);
}

void grade_files(const Exercise& exercise, const std::filesystem::path& folder, const std::string& prefix,
                 std::size_t step = 1) {
  std::vector<std::string> names;
  for (const auto& entry : std::filesystem::directory_iterator(folder))
    if (entry.path().filename().string().starts_with(prefix)) names.push_back(entry.path().filename().string());
  std::sort(names.begin(), names.end());
  for (const std::string& name : quick::sample(names, step)) {
    const Grade found = grade(exercise, (folder / name).string());
    CAPTURE(folder, name, found.reason);
    CHECK(found.result == (name.starts_with("right-") ? Grade::Result::pass : Grade::Result::fail));
    if (found.result == Grade::Result::pass) continue;
    check_plain(found.sentence);
    if (found.runs == 0) continue;
    REQUIRE(found.counterexample);
    CHECK(read_scenario_json(found.counterexample.value_or(Json()), "found.json", "").scenario);
  }
}

void grade_assignments(const std::string& prefix) {
  for (const auto& folder : std::filesystem::directory_iterator(in_source("tests/teach/grade/assignments")))
    grade_files(assignment(folder.path().filename().string()), folder.path(), prefix, 6);
}

TEST_CASE("wrong submissions for the assignments fail, with a plain reason and a counterexample", "[grade]") {
  grade_assignments("wrong-");
}

TEST_CASE("right submissions for the assignments pass", "[grade][exhaustive]") { grade_assignments("right-"); }

TEST_CASE("submissions for lessons are graded by their outcome", "[grade]") {
  for (const auto& folder : std::filesystem::directory_iterator(in_source("tests/teach/grade/lessons")))
    grade_files(lesson(folder.path().filename().string()), folder.path(), "");
}

TEST_CASE("an assignment's README says everything that is graded", "[grade]") {
  for (const auto& folder : std::filesystem::directory_iterator(in_source("tests/teach/grade/assignments"))) {
    const std::string name = folder.path().filename().string();
    std::ifstream input(in_source("assignments/" + name + "/README.md"));
    const std::string text(std::istreambuf_iterator<char>(input), {});
    for (const std::string& sentence : goal_sentences(assignment(name))) CHECK_THAT(text, ContainsSubstring(sentence));
  }
}

TEST_CASE("a fix has to be honest", "[grade]") {
  const Exercise orphan = lesson("setnx-crashed-holder");
  CHECK(grade_changes(orphan, "/algorithm/name=set-token; /algorithm/ttl=10s").sentence.empty());
  CHECK(grade_changes(orphan, "/algorithm/retry_delay=1ms").sentence ==
        "Not every client finishes: bob never gets the lock if alice crashes, 100 ms after getting the lock.");
  CHECK_THAT(grade_changes(orphan, "/algorithm/name=set-token; /algorithm/retry_count=0").sentence,
             ContainsSubstring("bob gives up"));

  const Exercise deadlock = lesson("for-update-deadlock");
  const auto with_bob = [&deadlock](const std::string& steps) {
    return grade_changes(deadlock, "/clients/bob/does=[" + steps + "]").sentence;
  };
  const std::string savings = R"({"acquire": "savings"}, {"work": "1s"}, {"release": "savings"})";
  const std::string checking = R"({"acquire": "checking"}, {"work": "1s"}, {"release": "checking"})";
  CHECK(with_bob(R"({"work": "1s"})") == "The program of bob no longer takes the lock \"checking\".");
  CHECK_THAT(with_bob(savings + ", " + checking), ContainsSubstring("fewer locks at once"));
  // The opposite order deadlocks at another start time, even if bob sleeps past this one.
  CHECK_THAT(with_bob(R"({"sleep": "5s"}, {"acquire": "savings"}, {"work": "1s"}, )" + checking +
                      R"(, {"release": "savings"})"),
             ContainsSubstring("A deadlock"));

  CHECK(grade_changes(lesson("failover-loses-the-lock"), "/faults/1/after=1h").sentence ==
        "A fault of the exercise has to strike, but the crash of m never happens in this run.");
}

TEST_CASE("a fault follows the lock to its command", "[grade]") {
  CHECK(grade_changes(lesson("set-nx-px-crashed-holder"), "/algorithm/name=setnx-expire").sentence.empty());
  CHECK(grade_changes(lesson("setnx-crash-before-expire"), "/algorithm/name=set-token").sentence.empty());
}

TEST_CASE("a counterexample that is handed in is graded as the submission that it came from", "[grade]") {
  const Exercise exercise = assignment("2-expiry");
  const Grade starter = grade(exercise, in_source("assignments/2-expiry/starter.lua"));
  const Grade again =
      grade(exercise, submission_from_values(exercise, starter.counterexample.value_or(Json()), "x.json"));
  CHECK(again.result == Grade::Result::fail);
  CHECK(again.reason == starter.reason);
}

TEST_CASE("a Markdown fence around a submission is ignored", "[grade]") {
  const Exercise exercise = assignment("1-setnx");
  CHECK(submission_from_text(exercise, "```lua\r\nfunction acquire() end\r\nrelease = acquire\r\n```\r\n", "a.lua")
            .scenario);
  const Grade broken = grade(exercise, submission_from_text(exercise, "```lua\nx = = 1\n```", "a.lua"));
  CHECK_THAT(broken.sentence, ContainsSubstring("The Lua code has an error: a.lua:2:"));
}

TEST_CASE("a grade can be stopped", "[grade]") {
  const Exercise exercise = assignment("3-owner-token");
  std::uint64_t seen = 0;
  const Grade found = grade(exercise, read_submission(exercise, in_source("assignments/solutions/3-owner-token.lua")),
                            {[&seen] { return seen > 100; }, [&seen](std::uint64_t runs) { seen = runs; }});
  CHECK(found.is_stopped);
  CHECK(found.result == Grade::Result::error);
  CHECK(found.runs < 200);
}

TEST_CASE("the statement says what is searched", "[grade]") {
  const auto says = [](const std::string& name, const std::string& words) {
    const std::vector<std::string> sentences = goal_sentences(lesson(name));
    for (const std::string& sentence : sentences) check_plain(sentence);
    return std::any_of(sentences.begin(), sentences.end(),
                       [&words](const std::string& one) { return one.find(words) != std::string::npos; });
  };
  CHECK(says("overrun", "whenever the clients start"));
  CHECK(says("setnx-crashed-holder", "without the exercise's own fault"));
  CHECK(says("two-locks-deadlock", "only with the given start times"));
}

TEST_CASE("an author is warned of a fault model that nothing survives", "[grade]") {
  Exercise exercise = assignment("2-expiry");
  CHECK(doubts_about_fault_model(exercise).sentences.empty());
  exercise.values["nodes"].erase("persistence");
  exercise.values["answer"] = "/algorithm/lua=../solutions/2-expiry.lua";
  const std::vector<std::string> doubts =
      doubts_about_fault_model(readable(read_exercise(exercise.values, exercise.scenario.file))).sentences;
  REQUIRE(doubts.size() == 2);
  CHECK_THAT(doubts[0], ContainsSubstring("own answer does not solve it"));
  CHECK_THAT(doubts[1], ContainsSubstring("restarts without its keys"));
}

}  // namespace
}  // namespace lockstep::grading
