// The library as a user's program sees it.
#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <filesystem>
#include <lockstep/lockstep.hpp>

#include "algorithms/registry.hpp"
#include "lab/search/matrix/matrix.hpp"

namespace lockstep {
namespace {

using Catch::Matchers::ContainsSubstring;

enum class Mistake : std::uint8_t {
  none,
  blind_release,
  throws_in_constructor,
  throws_at_once,
  throws_after_reply,
  throws_in_release,
  throws_an_int,
  throws_on_timeout,
  grants_without_lease,
  grants_another_lock,
  asks_no_node,
  never_grants,
  never_releases,
  hangs_in_acquire
};

class TestLock : public Lock {
 public:
  TestLock(const LockOptions& options, const LockPlace& place, Mistake mistake)
      : ttl_(options.ttl), node_(mistake == Mistake::asks_no_node ? NodeId(999) : place.nodes[0]), mistake_(mistake) {
    throw_if(Mistake::throws_in_constructor);
  }

  Task<AcquireResult> acquire(Client& client, Resource key) override {
    throw_if(Mistake::throws_at_once);
    if (mistake_ == Mistake::throws_an_int) throw 7;
    const Lease lease{key, client.new_owner_token(), {}, client.now(ClockKind::monotonic) + ttl_};
    if (mistake_ == Mistake::never_grants) co_return Outcome::no;
    while (mistake_ == Mistake::hangs_in_acquire) co_await client.sleep_for(1s);
    const Request set = redis::set_nx_px(key, lease.owner, mistake_ == Mistake::never_releases ? 8760h : ttl_);
    const Reply reply = co_await client.ask(node_, set, 1s);
    throw_if(Mistake::throws_after_reply);
    if (reply.unknown()) throw_if(Mistake::throws_on_timeout);
    if (mistake_ == Mistake::grants_another_lock) co_return Lease();
    if (reply.yes() && mistake_ != Mistake::grants_without_lease) co_return lease;
    co_return reply.outcome;
  }

  Task<Outcome> release(Client& client, Lease lease) override {
    if (mistake_ == Mistake::never_releases) co_return Outcome::yes;
    const Request request = mistake_ == Mistake::blind_release ? redis::del(lease.resource)
                                                               : redis::compare_and_delete(lease.resource, lease.owner);
    const Reply reply = co_await client.ask(node_, request, 1s);
    throw_if(Mistake::throws_in_release);
    co_return reply.outcome;
  }

 protected:
  void throw_if(Mistake mistake) const {
    if (mistake_ == mistake) throw std::runtime_error("out of luck");
  }

  Duration ttl_;
  NodeId node_;
  Mistake mistake_;
};

LockFactory factory_with(Mistake mistake) {
  return [mistake](const LockOptions& options, const LockPlace& place) {
    return std::make_unique<TestLock>(options, place, mistake);
  };
}

Simulation two_workers(Mistake mistake = Mistake::none) {
  register_lock("test-lock", factory_with(mistake));
  return Simulation::parse(R"({
    "title": "Two workers", "duration": "30s", "algorithm": {"name": "test-lock", "ttl": "10s"},
    "populations": {"worker": {"count": 2, "does": [{"acquire": "job"}, {"work": "2s"}, {"release": "job"}]}}
  })");
}

/// The message of the error, which must be of this type.
template <class Error, class Call>
std::string error_of(Call call) {
  try {
    call();
  } catch (const Error& error) {
    return error.what();
  }
  return "no error";
}

struct WithChecks {
  ~WithChecks() { unregister_checks(); }
};

CheckFunction holds_over(Duration limit) {
  return [limit](const Trace&, const History& history) {
    std::vector<Violation> found;
    for (const Holding& held : history.critical_sections())
      if (held.end - held.begin > limit) found.push_back({.at = held.begin + limit});
    return found;
  };
}

TEST_CASE("a lock that blocks its clients without a fault passes nothing") {
  const Mistake mistake =
      GENERATE(Mistake::none, Mistake::never_grants, Mistake::never_releases, Mistake::hangs_in_acquire);
  const Simulation simulation = two_workers(mistake);
  const bool works = mistake == Mistake::none;
  CHECK(simulation.run().passed == works);
  CHECK(simulation.sweep({.runs = 2, .jobs = 1}).passed == works);
  CHECK(simulation.explore({.checks = {"mutual_exclusion"}, .faults = "pause<=1ms", .jobs = 1}).passed == works);
  CHECK(simulation.run().not_exercised.contains("mutual_exclusion") == (!works && mistake != Mistake::never_releases));
}

TEST_CASE("a registered lock runs as the built-in one that it copies") {
  const Simulation mine = two_workers(), built_in = mine.with("/algorithm/name=set-token");
  const RunResult result = mine.run();
  CHECK(result.passed);
  CHECK(result.run.history.critical_sections().size() == 2);
  CHECK(result.run.trace.digest() == built_in.run().run.trace.digest());
  CHECK(result.run.trace.digest() != mine.run(2).run.trace.digest());

  const RunResult overrun = mine.with("/algorithm/ttl=1s").run();
  CHECK_FALSE(overrun.passed);
  CHECK_THAT(overrun.report, ContainsSubstring("mutual_exclusion"));
  CHECK(mine.with("/algorithm/fencing=true").run().run.history.acquisitions().front().fencing.value > 0);
}

TEST_CASE("only a lock that overrides extend can be renewed") {
  struct Plain : TestLock {
    Plain(const LockOptions& options, const LockPlace& place) : TestLock(options, place, Mistake::none) {}
  };
  struct Renewing : Plain {
    using Plain::Plain;
    Task<AcquireResult> extend(Client& client, Lease lease) override {
      lease.valid_until = client.now(ClockKind::monotonic) + 1s;
      const Reply reply = co_await client.ask(node_, redis::compare_and_expire(lease.resource, lease.owner, 1s), 1s);
      if (reply.yes()) co_return lease;
      co_return reply.outcome;
    }
  };
  const Simulation overrun = two_workers().with("/algorithm/ttl=1s");
  const auto renewed = [&] { return overrun.with("/algorithm/extension/every=300ms").run(); };
  register_lock<Plain>("test-lock");
  CHECK_THAT(error_of<InputError>(renewed), ContainsSubstring("/algorithm/extension"));
  register_lock<Renewing>("test-lock");
  CHECK_FALSE(overrun.run().passed);
  CHECK(renewed().passed);
}

TEST_CASE("a lock can be registered on every service") {
  const std::string name = GENERATE("etcd-mutex", "curator-mutex", "consul-lock", "sql-advisory", "redlock");
  const Algorithm& built_in = *find_algorithm(name);
  register_lock("test-copy", built_in.make, {.service = std::string(built_in.service), .majority = built_in.majority});
  const RunResult result = two_workers().with("/algorithm/name=test-copy").run();
  CAPTURE(name, result.report);
  CHECK(result.passed);
  CHECK(result.run.history.critical_sections().size() == 2);
}

TEST_CASE("a scenario comes from the catalogue, a file or a struct") {
  const Simulation overrun = Simulation::load("overrun");
  const RunResult result = overrun.run();
  CHECK(result.meets_expectations);
  CHECK_FALSE(result.passed);
  CHECK(Simulation::load(overrun.scenario().file).run().report == result.report);

  Scenario edited = overrun.scenario();
  CHECK(Simulation(edited).run().run.trace.digest() == result.run.trace.digest());
  edited.algorithm.ttl = 1h;
  CHECK(Simulation(edited).run().passed);
  CHECK_FALSE(Simulation(edited).run().meets_expectations);
}

TEST_CASE("a sweep counts by check, gives seeds that replay, and does not depend on threads") {
  const Simulation simulation = two_workers().with(R"(/populations/worker/does/1/work={"uniform": ["1s", "3s"]})");
  const SweepResult result = simulation.sweep({.runs = 200, .vary = {"/algorithm/ttl=2s,4s"}, .jobs = 3});
  CHECK_FALSE(result.passed);
  REQUIRE(result.points.size() == 2);
  const SweepResult::Rate& rate = result.points[0].checks.at("mutual_exclusion");
  CHECK((rate.interval.low > 0.3 && rate.interval.high < 0.6));  // the first holder overruns in half of the runs
  CHECK_FALSE(simulation.with(result.points[0].label).run(rate.seeds.at(0)).passed);
  CHECK(result.points[1].checks.at("any").runs == 0);
  CHECK(result.report == simulation.sweep({.runs = 200, .vary = {"/algorithm/ttl=2s,4s"}, .jobs = 1}).report);
}

TEST_CASE("explore finds a mistake, explains it, and finds it no more after the fix") {
  const ExploreSettings settings{.checks = {"foreign_release"}, .faults = "pause", .out = "api-counterexamples"};
  const ExploreResult broken = two_workers(Mistake::blind_release).explore(settings);
  CHECK_FALSE(broken.passed);
  REQUIRE_FALSE(broken.counterexamples.empty());
  CHECK_THAT(broken.counterexamples[0].explanation, ContainsSubstring("pause"));
  CHECK_THAT(Simulation::load(broken.counterexamples[0].file).run().report, ContainsSubstring("foreign_release"));

  const ExploreResult fixed = two_workers().explore(settings);
  CHECK(fixed.passed);
  CHECK(fixed.complete);
  CHECK_FALSE(two_workers().explore({.checks = {"foreign_release"}, .budget = 1ns}).complete);
  std::filesystem::remove_all(settings.out);
}

TEST_CASE("a lock that fails gives a LockError in run, sweep and explore, and the process goes on") {
  const Mistake mistake = GENERATE(Mistake::throws_in_constructor, Mistake::throws_at_once, Mistake::throws_after_reply,
                                   Mistake::throws_in_release, Mistake::throws_an_int, Mistake::grants_without_lease,
                                   Mistake::grants_another_lock, Mistake::asks_no_node);
  CAPTURE(mistake);
  const std::uint64_t digest = two_workers().run().run.trace.digest();
  const Simulation simulation = two_workers(mistake);
  const auto names_it = ContainsSubstring(mistake <= Mistake::throws_in_release ? "out of luck" : "test-lock");
  CHECK_THAT(error_of<LockError>([&] { simulation.run(); }), names_it);
  CHECK_THAT(error_of<LockError>([&] { simulation.sweep({.jobs = 3}); }), names_it);
  CHECK_THAT(error_of<LockError>([&] { simulation.explore({.jobs = 3}); }), names_it);
  CHECK(two_workers().run().run.trace.digest() == digest);
}

TEST_CASE("a lock that throws only under a fault fails the search, which says why", "[long]") {
  const ExploreResult result = two_workers(Mistake::throws_on_timeout)
                                   .explore({.checks = {"foreign_release"}, .faults = "partition", .jobs = 3});
  CHECK_FALSE(result.passed);
  CHECK_FALSE(result.complete);
  REQUIRE_FALSE(result.errors.empty());
  CHECK_THAT(result.errors[0], ContainsSubstring("out of luck"));
  CHECK_THAT(result.report, ContainsSubstring("out of luck") && !ContainsSubstring("limit"));
  CHECK_THAT(error_of<RunError>([] { matrix::run_all({find_algorithm("test-lock")}, {.jobs = 2}); }),
             ContainsSubstring("out of luck"));
}

TEST_CASE("a registered check judges run, sweep and explore under its own name") {
  const WithChecks scope;
  register_check("long_hold", "held for too long", holds_over(5s));
  register_check("very_long_hold", "held for far too long", holds_over(8s));
  const Simulation simulation = two_workers();
  CHECK(simulation.with(R"(/expect/never=["long_hold"])").run().meets_expectations);

  const Simulation slow = simulation.with("/populations/worker/does/1/work=6s");
  const RunResult result = slow.with(R"(/expect/never=["long_hold"])").run();
  CHECK_FALSE(result.meets_expectations);
  REQUIRE(result.run.violations.size() == 2);
  CHECK(name_of(result.run.violations[0].check) == "long_hold");
  CHECK_THAT(result.report, ContainsSubstring("held for too long"));

  const SweepResult swept = slow.sweep({.runs = 10, .jobs = 2});
  CHECK(swept.points[0].checks.at("long_hold").runs == 10);
  CHECK(swept.points[0].checks.at("very_long_hold").runs == 0);
  CHECK(swept.points[0].checks.at("data").runs == 0);
  CHECK_THAT(swept.report, ContainsSubstring("long hold"));

  const ExploreResult found = simulation.explore({.checks = {"very_long_hold"}, .faults = "pause"});
  REQUIRE(found.counterexamples.size() == 1);
  CHECK(found.counterexamples[0].checks == std::vector<std::string>{"very_long_hold"});
  CHECK(simulation.explore({.checks = {"very_long_hold"}, .faults = "pause<=4s"}).passed);

  unregister_checks();
  CHECK(slow.run().passed);
}

TEST_CASE("a check that throws, or names what the run does not have, gives an error") {
  const WithChecks scope;
  const Simulation simulation = two_workers();
  const auto fails = [&](const CheckFunction& check) {
    register_check("broken", "", check);
    CHECK_THAT(error_of<RunError>([&] { simulation.run(); }), ContainsSubstring("the check broken"));
    CHECK_THAT(error_of<RunError>([&] { simulation.sweep({.jobs = 2}); }), ContainsSubstring("the check broken"));
    CHECK_THAT(error_of<RunError>([&] { simulation.explore(); }), ContainsSubstring("the check broken"));
  };
  fails([](const Trace&, const History&) -> std::vector<Violation> { throw 7; });
  for (const Violation& wrong : {Violation{.at = TrueTime(1h)}, Violation{.clients = {ProcessId(99)}},
                                 Violation{.resource = Resource(99)}, Violation{.fact = 1'000'000}})
    fails([wrong](const Trace&, const History&) { return std::vector{wrong}; });
}

TEST_CASE("bad input gives an InputError that says what is wrong") {
  const WithChecks scope;
  const Simulation good = two_workers();
  const auto rejects = [](const std::string& words, const std::function<void()>& call) {
    CHECK_THAT(error_of<InputError>(call), ContainsSubstring(words));
  };
  rejects("no-such", [] { Simulation::load("no-such"); });
  rejects("line 1", [] { Simulation::parse("{"); });
  rejects("/algorithm/name", [&] { good.with("/algorithm/name=no-such").run(); });
  rejects("with: ", [&] { good.with("ttl").run(); });
  rejects("runs: ", [&] { good.sweep({.runs = 0}); });
  rejects("vary: ", [&] { good.sweep({.runs = 0, .vary = {"ttl"}}); });
  rejects("/algorithm/ttl", [&] { good.sweep({.vary = {"/algorithm/ttl=5"}}); });
  rejects("jobs: ", [&] { good.sweep({.jobs = 5000}); });
  rejects("checks: ", [&] { good.explore({.checks = {"no_such"}}); });
  rejects("faults: ", [&] { good.explore({.faults = "meteor"}); });
  rejects("max_faults: ", [&] { good.explore({.max_faults = 4}); });
  rejects("out: ", [&] { good.explore({.out = LOCKSTEP_SOURCE_DIR "/README.md/found"}); });

  Scenario edited = good.scenario();
  edited.duration = -1s;
  rejects("/duration", [&] { Simulation(edited).run(); });
  edited = good.scenario();
  edited.algorithm.name = "no-such";
  rejects("no-such", [&] { Simulation(edited).run(); });
  CHECK_THAT(error_of<RunError>([&] { run(edited); }), ContainsSubstring("no-such"));

  rejects("built-in", [] { register_lock("redlock", factory_with(Mistake::none)); });
  rejects("lower-case", [] { register_lock("../lock", factory_with(Mistake::none)); });
  rejects("factory", [] { register_lock("mine", nullptr); });
  rejects("service", [] { register_lock("mine", factory_with(Mistake::none), {.service = "memcached"}); });
  rejects("built-in", [] { register_check("deadlock", "", holds_over(1s)); });
  rejects("built-in", [] { register_check("any", "", holds_over(1s)); });
  rejects("at most 8", [] {
    for (char name = 'a'; name <= 'i'; ++name) register_check({name}, "", holds_over(1s));
  });

  register_lock("test-lock", [](const LockOptions&, const LockPlace&) { return nullptr; });
  CHECK_THAT(error_of<LockError>([&] { good.run(); }), ContainsSubstring("nullptr"));
}

}  // namespace
}  // namespace lockstep
