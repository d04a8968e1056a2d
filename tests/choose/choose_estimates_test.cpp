// Each cause of duplicates and each shape of system against a closed form.
#include <catch2/matchers/catch_matchers_floating_point.hpp>
#include <cmath>
#include <filesystem>
#include <fstream>

#include "lab/scenario/run.hpp"
#include "tests/choose/choose_support.hpp"

namespace lockstep::choose::testing {

using Catch::Matchers::WithinRel;

TEST_CASE("a rare overrun is counted from the tail of the job duration", "[choose]") {
  const Findings found = estimate_of({{"takes", {{"exponential", "3s"}}}, {"polls", "100ms"}});
  CHECK_THAT(found.caused_by(Cause::overrun), WithinRel(864'000 * std::exp(-30.05 / 3), 0.02));
}

TEST_CASE("a pause beyond the recovery time duplicates a job under every renewed lock", "[choose]") {
  for (const char* lock : {"consul", "etcd", "curator", "redisson", "set-token"}) {
    CAPTURE(lock);
    const Findings found = estimate_of({{"lock", lock},
                                        {"servers", "one"},
                                        {"ttl", "15s"},
                                        {"renew", "5s"},
                                        {"takes", "100s"},
                                        {"jobs", "10/h"},
                                        {"pauses", "1/h"},
                                        {"pause", "90s"},
                                        {"polls", "5s"}});
    CHECK_THAT(found.caused_by(Cause::pause), WithinRel(7200 * (1 - std::exp(-100.0 / 3600)), 0.01));
    CHECK(found.caused_by(Cause::overrun) == 0);
    CHECK(found.harmed.value == found.doubled.value);
    CHECK(found.recovery.value() < 55s);
  }
}

TEST_CASE("pauses that are harmless alone add up", "[choose]") {
  const Findings found = estimate_of({{"takes", "15s"}, {"pauses", "2/min"}, {"pause", "10s"}});
  CHECK_THAT(found.doubled.value, WithinRel(864'000 * (1 - 1.5 * std::exp(-0.5)), 0.05));  // two or more, of mean 0.5
  const Findings rare = estimate_of({{"takes", "1s"}, {"pauses", "2/min"}, {"pause", "10.5s"}});
  CHECK_THAT(rare.doubled.value, WithinRel(864'000 * std::pow(1.0 / 30, 3) / 6, 0.15));  // three, of mean 1/30
}

TEST_CASE("what a pooler duplicates is not blamed on faults", "[choose]") {
  const Findings found = estimate_of({{"lock", "sql-advisory"}, {"pooled", true}, {"pauses", "6/min"}});
  CHECK(found.caused_by(Cause::overrun) > 0.99 * 864'000);
}

TEST_CASE("a restart without persistence duplicates the jobs that outlast the downtime", "[choose]") {
  for (const char* lock : {"set-token", "redis-py", "redisson"}) {
    CAPTURE(lock);
    Json json = {{"lock", lock}, {"takes", "100s"}, {"ttl", "10min"}, {"crashes", "1/month"}, {"jobs", "1/s"}};
    CHECK_THAT(estimate_of(json).caused_by(Cause::failover), WithinRel(69.5, 0.1));
    json["durable"] = true;
    CHECK(estimate_of(json).doubled.value == 0);
  }
}

TEST_CASE("a long partition duplicates the jobs that outlast their last renewal", "[choose]") {
  const Findings found = estimate_of(
      {{"takes", "105s"}, {"renew", "10s"}, {"partitions", "1/month"}, {"partition", "10min"}, {"jobs", "1/s"}});
  CHECK_THAT(found.caused_by(Cause::partition), WithinRel(80, 0.1));  // the renewal at 80 s lasts to the end
}

TEST_CASE("a background timer is met at any phase", "[choose]") {
  // The reaper comes every 600 s, and finds the heartbeat gone for about 95 s of the pause.
  const Findings found =
      estimate_of({{"lock", "sidekiq"}, {"takes", "100s"}, {"jobs", "10/h"}, {"pauses", "1/h"}, {"pause", "150s"}});
  CHECK_THAT(found.doubled.value, WithinRel(197.0 * 95 / 600, 0.3));
}

TEST_CASE("a late host repeats a short scheduled job, unless the lock is held", "[choose]") {
  for (const char* lock : {"shedlock-db-time", "set-token", "etcd-mutex", "redisson-redlock"}) {
    CAPTURE(lock);
    Json json = {{"lock", lock},     {"jobs", "hourly"}, {"takes", "1s"},
                 {"skew", "0s..4s"}, {"hosts", 2},       {"waits", "no"}};
    CHECK_THAT(estimate_of(json).caused_by(Cause::skew), WithinRel(720 * 0.75, 0.02));
    json["hold_at_least"] = "5s";
    CHECK(estimate_of(json).doubled.value == 0);
  }
  const Findings paused =
      estimate_of({{"jobs", "hourly"}, {"takes", "1s"}, {"skew", "10ms"}, {"pauses", "1/h"}, {"pause", "10s"}});
  CHECK_THAT(paused.caused_by(Cause::pause), WithinRel(720 * 3 * 9.0 / 3610, 0.03));
}

TEST_CASE("skew adds to the pause of a slow host, and takes from that of the fastest", "[choose]") {
  Json json = {{"jobs", "hourly"}, {"takes", "10s"}, {"skew", "8s"}, {"hosts", 2}, {"pauses", "1/h"}, {"pause", "12s"}};
  // The slow host must be paused for 2 s more at its tick; the fast one would need 18 s.
  CHECK_THAT(estimate_of(json).caused_by(Cause::pause), WithinRel(720 * 10.0 / 3612, 0.03));
  json["pause"] = "3s";
  json["hosts"] = 3;
  CHECK_THAT(estimate_of(json).caused_by(Cause::pause), WithinRel(720 * 1.0 / 3603, 0.1));
  // Of the ticks that skew alone does not repeat, the mean of max(12 - (10 - s), 0) + max(12 - (10 + s), 0) is 7.2 s.
  json.update({{"pause", "12s"}, {"hosts", 2}, {"skew", "0s..40s"}});
  CHECK_THAT(estimate_of(json).caused_by(Cause::pause), WithinRel(720 * 0.25 * 7.2 / 3612, 0.1));
  // ShedLock compares the hosts' own clocks, so a slow one needs the whole 10 s of pause.
  json.update({{"lock", "shedlock"}, {"skew", "8s"}});
  CHECK_THAT(estimate_of(json).caused_by(Cause::pause), WithinRel(720 * 2.0 / 3612, 0.06));
}

TEST_CASE("one long value of a sample keeps its share", "[choose]") {
  const std::string file = (std::filesystem::current_path() / "one-long-value.csv").string();
  std::ofstream(file) << "seconds,count\n0.05,99\n34,1\n";
  const Findings paused = estimate_of({{"takes", "2s"}, {"pauses", "1/h"}, {"pause", file}});
  CHECK_THAT(paused.caused_by(Cause::pause), WithinRel(864'000 * 2.0 / 3600 / 100, 0.02));
  CHECK(paused.shortest_pause > 28s);
  CHECK(paused.shortest_pause < 29'500ms);
  CHECK_THAT(estimate_of({{"takes", file}}).caused_by(Cause::overrun), WithinRel(8640, 0.02));

  std::ofstream(file) << "gc_pause_seconds_bucket{le=\"1\"} 10\ngc_pause_seconds_bucket{le=\"+Inf\"} 10\n"
                         "process_uptime_seconds 600\n";
  CHECK(system_of({{"pause", file}}).remarks.at("pauses") == "1 a minute, from the scrape");
  std::filesystem::remove(file);
}

TEST_CASE("each cause has an example that shows it, in which a long lease is no orphan", "[choose]") {
  const JobSystem system = system_of({{"takes", "1-6min"}, {"ttl", "5min"}, {"pause", "2min"}, {"pauses", "1/day"}});
  const Findings found = try_options(system, {options_for(system, false).front()}, {.effort = 64}).findings.at(0);
  for (const Cause cause : {Cause::overrun, Cause::pause, Cause::failover}) {
    const Example example = found.example_by_cause.at(static_cast<std::size_t>(cause)).value();
    Scenario scenario = story_of_job(system, found.option, example, false);
    CHECK(scenario.faults.empty() == (cause == Cause::overrun));
    const auto shows = [&](Check check) {
      return std::ranges::count(run(scenario).violations, check, &Violation::check) > 0;
    };
    CHECK(shows(Check::mutual_exclusion));
    scenario.faults = story_of(system, found.option, Incident::worker_crash, false).faults;
    CHECK_FALSE(shows(Check::stuck_lock));
    CHECK_FALSE(shows(Check::starvation));
    scenario.bounds = {};
    CHECK(shows(Check::stuck_lock));
  }
  CHECK_FALSE(found.example_by_cause.at(static_cast<std::size_t>(Cause::skew)));
}

TEST_CASE("renewal is advised where a fixed TTL would have to be far longer", "[choose]") {
  Json json = {{"takes", "p50 1s, p99 10min, max 2h"},
               {"pauses", "never"},
               {"crashes", "never"},
               {"polls", "10s"},
               {"partitions", "never"}};
  const Option renewed = advice_of(json).findings.front().option;
  CHECK(renewed.renew);
  CHECK(renewed.ttl == 30s);
  json["jobs"] = "nightly";  // the lock is free again before the next run
  CHECK_FALSE(advice_of(json).findings.front().option.renew);
}

TEST_CASE("a scheduled job that outlasts its TTL overlaps only the next tick", "[choose]") {
  const Findings found = estimate_of({{"jobs", "every 1m"}, {"takes", "20-70s"}, {"skew", "10ms"}});
  CHECK_THAT(found.caused_by(Cause::overrun), WithinRel(43'200 * 0.2, 0.02));
}

TEST_CASE("a leader is exposed all month, and watching does not prevent split brain after a pause", "[choose]") {
  Json json = {{"shape", "leader"}, {"lock", "etcd-mutex"}, {"ttl", "10s"},
               {"pauses", "1/day"}, {"pause", "1min"},      {"takes", "20s"}};
  CHECK_THAT(estimate_of(json).harmed.value, WithinRel(30, 0.01));
  json["watch"] = true;
  const Findings watching = estimate_of(json);
  CHECK_THAT(watching.doubled.value, WithinRel(30, 0.01));
  CHECK(watching.harmed.value < 10);
  CHECK(watching.harmed.high > 0);
}

TEST_CASE("a late host's run corrupts data only if the first run outlasts its lock", "[choose]") {
  Json json = {{"shape", "scheduled"}, {"jobs", "12/h"},  {"lock", "set-token"}, {"ttl", "1s"},
               {"takes", "60s"},       {"pauses", "1/h"}, {"pause", "10s"}};
  const Findings expired = estimate_of(json);
  CHECK(expired.doubled.value > 10);
  CHECK_THAT(expired.harmed.value, WithinRel(expired.doubled.value, 0.05));
  json.update({{"ttl", "60s"}, {"takes", "1s"}});
  const Findings released = estimate_of(json);
  CHECK(released.doubled.value > 10);
  CHECK(released.harmed.value == 0);
}

TEST_CASE("a hot key is a queue with one server", "[choose]") {
  Json json = {{"shape", "hot-key"},
               {"lock", "sql-advisory"},
               {"takes", {{"exponential", "1s"}}},
               {"jobs", "0.5/s"},
               {"hosts", 5}};
  const Load load = estimate_of(json).load.value();
  CHECK_THAT(load.throughput, WithinRel(1, 0.01));
  // M/M/1 at half load: P(wait > t) = exp(-t / 2) / 2.
  CHECK_THAT(std::chrono::duration<double>(load.wait_p99.value()).count(), WithinRel(2 * std::log(50.0), 0.3));
  json["jobs"] = "2/s";
  CHECK_FALSE(estimate_of(json).load.value().wait_p99);
  const AtomicDecrement atomic = try_atomic_decrement(system_of(json));
  CHECK(atomic.sold == atomic.stock);
  CHECK_THAT(atomic.throughput, WithinRel(5 / 0.00084, 0.1));  // clients per mean round trip
}

}  // namespace lockstep::choose::testing
