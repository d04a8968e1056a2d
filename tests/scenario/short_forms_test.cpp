// What people write for a renewal interval, a TTL, several locks and a Lua lock means the same as its long form.
#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <filesystem>
#include <fstream>

#include "lab/analysis/contract/judge.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/run.hpp"
#include "tests/scenario/scenario_text.hpp"

namespace lockstep::short_forms_test {
namespace {

using Catch::Matchers::ContainsSubstring;
using testing::said_of;

Scenario accepted(std::string_view changes, const std::string& folder = "") {
  const ReadResult read = testing::read_changed(changes, folder);
  REQUIRE(testing::said(read) == "fine");
  return read.scenario.value_or(Scenario());
}

std::string renewing(std::string_view every) {
  return fmt::format(R"({{"algorithm": {{"name": "redlock", "ttl": "12s", "extension": {{"every": "{}"}}}},
    "clients": {{"alice": {{"algorithm": {{"ttl": "6s"}}, "does": [{{"acquire": "file"}}]}}}}}})",
                     every);
}

TEST_CASE("a renewal interval is any fraction or multiple of each client's TTL", "[reader]") {
  const std::vector<std::pair<std::string, Duration>> shares = {
      {"ttl/3", 4s},   {"ttl/2", 6s},       {"TTL / 4", 3s}, {"2*ttl/3", 8s},  {"2ttl/3", 8s},  {"2/3 ttl", 8s},
      {"ttl*2/3", 8s}, {"0.7*ttl", 8400ms}, {"ttl", 12s},    {"ttl*1.5", 18s}, {"ttl/1.5", 8s}, {"ttl/7", 1715ms}};
  for (const auto& [text, every] : shares) {
    CAPTURE(text);
    const Scenario scenario = accepted(renewing(text));
    CHECK(scenario.algorithm.extension.value_or(ExtensionOptions()).every == every);
    CHECK(scenario.algorithm_of(scenario.clients[0]).extension.value_or(ExtensionOptions()).every ==
          std::chrono::ceil<std::chrono::milliseconds>(every / 2));
  }
  for (const char* text : {"ttl/0", "0*ttl", "3/ttl", "ttl*ttl", "ttl/", "ttl-1s", "ttl 2", "ttl/-2", "ttl/2s"})
    CHECK_THAT(said_of(renewing(text)),
               ContainsSubstring("/algorithm/extension/every: expected a duration, or a share of the TTL"));
  CHECK_THAT(said_of(renewing("ttl*999999*999999")), ContainsSubstring("expected a renewal interval of at most"));
}

TEST_CASE("a Lua lock with the TTL forever gives leases without an end, and breaks no obligation by that", "[reader]") {
  for (const char* expiry : {"", ", 'PX', ttl"}) {
    const Scenario scenario = accepted(fmt::format(
        R"json({{"nodes": null, "algorithm": {{"ttl": "forever", "lua": [
      "function acquire(name) return redis.call('SET', name, random_token(), 'NX'{}) end", "function release(lease) return redis.call('DEL', lease.name) end"]}}}})json",
        expiry));
    const Run done = run(scenario);
    CHECK_FALSE(analysis::first_breach(analysis::contract_of(scenario), scenario, done));
    REQUIRE(done.history.beliefs().size() == 2);
    CHECK(done.history.acquisitions().front().valid_until == never_ends);
    CHECK(done.violations.empty());
  }
}

TEST_CASE("a script for the server is recognised, and the wrapper in the message works", "[reader]") {
  const auto said_of_script = [](const std::string& script) {
    return said_of(Json{{"algorithm", {{"lua", script}}}}.dump());
  };
  const std::string take = "if redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then return 1 end return 0";
  for (const std::string& script :
       {take, "-- EVAL this 1 key\nlocal now = redis.call('TIME')\n" + take, "local token = ARGV[1]\n" + take,
        std::string("#!lua name=locks\nredis.register_function('take', function(keys) end)")})
    CHECK_THAT(said_of_script(script), ContainsSubstring("this is a script for the Redis server"));
  CHECK_THAT(said_of_script("local S = [[return KEYS[1] ]]\nfunction acquire() end"),
             ContainsSubstring("named release"));

  std::string wrapper = said_of_script(take);
  wrapper.erase(0, wrapper.find("local ACQUIRE"));
  for (const std::string& script : {take, std::string("return redis.call('DEL', KEYS[1])")}) {
    const std::size_t begin = wrapper.find("your script that");
    wrapper.replace(begin, wrapper.find(" ]]", begin) - begin, script);
  }
  const Run done = run(accepted(Json{{"algorithm", {{"lua", wrapper}}}}.dump()));
  CHECK(done.history.beliefs().size() == 2);
  CHECK(done.violations.empty());
}

TEST_CASE("the times of ping are halved for a one-way delay, and for nothing else", "[reader]") {
  std::ofstream("short-forms-ping.txt") << "64 bytes from 192.0.2.7: icmp_seq=1 ttl=60 time=3.0 ms\n";
  const Scenario scenario = accepted(R"({"network": {"one_way_delay": {"empirical": {"file": "short-forms-ping.txt"}},
    "links": [{"between": ["alice", "n1"], "one_way_delay": {"empirical": {"file": "short-forms-ping.txt"}}}]},
    "clients": {"alice": {"does": [{"sleep": {"empirical": {"file": "short-forms-ping.txt"}}}]}}})");
  std::filesystem::remove("short-forms-ping.txt");
  CHECK(scenario.network.one_way_delay.expected() == 1500us);
  CHECK(scenario.network.links.at(0).one_way_delay.value_or(Distribution()).expected() == 1500us);
  CHECK(scenario.clients[0].does[0].duration.expected() == 3ms);
}

TEST_CASE("a step with several locks is consecutive steps, and a refused one keeps none", "[reader]") {
  const auto with_steps = [](std::string_view steps) {
    return fmt::format(R"({{"algorithm": {{"name": "redlock", "retry_count": 0}}, "clients": {{
      "bob": {{"does": [{{"acquire": "taken"}}, {{"work": "5s"}}]}}, "alice": {{"starts": "1s", "does": [{}]}}}}}})",
                       steps);
  };
  const Scenario both =
      accepted(with_steps(R"({"acquire": ["a", "b"]}, {"extend": ["a", "b"]}, {"release": ["a", "b"]})"));
  CHECK(testing::read_changed(to_json(both).dump()).scenario == both);
  CHECK(
      run(both).trace.digest() ==
      run(accepted(with_steps(
              R"({"acquire": "a"}, {"acquire": "b"}, {"extend": "a"}, {"extend": "b"}, {"release": "b"}, {"release": "a"})")))
          .trace.digest());
  for (const char* if_refused : {"stop", "continue"}) {
    const Run done = run(accepted(with_steps(
        fmt::format(R"({{"acquire": ["a", "b", "taken", "c"], "if_refused": "{}"}}, {{"work": "90s"}})", if_refused))));
    const std::span<const Acquisition> all = done.history.acquisitions();
    REQUIRE(all.size() == 4);  // with bob's
    CHECK(all[3].refused < all[2].release_started);
    CHECK(all[2].released < all[1].release_started);
    CHECK(all[1].release_outcome == Outcome::yes);
  }
  CHECK_THAT(said_of(with_steps(R"({"acquire": []})")),
             ContainsSubstring("/does/0/acquire: expected at least one lock"));
  CHECK_THAT(said_of(with_steps(R"({"acquire": ["a", "a"]})")),
             ContainsSubstring("/does/0/acquire/1: expected each lock once"));
  CHECK_THAT(said_of(with_steps(R"({"acquire": "a"}, {"release": ["a", "b"]})")),
             ContainsSubstring("/does/1/release/1: expected a lock"));
  CHECK(accepted(R"({"populations": {"user": {"count": 1, "lock": ["a", "b"]}}})")
            .clients.back()
            .does.at(0)
            .body.size() == 4);
}

}  // namespace
}  // namespace lockstep::short_forms_test
