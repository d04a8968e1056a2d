// A lock's own mistake is the obligation that it breaks, and a correct lock breaks none.
#include <catch2/generators/catch_generators.hpp>
#include <catch2/generators/catch_generators_range.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "lab/search/explore/report.hpp"
#include "tests/search/explore/support.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::explore {
namespace {

using analysis::Obligation;
using Catch::Matchers::ContainsSubstring;

constexpr const char* on_one = R"({"nodes": {"count": 1}})";
constexpr const char* on_four = R"({"nodes": {"count": 4}})";
constexpr const char* on_etcd = R"({"nodes": {"service": "etcd"}})";
constexpr const char* on_zookeeper = R"({"nodes": {"service": "zookeeper"}})";

std::string with_carol(const char* patch) {
  Json json = Json::parse(patch);
  json["clients"]["carol"] = contract::patched(two_workers_json()["clients"]["bob"], R"({"starts": "1s"})");
  return json.dump();
}

/// A waiter's session can then expire before its turn.
std::string with_long_work(const std::string& patch) {
  Json json = Json::parse(patch);
  json["clients"]["alice"]["does"] = Json::parse(R"([{"acquire": "job"}, {"work": "15s"}, {"release": "job"}])");
  return json.dump();
}

struct Pair {
  std::string broken, twin, patch, menu;
  std::size_t faults;
  Obligation obligation;
};

/// `menu` is what the long test searches; the exhaustive one searches all kinds.
std::vector<Pair> pairs() {
  using enum Obligation;
  return {
      {"get-then-set", "get-then-set-nx", on_one, "pause", 0, ownership},
      {"even-quorum", "majority", on_four, "pause", 0, grant},
      {"no-jitter", "majority", on_four, "crash", 0, availability},
      {"zk-watch-gone", "zk-queue", on_zookeeper, "pause", 0, availability},
      {"get-then-del", "set-nx-px", on_one, "pause", 1, ownership},
      {"blind-renewal", "watchdog", on_one, "pause", 1, ownership},
      {"setnx-then-expire", "set-nx-px", on_one, "crash", 1, expiry},
      {"token-reuse", "fresh-token", on_one, "partition", 1, ownership},
      {"clock-fence", "etcd-key", on_etcd, "step_clock", 1, fencing},
      {"etcd-no-recheck", "etcd-queue", with_long_work(with_carol(on_etcd)), "pause@bob<=20s", 1, grant},
      {"zk-create-retry", "zk-queue", on_zookeeper, "partition", 1, availability},
      {"zk-no-second-look", "zk-queue", with_carol(on_zookeeper), "shutdown", 1, grant},
      {"wall-validity", "monotonic-validity", on_one, "step_clock@clients", 1, validity},
  };
}

/// The one finding that is the lock's own; its counterexample breaks the obligation when it is read back.
analysis::Breach only_breach_in(const Result& result) {
  REQUIRE(result.own_failures() == 1);
  const Finding& finding = result.findings.front();
  REQUIRE(finding.breach);
  const Scenario saved = contract::parse(to_json(finding.scenario));
  const std::optional<analysis::Breach> again = analysis::first_breach(analysis::contract_of(saved), saved, run(saved));
  REQUIRE(again);
  CHECK(again->what == finding.breach.value().what);
  return finding.breach.value();
}

void check_pair(const Pair& pair, const std::string& menu) {
  CAPTURE(pair.broken);
  Options options = with_menu(menu, pair.faults);
  CHECK(name_of(only_breach_in(search(with_lua(pair.broken, pair.patch), options)).obligation) ==
        name_of(pair.obligation));

  options.max_faults = 1;
  const Result twin = search(with_lua("correct-" + pair.twin, pair.patch), options);
  CHECK(twin.is_complete(1));
  CHECK(twin.is_judged);
  CHECK(twin.own_failures() == 0);
}

TEST_CASE("a mistake is one finding, and the correct twin has none", "[explore][long]") {
  for (const Pair& pair : quick::sample(pairs(), 4)) check_pair(pair, pair.menu);
}

TEST_CASE("the same among all kinds of fault", "[explore][exhaustive]") {
  for (const Pair& pair : pairs()) check_pair(pair, "default");
}

/// A correct lock with one change, which shows in a program of the suite.
struct Mistake {
  std::string lock, right, wrong, menu;
  Obligation obligation;
  int line;  ///< of the request that is named; 0: any
};

const std::string watchdog = "tests/search/explore/locks/correct-watchdog.lua",
                  plain = "tests/search/explore/locks/correct-set-nx-px.lua",
                  majority = "tests/search/explore/locks/correct-renewed-majority.lua",
                  reentrant = "tests/search/explore/locks/correct-reentrant.lua",
                  fair = "tests/search/explore/locks/correct-fair.lua",
                  fenced = "tests/search/explore/locks/correct-fenced.lua",
                  replicated = "tests/search/explore/locks/correct-wait.lua", semaphore = "examples/lua/semaphore.lua",
                  read_write = "examples/lua/read-write.lua", on_queue = "examples/lua/zookeeper-queue.lua",
                  on_lease = "examples/lua/etcd-mutex.lua";

TEST_CASE("the suite reaches a mistake against each obligation", "[explore][long]") {
  using enum Obligation;
  const std::vector<Mistake> mistakes = {
      {watchdog, "return lost(lease)", "return", "pause", renewal, 0},
      {watchdog, "== ARGV[1] then return redis.call(\"PEXPIRE\", KEYS[1], ARGV[2]) end\nreturn 0",
       "== ARGV[1] then return redis.call(\"PEXPIRE\", KEYS[1], ARGV[2]) end\n"
       "return redis.call(\"SET\", KEYS[1], ARGV[1], \"NX\", \"PX\", ARGV[2]) and 1 or 0",
       "pause", renewal, 0},
      {watchdog, "    spawn(", "    first = first or lease\n    if first ~= lease then return lease end\n    spawn(",
       "pause", renewal, 0},
      {watchdog, "while true do", "for _ = 1, 3 do", "pause", renewal, 0},
      {watchdog, "lease.released = true", "", "partition", release, 0},
      {plain, "RELEASE, 1,", "RELEASE, 2,", "pause", release, 0},
      {plain, "\"PX\"", "\"EX\"", "pause", expiry, 0},
      {plain, "now() + ttl", "now() + 2 * ttl", "pause", validity, 0},
      {plain, "random_token()", "tostring(math.random(100))", "pause", ownership, 0},
      {majority, " and now() < lease.valid_until then", " then", "pause", elapsed_time, 0},
      {majority, "votes.yes >= quorum and", "votes.yes == nodes and", "crash", availability, 0},
      {majority, "votes.yes < quorum", "votes.yes < 1", "partition", validity, 0},
      {replicated, "acks == 2", "acks", "crash", grant, 0},
      {reentrant, "if depth[lease.name] > 0 then return true end", "", "pause", ownership, 0},
      {fair, "RPUSH", "LPUSH", "pause", fairness, 0},
      {fenced, "return token", "redis.call('PEXPIRE', KEYS[2], 86400000) return token", "pause", fencing, 0},
      {semaphore, ">= tonumber", "> tonumber", "pause", exclusion, 13},
      {semaphore, ">= tonumber(ARGV[3])", ">= 1", "pause", availability, 13},
      {read_write, "== 1 then redis", "> 0 then redis", "pause", exclusion, 24},
      {on_queue, "        release(lease)\n", "", "pause", release, 0},
      {on_lease, ", lease = session", "", "pause", expiry, 25},
  };
  const Mistake mistake = GENERATE_REF(from_range(quick::sample(mistakes, 3)));
  CAPTURE(mistake.lock, mistake.wrong);
  std::string script = text_of_lock(mistake.lock);
  script.replace(script.find(mistake.right), mistake.right.size(), mistake.wrong);
  const analysis::Breach breach =
      only_breach_in(search_suite(scenario_of_script(script).value(), with_menu(mistake.menu), 20'000));
  CHECK(name_of(breach.obligation) == name_of(mistake.obligation));
  CHECK((mistake.line == 0 ? breach.line > 0 : breach.line == mistake.line));
}

TEST_CASE("a correct lock keeps the terms that it declares or shows", "[explore]") {
  const auto [lock, terms] = GENERATE(
      table<std::string, std::string>({{plain, "one holder, no renewal"},
                                       {watchdog, "one holder, renews and signals a loss"},
                                       {majority, "one holder, a majority of 3 nodes, the holder may renew it"},
                                       {replicated, "one holder, 2 replicas, no renewal"},
                                       {reentrant, "one holder, reentrant, no renewal"},
                                       {fair, "one holder, fair, no renewal"},
                                       {fenced, "one holder, no renewal"},
                                       {semaphore, "2 permits, no renewal"},
                                       {read_write, "one holder, a shared mode, no renewal"}}));
  CAPTURE(lock);
  const Result result = search_suite(scenario_of_script(text_of_lock(lock)).value(), with_menu("default", 2),
                                     quick::or_full(300U, 3000U));
  CHECK(result.programs.at(0).contract.text() == terms);
  CHECK(result.own_failures() == 0);
  CHECK(result.incidents.empty());
  CHECK(analysis::unused_text(result.programs.at(0).contract, result.used).empty());
}

TEST_CASE("a term is honoured or refused", "[explore]") {
  const std::string script = text_of_lock(semaphore), undeclared = "terms = {}\n" + text_of_lock(plain);
  const auto with_permits = [](const std::string& text, int permits) {
    return contract::parse(analysis::scenario_for_lock({{"algorithm", {{"lua", text}, {"permits", permits}}}}));
  };
  CHECK(analysis::contract_of(with_permits(undeclared, 3)).permits == 3);
  CHECK_THROWS_WITH(run(with_permits(script, 3)), ContainsSubstring("declares 2 permits"));
  CHECK_FALSE(scenario_of_script("terms = { permit = 2 }\n" + text_of_lock(plain)));
  CHECK_FALSE(scenario_of_script("terms = { permits = 1.5 }\n" + text_of_lock(plain)));

  Scenario reader = scenario_of_script(undeclared).value();
  reader.clients.front().does.front().shared = true;
  CHECK_THROWS_WITH(run(reader), ContainsSubstring("does not declare the term shared"));
}

TEST_CASE("a lock that knows its znode by the session id has no failure of its own after a loss of data", "[explore]") {
  const Scenario scenario = with_lua("correct-zk-session-name", R"({"nodes": {"service": "zookeeper", "count": 1}})");
  const Result result = search(scenario, with_menu("data_loss", 1));
  CHECK(result.violations() > 0);
  CHECK(result.own_failures() == 0);
}

TEST_CASE("the first sentence and the verdict tell a correct lock from a broken one", "[explore]") {
  const auto [lock, sentence, is_correct] = GENERATE(table<std::string, std::string, bool>(
      {{"get-then-del", "get-then-del.lua breaks an obligation: ownership.", false},
       {"correct-set-nx-px", "correct-set-nx-px.lua broke no obligation.", true}}));
  Exploration done{with_lua(lock), fixed_if_quick(with_menu("pause")), {}};
  done.result = search(done.scenario, done.options);
  const Report report{done, {}, ""};
  CHECK_THAT(report.summary().front(), Catch::Matchers::StartsWith(sentence));
  CHECK_FALSE(report.verdict().passed());
  done.options.counts_own_only = true;
  CHECK(report.verdict().passed() == is_correct);
  CHECK((report.junit_xml().find("<failure") == std::string::npos) == is_correct);
}

TEST_CASE("without the suite, the verdict names what was never called", "[explore]") {
  Exploration done{scenario_of_script(text_of_lock(majority)).value(), with_menu("pause", 0), {}};
  done.options.timing = fixed_timing;
  done.result = search(done.scenario, done.options);
  CHECK_THAT(Report{done}.summary().back(), ContainsSubstring("`extend` was never called"));
}

TEST_CASE("what needs no fault is no limit, although no obligation is broken", "[explore]") {
  const Scenario long_work = with_lua("correct-set-nx-px", R"({"nodes": {"count": 1}, "algorithm": {"ttl": "1s"}})");
  const Result result = search(long_work, with_menu("pause", 0));
  CHECK(result.findings.at(0).blame == Blame::scenario);
  CHECK(result.own_failures() == result.violations());
}

TEST_CASE("an option of a built-in lock can be the mistake", "[explore]") {
  const auto own_failures = [](const std::string& options) {
    const std::string patch = R"({"nodes": {"count": 1}, "algorithm": {"name": "set-token")" + options + "}}";
    return search(two_workers(patch), fixed_if_quick(with_menu("pause,stall"))).own_failures();
  };
  CHECK(own_failures("") == 0);
  CHECK(own_failures(R"(, "validity_from": "reply")") == 1);
  CHECK(own_failures(R"(, "check_elapsed": false, "node_timeout": "20s")") == 1);
}

TEST_CASE("what the lock of --against breaks too is waived, and no contract is made up", "[explore]") {
  const Scenario blind = with_lua("get-then-del");
  Options options = fixed_if_quick(with_menu("pause"));
  REQUIRE(choose_reference("set-get-del", blind, options).empty());
  CHECK(search(blind, options).own_failures() == 0);
  CHECK(search(with_lua("setnx-then-expire"), options).own_failures() == 1);
  CHECK_THAT(choose_reference("etcd-mutex", blind, options).at(0), ContainsSubstring("runs on etcd"));

  const Result election =
      search(two_workers(R"({"nodes": {"service": "etcd", "count": 1}, "algorithm": {"name": "kubernetes-election",
                             "ttl": "15s"}})"),
             with_menu("pause@clients"));
  CHECK(election.reference.empty());
  CHECK(election.own_failures() > 0);
}

TEST_CASE("random schedules keep to the menu, and give the same result for any number of jobs", "[explore]") {
  Options options = with_menu("pause<=3s@bob,step_clock<=1s,partition@clients", 2);
  options.aims = false;
  options.random_runs = 500;
  const Scenario scenario = with_lua("correct-set-nx-px");
  std::size_t faults = 0;
  options.inspects = [&](const Scenario& drawn, const Run&) {
    faults += drawn.faults.size();
    CHECK(drawn.faults.size() <= 2);
    for (const FaultSpec& fault : drawn.faults) CHECK(is_on_menu(fault, options.menu, drawn));
  };
  const Exploration one{scenario, options, search(scenario, options)};
  CHECK(faults > 400);
  CHECK(one.result.violations() > 0);
  options.inspects = nullptr;
  options.jobs = 3;
  CHECK(Report{{scenario, options, search(scenario, options)}}.json_lines() == Report{one}.json_lines());
}

}  // namespace
}  // namespace lockstep::explore
