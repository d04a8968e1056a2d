// Which lock for my system? The numbers are compared with what can be worked out on paper.
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <cmath>

#include "extras/choose/advice.hpp"
#include "lab/scenario/run.hpp"

using Catch::Matchers::ContainsSubstring;

namespace lockstep::choose {
namespace {

/// Few jobs: a test has no minute.
std::vector<Findings> tried(const JobSystem& system, std::uint64_t effort = 120) {
  return try_all(system, {.jobs = 2, .effort = effort}).value();
}

const Findings& of(const std::vector<Findings>& findings, std::string_view name) {
  for (const Findings& found : findings)
    if (found.option.name == name) return found;
  FAIL("no such lock: " << name);
  return findings.front();
}

/// In the order of the advice, the best lock first.
bool is_before(const Advice& advice, const std::string& one, const std::string& other) {
  return &of(advice.findings, one) < &of(advice.findings, other);
}

}  // namespace

TEST_CASE("texts of the command line stand for values", "[choose]") {
  CHECK(value_of_text("2s..40s") == Json::parse(R"({"uniform": ["2s", "40s"]})"));
  CHECK(value_of_text("usually 50ms, 1 in 1000 over 5s") == Json::parse(R"({"median": "50ms", "p99.9": "5s"})"));
  CHECK(value_of_text(R"({"exponential": "3s"})") == Json::parse(R"({"exponential": "3s"})"));
  CHECK(value_of_text("30s") == "30s");
}

TEST_CASE("a description is read with all its problems", "[choose]") {
  const ReadSystem read = read_system({{"ttl", "10"}, {"lock", "redlok"}, {"jbos", "20/min"}});
  CHECK(read.problems.size() == 3);
  const ReadSystem late = read_system({{"ttl", "10s"}, {"renew", "12s"}});
  REQUIRE(late.problems.size() == 1);
  CHECK(late.problems[0].pointer == "/renew");
  CHECK(read_system({{"jobs", "900000/month"}, {"crashes", "2/year"}}).problems.empty());
}

TEST_CASE("jobs that outlast the lock are run twice, and no others on a calm day", "[choose]") {
  JobSystem system;
  system.takes = Distribution::uniform(2s, 42s);
  system.pause = Distribution::constant(1ms);
  const std::vector<Findings> findings = tried(system);
  const double jobs = system.jobs_a_month();
  // 11.5 of the 40 seconds between the shortest and the longest job lie beyond the TTL and half a retry interval.
  const Findings& present = of(findings, "set-token");
  CHECK(present.option.is_present);
  CHECK(present.doubled.low < 0.2875 * jobs);
  CHECK(present.doubled.high > 0.2875 * jobs);
  CHECK(std::abs(present.doubled.value / jobs - 0.3) < 0.03);
  CHECK(of(findings, "set-token, renewed").doubled.value < 0.5);  // only a crash of the server, twice a year
  CHECK(present.blocked.value() > 29s);
  CHECK(present.blocked.value() < 32s);
  system.lock = "setnx";
  CHECK_FALSE(of(tried(system), "setnx").blocked);  // its lock has no end
}

TEST_CASE("what is rare is counted as rarely as it happens", "[choose]") {
  // A job of 10 s is run twice when a pause makes it last beyond the lock's 30 s and the next look of the other worker, up
  // to a second later: P(pause > 20 s + u) for an exponential with mean 2 s, at 0.01 pauses a job: 3.1 jobs a month.
  JobSystem system;
  system.takes = Distribution::constant(10s);
  system.pauses = 1000s;
  system.jobs = 300ms;
  system.pause = Distribution::exponential(2s);
  const double expected = system.jobs_a_month() * 0.01 * std::exp(-10.0) * 2 * (1 - std::exp(-0.5));
  const Findings found = of(tried(system, 500), "set-token");
  CHECK(std::abs(found.doubled.value / expected - 1) < 0.25);
  CHECK(found.doubled.low < expected);
  CHECK(found.doubled.high > expected);
}

TEST_CASE("the answer says what was tried, and fencing only where it helps", "[choose]") {
  JobSystem system;
  const Advice advice = advise(system, tried(system));
  CHECK_THAT(advice.answer, ContainsSubstring("26 % of jobs outlast the TTL of 30 s"));
  CHECK_THAT(advice.answer, ContainsSubstring("Renew every 10 s: that leaves"));
  CHECK(advice.findings.size() == advice.reasons.size());
  CHECK(is_before(advice, "set-token, renewed", "set-token"));

  CHECK_THAT(advice.answer, ContainsSubstring("fence its writes"));
  system.lock = "sql-row";  // has no token
  CHECK(advise(system, tried(system)).answer.find("fence") == std::string::npos);
}

TEST_CASE("the answer knows what the lock in use does by itself", "[choose]") {
  JobSystem system;
  SECTION("its client keeps it alive: no job is too long for it") {
    system.lock = "etcd-mutex";
    const Advice advice = advise(system, tried(system));
    CHECK_THAT(advice.answer, !ContainsSubstring("outlast"));
    CHECK_THAT(advice.answer, ContainsSubstring("No other service does clearly better"));
    CHECK(is_before(advice, "etcd-mutex", "set-token, renewed"));
    CHECK(of(advice.findings, "etcd-mutex").option.is_present);
  }
  SECTION("it has no end") {
    system.lock = "setnx";
    CHECK_THAT(advise(system, tried(system)).answer, ContainsSubstring("nobody ever gets the lock again"));
  }
}

TEST_CASE("locks on the servers in use come before their equals on others", "[choose]") {
  JobSystem system;
  system.servers = Servers::replica;
  const Advice advice = advise(system, tried(system));
  CHECK(is_before(advice, "set-token, renewed", "etcd-mutex"));
  CHECK(is_before(advice, "set-token, renewed", "sql-row, renewed"));
  CHECK(of(advice.findings, "set-token").option.setup->text == "Redis with a replica and 3 sentinels");
  CHECK(of(advice.findings, "etcd-mutex").option.setup->text == "a 3-node etcd cluster");
  CHECK(of(advice.findings, "redlock").option.setup->servers == Servers::five);
}

TEST_CASE("a job that was run twice can be looked at", "[choose]") {
  const JobSystem system;
  const std::vector<Findings> findings = tried(system);
  const Findings& found = of(findings, "set-token, renewed");
  REQUIRE(found.example);
  const Run again = run(story_of_job(system, found.option, *found.example, false));
  CHECK(std::any_of(again.violations.begin(), again.violations.end(),
                    [](const Violation& violation) { return violation.check == Check::mutual_exclusion; }));
}

}  // namespace lockstep::choose
