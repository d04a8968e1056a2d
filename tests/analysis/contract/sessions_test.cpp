// The timers of ZooKeeper's and etcd's clients, and the causes that name a timeout. `lockstep confirm` with Curator 5.9
// and etcd's client 3.7 gave the same verdicts.
#include <fmt/format.h>

#include <fstream>

#include "tests/analysis/contract/support.hpp"

namespace lockstep::contract {
namespace {

Json two_clients(std::string_view service, std::string_view algorithm) {
  Json json = Json::parse(R"({
    "duration": "60s", "network": {"one_way_delay": "1ms"}, "bounds": {"stuck_lock": "30s"},
    "clients": {
      "alice": {"starts": "500ms", "does": [{"acquire": "job"}, {"work": "3s"}, {"release": "job"}, {"sleep": "1h"}]},
      "bob": {"starts": "1500ms", "does": [{"acquire": "job"}, {"work": "1s"}, {"release": "job"}, {"sleep": "1h"}]}}})");
  json["nodes"]["service"] = service;
  json["algorithm"] = Json::parse(algorithm);
  return json;
}

Json curator() { return two_clients("zookeeper", R"({"name": "curator-mutex", "ttl": "6s"})"); }
Json etcd() { return two_clients("etcd", R"({"name": "etcd-mutex", "ttl": "20s", "node_timeout": "forever"})"); }

Json with_fault(Json json, std::string_view fault) {
  json["faults"].push_back(Json::parse(fault));
  return json;
}

Json with_pause(const Json& json, std::string_view after, std::string_view length) {
  return with_fault(
      json, fmt::format(
                R"({{"when": {{"client": "alice", "acquired": "job"}}, "after": "{}", "pause": "alice", "for": "{}"}})",
                after, length));
}

/// Of 20 seeds.
int failing_runs(const Json& json) {
  const Scenario scenario = parse(json);
  int failing = 0;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) failing += run(scenario, {.seed = seed}).violations.empty() ? 0 : 1;
  return failing;
}

/// Of alice's first such event, in milliseconds; -1: there is none.
std::int64_t time_of(FactKind kind, const Json& json) {
  const Run done = run(parse(json));
  for (const Fact& fact : done.trace.facts())
    if (fact.kind == kind && done.trace.name_of(fact.process) == "alice") return fact.at.since_zero() / 1ms;
  return -1;
}

std::string cause_in(const Json& json) {
  const Scenario scenario = parse(json);
  return summarise_with_cause(scenario, run(scenario)).cause;
}

TEST_CASE("Curator disconnects after a long pause, and its session expires during the reconnect delay", "[sessions]") {
  CHECK(failing_runs(with_pause(curator(), "1800ms", "3200ms")) == 0);  // just before a ping
  CHECK(failing_runs(with_pause(curator(), "1800ms", "4800ms")) == 20);
  CHECK(failing_runs(with_pause(curator(), "2200ms", "4800ms")) == 0);  // just after it
  CHECK(failing_runs(with_pause(curator(), "2200ms", "6500ms")) == 20);
}

TEST_CASE("ZooKeeper's client pings a third of the timeout after its last packet", "[sessions]") {
  const Json json = patched(curator(), R"({"algorithm": {"ttl": "39s"}, "clients": {"bob": null, "alice": {"does": [
    {"acquire": "job"}, {"release": "job"}, {"sleep": "5s"}, {"acquire": "job"}, {"sleep": "1h"}]}}})");
  CHECK(time_of(FactKind::extended, json) / 100 == 185);
}

TEST_CASE("Curator reports LOST 200 ms after a pause of more than 4/3 of the timeout", "[sessions]") {
  const Json json =
      with_pause(patched(curator(), R"({"clients": {"alice": {"on_refused_renewal": "leave"}}})"), "1s", "9s");
  CHECK(time_of(FactKind::lease_abandoned, json) - time_of(FactKind::resumed, json) == 200);
}

TEST_CASE("within one acquire, Curator replaces a waiter's znode that expired", "[sessions]") {
  const Json json = with_fault(patched(curator(), R"({"algorithm": {"retry_count": 0}})"),
                               R"({"at": "2s", "pause": "bob", "for": "10s"})");
  CHECK(acquisitions_of(run(parse(json)), "bob").at(0).granted);
  const Json plain = patched(json, R"({"algorithm": {"name": "zookeeper-queue"}})");
  CHECK_FALSE(acquisitions_of(run(parse(plain)), "bob").at(0).granted);
}

constexpr std::string_view down_before_unlock = R"({"at": "3s", "crash": "n1", "for": "3s"})";

TEST_CASE("etcd's Unlock waits for a server that is down, with the backoff of gRPC", "[sessions]") {
  const Json json = with_fault(etcd(), down_before_unlock);
  CHECK(failing_runs(json) == 0);
  const std::int64_t after_crash = time_of(FactKind::released, json) - 3000;
  CHECK(after_crash >= 4300);  // the fourth attempt: 1 s, then 1.6 s and 2.56 s with a jitter of 20 %
  CHECK(after_crash <= 6050);
}

TEST_CASE("etcd's Unlock is not repeated if the connection breaks under it", "[sessions]") {
  const Json json =
      with_fault(etcd(), R"({"when": {"client": "alice", "sends": "DeleteRange"}, "crash": "n1", "for": "500ms"})");
  CHECK(failing_runs(json) == 20);
  const std::string cause = cause_in(patched(json, R"({"algorithm": {"node_timeout": "1s"}})"));
  CAPTURE(cause);
  CHECK(cause.find("alice's DeleteRange fails, since the connection is closed") !=
        std::string::npos);  // at once, and not by the timeout
}

TEST_CASE("an Unlock that etcd loses in a power loss fails with the next keep-alive", "[sessions]") {
  const Json json = with_fault(
      etcd(), R"({"when": {"process": "n1", "receives": "DeleteRange"}, "power_loss": "n1", "for": "300ms"})");
  CHECK(time_of(FactKind::released, json) / 100 == 75);
}

TEST_CASE("etcd's client checks once a second whether its lease has expired", "[sessions]") {
  const Json json = with_fault(patched(etcd(), R"({"algorithm": {"ttl": "4s"}, "clients": {"alice": {
    "on_refused_renewal": "leave", "does": [{"acquire": "job"}, {"work": "30s"}, {"release": "job"}]}}})"),
                               R"({"at": "2500ms", "partition": [["alice"], ["n1"]]})");
  CHECK(time_of(FactKind::lease_abandoned, json) / 100 == 65);  // the last keep-alive was answered at 2.0 s
}

TEST_CASE("etcd's client renews a lease at once whose grant it reads late", "[sessions]") {
  const Json json =
      with_fault(patched(etcd(), R"({"algorithm": {"ttl": "5s"}, "clients": {"bob": {"starts": "6s"}}})"),
                 R"({"when": {"client": "alice", "sends": "LeaseGrant"}, "pause": "alice", "for": "4500ms"})");
  CHECK(failing_runs(json) == 0);
}

TEST_CASE("etcd's next keep-alive counts from when the first one's reply is read", "[sessions]") {
  const Json json = with_fault(patched(etcd(), R"({"algorithm": {"ttl": "5s"}})"),
                               R"({"when": {"client": "alice", "sends": "Txn"}, "pause": "alice", "for": "4500ms"})");
  CHECK(failing_runs(json) == 20);
}

TEST_CASE("a cause names the failed or timed-out request that it rests on", "[sessions]") {
  const auto names = [](const Json& json, std::string_view words) {
    const std::string cause = cause_in(json);
    CAPTURE(cause);
    CHECK(cause.find(words) != std::string::npos);
  };
  names(with_fault(patched(etcd(), R"({"algorithm": {"node_timeout": "1s"}})"), down_before_unlock),
        "alice's DeleteRange fails, since the connection is closed (2 times until 4.002 s)");
  names(Json::parse(std::ifstream(LOCKSTEP_SOURCE_DIR "/scenarios/14-raft/etcd-late-unlock.json")),
        "alice's DeleteRange times out after 1 s");
  const Json redis = two_clients("redis", R"({"name": "setnx", "node_timeout": "2s"})");
  names(with_fault(redis, R"({"at": "0s", "stall": [["n1"], ["alice"]], "one_way": true, "for": "3s"})"),
        "times out after 2 s");
  names(with_fault(patched(redis, R"({"algorithm": {"node_timeout": "forever"}, "clients": {"bob": null}})"),
                   R"({"at": "0s", "power_loss": "n1", "for": "1s"})"),
        "gets no reply");
}

}  // namespace
}  // namespace lockstep::contract
