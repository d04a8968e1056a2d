// Jobs and their workers: which of them run twice, or never, and why.
#include "sim/check/jobs.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <cmath>

#include "scenario_text.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep {
namespace {

using testing::said_of;
using testing::scenario_of;

constexpr const char* lease_of_30s = R"({"name": "set-token", "ttl": "30s", "fencing": true})";

/// Jobs of 2 to 40 s, with `jobs` and `others` added.
Run run_with(const std::string& jobs, const std::string& others = "", const std::string& algorithm = lease_of_30s) {
  const Scenario scenario =
      scenario_of(R"({"duration": "20min", "clients": null, "nodes": {"count": 1}, "algorithm": )" + algorithm +
                  R"(, "jobs": {"rate": "20/min", "takes": {"uniform": ["2s", "40s"]})" +
                  (jobs.empty() ? "" : ", " + jobs) + "}" + (others.empty() ? "" : ", " + others) + "}");
  INFO(scenario.title);
  REQUIRE(scenario.jobs.has_value());
  return run(scenario);
}

std::int64_t count(const Run& run, Check check) {
  return std::count_if(run.violations.begin(), run.violations.end(),
                       [check](const Violation& violation) { return violation.check == check; });
}

Duration length_of_first_run(const JobRecord& job) { return job.runs.at(0).ended.at - job.runs.at(0).begun.at; }

TEST_CASE("with a second worker that looks every second, the jobs that outlive their lease run twice, and no others",
          "[jobs]") {
  const Run run = run_with(R"("polls": "1s")");
  const std::vector<JobRecord> jobs = jobs_of(run.trace, run.history);
  REQUIRE(jobs.size() > 300);
  std::int64_t twice = 0;
  for (const JobRecord& job : jobs) {
    INFO(job.number);
    const bool is_twice = job.runs.size() > 1;
    if (length_of_first_run(job) <= 30s) CHECK_FALSE(is_twice);
    if (length_of_first_run(job) > 31s) CHECK(is_twice);  // whenever in its second the other one looks
    twice += is_twice ? 1 : 0;
  }
  CHECK(twice > 50);
  CHECK(count(run, Check::ran_twice) == twice);
  CHECK(count(run, Check::never_ran) == 0);
}

TEST_CASE("a job that nobody else looks at runs once, however long it takes", "[jobs]") {
  const Run run = run_with("");
  CHECK(run.violations.empty());
}

TEST_CASE("every lock is tried on the same jobs", "[jobs]") {
  const auto jobs_under = [](const char* algorithm) {
    const Run run = run_with("", "", algorithm);
    std::vector<std::pair<TrueTime, Duration>> jobs;
    for (const JobRecord& job : jobs_of(run.trace, run.history)) jobs.emplace_back(job.due.at, length_of_first_run(job));
    return jobs;
  };
  CHECK(jobs_under(R"({"name": "set-token", "ttl": "5s"})") == jobs_under(R"({"name": "setnx"})"));
}

TEST_CASE("one lock for all jobs loses those that find it taken, unless their workers wait", "[jobs]") {
  const auto run_of = [](const std::string& more) {
    return run(scenario_of(R"({"duration": "3h", "clients": null, "nodes": {"count": 1},
        "algorithm": {"name": "set-token", "ttl": "5min", "retry_delay": "1s"},
        "jobs": {"rate": "1/min", "takes": "20s", "lock": "all")" + more + "}}"));
  };
  const Run skips = run_of("");
  CHECK(count(skips, Check::never_ran) > 10);
  CHECK(count(skips, Check::ran_twice) == 0);
  const Run waits = run_of(R"(, "if_refused": "wait")");
  CHECK(count(waits, Check::never_ran) + count(waits, Check::ran_twice) == 0);
  const Run gives_up = run_of(R"(, "if_refused": "wait", "wait_at_most": "5s")");
  CHECK(count(gives_up, Check::never_ran) > 0);
  CHECK(count(gives_up, Check::never_ran) < count(skips, Check::never_ran));
}

TEST_CASE("the job of a worker that crashes is lost, unless another one looks after it", "[jobs]") {
  const std::string restart = R"("faults": [{"at": "5min", "restart": "worker"}])";
  const char* lease_of_5min = R"({"name": "set-token", "ttl": "5min"})";
  CHECK(count(run_with("", restart, lease_of_5min), Check::never_ran) > 0);
  const Run polled = run_with(R"("polls": "1s")", restart, lease_of_5min);
  CHECK(count(polled, Check::never_ran) + count(polled, Check::ran_twice) == 0);
}

TEST_CASE("a worker that leaves when its lease ends lets another one do the job again, but not at once", "[jobs]") {
  const Run run = run_with(R"("polls": "1s", "on_expiry": "abort")");
  CHECK(count(run, Check::ran_twice) == 0);
  CHECK(count(run, Check::mutual_exclusion) == 0);
}

TEST_CASE("fencing saves the data of jobs that run twice if they show their token before they read", "[jobs]") {
  const auto harm = [](const std::string& jobs) {
    const Run run = run_with(R"("polls": "1s", "writes": "read_then_write")" + jobs,
                             R"("storage": {"name": "db", "checks_fencing_token": true})");
    CHECK(count(run, Check::ran_twice) > 50);
    return count(run, Check::stale_write) + count(run, Check::lost_update);
  };
  CHECK(harm("") > 50);
  CHECK(harm(R"(, "shows_token": true)") == 0);
}

const std::string once = R"("every": "10min", "takes": "20s")";

Run planned(const std::string& jobs, const std::string& others = "") {
  return run(scenario_of(R"({"duration": "18min", "clients": null, "nodes": {"count": 1},
      "algorithm": {"name": "set-token", "ttl": "10min"}, "jobs": {)" +
                         jobs + "}" + others + "}"));
}

TEST_CASE("servers whose clocks agree run a planned job once; the others are refused its lock", "[jobs]") {
  const Run run = planned(once + R"(, "workers": 3)");
  CHECK(run.violations.empty());
  const std::vector<JobRecord> jobs = jobs_of(run.trace, run.history);
  REQUIRE(jobs.size() == 1);
  CHECK(jobs[0].due.at == TrueTime(10min));
  CHECK(jobs[0].runs.size() == 1);
  CHECK(run.history.acquisitions().size() == 3);
}

TEST_CASE("a server whose clock is late runs a planned job again, unless the lock is kept for so long", "[jobs]") {
  const std::string fast = R"(, "faults": [{"at": "0s", "step_clock": "worker-1", "by": "2min"}])";
  const Run released = planned(once, fast), kept = planned(once + R"(, "lock_at_least_for": "5min")", fast);
  const std::vector<JobRecord> jobs = jobs_of(released.trace, released.history);
  REQUIRE(jobs.at(0).runs.size() == 2);
  CHECK(jobs[0].runs[0].begun.at < TrueTime(9min));  // by the clock that is ahead
  CHECK(count(released, Check::ran_twice) == 1);
  CHECK(count(released, Check::mutual_exclusion) == 0);
  CHECK(kept.violations.empty());
}

TEST_CASE("workers whose clocks are all ahead begin a planned job too early", "[jobs]") {
  const Run run = planned(once + R"(, "clocks_ahead": "2min")");
  CHECK(jobs_of(run.trace, run.history).at(0).runs.at(0).begun.at < TrueTime(9min));
}

TEST_CASE("a planned job that is due while the one before it has the lock never runs", "[jobs]") {
  const Run run = planned(R"("every": "1min", "takes": "90s", "lock": "all")");
  const std::vector<JobRecord> jobs = jobs_of(run.trace, run.history);
  REQUIRE(jobs.size() > 10);
  for (const JobRecord& job : jobs) CHECK(job.never_ran() == (job.number % 2 == 0));
}

TEST_CASE("a share is compared with per cent or with a number", "[jobs]") {
  for (const char* text : {"< 5%", "< 5 %", "< 0.05"}) {
    INFO(text);
    const Scenario scenario =
        scenario_of(std::string(R"({"expect": {"numbers": {"share.ran_twice": ")") + text + R"("}}})");
    REQUIRE(scenario.expect.numbers.size() == 1);
    CHECK(std::llround(scenario.expect.numbers[0].value) == 50'000'000);
  }
}

TEST_CASE("jobs: messages", "[jobs][messages]") {
  CHECK(said_of(R"({"jobs": {}})") == "/jobs/rate: expected the job arrival rate, such as \"20/min\", or \"every\" for scheduled jobs, found nothing");
  CHECK(said_of(R"({"jobs": {"rate": "20/min", "takes": "21s", "workers": 4}})") ==
        "/jobs/workers: are too few: each runs one job at a time, and the mean number of running jobs is 7; omit the "
        "key to get enough workers");
  CHECK(said_of(R"({"jobs": {"rate": "20/min", "lock": "all", "polls": "1s"}})") ==
        "/jobs/lock: expected one lock per job, or fewer or shorter jobs, found one lock for jobs that take 10s on "
        "average and arrive every 3s");
  CHECK(said_of(R"({"jobs": {"rate": "20/min", "wait_at_most": "3s"}})") ==
        "/jobs/wait_at_most: has no effect with \"if_refused\": \"skip\"");
  CHECK(said_of(R"({"storage": null, "clients": null, "jobs": {"rate": "20/min", "writes": "read_then_write"}})") ==
        "/jobs/writes: needs a store to write to: add /storage, such as {\"name\": \"db\"}");
  CHECK(said_of(R"({"jobs": {"rate": "20/min", "writes": "read_then_write", "shows_token": true}})") ==
        "/jobs/shows_token: needs a fencing token: set /algorithm/fencing to true, with an algorithm that supports it");
  CHECK(said_of(R"({"jobs": {"rate": "20/min", "every": "20s", "takes": "1s"}})") ==
        "/jobs/every: contradicts \"rate\": jobs either arrive at random or are scheduled");
  CHECK(said_of(R"({"jobs": {"every": "1min"}})") ==
        "/jobs/every: expected at most 40s, so that a job is due early enough to run twice before the run ends, "
        "found \"1min\"");
  CHECK(said_of(R"({"jobs": {"every": "20s", "polls": "1s"}})") ==
        "/jobs/polls: has no effect with \"every\": each worker tries each job");
  CHECK(said_of(R"({"duration": "100h", "jobs": {"rate": "20/s", "takes": "1ms"}})") ==
        "/jobs/rate: expected at most 100000 jobs in a run, found about 7200000 in 100h");
}

}  // namespace
}  // namespace lockstep
