// Small scenarios as a newcomer might write them: some with half a feature, some with faults that miss.
#pragma once

#include <fmt/format.h>

#include "lab/input/json_text.hpp"
#include "sim/kernel/random.hpp"

namespace lockstep {

/// One of each general kind, for a server. The last two do not apply to a client.
inline std::vector<Json> faults_aimed_at(const std::string& process) {
  const Json alone = Json::array({Json::array({process})}),
             link = Json::array({Json::array({process}), Json::array({"w-2"})});
  return {{{"pause", process}, {"for", "8s"}},
          {{"suspend", process}, {"for", "100s"}},
          {{"slow", process}, {"times", 10}},
          {{"crash", process}},
          {{"restart", process}},
          {{"power_loss", process}, {"for", "2s"}},
          {{"shutdown", process}},
          {{"partition", alone}},
          {{"slow_link", link}, {"times", 100}},
          {{"loss", 0.9}, {"between", link}},
          {{"stall", link}, {"for", "5s"}},
          {{"step_clock", process}, {"by", "20s"}},
          {{"slew_clock", process}, {"by", "1s"}},
          {{"drift", process}, {"ppm", 50000}},
          {{"slow_server", process}, {"times", 100}},
          {{"slow_command", process}, {"for", "3s"}}};
}

inline Json generated_scenario(std::uint64_t seed) {
  std::uint64_t state = seed;
  const auto below = [&state](std::size_t count) { return (state = random::mix(state + 0x9e3779b97f4a7c15U)) % count; };
  const auto one_of = [&below](const std::vector<std::string>& words) { return words[below(words.size())]; };
  Json file =
      Json::parse(one_of({R"({"algorithm": {"name": "set-token", "ttl": "5s"}})",
                          R"({"algorithm": {"name": "set-token", "ttl": "1s", "retry_count": 3}})",
                          R"({"algorithm": {"name": "set-token", "ttl": "5s", "fencing": true}})",
                          R"({"algorithm": {"name": "setnx"}, "nodes": {"count": 2}})",
                          R"({"algorithm": {"name": "redlock", "ttl": "5s"}, "nodes": {"count": 3}})",
                          R"({"algorithm": {"name": "etcd-mutex", "ttl": "5s"}, "nodes": {"service": "etcd"}})",
                          R"({"algorithm": {"name": "curator-mutex", "ttl": "1s"}, "nodes": {"service": "zookeeper"}})",
                          R"({"algorithm": {"name": "sql-advisory"}, "nodes": {"service": "sql"}})"}));
  file["seed"] = seed;
  file["duration"] = one_of({"12s", "30s", "80s"});
  file["storage"] = {{"name", "db"}, {"checks_fencing_token", below(4) == 0}};
  Json steps = Json::parse(R"([{"sleep": {"exponential": "1s"}}, {"acquire": "job"}, {"read": "db"},
                               {"work": {"uniform": ["100ms", "3s"]}}, {"write": "db"}, {"release": "job"}])");
  if (below(3) == 0) steps = Json::array({{{"loop", steps}}});
  file["populations"]["w"] = {{"count", 2 + below(2)}, {"does", steps}};
  file["faults"] = Json::array();
  for (std::size_t count = below(3); count > 0; --count) {
    const std::string process = one_of({"n1", "n1", "w-1", "w-1", "db"});
    const std::vector<Json> kinds = faults_aimed_at(process);
    Json fault = kinds[below(kinds.size() - (process == "w-1" ? 2 : 0))];
    fault["at"] = one_of({"500ms", "2s", "3s", "11s"});
    if (below(8) == 0) fault["probability"] = 0.5;
    file["faults"].push_back(std::move(fault));
  }
  return file;
}

}  // namespace lockstep
