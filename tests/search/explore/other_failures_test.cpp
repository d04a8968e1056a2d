// What is said of a user's lock beside its bug rests on tested faults.
#include <catch2/generators/catch_generators.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <set>

#include "lab/analysis/cause/tested_cause.hpp"
#include "lab/analysis/contract/breach_cause.hpp"
#include "tests/search/explore/support.hpp"

namespace lockstep::explore {
namespace {

using Catch::Matchers::ContainsSubstring;

std::string changed_lock(const std::string& name, const std::string& from, const std::string& to) {
  std::string script = text_of_lock("tests/search/explore/locks/" + name + ".lua");
  return script.replace(script.find(from), from.size(), to);
}

Result search_with(const std::string& script, std::string_view menu) {
  Options options = with_menu(menu);
  options.has_suite = true;
  options.timing = fixed_timing;
  options.random_runs = 100;
  return search(scenario_of_script(script).value(), options);
}

TEST_CASE("a correct semaphore's failures are named after their faults", "[explore][long]") {
  const auto [menu, mechanism, words] = GENERATE(table<std::string, std::string, std::string>(
      {{"crash", "lost_in_restart", "n1 restarts without"}, {"step_clock", "server_clock", "n1's clock jumps"}}));
  std::set<std::string_view> named;
  for (const Finding& one :
       search_with(text_of_lock("tests/search/explore/locks/correct-semaphore.lua"), menu).findings)
    if (one.failure.check == Check::mutual_exclusion) {
      named.insert(name_of(one.mechanism()));
      CHECK_THAT(one.failure.cause, ContainsSubstring(words) && ContainsSubstring("is still in it"));
    }
  CHECK(named == std::set<std::string_view>{mechanism});
}

TEST_CASE("the damage of a watchdog that quits is no other failure", "[explore][long]") {
  const Result result = search_with(changed_lock("correct-watchdog-flags", "if reply == 0 then return lost(lease) end",
                                                 "if reply ~= 1 then return end"),
                                    "pause,partition");
  CHECK(result.findings.at(0).breach.value().obligation == analysis::Obligation::renewal);
  CHECK(result.violations() > result.own_failures());
  for (const Finding& one : result.findings)
    if (one.is_shared() && !one.only_blocks) {
      Scenario longer = one.scenario;
      longer.duration += 30s;
      CAPTURE(one.name());
      CHECK_FALSE(analysis::breach_of_script(longer, run(longer)));
    }
}

TEST_CASE("a clean-up that removes another's permit is among the named lines", "[explore][long]") {
  const Result result =
      search_with(changed_lock("correct-semaphore", R"("ZREM", key, id)", R"("ZREMRANGEBYRANK", key, 0, 0)"), "pause");
  std::set<int> lines;
  for (const analysis::SourcePlace& place : result.findings.at(0).breach.value().places)
    lines.insert(place.lines.begin(), place.lines.end());
  CHECK(lines.contains(16));
}

TEST_CASE("a lease on etcd that is counted from the reply breaks validity, and no pause is blamed", "[explore][long]") {
  const Result result = search_with(R"(service = "etcd"
    function acquire(name)
      local id = etcd.grant(ttl)
      local reply = id and etcd.txn({ compare = { { key = name, target = "create", value = 0 } },
                                      success = { { put = name, value = "", lease = id } } })
      return reply and reply.succeeded and { id = id, valid_until = now() + ttl * 0.98 }
    end
    function release(lease) return etcd.revoke(lease.id) end)",
                                    "pause@clients");
  const Finding& first = result.findings.at(0);
  CHECK(first.breach.value().obligation == analysis::Obligation::validity);
  CHECK(first.name() == "mutual_exclusion.lease_overestimated");
}

TEST_CASE("the deletion of another's permit is stated, although a clock step excuses it", "[explore]") {
  const std::string script = R"(terms = { permits = 2 }
    function acquire(name)
      for slot = 1, 2 do
        local lease = { key = name .. slot, valid_until = now() + ttl }
        if redis.call("SET", lease.key, random_token(), "NX", "PX", ttl) then return lease end
      end
      return false
    end
    function release(lease) return redis.call("DEL", lease.key) end)";
  Json json = Json::parse(R"({"duration": "30s", "nodes": {"count": 1},
    "faults": [{"at": "1s", "step_clock": "n1", "by": "10s"}]})");
  json["algorithm"] = {{"lua", script}, {"ttl", "10s"}};
  for (const auto& [name, start] : {std::pair("a", "0s"), {"b", "4s"}, {"c", "6s"}, {"d", "7s"}})
    json["clients"][name] = {{"starts", start},
                             {"does", Json::parse(R"([{"acquire": "job"}, {"work": "5s"}, {"release": "job"}])")}};
  const Scenario scenario = contract::parse(json);
  const Run done = run(scenario);
  const Failure failure = with_tested_cause(scenario, done, failures_in(done).at(0));
  CHECK(name_of(failure.mechanism) == "foreign_delete");
  CHECK_THAT(failure.cause,
             ContainsSubstring("clock jumps") && ContainsSubstring("at 5.002 s, a's DEL at line 9 deletes b's key"));
  CHECK_THAT(analysis::verdict_of(scenario, done).not_exercised_text(),
             ContainsSubstring("not checked for a semaphore"));
}

TEST_CASE("a scenario's clock step excuses no bug that needs no fault", "[explore]") {
  const Json client = Json::parse(R"({"does": [{"acquire": "job"}, {"work": "2s"}, {"release": "job"}]})");
  const Scenario scenario = contract::parse(
      Json{{"duration", "30s"},
           {"nodes", {{"count", 1}}},
           {"algorithm", {{"lua", changed_lock("correct-semaphore", ">= tonumber", "> tonumber")}, {"ttl", "10s"}}},
           {"clients", {{"a", client}, {"b", client}, {"c", client}}},
           {"faults", Json::parse(R"([{"at": "1ms", "step_clock": "a", "by": "1ms"}])")}});
  Options options = with_menu("pause");
  options.timing = fixed_timing;
  const Finding finding = search(scenario, options).findings.at(0);
  CHECK(finding.breach.value().obligation == analysis::Obligation::exclusion);
  CHECK(finding.scenario.faults.empty());
}

}  // namespace
}  // namespace lockstep::explore
