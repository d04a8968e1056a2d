// Start times and delays are searched, within their ranges, and aiming finds what brute force finds.
#include <catch2/matchers/catch_matchers_string.hpp>
#include <set>

#include "lab/search/shrink/shrink.hpp"
#include "tests/search/explore/support.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::explore {
namespace {

std::set<std::string> mechanisms_in(const Result& result) {
  std::set<std::string> names;
  for (const Finding& one : result.findings)
    if (!one.only_blocks) names.emplace(name_of(one.failure.mechanism));
  return names;
}

/// What searches with fixed timing find when bob starts at each multiple of `step`.
void check_against_all_starts(Scenario scenario, Options options, Duration step, Duration last) {
  options.finishes = options.compares = false;
  const std::set<std::string> aimed = mechanisms_in(search(scenario, options));
  options.timing = fixed_timing;
  std::set<std::string> all;
  for (Duration start{0}; start <= last; start += step) {
    scenario.clients[1].starts = Distribution::constant(start);
    all.merge(mechanisms_in(search(scenario, options)));
  }
  CAPTURE(scenario.algorithm.name, aimed, all);
  CHECK_FALSE(all.empty());
  CHECK(std::includes(aimed.begin(), aimed.end(), all.begin(), all.end()));
}

TEST_CASE("aimed start times find what all start times find", "[explore]") {
  const std::string short_work = R"({"clients": {"alice": {"does": [{"acquire": "job"}, {"work": "20ms"},
                                     {"release": "job"}]}}, "nodes": )";
  check_against_all_starts(with_lua("get-then-set", short_work + R"({"count": 1}})"), with_menu("pause", 0), 100us,
                           30ms);
  if (quick::is_on()) return;
  check_against_all_starts(with_lua("zk-watch-gone", short_work + R"({"service": "zookeeper"}})"),
                           with_menu("pause", 0), 250us, 50ms);
  check_against_all_starts(two_workers(), with_menu("pause<=8.1s"), 170ms, 12s);
  check_against_all_starts(with_lua("token-reuse"), with_menu("partition<=9s"), 330ms, 12s);
}

TEST_CASE("the same with every kind of fault", "[explore][exhaustive]") {
  for (const char* lock : {"get-then-del", "blind-renewal", "setnx-then-expire", "token-reuse"})
    check_against_all_starts(with_lua(lock), with_menu("default"), 410ms, 12s);
}

TEST_CASE("a pause that is harmless at the scenario's timing fails at another", "[explore]") {
  Options options = with_menu("pause<=8.1s");
  const Finding found = search(two_workers(), options).findings.at(0);
  CHECK_FALSE(timing_changes(found.scenario, two_workers()).empty());
  CHECK_FALSE(run(contract::parse(to_json(found.scenario))).violations.empty());
  CHECK(search(two_workers(), with_menu("pause<=7.98s")).violations() == 0);
  options.timing = fixed_timing;
  const Result fixed = search(two_workers(), options);
  CHECK(fixed.violations() == 0);
  CHECK_THAT(timing_text(fixed), Catch::Matchers::ContainsSubstring("races were not searched"));
}

TEST_CASE("the timing stays within its ranges", "[explore]") {
  const auto races = [](const char* lock, const char* patch, const std::string& starts, const std::string& delays) {
    std::vector<std::string> problems;
    Options options = with_menu("pause", 0);
    options.timing = parse_timing("", starts, delays, problems);
    REQUIRE(problems.empty());
    return search(with_lua(lock, patch), options).violations();
  };
  const char *const one = R"({"nodes": {"count": 1}})", *const four = R"({"nodes": {"count": 4}})";
  CHECK(races("get-then-set", one, "0s..1ms", "fixed") > 0);
  CHECK(races("get-then-set", one, "100ms..1s", "") == 0);
  CHECK(races("get-then-set", one, "fixed", "") == 0);
  CHECK(races("even-quorum", four, "", "2ms..4ms") > 0);
  CHECK(races("even-quorum", four, "", "fixed") == 0);
}

TEST_CASE("a client that a fault strikes at a fixed time keeps its start, unless all are struck", "[explore]") {
  const Result result =
      search(two_workers(R"({"faults": [{"at": "1s", "pause": "alice", "for": "8.1s"}]})"), with_menu("pause", 0));
  CHECK_THAT(result.timing, Catch::Matchers::ContainsSubstring("not for alice"));
  CHECK(result.findings.at(0).scenario.clients[0].starts == Distribution());
  const char* const both =
      R"({"nodes": {"count": 1}, "faults": [{"at": "25s", "pause": ["alice", "bob"], "for": "1ms"}]})";
  CHECK(search(with_lua("get-then-set", both), with_menu("pause", 0)).violations() > 0);
}

TEST_CASE("a pass says so if no start time could be searched", "[explore]") {
  const Scenario jobs = contract::parse(
      Json::parse(R"({"duration": "5min", "algorithm": "set-token", "jobs": {"every": "1min", "takes": "1s"}})"));
  const Options options = with_menu("pause", 0);
  CHECK(verdict_of(jobs, options, search(jobs, options)).caveats.at(0) == "no client's start time could be searched");
}

TEST_CASE("a session is made to time out just before the servers' tick", "[explore]") {
  // At the scenario's timing, etcd notices the expiry half a second later, and ZooKeeper two seconds.
  for (const char* patch :
       {R"({"nodes": {"service": "etcd", "count": 1}, "algorithm": {"name": "etcd-mutex"}})",
        R"({"nodes": {"service": "zookeeper", "count": 1}, "algorithm": {"name": "curator-mutex"}})"}) {
    CAPTURE(patch);
    CHECK(search(two_workers(patch), with_menu("pause@clients<=8.05s")).violations() > 0);
    CHECK(search(two_workers(patch), with_menu("pause@clients<=7.95s")).violations() == 0);
  }
}

TEST_CASE("a client is also cut off from the servers and the store at once", "[explore]") {
  const char* const careful = R"({"on_failed_renewal": "leave", "does": [{"acquire": "job"}, {"read": "counter"},
                                  {"work": "20s"}, {"write": "counter"}, {"release": "job"}]})";
  Json json =
      two_workers_json(R"({"nodes": {"count": 1}, "algorithm": {"name": "set-token", "extension": {"every": "3s"}}})");
  for (const char* client : {"alice", "bob"}) json["clients"][client].update(Json::parse(careful));
  CHECK(corrupts_data(search(contract::parse(json), with_menu("partition<=15s")).violated()));
}

TEST_CASE("a pause before a later renewal is found", "[explore]") {
  const Scenario election = contract::parse(Json::parse(R"({
    "duration": "3min", "nodes": {"service": "etcd"}, "algorithm": "kubernetes-election", "clients": {
      "leader": {"does": [{"acquire": "job"}, {"work": "1h"}, {"release": "job"}]},
      "standby": {"starts": "1s", "does": [{"acquire": "job"}, {"work": "1h"}, {"release": "job"}]}}})"));
  // The lease lasts 15 s, and is renewed every 2 s.
  CHECK(search(election, with_menu("pause@clients<=13.5s")).violations() > 0);
  CHECK(search(election, with_menu("pause@clients<=12.9s")).violations() == 0);
}

TEST_CASE("shrinking replaces a fault that only shifts a client by a start time", "[explore]") {
  const Scenario shifted = with_lua("get-then-set", R"({"nodes": {"count": 1},
    "faults": [{"when": {"process": "alice", "acquires": "job"}, "pause": "alice", "for": "500ms"}]})");
  const Scenario small = shrink(shifted, failures_in(run(shifted)).at(0)).scenario;
  CHECK(small.faults.empty());
  CHECK_FALSE(run(small).violations.empty());
}

TEST_CASE("bounds hold for faults together", "[explore]") {
  // Three delays of 30 ms on one message were multiplied, and two pauses in a row are one long pause.
  Options options = with_menu("slow_link<=30ms", 3);
  options.timing = fixed_timing;
  CHECK(search(two_workers(R"({"nodes": {"count": 1}})"), options).violations() == 0);
  const Scenario one_step = two_workers(R"({"nodes": {"count": 1}, "algorithm": {"name": "set-token"}})");
  CHECK(search(one_step, with_menu("step_clock@n1<=5s", 2)).violations() == 0);
  CHECK(search(one_step, with_menu("step_clock@n1<=9s", 1)).violations() > 0);
}

TEST_CASE("a menu can name whom its faults strike", "[explore]") {
  const Scenario single = two_workers(R"({"nodes": {"count": 1}, "algorithm": {"name": "set-token"}})");
  CHECK(search(single, with_menu("crash@servers")).violations() > 0);
  CHECK(search(single, with_menu("crash@clients")).violations() == 0);
  CHECK(search(single, with_menu("pause<=1s@alice,pause@bob")).findings.at(0).scenario.faults.at(0).processes ==
        std::vector<std::string>{"bob"});
  CHECK(unknown_targets(with_menu("crash@alice+n2").menu, single).size() == 1);
}

}  // namespace
}  // namespace lockstep::explore
