// The causes of the counterexamples that the search finds for every lock satisfy an independent oracle.
#include "lab/analysis/cause/tested_cause.hpp"
#include "tests/analysis/cause_oracle.hpp"
#include "tests/analysis/counterexamples.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::testing {
namespace {

void check_evidence(const CauseOracle& oracle, std::string_view mechanism, const std::string& sentence) {
  const CauseOracle::Objections objections = oracle.check_evidence(mechanism, sentence);
  CAPTURE(mechanism, objections);
  CHECK(objections.empty());
}

void check_faults(const CauseOracle& oracle, const Cause& cause) {
  std::set<std::size_t> named;
  for (const CauseFault& one : cause.faults)
    if (one.occurrence) named.insert(one.occurrence->fault);
  CHECK(oracle.missing_faults(named).empty());
  CHECK(oracle.needless_faults(named).empty());
}

void check_causes(std::uint64_t rounds, std::size_t single_searches, std::size_t mechanisms_min) {
  std::set<std::string> locks;
  std::set<Mechanism> mechanisms;
  const auto judge = [&](const std::string& lock, const Scenario& scenario) {
    const Run done = run(scenario);
    for (const Failure& found : failures_in(done)) {
      const Failure traced = with_cause(done, found);
      const CauseOracle oracle(scenario, done, done.violations[traced.violation]);
      const Cause tested = tested_cause_of(scenario, done, done.violations[traced.violation]);
      const std::string sentence = describe(tested);
      CAPTURE(lock, traced.cause, sentence, to_json(scenario).dump());
      check_evidence(oracle, name_of(traced.mechanism), traced.cause);
      if (sentence != traced.cause) check_evidence(oracle, name_of(tested.mechanism), sentence);
      check_faults(oracle, tested);
      locks.insert(lock);
      mechanisms.insert(tested.mechanism);
    }
  };
  const std::vector<LockUnderTest> searched = quick::sample(all_locks(), 8);
  for (std::uint64_t round = 1; round <= rounds; ++round)
    for_each_counterexample(searched, round, single_searches, 1 + single_searches / 3, judge);
  CHECK(locks.size() * 10 >= searched.size() * (rounds > 1 ? 10 : 8));
  CHECK(mechanisms.size() >= mechanisms_min);
}

TEST_CASE("the causes of a sample of counterexamples are true") { check_causes(1, 2, quick::or_full(5U, 15U)); }

TEST_CASE("the causes of counterexamples for every lock and kind of fault are true", "[exhaustive]") {
  check_causes(8, 3, 28);
}

TEST_CASE("the oracle rejects false causes") {
  const Scenario scenario = two_writers(
      "{}", R"({"at": "2s", "pause": "a", "for": "20s"}, {"at": "4s", "partition": [["b"], ["d"]], "for": "1s"})");
  const Run done = run(scenario);
  const Failure failure = failures_in(done).at(0);
  const CauseOracle oracle(scenario, done, done.violations[failure.violation]);
  const std::string truth = "(1) at 2.000 s, a pauses for 20 s; (2) at 11.000 s, a's lease expires";
  CHECK(oracle.check_evidence("paused_past_expiry", truth).empty());
  CHECK(oracle.missing_faults({0}).empty());
  CHECK(oracle.needless_faults({0}).empty());

  for (const char* mechanism : {"lost_in_restart", "failover", "client_clock", "work_outlasted_lease", "foreign_delete",
                                "livelock", "crashed_holder", "servers_unavailable"}) {
    CAPTURE(mechanism);
    CHECK_FALSE(oracle.check_evidence(mechanism, truth).empty());
  }
  for (const char* sentence :
       {"(1) at 2.000 s, a pauses for 19 s", "(1) at 2.000 s, b pauses for 20 s", "(1) at 12.000 s, a's lease expires",
        "(1) at 1.001 s, a's SET creates the key with a TTL of 9 s", "(1) at 1.002 s, a enters with a lease of 12 s",
        "(1) at 2.000 s, n1 crashes, and is down for 2 s", "(1) at 2.000 s, a's clock jumps 5 s forward",
        "a tried 7 times"}) {
    CAPTURE(sentence);
    CHECK_FALSE(oracle.check_evidence("paused_past_expiry", sentence).empty());
  }
  CHECK(oracle.missing_faults({}) == std::vector<std::size_t>{0});
  CHECK(oracle.needless_faults({0, 1}) == std::vector<std::size_t>{1});
}

}  // namespace
}  // namespace lockstep::testing
