// When lost data stops excusing a lock.
#include <fmt/format.h>

#include <catch2/generators/catch_generators.hpp>

#include "lab/analysis/contract/excuse.hpp"
#include "tests/analysis/counterexamples.hpp"
#include "tests/search/explore/support.hpp"

namespace lockstep::explore {
namespace {

/// Four clients compete at the start, and twice more after the lock has been unused for minutes.
Json three_rounds(bool has_new_clients = true) {
  Json json = Json::parse(R"({"duration": "600s", "network": {"one_way_delay": "1ms"},
    "algorithm": {"ttl": "10s", "retry_count": "forever", "retry_delay": "1s"}})");
  for (int round = 0; round < 3; ++round)
    for (int i = 0; i < 4; ++i) {
      Json& client = json["clients"][fmt::format("c{}", has_new_clients ? 4 * round + i : i)];
      client.emplace("starts", fmt::format("{}ms", 240'000 * round + 300 * i));
      for (const Json& step : Json::array(
               {{{"acquire", "job"}}, {{"work", round == 0 ? "4s" : "7s"}}, {{"release", "job"}}, {{"sleep", "240s"}}}))
        client["does"].push_back(step);
    }
  return json;
}

/// By the two obligations that lost data excuses.
analysis::Judgement safety_of(const Json& json) {
  const Scenario scenario = contract::parse(json);
  analysis::ObligationSet waived = analysis::ObligationSet().set();
  for (const analysis::Obligation one : {analysis::Obligation::exclusion, analysis::Obligation::fencing})
    waived.reset(static_cast<std::size_t>(one));
  return judgement_of(analysis::contract_of(scenario), scenario, run(scenario), waived);
}

bool is_excused_by_loss(const analysis::Judgement& judgement) {
  return !judgement.breach && judgement.excuses[static_cast<std::size_t>(analysis::Excuse::lost_data)];
}

TEST_CASE("lost data does not hide a later mistake of a semaphore, or of a lock on a cluster", "[excuses]") {
  const auto [file, service, count] =
      GENERATE(table<std::string, std::string, int>({{"semaphore", "redis", 1},
                                                     {"read-write", "redis", 1},
                                                     {"etcd-mutex", "etcd", 3},
                                                     {"zookeeper-queue", "zookeeper", 3}}));
  const std::string victims = GENERATE("n1", "nodes");
  CAPTURE(file, victims);
  Json json = three_rounds(count == 1);  // the keys of the locks on clusters are known
  json["nodes"] = {{"service", service}, {"count", count}};
  json["faults"] = {{{"at", "2s"}, {"restart", victims}, {"data", "lost"}}};
  const std::string script = text_of_lock("examples/lua/" + file + ".lua");
  json["algorithm"]["lua"] = script;
  CHECK_FALSE(safety_of(json).breach);
  json["algorithm"]["lua"] = script + R"(
    local try, give = acquire, release
    function acquire(...) return now() > 200000 and { valid_until = now() + ttl } or try(...) end
    function release(lease) return now() > 200000 or give(lease) end)";
  CHECK(safety_of(json).breach);
}

TEST_CASE("lost data excuses a wrong count of permits for as long as its key lives", "[excuses]") {
  Json json = contract::patched(three_rounds(), R"({"faults": [{"at": "2s", "restart": "n1", "data": "lost"}]})");
  const std::string expiry = GENERATE("", "redis.call('EXPIRE', lease.name, 3600)");
  json["algorithm"]["lua"] = R"lua(terms = { permits = 2 }
    function acquire(name)
      return redis.call("EVAL", "return tonumber(redis.call('GET', KEYS[1]) or 0) < 2 and redis.call('INCR', KEYS[1])",
                        1, name) and { valid_until = now() + ttl }
    end
    function release(lease) redis.call("DECR", lease.name) )lua" +
                             expiry + " return true end";
  REQUIRE(run(contract::parse(json)).violations.back().at > TrueTime(400s));
  CHECK(is_excused_by_loss(safety_of(json)));
}

TEST_CASE("lost data excuses a client that remembers a version from before it", "[excuses]") {
  const Json json = Json::parse(R"({"duration": "300s", "nodes": {"service": "sql"},
    "algorithm": {"name": "sql-version", "ttl": "10s", "retry_count": 0},
    "faults": [{"at": "5s", "restart": "nodes", "data": "lost"}],
    "clients": {"alice": {"does": [{"acquire": "job"}, {"work": "2s"}, {"release": "job"}]},
                "bob": {"starts": "1s", "does": [{"acquire": "job", "if_refused": "continue"}, {"sleep": "200s"},
                                                 {"acquire": "job"}, {"work": "1s"}, {"release": "job"}]},
                "carol": {"starts": "200s", "does": [{"acquire": "job"}, {"work": "5s"}, {"release": "job"}]}}})");
  CHECK(is_excused_by_loss(safety_of(json)));
}

TEST_CASE("lost data excuses a lock on Raft members that have applied different entries", "[excuses]") {
  const Json json = contract::patched(three_rounds(), R"({"nodes": {"service": "etcd", "count": 3},
    "algorithm": {"name": "etcd-mutex"},
    "faults": [{"at": "6s", "partition": [["n1"]], "for": "20s"}, {"at": "12s", "restart": ["n2", "n3"], "data": "lost"}]})");
  CHECK(is_excused_by_loss(safety_of(json)));
}

TEST_CASE("lost data excuses a token that recurs when a member with old data is elected", "[excuses]") {
  Json json = Json::parse(R"({"duration": "400s", "nodes": {"service": "zookeeper", "count": 3},
    "faults": [{"at": "1s", "restart": "nodes"}, {"at": "20s", "restart": "nodes"},
               {"at": "40s", "crash": "n3", "for": "165s"}, {"at": "50s", "restart": ["n1", "n2"], "data": "lost"},
               {"at": "199s", "crash": "n2", "for": "30s"}],
    "clients": {"alice": {"starts": "100s", "does": [{"acquire": "job"}, {"release": "job"}]},
                "bob": {"starts": "300s", "does": [{"acquire": "job"}, {"release": "job"}]}}})");
  json["algorithm"] = {{"ttl", "10s"}, {"lua", text_of_lock("examples/lua/zookeeper-queue.lua") + R"(
    local try = acquire
    function acquire(name)
      local lease = try(name)
      if lease then lease.fencing_token = 1 + tonumber(sequence(lease.path)) end
      return lease
    end)"}};
  CHECK(is_excused_by_loss(safety_of(json)));
}

/// Servers restart empty while others are down or partitioned, some of them until after the second round.
Json faults_with_loss(const Scenario& scenario, std::uint64_t draws) {
  const auto below = [&draws](std::size_t end) { return random::mix(++draws) % end; };
  Json faults = Json::array();
  for (std::size_t left = 2 + below(4); left > 0; --left) {
    const std::string& node = scenario.nodes[below(scenario.nodes.size())].name;
    const std::string length = fmt::format("{}ms", 1 + below(below(4) == 0 ? 400'000 : 15'000));
    const std::vector<Json> kinds = {{{"restart", node}, {"data", "lost"}},
                                     {{"crash", node}, {"data", "lost"}, {"for", length}},
                                     {{"crash", node}, {"data", "kept"}, {"for", length}},
                                     {{"partition", Json::array({Json::array({node})})}, {"for", length}}};
    faults.push_back(kinds[below(left == 1 ? 2 : kinds.size())]);
    faults.back()["at"] = fmt::format("{}ms", 100 + below(20'000));
  }
  return faults;
}

void check_shipped_locks_after_loss(std::uint64_t seeds) {
  std::uint64_t excused = 0, draws = 0;
  for (const testing::LockUnderTest& lock : testing::all_locks())
    for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
      const Scenario base = testing::scenario_for(lock, seed);
      Json json = to_json(base);
      json["duration"] = three_rounds()["duration"];
      json["clients"] = three_rounds(seed % 4 < 2)["clients"];
      json["faults"] = faults_with_loss(base, random::mix(++draws));
      const analysis::Judgement judgement = safety_of(json);
      excused += is_excused_by_loss(judgement) ? 1U : 0U;
      if (!judgement.breach) continue;
      // Some locks are known to delete another client's key with a late release, which needs no lost data.
      const Scenario scenario = contract::parse(json);
      const analysis::Breach first = first_breach(analysis::contract_of(scenario), scenario, run(scenario)).value();
      CAPTURE(lock.name, judgement.breach->what, json.dump());
      CHECK(first.obligation == analysis::Obligation::ownership);
    }
  CHECK(excused > draws / 20);
}

TEST_CASE("no shipped lock is blamed for lost data in a sample of schedules", "[excuses]") {
  check_shipped_locks_after_loss(2);
}

TEST_CASE("no shipped lock is blamed for lost data", "[excuses][exhaustive]") { check_shipped_locks_after_loss(400); }

}  // namespace
}  // namespace lockstep::explore
