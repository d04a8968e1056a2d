// Searching and shrinking scenarios whose clients are tasks.
#include <map>
#include <set>

#include "lab/search/shrink/shrink.hpp"
#include "tests/search/explore/support.hpp"

namespace lockstep::explore::tasks_test {
namespace {

Scenario three_tasks(std::string_view patch = "{}") {
  return contract::parse(contract::patched(Json::parse(R"({
    "duration": "30s", "algorithm": {"name": "set-token", "ttl": "8s"}, "storage": {"name": "disk"}, "bounds": {"stuck_lock": "5s"},
    "clients": {
      "alice": {"process": "web", "does": [{"acquire": "a"}, {"read": "disk"}, {"work": "1s"}, {"write": "disk"}, {"release": "a"}]},
      "bob": {"process": "web", "starts": "500ms", "does": [{"acquire": "a"}, {"work": "1s"}, {"release": "a"}]},
      "carol": {"starts": "700ms", "does": [{"acquire": "a"}, {"work": "1s"}, {"release": "a"}]}}})"),
                                           patch));
}

TEST_CASE("a search strikes a shared process as one target, in scenarios that can be read back", "[explore]") {
  Options options = with_menu("pause@web,crash,partition");
  options.timing = fixed_timing;
  std::set<std::vector<std::string>> targets;
  std::map<TrueTime, std::set<std::string>> crash_triggers;
  options.inspects = [&](const Scenario& scenario, const Run& run) {
    for (const FaultSpec& fault : scenario.faults) {
      std::vector<std::vector<std::string>> all = fault.groups;
      all.push_back(fault.processes);
      for (const std::vector<std::string>& names : all)
        if (std::count(names.begin(), names.end(), "alice") + std::count(names.begin(), names.end(), "bob") > 0)
          if (targets.insert(names).second) CHECK(read_scenario_json(to_json(scenario), "", "").scenario);
      if (fault.kind == FaultKind::stop) CHECK(fault.processes.front() == "alice");
      if (fault.kind == FaultKind::crash && fault.processes.front() == "alice" && fault.when)
        crash_triggers[run.fault_begins.front()].insert(fault.when->process);
    }
  };
  const Scenario scenario = three_tasks(R"({"clients": {"bob": {"starts": "0s"}}})");
  CHECK(unknown_targets(options.menu, scenario).empty());
  CHECK(search(scenario, options).is_complete(1));
  CHECK(targets == std::set<std::vector<std::string>>{{"alice", "bob"}});
  CHECK(crash_triggers.at(TrueTime()).size() == 1);  // both tasks begin to acquire then
}

TEST_CASE("a search cancels each task at each kind of wait, on request only, and blames no correct lock", "[explore]") {
  const Menu usual = default_menu();
  CHECK(std::none_of(usual.begin(), usual.end(), [](const MenuItem& item) { return item.kind == FaultKind::cancel; }));
  Options options = with_menu("cancel");
  options.timing = fixed_timing;
  const Scenario scenario = three_tasks();
  std::set<std::pair<std::string, TrueTime>> begun, tried;  // a wait begins when a task sends or receives
  const Run plain = run(scenario);
  for (const Fact& fact : plain.trace.facts())
    if (plain.trace.name_of(fact.process) == "alice" &&
        (fact.kind == FactKind::message_sent || fact.kind == FactKind::message_delivered) &&
        fact.at < plain.history.acquisitions().front().released.at)
      begun.emplace("alice", fact.at);
  options.inspects = [&](const Scenario&, const Run& run) {
    for (const Fact& fact : run.trace.facts())
      if (fact.kind == FactKind::cancelled) tried.emplace(run.trace.name_of(fact.process), fact.at);
  };
  const Result result = search(scenario, options);
  CHECK(std::includes(tried.begin(), tried.end(), begun.begin(), begun.end()));
  CHECK(tried.contains({"bob", TrueTime(500ms)}));
  REQUIRE(result.violated()[static_cast<std::size_t>(Check::stuck_lock)]);
  for (const Finding& finding : result.findings) CHECK_FALSE(finding.breach);
}

TEST_CASE("a database's idle timeout is no mistake of the lock that it takes away") {
  const Scenario scenario = three_tasks(R"({"nodes": {"service": "sql", "count": 1, "idle_timeout": "100ms"},
                                            "algorithm": {"name": "sql-advisory", "ttl": null, "retry_delay": null}})");
  const Result result = search(scenario, {.max_faults = 0});
  REQUIRE(result.violated()[static_cast<std::size_t>(Check::mutual_exclusion)]);
  for (const Finding& finding : result.findings) CHECK_FALSE(finding.breach);
}

TEST_CASE("a key without a TTL does not hide that a lock deletes another's key", "[explore]") {
  Options options = with_menu("crash");
  options.timing = fixed_timing;
  options.max_faults = 1;
  std::set<analysis::Obligation> broken;
  const Result result = search(three_tasks(R"({"algorithm": {"name": "setnx", "ttl": null}})"), options);
  for (const Finding& finding : result.findings)
    if (finding.breach) broken.insert(finding.breach->obligation);
  CHECK(broken == std::set{analysis::Obligation::ownership, analysis::Obligation::expiry});
}

TEST_CASE("shrinking keeps the process, the owner id and the cancellation that a failure needs", "[shrink]") {
  const auto shrunk = [](const Scenario& scenario) {
    return to_json(shrink(scenario, failures_in(run(scenario)).at(0)).scenario);
  };
  const Json one_owner =
      shrunk(three_tasks(R"({"algorithm": {"name": "redisson-lock"}, "clients": {"bob": {"owner_id": "process"}}})"));
  REQUIRE(one_owner["clients"].size() == 2);
  for (const Json& client : one_owner["clients"]) {
    CHECK(client.value("process", "") == "web");
    CHECK(client.value("owner_id", "") == "process");
  }
  const Json cancelled =
      shrunk(three_tasks(R"({"faults": [{"when": {"client": "alice", "sends": "SET"}, "cancel": "alice"}]})"));
  CHECK(cancelled.at("faults").at(0).value("cancel", "") == "alice");
}

}  // namespace
}  // namespace lockstep::explore::tasks_test
