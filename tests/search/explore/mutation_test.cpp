// The search must blame every harmful mutant of a correct lock, and no original.
//
// Harm is judged apart from the search, the suite and the obligations: by the checks, in random programs and schedules
// that the original runs too. A mutant is harmful if some check fails for it alone far more often than for the original
// alone. Run with -s to see each mutant.
#include <fmt/format.h>

#include <algorithm>
#include <random>

#include "lab/input/units.hpp"
#include "sim/kernel/defect.hpp"
#include "tests/search/explore/mutants.hpp"
#include "tests/search/explore/support.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::explore {
namespace {

constexpr std::uint64_t events_max = 50'000;  // a mutant that exceeds it loops busily

struct Original {
  std::string path;
  std::string settings = "{}";  ///< of its scenarios
  bool renews = false;
};

/// Harmful mutants that pass. check_mutants() fails when one of them no longer does.
const std::set<std::pair<std::string, std::string>> known_misses = {};

class HarmOracle {
 public:
  explicit HarmOracle(const Original& original) : original_(original), script_(text_of_lock(original.path)) {
    constexpr std::size_t schedules = 600;
    while (scenarios_.size() < schedules) scenarios_.push_back(contract::parse(draw_scenario()));
    for (const Scenario& scenario : scenarios_) usual_.push_back(violated_checks(run(scenario)));
  }

  /// The checks that it harms; none also if it does not run.
  CheckSet harm_of(const LockOptions& mutant) const {
    std::array<int, check_slots> alone{}, spared{};
    CheckSet harm;
    for (std::size_t i = 0; i < scenarios_.size(); ++i) {
      if (harm.any() && *std::max_element(alone.begin(), alone.end()) >= 15) break;  // beyond doubt
      Scenario scenario = scenarios_[i];
      scenario.algorithm.own = mutant.own;
      CheckSet violated;
      try {
        violated = violated_checks(run(scenario, {.events_max = events_max}));
      } catch (const RunError&) {
        return {};
      }
      for (const std::size_t check : check_numbers()) {
        alone.at(check) += violated[check] && !usual_[i][check] ? 1 : 0;
        spared.at(check) += !violated[check] && usual_[i][check] ? 1 : 0;
        harm[check] = alone.at(check) >= 5 + 5 * spared.at(check);
      }
    }
    return harm;
  }

 private:
  std::uint64_t below(std::uint64_t bound) { return draws_() % bound; }
  template <class Value>
  Value among(const std::vector<Value>& values) {
    return values[below(values.size())];
  }
  std::string milliseconds(const std::vector<std::uint64_t>& longest) {
    return fmt::format("{}ms", 1 + below(among(longest)));
  }

  Json draw_program() {
    Json round = Json::array({{{"acquire", "it"}, {"if_refused", "next_round"}},
                              {{"read", "db"}},
                              {{"work", milliseconds({50, 4000, original_.renews ? 25'000u : 4000u})}},
                              {{"write", "db"}},
                              {{"release", "it"}},
                              {{"sleep", milliseconds({50, 15'000})}}});
    if (below(4) == 0) round[0]["within"] = milliseconds({3000});
    return Json::array({{{"loop", round}, {"times", 1 + below(2)}}, {{"sleep", "1h"}}});
  }

  Json draw_scenario() {
    const std::vector<std::string> clients = {"a", "b", "c"};
    Json scenario = {{"seed", 1 + below(1'000'000)},
                     {"duration", "200s"},
                     {"network", {{"one_way_delay", {{"uniform", {"1ms", "3ms"}}}}}},
                     {"bounds", {{"starvation", "forever"}}},
                     {"algorithm", {{"lua", script_}, {"retry_delay", {{"uniform", {"500ms", "1500ms"}}}}}},
                     {"storage", {{"name", "db"}}}};
    scenario.update(Json::parse(original_.settings), true);
    for (const std::string& name : clients)
      scenario["clients"][name] = {
          {"starts", milliseconds({4, 3000, 20'000})}, {"on_refused_renewal", "leave"}, {"does", draw_program()}};
    std::vector<std::string> servers;
    for (int i = 1; i <= scenario.value("nodes", Json::object()).value("count", 1); ++i)
      servers.push_back(fmt::format("n{}", i));
    const std::string client = among(clients), server = among(servers);
    const Json alone = Json::array({client});
    Json fault = among<Json>({{{"pause", client}},
                              {{"pause", client}},
                              {{"pause", server}},
                              {{"crash", server}},
                              {{"crash", client}},
                              {{"partition", Json::array({alone, servers})}},
                              {{"partition", Json::array({servers, alone})}, {"one_way", true}}});
    fault["when"] = {{"client", client},
                     {"fact", among<std::string>({"message_sent", "message_delivered"})},
                     {"nth", 1 + below(8 * servers.size())}};
    if (fault.value("crash", "") != client) fault["for"] = milliseconds({2000, 20'000, 40'000});
    if (below(10) > 0) scenario["faults"] = Json::array({fault});
    return scenario;
  }

  const Original& original_;
  std::string script_;
  // NOLINTNEXTLINE(bugprone-random-generator-seed,cert-msc32-c,cert-msc51-cpp): the same on each run
  std::mt19937_64 draws_{1};
  std::vector<Scenario> scenarios_;
  std::vector<CheckSet> usual_;
};

bool is_blamed(const Scenario& scenario) {
  Options options = with_menu("pause,crash,partition");
  options.finishes = false;
  options.events_max = events_max;
  return search_suite(scenario, options, 15'000).own_failures() > 0;
}

/// Returns how many mutants are harmful.
std::size_t check_mutants(const Original& original) {
  CAPTURE(original.path);
  const std::string script = text_of_lock(original.path);
  CHECK_FALSE(is_blamed(scenario_of_script(script).value()));
  const HarmOracle oracle(original);
  std::size_t harmful = 0;
  for (const Mutant& mutant : quick::sample(mutants_of(script), 4)) {
    const std::optional<Scenario> scenario = scenario_of_script(mutant.script);
    const CheckSet harm = scenario ? oracle.harm_of(scenario->algorithm) : CheckSet();
    if (harm.none()) continue;
    ++harmful;
    CAPTURE(mutant.change, check_names(harm));
    CHECK(is_blamed(scenario.value()) != known_misses.contains({original.path, mutant.change}));
  }
  fmt::print("{}: {} harmful mutants\n", original.path, harmful);
  return harmful;
}

constexpr const char* renewed_on_three = R"({"nodes": {"count": 3}, "algorithm": {"extension": {"every": "3s"}}})";
constexpr const char* with_etcd = R"({"nodes": {"service": "etcd", "count": 1}})";
constexpr const char* with_zookeeper = R"({"nodes": {"service": "zookeeper", "count": 1}})";

TEST_CASE("harmful mutants of a watchdog on Redis are caught", "[explore][mutation][long]") {
  CHECK(check_mutants({"tests/search/explore/locks/correct-watchdog.lua", "{}", true}) >= quick::or_full(5U, 20U));
}

TEST_CASE("harmful mutants of a lock on etcd are caught", "[explore][mutation][exhaustive]") {
  CHECK(check_mutants({"examples/lua/etcd-mutex.lua", with_etcd, true}) >= 10);
}

TEST_CASE("harmful mutants of a lock on ZooKeeper are caught", "[explore][mutation][exhaustive]") {
  CHECK(check_mutants({"examples/lua/zookeeper-queue.lua", with_zookeeper, true}) >= 10);
}

TEST_CASE("harmful mutants of further locks are caught", "[explore][mutation][exhaustive]") {
  const std::vector<Original> originals = {
      {"tests/search/explore/locks/correct-renewed-majority.lua", renewed_on_three, true},
      {"tests/search/explore/locks/correct-fenced.lua"},
      {"tests/search/explore/locks/correct-reentrant.lua"},
      {"examples/lua/semaphore.lua"},
      {"examples/lua/read-write.lua"},
      {"tests/search/explore/locks/correct-zk-queue.lua", with_zookeeper, true}};
  for (const Original& original : originals) CHECK(check_mutants(original) >= 5);
}

}  // namespace
}  // namespace lockstep::explore
