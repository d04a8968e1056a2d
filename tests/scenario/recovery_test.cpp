// How replicas, Sentinel and Cluster recover from generated faults, beside what real servers did.
// tests/validation/recovery/record.py recorded those outcomes.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <catch2/catch_test_macros.hpp>
#include <cmath>
#include <cstdlib>
#include <fstream>
#include <map>
#include <set>

#include "lab/input/units.hpp"
#include "lab/scenario/run.hpp"
#include "tests/scenario/scenario_text.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::testing {
namespace {

// As in schedules.py and record.py.
constexpr Duration recovery_shift_max = 10s, recovery_outage_min = 3s;
/// The timers that end an outage run once a second or less often, and a client needs a few attempts to find its master.
constexpr double recovery_tolerance_s = 2.5;

struct Recovery {
  int failovers = 0;
  std::set<std::string> masters{};
  bool held = false;
  std::string key = "unknown";
  std::optional<double> served_again{};  ///< in seconds; 0: there was no outage

  bool resembles(const Recovery& other) const {
    return std::tie(failovers, masters, held, key) == std::tie(other.failovers, other.masters, other.held, other.key) &&
           std::fabs(served_again.value_or(-100) - other.served_again.value_or(-100)) <= recovery_tolerance_s;
  }
  std::string text() const {
    return fmt::format("{} failovers, master {}, {}, key {}, served again {}", failovers, fmt::join(masters, "+"),
                       held ? "held" : "not held", key, served_again ? fmt::format("{:.0f}", *served_again) : "never");
  }
};

Recovery recorded_recovery(const Json& outcome) {
  const Json& served = outcome.at("served_again");
  return {outcome.at("failovers"), outcome.at("masters"), outcome.at("held"), outcome.at("key"),
          served.is_null() ? std::nullopt : std::optional(served.get<double>())};
}

Recovery recovery_in(const Trace& trace, const Json& nodes, Duration shift) {
  const auto is_of_m = [&nodes](const std::string& name) {
    return name == "m" || nodes["override"].value(name, Json::object()).value("replica_of", "m") == "m";
  };
  Recovery found{.masters = {"m"}, .served_again = 0};
  TrueTime last_grant;
  for (const Fact& fact : trace.facts()) {
    if (!fact.process) continue;
    const std::string name(trace.name_of(fact.process));
    if (fact.kind == FactKind::role_changed) {
      found.failovers += static_cast<int>(fact.value);
      if (fact.value == 0) found.masters.erase(name);
      if (fact.value == 1 && name != "m2" && name != "m3" && is_of_m(name)) found.masters.insert(name);
    } else if (fact.kind == FactKind::granted && name == "prober") {
      if (fact.at - last_grant > recovery_outage_min) found.served_again = (fact.at.since_zero() - shift) / 1.0s;
      last_grant = fact.at;
    } else if (fact.kind == FactKind::granted && name == "holder") {
      found.held = true;
    } else if (fact.kind == FactKind::command_executed && fact.extra == 0 && found.key == "unknown" &&
               trace.name_of(fact.peer) == "checker" && fact.resource) {
      found.key = fact.outcome == Outcome::yes ? "gone" : "exists";
    }
  }
  if (trace.end() - last_grant > recovery_outage_min) found.served_again.reset();
  return found;
}

std::vector<Recovery> simulated_recoveries(const Json& schedule, int seeds) {
  std::vector<Recovery> all;
  for (int seed = 0; seed < seeds; ++seed) {
    const Duration shift = recovery_shift_max * seed / seeds;
    const auto delay = [shift](Json& time) {
      time = format_duration(parse_duration(time.get<std::string>()).value.value_or(0s) + shift);
    };
    Json file = schedule;
    file["seed"] = seed + 1;
    // Linux adds the round trip to its 200 ms, and its timer wheel fires a long timer up to an eighth late.
    file["network"]["retransmission_timeout"] = fmt::format("{}ms", 200 + 4 * (seed % 7));
    delay(file["clients"]["holder"]["starts"]);
    for (Json& fault : file["faults"]) delay(fault["at"]);
    const ReadResult read = read_scenario_json(file, "schedule.json", "");
    REQUIRE(said(read) == "fine");
    all.push_back(recovery_in(run(read.scenario.value_or(Scenario())).trace, schedule["nodes"], shift));
  }
  return all;
}

/// Empty if they agree.
std::string disagreement(const std::vector<Recovery>& real, const std::vector<Recovery>& simulated) {
  const auto count = [](const Recovery& one, const std::vector<Recovery>& among) {
    return std::count_if(among.begin(), among.end(), [&one](const Recovery& other) { return one.resembles(other); });
  };
  for (const Recovery& one : real)
    if (count(one, simulated) == 0) return "no seed has the real outcome: " + one.text();
  // With a smaller share, three real runs would too often miss it by chance.
  std::string missed;
  for (const Recovery& one : simulated) {
    if (4 * count(one, simulated) < 3 * std::ssize(simulated)) continue;
    if (count(one, real) > 0) return "";
    missed = "no real run has the usual outcome: " + one.text();
  }
  return missed;
}

TEST_CASE("replicas, Sentinel and Cluster recover from generated faults as real servers did") {
  const char* const other = std::getenv("LOCKSTEP_RECOVERIES");
  std::ifstream file(other != nullptr ? other : LOCKSTEP_SOURCE_DIR "/tests/validation/recovery/outcomes.jsonl");
  std::vector<Json> records;
  for (std::string line; std::getline(file, line);) records.push_back(Json::parse(line));
  for (const Json& record : quick::sample(records, 4)) {
    std::vector<Recovery> real;
    for (const Json& outcome : record.at("outcomes")) real.push_back(recorded_recovery(outcome));
    std::vector<Recovery> simulated = simulated_recoveries(record.at("scenario"), 20);
    // A real run may have been a rare one.
    const bool differs = record.contains("differs");
    if (!differs && !disagreement(real, simulated).empty())
      simulated = simulated_recoveries(record.at("scenario"), 400);
    std::map<std::string, std::pair<int, int>> counts;
    for (const Recovery& one : real) ++counts[one.text()].first;
    for (const Recovery& one : simulated) ++counts[one.text()].second;
    std::string table;
    for (const auto& [text, count] : counts)
      table += fmt::format("\n{} real, {:2} simulated: {}", count.first, count.second, text);
    INFO(record["scenario"]["title"] << ' ' << record["scenario"]["faults"] << table);
    INFO(disagreement(real, simulated));
    CHECK(disagreement(real, simulated).empty() != differs);
  }
}

}  // namespace
}  // namespace lockstep::testing
