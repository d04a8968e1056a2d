// The examples in Lua against the built-in locks that they copy.
#include <catch2/generators/catch_generators.hpp>
#include <fstream>
#include <set>

#include "lab/scenario/format/catalogue.hpp"
#include "lab/search/explore/explore.hpp"
#include "tests/algorithms/user/support.hpp"

using namespace lockstep;
using namespace lockstep::test;

namespace {

Json with_twin(Json json, const std::string& file) {
  json["algorithm"].erase("name");
  json["algorithm"]["lua"] = file;
  return json;
}

std::set<std::string> causes_found_in(const Json& json) {
  const explore::Result result = explore::search(
      scenario_of(json), {.max_faults = 1, .finishes = false, .timing = explore::fixed_timing, .compares = false});
  CHECK(result.incidents.empty());
  std::set<std::string> causes;
  for (const explore::Finding& finding : result.findings)
    causes.insert(finding.failure.checks.to_string() + " " + std::string(name_of(finding.failure.mechanism)));
  return causes;
}

}  // namespace

TEST_CASE("a search finds the same causes in a Lua example and in its twin", "[long]") {
  const auto [file, twin] = GENERATE(table<std::string, std::string>(
      {{"set-nx-px.lua", "set-token"}, {"redlock.lua", "redlock"}, {"zookeeper-queue.lua", "zookeeper-queue"}}));
  CAPTURE(file);
  Json json = *read_values_of_file(LOCKSTEP_SOURCE_DIR "/docs/examples/two-workers.json").json;
  json["algorithm"]["name"] = twin;
  const std::set<std::string> causes = causes_found_in(json);
  CHECK(causes.size() >= 4);
  CHECK(causes_found_in(with_twin(json, file)) == causes);
}

TEST_CASE("SET IFEQ and DELEX give the key events of the scripts, also for a holder that has lost its key") {
  const auto key_events = [](const std::string& file) {
    Json json = *read_values_of_file(LOCKSTEP_SOURCE_DIR "/docs/examples/two-workers.json").json;
    json["nodes"] = {{"count", 1}};
    json["algorithm"] = Json::parse(R"({"ttl": "1s", "retry_delay": "300ms", "extension": {"every": "400ms"}})");
    json["faults"] = Json::parse(R"([{"at": "500ms", "pause": "alice", "for": "1500ms"}])");
    const Run done = run(scenario_of(with_twin(json, file)));
    std::vector<Fact> events;
    for (const std::size_t index : done.history.key_facts()) events.push_back(done.trace.facts()[index]);
    return events;
  };
  const std::vector<Fact> events = key_events("delex.lua");
  for (const FactKind kind : {FactKind::key_retimed, FactKind::key_expired, FactKind::key_deleted})
    CHECK(std::ranges::count(events, kind, &Fact::kind) > 0);
  CHECK(events == key_events("set-nx-px.lua"));
}

TEST_CASE("the catalogue's scenarios violate the same checks with a Lua example as with its twin") {
  const std::map<std::string, std::string> files = {{"set-token", "set-nx-px.lua"},
                                                    {"redlock", "redlock.lua"},
                                                    {"zookeeper-queue", "zookeeper-queue.lua"},
                                                    {"etcd-mutex", "etcd-mutex.lua"}};
  std::map<std::string, int> compared;
  for (const std::string& path : scenarios_below(LOCKSTEP_SOURCE_DIR "/scenarios").files) {
    const Json json = *read_values_of_file(path).json;
    const ReadResult original = read_scenario_file(path);
    const auto file = files.find(original.scenario->algorithm.name);
    if (file == files.end() || !json["algorithm"].is_object() || original.scenario->algorithm.wait) continue;
    const auto waits_for_an_operation = [](const FaultSpec& fault) {
      return fault.when && fault.when->operation != no_operation;  // a script's operations have other names
    };
    const std::vector<FaultSpec>& faults = original.scenario->faults;
    if (std::any_of(faults.begin(), faults.end(), waits_for_an_operation)) continue;
    std::ifstream example(LOCKSTEP_SOURCE_DIR "/examples/lua/" + file->second);
    std::string script(std::istreambuf_iterator<char>(example), {});
    if (script.find("etcd.txn") != std::string::npos)  // the twin's plain delete
      script += "function release(lease) return lease.key and etcd.delete(lease.key) end";
    const ReadResult in_lua = read_scenario_json(with_twin(json, script), path, directory_of(path));
    if (!in_lua.scenario) continue;  // it sets an option that only the C++ lock has
    CAPTURE(path);
    CHECK(violated_checks(run(*in_lua.scenario)) == violated_checks(run(*original.scenario)));
    ++compared[file->first];
  }
  CHECK(compared["set-token"] >= 20);
  CHECK(compared["redlock"] >= 10);
  CHECK(compared["zookeeper-queue"] >= 1);
  CHECK(compared["etcd-mutex"] >= 1);
}
