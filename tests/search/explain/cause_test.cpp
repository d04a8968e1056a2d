// The mechanism that a failure is attributed to is that of the fault which was injected.
#include "lab/report/exports/formats.hpp"
#include "lab/report/report.hpp"
#include "lab/report/telling/narration.hpp"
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
    CHECK(failure.cause.find("at 2.000 s, a network partition") != std::string::npos);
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

TEST_CASE("a fault that is present but irrelevant is not blamed") {
  struct Case {
    const char *patch, *faults;
    std::string_view mechanism;
  };
  const char* const idle =
      R"({"algorithm": {"name": "sql-advisory"}, "nodes": {"service": "sql", "idle_timeout": "10s"}})";
  const Case cases[] = {
      // An idle session has no renewals that a fault of the database or of the link to it could break.
      {idle, R"({"at": "2s", "pause": "n1", "for": "4s"}, {"at": "1s", "partition": [["a"], ["d"]]})", "slow_store"},
      {idle, R"({"at": "2s", "partition": [["a"], ["n1"]]}, {"at": "1s", "partition": [["a"], ["d"]]})", "slow_store"},
      // A pause within a pause, and a slowdown that outlasts a restart.
      {idle, R"({"at": "5s", "pause": "a", "for": "6s"}, {"at": "10s", "pause": "a", "for": "1ms"})",
       "paused_past_expiry"},
      {R"({"clients": {"b": {"starts": "15s"}}})",
       R"({"at": "0s", "slow": "a", "times": 4}, {"at": "500ms", "crash": "a", "for": "1ms"},
          {"at": "2s", "crash": "a", "for": "10s"})",
       "slowed_past_expiry"},
      // ShedLock compares its clients' clocks.
      {R"({"algorithm": {"name": "shedlock", "ttl": "10s", "retry_count": "forever"}, "nodes": {"service": "sql"}})",
       R"({"at": "2s", "step_clock": "n1", "by": "6s"}, {"at": "2s", "step_clock": "b", "by": "7s"})", "client_clock"},
  };
  for (const Case& one : cases) {
    CAPTURE(one.faults);
    CHECK(name_of(worst_failure(two_writers(one.patch, one.faults)).mechanism) == one.mechanism);
  }
}

TEST_CASE("a suspension that delays the first renewal is the cause, not the work") {
  Scenario scenario =
      two_writers(R"({"algorithm": {"name": "quartz-cluster", "retry_count": "forever"}, "nodes": {"service": "sql"}})",
                  R"({"at": "2s", "suspend": "a", "for": "13s"})");
  scenario.clients[0].does[2].duration = Distribution::constant(80s);
  const std::string cause = worst_failure(scenario).cause;
  CAPTURE(cause);
  CHECK(cause.starts_with("The holder was paused"));
}

TEST_CASE("a lock that stays unavailable because of a clock or lost data says so") {
  const char* const shedlock =
      R"({"algorithm": {"name": "shedlock", "ttl": "10s", "retry_count": "forever", "retry_delay": "1s"},
                                   "nodes": {"service": "sql"}})";
  CHECK(worst_failure(two_writers(shedlock, R"({"at": "2s", "step_clock": "a", "by": "100s"})"))
            .cause.find("a's clock jumps 100 s forward") != std::string::npos);
  CHECK(worst_failure(two_writers(shedlock, R"({"at": "4s", "restart": "n1", "data": "lost"})")).mechanism ==
        Mechanism::lost_in_restart);
}

TEST_CASE("verdict, table, transcript and narration call a lock orphaned only if that is the cause") {
  const std::tuple<const char*, std::string, std::string, std::string> cases[] = {
      {R"({"at": "2s", "crash": "a"})", "lock unavailable (orphaned)",
       "Lock unavailable (orphaned): ", "A client crashed, and its key remained"},
      {R"({"at": "2s", "crash": "n1"})", "lock unavailable",
       "Lock unavailable: ", "The servers that the lock needs were unavailable"}};
  for (const auto& [fault, title, heading, cause] : cases) {
    CAPTURE(fault);
    const picture::RecordingPtr recording = picture::record(two_writers(R"({"algorithm": {"name": "setnx"}})", fault));
    const Run& done = recording->run;
    const Summary summary = summarise(recording->scenario, done);
    CHECK(summary.conclusion.starts_with(heading));
    CHECK(recording->conclusion == summary.conclusion);
    CHECK(what_broke(summary) == title);
    CHECK(export_text({done.trace, done.history, done.violations, "", "", ""})
              .find(summary.conclusion + "\ncause: " + cause) != std::string::npos);
    std::string narrated;
    for (const picture::Sentence& sentence : picture::narrate(picture::told(*recording)).sentences)
      if (sentence.tone == picture::Tone::danger) narrated += sentence.text;
    CHECK(narrated.starts_with("An outage: the lock has no holder"));
  }
}

TEST_CASE("a failover is the cause, also after an attempt on the old master or after its demotion") {
  for (const char* fault : {R"({"at": "6s", "stall": [["m"], ["r", "s1", "s2", "s3"]], "for": "1.6s"})",
                            R"({"when": {"process": "a", "acquired": "l"}, "pause": "m", "for": "2s"})"}) {
    CAPTURE(fault);
    Scenario scenario = two_writers(R"({"nodes": {"count": null, "names": ["m", "r"], "replica_of": "m"},
      "sentinels": {"quorum": 2, "down_after": "1s"}, "clients": {"a": {"starts": "6s"}, "b": {"starts": "7s"}},
      "algorithm": {"name": "redisson-lock", "ttl": "15s", "place": "sentinels", "retry_count": "forever",
                    "retry_delay": "1.5s"}})",
                                    fault);
    scenario.clients[0].does[2].duration = Distribution::constant(20s);
    CHECK(name_of(worst_failure(scenario).mechanism) == "failover");
  }
}

}  // namespace
}  // namespace lockstep::testing
