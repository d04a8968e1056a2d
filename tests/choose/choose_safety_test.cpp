// What `choose` advises is what it has simulated, and is safe to follow.
#include <catch2/matchers/catch_matchers_string.hpp>

#include "algorithms/registry.hpp"
#include "extras/choose/changes.hpp"
#include "extras/choose/library_settings.hpp"
#include "extras/choose/step_downs.hpp"
#include "extras/choose/trial_scenario.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/search/explore/race.hpp"
#include "tests/choose/choose_support.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::choose::testing {
namespace {

using Catch::Matchers::ContainsSubstring;

Json without_faults(Json json) {
  for (const char* fault : {"pauses", "crashes", "partitions"}) json.emplace(fault, "never");
  return json;
}

/// Of the lock in use, as it is and with renewal, under every incident.
std::string all_scenarios(const JobSystem& system) {
  std::string text;
  for (const Option& option : options_for(system, false))
    for (const Incident incident : {Incident::long_pause, Incident::server_crash, Incident::worker_crash}) {
      if (option.lock != system.lock) continue;
      Scenario scenario = story_of(system, option, incident, system.fencing);
      fill_in(scenario, system, option, incident, {.length = system.takes.expected(), .size = 1s});
      text += compact_text(to_json(scenario));
    }
  return text;
}

}  // namespace

TEST_CASE("each option changes the simulated scenario, or is refused or reported", "[choose]") {
  const Json pairs = Json::parse(R"({
      "ttl": ["2min", "3min"], "renew": ["never", "7s"], "servers": ["one", "replica"], "takes": ["1s", "2s"],
      "hosts": [2, 3], "polls": ["1s", "2s"], "writes": ["at_the_end", "throughout"], "fencing": [false, true],
      "watch": [false, true], "durable": [false, true], "downtime": ["10s", "20s"], "pooled": [false, true],
      "hold_at_least": ["10s", "20s"]})");
  std::size_t compared = 0;
  for (const Algorithm& lock : quick::sample(std::vector(algorithms().begin(), algorithms().end()), 8))
    for (const char* shape : {"jobs", "scheduled"})
      for (const auto& [key, values] : pairs.items()) {
        const auto read = [&, &key = key](const Json& value) {
          return read_system({{"lock", lock.name}, {"shape", shape}, {key, value}});
        };
        const ReadSystem one = read(values[0]), other = read(values[1]);
        if (!one.problems.empty() || !other.problems.empty() || !one.system.unused.empty() ||
            !other.system.unused.empty())
          continue;
        INFO(lock.name << ' ' << shape << ' ' << key);
        CHECK((all_scenarios(one.system) != all_scenarios(other.system)));
        ++compared;
      }
  CHECK(compared > quick::or_full(50U, 500U));
}

TEST_CASE("for every lock, the advice read back in is the same configuration, and its settings have its TTL",
          "[choose]") {
  std::size_t locks = 0;
  for (const Algorithm& lock : algorithms()) {
    const Json json = {{"lock", lock.name}, {"takes", "2s"}};
    const ReadSystem read = read_system(json);
    if (!read.problems.empty()) continue;
    ++locks;
    for (const int renewals : {0, 3}) {
      INFO(lock.name << ' ' << renewals);
      Option advised = retuned(options_for(read.system, false).front(), 4min, renewals);
      const JobSystem again = system_of(system_with(json, read.system, advised));
      CHECK(again.unused.empty());
      advised.is_present = true;
      if (!has_ttl(advised)) advised.ttl = again.ttl;
      REQUIRE(options_for(again, false).front() == advised);
      if (!has_ttl(advised)) continue;
      const std::string first = library_settings(advised).front();
      INFO(first);
      CHECK((first.find("240") != std::string::npos || first.find("PT4M") != std::string::npos ||
             first.find("(4)") != std::string::npos || lock.name == "quartz-cluster"));  // which sets half of it
    }
  }
  CHECK(locks > 30);
}

TEST_CASE("the advised number is that of the advice, simulated again", "[choose]") {
  const Json json = {{"lock", "shedlock"}, {"jobs", "1/min"}, {"takes", "2s"}, {"skew", "p50 1s, p99 8s"}};
  const Advice advice = advice_of(json);
  const Findings& advised = advice.findings.front();
  REQUIRE_FALSE(advised.option.is_present);
  const JobSystem again = system_of(system_with(json, system_of(json), advised.option));
  CHECK(try_options(again, {options_for(again, false).front()}, {.jobs = 2, .effort = usual_effort()})
            .findings.at(0)
            .doubled.value == advised.doubled.value);
  for (const std::string& line : advice.settings) CHECK_THAT(line, !ContainsSubstring("usingDbTime"));
}

TEST_CASE("a Redisson lease time is simulated, and the watchdog is advised", "[choose]") {
  const Advice advice = advice_of(without_faults(
      {{"lock", "redisson"}, {"ttl", "10s"}, {"renew", "never"}, {"takes", "20s"}, {"recover_within", "12s"}}));
  CHECK_THAT(advice.answer, ContainsSubstring("860 000 jobs a month") && ContainsSubstring("ass no lease time"));
}

TEST_CASE("a job that outlasts its lock is said first, and the TTL gets headroom", "[choose]") {
  const Advice nightly = advice_of({{"lock", "shedlock"}, {"jobs", "nightly"}, {"takes", "2h"}, {"ttl", "PT5M"}});
  CHECK_THAT(nightly.answer,
             ContainsSubstring("Every job outlasts the TTL of 5 min") && !ContainsSubstring("None for"));
  CHECK(nightly.findings.front().option.ttl == 3h);
  CHECK(advice_of(without_faults({{"ttl", "10s"}, {"takes", "20s"}})).findings.front().option.ttl == 30s);
}

TEST_CASE("a session lock behind a pooler is not kept, and without one the risk is named", "[choose]") {
  Json json = without_faults({{"lock", "pg_advisory_lock"}, {"servers", "postgres"}, {"takes", "1-20s"}});
  CHECK_THAT(advice_of(json).answer, ContainsSubstring("PgBouncer"));
  json["servers"] = "pgbouncer";
  const Advice pooled = advice_of(json);
  CHECK_THAT(pooled.answer, ContainsSubstring("the pooler lends") && !ContainsSubstring("None for"));
  CHECK(pooled.findings.front().option.lock != "sql-advisory");
}

TEST_CASE("a lock with a race is not kept", "[choose]") {
  const JobSystem system = system_of(without_faults({{"ttl", "30s"}, {"takes", "1s"}}));
  const auto advice_with = [&](std::function<std::string(const Scenario&)> find_race) {
    return advise_on(system, search(system, {.jobs = 2, .effort = 8, .find_race = std::move(find_race)}));
  };
  const Advice kept = advice_with(explore::first_race);
  CHECK(kept.findings.front().race == "");
  CHECK_THAT(kept.answer, ContainsSubstring("None for the simulated system"));
  // The same search, of a lock that checks and then sets in place of the one in use.
  const Advice raced = advice_with([](const Scenario& scenario) {
    Json json = to_json(scenario);
    if (scenario.algorithm.name == "set-token")
      json["algorithm"] = {
          {"lua",
           {"function acquire(n) return not redis.call('GET', n) and redis.call('SET', n, 1) and true end",
            "function release(l) return redis.call('DEL', l.name) end"}}};
    return explore::first_race(scenario_from(json));
  });
  CHECK_THAT(raced.answer, ContainsSubstring("fails without any fault") && !ContainsSubstring("None for"));
  CHECK(raced.findings.front().option.lock != "set-token");
}

TEST_CASE("zero duplicates take idempotence or fencing", "[choose]") {
  const Advice advice = advice_of({{"tolerate", 0}, {"takes", "1s"}});
  CHECK(advice.answer.starts_with("No lock and no TTL gives zero"));
  for (const AdviceStep& step : advice.steps) CHECK(step.is_advised == (step.kind == "fence"));
}

TEST_CASE("a leader's step-downs are counted, and settings survive a stated outage", "[choose]") {
  // It steps down 10 s after the first renewal that fails, so at every partition of 20 s.
  const JobSystem cut =
      system_of(without_faults({{"lock", "kubernetes"}, {"partitions", "3/month"}, {"partition", "20s"}}));
  CHECK(std::abs(step_downs_a_month(cut, options_for(cut, false).front()) - 3) < 0.1);
  const Advice advice = advice_of(without_faults({{"lock", "kubernetes"}, {"outage", "30s"}}), 4);
  CHECK_THAT(advice.answer, ContainsSubstring("does not survive an outage of 30 s"));
  CHECK(advice.findings.front().option.lock == "kubernetes-election");
  CHECK(advice.findings.front().option.ttl * 2 / 3 > 30s);
}

TEST_CASE("a crash between the commands of an acquire is an orphaned lock", "[choose]") {
  CHECK_FALSE(estimate_of(without_faults({{"lock", "setnx-expire"}, {"takes", "10s"}})).recovery);
  CHECK(estimate_of(without_faults({{"lock", "set-token"}, {"takes", "10s"}})).recovery);
}

TEST_CASE("clock skew hides no pause at the tick, and makes no schedule of an election", "[choose]") {
  // The late host is paused for over 100 ms at its tick in 0.4 of 60 s: 288 of 43 200 ticks. Both hosts count.
  const Findings found = estimate_of(without_faults({{"lock", "shedlock"},
                                                     {"jobs", "every 1m"},
                                                     {"takes", "100ms"},
                                                     {"ttl", "50s"},
                                                     {"skew", "1s"},
                                                     {"hosts", 2},
                                                     {"pause", "500ms"},
                                                     {"pauses", "1/min"}}));
  CHECK(found.doubled.value > 280);
  CHECK(found.doubled.value < 600);
  CHECK(system_of({{"lock", "kubernetes"}, {"skew", "5s"}}).shape == Workload::leader);
}

TEST_CASE("an advised TTL covers the longest pause of a log", "[choose]") {
  JobSystem system = system_of({{"takes", "5s"}, {"ttl", "45s"}});
  system.pause = Distribution::empirical({1ms, 2ms, 41s});
  const Option option = options_for(system, false).front();
  CHECK(lacks_headroom(system, option));
  CHECK_FALSE(lacks_headroom(system, retuned(option, 60s)));
}

TEST_CASE("ShedLock is advised only settings that it accepts", "[choose]") {
  const Advice advice =
      advice_of({{"lock", "shedlock"}, {"jobs", "every 1m"}, {"takes", "5s"}, {"ttl", "30s"}, {"renew", "5s"}}, 4);
  for (const Findings& found : advice.searched) {
    if (found.option.lock != "shedlock") continue;
    CHECK(found.option.hold_at_least <= found.option.ttl);
    CHECK(found.option.renew.value_or(found.option.ttl / 2) == found.option.ttl / 2);
  }
}

TEST_CASE("the answer says what its number rests on", "[choose][long]") {
  const std::string tail =
      advice_of(without_faults({{"ttl", "8s"}, {"jobs", "100/s"}, {"takes", "p50 100ms, p99 2s"}})).answer;
  CHECK_THAT(tail,
             ContainsSubstring("no job longer than 2 s (p99)") && ContainsSubstring("a second worker tries each job"));
  CHECK_THAT(advice_of({{"lock", "redisson"}, {"jobs", "500/s"}, {"takes", "50ms"}}).answer,
             ContainsSubstring("17 over 15 s a month per process"));
  CHECK_THAT(advice_of({{"ttl", "30s"}, {"takes", "1s"}, {"pause", "5-20s"}, {"pauses", "2/min"}}).answer,
             ContainsSubstring("several pauses of the holder add up"));
  CHECK(advice_of({{"lock", "etcd"}, {"renew", "1s"}}, 4).answer.starts_with("Your \"renew\" is not used"));
  CHECK(number_words({.value = 57, .low = 30, .high = 90}) == "about 60");
  CHECK(number_words({.value = 57, .low = 52, .high = 62}) == "about 57");
}

}  // namespace lockstep::choose::testing
