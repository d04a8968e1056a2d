// The editing operations, without a window.
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "algorithms/registry.hpp"
#include "lab/analysis/contract/judge.hpp"
#include "lab/analysis/expectations.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "viz/editor/fault_edits.hpp"
#include "viz/editor/lock_edits.hpp"
#include "viz/editor/process_edits.hpp"
#include "viz/editor/saved_forms.hpp"
#include "viz/editor/system_edits.hpp"
#include "viz/rerun/hand.hpp"
#include "viz/rerun/view_file.hpp"
#include "viz/story/doubts.hpp"

namespace lockstep::viz {
namespace {

using Catch::Matchers::ContainsSubstring;

Scenario accepted(const Json& json) {
  ReadResult read = read_scenario_json(json, "edited", "");
  INFO(format_problems("edited", read.problems));
  REQUIRE(read.scenario);
  return std::move(read.scenario).value_or(Scenario());
}

Json edited(const Edit& edit) {
  INFO(edit.note);
  REQUIRE(edit.scenario);
  return edit.scenario.value_or(Json());
}

Json written_catalogue(const std::string& name) {
  const std::string path = story_named(name, std::string(LOCKSTEP_SOURCE_DIR) + "/scenarios").value_or("");
  return to_json(read_scenario_file(path).scenario.value_or(Scenario()));
}

Json two_clients() { return edited(with_client(to_json(accepted(new_scenario())))); }

Json long_pause() {
  return edited(with_fault_length(edited(with_fault_placed(two_clients(), "pause", "alice", 1s)), 0, 15s));
}

bool meets_its_expectations(const Json& json) {
  const Scenario scenario = accepted(json);
  const Run done = run(scenario);
  return std::ranges::all_of(judge(scenario, done, Metrics(done, scenario)), &JudgedExpectation::held);
}

RenewedScenario as_saved(const Json& json) {
  const Run done = run(accepted(json));
  return with_renewed_expectations(json, accepted(json), &done);
}

bool violates(const Json& json, Check check) {
  const Run done = run(accepted(json));
  return std::any_of(done.violations.begin(), done.violations.end(),
                     [&](const auto& one) { return one.check == check; });
}

class RandomEditor {
 public:
  explicit RandomEditor(std::uint64_t seed) : state_(seed) {}

  Edit edit(const Json& json) {
    const std::vector<ClientEntry> clients = clients_in(json);
    if (clients.empty()) return with_client(json);
    const ClientEntry& client = clients[below(clients.size())];
    const std::vector<std::string> nodes = node_names(json);
    const std::string& node = nodes[below(nodes.size())];
    const std::string process = below(2) == 0 ? client.name : node;
    const std::string step = client.pointer + "/does/" + std::to_string(below(5));
    const Duration time = std::chrono::milliseconds(1 + below(40'000));
    switch (below(20)) {
      case 0:
        return with_client(json);
      case 1:
        return without_client(json, client.name);
      case 2:
        return with_node(json);
      case 3:
        return without_node(json);
      case 4:
        return with_step(json, step, std::string(new_step_kinds.at(below(new_step_kinds.size()))));
      case 5:
        return without_step(json, step);
      case 6:
        return with_step_earlier(json, step);
      case 7:
        return with_partition(json, {client.name}, {node}, time);
      case 8:
        return with_fault_moved(json, below(2), time, process);
      case 9:
        return with_fault_length(json, below(2), time);
      case 10:
        return with_fencing(json, !has_fencing(json));
      case 11:
        return with_renewal(json, !has_renewal(json));
      case 12:
        if (below(6) == 0) return with_lua_lock(json, starter_lua_lock());
        return with_lock(json, std::string(algorithms()[below(algorithms().size())].name));
      case 13:
        return with_replica(json);
      case 14:
        return without_replica(json);
      case 15:
        return with_wait_toggled(json);
      case 16:
        return with_persistence(json, persistence_choices.at(below(persistence_choices.size())).name);
      case 17:
        return with_latency(json, latency_choices.at(below(latency_choices.size())).name);
      default:
        return with_fault_placed(json, fault_tools.at(below(fault_tools.size())).name, process, time);
    }
  }

 private:
  std::size_t below(std::size_t limit) {
    state_ = state_ * 6364136223846793005U + 1442695040888963407U;
    return static_cast<std::size_t>(state_ >> 33U) % limit;
  }
  std::uint64_t state_;
};

/// Returns how many of the edits were accepted.
int edit_randomly(Json json, std::uint64_t seed, int edits) {
  RandomEditor editor(seed);
  int taken = 0;
  for (int i = 0; i < edits; ++i) {
    const Edit edit = editor.edit(json);
    INFO("seed " << seed << ", edit " << i << ": " << edit.note);
    CHECK_FALSE(edit.note.empty());
    if (!edit.scenario) continue;
    // The starter script has no function for this step, and the run says so.
    if (lua_lock_of(*edit.scenario) && edit.scenario->dump().find("\"extend\":") != std::string::npos) continue;
    json = *edit.scenario;
    ++taken;
    INFO(json.dump());
    const Run done = run(accepted(json));
    const Json saved = Json::parse(file_text(with_renewed_expectations(json, accepted(json), &done).json));
    CHECK(meets_its_expectations(saved));
    CHECK(run(accepted(saved)).trace.digest() == done.trace.digest());
  }
  return taken;
}

}  // namespace

TEST_CASE("each choice of latency and persistence reads back, and replicas leave nothing behind") {
  for (const EditChoice& choice : latency_choices) {
    const Scenario scenario = accepted(edited(with_latency(two_clients(), choice.name)));
    CHECK(latency_in(to_json(scenario)) == choice.name);
    CHECK(std::chrono::abs(scenario.network.one_way_delay.quantile(0.5) - 1ms) < 50us);
  }
  for (const char* lock : {"set-token", "redlock"}) {
    const Json plain = edited(with_lock(two_clients(), lock));
    const Json replicated = to_json(accepted(edited(with_replica(edited(with_replica(plain))))));
    CHECK(replica_count(replicated) == 2 * node_names(plain).size());
    for (const EditChoice& choice : persistence_choices)
      CHECK(persistence_in(to_json(accepted(edited(with_persistence(replicated, choice.name))))) == choice.name);
    CHECK(to_json(accepted(edited(without_replica(edited(without_replica(replicated)))))) == to_json(accepted(plain)));
  }
}

TEST_CASE("a long pause in a new scenario gives a stale write, and fencing prevents it") {
  CHECK(run(accepted(two_clients())).violations.empty());
  CHECK(violates(long_pause(), Check::stale_write));
  const Json fenced = edited(with_fencing(long_pause(), true));
  CHECK(has_fencing(fenced));
  CHECK(violates(fenced, Check::mutual_exclusion));
  CHECK_FALSE(violates(fenced, Check::stale_write));
  CHECK(edited(with_fencing(fenced, false)) == long_pause());
}

TEST_CASE("every lock can be chosen, and random edits then give a scenario that reads and runs") {
  std::uint64_t seed = 0;
  int taken = 0;
  constexpr int edits = 20;
  for (const Algorithm& lock : algorithms()) {
    INFO(lock.name);
    const Json json = edited(with_lock(long_pause(), std::string(lock.name)));
    const Scenario scenario = accepted(json);
    CHECK(scenario.service == lock.service);
    CHECK(scenario.nodes.size() == (lock.majority ? 5 : 1));
    CHECK(scenario.algorithm.ttl == (lock.uses("ttl") ? 10s : lock.defaults.ttl));
    CHECK(scenario.faults.size() == 1);
    const Run done = run(scenario);
    if (!lock.is_latch) CHECK(done.history.acquisitions().front().granted);
    taken += edit_randomly(json, ++seed, edits);
  }
  CHECK(taken > static_cast<int>(algorithms().size()) * edits / 2);
}

TEST_CASE("scenarios of the catalogue can be edited too") {
  std::uint64_t seed = 100;
  for (const char* name : {"gc-pause", "redlock-clock-jump", "raft-split-vote", "two-locks-deadlock",
                           "reshard-while-held", "advisory-calm", "laravel-two-caches"}) {
    INFO(name);
    CHECK(edit_randomly(edited(with_lock(written_catalogue(name), "etcd-mutex")), ++seed, 6) > 0);
    CHECK(edit_randomly(written_catalogue(name), ++seed, 12) > 0);
  }
}

TEST_CASE("what depends on a removed client or node goes with it, and the note says so") {
  Json json = edited(with_partition(edited(with_client(long_pause())), {"alice", "bob"}, {"n1"}, 2s));
  const Edit edit = without_client(json, "alice");
  CHECK_THAT(edit.note, ContainsSubstring("dropped pause alice"));
  CHECK(edited(edit)["faults"].size() == 1);
  CHECK(edited(edit)["faults"][0]["partition"] == Json::parse(R"([["bob"], ["n1"]])"));
  json = edited(with_fault_placed(edited(with_node(two_clients())), "crash", "n2", 1s));
  CHECK(accepted(edited(without_node(json))).faults.empty());
  CHECK_FALSE(without_node(two_clients()).scenario);
  CHECK_FALSE(without_client(edited(without_client(two_clients(), "bob")), "alice").scenario);
}

TEST_CASE("steps are inserted, moved and removed") {
  Json json = edited(with_step(two_clients(), "/clients/bob/does/4", "sleep"));
  json = edited(with_step_earlier(json, "/clients/bob/does/4"));
  CHECK(accepted(json).clients[1].does[3].kind == StepKind::sleep);
  CHECK(edited(without_step(json, "/clients/bob/does/3")) == two_clients());
  for (const char* pointer : {"", "/", "bob", "/clients/bob/does/9", "/clients/eve/does/0", "/clients/~/does/0"})
    CHECK_FALSE(without_step(json, pointer).scenario);
  CHECK_THAT(with_step(json, "/clients/bob/does/1", "raise_fence").note, ContainsSubstring("fencing token"));
}

TEST_CASE("a triggered pause has a bar where it happened, and moving it fixes its time") {
  Json json = with_fault(two_clients(),
                         Json::parse(R"({"when": {"client": "bob", "acquired": "file"}, "stop": "bob", "for": "2s"})"));
  const std::vector<FaultBar> bars = fault_bars(json, *picture::record(accepted(json)));
  REQUIRE(bars.size() == 1);
  CHECK(bars[0].process == "bob");
  CHECK(bars[0].begin > 3s);
  json = edited(with_fault_moved(json, 0, 1s, "alice"));
  CHECK(json["faults"][0] == Json::parse(R"({"stop": "alice", "for": "2s", "at": "1s"})"));
}

TEST_CASE("the nodes follow a script's service, and an error names its line") {
  LuaLock lock = starter_lua_lock();
  Json json = edited(with_lua_lock(long_pause(), lock));
  CHECK(violates(json, Check::stale_write));
  lock.text += "majority = true\n";
  CHECK(accepted(edited(with_lua_lock(json, lock))).nodes.size() == 5);
  lock.text += "service = 'etcd'\nmajority = nil\n";
  CHECK(accepted(edited(with_lua_lock(json, lock))).service == "etcd");
  lock.text = "\n\nx = = 1\n";
  json = edited(with_lua_lock(json, lock));
  CHECK(error_line(format_problems("edited", read_scenario_json(json, "edited", "").problems), lock) == 3);
}

TEST_CASE("the starter lock grants no lease that expired during its acquire") {
  Json json = edited(with_lua_lock(two_clients(), starter_lua_lock()));
  json["faults"] = Json::parse(R"([{"when": {"client": "alice", "sends": "SET"}, "pause": "alice", "for": "11s"}])");
  json["algorithm"]["ttl"] = "10s";
  const Scenario scenario = accepted(json);
  const Run done = run(scenario);
  REQUIRE(done.fault_begins.at(0) < TrueTime::max());
  CHECK_FALSE(first_breach(analysis::contract_of(scenario), scenario, done));
}

TEST_CASE("a view holds a Lua lock whole, and a new scenario whole") {
  const Json original = edited(with_lua_lock(two_clients(), starter_lua_lock()));
  Json changed_since = original;
  changed_since["algorithm"]["lua"] = Json::array({"-- gone"});
  CHECK(patched(changed_since, view_patch(&original, original)) == original);
  CHECK(patched(long_pause(), view_patch(nullptr, original)) == original);
}

TEST_CASE("a choice of persistence replaces that of a single node") {
  Json json = two_clients();
  json["nodes"]["override"]["n1"]["persistence"] = {{"mode", "rdb"}};
  CHECK(persistence_in(edited(with_persistence(json, "always"))) == "always");
}

TEST_CASE("the headline warns of a holder that outlasts the run, and of a TTL that came with another lock") {
  Scenario scenario = accepted(long_pause());
  const picture::RecordingPtr before = picture::record(scenario);
  CHECK(doubt_about(*before).empty());
  scenario.duration = 16'100ms;  // just after the pause
  CHECK(doubt_about(*picture::record(scenario)) == "The run ends before alice has finished");

  scenario.algorithm.ttl = 25s;
  CHECK(side_effect_of_edit(*before, *picture::record(scenario)).empty());
  scenario.algorithm.name = "set-get-del";
  CHECK(side_effect_of_edit(*before, *picture::record(scenario)) == "The TTL has changed with the lock, to 25 s");
}

TEST_CASE("a saved scenario expects what its run showed") {
  const Json fenced = edited(with_fencing(written_catalogue("gc-pause"), true));
  const Run done = run(accepted(fenced));
  const Scenario saved = accepted(with_renewed_expectations(fenced, accepted(fenced), &done).json);
  CHECK(saved.expect.sometimes == std::vector{Check::mutual_exclusion});
  CHECK(std::count(saved.expect.never.begin(), saved.expect.never.end(), Check::stale_write) == 1);
  CHECK(saved.lesson == accepted(fenced).lesson);
  CHECK(with_renewed_expectations(fenced, accepted(fenced), nullptr).json.at("expect") == fenced["expect"]);
}

TEST_CASE("a saved fix fails once the fix is removed") {
  Json saved = as_saved(edited(with_fencing(long_pause(), true))).json;
  CHECK(meets_its_expectations(saved));
  CHECK(std::ranges::count(accepted(saved).expect.never, Check::deadlock) == 0);  // it was not exercised
  saved["storage"]["checks_fencing_token"] = false;
  CHECK_FALSE(meets_its_expectations(saved));
}

TEST_CASE("saving keeps the author's expectations unless they are false, and names those") {
  Json json = long_pause();
  json["expect"] = Json::parse(R"({
    "never": ["mutual_exclusion", "deadlock"], "numbers": {"acquisitions": [">= 2", "> 5"]}, "runs": 50,
    "probability": {"mutual_exclusion": "< 50%", "lease_overlap": "< 50%", "oversold": "< 1e-9"},
    "caveats": ["not_exercised:deadlock", "still_waiting:bob"]})");
  const auto [saved, note] = as_saved(json);
  CHECK(saved["expect"].at("numbers").at("acquisitions") == ">= 2");
  CHECK(saved["expect"].at("probability").size() == 2);
  CHECK_FALSE(saved["expect"].at("probability").contains("mutual_exclusion"));
  CHECK(saved["expect"].at("runs") == 50);
  CHECK(saved["expect"].at("caveats") == Json::array({"not_exercised:deadlock"}));
  CHECK_THAT(
      note, ContainsSubstring("dropped never mutual_exclusion; dropped acquisitions > 5; dropped probability mutual") &&
                ContainsSubstring("undecided after 50 runs"));

  json["expect"]["numbers"]["acquisitions.nobody"] = "== 1";
  CHECK(edited(pruned_edit(json, "")).at("expect").contains("probability"));
}

}  // namespace lockstep::viz
