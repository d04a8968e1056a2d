// Counterexamples that the search finds for every built-in lock and every example lock.
#pragma once

#include <fstream>
#include <set>

#include "algorithms/registry.hpp"
#include "lab/search/explore/explore.hpp"
#include "sim/services/list/services.hpp"
#include "tests/search/explain/scenarios.hpp"

namespace lockstep::testing {

/// The "algorithm" of each built-in lock and of each example, with its service.
struct LockUnderTest {
  std::string name;
  Json algorithm;
  std::string service;
  bool majority = false, stays_alive = false;
};

inline std::vector<LockUnderTest> all_locks() {
  std::vector<LockUnderTest> locks;
  for (const Algorithm& lock : algorithms()) {
    if (lock.is_latch || find_registered_algorithm(lock.name) != nullptr) continue;
    Json algorithm = {{"name", lock.name}};
    if (lock.uses("ttl")) algorithm["ttl"] = "10s";
    if (lock.uses("permits")) algorithm["permits"] = 1;
    if (lock.uses("fencing") && locks.size() % 2 == 0) algorithm["fencing"] = true;
    locks.push_back({std::string(lock.name), algorithm, std::string(lock.service), lock.majority, lock.stays_alive});
  }
  std::set<std::filesystem::path> files;
  for (const char* folder : {"examples/lua", "assignments/solutions"})
    for (const auto& entry : std::filesystem::directory_iterator(std::filesystem::path(LOCKSTEP_SOURCE_DIR) / folder))
      if (entry.path().extension() == ".lua") files.insert(entry.path());
  for (const std::filesystem::path& file : files) {
    const std::string text(std::istreambuf_iterator<char>(std::ifstream(file).rdbuf()), {});
    const auto has = [&text](const char* words) { return text.find(words) != std::string::npos; };
    const char* service = has("service = \"etcd\"") ? "etcd" : has("service = \"zookeeper\"") ? "zookeeper" : "redis";
    locks.push_back(
        {file.filename(), {{"lua", text}, {"ttl", "10s"}}, service, has("majority = true"), has("service = ")});
  }
  return locks;
}

/// Two clients update a register. The seed chooses between one server and a replicated service.
inline Scenario scenario_for(const LockUnderTest& lock, std::uint64_t seed) {
  const auto client = [](const char* starts, const char* work) {
    return Json{{"starts", starts},
                {"does", Json::array({{{"acquire", "job"}},
                                      {{"read", "data"}},
                                      {{"work", work}},
                                      {{"write", "data"}},
                                      {{"release", "job"}},
                                      {{"sleep", "1h"}}})}};
  };
  Json json = {{"duration", "100s"},
               {"seed", seed},
               {"network", {{"one_way_delay", "1ms"}}},
               {"algorithm", lock.algorithm},
               {"storage", {{"name", "data"}}},
               {"clients", {{"alice", client("4s", lock.stays_alive ? "14s" : "4s")}, {"bob", client("5s", "2s")}}},
               {"bounds", {{"stuck_lock", "40s"}, {"starvation", "60s"}}}};
  json["algorithm"].update({{"retry_count", "forever"}, {"retry_delay", "1s"}});
  const std::span<const Setup> setups = service_named(lock.service).setups;
  const Setup& setup = lock.majority ? setups.back() : setups[seed % std::min<std::size_t>(setups.size(), 2)];
  json.merge_patch(Json::parse(setup.scenario));
  json.merge_patch(Json::parse(setup.quick_failover));
  ReadResult read = read_scenario_json(json, "causes.json", "");
  if (!read.scenario) {  // this lock cannot use a replicated service
    INFO(format_problems(lock.name, read.problems));
    REQUIRE(seed % 2 == 1);
    return scenario_for(lock, seed + 1);
  }
  return *read.scenario;
}

/// The findings of a search over a seeded sample of the placements of these faults.
inline std::vector<explore::Finding> sample(const Scenario& scenario, const explore::Menu& menu, std::size_t faults,
                                            std::uint64_t seed, int runs) {
  explore::Options options{.menu = menu,
                           .max_faults = faults,
                           .horizon = scenario.duration,
                           .finishes = false,
                           .timing = {.has_races = false},
                           .compares = false};
  std::uint64_t draws = random::mix(seed);
  const std::uint64_t one_in = faults == 1 ? 8 : 40;
  options.allows = [&](const explore::Placement&, const Trace&) { return random::mix(++draws) % one_in == 0; };
  options.should_stop = [&runs] { return --runs < 0; };
  return explore::search(scenario, options).findings;
}

/// A brief fault at a seeded time and place, which the failure is unlikely to need.
inline FaultSpec bystander(const Scenario& scenario, std::uint64_t seed) {
  const auto draw = [&seed](std::uint64_t bound) { return (seed = random::mix(seed + 1)) % bound; };
  const std::string client = scenario.clients[draw(scenario.clients.size())].name,
                    node = scenario.nodes[draw(scenario.nodes.size())].name;
  FaultSpec fault{.name = "bystander", .at = Distribution::constant(1ms * draw(30'000))};
  const FaultKind kinds[] = {FaultKind::stop, FaultKind::partition, FaultKind::stall, FaultKind::step_clock};
  fault.kind = kinds[draw(std::size(kinds))];
  if (fault.kind == FaultKind::partition || fault.kind == FaultKind::stall)
    fault.groups = {{client}, {node}};
  else
    fault.processes = {draw(2) == 0 ? client : node};
  if (fault.kind == FaultKind::step_clock)
    fault.by = 10ms * draw(10) - 45ms;
  else
    fault.lasts = Distribution::constant(1ms * (1 + draw(500)));
  return fault;
}

/// Calls `visit(lock, scenario)` for single faults, for each of them with a bystander, and for pairs.
template <class Visit>
void for_each_counterexample(const std::vector<LockUnderTest>& locks, std::uint64_t round, std::size_t single_searches,
                             std::size_t pair_searches, Visit visit) {
  constexpr std::size_t kinds_of_fault = 12;  // the rest of the menu are orders of events and a service's own faults
  const explore::Menu menu = explore::default_menu();
  std::uint64_t number = round * 1001;
  for (const LockUnderTest& lock : locks) {
    const Scenario scenario = scenario_for(lock, ++number);
    for (std::size_t i = 0; i < single_searches + pair_searches; ++i) {
      std::uint64_t seed = random::mix(number * 16 + i);
      explore::Menu kinds{menu[seed % kinds_of_fault]};
      if (i >= single_searches) kinds.push_back(menu[seed / kinds_of_fault % kinds_of_fault]);
      for (explore::Finding& finding : sample(scenario, kinds, kinds.size(), seed, kinds.size() == 1 ? 100 : 400)) {
        if (finding.scenario.faults.size() != kinds.size()) continue;
        visit(lock.name, finding.scenario);
        if (kinds.size() > 1) continue;
        finding.scenario.faults.push_back(bystander(scenario, ++seed));
        visit(lock.name, finding.scenario);
      }
    }
  }
}

}  // namespace lockstep::testing
