// Seeded scenarios with any lock, three clients or two workers, and two to four faults.
#pragma once

#include <fmt/format.h>

#include "tests/analysis/counterexamples.hpp"

namespace lockstep::testing {

class FaultyScenarios {
 public:
  /// Nothing: this lock cannot be used in the way that was drawn.
  std::optional<Scenario> next() {
    const LockUnderTest& lock = locks_[below(locks_.size())];
    const Scenario base = scenario_for(lock, below(10'000));
    Json json = to_json(base);
    json["duration"] = "70s";
    json["bounds"] = {{"stuck_lock", "25s"}, {"starvation", "50s"}};
    std::vector<std::string> clients = {"alice", "bob", "carol"}, servers;
    servers.reserve(base.nodes.size());
    for (const NodeSpec& node : base.nodes) servers.push_back(node.name);
    json.erase("clients");
    if (below(5) == 0) {
      clients = {"worker-1", "worker-2"};
      json["jobs"] = {{"every", "12s"}, {"takes", ms(3000, 8000)}, {"workers", 2}, {"lock", "all"}};
      json["algorithm"]["retry_count"] = 0;
    } else {
      const std::size_t rounds = 1 + below(4) / 3;
      for (const std::string& name : clients) {
        Json& client = json["clients"][name] = {{"starts", ms(2000, 5000)}};
        for (std::size_t round = 0; round < rounds; ++round)
          for (const Json& step : Json::array({{{"acquire", "job"}},
                                               {{"read", "data"}},
                                               {{"work", ms(4000, 8000)}},
                                               {{"write", "data"}},
                                               {{"release", "job"}}}))
            client["does"].push_back(step);
      }
    }
    json["faults"] = Json::array();
    for (std::size_t count = 2 + below(3); count > 0; --count) json["faults"].push_back(fault(clients, servers));
    return read_scenario_json(json, "generated.json", "").scenario;
  }

 private:
  std::size_t below(std::size_t end) { return random::mix(++draws_) % end; }
  std::string ms(std::size_t low, std::size_t high) { return fmt::format("{}ms", low + below(high - low)); }

  Json fault(const std::vector<std::string>& clients, const std::vector<std::string>& servers) {
    const std::string &client = clients[below(clients.size())], &server = servers[below(servers.size())];
    const std::string& anyone = below(2) == 0 ? client : server;
    const Json random_length = {{"exponential", "4s"}};
    const std::vector<Json> kinds = {{{"pause", client}},
                                     {{"pause", anyone}},
                                     {{"suspend", client}},
                                     {{"slow", client}, {"times", 2 + below(3)}},
                                     {{"crash", anyone}},
                                     {{"crash", server}, {"for", ms(100, 2000)}},
                                     {{"partition", Json::array({Json::array({client}), servers})}},
                                     {{"partition", Json::array({Json::array({server})})}},
                                     {{"stall", Json::array({Json::array({client}), Json::array({"data"})})}},
                                     {{"step_clock", anyone}, {"by", (below(2) == 0 ? "-" : "") + ms(1, 20'000)}},
                                     {{"pause", clients}, {"rate", "4/min"}, {"for", random_length}},
                                     {{"crash", servers}, {"every", {{"exponential", "20s"}}}, {"for", random_length}}};
    Json one = kinds[below(kinds.size())];
    if (!one.contains("rate") && !one.contains("every")) one["at"] = ms(1500, 20'000);
    if (!one.contains("for") && !one.contains("by")) one["for"] = ms(1000, 28'000);
    return one;
  }

  std::vector<LockUnderTest> locks_ = all_locks();
  std::uint64_t draws_ = 77;
};

}  // namespace lockstep::testing
