// What `choose` advises, and what it accepts.
#include <catch2/matchers/catch_matchers_string.hpp>

#include "algorithms/registry.hpp"
#include "extras/choose/advice_page.hpp"
#include "extras/choose/changes.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/sweep/engine/seeds.hpp"
#include "tests/choose/choose_support.hpp"

namespace lockstep::choose::testing {

using Catch::Matchers::ContainsSubstring;

TEST_CASE("a longer TTL is advised before another service, which gets the same recovery time", "[choose]") {
  const Advice advice = advice_of({{"lock", "redisson"}, {"jobs", "500/s"}, {"takes", "50ms"}});
  const Findings& advised = advice.findings.front();
  CHECK(advised.option.lock == "redisson-lock");
  CHECK_THAT(advice.answer, ContainsSubstring("Raise lockWatchdogTimeout to 2 min") &&
                                ContainsSubstring("2 min instead of 30 s") && ContainsSubstring("guessed pauses"));
  CHECK_THAT(advice.settings.at(0), ContainsSubstring("setLockWatchdogTimeout(120000)"));
  for (const Findings& found : advice.findings) {
    if (found.option.is_present) continue;
    CAPTURE(found.option.name);
    CHECK(found.recovery.value() <= equal_recovery(advised.recovery.value()));
    CHECK(found.recovery.value() > 105s);
  }
}

TEST_CASE("a recovery limit below the job duration leads to renewal", "[choose]") {
  const Advice advice = advice_of({{"recover_within", "20s"}});
  CHECK(advice.findings.front().option.name == "set-token, renewed");
  CHECK(advice.findings.front().recovery.value() <= 20s);
  CHECK_THAT(advice.answer, ContainsSubstring("No setting within your recovery limit"));
}

TEST_CASE("a lock that meets the target is kept", "[choose]") {
  const Advice advice = advice_of({{"lock", "shedlock"}, {"jobs", "nightly"}, {"takes", "20m"}, {"ttl", "PT30M"}});
  CHECK(advice.steps.front().is_advised);
  CHECK_THAT(advice.settings.at(0), ContainsSubstring(R"(lockAtMostFor = "PT30M")"));
}

TEST_CASE("persistence is advised before another service", "[choose]") {
  const Advice advice = advice_of({{"takes", "100s"}, {"ttl", "3min"}, {"crashes", "1/month"}, {"pauses", "never"}});
  CHECK(advice.findings.front().option.lock == "set-token");
  CHECK_THAT(advice.settings.back(), ContainsSubstring("appendfsync always"));
}

TEST_CASE("other servers are advised where they win at equal recovery time", "[choose]") {
  // The only server is down for longer than any TTL may be.
  const Advice advice = advice_of({{"takes", "10min"},
                                   {"renew", "10s"},
                                   {"crashes", "1/month"},
                                   {"downtime", "2min"},
                                   {"pauses", "never"},
                                   {"partitions", "never"},
                                   {"recover_within", "32s"}},
                                  32);
  CHECK(advice.findings.front().option.is_elsewhere);
  CHECK(advice.findings.front().recovery.value() <= 32s);
}

TEST_CASE("replicas of the service in use are advised before a migration", "[choose]") {
  const Advice advice = advice_of({{"shape", "leader"},
                                   {"lock", "etcd-mutex"},
                                   {"ttl", "10s"},
                                   {"crashes", "1/day"},
                                   {"downtime", "1min"},
                                   {"pauses", "never"},
                                   {"partitions", "never"},
                                   {"recover_within", "20s"}});
  CHECK(advice.findings.front().option.lock == "etcd-mutex");
  CHECK(advice.findings.front().option.setup->servers == Servers::replica);
}

TEST_CASE("a TTL leaves headroom beyond the longest job of a sample", "[choose]") {
  const Advice advice = advice_of({{"takes", {{"empirical", {"5s", "10s", "29s"}}}}, {"pauses", "never"}});
  CHECK(advice.findings.front().option.ttl == 60s);
  CHECK_THAT(advice.answer, ContainsSubstring("no job longer than 29 s"));
}

TEST_CASE("an interrupted search gives what is known", "[choose]") {
  const JobSystem system;
  std::size_t finished = 0;
  const Advice advice =
      advise_on(system, search(system, {.effort = 8,
                                        .progress = [&](std::size_t done, std::size_t) { finished = done; },
                                        .is_interrupted = [&] { return finished > 0; }}));
  CHECK(advice.is_partial);
  CHECK_THAT(advice.answer, ContainsSubstring("Interrupted") && ContainsSubstring("outlast the TTL") &&
                                !ContainsSubstring("No other service"));
}

TEST_CASE("products are named as people name them", "[choose]") {
  for (const Alias& alias : aliases()) CHECK(system_of({{"lock", alias.typed}}).lock == alias.lock);
  CHECK(system_of({{"lock", "Redlock"}}).servers == Servers::five);
  CHECK(system_of({{"servers", "Sentinel"}}).servers == Servers::replica);
  CHECK(system_of({{"servers", 3}}).servers == Servers::replica);
  CHECK(system_of({{"servers", "postgres"}}).lock == "sql-row");
  CHECK(system_of({{"lock", "kubernetes"}}).shape == Workload::leader);
  CHECK(read_system({{"lock", "redison"}}).problems.at(0).suggestion == "redisson");
  CHECK(read_system({{"servers", "sentinal"}}).problems.at(0).suggestion == "sentinel");
  CHECK(read_system({{"servers", "postgres"}, {"lock", "redisson"}}).problems.at(0).pointer == "/servers");
}

TEST_CASE("every lock in every shape is answered or refused, whatever the options", "[choose][exhaustive]") {
  const Json choices = Json::parse(R"({
      "ttl": ["500ms", "3s", "15s", "70s"], "renew": ["200ms", "2s", "10s"], "servers": ["one", "replica", "five"],
      "takes": ["1ms", "0s..5s", "p50 5ms, p99 50ms"], "jobs": ["5000rps", "1/min", "nightly"], "hosts": [2, 7],
      "writes": ["at_the_end", "throughout"], "fencing": [true], "watch": [true], "durable": [true],
      "pause": ["0s", "90s"], "hold_at_least": ["400ms"], "recover_within": ["1ms", "1min"]})");
  std::uint64_t draws = 0;
  std::size_t answered = 0;
  for (const Algorithm& lock : algorithms()) {
    for (const char* shape : {"jobs", "scheduled", "leader", "hot-key"}) {
      Json json = {{"lock", lock.name}, {"shape", shape}};
      for (const auto& item : choices.items()) {
        const std::size_t pick = replication_seed(7, ++draws) % (item.value().size() + 1);
        if (pick < item.value().size()) json[item.key()] = item.value()[pick];
      }
      INFO(json.dump());
      const ReadSystem read = read_system(json);
      if (!read.problems.empty()) continue;
      const JobSystem& system = read.system;
      const TrialOptions quick{.jobs = 2, .effort = 1};
      const Option present = options_for(system, false).front();
      const Advice advice =
          advise_on(system, ++answered % 16 == 0 ? search(system, quick) : try_options(system, {present}, quick));
      const AdvicePage page{system, advice, assumptions_of(json, system), "<script>"};
      CHECK(Json::parse(advice_json(page))["locks"][0]["doubled_a_month"]["high"].is_number());
      CHECK_THAT(advice_html(page),
                 !ContainsSubstring("nan\"") && !ContainsSubstring("e+0") && !ContainsSubstring("<script>"));
      const Findings& first = advice.findings.front();
      if (!first.example) continue;
      const ReadResult saved =
          read_scenario_json(to_json(story_of_job(system, first.option, *first.example, false)), "", "");
      INFO(format_problems("saved", saved.problems));
      CHECK(saved.scenario.has_value());
    }
  }
  CHECK(answered > 2 * algorithms().size());
}

}  // namespace lockstep::choose::testing
