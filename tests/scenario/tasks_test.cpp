// Clients as tasks of one process, and their cancellation.
#include <fmt/format.h>

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <map>
#include <set>

#include "algorithms/registry.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/run.hpp"
#include "sim/check/jobs.hpp"
#include "sim/kernel/defect.hpp"
#include "sim/services/list/services.hpp"
#include "tests/scenario/scenario_text.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::tasks_test {
namespace {

using Catch::Matchers::ContainsSubstring;

Json patched(Json json, std::string_view patch) {
  json.merge_patch(Json::parse(patch));
  return json;
}

Scenario parsed(const Json& json) {
  const ReadResult read = read_scenario_json(json, "tasks.json", "");
  INFO(testing::said(read));
  REQUIRE(read.scenario);
  return read.scenario.value_or(Scenario());
}

std::string problems_of(const Json& json) { return testing::said(read_scenario_json(json, "tasks.json", "")); }

/// Alice, bob and carol take turns with one lock.
Json three_clients(std::string_view patch = "{}") {
  Json json = Json::parse(R"({
    "duration": "30s", "nodes": {"count": 3}, "storage": {"name": "disk"},
    "network": {"one_way_delay": {"uniform": ["1ms", "3ms"]}},
    "algorithm": {"name": "redlock", "ttl": "2s", "clock": "wall", "extension": {"every": "500ms"}}})");
  for (const char* name : {"alice", "bob", "carol"})
    json["clients"][name] = Json::parse(R"({"does": [{"loop": [
      {"acquire": "a"}, {"read": "disk"}, {"work": "700ms"}, {"write": "disk"}, {"release": "a"}, {"sleep": "900ms"}]}]})");
  return patched(std::move(json), patch);
}
constexpr std::string_view alice_and_bob_share =
    R"({"clients": {"alice": {"process": "web"}, "bob": {"process": "web"}}})";

std::vector<Fact> facts_of(const Run& run, FactKind kind, std::string_view process) {
  std::vector<Fact> found;
  for (const Fact& fact : run.trace.facts())
    if (fact.kind == kind && run.trace.name_of(fact.process) == process) found.push_back(fact);
  return found;
}

std::vector<TrueTime> times_of(const Run& run, FactKind kind, std::string_view process) {
  std::vector<TrueTime> times;
  for (const Fact& fact : facts_of(run, kind, process)) times.push_back(fact.at);
  return times;
}

bool violates(const Run& run, Check check) {
  return std::any_of(run.violations.begin(), run.violations.end(),
                     [check](const auto& one) { return one.check == check; });
}

/// On the first servers that its service has for it.
Json with_lock(const Algorithm& row, std::string_view scenario) {
  Json json = Json::parse(scenario);
  json["algorithm"] = {{"name", row.name}};
  for (const Setup& setup : service_named(row.service).setups)
    if (row.majority == (setup.servers == Servers::five)) return patched(std::move(json), setup.scenario);
  return json;
}

TEST_CASE("a fault of a shared process or of one task is the same run as that fault of each task", "[tasks]") {
  const std::vector<std::string> whats = {R"("stop": WHO, "for": "3s")",
                                          R"("suspend": WHO, "for": "3s")",
                                          R"("pause_vm": WHO, "for": "3s")",
                                          R"("slow": WHO, "times": 9, "for": "3s")",
                                          R"("crash": WHO, "for": "3s")",
                                          R"("power_loss": WHO)",
                                          R"("restart": WHO)",
                                          R"("shutdown": WHO, "for": "3s")",
                                          R"("step_clock": WHO, "by": "5s")",
                                          R"("slew_clock": WHO, "by": "1s", "ppm": 200000)",
                                          R"("drift": WHO, "ppm": 300000, "for": "3s")",
                                          R"("partition": [WHO], "for": "3s")",
                                          R"("partition": [["n1", "n2"], WHO], "one_way": true, "for": "3s")",
                                          R"("stall": [WHO, ["disk"]], "for": "3s")",
                                          R"("slow_link": [WHO, ["n1", "n2"]], "times": 40, "for": "3s")",
                                          R"("loss": 0.5, "between": [WHO], "for": "3s")"};
  const std::uint64_t calm = run(parsed(three_clients())).trace.digest();
  CHECK(run(parsed(three_clients(alice_and_bob_share))).trace.digest() == calm);
  for (const std::string& what : whats)
    for (const char* when : {R"("at": "2s")", R"("when": {"client": "bob", "acquired": "a", "nth": 2})"}) {
      const auto digest = [&](std::string_view sharing, const char* who) {
        Json json = three_clients(sharing);
        const std::string fault = std::string(what).replace(what.find("WHO"), 3, who);
        json["faults"] = Json::parse(fmt::format(R"([{{"name": "it", {}, {}}}])", when, fault));
        const Scenario scenario = parsed(json);
        CHECK(parsed(to_json(scenario)) == scenario);
        return run(scenario).trace.digest();
      };
      CAPTURE(what, when);
      const std::uint64_t of_each = digest("{}", R"(["alice", "bob"])");
      CHECK(of_each != digest("{}", R"(["bob"])"));
      for (const char* who : {R"(["web"])", R"(["alice"])", R"(["bob"])"})
        CHECK(digest(alice_and_bob_share, who) == of_each);
    }
}

TEST_CASE("a random fault, or one of the holder, strikes a shared process once and as a whole", "[tasks]") {
  const auto with_fault = [](std::string_view sharing, std::string_view fault) {
    return run(parsed(patched(three_clients(sharing), fmt::format(R"({{"faults": [{{"name": "it", {}}}]}})", fault))));
  };
  for (const char* when : {R"("rate": "0.5/s")", R"("every": "1s")"}) {
    const auto pauses = [&](std::string_view sharing, const char* who) {
      return with_fault(sharing, fmt::format(R"({}, "stop": {}, "for": "10ms")", when, who));
    };
    const Run shared = pauses(alice_and_bob_share, R"(["alice", "bob", "carol"])");
    const Run without_bob = pauses("{}", R"(["alice", "carol"])");
    CHECK(times_of(shared, FactKind::stopped, "bob").size() > 3);
    CHECK(times_of(shared, FactKind::stopped, "bob") == times_of(without_bob, FactKind::stopped, "alice"));
    CHECK(times_of(shared, FactKind::stopped, "alice") == times_of(without_bob, FactKind::stopped, "alice"));
  }
  const Run cut = with_fault(alice_and_bob_share,
                             R"("when": {"client": "bob", "acquired": "a"}, "partition": [["holder"]], "for": "1s")");
  for (const char* task : {"alice", "bob"}) {
    CHECK(facts_of(cut, FactKind::link_cut, task).size() == 5);  // three nodes, the store and carol
    CHECK(facts_of(cut, FactKind::link_healed, task).size() == 5);
  }
}

TEST_CASE("the clocks, site and links of one task are those of its process", "[tasks]") {
  const char* const clock = R"({"wall_clock": {"offset": "3s", "drift_ppm": 900}, "site": "far"})";
  Json shared = patched(three_clients(alice_and_bob_share), R"({"network": {
    "sites": {"far": {}, "near": {"hosts": ["n2"]}}, "between_sites": [{"between": ["far", "near"], "one_way_delay": "9ms"}]}})");
  shared["clients"]["bob"].update(Json::parse(clock));
  Json apart =
      patched(shared, R"({"clients": {"alice": {"process": null}, "bob": {"process": null}}, "network": {"links": [
    {"between": ["alice", "n1"], "one_way_delay": "20ms"}, {"between": ["bob", "n1"], "one_way_delay": "20ms"}]}})");
  apart["clients"]["alice"].update(Json::parse(clock));
  for (const char* host : {"web", "bob"}) {
    shared["network"]["links"] = Json::array({{{"between", {host, "n1"}}, {"one_way_delay", "20ms"}}});
    const Scenario scenario = parsed(shared);
    CHECK(run(scenario).trace.digest() == run(parsed(apart)).trace.digest());
    CHECK(parsed(to_json(scenario)) == scenario);
  }

  const Run workers = run(parsed(Json::parse(R"({"algorithm": "set-token", "duration": "5min",
    "jobs": {"every": "1min", "process": "cron", "clocks_ahead": {"uniform": ["1s", "9s"]}}})")));
  CHECK(facts_of(workers, FactKind::wall_clock_set, "worker-1").at(0).value ==
        facts_of(workers, FactKind::wall_clock_set, "worker-3").at(0).value);
}

TEST_CASE("what contradicts a shared process is refused with its place", "[tasks]") {
  const auto said = [](std::string_view patch) {
    return problems_of(patched(three_clients(alice_and_bob_share), patch));
  };
  CHECK_THAT(
      said(R"({"clients": {"alice": {"wall_clock": {"offset": "1s"}}, "bob": {"wall_clock": {"offset": "2s"}}}})"),
      ContainsSubstring(R"(/clients/bob: has another "wall_clock")"));
  CHECK_THAT(said(R"({"network": {"sites": {"x": {"hosts": ["alice"]}, "y": {"hosts": ["bob"]}}}})"),
             ContainsSubstring("/clients/bob: has another site"));
  CHECK_THAT(said(R"({"clients": {"alice": {"owner_id": "task"}, "bob": {"owner_id": "process"}}})"),
             ContainsSubstring(R"(/clients/alice: has another "owner_id")"));
  CHECK_THAT(said(R"({"clients": {"bob": {"process": "carol"}}})"),
             ContainsSubstring("/clients/bob/process: expected a name"));
  CHECK_THAT(said(R"({"faults": [{"at": "1s", "partition": [["alice"], ["bob"]]}]})"),
             ContainsSubstring("/faults/0/partition/1/0: expected all tasks of a process in one group"));
  CHECK_THAT(said(R"({"faults": [{"at": "1s", "cancel": "n1"}]})"), ContainsSubstring("expected the name of a client"));
  CHECK_THAT(said(R"({"faults": [{"at": "1s", "cancel": "leader"}]})"), ContainsSubstring("expected a client"));
  CHECK_THAT(said(R"({"faults": [{"at": "1s", "cancel": "bob", "for": "1s"}]})"), ContainsSubstring("/faults/0/for"));
}

TEST_CASE("every lock either gives tasks the owner id of their process, or refuses the key", "[tasks]") {
  constexpr std::string_view in_turn = R"({"duration": "60s", "clients": {
    "alice": {"process": "web", "starts": "5s", "does": [{"acquire": "a"}, {"release": "a"}]},
    "bob": {"process": "web", "starts": "20s", "does": [{"acquire": "b"}, {"release": "b"}]}}})";
  for (const Algorithm& row : algorithms()) {
    CAPTURE(row.name);
    const Json json = patched(with_lock(row, in_turn), R"({"clients": {"bob": {"owner_id": "process"}}})");
    Scenario scenario = parsed(with_lock(row, in_turn));
    const auto has_one_owner = [&scenario] {
      const Run done = run(scenario);
      const std::span<const Acquisition> all = done.history.acquisitions();
      return all.size() == 2 && all[0].granted && all[0].owner == all[1].owner;
    };
    CHECK_FALSE(has_one_owner());
    for (ClientSpec& client : scenario.clients) client.owner_id = OwnerId::process;
    if (has_one_owner())
      CHECK(parsed(json) == scenario);
    else
      CHECK_THAT(problems_of(json), ContainsSubstring("takes no owner id"));
  }
}

TEST_CASE("a Lua lock gets the owner id, which a restart changes", "[tasks]") {
  const Json json = Json::parse(R"json({"duration": "9s", "algorithm": {"ttl": "20s", "lua": [
      "function acquire(name) local id = current_owner_id()",
      "  return redis.call('SET', name, id, 'NX', 'PX', ttl) or redis.call('GET', name) == id end",
      "function release(lease) return redis.call('DEL', lease.name) end"]},
    "clients": {"alice": {"process": "web", "does": [{"acquire": "a"}, {"work": "20s"}]},
                "bob": {"process": "web", "starts": "1s", "does": [{"acquire": "a"}, {"work": "20s"}]}}})json");
  CHECK_FALSE(violates(run(parsed(json)), Check::mutual_exclusion));
  const Json shared = patched(json, R"({"clients": {"bob": {"owner_id": "process"}}})");
  CHECK(violates(run(parsed(shared)), Check::mutual_exclusion));
  CHECK(run(parsed(patched(shared, R"({"faults": [{"at": "2s", "restart": "bob"}]})"))).history.beliefs().size() == 2);
}

/// Alice is cancelled once or twice, and has two locks.
constexpr std::string_view two_locks =
    R"({"duration": "40s", "network": {"one_way_delay": "2ms"}, "storage": {"name": "disk"},
  "clients": {
    "alice": {"starts": "5100ms", "does": [{"acquire": "b"}, {"acquire": "a"}, {"read": "disk"}, {"work": "300ms"},
                                           {"write": "disk"}, {"release": "a"}, {"release": "b"}]},
    "bob": {"starts": "5s", "does": [{"acquire": "a"}, {"work": "400ms"}, {"release": "a"}]}}})";

FaultSpec cancel_of_alice(const std::string& name, TrueTime at) {
  return {
      .name = name, .at = Distribution::constant(at.since_zero()), .kind = FaultKind::cancel, .processes = {"alice"}};
}

/// Reads only the facts. False: it had nothing to cancel.
bool check_cancelled(const Run& done, TrueTime at) {
  using enum FactKind;
  std::map<AcquisitionId, FactKind> open;  // by its last fact
  std::set<AcquisitionId> closed;
  bool is_cancelled = false;
  for (const Fact& fact : done.trace.facts()) {
    if (done.trace.name_of(fact.process) != "alice") continue;
    if (fact.kind == cancelled && !std::exchange(is_cancelled, true)) CHECK(fact.at == at);
    if (is_cancelled && (fact.kind == acquire_started || fact.kind == granted)) FAIL("it went on with a lock");
    if (is_cancelled && fact.kind == message_sent && done.trace.role_of(fact.peer) == Role::store)
      FAIL("it used the store");
    if (fact.kind == acquire_started || fact.kind == granted || fact.kind == release_started) {
      if (closed.contains(fact.acquisition) || (fact.kind == release_started && open[fact.acquisition] != granted))
        FAIL("it released what it did not hold");
      open[fact.acquisition] = fact.kind;
    }
    if (fact.kind == refused || fact.kind == released) {
      CHECK(open[fact.acquisition] == (fact.kind == refused ? acquire_started : release_started));
      open.erase(fact.acquisition);
      closed.insert(fact.acquisition);
    }
  }
  if (is_cancelled) CHECK(open.empty());
  return is_cancelled;
}

TEST_CASE("a task that is cancelled at any wait of any lock does nothing more but release each lock once", "[tasks]") {
  std::vector<std::pair<std::string, Json>> subjects;
  for (const Algorithm& row : algorithms()) subjects.emplace_back(row.name, with_lock(row, two_locks));
  subjects.emplace_back("lua", patched(Json::parse(two_locks), R"json({"algorithm": {"lua": [
    "function acquire(name) local token = random_token()",
    "  while not redis.call('SET', name, token, 'NX', 'PX', ttl) do pcall(sleep, 150) end return {token = token} end",
    "function release(lease) redis.call('WATCH', lease.name) redis.call('MULTI') redis.call('DEL', lease.name)",
    "  return redis.call('EXEC') end"]}})json"));
  const DefectsThrow defects_throw;
  for (const auto& [name, json] : subjects) {
    Scenario scenario = parsed(json);
    const std::vector<FaultSpec> own = scenario.faults;
    const Run plain = run(scenario, {.until = 7s});
    std::set<TrueTime> waits;  // each begins with an event of hers
    for (const Fact& fact : plain.trace.facts())
      if (plain.trace.name_of(fact.process) == "alice" && fact.at >= TrueTime(5100ms)) waits.insert(fact.at + 1ns);
    std::size_t cancellations = 0;
    for (const TrueTime at : quick::sample(std::vector(waits.begin(), waits.end()), 4))
      for (const bool twice : {false, true}) {
        CAPTURE(name, at.ns(), twice);
        scenario.faults = own;
        scenario.faults.push_back(cancel_of_alice("first", at));
        if (twice) scenario.faults.push_back(cancel_of_alice("second", at + 1ms));
        cancellations += check_cancelled(run(scenario, {.until = 20s}), at) ? 1 : 0;
      }
    CAPTURE(name);
    CHECK(cancellations > 0);
  }
}

Run run_two_locks(std::string_view patch) {
  return run(parsed(patched(patched(Json::parse(two_locks), R"({"algorithm": {"name": "set-token"}})"), patch)));
}

TEST_CASE("the request of a cancelled call takes effect, and the lock's code behind it does not run", "[tasks]") {
  const Run acquire =
      run_two_locks(R"({"faults": [{"when": {"client": "alice", "sends": "SET"}, "cancel": "alice"}]})");
  const Fact cancelled = facts_of(acquire, FactKind::cancelled, "alice").at(0);
  CHECK(cancelled.at == TrueTime(5100ms));
  CHECK(cancelled.value == static_cast<std::int64_t>(LockCallKind::acquire));
  CHECK(acquire.trace.name_of(cancelled.resource) == "b");
  CHECK(facts_of(acquire, FactKind::key_set, "n1").size() == 2);
  CHECK(facts_of(acquire, FactKind::message_sent, "alice").size() == 1);

  // Cancelled between its GET and its DEL, the release of "a" leaves the key. That of "b" still runs.
  const Run release = run_two_locks(R"({"algorithm": {"name": "set-get-del"},
    "faults": [{"when": {"client": "alice", "releases": "a"}, "cancel": "alice"}]})");
  const std::vector<Fact> released = facts_of(release, FactKind::released, "alice");
  REQUIRE(released.size() == 2);
  CHECK(released[0].outcome == Outcome::unknown);
  CHECK(released[1].outcome == Outcome::yes);
  CHECK(facts_of(release, FactKind::key_deleted, "n1").size() == 2);  // bob's "a", and her "b"

  const Run renewal = run_two_locks(
      R"({"clients": {"alice": {"does": [{"acquire": "b"}, {"extend": "b"}, {"work": "9s"}, {"release": "b"}]}},
    "faults": [{"when": {"client": "alice", "acquired": "b"}, "cancel": "holder"}]})");
  CHECK(facts_of(renewal, FactKind::cancelled, "alice").at(0).value ==
        static_cast<std::int64_t>(LockCallKind::renewal));
  CHECK(facts_of(renewal, FactKind::key_retimed, "n1").size() == 1);
  CHECK(facts_of(renewal, FactKind::extended, "alice").empty());
  CHECK(facts_of(renewal, FactKind::released, "alice").at(0).outcome == Outcome::yes);

  const Run always = run_two_locks(R"({"algorithm": {"name": "set-blind-del"},
    "clients": {"alice": {"does": [{"acquire": "a"}, {"release": "a", "always": true}]}}, "faults": [{"at": "5101ms", "cancel": "alice"}]})");
  CHECK(violates(always, Check::foreign_release));
}

TEST_CASE("a cancellation spares the other tasks, waits for a pause to end, and interrupts a shutdown's release",
          "[tasks]") {
  const Run paused = run_two_locks(R"({"clients": {"alice": {"process": "web"}, "bob": {"process": "web"}},
    "faults": [{"at": "5200ms", "stop": "bob", "for": "1s"}, {"at": "5300ms", "cancel": "alice"}, {"at": "1s", "cancel": "web"}]})");
  CHECK(times_of(paused, FactKind::cancelled, "alice") == std::vector{TrueTime(6200ms)});
  CHECK(facts_of(paused, FactKind::cancelled, "bob").empty());

  const Run leaving =
      run_two_locks(R"({"faults": [{"at": "5700ms", "shutdown": "alice"}, {"at": "5701ms", "cancel": "alice"}]})");
  CHECK(check_cancelled(leaving, TrueTime(5701ms)));
  CHECK(facts_of(leaving, FactKind::released, "alice").size() == 2);
  CHECK(facts_of(leaving, FactKind::crashed, "alice").size() == 1);

  const Run gone = run_two_locks(R"({"faults": [{"at": "5700ms", "shutdown": "alice"},
    {"when": {"client": "alice", "released": "b"}, "cancel": "alice"}]})");
  CHECK(facts_of(gone, FactKind::cancelled, "alice").empty());
}

TEST_CASE("a cancelled worker or client of a pool goes on with the next job or arrival", "[tasks]") {
  const Run jobs = run(parsed(Json::parse(R"({"algorithm": "set-token", "duration": "270s",
    "jobs": {"every": "1min", "workers": 1, "takes": "5s"},
    "faults": [{"at": "30s", "cancel": "worker"}, {"at": "62s", "cancel": "worker"},
               {"when": {"fact": "acquire_started", "nth": 2}, "cancel": "worker"}]})")));
  CHECK(times_of(jobs, FactKind::cancelled, "worker-1") == std::vector{TrueTime(62s), TrueTime(120s)});
  CHECK(facts_of(jobs, FactKind::acquire_started, "worker-1").size() == 4);
  std::vector<Outcome> endings;
  for (const Fact& fact : facts_of(jobs, FactKind::job_ended, "worker-1")) endings.push_back(fact.outcome);
  CHECK(endings == std::vector{Outcome::no, Outcome::yes, Outcome::yes});

  const Run pool = run(parsed(Json::parse(R"({"algorithm": "set-token", "duration": "10500ms",
    "populations": {"request": {"interarrival": "1s", "max_clients": 1, "lock": "a", "hold": "200ms"}},
    "faults": [{"at": "2100ms", "cancel": "request"}, {"at": "3500ms", "cancel": "request"}]})")));
  CHECK(times_of(pool, FactKind::cancelled, "request-1") == std::vector{TrueTime(2100ms)});
  CHECK(facts_of(pool, FactKind::released, "request-1").size() == 10);
}

TEST_CASE("the session of a cancelled task ends, and with it a lock that it never learned of", "[tasks]") {
  for (const char* name : {"sql-advisory", "sql-for-update", "etcd-mutex", "curator-mutex", "consul-lock"}) {
    CAPTURE(name);
    const Run done = run(parsed(patched(with_lock(*find_algorithm(name), two_locks), R"({"clients": {
      "alice": {"does": [{"acquire": "a"}, {"release": "a"}]}, "carol": {"starts": "6s", "does": [{"acquire": "a"}]}},
      "faults": [{"at": "5200ms", "cancel": "alice"}]})")));
    CHECK(facts_of(done, FactKind::refused, "alice").size() == 1);
    CHECK(times_of(done, FactKind::granted, "carol").at(0) < TrueTime(7s));
  }
}

TEST_CASE("a free lock is not orphaned because those who asked for it were cancelled", "[tasks]") {
  const Run done = run_two_locks(R"({"bounds": {"stuck_lock": "5s"}, "algorithm": {"ttl": "1s"},
    "clients": {"alice": {"starts": "20s", "does": [{"acquire": "a"}]}},
    "faults": [{"at": "5001ms", "cancel": "bob"}, {"at": "20001ms", "cancel": "alice"}]})");
  CHECK(facts_of(done, FactKind::cancelled, "alice").size() == 1);
  CHECK_FALSE(violates(done, Check::stuck_lock));
}

TEST_CASE("a refused task that releases anyway gives the owner id of its process", "[tasks]") {
  for (const char* owner : {"process", "task"}) {
    Json json =
        three_clients(R"({"nodes": {"count": 1}, "algorithm": {"name": "set-token", "extension": null}, "clients": {
      "alice": {"process": "web", "does": [{"acquire": "a"}, {"work": "1s"}]}, "carol": null,
      "bob": {"process": "web", "starts": "500ms", "does": [
        {"acquire": "a", "within": "0s", "if_refused": "continue"}, {"release": "a", "always": true}]}}})");
    json["clients"]["bob"]["owner_id"] = owner;
    CHECK(violates(run(parsed(json)), Check::foreign_release) == (json["clients"]["bob"]["owner_id"] == "process"));
  }
}

}  // namespace
}  // namespace lockstep::tasks_test
