// A lock's own mistake comes first, and a correct lock has none.
#include <catch2/generators/catch_generators.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "sim/study/explore/report.hpp"
#include "tests/explore/support.hpp"

namespace lockstep::explore {
namespace {

constexpr const char* on_one = R"({"nodes": {"count": 1}})";
constexpr const char* on_four = R"({"nodes": {"count": 4}})";
constexpr const char* on_etcd = R"({"nodes": {"service": "etcd"}})";
constexpr const char* on_zookeeper = R"({"nodes": {"service": "zookeeper"}})";

std::string with_carol(const char* patch) {
  Json json = Json::parse(patch);
  json["clients"]["carol"] = contract::patched(two_workers_json()["clients"]["bob"], R"({"starts": "1s"})");
  return json.dump();
}

struct Pair {
  std::string broken, twin, patch, menu;
  std::int64_t faults;
  std::string_view mechanism;
  Check check;
};

/// `menu` is what the quick test searches; the long one searches all kinds.
std::vector<Pair> pairs() {
  using enum Check;
  return {
      {"get-then-set", "get-then-set-nx", on_one, "default", 0, "foreign_overwrite", mutual_exclusion},
      {"even-quorum", "majority", on_four, "pause", 0, "disjoint_quorums", mutual_exclusion},
      {"no-jitter", "majority", on_four, "crash", 0, "livelock", stuck_lock},
      {"zk-watch-gone", "zk-queue", on_zookeeper, "pause", 0, "lost_wakeup", stuck_lock},
      {"get-then-del", "set-nx-px", on_one, "default", 1, "foreign_delete", foreign_release},
      {"blind-renewal", "watchdog", on_one, "default", 1, "foreign_renewal", foreign_release},
      {"setnx-then-expire", "set-nx-px", on_one, "crash", 1, "crashed_holder", stuck_lock},
      {"token-reuse", "fresh-token", on_one, "partition", 1, "late_release", mutual_exclusion},
      {"clock-fence", "etcd-key", on_etcd, "step_clock", 1, "unordered_tokens", token_order},
      {"etcd-no-recheck", "etcd-queue", with_carol(on_etcd), "pause@clients", 1, "expired_when_granted",
       mutual_exclusion},
      {"zk-create-retry", "zk-queue", on_zookeeper, "partition", 1, "self_blocked", stuck_lock},
      {"zk-no-second-look", "zk-queue", with_carol(on_zookeeper), "shutdown", 1, "granted_while_held",
       mutual_exclusion},
      {"wall-validity", "monotonic-validity", on_one, "pause@clients,step_clock@clients", 2, "client_clock",
       lease_overlap},
  };
}

void check_pair(const Pair& pair, const std::string& menu) {
  CAPTURE(pair.broken);
  Options options = with_menu(menu, static_cast<std::size_t>(std::max<std::int64_t>(pair.faults, 1)));
  options.timing.others_max = 0;
  const Finding first = search(with_lua(pair.broken, pair.patch), options).findings.at(0);
  CHECK_FALSE(first.is_shared());
  CHECK(first.size.front() == pair.faults);
  CHECK(name_of(first.failure.mechanism) == pair.mechanism);
  CHECK(violated_checks(run(contract::parse(to_json(first.scenario))))[static_cast<std::size_t>(pair.check)]);

  const Result twin = search(with_lua("correct-" + pair.twin, pair.patch), options);
  CHECK(twin.is_complete(options.max_faults));
  CHECK_FALSE(twin.reference.empty());
  CHECK(twin.own_failures() == 0);
}

TEST_CASE("a lock's own mistake comes first, and its correct twin has none", "[explore]") {
  for (const Pair& pair : pairs()) check_pair(pair, pair.menu);
}

TEST_CASE("the same among all kinds of fault", "[explore][exhaustive]") {
  // The etcd twin keeps its key over a timeout, and may then return an expired lease where etcd-mutex gives up.
  // After a partition, the separate PEXPIRE renews a rival's key, which is listed before the crash.
  for (const Pair& pair : pairs())
    if (pair.menu != "default" && pair.faults < 2 && pair.twin != "etcd-queue" && pair.broken != "setnx-then-expire")
      check_pair(pair, "default");
}

TEST_CASE("a lock that knows its znode by the session id has no failure of its own after a loss of data", "[explore]") {
  const Scenario scenario = with_lua("correct-zk-session-name", R"({"nodes": {"service": "zookeeper", "count": 1}})");
  const Result result = search(scenario, with_menu("data_loss", 1));
  CHECK(result.violations() > 0);
  CHECK(result.own_failures() == 0);
}

TEST_CASE("the first sentence and the verdict tell a correct lock from a broken one", "[explore]") {
  const auto [lock, sentence, is_correct] = GENERATE(table<std::string, std::string, bool>(
      {{"get-then-del", "get-then-del.lua has a failure of its own.", false},
       {"correct-set-nx-px", "No failure of its own was found in correct-set-nx-px.lua.", true}}));
  Exploration done{with_lua(lock), with_menu("pause"), {}};
  done.result = search(done.scenario, done.options);
  const Report report{done, {}, ""};
  CHECK_THAT(report.summary().front(), Catch::Matchers::StartsWith(sentence));
  CHECK_FALSE(report.verdict().passed());
  done.options.counts_own_only = true;
  CHECK(report.verdict().passed() == is_correct);
  CHECK((report.junit_xml().find("<failure") == std::string::npos) == is_correct);
}

TEST_CASE("a race is the lock's own although the reference fails at that timing too", "[explore]") {
  const Scenario long_work = with_lua("get-then-set", R"({"nodes": {"count": 1}, "algorithm": {"ttl": "1s"}})");
  const Result result = search(long_work, with_menu("pause", 0));
  CHECK(name_of(result.findings.at(0).failure.mechanism) == "foreign_overwrite");
  CHECK_FALSE(result.findings.at(0).blame == Blame::scenario);
  // What needs no fault is no limit, whoever shares it.
  CHECK(result.findings.at(1).blame == Blame::scenario);
  CHECK(result.own_failures() == result.violations());
}

TEST_CASE("an option of the reference lock can be the mistake", "[explore]") {
  const auto own_failures = [](std::string_view patch) {
    const Result result = search(two_workers(patch), with_menu("pause,stall"));
    return std::pair(result.is_reference, result.own_failures() > 0);
  };
  CHECK(own_failures(R"({"nodes": {"count": 1}, "algorithm": {"name": "set-token"}})") == std::pair(true, false));
  CHECK(own_failures(R"({"nodes": {"count": 1}, "algorithm": {"name": "set-token", "validity_from": "reply"}})") ==
        std::pair(false, true));
  // The reference fails under a stall at the same point, but only if that ends just before the lease does.
  CHECK(
      own_failures(
          R"({"nodes": {"count": 1}, "algorithm": {"name": "set-token", "check_elapsed": false, "node_timeout": "20s"}})") ==
      std::pair(false, true));
}

TEST_CASE("the reference can be chosen, and none is made up", "[explore]") {
  const Scenario blind = with_lua("get-then-del");
  Options options = with_menu("pause");
  REQUIRE(choose_reference("set-get-del", blind, options).empty());
  CHECK(search(blind, options).own_failures() == 0);
  CHECK_THAT(choose_reference("etcd-mutex", blind, options).at(0), Catch::Matchers::ContainsSubstring("runs on etcd"));

  const Result election =
      search(two_workers(R"({"nodes": {"service": "etcd", "count": 1}, "algorithm": {"name": "kubernetes-election",
                             "ttl": "15s"}})"),
             with_menu("pause@clients"));
  CHECK(election.reference.empty());
  CHECK(election.own_failures() > 0);
}

}  // namespace
}  // namespace lockstep::explore
