// Jobs: done by one worker alone, by two, or by nobody.
#include "sim/check/jobs.hpp"

#include <catch2/catch_test_macros.hpp>

#include "sim/check/conclusion.hpp"
#include "tests/support/history_builder.hpp"

namespace lockstep {
namespace {

struct TwoWorkers : HistoryBuilder {
  ProcessId anna = client("anna");
  ProcessId ben = client("ben");
  Resource lock = resource("job-1");

  TwoWorkers() { fact(0s, FactKind::job_due, {}); }
  void begins(Duration when, ProcessId worker) { fact(when, FactKind::job_begun, worker); }
  void ends(Duration when, ProcessId worker, Outcome outcome = Outcome::yes) {
    fact(when, FactKind::job_ended, worker, outcome);
  }
  std::string said(Check check) {
    at(60s).end();
    std::string text;
    for (const Violation& violation : violations(check)) text += violation.text;
    return text;
  }

 private:
  void fact(Duration when, FactKind kind, ProcessId worker, Outcome outcome = Outcome::none) {
    at(when).record({.kind = kind, .outcome = outcome, .process = worker, .resource = lock, .value = 1});
  }
};

TEST_CASE("a job that one worker does, and one that is still under way, are as they should be", "[check][jobs]") {
  TwoWorkers story;
  story.begins(1s, story.anna);
  SECTION("done") { story.ends(5s, story.anna); }
  SECTION("under way") {}
  CHECK(story.said(Check::ran_twice).empty());
  CHECK(story.said(Check::never_ran).empty());
}

TEST_CASE("two workers that do a job at once do it twice, and the sentence says for how long", "[check][jobs]") {
  TwoWorkers story;
  story.begins(1s, story.anna);
  story.begins(31s, story.ben);
  story.ends(40s, story.anna);
  story.ends(70s, story.ben);
  const std::vector<Violation> found = story.violations(Check::ran_twice);
  REQUIRE(found.size() == 1);
  CHECK(found[0].text == "ben ran job 1 again at 31.000 s, while anna was still running it; they overlapped for 9 s.");
  CHECK(found[0].clients == std::vector{story.anna, story.ben});
  CHECK(found[0].lasted == 9s);
}

TEST_CASE("a job that is done after it has been done is done twice, although nobody was ever inside with somebody else",
          "[check][jobs]") {
  TwoWorkers story;
  story.begins(1s, story.anna);
  story.ends(5s, story.anna);
  story.begins(9s, story.ben);
  story.ends(12s, story.ben);
  CHECK(story.said(Check::ran_twice) == "ben ran job 1 again at 9.000 s, 4 s after anna had finished it.");
  CHECK(conclusion_of(story.trace(), story.violations(Check::ran_twice)) == "1 job ran more than once.");
}

TEST_CASE("a job that another worker takes over from one that left it or crashed runs once", "[check][jobs]") {
  TwoWorkers story;
  story.begins(1s, story.anna);
  SECTION("left") { story.ends(5s, story.anna, Outcome::no); }
  SECTION("crashed") { story.at(5s).crash(story.anna); }
  story.begins(9s, story.ben);
  story.ends(12s, story.ben);
  CHECK(story.said(Check::ran_twice).empty());
  CHECK(story.said(Check::never_ran).empty());
}

TEST_CASE("who leaves a job after another one has begun it has done it twice all the same", "[check][jobs]") {
  TwoWorkers story;
  story.begins(1s, story.anna);
  story.begins(31s, story.ben);
  story.ends(40s, story.anna, Outcome::no);
  story.ends(50s, story.ben);
  CHECK_FALSE(story.said(Check::ran_twice).empty());
}

TEST_CASE("a job that nobody began, and one that was left for good, never ran", "[check][jobs]") {
  TwoWorkers story;
  SECTION("nobody") {
    CHECK(story.said(Check::never_ran) ==
          "Job 1 was due at 0.000 s and never completed: when the run ended 60 s later, no worker had started it.");
  }
  SECTION("left") {
    story.begins(1s, story.anna);
    story.at(5s).crash(story.anna);
    CHECK(story.said(Check::never_ran) ==
          "Job 1 was due at 0.000 s and never completed: when the run ended 60 s later, anna had left it unfinished at "
          "5.000 s.");
  }
}

}  // namespace
}  // namespace lockstep
