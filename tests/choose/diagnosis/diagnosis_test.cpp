// The causes of a symptom are those that a lock can have, with the conditions that arithmetic gives.
#include "extras/choose/diagnosis/diagnosis.hpp"

#include <algorithm>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <set>

#include "extras/choose/diagnosis/candidates.hpp"
#include "extras/choose/diagnosis/pitfalls.hpp"
#include "extras/choose/signs.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/run.hpp"
#include "tests/choose/choose_support.hpp"

namespace lockstep::choose::testing {
namespace {

using Catch::Matchers::ContainsSubstring;

Advice diagnosed(const char* text) {
  const Json json = Json::parse(text);
  Advice advice = advice_of(json);
  add_causes(system_of(json), {.jobs = 2}, advice);
  return advice;
}

/// Empty: it is no cause.
std::string condition_of(const Advice& advice, std::string_view name) {
  const auto found = std::find_if(advice.causes.begin(), advice.causes.end(),
                                  [name](const PossibleCause& cause) { return cause.name == name; });
  return found == advice.causes.end() ? "" : found->condition;
}

TEST_CASE("a condition is the TTL less the renewal period, the deadline, or the minimum hold time") {
  const Advice watchdog = diagnosed(R"({"lock": "redisson", "symptom": "ran-twice"})");
  CHECK_THAT(condition_of(watchdog, "pause"), ContainsSubstring("over 20 s"));
  CHECK_THAT(condition_of(watchdog, "no_renewal"), ContainsSubstring("over 30 s"));
  CHECK(condition_of(watchdog, "overrun").empty());
  CHECK_THAT(condition_of(diagnosed(R"({"settings": "RenewDeadline=5s", "symptom": "stepped-down"})"), "slow_servers"),
             ContainsSubstring("over 5 s"));
  const Advice held = diagnosed(
      R"({"settings": "lockAtMostFor=1m, lockAtLeastFor=40s", "jobs": "hourly", "takes": "1s", "symptom": "twice"})");
  CHECK_THAT(condition_of(held, "late_host"), ContainsSubstring("over 40 s"));
}

TEST_CASE("a cause that the lock or the job rules out is not listed") {
  const Advice session = diagnosed(R"({"lock": "advisory", "symptom": "ran-twice"})");
  for (const char* name : {"overrun", "pause", "eviction", "host_clock"}) CHECK(condition_of(session, name).empty());
  CHECK_FALSE(condition_of(session, "idle_session").empty());
  CHECK(condition_of(diagnosed(R"({"lock": "redisson", "takes": "1s", "symptom": "twice"})"), "partition").empty());
  CHECK(condition_of(diagnosed(R"({"lock": "shedlock-db-time", "symptom": "twice"})"), "host_clock").empty());
  CHECK(condition_of(diagnosed(R"({"lock": "redisson", "symptom": "stuck"})"), "self_deadlock").empty());
}

TEST_CASE("a stuck lock stays for its TTL, or for ever") {
  CHECK_THAT(condition_of(diagnosed(R"({"lock": "laravel-scheduler", "symptom": "stuck"})"), "crashed_holder"),
             ContainsSubstring("24 h"));
  const Advice row = diagnosed(R"({"lock": "liquibase", "symptom": "stuck"})");
  CHECK(row.causes.at(0).name == "crashed_holder");
  CHECK_THAT(row.causes.at(0).condition, ContainsSubstring("until somebody intervenes"));
}

TEST_CASE("the user's numbers rank a cause first, or are said not to explain the incident") {
  const Advice overrun =
      diagnosed(R"({"ttl": "30s", "takes": "10s..60s", "jobs": "1/h", "symptom": "twice", "seen": "10/day"})");
  CHECK(overrun.causes.at(0).name == "overrun");
  CHECK_THAT(overrun.answer, !ContainsSubstring("does not explain"));
  const Advice unexplained =
      diagnosed(R"({"ttl": "10min", "takes": "1s", "jobs": "1/h", "symptom": "twice", "seen": "always"})");
  CHECK(unexplained.causes.at(0).name == "other_key");
  CHECK_THAT(unexplained.answer, ContainsSubstring("does not explain the incident") && !ContainsSubstring("None for"));
}

TEST_CASE("what the user describes as part of the system is the first cause") {
  for (const char* text : {R"({"lock": "advisory", "servers": "pgbouncer", "symptom": "stuck"})",
                           R"({"lock": "advisory", "servers": "pgbouncer", "symptom": "twice"})"})
    CHECK(diagnosed(text).causes.at(0).name == "pooler");
  CHECK(diagnosed(R"({"settings": "lockAtMostFor=10m, fixedDelay=5m", "symptom": "twice", "seen": "always"})")
            .causes.at(0)
            .name == "late_host");
}

TEST_CASE("a rate of incidents is never answered with good news, and what the user rules out is no cause") {
  CHECK_FALSE(diagnosed(R"({"ttl": "10min", "takes": "1s", "jobs": "nightly", "seen": "3/week"})").is_kept);
  CHECK(condition_of(diagnosed(R"({"lock": "advisory", "pooled": false, "symptom": "stuck"})"), "pooler").empty());
  CHECK(diagnosed(R"({"ttl": "30s", "renew": "60s", "symptom": "stepped-down"})").causes.at(0).name == "no_renewal");
}

TEST_CASE("what was noticed rules causes out or moves them up, and is asked for if it is missing") {
  const Advice asked = diagnosed(R"({"lock": "redisson", "symptom": "stuck"})");
  CHECK_THAT(asked.answer, ContainsSubstring("Who holds the lock?"));
  const Advice idle = diagnosed(R"({"lock": "redisson", "symptom": "stuck", "noticed": "Owner-Idle, timeouts"})");
  CHECK_THAT(idle.answer, !ContainsSubstring("Who holds the lock?"));
  CHECK_FALSE(condition_of(asked, "crashed_holder").empty());
  CHECK(condition_of(idle, "crashed_holder").empty());
  CHECK(diagnosed(R"({"lock": "redisson", "symptom": "twice", "noticed": "server-restart"})").causes.at(0).name ==
        "failover");
  for (const char* text : {R"({"symptom": "stuck", "noticed": "overlap"})", R"({"noticed": "load"})"})
    CHECK(read_system(Json::parse(text)).problems.at(0).pointer == "/noticed");
}

TEST_CASE("every cause leaves signs of its symptom, and answers the question") {
  const auto check = [](const auto& cause) {
    CAPTURE(cause.name);
    CHECK(problem_with_signs(cause.signs, cause.symptom).empty());
    CHECK(open_question({.symptom = cause.symptom, .noticed = std::string(cause.signs)}).empty());
  };
  for (const Candidate& candidate : candidates()) check(candidate);
  for (const Pitfall& pitfall : pitfalls()) check(pitfall);
}

TEST_CASE("a lock that is kept comes with what would still break it") {
  const Advice kept = diagnosed(R"({"ttl": "10min", "takes": "1s", "jobs": "1/h"})");
  REQUIRE(kept.is_kept);
  CHECK_THAT(condition_of(kept, "overrun"), ContainsSubstring("over 10 min"));
  CHECK_FALSE(condition_of(kept, "eviction").empty());
}

TEST_CASE("every library has causes of every symptom, and every candidate is some library's", "[exhaustive]") {
  std::set<std::pair<Symptom, std::string>> found;
  for (const LibraryTerms& terms : library_terms())
    for (const char* symptom : {"ran-twice", "stuck", "stepped-down"}) {
      const Json json = {{"lock", terms.library}, {"symptom", symptom}, {"servers", "one"}};
      const ReadSystem read = read_system(json);
      if (terms.library.empty() || !read.problems.empty()) continue;
      CAPTURE(json);
      const Advice advice = diagnosed(json.dump().c_str());
      CHECK_FALSE(advice.causes.empty());
      for (const PossibleCause& cause : advice.causes) {
        found.emplace(read.system.symptom, cause.name);
        if (cause.scenario) CHECK(read_scenario_json(to_json(*cause.scenario), "saved.json", "").scenario);
      }
    }
  for (const Pitfall& pitfall : pitfalls()) CHECK(found.contains({pitfall.symptom, std::string(pitfall.name)}));
  for (const Candidate& candidate : candidates()) {
    CAPTURE(candidate.name, static_cast<int>(candidate.symptom));
    CHECK(found.contains({candidate.symptom, std::string(candidate.name)}));
  }
}

}  // namespace
}  // namespace lockstep::choose::testing
