#include "extras/choose/sensitivity.hpp"

#include "choose_support.hpp"

namespace lockstep::choose::testing {
namespace {

Findings lock_in_use(const JobSystem& system) {
  return try_options(system, {options_for(system, false).front()}, {.jobs = 2, .effort = 800}).findings.at(0);
}

Sensitivity sensitivity_for(const Json& json) {
  const JobSystem system = system_of(json);
  return sensitivity_of(system, lock_in_use(system), {.jobs = 2});
}

TEST_CASE("a guess that decides a count of zero is found, and a given value is not varied", "[choose]") {
  Json json = {{"ttl", "60s"}, {"takes", "20s"}, {"jobs", "1000/s"}, {"pauses", "never"}};
  REQUIRE(lock_in_use(system_of(json)).doubled.value == 0);
  const Sensitivity found = sensitivity_for(json);
  REQUIRE(found.deciding.size() == 1);
  CHECK(found.deciding.front().key == "downtime");
  // Two crashes a year. Each duplicates the jobs that outlast 100 ms of downtime and half a retry interval.
  const double expected = 2 * 30.0 / 365 * 1000 * (20 - 0.6);
  CHECK(found.deciding.front().doubled.value > 0.7 * expected);
  CHECK(found.deciding.front().doubled.value < 1.3 * expected);
  json["downtime"] = "30s";
  CHECK(sensitivity_for(json).deciding.empty());
}

TEST_CASE("the number for a wrong guess is what an estimate of all faults gives with it", "[choose][long]") {
  for (const char* text : {R"({"ttl": "2min"})", R"({"lock": "redisson", "jobs": "5/s"})",
                           R"({"lock": "shedlock", "ttl": "2min", "jobs": "every 5m"})"}) {
    const Sensitivity found = sensitivity_for(Json::parse(text));
    CHECK(found.deciding.size() >= 2);
    for (const DecidingGuess& guess : found.deciding) {
      INFO(text << ": " << guess.condition);
      const double whole = lock_in_use(guess.system).doubled.value;
      CHECK(whole > guess.doubled.low);
      CHECK(whole < guess.doubled.high);
    }
  }
}

}  // namespace
}  // namespace lockstep::choose::testing
