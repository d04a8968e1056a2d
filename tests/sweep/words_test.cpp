// What sweeps and comparisons say: numbers, places of a file, answers and warnings.
#include <catch2/catch_test_macros.hpp>

#include "lab/sweep/report/warnings.hpp"
#include "lab/sweep/engine/answer.hpp"
#include "lab/sweep/engine/assumptions.hpp"
#include "lab/sweep/engine/place_words.hpp"
#include "tests/sweep/stories.hpp"

using namespace lockstep;
using namespace lockstep::testing;

namespace {

/// A report of a finished sweep; it keeps what it refers to.
struct Swept {
  explicit Swept(SweepPlan the_plan) : plan(std::move(the_plan)), points(points_of(plan).points) {
    Schedule schedule(plan, std::vector<std::vector<Batch>>(points.size()));
    work_off(plan, points, schedule, 1, {});
    report.emplace(report_of(plan, points, schedule, "test"));
  }
  SweepPlan plan;
  std::vector<SweepPoint> points;
  std::optional<SweepReport> report;
};

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }
bool has(const std::vector<std::string>& texts, std::string_view part) {
  for (const std::string& text : texts)
    if (has(text, part)) return true;
  return false;
}

}  // namespace

TEST_CASE("shares have as many digits as say something", "[sweep][words]") {
  CHECK(percent(0.031) == "3.1 %");
  CHECK(percent(0.26) == "26 %");
  CHECK(percent(0.00037) == "0.037 %");
  CHECK(percent(0.9996) == "99.96 %");
  CHECK(percent(1) == "100 %");
  CHECK(percent(Interval{0.0212, 0.0437}) == "2.1 to 4.4 %");
  CHECK(percent(Estimate{0.03, {0.0196, 0.0414}}) == "3.0 % (2.0 to 4.1)");
  CHECK(percent(Estimate{0, {0, 0.0037}}) == "below 0.37 %");
}

TEST_CASE("rare events are counted in ones of many", "[sweep][words]") {
  CHECK(odds(Estimate{0.001087, {0.000673, 0.001662}}) == "1 in 920 (600 to 1500)");
  CHECK(odds(Estimate{0.0001, {0, 0.0005}}) == "1 in 10 000 (2000 or more)");
  CHECK(odds(Estimate{0, {0, 0.0001}}) == "below 1 in 10 000");
  CHECK(odds(0.26) == "26 %");
  CHECK(odds(1.3) == "1.3 each");
}

TEST_CASE("times are told in the unit in which one thinks", "[sweep][words]") {
  CHECK(long_time(120e9) == "2 minutes");
  CHECK(long_time(60e9) == "1 minute");
  CHECK(long_time(90e9) == "90 seconds");
  CHECK(long_time(4080e9) == "68 minutes");
  CHECK(long_time(40 * 86400e9) == "40 days");
  CHECK(short_time(287'123'456) == "287 ms");
}

TEST_CASE("places of a file have names", "[sweep][words]") {
  const Json story = Json::parse(paused_client);
  CHECK(words_of_place("/algorithm/ttl", story) == "TTL");
  CHECK(words_of_place("/faults/0/for/exponential", story) == "stop alice: duration, mean");
  const Json named = Json::parse(R"({"faults": [{"rate": "1/min", "stop": "alice", "for": "1s"}]})");
  CHECK(words_of_place("/faults/0/for/lognormal/median", named) == "stop alice: duration, median");
  CHECK(words_of_place("/populations/worker/count", story) == "number of worker");
  CHECK(words_of_setting("/algorithm/fencing", true, story) == "with fencing tokens");
}

TEST_CASE("the answer is a sentence about what matters most", "[sweep][words]") {
  const Swept often(plan_with(50, {"/faults/0/for=15s"}));
  CHECK(answer_of(*often.report) ==
        "Data corrupted in all 50 runs of 1 minute. Mutual exclusion violated in all of them.");
  CHECK(has(warnings_about(*often.report), "The outcome does not depend on the seed"));

  const Swept alone(plan_with(50, {"/faults/0/for/exponential=10ms"}));
  CHECK(answer_of(*alone.report).starts_with("No verdict: no two clients competed"));
  const Swept never(plan_with(50, {"/faults/0/for=2s"}));
  CHECK(has(answer_of(*never.report), "No violation in 50 runs of 1 minute."));

  const Swept varied(plan_with(50, {}, {"/faults/0/for=1s,15s"}));
  CHECK(has(answer_of(*varied.report), "Data corrupted in 100 % of the runs of 1 minute with"));
  CHECK(has(answer_of(*varied.report), "in none of 50 with"));
}

TEST_CASE("how often in operation is said of a world that goes on, and not of a story", "[sweep][words]") {
  const Swept story(plan_with(200));
  CHECK(story.report->seen(mutual_exclusion));
  CHECK_FALSE(has(answer_of(*story.report), "of operation"));
  CHECK_FALSE(is_steady(story.points.front().scenario));
}

TEST_CASE("settings that cannot do what they seem to are named", "[sweep][words]") {
  const Swept same(plan_with(20, {}, {"/bounds/starvation=50s,60s", "/algorithm/ttl=2s,10s"}));
  CHECK(has(warnings_about(*same.report), "\"bounds: starvation\" changes nothing"));
  CHECK_FALSE(has(warnings_about(*same.report), "\"TTL\" changes nothing"));

  SweepPlan crowd = plan_with(1);
  crowd.scenario.erase("clients");
  crowd.scenario["populations"] = Json::parse(R"({"worker": {"count": 5, "lock": "file", "hold": "1s"}})");
  crowd.scenario["faults"] = Json::parse(R"([{"every": "10s", "stop": "worker", "for": "1ms"}])");
  const std::vector<std::string> warnings = warnings_about(*Swept(crowd).report);
  CHECK(has(warnings, "The lock is saturated"));
  CHECK(has(warnings, "shared by 5 processes"));
}

TEST_CASE("numbers of a run are estimated with their intervals", "[sweep][words]") {
  SweepPlan plan = plan_with(200);
  plan.questions = {"acquisitions", "violations.mutual_exclusion > 0", "first_violation.at"};
  plan.scenario["expect"] = Json::parse(R"({"numbers": {"acquisitions": "== 2"}})");
  const Swept swept(plan);
  const PointFigures& point = swept.report->figures.front();
  REQUIRE(point.numbers.size() == 4);
  CHECK(point.numbers[0].mean->value == 2);
  CHECK_FALSE(point.numbers[0].share);
  const std::uint64_t hits = point.checks[mutual_exclusion].runs;
  REQUIRE(hits > 0);
  CHECK(point.numbers[1].holds == hits);
  CHECK(point.numbers[1].share->interval.low == point.checks[mutual_exclusion].per_run->interval.low);
  CHECK(point.numbers[2].runs == hits);  // a run without a violation has no time of its first one
  CHECK(point.numbers[2].mean->value > 9e9);
  CHECK(point.numbers[3].share->value == 1);
  CHECK(has(answer_of(*swept.report), "acquisitions: 2 on average. violations.mutual_exclusion > 0 in "));
}

TEST_CASE("the mean of shares is a share", "[sweep][words]") {
  SweepPlan plan = plan_with(10, {"/faults/0/for=15s"});  // longer than the lease: each grant meets another one
  plan.questions = {"share.overlaps"};
  const Swept swept(plan);
  CHECK(swept.report->figures.front().numbers.front().mean->value == 1);
  CHECK(has(answer_of(*swept.report), "share.overlaps: 100 % on average"));
  CHECK(mean_words({0.25, {0.24, 0.26}}, MetricUnit::share) == "25 % (24 to 26)");
}

TEST_CASE("a question about what no run has is answered with what was meant", "[sweep][words]") {
  SweepPlan plan = plan_with(1);
  plan.questions = {"refusal", "acquire_latency.p99 > 50"};
  const std::vector<std::string> problems = points_of(plan).problems;
  REQUIRE(problems.size() == 2);
  CHECK(has(problems, "did you mean \"refusals\"?"));
  CHECK(has(problems, "a comparison with a duration"));
}

TEST_CASE("a tally of numbers survives a journal", "[sweep][words]") {
  SweepPlan plan = plan_with(20);
  plan.questions = {"acquisitions", "acquire_latency.max > 1s"};
  const SweepPoint point = points_of(plan).points.front();
  const Batch batch = do_runs(plan, point, {0, 20});
  CHECK(tally_from(json_of(batch.tally)) == batch.tally);
  Batch parts = do_runs(plan, point, {0, 7});
  parts.tally.merge(do_runs(plan, point, {7, 13}).tally);
  CHECK(parts.tally == batch.tally);
}
