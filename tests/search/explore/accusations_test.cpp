// A correct lock is not accused, and no fault excuses one that never recovers.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <catch2/generators/catch_generators.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <filesystem>
#include <set>

#include "algorithms/registry.hpp"
#include "lab/analysis/cause/tested_cause.hpp"
#include "lab/analysis/contract/breach_cause.hpp"
#include "lab/analysis/contract/judge.hpp"
#include "lab/scenario/format/settings.hpp"
#include "tests/analysis/cause_oracle.hpp"
#include "tests/search/explore/support.hpp"

namespace lockstep::explore {
namespace {

using Catch::Matchers::ContainsSubstring;

Options every_single_fault() {
  Options options = with_menu("default,restart,loss,slow_command,slow_server");
  options.timing = fixed_timing;
  options.jobs = 2;
  options.finishes = false;
  return options;
}

void check_accusations(const Scenario& scenario, const Options& options, const std::set<std::string_view>& expected) {
  const Result result = search(scenario, options);
  std::set<std::string_view> broken;
  std::string reports;
  for (const Finding& finding : result.findings)
    if (finding.breach) {
      broken.insert(name_of(finding.breach->obligation));
      reports += fmt::format("{}; {}\n", finding.breach->what, fmt::join(fault_texts(finding.scenario), "; "));
    }
  INFO(reports);
  CHECK(result.is_complete(1));
  CHECK(broken == expected);
}

TEST_CASE("under any single fault, a built-in lock breaks only what is documented", "[explore][exhaustive]") {
  // See docs/known-failures.md.
  const std::map<std::string_view, std::set<std::string_view>> known = {
      {"setnx", {"expiry", "ownership"}},
      {"setnx-expire", {"expiry", "ownership"}},
      {"setnx-expire-always", {"expiry", "ownership"}},
      {"set-blind-del", {"ownership"}},
      {"set-get-del", {"ownership"}},
      {"etcd-mutex", {"ownership"}},
      {"etcd-mutex-3.4", {"ownership"}},
      {"zookeeper-node", {"ownership"}},
      {"redisson-fair-lock", {"availability"}},
      {"redisson-write-lock", {"availability"}},
      {"redisson-semaphore", {"availability"}},
      {"redisson-permit-semaphore", {"availability"}},
      {"redisson-redlock", {"availability"}},

      {"node-redlock", {"elapsed_time", "validity"}},
      {"redsync", {"ownership"}},
      {"redlock-py", {"availability", "validity"}},
      {"redlock-net", {"renewal"}},
      {"laravel-scheduler", {"ownership"}},
      {"sidekiq-unique-jobs", {"expiry"}}};
  for (const Algorithm& lock : algorithms()) {
    CAPTURE(lock.name);
    Json json = two_workers_json();
    const bool is_single = lock.service == "sql" || (lock.service == "redis" && !lock.majority);
    json["nodes"] = {{"service", lock.service}, {"count", is_single ? 1 : 3}};
    json["algorithm"] = {{"name", lock.name}};
    if (lock.is_latch || lock.is_election || lock.grants_once) continue;
    if (lock.uses("ttl"))
      json["algorithm"]["ttl"] = format_duration(std::clamp<Duration>(10s, lock.ttl_min, lock.ttl_max));
    if (lock.uses("retry_delay")) json["algorithm"]["retry_delay"] = {{"uniform", {"500ms", "1s"}}};
    check_accusations(contract::parse(json), every_single_fault(),
                      known.contains(lock.name) ? known.at(lock.name) : std::set<std::string_view>());
  }
}

TEST_CASE("under any single fault, the shipped Lua locks break nothing in the suite", "[explore][exhaustive]") {
  for (const auto& file : std::filesystem::directory_iterator(LOCKSTEP_SOURCE_DIR "/examples/lua")) {
    const std::string name = file.path().filename();
    CAPTURE(name);
    Options options = every_single_fault();
    options.has_suite = true;
    options.random_runs = 400;
    check_accusations(scenario_of_script(text_of_lock("examples/lua/" + name)).value(), options, {});
  }
}

TEST_CASE("no correct Lua lock is accused under random schedules of several faults", "[explore][exhaustive]") {
  for (const std::string folder : {"examples/lua/", "tests/search/explore/locks/"})
    for (const auto& file : std::filesystem::directory_iterator(LOCKSTEP_SOURCE_DIR "/" + folder)) {
      const std::string name = file.path().filename();
      if (folder != "examples/lua/" && !name.starts_with("correct-")) continue;
      // Like etcd's own mutex, these two fail if requests are reordered: see docs/known-failures.md.
      if (name == "correct-etcd-key.lua" || name == "correct-etcd-queue.lua") continue;
      // Clock faults keep a lease valid for long, and so need the late requests of a link fault to matter.
      for (const char* menu : {"default", "partition,stall,drift"}) {
        Options options = with_menu(menu, 3);
        options.has_suite = true;
        options.aims = options.finishes = false;
        options.random_runs = 1500;
        options.jobs = 2;
        const Result result = search(scenario_of_script(text_of_lock(folder + name)).value(), options);
        CHECK(result.random.runs > options.random_runs);
        for (const Finding& one : result.findings)
          if (one.breach)
            FAIL_CHECK(fmt::format("{}: {}; {}", name, one.breach->what, fmt::join(fault_texts(one.scenario), "; ")));
      }
    }
}

TEST_CASE("a key that a cluster restores after losing its delete is not the lock's mistake", "[explore]") {
  Json json = Json::parse(R"({"duration": "100s", "nodes": {"service": "zookeeper", "count": 3},
    "clients": {"alice": {"does": [{"acquire": "job"}, {"work": "4s"}, {"release": "job"}, {"sleep": "1h"}]},
                "bob": {"starts": "10s", "does": [{"acquire": "job"}]}},
    "faults": [{"at": "2120ms", "crash": "n3", "for": "5s"}, {"at": "7s", "restart": "n1", "data": "lost"}]})");
  json["algorithm"] = {
      {"lua", text_of_lock("examples/lua/zookeeper-queue.lua")}, {"ttl", "10s"}, {"retry_count", "forever"}};
  const Scenario scenario = contract::parse(json);
  int stuck = 0;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    const Run done = run(scenario, {.seed = seed});
    stuck += violated_checks(done)[static_cast<std::size_t>(Check::stuck_lock)] ? 1 : 0;
    CHECK_FALSE(analysis::breach_of_script(scenario, done));
  }
  CHECK(stuck > 0);
}

TEST_CASE("the causes of a correct Lua lock's failures are true, and do not accuse it", "[explore][exhaustive]") {
  using enum Mechanism;
  const std::set<Mechanism> accusing = {granted_while_held, disjoint_quorums, foreign_delete, foreign_overwrite,
                                        foreign_renewal,    self_blocked,     livelock,       unknown};
  std::set<Mechanism> seen;
  for (const std::string folder : {"examples/lua/", "tests/search/explore/locks/"})
    for (const auto& file : std::filesystem::directory_iterator(LOCKSTEP_SOURCE_DIR "/" + folder)) {
      const std::string name = file.path().filename();
      if (folder != "examples/lua/" && !name.starts_with("correct-")) continue;
      Options options = with_menu("default", 3);
      options.has_suite = true;
      options.aims = false;
      options.random_runs = 600;
      options.jobs = 2;
      for (const Finding& one : search(scenario_of_script(text_of_lock(folder + name)).value(), options).findings) {
        if (one.breach || one.only_blocks) continue;
        const Run done = run(one.scenario);
        const Failure failure = with_tested_cause(one.scenario, done, failures_in(done).at(0));
        const lockstep::testing::CauseOracle oracle(one.scenario, done, done.violations[failure.violation]);
        const auto objections = oracle.check_evidence(name_of(failure.mechanism), failure.cause);
        CAPTURE(name, failure.cause, objections, to_json(one.scenario).dump());
        CHECK(objections.empty());
        std::set<std::size_t> named;
        for (const CauseFault& told : failure.steps.faults)
          if (told.occurrence) named.insert(told.occurrence->fault);
        CHECK(oracle.missing_faults(named).empty());
        CHECK_FALSE(accusing.contains(failure.mechanism));
        seen.insert(failure.mechanism);
      }
    }
  CHECK(seen.size() >= 12);
}

TEST_CASE("the twins of locks with a distant mistake are not accused", "[explore][long]") {
  const std::string lock =
      GENERATE("etcd-epoch", "etcd-own-lease", "redlock-retries", "semaphore", "watchdog-flags", "zk-protected");
  CAPTURE(lock);
  const Scenario scenario =
      scenario_of_script(text_of_lock("tests/search/explore/locks/correct-" + lock + ".lua")).value();
  CHECK(search_suite(scenario, with_menu("default"), 2000).own_failures() == 0);
}

Json on_etcd_with(const std::string& script, std::string_view faults) {
  Json json = two_workers_json(
      R"({"duration": "120s", "nodes": {"service": "etcd", "count": 1}, "algorithm": {"name": null}})");
  json["algorithm"]["lua"] = script;
  for (Json& client : json["clients"]) client["does"].push_back({{"sleep", "1h"}});
  json["faults"] = Json::parse(faults);
  return json;
}

std::string breach_text(const Json& json) {
  const Scenario scenario = contract::parse(json);
  return broken_obligation_text(scenario, run(scenario));
}

TEST_CASE("a watch on etcd resumes after a power loss", "[explore]") {
  const std::string trigger = GENERATE(R"("at": "1s")", R"("when": {"client": "bob", "sends": "Watch"})");
  const std::string length = GENERATE("1s", "30s");  // the latter outlasts the session and its keep-alives
  const Json json = on_etcd_with(text_of_lock("tests/search/explore/locks/correct-etcd-epoch.lua"),
                                 "[{" + trigger + R"(, "power_loss": "n1", "for": ")" + length + "\"}]");
  CHECK(breach_text(json).empty());
  CHECK(contract::acquisitions_of(run(contract::parse(json)), "bob").at(0).granted);
}

TEST_CASE("only a power loss excuses an idle client's endless watch", "[explore]") {
  const auto breach_after = [](const std::string& fault) {
    return breach_text(on_etcd_with(R"(service = "etcd"
      function acquire(name)
        if etcd.get(name).count > 0 then etcd.watch(name, { only = "put" }) end
        local id = etcd.grant(ttl)
        return etcd.txn({ success = { { put = name, value = "", lease = id } } }) and { id = id }
      end
      function release(lease) return etcd.revoke(lease.id) end)",
                                    R"([{"at": "1s", "for": "1ms", ")" + fault + R"(": "n1"}])"));
  };
  CHECK(breach_after("power_loss").empty());
  CHECK_THAT(breach_after("pause"), ContainsSubstring("availability"));
}

TEST_CASE("a lock is not called free while the waiter's own key blocks it", "[explore]") {
  const std::string text = breach_text(on_etcd_with(R"(service = "etcd"
      function acquire(name)
        local has_waited = etcd.get(name).count > 0 and etcd.watch(name, { only = "delete" })
        etcd.txn({ compare = { { key = name, target = "create", value = 0 } },
                   success = { { put = name, value = "", lease = etcd.session() } } })
        if has_waited then etcd.watch(name, { only = "delete" }) end
        return { name = name }
      end
      function release(lease) return etcd.delete(lease.name) end)",
                                                    "[]"));
  CHECK_THAT(text, ContainsSubstring("no client held the lock") && ContainsSubstring("the oldest key was its own"));
}

TEST_CASE("a put that drops the key's lease breaks expiry", "[explore]") {
  const std::string text = breach_text(on_etcd_with(R"(service = "etcd"
      function acquire(name)
        local reply = etcd.txn({ compare = { { key = name, target = "create", value = 0 } },
                                 success = { { put = name, value = "", lease = etcd.session() } } })
        return reply.succeeded and etcd.txn({ success = { { put = name, value = "held" } } }) and { name = name }
      end
      function release(lease) return etcd.delete(lease.name) end)",
                                                    "[]"));
  CHECK_THAT(text, ContainsSubstring("expiry: alice's key has no lease") && ContainsSubstring("script:5"));
}

TEST_CASE("a renewal that renews nothing is blamed at its own request", "[explore]") {
  const std::string text = breach_text(on_etcd_with(R"(service = "etcd"
      function acquire(name)
        local lease = { valid_until = now() + ttl, id = etcd.grant(ttl) }
        if not etcd.txn({ compare = { { key = name, target = "create", value = 0 } },
                          success = { { put = name, value = "", lease = lease.id } } }).succeeded then return false end
        spawn(function() sleep(500) lease.valid_until = now() + ttl
          etcd.grant(ttl)
          renewed(lease) end)
        return lease
      end
      function release(lease) return etcd.revoke(lease.id) end)",
                                                    "[]"));
  CHECK_THAT(text, ContainsSubstring("validity") && ContainsSubstring("script:7"));
}

TEST_CASE("a put on another client's key overwrites it", "[explore]") {
  const Json json = on_etcd_with(R"(service = "etcd"
      function acquire(name)
        return etcd.txn({ success = { { put = name, value = "", lease = etcd.session() } } }) and { name = name }
      end
      function release(lease) return etcd.delete(lease.name) end)",
                                 "[]");
  CHECK_THAT(breach_text(json), ContainsSubstring("bob overwrote alice's key"));
  const Run done = run(contract::parse(json));
  const auto release = std::ranges::find(done.violations, Check::foreign_release, &Violation::check);
  REQUIRE(release != done.violations.end());
  CHECK_THAT(release->text, ContainsSubstring("which bob had created"));
}

TEST_CASE("a shared lock whose key expires under its readers is told so", "[explore]") {
  const Scenario scenario = scenario_of_script(R"(terms = { shared = true }
    local add = [[local old = redis.call("GET", KEYS[1])
      if not old then return redis.call("SET", KEYS[1], ARGV[1], "PX", ARGV[2]) end
      return old == "r" and ARGV[1] == "r"]]
    function acquire(name, shared)
      local lease = { valid_until = now() + ttl }
      return redis.call("EVAL", add, 1, name, shared and "r" or "w", ttl) and lease
    end
    function release(lease) return true end)")
                                .value();
  std::string text;
  for (const Finding& one : search_suite(scenario, with_menu("pause"), 200).findings)
    if (one.breach) text += one.breach->what;
  CHECK_THAT(text, ContainsSubstring("the key \"job\" had expired on n1"));
}

TEST_CASE("a lost wake-up is reported once, at the line that waits", "[explore][long]") {
  const Scenario scenario = scenario_of_script(R"(function acquire(name)
      local lease = { name = name, token = random_token() }
      if not redis.subscribe("free") then return nil end
      if redis.call("SET", name, lease.token, "NX", "PX", ttl) then return lease end
      redis.next_message()
    end
    function release(lease)
      redis.call("DELEX", lease.name, "IFEQ", lease.token)
      return redis.call("PUBLISH", "free", 1)
    end)")
                                .value();
  Options options = with_menu("crash,step_clock", 2);
  options.aims = false;
  options.random_runs = 1000;
  const Result result = search(scenario, options);
  CHECK(result.findings.at(0).breach.value().line == 5);
  for (const Finding& one : result.findings) CHECK((one.breach || one.failure.mechanism != Mechanism::lost_wakeup));
}

TEST_CASE("a late request that blocks a lock for ever breaks availability", "[explore]") {
  std::string script = text_of_lock("examples/lua/etcd-mutex.lua");
  const auto breach_of = [](const std::string& lua) {
    Json json = on_etcd_with(lua, R"([{"when": {"client": "alice", "sends": "Txn"}, "pause": "n2", "for": "8s"}])");
    json["nodes"]["count"] = 3;
    json["clients"]["bob"]["starts"] = "15s";
    std::string text;
    for (const char* node : {"n1", "n2", "n3"}) {
      json["faults"][0]["pause"] = node;
      text += breach_text(json);
    }
    return text;
  };
  CHECK(breach_of(script).empty());
  CHECK_THAT(breach_of(script + "function cancel() end"),
             ContainsSubstring("availability") && ContainsSubstring("alice had a key"));
}

TEST_CASE("a hold ends with the session that owns its key", "[explore][long]") {
  const std::string script = R"(service = "etcd"
    function acquire(name)
      local session = etcd.session()
      local reply = session and etcd.txn({ compare = { { key = name, target = "create", value = 0 } },
                                           success = { { put = name, value = "", lease = session } } })
      sleep(100)
      etcd.session()
      return reply and reply.succeeded
    end
    function release() return true end)";
  Json json = on_etcd_with(script, R"([{"at": "50ms", "pause": "alice", "for": "15s"}])");
  json["clients"]["alice"]["does"][2]["work"] = json["clients"]["bob"]["does"][2]["work"] = "200s";
  const Summary summary = contract::summary_of(json);
  CHECK(summary.violation_counts[static_cast<std::size_t>(Check::mutual_exclusion)] > 0);
  CHECK(summary.violation_counts[static_cast<std::size_t>(Check::lease_overlap)] == 0);
}

TEST_CASE("a lease on etcd may last as long as its key's present lease, and no longer", "[explore]") {
  const auto conclusion_with = [](const std::string& renewal, const std::string& counted_from) {
    Json json = on_etcd_with(R"(service = "etcd"
      function acquire(name)
        local lease = { name = name, valid_until = now() + ttl }
        lease.id = etcd.grant(ttl)
        return etcd.txn({ compare = { { key = name, target = "create", value = 0 } },
                          success = { { put = name, value = "", lease = lease.id } } }).succeeded and lease
      end
      function release(lease) return etcd.revoke(lease.id) end
      function extend(lease)
        local asked = now() )" + renewal +
                                 " lease.valid_until = " + counted_from + " + ttl return lease end",
                             "[]");
    json["algorithm"]["extension"] = {{"every", "3s"}};
    json["clients"]["alice"]["does"][2]["work"] = "25s";
    const Scenario scenario = contract::parse(json);
    return analysis::verdict_with_breach(scenario, run(scenario)).conclusion;
  };
  for (const char* renewal : {"etcd.keep_alive(lease.id)",
                              "lease.id = etcd.grant(ttl) "
                              "etcd.txn({ success = { { put = lease.name, value = '', lease = lease.id } } })"}) {
    CHECK_THAT(conclusion_with(renewal, "asked"),
               ContainsSubstring("No violation") && !ContainsSubstring("obligation"));
    CHECK_THAT(conclusion_with(renewal, "lease.valid_until"), ContainsSubstring("validity: alice's lease, renewed"));
  }
}

TEST_CASE("a finding is named after the cause that `run` gives for it", "[explore][long]") {
  Options options = with_menu("default", 3);
  options.has_suite = true;
  options.aims = false;
  options.random_runs = 300;
  for (const std::string lock : {"watchdog-flags", "redlock-retries"}) {
    const Result result = search(
        scenario_of_script(text_of_lock("tests/search/explore/locks/correct-" + lock + ".lua")).value(), options);
    CHECK(result.findings.size() > 3);
    for (const Finding& one : result.findings)
      if (one.is_violation && !one.only_blocks)
        CHECK(name_of(one.mechanism()) ==
              name_of(with_tested_cause(one.scenario, run(one.scenario), one.failure).mechanism));
  }
}

TEST_CASE("of two keys that fit equally, neither is judged", "[explore]") {
  const std::string script = R"(
    function acquire(name)
      redis.call("SET", "seen:" .. name, random_token(), "NX", "PX", ttl)
      return redis.call("SET", "lock:" .. name, random_token(), "NX", "PX", ttl) and true
    end
    function release(lease) return redis.call("DEL", "seen:" .. lease.name, "lock:" .. lease.name) end)";
  const analysis::Contract guessed = analysis::contract_of(scenario_of_script(script).value());
  CHECK(guessed.key == analysis::Contract::Key::none);
  CHECK_THAT(guessed.warnings.at(0), ContainsSubstring("key_prefix"));
  CHECK(analysis::contract_of(scenario_of_script("key_prefix = 'lock:'" + script).value()).key ==
        analysis::Contract::Key::on_each_node);
}

TEST_CASE("a broken obligation that only blocks leaves the other failures listed", "[explore]") {
  const Scenario scenario = two_workers(R"({"nodes": {"count": 1}, "algorithm": {"name": "setnx", "ttl": null}})");
  const Result result = search(scenario, fixed_if_quick(with_menu("crash")));
  CHECK(result.findings.at(0).breach.value().obligation == analysis::Obligation::expiry);
  CHECK(result.violated()[static_cast<std::size_t>(Check::mutual_exclusion)]);
}

TEST_CASE("a nested acquire that reaches no server is no deadlock", "[explore]") {
  const auto has_deadlock = [](const std::string& faults) {
    return violated_checks(run(with_lua("correct-set-nx-px", R"({"nodes": {"count": 1}, "faults": )" + faults + R"(,
      "clients": {"alice": {"does": [{"acquire": "job"}, {"work": "1s"}, {"acquire": "job"}]}}})")))
        [static_cast<std::size_t>(Check::deadlock)];
  };
  CHECK(has_deadlock("[]"));
  CHECK_FALSE(has_deadlock(R"([{"at": "100ms", "crash": "n1"}])"));
  CHECK_FALSE(has_deadlock(R"([{"at": "100ms", "stall": [["n1"], ["alice"]], "one_way": true}])"));
}

TEST_CASE("a semaphore that prunes a dead holder's permit makes no foreign release", "[explore]") {
  const Run done = run(with_lua("correct-semaphore", R"({"nodes": {"count": 1},
    "faults": [{"at": "1s", "crash": "alice"}], "clients": {"bob": {"starts": "12s"}}})"));
  const auto facts = done.trace.facts().first(contract::acquisitions_of(done, "bob").at(0).granted.fact);
  CHECK(std::any_of(facts.begin(), facts.end(), [](const Fact& one) { return one.kind == FactKind::key_deleted; }));
  CHECK(done.violations.empty());
}

TEST_CASE("a nested acquire that only counts has its outer hold's key and lease", "[explore]") {
  const auto with = [](const std::string& fault) {
    return with_lua("correct-local-count", R"({"nodes": {"count": 1}, "faults": [)" + fault + R"(],
      "clients": {"bob": {"starts": "11s"}, "alice": {"does": [{"acquire": "job"}, {"work": "4s"}, {"acquire": "other"},
        {"acquire": "job"}, {"work": "9s"}, {"release": "job"}, {"work": "1s"}, {"release": "job"}]}}})");
  };
  const Scenario emptied = with(R"({"at": "1s", "crash": "n1", "for": "1s"})"), calm = with("");
  CHECK(broken_obligation_text(emptied, run(emptied)).empty());
  const Summary summary = summarise_with_cause(calm, run(calm));
  CHECK(summary.violation_counts[static_cast<std::size_t>(Check::mutual_exclusion)] == 1);
  CHECK_THAT(summary.cause, ContainsSubstring("at 10.000 s, alice's lease expires"));
}

TEST_CASE("a client inherits the script under its own options", "[explore]") {
  const Scenario scenario =
      with_lua("correct-set-nx-px", R"({"nodes": {"count": 1}, "clients": {"alice": {"algorithm": {"ttl": "30s"}}}})");
  CHECK(contract::acquisitions_of(run(scenario), "alice").at(0).granted);
  CHECK(scenario.clients.at(0).algorithm.value().ttl == 30s);
}

}  // namespace
}  // namespace lockstep::explore
