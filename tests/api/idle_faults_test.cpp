// Faults that change nothing, and runs that end too soon to show a stuck lock.
#include <catch2/catch_test_macros.hpp>
#include <lockstep/lockstep.hpp>

#include "lab/analysis/failure.hpp"
#include "lab/analysis/fault_effects.hpp"
#include "lab/analysis/outage.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "lab/sweep/engine/crew.hpp"
#include "tests/api/generated_scenario.hpp"
#include "tests/support/quick.hpp"

namespace lockstep {
namespace {

const char* const two_turns = R"({
  "algorithm": {"name": "set-token", "ttl": "10s"}, "nodes": {"count": 2, "maxmemory": {"bytes": 1000000, "policy": "allkeys-lru"}},
  "populations": {"w": {"count": 3, "does": [{"acquire": "job"}, {"work": "2s"}, {"release": "job"}]}}})";

TEST_CASE("each kind of fault is a caveat if it is aimed at an idle process, and none at a busy one") {
  std::set<FaultKind> kinds;
  const auto is_flagged = [&kinds](Json fault, const char* patch = "{}") {
    Json file = Json::parse(two_turns);
    file.merge_patch(Json::parse(patch));
    fault.update({{"at", "1s"}, {"name", "it"}});
    file["faults"] = Json::array({fault});
    const Simulation simulation = Simulation::parse(file.dump());
    kinds.insert(simulation.scenario().faults.at(0).kind);
    const bool in_run = simulation.run().caveats.contains("idle_fault:it");
    CHECK(simulation.sweep({.runs = 3, .jobs = 1}).caveats.contains("idle_fault:it") == in_run);
    return in_run;
  };
  for (const std::string node : {"n1", "n2"}) {
    std::vector<Json> faults = faults_aimed_at(node);
    faults.push_back({{"cache_fill", node}, {"keys", "5000/s"}, {"for", "2s"}});
    faults.push_back({{"slow_script", node}, {"for", "3s"}});
    faults.push_back({{"delete_key", "job"}, {"on", node}});
    faults.push_back({{"flush", node}});
    for (const Json& fault : faults) {
      INFO(fault.dump());
      CHECK(is_flagged(fault) == (node == "n2"));
    }
  }
  // A slot moves by messages between its nodes, so neither of them stays idle.
  const Json move = {{"move_slot", "job"}, {"to", "n2"}};
  CHECK_FALSE(is_flagged(move, R"({"cluster": {}, "algorithm": {"place": "cluster"}})"));
  CHECK_FALSE(is_flagged({{"cancel", "w-1"}}));
  CHECK(is_flagged({{"cancel", "late"}},
                   R"({"clients": {"late": {"starts": "9s", "does": [{"acquire": "job"}, {"release": "job"}]}}})"));
  for (const FaultWord& word : fault_words()) CHECK(kinds.contains(word.kind));
}

/// What a user would compare: each acquire's times, and the violations.
std::vector<std::int64_t> client_view(const Run& run) {
  std::vector<std::int64_t> view;
  for (const Acquisition& one : run.history.acquisitions())
    view.insert(view.end(), {one.client.value, one.started.at.ns(), one.granted.at.ns(), one.refused.at.ns(),
                             one.released.at.ns()});
  for (const std::size_t index : run.history.store_facts())
    view.insert(view.end(), {run.trace.facts()[index].at.ns(), run.trace.facts()[index].value});
  for (const Violation& one : run.violations) view.push_back(one.at.ns());
  return view;
}

TEST_CASE("deleting an idle fault changes nothing for the clients, and the advised duration shows the stuck lock") {
  std::size_t idle = 0, too_short = 0;
  for (std::uint64_t seed = 1; seed <= quick::or_full<std::uint64_t>(200, 5000); ++seed) {
    const Json file = generated_scenario(seed);
    INFO(file.dump());
    const Scenario scenario = Simulation::parse(file.dump()).scenario();
    const Run whole = run(scenario);
    const std::vector<analysis::FaultEffect> effects = analysis::fault_effects(scenario, whole, 1'000'000);
    for (std::size_t i = 0; i < effects.size(); ++i) {
      if (effects[i] != analysis::FaultEffect::none) continue;
      ++idle;
      Scenario without = scenario;
      without.faults.erase(without.faults.begin() + static_cast<std::ptrdiff_t>(i));
      CHECK(client_view(run(without)) == client_view(whole));
    }
    const auto outage = analysis::final_outage(scenario, whole, 1'000'000);
    Scenario longer = scenario;
    longer.duration = outage && outage->duration_needed > 0s ? outage->duration_needed : 4min;
    too_short += outage && outage->duration_needed > 0s ? 1U : 0U;
    bool is_stuck_at_end = false;
    for (const Violation& one : run(longer).violations)
      is_stuck_at_end |=
          one.check == Check::stuck_lock && one.at + 1s < whole.trace.end() && one.at + one.lasted >= whole.trace.end();
    const std::span<const Holding> holds = whole.history.beliefs();
    const bool has_holder = !holds.empty() && holds.back().end == whole.trace.end();
    if (has_holder) continue;
    if (is_stuck_at_end) CHECK(outage.has_value());
    // Otherwise it names clients that were shut out: all for half of the run, or some for its last quarter.
    if (is_stuck_at_end || !outage) continue;
    CHECK((outage->duration_needed == 0s && !outage->clients.empty()));
    const auto is_half_apart = [&whole](const Holding& one, const Holding& next) {
      return next.begin - one.begin > whole.trace.end().since_zero() / 2;
    };
    if (!holds.empty() && (holds.front().begin.ns() > whole.trace.end().ns() / 2 ||
                           std::adjacent_find(holds.begin(), holds.end(), is_half_apart) != holds.end()))
      continue;
    for (const Holding& hold : holds)
      if (hold.begin.ns() > whole.trace.end().ns() / 4 * 3)
        CHECK_FALSE(outage->clients.contains(std::string(whole.trace.name_of(hold.client))));
  }
  CHECK(idle >= 20);
  CHECK(too_short >= 5);
}

TEST_CASE("faults past the limit are untested, and not taken to have an effect") {
  Json file = Json::parse(two_turns);
  file["faults"] = std::vector<Json>(5, {{"at", "1s"}, {"restart", "n2"}});
  const Scenario scenario = Simulation::parse(file.dump()).scenario();
  using enum analysis::FaultEffect;
  CHECK(analysis::fault_effects(scenario, run(scenario), 1) == std::vector{none, none, none, none, untested});
}

TEST_CASE("a fault that shows its effect early leaves the limit to the others") {
  Json file = Json::parse(R"({"duration": "60s", "algorithm": "set-token", "nodes": {"count": 2},
    "populations": {"w": {"count": 1, "lock": "job", "think": "10ms", "hold": "10ms"}}})");
  for (int i = 1; i <= 20; ++i)
    file["faults"].push_back({{"at", std::to_string(100 * i) + "ms"}, {"pause", "w-1"}, {"for", "50ms"}});
  file["faults"].push_back({{"at", "1s"}, {"restart", "n2"}});
  const Scenario scenario = Simulation::parse(file.dump()).scenario();
  std::vector expected(20, analysis::FaultEffect::changed);
  expected.push_back(analysis::FaultEffect::none);
  CHECK(analysis::fault_effects(scenario, run(scenario), 1) == expected);
}

TEST_CASE("a sweep has the same evidence for any split, also through a journal") {
  for (std::uint64_t seed = 1; seed <= quick::or_full<std::uint64_t>(12, 200); ++seed) {
    const SweepPlan plan{.file = "split.json", .scenario = generated_scenario(seed)};
    INFO(plan.scenario.dump());
    const SweepPoint point = points_of(plan).points.at(0);
    constexpr std::uint64_t runs = 33;
    Tally backwards;
    for (std::uint64_t i = runs; i-- > 0;)
      backwards.merge(tally_from(json_of(do_runs(plan, point, {i, 1}).tally)).value());
    CHECK(backwards.evidence.fault_runs == runs);
    CHECK(backwards.evidence == do_runs(plan, point, {0, runs}).tally.evidence);
  }
}

}  // namespace
}  // namespace lockstep
