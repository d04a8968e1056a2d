// An answer cannot contradict itself: seeded random systems, with each library in turn.
#include <cmath>

#include "extras/choose/changes.hpp"
#include "extras/choose/library_settings.hpp"
#include "extras/choose/quantities.hpp"
#include "extras/choose/trial_scenario.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/run.hpp"
#include "lab/search/explore/draws.hpp"
#include "tests/choose/choose_support.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::choose::testing {
namespace {

using explore::Draws;

std::vector<std::string> libraries() {
  std::vector<std::string> names = {"set-token", "sql-row"};
  for (const LibraryTerms& terms : library_terms())
    if (!terms.library.empty()) names.emplace_back(terms.library);
  return names;
}

/// One that can be read.
Json random_system(const std::string& library, Draws& draws) {
  for (;;) {
    Json json = {{"lock", library}, {"takes", draws.among({"200ms", "2s..40s", "1m..5m"})}};
    const auto sometimes = [&](const char* key, std::initializer_list<const char*> values) {
      if (draws.one_in(2)) json[key] = draws.among(values);
    };
    sometimes("jobs", {"20/min", "10/h", "every 5m", "hourly"});
    sometimes("ttl", {"10s", "30s", "2m", "forever"});
    sometimes("renew", {"never", "2s", "10s"});
    sometimes("pause", {"p50 1s, p99.9 20s", "0s..2s"});
    sometimes("recover_within", {"20s", "3m"});
    sometimes("skew", {"1s", "0s..90s"});
    sometimes("crashes", {"never", "1/week"});
    if (draws.one_in(6)) json["phase"] = "own";
    if (read_system(json).problems.empty()) return json;
  }
}

void check_advice(const Json& json) {
  CAPTURE(json);
  const JobSystem system = system_of(json);
  const Advice advice = advice_of(json, 8);
  CAPTURE(advice.answer);
  const Changes changes = changes_among(system, advice.searched);
  const Findings &today = *changes.present, &advised = *changes.advised;
  if (advice.opening.at(1).text.find("that leaves") != std::string::npos)
    CHECK(advised.doubled.value <= today.doubled.value);
  if (advice.opening.at(1).text.find("recovery then takes") != std::string::npos)
    CHECK(advised.recovery.value() < today.recovery.value_or(Duration::max()));
  if (advised.doubled.value > std::max(today.doubled.value, system.target()))
    CHECK_FALSE(recovers_in_time(system, today));

  const auto gives_its_number = [&](const Json& entered) {
    CAPTURE(entered);
    const JobSystem again = system_of(entered);
    for (const Problem& unused : again.unused) CHECK((unused.pointer != "/ttl" && unused.pointer != "/renew"));
    const Tried tried = try_options(again, {options_for(again, false).front()}, {.jobs = 2, .effort = 8});
    CHECK(tried.findings.at(0).doubled.value == advised.doubled.value);
  };
  Json entered = system_with(json, system, advised.option);
  gives_its_number(entered);
  entered["settings"] = settings_json(advised.option);
  for (const LibrarySetting& setting : terms_of(advised.option).settings)
    if (entered["settings"].contains(setting.name())) entered.erase(std::string(key_of(setting.means)));
  if (advised.option.has_fixed_lease) entered.erase("renew");
  gives_its_number(entered);
}

void check_random_systems(std::uint64_t seed) {
  Draws draws(seed);
  std::vector<Json> systems;
  for (const std::string& library : libraries()) systems.push_back(random_system(library, draws));
  for (const Json& system : quick::sample(systems, 3)) check_advice(system);
}

TEST_CASE("the advice is no worse in the number that it cites, and gives that number when it is entered",
          "[choose][long]") {
  check_random_systems(1);
}

TEST_CASE("the same with more systems", "[choose][exhaustive]") {
  for (std::uint64_t seed = 2; seed < 12; ++seed) check_random_systems(seed);
}

/// Workers that run all jobs of some hours, with pauses at their rate: no trial, bisection or weight.
double duplicates_of_whole_system(const Json& json, const JobSystem& system, const Option& option,
                                  std::uint64_t seeds) {
  Json whole = deployment_of(system, option, false);
  whole["duration"] = "6h";
  whole["jobs"] = {{"takes", value_of_text(json.at("takes").get<std::string>())}, {"workers", system.hosts}};
  if (system.shape == Workload::scheduled) {
    whole["jobs"].update({{"every", format_duration(system.jobs)}, {"lock", "all"}});
    if (option.hold_at_least > 0s) whole["jobs"]["lock_at_least_for"] = format_duration(option.hold_at_least);
    if (terms_of(option).fires_once) whole["jobs"]["late_at_most"] = "1ms";
  } else {
    whole["jobs"].update({{"rate", json.at("jobs")}, {"polls", format_duration(system.polls)}, {"workers", 6}});
  }
  whole["algorithm"]["retry_count"] = 0;
  whole["faults"] = {
      {{"rate", json.at("pauses")}, {"pause", "worker"}, {"for", value_of_text(json.at("pause").get<std::string>())}}};
  const Scenario scenario = scenario_from(whole);
  double overlaps = 0;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    const Run done = run(scenario, {.seed = seed});
    const std::span<const Holding> holds = done.history.beliefs();
    const auto tick_of = [&system](const Holding& hold) { return hold.begin.since_zero() / system.jobs; };
    // A holder that only waits out the minimum hold time runs no job.
    const auto work_end_of = [&done](const Holding& hold) {
      for (const Fact& fact : done.trace.facts().subspan(hold.fact))
        if (fact.kind == FactKind::job_ended && fact.process == hold.client) return std::min(fact.at, hold.end);
      return hold.end;
    };
    for (const Holding& first : holds)
      overlaps += std::any_of(holds.begin(), holds.end(),
                              [&](const Holding& second) {
                                return second.resource == first.resource && second.begin > first.begin &&
                                       ((second.begin < first.end && second.begin < work_end_of(first)) ||
                                        (system.shape == Workload::scheduled && tick_of(second) == tick_of(first)));
                              })
                      ? 1
                      : 0;
  }
  return overlaps * ratio(a_month, scenario.duration) / static_cast<double>(seeds);
}

TEST_CASE("the number of today and of the advice is that of an ordinary scenario of the whole system",
          "[choose][exhaustive]") {
  Draws draws(1);
  std::size_t compared = 0;
  for (const std::string& library : libraries()) {
    Json json = {{"lock", library},
                 {"ttl", draws.among({"30s", "40s"})},
                 {"takes", draws.among({"20s..50s", "5s..35s"})},
                 {"shape", "jobs"},
                 {"jobs", "20/h"},
                 {"polls", "2s"},
                 {"pauses", "4/h"},
                 {"pause", draws.among({"10s..100s", "30s..70s"})},
                 {"crashes", "never"},
                 {"partitions", "never"},
                 {"recover_within", "50s"}};
    if (draws.one_in(3)) json.update({{"shape", "scheduled"}, {"jobs", "every 2min"}, {"skew", "0s"}, {"waits", "no"}});
    const ReadSystem read = read_system(json);
    if (!read.problems.empty() || terms_of(options_for(read.system, false).front()).workload == Workload::leader)
      continue;
    const Advice advice = advice_of(json, 4);
    const Changes changes = changes_among(read.system, advice.searched);
    for (const Option& option : {changes.present->option, changes.advised->option}) {
      const Findings found = try_options(read.system, {option}, {.jobs = 2, .effort = 500}).findings.at(0);
      const double counted = duplicates_of_whole_system(json, read.system, option, 12);
      const double a_run = 10;  // of 12 times 6 h, in a month
      CAPTURE(json, option.name, option.ttl / 1s, found.doubled.value, counted);
      // Known to be too high on a schedule: where a host keeps one session, which a long pause ends, and where the
      // program waits out a minimum hold time.
      const bool has_session = algorithm_of(option).stays_alive && algorithm_of(option).has_tokens;
      const bool waits = option.hold_at_least > 0s && terms_of(option).hold_key.empty();
      const bool may_be_less = read.system.shape == Workload::scheduled && (has_session || waits);
      CHECK((may_be_less ? counted - found.doubled.value : std::abs(found.doubled.value - counted)) <=
            0.25 * counted + 3 * std::sqrt(a_run * (counted + a_run)));
      compared += counted > 0 ? 1 : 0;
    }
  }
  CHECK(compared >= 30);
}

}  // namespace
}  // namespace lockstep::choose::testing
