// A library is its real settings: their names, defaults and limits.
#include <catch2/catch_approx.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "extras/choose/library_settings.hpp"
#include "extras/choose/trial_scenario.hpp"
#include "extras/choose/unused_options.hpp"
#include "lab/measurements/measurements.hpp"
#include "lab/scenario/format/warnings.hpp"
#include "lab/search/explore/race.hpp"
#include "tests/choose/choose_support.hpp"

namespace lockstep::choose::testing {
namespace {

using Catch::Matchers::ContainsSubstring;

JobSystem with_settings(const char* lock, const char* settings) {
  return system_of({{"lock", lock}, {"settings", settings}});
}
Option present_in(const JobSystem& system) { return options_for(system, false).front(); }
std::string problems_of(const char* text) { return format_problems("", read_system(Json::parse(text)).problems); }

TEST_CASE("a library has its own default TTL, or the TTL is a guess", "[choose]") {
  const std::pair<const char*, Duration> defaults[] = {{"spring", 60s},
                                                       {"laravel-scheduler", 24h},
                                                       {"redsync", 8s},
                                                       {"curator", 40s},
                                                       {"symfony", 5min},
                                                       {"celery", 1h},
                                                       {"quartz", 15s},
                                                       {"redis-py", LockOptions::no_ttl},
                                                       {"laravel", LockOptions::no_ttl},
                                                       {"liquibase", LockOptions::no_ttl}};
  for (const auto& [library, ttl] : defaults) {
    CAPTURE(library);
    const JobSystem system = system_of({{"lock", library}});
    CHECK(system.ttl == ttl);
    CHECK_FALSE(system.has_guessed_ttl);
  }
  const Advice guessed = advice_of({{"lock", "shedlock"}, {"takes", "2min"}});
  CHECK_THAT(guessed.opening.at(0).text, Catch::Matchers::StartsWith("Set lockAtMostFor to"));
}

TEST_CASE("settings are read by their own names and units", "[choose]") {
  CHECK(with_settings("shedlock", "lockAtMostFor=PT10M").ttl == 10min);
  CHECK(with_settings("shedlock", "default-lock-at-most-for = 1h; lockAtMostFor = \"90000\"").ttl == 90s);
  CHECK(with_settings("laravel-scheduler", "withoutOverlapping=10").ttl == 10min);
  CHECK(with_settings("quartz", "org.quartz.jobStore.clusterCheckinInterval=20000").ttl == 27500ms);
  CHECK(with_settings("curator", "sessionTimeoutMs=120000").ttl == 40s);
  CHECK(with_settings("curator", "maxSessionTimeout=100000").ttl == 60s);
  CHECK(with_settings("redisson", "lockWatchdogTimeout=5000, leaseTime=9s").has_fixed_lease);
  CHECK(with_settings("redis-py", "timeout=None").ttl == LockOptions::no_ttl);
  CHECK(system_of({{"settings", "lockAtMostFor=1m, fixedDelay=300000"}}).is_out_of_phase());
  CHECK_THAT(with_settings("redisson", "retryInterval=5s").remarks.at("settings_warning"),
             ContainsSubstring("not used"));
  CHECK(system_of({{"jobs", "0 */15 * * * ?"}}).jobs == 15min);
  CHECK(system_of({{"jobs", "30 2 * * *"}}).jobs == 24h);
  CHECK_THAT(problems_of(R"({"jobs": "*/5 9-27 * * *"})"), ContainsSubstring("/jobs"));
  CHECK(system_of({{"lock", "shedlock"}, {"servers", "sentinel"}}).library == "shedlock-redis");
  CHECK(system_of({{"settings", {{"renewDeadline", "12s"}}}}).renew_deadline == 12s);
  CHECK_THAT(problems_of(R"({"lock": "shedlock", "settings": "lockAtMostFo=1m, lockAtLeastFor=soon"})"),
             ContainsSubstring("2 problems") && ContainsSubstring("lockAtMostFor"));
  CHECK_THAT(problems_of(R"({"lock": "redisson", "ttl": "forever"})"), ContainsSubstring("always expires"));
}

TEST_CASE("values that a library throws on are not simulated", "[choose]") {
  for (const char* text : {R"({"lock": "shedlock", "ttl": "10s", "renew": "5s"})",
                           R"({"lock": "shedlock", "ttl": "60s", "renew": "30s", "hold_at_least": "5m"})",
                           R"({"lock": "wlock", "ttl": "6s", "renew": "500ms"})"}) {
    const JobSystem system = system_of(Json::parse(text));
    CHECK(must_refuse(system, system.unused.at(0)));
  }
  CHECK(system_of({{"lock", "spring"}, {"renew", "2s"}}).renew == 20s);
  CHECK_THAT(problems_of(R"({"settings": "RenewDeadline=15s"})"), ContainsSubstring("under 15 s"));
  CHECK_THAT(problems_of(R"({"lock": "patroni", "settings": "retry_timeout=11"})"), ContainsSubstring("at most 10 s"));
}

TEST_CASE("the advice names every setting that has to change", "[choose][long]") {
  CHECK_THAT(advice_of({{"lock", "kubernetes"}, {"servers", "one"}, {"ttl", "60s"}, {"outage", "20s"}}, 4).answer,
             ContainsSubstring("Raise RenewDeadline to 40 s"));
  CHECK_THAT(advice_of({{"lock", "kubernetes"}, {"servers", "one"}, {"outage", "30s"}}, 4).answer,
             ContainsSubstring("Raise LeaseDuration to") && ContainsSubstring("and RenewDeadline to"));
  CHECK_THAT(
      advice_of({{"lock", "laravel-scheduler"}, {"servers", "sentinel"}, {"jobs", "every 5m"}, {"takes", "1s"}}, 4)
          .answer,
      ContainsSubstring("Add onOneServer()"));
  const Option session = retuned(present_in(system_of({{"lock", "curator"}})), 6min);
  CHECK(library_settings(session).back() == "zoo.cfg: maxSessionTimeout=360000");
  CHECK_THAT(advice_of({{"lock", "redis-py"}, {"takes", "8s"}}).answer,
             ContainsSubstring("Set timeout to") && ContainsSubstring("recovery then takes"));
  CHECK_THAT(advice_of({{"lock", "sidekiq"}, {"jobs", "every 5m"}, {"takes", "10m..20m"}, {"ttl", "5m"}}).answer,
             ContainsSubstring("Raise lock_ttl to"));
}

TEST_CASE("Quartz keeps its grace of 7.5 s at any interval", "[choose]") {
  // A pause of 20 s is fatal if it begins in the last 12.5 s of an interval of 60 s, and a rival looks before its end.
  const Findings found = estimate_of({{"lock", "quartz"},
                                      {"settings", "clusterCheckinInterval=60000, requestsRecovery=true"},
                                      {"jobs", "hourly"},
                                      {"takes", "30min"},
                                      {"pauses", "1/day"},
                                      {"pause", "20s"}});
  CHECK(found.doubled.value == Catch::Approx(15 * (12.5 / 60) * (6.25 / 60)).epsilon(0.5));
}

TEST_CASE("a skipped tick is no run", "[choose]") {
  const Findings found = estimate_of({{"lock", "shedlock"},
                                      {"jobs", "every 1m"},
                                      {"takes", "10m"},
                                      {"ttl", "1m"},
                                      {"renew", "30s"},
                                      {"pauses", "1/day"},
                                      {"pause", "3m"}});
  CHECK(found.doubled.value == Catch::Approx(30).epsilon(0.2));
}

TEST_CASE("hosts in their own phases each run the job, until the lock is held for a period", "[choose]") {
  Json json = {{"lock", "shedlock"}, {"jobs", "every 5m"}, {"takes", "1s"}, {"ttl", "10m"}, {"phase", "own"}};
  CHECK(estimate_of(json).doubled.value == Catch::Approx(2 * 8640).epsilon(0.1));
  CHECK(advice_of(json).findings.front().option.hold_at_least >= 270s);
  json["hold_at_least"] = "5m";
  CHECK(estimate_of(json).doubled.value == 0);
}

TEST_CASE("skewed clocks are no race of a lock that goes by them", "[choose]") {
  const JobSystem system = system_of({{"lock", "shedlock"},
                                      {"jobs", "every 5m"},
                                      {"takes", "5s"},
                                      {"ttl", "1m"},
                                      {"hold_at_least", "10s"},
                                      {"skew", "2m"}});
  CHECK(advise_on(system, search(system, {.jobs = 2, .effort = 16, .find_race = explore::first_race})).is_kept);
}

TEST_CASE("an idle timeout ends a session lock like a TTL", "[choose]") {
  const Json json = {{"lock", "advisory"}, {"idle_timeout", "30min"}, {"takes", "20min..40min"}, {"jobs", "1/day"}};
  CHECK(estimate_of(json).doubled.value == Catch::Approx(15).epsilon(0.1));
}

TEST_CASE("ticks with a lock each get a warning if their runs can overlap", "[choose]") {
  Json json = Json::parse(
      R"({"title": "t", "duration": "2h", "algorithm": "set-token", "jobs": {"every": "90s", "takes": "100s"}})");
  CHECK_THAT(warnings_of(scenario_from(json)).at(0), ContainsSubstring("/jobs/lock"));
  json["jobs"]["lock"] = "each";
  CHECK(warnings_of(scenario_from(json)).empty());
}

MeasurementsResult durations_in(std::string_view text) {
  return read_measurements_text(text, "jobs.csv", {.wanted = Measured::job_durations});
}

TEST_CASE("a table that can be read in two ways is asked about", "[choose]") {
  CHECK(durations_in("job,queue_latency_ms,run_ms\na,12,95000\n").problems.at(0).pointer == "column");
  CHECK(durations_in("db_duration_ms,total_ms\n12,95000\n").problems.at(0).pointer == "column");
  CHECK(durations_in("job,timeout_seconds\na,12\n").problems.at(0).pointer == "column");
  CHECK(durations_in("job,time,MB/s\na,95,12.5\n").problems.at(0).pointer == "unit");
  CHECK(durations_in("job;duration_ms\na;3.887\n").problems.at(0).pointer == "decimal");
  CHECK(durations_in("wait_ms,job_duration_ms\n12,95000\n").measurements.value().maximum == 95s);
  CHECK(durations_in("job;duration_s\na;3.887\nb;0.5\n").measurements.value().maximum == 3887ms);
}

TEST_CASE("a start column is subtracted from an end column", "[choose]") {
  for (const char* text :
       {"ID,START_TIME,END_TIME\n1,2024-02-29 23:59:00.5,2024-03-01 00:01:00\n2,2024-03-02 02:00:00,\n",
        "startedAt;finishedAt\n2024-03-31T01:59:00.500+01:00;2024-03-31T03:01:00+0200\n",
        "start,end\n2/29/2024 11:59:00.5 PM,3/1/2024 12:01:00 AM\n",
        "job,start_ms,end_ms,lock_wait_ms\na,1709251140500,1709251260000,3\n"}) {
    CAPTURE(text);
    CHECK(durations_in(text).measurements.value().maximum == 119500ms);
  }
  CHECK_FALSE(durations_in("start,end\n01/03/2024 23:00,02/03/2024 01:00\n").measurements);
  CHECK_THAT(message_of(durations_in("start,end\n2024-03-02 02:00,2024-03-01 02:00\n").problems.at(0)),
             ContainsSubstring("line 2"));
}

TEST_CASE("a minimum hold time covers clock skew with every library that has one", "[choose]") {
  int tested = 0;
  for (const LibraryTerms& terms : library_terms()) {
    if (terms.setting(LibrarySetting::Means::hold) == nullptr) continue;
    INFO(terms.library);
    Json json = {{"lock", terms.library}, {"ttl", "10min"}, {"jobs", "hourly"}, {"takes", "5s"}, {"skew", "30s"}};
    if (estimate_of(json).doubled.value > 700) ++tested;
    json["hold_at_least"] = "60s";
    CHECK(estimate_of(json).doubled.value == 0);
  }
  CHECK(tested >= 2);
}

TEST_CASE("a setting that only helps at the old TTL is not advised", "[choose][long]") {
  const Option advised =
      advice_of({{"lock", "shedlock"}, {"ttl", "10min"}, {"jobs", "every 5m"}, {"takes", "2-20m"}}, 256)
          .findings.at(0)
          .option;
  CHECK(advised.ttl > 20min);
  CHECK(advised.hold_at_least == 0s);
}

}  // namespace
}  // namespace lockstep::choose::testing
