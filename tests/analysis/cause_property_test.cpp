// The causes of the counterexamples that the search finds for every lock satisfy an independent oracle.
#include "tests/analysis/cause_oracle.hpp"
#include "tests/analysis/counterexamples.hpp"

namespace lockstep::testing {
namespace {

struct CauseTally {
  int causes = 0;
  int inexact = 0;  ///< a needed fault is missing, or a needless one is named
};

/// Evidence and numbers must always hold. Which of two faults a failure needs is not always in its trace, so a small
/// share of those causes may be inexact.
void check_causes(std::uint64_t rounds, std::size_t single_searches, std::size_t mechanisms_min) {
  CauseTally singles, with_bystander, pairs;
  std::set<std::string> locks;
  std::set<Mechanism> mechanisms;
  const auto judge = [&](const std::string& lock, const Scenario& scenario) {
    const Run done = run(scenario);
    CauseTally& tally = scenario.faults.size() == 1              ? singles
                        : scenario.faults[1].name == "bystander" ? with_bystander
                                                                 : pairs;
    for (const Failure& failure : failures_in(done)) {
      const CauseOracle oracle(scenario, done, done.violations[failure.violation]);
      const std::string mechanism(name_of(failure.mechanism));
      CAPTURE(lock, mechanism, failure.cause, to_json(scenario).dump());
      const CauseOracle::Objections objections = oracle.check_evidence(mechanism, failure.cause);
      CAPTURE(objections);
      CHECK(objections.empty());
      const bool is_exact =
          oracle.missing_faults(failure.cause).empty() && oracle.needless_faults(failure.cause).empty();
      if (&tally == &singles) CHECK(is_exact);
      ++tally.causes;
      tally.inexact += is_exact ? 0 : 1;
      locks.insert(lock);
      mechanisms.insert(failure.mechanism);
    }
  };
  for (std::uint64_t round = 1; round <= rounds; ++round)
    for_each_counterexample(round, single_searches, 1 + single_searches / 3, judge);
  CAPTURE(singles.causes, with_bystander.causes, pairs.causes);
  CHECK(with_bystander.inexact * 50 <= with_bystander.causes);
  CHECK(pairs.inexact * 8 <= pairs.causes);
  CHECK(locks.size() * 10 >= all_locks().size() * (rounds > 1 ? 10 : 8));
  CHECK(mechanisms.size() >= mechanisms_min);
}

TEST_CASE("the causes of a sample of counterexamples are true") { check_causes(1, 2, 15); }

TEST_CASE("the causes of counterexamples for every lock and kind of fault are true", "[long]") {
  check_causes(8, 3, 28);
}

TEST_CASE("the oracle rejects false causes") {
  const Scenario scenario = two_writers(
      "{}", R"({"at": "2s", "pause": "a", "for": "20s"}, {"at": "4s", "partition": [["b"], ["d"]], "for": "1s"})");
  const Run done = run(scenario);
  const Failure failure = failures_in(done).at(0);
  const CauseOracle oracle(scenario, done, done.violations[failure.violation]);
  const std::string truth = "a was paused from 2.000 s to 22.000 s; its lease expired at 11.000 s";
  CHECK(oracle.check_evidence("paused_past_expiry", truth).empty());
  CHECK(oracle.missing_faults(truth).empty());
  CHECK(oracle.needless_faults(truth).empty());

  for (const char* mechanism : {"lost_in_restart", "failover", "client_clock", "work_outlasted_lease", "foreign_delete",
                                "livelock", "crashed_holder", "servers_unavailable"}) {
    CAPTURE(mechanism);
    CHECK_FALSE(oracle.check_evidence(mechanism, truth).empty());
  }
  for (const char* sentence : {"a was paused from 2.000 s to 21.000 s", "b was paused from 2.000 s to 22.000 s",
                               "a's lease expired at 12.000 s", "a kept working 90 s past its 10 s lease",
                               "n1 crashed at 2.000 s", "a's clock jumped 5 s ahead", "a tried 7 times"}) {
    CAPTURE(sentence);
    CHECK_FALSE(oracle.check_evidence("paused_past_expiry", sentence).empty());
  }
  CHECK(oracle.missing_faults("a did not renew in time") == std::vector<std::size_t>{0});
  CHECK(oracle.needless_faults(truth + "; b was partitioned from 4.000 s to 5.000 s") == std::vector<std::size_t>{1});
}

}  // namespace
}  // namespace lockstep::testing
