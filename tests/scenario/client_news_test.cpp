// What a client does when it hears that its lease is over, when nobody answers its renewals, and when it is told to end.
#include <catch2/catch_test_macros.hpp>

#include "scenario_text.hpp"
#include "lab/analysis/metrics.hpp"
#include "lab/scenario/format/warnings.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep {
namespace {

Scenario story(const std::string& name) {
  ReadResult read = read_scenario_file(testing::files_directory() + "/" + name + ".json");
  REQUIRE(testing::said(read) == "fine");
  return std::move(*read.scenario);
}

Duration longest_overlap(const Run& run) {
  Duration longest{0};
  for (const Violation& violation : run.violations)
    if (violation.check == Check::mutual_exclusion) longest = std::max(longest, violation.lasted);
  return longest;
}

std::vector<Fact> facts_of(const Run& run, FactKind kind, std::string_view who) {
  std::vector<Fact> facts;
  for (const Fact& fact : run.trace.facts())
    if (fact.kind == kind && run.trace.name_of(fact.process) == who) facts.push_back(fact);
  return facts;
}

}  // namespace

TEST_CASE("a client whose renewal is refused continues, unless it watches for that", "[run][renewal]") {
  Scenario lost = story("told-that-it-is-lost");  // the node forgets the lock at 11 s; renewals come every 5 s
  CHECK(longest_overlap(run(lost)) > 58s);
  for (ClientSpec& client : lost.clients) client.on_refused_renewal = OnNews::act;
  CHECK(longest_overlap(run(lost)) > 3s);
  CHECK(longest_overlap(run(lost)) < 5s);
  for (ClientSpec& client : lost.clients) client.on_refused_renewal = OnNews::ignore;
  CHECK(longest_overlap(run(lost)) > 58s);
}

TEST_CASE("a client whose renewal gets no answer goes on, or leaves and releases the lock", "[run][renewal]") {
  Scenario cut = testing::scenario_of(R"({
    "algorithm": {"name": "set-token", "ttl": "30s", "node_timeout": "1s", "extension": {"every": "10s"}},
    "clients": {"alice": {"does": [{"acquire": "file"}, {"work": "25s"}, {"release": "file"}]}},
    "faults": [{"at": "9s", "partition": [["alice"]], "for": "1500ms"}]})");
  REQUIRE(cut.title == "story");
  cut.network.datagrams = true;  // what is lost is not sent again
  const Run patient = run(cut);
  CHECK(facts_of(patient, FactKind::lease_abandoned, "alice").empty());
  CHECK(facts_of(patient, FactKind::release_started, "alice").at(0).at > TrueTime(25s));
  cut.clients.front().on_failed_renewal = OnNews::act;
  const Run careful = run(cut);
  const std::vector<Fact> left = facts_of(careful, FactKind::lease_abandoned, "alice");
  const std::vector<Fact> released = facts_of(careful, FactKind::released, "alice");
  REQUIRE(left.size() == 1);
  CHECK(left[0].at < TrueTime(11100ms));
  REQUIRE(released.size() == 1);
  CHECK(released[0].outcome == Outcome::yes);
  CHECK(released[0].at < TrueTime(11200ms));
}

TEST_CASE("a client that is shut down in order releases its lock, unless it is told otherwise", "[run][shutdown]") {
  Scenario deployed = story("sigterm-client");
  CHECK(metric(run(deployed), deployed, "first_grant.new") < 62e9);
  deployed.clients.front().on_shutdown = OnNews::ignore;
  CHECK(metric(run(deployed), deployed, "first_grant.new") > 1500e9);
}

TEST_CASE("a worker that is shut down in the middle of a job releases its lock and begins no other", "[run][shutdown][jobs]") {
  const Scenario jobs = testing::scenario_of(R"({
    "duration": "10min", "clients": null, "algorithm": {"name": "set-token", "ttl": "1min"},
    "jobs": {"rate": "20/min", "takes": "20s"},
    "faults": [{"when": {"client": "worker-1", "fact": "granted"}, "after": "5s", "shutdown": "worker-1"}]})");
  REQUIRE(jobs.title == "story");
  const Run done = run(jobs);
  const std::vector<Fact> ended = facts_of(done, FactKind::crashed, "worker-1");
  REQUIRE(ended.size() == 1);
  REQUIRE_FALSE(facts_of(done, FactKind::released, "worker-1").empty());
  CHECK(facts_of(done, FactKind::released, "worker-1").back().outcome == Outcome::yes);
  CHECK(facts_of(done, FactKind::acquire_started, "worker-1").back().at < ended[0].at);
}

TEST_CASE("a client that cannot release its lock is ended when it is to be back", "[run][shutdown]") {
  const Scenario cut = testing::scenario_of(R"({
    "algorithm": {"name": "set-token", "ttl": "30s", "node_timeout": "20s"},
    "clients": {"alice": {"does": [{"acquire": "file"}, {"work": "50s"}, {"release": "file"}]}},
    "faults": [{"at": "9s", "partition": [["alice"]]}, {"at": "10s", "shutdown": "alice", "for": "5s"}]})");
  REQUIRE(cut.title == "story");
  const Run done = run(cut);
  const std::vector<Fact> ends = facts_of(done, FactKind::crashed, "alice");
  REQUIRE(ends.size() == 1);
  CHECK(ends[0].at == TrueTime(15s));
  CHECK(ends[0].value == 0);  // killed
  CHECK(facts_of(done, FactKind::restarted, "alice").size() == 1);
}

TEST_CASE("renewals that come after the end of the lease are warned of", "[warnings]") {
  Scenario late = story("every-longer-than-ttl");
  REQUIRE(warnings_of(late).size() == 1);
  CHECK(warnings_of(late).front() ==
        "The TTL is 10s and the renewal interval is 20s: the lease expires before it is renewed.");
  late.algorithm.ttl = 30s;
  CHECK(warnings_of(late).empty());
}

}  // namespace lockstep
