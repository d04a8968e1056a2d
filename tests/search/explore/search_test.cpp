// The search finds what is known to be there, keeps to its bounds, and says truly what it covered.
#include <catch2/matchers/catch_matchers_string.hpp>
#include <map>

#include "sim/kernel/assert.hpp"
#include "sim/kernel/defect.hpp"
#include "tests/search/explore/support.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::explore {
namespace {

using Catch::Matchers::ContainsSubstring;

Scenario on_one_node(const std::string& lock, const std::string& service = "redis") {
  return two_workers(R"({"nodes": {"count": 1, "service": ")" + service + R"("}, "algorithm": {"name": ")" + lock +
                     R"(", "ttl": "4s"}, "bounds": {"stuck_lock": "10s"}})");
}

/// Every cause, with the faults of its smallest counterexample.
std::map<std::string, std::string> causes_found(const Scenario& scenario, Options options) {
  options.finishes = options.compares = false;
  const Result result = search(scenario, options);
  CHECK(result.is_complete(options.max_faults));
  std::map<std::string, std::string> causes;
  for (const Finding& one : result.findings)
    if (!one.only_blocks)
      causes.emplace(std::string(name_of(one.failure.mechanism)) + (corrupts_data(one.failure.checks) ? " data" : ""),
                     to_json(one.scenario)["faults"].dump());
  return causes;
}

void check_against_brute_force(const Scenario& scenario, Options options, const Reductions& brute_force) {
  options.horizon = options.horizon.value_or(16s);
  options.timing = fixed_timing;
  const auto reduced = causes_found(scenario, options);
  CHECK_FALSE(reduced.empty());
  options.reductions = brute_force;
  for (const auto& [cause, faults] : causes_found(scenario, options)) {
    INFO(scenario.algorithm.name << ": " << cause << " by " << faults);
    CHECK((reduced.contains(cause) || reduced.contains(cause + " data")));
  }
}

TEST_CASE("no reduction of single faults loses a cause that brute force finds", "[explore]") {
  // Every fault at every event, with every length on a grid.
  const Reductions none{
      .repeats = false, .unrelated = false, .grid = 330ms, .same_course = false, .symmetry = false, .idle_tail = false};
  const Options options = with_menu("pause,crash,partition,stall,step_clock");
  for (const char* lock : {"setnx-expire", "set-get-del", "setnx-getset"}) {
    check_against_brute_force(on_one_node(lock), options, none);
    if (quick::is_on()) return;
  }
  check_against_brute_force(on_one_node("etcd-mutex-3.4", "etcd"), options, none);
  check_against_brute_force(two_workers(R"({"algorithm": {"ttl": "4s"}})"), with_menu("pause,crash"), none);
}

TEST_CASE("pairs in the order of time find what pairs in any order find", "[explore][exhaustive]") {
  check_against_brute_force(
      two_workers(), with_menu("restart", 2),
      {.repeats = false, .unrelated = false, .time_order = false, .same_course = false, .symmetry = false});
  check_against_brute_force(on_one_node("set-token"), with_menu("pause<=1500ms", 2), {.time_order = false});
}

TEST_CASE("pairs of all lengths find nothing more than those whose courses differ", "[explore][exhaustive]") {
  for (const char* lock : {"set-get-del", "setnx-getset"})
    check_against_brute_force(on_one_node(lock), with_menu("pause<=3s,crash<=3s", 2), {.same_course = false});
}

TEST_CASE("a few clients and nodes stand for all that are like them", "[explore]") {
  const auto [nodes, workers] = quick::or_full(std::pair{"1", "5"}, {"5", "6"});
  const Scenario crowd = two_workers(std::string(R"({"algorithm": {"ttl": "4s"}, "nodes": {"count": )") + nodes + R"(},
    "clients": null, "populations": {"worker": {"count": )" +
                                     workers + R"(, "starts": {"uniform": ["0s", "1s"]}, "does": [{"acquire": "job"},
      {"read": "counter"}, {"work": "1s"}, {"write": "counter"}, {"release": "job"}]}}})");
  Options options = with_menu(quick::or_full("pause@clients", "pause,crash"));
  check_against_brute_force(crowd, options, {.symmetry = false});
  options.timing = fixed_timing;
  const std::uint64_t reduced = search(crowd, options).runs();
  options.reductions.symmetry = false;
  CHECK(quick::or_full(1U, 2U) * reduced < search(crowd, options).runs());
}

TEST_CASE("a crash between SETNX and EXPIRE is found", "[explore]") {
  Options options = with_menu("crash");
  options.checks.set(static_cast<std::size_t>(Check::stuck_lock));
  CHECK(causes_found(on_one_node("setnx-expire"), options).contains("crashed_holder"));
  CHECK_FALSE(causes_found(on_one_node("set-token"), options).contains("crashed_holder"));
}

TEST_CASE("a pause between the last check and the write is found", "[explore]") {
  const Result result =
      search(two_workers(R"({"clients": {"alice": {"on_expiry": "abort"}, "bob": {"on_expiry": "abort"}}})"),
             fixed_if_quick(with_menu("pause")));
  const Finding& first = result.findings.at(0);
  CHECK(corrupts_data(first.failure.checks));
  CHECK(first.scenario.faults.at(0).when->fact == FactKind::write_started);
}

TEST_CASE("a bound is the longest fault that is tried, also after rounding", "[explore]") {
  // Alice works for 2 s, and bob's first attempt after the expiry is at 10.54 s.
  const Result short_pauses = search(two_workers(), fixed_if_quick(with_menu("pause<=7s")));
  CHECK(short_pauses.violations() == 0);
  CHECK_THAT(coverage_text(short_pauses), ContainsSubstring("No violation with one fault from this menu: complete"));
  const Result longer = search(two_workers(), fixed_if_quick(with_menu("pause<=8.77s")));
  CHECK(longer.findings.at(0).scenario.faults.at(0).lasts->base() <= 8770ms);
}

TEST_CASE("Redlock survives one clock step, and not one beside a partition", "[explore]") {
  Options options = with_menu("step_clock,partition<=1s", 2);
  options.stops_at_first = true;
  // With free timing, a rival's request can leave alice with a bare majority, as the partition does.
  CHECK(search(two_workers(), options).findings.at(0).scenario.faults.size() == 1);
  options.timing = fixed_timing;
  const Result result = search(two_workers(), options);
  CHECK(result.is_complete(1));
  CHECK_FALSE(result.is_complete(2));
  CHECK(result.findings.at(0).scenario.faults.size() == 2);
  CHECK(result.findings.at(0).failure.mechanism == Mechanism::server_clock);
}

TEST_CASE("another order of simultaneous events is a counterexample", "[explore]") {
  // Bob's read reaches the store in the same instant as alice's write.
  const Scenario race = two_workers(R"({"storage": {"service_time": "0s"}, "clients": {
    "alice": {"does": [{"read": "counter"}, {"write": "counter"}]},
    "bob": {"starts": "0s", "does": [{"read": "counter"}, {"read": "counter"}, {"write": "counter"}]}}})");
  REQUIRE(run(race).violations.empty());
  const Scenario found = search(race, with_menu("order")).findings.at(0).scenario;
  CHECK(found.faults.empty());
  CHECK(run(contract::parse(to_json(found))).violations.at(0).check == Check::lost_update);
}

TEST_CASE("waiting for a server that is down is told apart from a violation", "[explore]") {
  const Scenario row = on_one_node("sql-row", "sql");
  const Result result = search(row, with_menu("crash"));
  CHECK(result.violations() == 0);
  CHECK(result.findings.at(0).only_blocks);
}

TEST_CASE("so is waiting for one fault and then for the next", "[explore]") {
  const Scenario both = two_workers(R"({"duration": "150s", "nodes": {"count": 1}, "faults": [
    {"name": "injected-1", "at": "0s", "pause": "n1", "for": "70s"}, {"name": "injected-2", "at": "69s", "crash": "n1"}]})");
  const Run done = run(both);
  CHECK_FALSE(done.violations.empty());
  CHECK(findings_in(both, done, CheckSet()).empty());
}

TEST_CASE("runs last long enough for the lock to expire", "[explore]") {
  const Result result = search(two_workers(R"({"algorithm": {"ttl": "1min"}})"), fixed_if_quick(with_menu("pause")));
  CHECK(result.findings.at(0).scenario.duration > 1min);
}

TEST_CASE("a run that exceeds a limit is kept with its input, and the search is not complete", "[explore]") {
  Options options = fixed_if_quick(with_menu("crash<=1s"));
  options.events_max = 4000;
  const Result result = search(two_workers(R"({"algorithm": {"retry_delay": "20ms"}})"), options);
  const Incident& incident = result.incidents.at(0);
  CHECK_FALSE(incident.is_defect);
  CHECK_THROWS_AS(run(incident.scenario, {.events_max = 4000}), TooMuchWork);
  CHECK_THAT(coverage_text(result), ContainsSubstring("without a verdict") && !ContainsSubstring("No violation"));
}

TEST_CASE("a failed assertion inside a client's coroutine ends only its run", "[explore]") {
  const Scenario scenario = two_workers();
  const std::uint64_t digest = run(scenario).trace.digest();
  const RunObserver fails = [](const RunProgress& progress) {
    SIM_ASSERT(progress.fact == nullptr || progress.fact->kind != FactKind::granted, "planted");
    return WatchWord::go_on;
  };
  const DefectsThrow defects_throw;
  CHECK_THROWS_AS(run(scenario, {.observers = {fails}}), Defect);
  CHECK(run(scenario).trace.digest() == digest);
}

}  // namespace
}  // namespace lockstep::explore
