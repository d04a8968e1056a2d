// No pass without evidence: locks that do nothing useful fail, and a pass says what it exercised.
#include <catch2/generators/catch_generators.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "lab/report/summary.hpp"
#include "lab/scenario/format/warnings.hpp"
#include "lab/search/explore/report.hpp"
#include "tests/algorithms/user/support.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::test::evidence {
namespace {

using analysis::CheckStatus;
using Catch::Matchers::ContainsSubstring;
using Result = analysis::TestResult;

const std::string good_acquire = R"(local token = random_token()
  return redis.call("SET", key(name), token, "NX", "PX", ttl) and { token = token })";
const std::string good_release = R"(return redis.call("EVAL",
  "return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1]) or 0", 1, key(lease.name), lease.token))";
const std::string blind_release = R"(return redis.call("DEL", key(lease.name)))";
const std::string patient = R"({"algorithm": {"retry_count": "forever", "retry_delay": "1s"}})";

std::string lock_with(const std::string& acquire, const std::string& release, const std::string& key = "name") {
  return "function key(name) return " + key + " end\nfunction acquire(name) " + acquire +
         " end\nfunction release(lease) " + release + " end";
}

Scenario scenario_with(const std::string& lua, std::initializer_list<std::string> patches) {
  Json json = two_clients(lua);
  for (const std::string& patch : patches) json.merge_patch(Json::parse(patch));
  return scenario_of(json);
}

explore::Exploration searched(const Scenario& scenario, const std::string& menu,
                              const std::vector<std::string>& checks = {}, const explore::Timing& timing = {}) {
  std::vector<std::string> problems;
  explore::Exploration search{scenario,
                              {.menu = explore::parse_menu(menu, problems), .max_faults = 1, .timing = timing}};
  REQUIRE(problems.empty());
  REQUIRE(explore::choose_properties(checks, scenario, search.options).empty());
  search.result = explore::search(scenario, search.options);
  return search;
}

Result result_of(const explore::Exploration& search) { return explore::Report{search}.verdict().result; }

analysis::CheckVerdict verdict_on(Check check, const Scenario& scenario) {
  return analysis::verdict_of(scenario, run(scenario)).checks.at(static_cast<std::size_t>(check));
}

TEST_CASE("a lock that does nothing useful fails the search, whatever is asked for") {
  const std::string without_expiry = R"(return redis.call("SET", name, "x", "NX") and {})";
  const auto [lua, what] = GENERATE_COPY(table<std::string, std::string>({
      {lock_with("return false", good_release), "no client acquires"},
      {lock_with(R"(return redis.call("SET", name, "x", "NX", "PX", ttl) == 1)", good_release), "no client acquires"},
      {lock_with("while true do sleep(1000) end", good_release), "no client acquires"},
      {lock_with(without_expiry, "return true"), "bob cannot acquire"},
      {lock_with(R"(if redis.call("INCR", "seen") > 1 then return false end )" + good_acquire, good_release),
       "bob cannot acquire"},
      {lock_with(without_expiry, "while true do sleep(1000) end"), "bob cannot acquire"},
      {lock_with(good_acquire, R"(redis.call("DEL", lease.name) while true do sleep(1000) end)"), "never returns"},
  }));
  const std::string retries = GENERATE(as<std::string>(), "{}", patient);
  const std::vector<std::string> checks =
      GENERATE(std::vector<std::string>{}, std::vector<std::string>{"mutual_exclusion"});
  CAPTURE(lua, retries, checks);
  const explore::Timing timing = quick::or_full(explore::fixed_timing, {});
  const explore::Exploration search = searched(scenario_with(lua, {retries}), "pause<=1ms", checks, timing);
  CHECK(result_of(search) == Result::failed);
  CHECK_THAT(search.result.no_progress, ContainsSubstring(what));
  CHECK(result_of(searched(scenario_with(lock_with(good_acquire, good_release), {retries}), "pause<=1ms", checks,
                           timing)) == Result::held);
}

TEST_CASE("a standby behind a healthy holder is no failure, and does not shorten the runs") {
  const std::string duration = GENERATE("30s", "5min");
  const Scenario scenario = scenario_of(Json::parse(R"({"duration": ")" + duration + R"(",
    "algorithm": {"name": "set-token", "ttl": "10s", "retry_delay": "1s", "extension": {"every": "3s"}},
    "clients": {"leader": {"does": [{"acquire": "job"}, {"work": "1h"}]},
                "standby": {"starts": "1s", "does": [{"acquire": "job"}, {"work": "1h"}]}}})"));
  const explore::Exploration search = searched(scenario, "pause<=1s");
  CHECK(result_of(search) == Result::held);
  CHECK(search.result.horizon > 60s);
  CHECK_THAT(analysis::verdict_of(scenario, run(scenario)).caveats.at(0),
             ContainsSubstring("standby is still waiting"));
}

TEST_CASE("a wait is harmless only if it ends when its fault ends") {
  const std::string ttl = GENERATE("forever", "10s");
  Json json = Json::parse(R"({"duration": "5min",
    "algorithm": {"name": "set-blind-del", "retry_count": 0, "node_timeout": "20s"},
    "clients": {"a": {"does": [{"acquire": "job"}, {"work": "1s"}, {"release": "job"}]},
                "b": {"starts": "70s", "does": [{"acquire": "job"}, {"work": "1s"}, {"release": "job"}]}}})");
  json["algorithm"]["ttl"] = ttl;
  const explore::Result result = searched(scenario_of(json), "pause<=25s").result;
  CHECK(result.violated()[static_cast<std::size_t>(Check::stuck_lock)] == (ttl == "forever"));
}

TEST_CASE("a search is no pass if it never began, exercised nothing that was asked for, or falls short") {
  const Scenario scenario = scenario_with(lock_with(good_acquire, good_release), {patient});
  CHECK(result_of(searched(scenario, "pause<=1ms", {"token_order"})) == Result::not_tested);
  CHECK(result_of(searched(scenario, "pause<=1ms", {"foreign_release"})) == Result::not_tested);
  CHECK(result_of(searched(scenario, "pause", {"foreign_release"})) == Result::held);

  explore::Exploration search = searched(scenario, "pause<=1ms");
  search.options.required_faults = 1;
  CHECK(result_of(search) == Result::held);
  search.options.required_faults = 2;
  CHECK(result_of(search) == Result::not_tested);
  search.options.required_faults = 0;
  search.options.should_stop = [] { return true; };
  search.result = explore::search(scenario, search.options);
  CHECK(result_of(search) == Result::not_tested);
}

TEST_CASE("a check that could not have failed is not exercised, with the reason") {
  const std::string good = lock_with(good_acquire, good_release);
  CHECK(verdict_on(Check::mutual_exclusion, scenario_with(good, {})).status == CheckStatus::held);
  CHECK(
      verdict_on(Check::mutual_exclusion, scenario_with(good, {R"({"clients": {"bob": {"starts": "5s"}}})"})).reason ==
      "no two clients competed");
  CHECK(verdict_on(Check::mutual_exclusion, scenario_with(lock_with("return false", ""), {})).reason ==
        "no client acquired a lock");
  CHECK(verdict_on(Check::mutual_exclusion, scenario_with(lock_with("return true", ""), {})).status ==
        CheckStatus::violated);
  CHECK(verdict_on(Check::token_order, scenario_with(good, {patient})).reason == "no token was issued");
  CHECK(
      verdict_on(Check::foreign_release,
                 scenario_with("key_prefix = 'other:' " + lock_with(good_acquire, good_release, "'lock:' .. name"), {}))
          .reason == "the lock's key is unknown");
  CHECK(verdict_on(Check::stuck_lock, scenario_with(good, {patient})).reason ==
        "the run is too short for a wait of 60 s");
  const std::string longer = R"({"duration": "2min"})";
  CHECK(verdict_on(Check::stuck_lock, scenario_with(good, {longer})).reason ==
        "every client gives up within the bound of 60 s");
  CHECK(verdict_on(Check::stuck_lock, scenario_with(good, {longer, patient})).status == CheckStatus::held);
}

TEST_CASE("the verdict of a run names a client without its lock and a fault that never fired") {
  const auto conclusion = [](std::initializer_list<std::string> patches) {
    const Scenario scenario = scenario_with(lock_with(good_acquire, good_release), patches);
    return summarise(scenario, run(scenario)).conclusion;
  };
  CHECK(conclusion({patient}) == "No violation.");
  CHECK(conclusion({}) == "No violation, but bob never acquired \"job\".");
  CHECK(conclusion({patient, R"({"duration": "1500ms"})"}) ==
        "No violation, but bob is still waiting for \"job\" at the end, after 500 ms.");
  CHECK_THAT(
      conclusion(
          {patient, R"({"faults": [{"when": {"process": "alice", "acquired": "job", "nth": 2}, "crash": "alice"}]})"}),
      ContainsSubstring("never fired"));
}

TEST_CASE("a fix is not praised while a client waits for a lock that is never released") {
  Json json = Json::parse(R"({"duration": "20s", "nodes": {"service": "sql"}, "algorithm": "sql-for-update",
    "expect": {"sometimes": ["deadlock"]}, "clients": {
      "alice": {"does": [{"acquire": "a"}, {"acquire": "b"}, {"work": "1s"}, {"release": "b"}]},
      "bob": {"starts": "500ms", "does": [{"acquire": "a"}, {"work": "1s"}, {"release": "a"}]}}})");
  const auto judged = [&json] { return judgement_of(scenario_of(json), run(scenario_of(json))); };
  CHECK_THAT(judged().sentence, ContainsSubstring("bob waits for ever for \"a\", which alice never releases"));
  CHECK_FALSE(judged().is_good());
  json["clients"]["alice"]["does"].push_back({{"release", "a"}});
  CHECK(judged().result == Judgement::Result::mended);
}

const std::string overrun = R"({"faults": [{"at": "1s", "pause": "alice", "for": "9500ms"}]})";

TEST_CASE("a Redis lock's key is learned from what its acquire wrote") {
  const std::string key = GENERATE("name", "'lock:' .. name", "name .. ':lock'", "'{' .. name .. '}:lock'", "'mutex'");
  const std::string counter =
      GENERATE("", "redis.call('INCR', name .. ':count') ", "redis.call('SET', 'waiting:' .. name, 1, 'PX', ttl) ",
               "redis.call('INCR', 'n') redis.call('PEXPIRE', 'n', 99999) ");
  CAPTURE(key, counter);
  const auto status = [&](const std::string& release) {
    return verdict_on(Check::foreign_release,
                      scenario_with(lock_with(counter + good_acquire, release, key), {patient, overrun}))
        .status;
  };
  CHECK(status(blind_release) == CheckStatus::violated);
  CHECK(status(good_release) == CheckStatus::held);
}

TEST_CASE("so is the key of a lock on etcd or ZooKeeper") {
  const std::string lua = GENERATE(
      R"(service = "etcd"
      function acquire(name)
        local key = "locks/" .. name .. ".lock"
        local reply = etcd.txn({compare = {{key = key, target = "create", value = 0}}, success = {{put = key, lease = etcd.session()}}})
        return reply and reply.succeeded and {key = key}
      end
      function release(lease) return etcd.delete(lease.key) end)",
      R"(service = "zookeeper"
      function acquire(name) return zookeeper.create("/lock-" .. name, "", {ephemeral = true}) and {} end
      function release(lease) return zookeeper.delete("/lock-" .. lease.name) end)");
  const std::string service = lua.find("etcd") == std::string::npos ? "zookeeper" : "etcd";
  const Scenario scenario = scenario_with(lua, {patient, R"({"nodes": {"service": ")" + service + R"("},
    "clients": {"bob": {"does": [{"acquire": "job"}, {"work": "20s"}]}}, "faults": [{"at": "1s", "pause": "alice", "for": "20s"}]})"});
  CHECK(verdict_on(Check::foreign_release, scenario).status == CheckStatus::violated);
}

TEST_CASE("tokens are in the order of the service's grants, not of the replies") {
  const auto violates_order = [](const std::string& acquire, const std::vector<std::string>& checks) {
    const Scenario scenario = scenario_with(lock_with(acquire, good_release), {patient});
    return searched(scenario, "pause", checks, quick::or_full(explore::fixed_timing, {}))
        .result.violated()[static_cast<std::size_t>(Check::token_order)];
  };
  const std::vector<std::string> checks = GENERATE(std::vector<std::string>{}, std::vector<std::string>{"token_order"});
  const std::string atomic = R"lua(local token = random_token()
    local count = redis.call("EVAL", "return redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) and redis.call('INCR', KEYS[2])",
                             2, name, "count", token, ttl)
    return count and { token = token, fencing_token = count })lua";
  const std::string apart = R"lua(local token = random_token()
    if not redis.call("SET", name, token, "NX", "PX", ttl) then return false end
    return { token = token, fencing_token = redis.call("INCR", "count") })lua";
  CHECK_FALSE(violates_order(atomic, checks));
  CHECK(violates_order(apart, checks));
}

TEST_CASE("a lock that serves one client only fails, also while that client keeps taking it") {
  const std::string loop = R"({"does": [{"loop": [{"acquire": "job", "within": "3s", "if_refused": "next_round"},
                                                  {"work": "2s"}, {"release": "job"}, {"sleep": "3s"}]}]})";
  const std::string clients = R"({"clients": {"alice": )" + loop + R"(, "bob": )" + loop + "}}";
  const std::string first_only = R"lua(me = me or random_token() redis.call("SET", "first", me, "NX")
    if redis.call("GET", "first") ~= me then return false end )lua";
  const Scenario selfish = scenario_with(lock_with(first_only + good_acquire, good_release), {patient, clients});
  CHECK_THAT(analysis::find_blocking_lock(selfish).value().what, ContainsSubstring("bob never gets"));
  CHECK_FALSE(analysis::find_blocking_lock(scenario_with(lock_with(good_acquire, good_release), {patient, clients})));
}

TEST_CASE("a slow retry is progress, and a refused INCR makes nobody the owner of a key") {
  const std::string slow = R"({"algorithm": {"retry_count": "forever", "retry_delay": "5min"}})";
  CHECK_FALSE(analysis::find_blocking_lock(scenario_with(lock_with(good_acquire, good_release), {slow})));
  const std::string counting = lock_with(R"(return redis.call("INCR", name) == 1)", blind_release);
  CHECK(run(scenario_with(counting, {patient})).violations.empty());
}

TEST_CASE("an expected number is a property of the search") {
  const Scenario scenario = scenario_of(Json::parse(R"({"duration": "1min", "nodes": {"service": "etcd"},
    "algorithm": "kubernetes-election", "expect": {"numbers": {"abandoned": "== 0", "acquisitions": "== 1"}},
    "clients": {"leader": {"does": [{"acquire": "job"}, {"work": "1h"}, {"release": "job"}]}}})"));
  CHECK(result_of(searched(scenario, "pause<=1s")) == Result::held);
  CHECK(searched(scenario, "pause<=1s").options.expectations.size() == 1);
  CHECK(searched(scenario, "pause<=1s", {"expect"}).options.expectations.size() == 2);
  const explore::Result result = searched(scenario, "crash<=30s").result;
  REQUIRE(result.violations() == 1);
  const explore::Finding& found = result.findings.front();
  CHECK(found.name() == "expect.abandoned");
  CHECK(summarise(found.scenario, run(found.scenario)).number("abandoned") == 1);
  CHECK(summarise(found.scenario, run(found.scenario)).ok());
}

TEST_CASE("a lock that was free at each tick but one is not unavailable") {
  const Run done = run(scenario_of(Json::parse(R"({"duration": "20min",
    "algorithm": {"name": "set-token", "ttl": "30s", "retry_count": 0},
    "jobs": {"every": "5min", "takes": "1s", "workers": 2, "lock": "all"},
    "faults": [{"at": "299s", "crash": "n1", "for": "2s"}]})")));
  CHECK(violates(done, Check::never_ran));
  CHECK_FALSE(violates(done, Check::stuck_lock));
}

TEST_CASE("a setting that the server replaces is reported with the value in force") {
  const auto [service, algorithm, warning] = GENERATE(table<std::string, std::string, std::string>({
      {"zookeeper", R"({"name": "curator-mutex", "ttl": "2min"})", "The ttl in force is 40s, not 2min"},
      {"zookeeper", R"({"name": "curator-mutex", "ttl": "1s"})", "The ttl in force is 4s, not 1s"},
      {"zookeeper", R"({"name": "curator-mutex", "ttl": "30s"})", ""},
      {"etcd", R"({"name": "etcd-mutex", "ttl": "1s"})", "The ttl in force is 2s, not 1s"},
      {"consul", R"({"name": "consul-lock", "lock_delay": "0s"})", "The lock_delay in force is 15s, not 0s"},
      {"consul", R"({"name": "consul-lock", "lock_delay": "1s"})", ""},
  }));
  const std::vector<std::string> warnings =
      warnings_of(scenario_of({{"nodes", {{"service", service}}},
                               {"algorithm", Json::parse(algorithm)},
                               {"clients", Json::parse(R"({"a": {"does": [{"acquire": "job"}]}})")}}));
  REQUIRE(warnings.size() == (warning.empty() ? 0 : 1));
  if (!warning.empty()) CHECK_THAT(warnings.front(), ContainsSubstring(warning));
}

}  // namespace
}  // namespace lockstep::test::evidence
