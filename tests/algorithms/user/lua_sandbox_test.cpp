#include <catch2/generators/catch_generators.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "lab/scenario/format/write.hpp"
#include "tests/algorithms/user/support.hpp"

using namespace lockstep;
using namespace lockstep::test;
using Catch::Matchers::ContainsSubstring;

TEST_CASE("an error, an endless loop or too much memory ends the run and names its line") {
  const auto [body, message] = GENERATE(table<std::string, std::string>({
      {"local x = nil + 1", "script:2: attempt to perform arithmetic"},
      {"error({})", "script:2: an error"},
      {"while true do end", "script:2: endless loop"},
      {"while true do sleep(0) end", "script:2: endless loop"},
      {"while true do pcall(pcall, pcall, function() while true do end end) end", "script:2: endless loop"},
      {"string.find(string.rep('a', 40), string.rep('a*', 40) .. 'b')", "script:2: endless loop"},
      {"local s = 'x' while true do s = s .. s end", "script:2: out of memory"},
      {"pcall(string.rep, 'x', 1e6)", "out of memory"},
      {"string.rep('x', 1e9)", "script:2: out of memory: a string or table has at most 256 kB"},
      {"local t for i = 1, 1e9 do t = {t, string.rep('x', 1e4) .. i} sleep(1) end", "script:2: out of memory"},
      {"local function f() return 1 + f() end f()", "script:2: stack overflow"},
      {"error('d\xc3\xa9j\xc3\xa0 \\27\\255')", "script:2: d\xc3\xa9j\xc3\xa0 ??"},
      {"while true do spawn(function() sleep(1) end) end", "script:2: over 256 functions"},
      {"spawn(function() error('later') end) sleep(5)", "script:2: later"},
      {"for key in pairs({[{}] = 1}) do end", "script:2: the order of keys"},
      {"setmetatable({}, {__mode = 'k'})", "script:2: weak tables"},
      {"redis.call('NONSENSE')", "script:2: Redis replied: ERR unknown command"},
      {"redis.call('SET', name, nil)", "script:2: bad argument #3"},
      {"redis.call_node(2, 'PING')", "script:2: bad argument #1"},
      {"etcd.get('a')", "script:2: this needs service = \"etcd\""},
      {"table.sort({1, 2}, function() sleep(1) end)", "script:2: attempt to yield"},
      {"sleep(0 / 0)", "script:2: expected milliseconds"},
      {"do return {valid_until = 'soon'} end", "valid_until must be a number"},
  }));
  CAPTURE(body);
  CHECK_THROWS_WITH(run_acquire("", body), ContainsSubstring(message));
}

TEST_CASE("a script reaches no file, real time or address") {
  run_acquire("", R"(
    for _, name in ipairs({"io", "os", "debug", "package", "require", "dofile", "loadfile", "loadstring", "load",
                           "collectgarbage", "coroutine", "getfenv"}) do assert(_G[name] == nil, name) end
    assert(tostring({}) == "table" and tostring(print) == "function" and string.dump == nil))");
}

TEST_CASE("pcall catches errors across a wait") {
  run_acquire("", R"(
    local ok, why = pcall(function(a) assert(redis.call("PING") == "PONG") error(a, 0) end, "mine")
    assert(not ok and why == "mine")
    assert(select(2, pcall(redis.call, "ECHO", "a")) == "a"))");
}

TEST_CASE("no state is shared between clients, or survives a run or a crash") {
  const Scenario scenario = scenario_of(two_clients(R"(
    function release() end
    function acquire()
      assert(seen == nil and string.seen == nil)
      seen, string.seen = true, true
      assert(redis.call("SCRIPT", "EXISTS", "e0e1f9fabfc9d4800c877a703b823ac0578ff8db")[1] == 0)
      redis.call("EVAL", "return 1", 0)
      redis.call("SCRIPT", "FLUSH")
      redis.call("EVAL", "return 2", 0)
      return true
    end)",
                                                    R"({"faults": [{"at": "500ms", "crash": "alice", "for": "3s"}]})"));
  const Run first = run(scenario);
  CHECK(facts_of(first, FactKind::granted).size() == 3);
  CHECK(run(scenario).trace.digest() == first.trace.digest());
}

TEST_CASE("a script has its client's clocks and seeded random numbers") {
  const std::string body = R"(
    local began, wall = now(), wall_time()
    sleep(250)
    assert(now() - began == 250 and math.abs(wall_time() - wall - 5250) < 0.01)
    assert(random_token() ~= random_token())
    sleep(math.random(1000)))";
  const auto granted_at = [&](int seed) {
    const std::string patch = R"({"faults": [{"at": "100ms", "step_clock": "alice", "by": "5s"}], "seed": )";
    return facts_of(run_acquire("", body, patch + std::to_string(seed) + "}"), FactKind::granted).front().at;
  };
  CHECK(granted_at(1) == granted_at(1));
  CHECK(granted_at(1) != granted_at(2));
}

TEST_CASE("the reader says what is wrong with a script") {
  const auto [lua, patch, message] = GENERATE(table<Json, std::string, std::string>({
      {"function acquire(\n\n", "{}", "script:3:"},
      {"function acquire() end", "{}", "expected a global function named release"},
      {"while true do end", "{}", "script:1: endless loop"},
      {"redis.call('PING')", "{}", "script:1: this is not possible at the top level"},
      {"\x1bLua", "{}", "unexpected symbol"},
      {"service = 'consul' function acquire() end function release() end", "{}", "for service"},
      {"missing.lua", "{}", "cannot be read"},
      {5, "{}", "found the number 5"},
      {std::string(200'000, ' '), "{}", "at most 128 kB"},
      {"redlock.lua", R"({"algorithm": {"name": "redlock"}})", "either a name or a script"},
      {nullptr, R"({"algorithm": "lua"})", "needs a script"},
      {"function acquire() end function release() end", R"({"algorithm": {"extension": {"every": "1s"}}})",
       "has no function extend"},
  }));
  const ReadResult read = read_scenario_json(two_clients(lua, patch), "test.json", LOCKSTEP_SOURCE_DIR "/examples/lua");
  CHECK_THAT(format_problems("test.json", read.problems), ContainsSubstring(message));
}

TEST_CASE("a written scenario has its scripts in it, also those of single clients") {
  const Scenario scenario = scenario_of(two_clients("redlock.lua", R"({
    "clients": {"bob": {"algorithm": {"lua": "set-nx-px.lua"}}, "carol": {"algorithm": "set-token", "does": [{"acquire": "job"}]}}})"));
  const ReadResult again = read_scenario_json(to_json(scenario), "test.json", "/nowhere");
  REQUIRE(again.scenario);
  CHECK(again.scenario->algorithm == scenario.algorithm);
  CHECK(again.scenario->clients[1].algorithm == scenario.clients[1].algorithm);
  CHECK(again.scenario->clients[2].algorithm->name == "set-token");
  CHECK(run(*again.scenario).trace.digest() == run(scenario).trace.digest());
}
