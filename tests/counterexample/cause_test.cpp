// The mechanism that a failure is attributed to is that of the fault which was injected.
#include "scenarios.hpp"

namespace lockstep::testing {
namespace {

TEST_CASE("each kind of fault is named as the cause") {
  const std::pair<const char*, std::string_view> cases[] = {
      {R"({"at": "2s", "pause": "a", "for": "20s"})", "paused_past_expiry"},
      {R"({"at": "2s", "suspend": "a", "for": "20s"})", "paused_past_expiry"},
      {R"({"at": "1001ms", "suspend": "a", "for": "40s"})", "expired_when_granted"},
      {R"({"at": "0s", "slow": "a", "times": 4})", "slowed_past_expiry"},
      {R"({"at": "2s", "drift": "a", "ppm": -900000})", "client_clock"},
      {R"({"at": "2s", "step_clock": "n1", "by": "20s"})", "server_clock"},
      {R"({"at": "2s", "restart": "n1"})", "lost_in_restart"},
      {R"({"at": "2s", "stall": [["a"], ["d"]], "for": "20s"})", "delayed_write"},
      {R"({"at": "0s", "stall": [["a"], ["d"]], "for": "20s"})", "slow_store"},
      {R"({"at": "0s", "crash": "n1", "for": "100s"})", "servers_unavailable"},
      {R"({"at": "0s", "partition": [["b"], ["n1"]], "for": "100s"})", "waiter_cut_off"},
  };
  for (const auto& [fault, mechanism] : cases) {
    const std::vector<Failure> failures = failures_in(run(two_writers("{}", fault)));
    CAPTURE(fault);
    REQUIRE(failures.size() == 1);
    CHECK(name_of(failures.front().mechanism) == mechanism);
  }
}

TEST_CASE("a holder that is cut off before its first renewal is not blamed for its work, on any service") {
  const std::pair<const char*, const char*> locks[] = {{"redisson-lock", "redis"},
                                                       {"etcd-mutex", "etcd"},
                                                       {"curator-mutex", "zookeeper"},
                                                       {"consul-lock", "consul"},
                                                       {"chubby-lock", "chubby"}};
  for (const auto& [lock, service] : locks) {
    CAPTURE(lock);
    Json patch;
    patch["algorithm"]["name"] = lock;
    patch["nodes"]["service"] = service;
    Scenario scenario = two_writers(patch.dump(), R"({"at": "2s", "partition": [["a"], ["n1"]]})");
    scenario.clients[0].does[2].duration = Distribution::constant(150s);
    const Failure failure = worst_failure(scenario);
    CHECK(failure.mechanism == Mechanism::renewal_cut_off);
    CHECK(failure.cause.starts_with("a was partitioned from 2.000 s"));
  }
}

TEST_CASE("a pause past expiry is one failure with its consequences") {
  const Run done = run(catalogue_story("redlock-pause-after-check"));
  const std::vector<Failure> failures = failures_in(done);
  REQUIRE(failures.size() == 1);
  CHECK(done.violations[failures[0].violation].check == Check::mutual_exclusion);
  CHECK(check_names(failures[0].checks) == std::vector<std::string>{"mutual_exclusion", "stale_write", "lost_update"});
}

TEST_CASE("a short pause is not blamed for work that is too long anyway") {
  const Scenario scenario =
      two_writers(R"({"algorithm": {"ttl": "3s"}})", R"({"at": "2s", "pause": "a", "for": "100ms"})");
  CHECK(worst_failure(scenario).mechanism == Mechanism::work_outlasted_lease);
}

TEST_CASE("catalogue scenarios fail by the mechanism that they teach") {
  const std::pair<const char*, std::string_view> cases[] = {
      {"advisory-session-ended", "paused_past_expiry"},
      {"sentinel-partition-both-sides", "failover"},
      {"wlock-clock-ahead", "server_clock"},
      {"orphan-key", "late_request"},
      {"setnx-lost-reply", "lost_reply"},
      {"quartz-two-looks", "unprotected_access"},
      {"two-locks-deadlock", "lock_order"},
      {"get-then-del", "foreign_delete"},
      {"zookeeper-leader-pause", "renewal_unanswered"},
      {"laravel-first-one-dies", "job_unfinished"},
      {"nightly-job-late-clocks", "rerun_after_release"},
  };
  for (const auto& [name, mechanism] : cases) {
    CAPTURE(name);
    CHECK(name_of(worst_failure(catalogue_story(name)).mechanism) == mechanism);
  }
}

TEST_CASE("lost state explains repeated fencing tokens and a breach of Raft") {
  const Failure tokens = worst_failure(two_writers(
      R"({"algorithm": {"fencing": true}, "clients": {"b": {"starts": "9s"}}})", R"({"at": "8s", "restart": "n1"})"));
  CHECK(tokens.check == Check::token_order);
  CHECK(tokens.mechanism == Mechanism::lost_in_restart);
  const Failure raft =
      worst_failure(two_writers(R"({"algorithm": "etcd-mutex", "nodes": {"service": "etcd", "count": 3}})",
                                R"({"at": "20s", "restart": ["n1", "n2", "n3"], "data": "lost"})"));
  CHECK(raft.mechanism == Mechanism::raft_state_lost);
}

}  // namespace
}  // namespace lockstep::testing
