// What real client libraries do, and the simulated ones did not: each can be said in a scenario, and does what was
// measured with redis-py, npm redlock and ioredis.
#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <set>

#include "scenario_text.hpp"
#include "lab/analysis/metrics.hpp"
#include "sim/services/redis/operations.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep {
namespace {

using testing::said;

/// A story with one node unless it says otherwise, and no other clients than its own.
struct Told {
  explicit Told(const std::string& text) {
    ReadResult read = read_scenario_text(text, "story.json", "");
    INFO(said(read));
    REQUIRE(read.scenario);
    scenario = std::move(*read.scenario);
    result = run(scenario);
  }
  /// In milliseconds where it is a time; -1: there is none.
  double number(std::string_view name) const {
    const auto value = metric(result, scenario, name);
    return value ? *value : -1;
  }
  double ms(std::string_view name) const { return number(name) / 1e6; }
  std::vector<Fact> sent(std::string_view client, Operation operation) const {
    std::vector<Fact> found;
    for (const Fact& fact : result.trace.facts())
      if (fact.kind == FactKind::message_sent && fact.operation == operation &&
          result.trace.name_of(fact.process) == client)
        found.push_back(fact);
    return found;
  }

  Scenario scenario;
  Run result;
};

constexpr const char* again_and_again = R"("does": [{"loop": [{"acquire": "job"}, {"work": "10ms"}, {"release": "job"}]}])";

}  // namespace

TEST_CASE("a client without a time limit waits for the one server that is frozen, although two of three are enough",
          "[clients]") {
  const auto story = [](const std::string& timeout) {
    return Told(R"({"duration": "3s", "nodes": {"count": 3},
      "algorithm": {"name": "redlock", "ttl": "1s", "node_timeout": ")" + timeout + R"("},
      "clients": {"alice": {)" + again_and_again + R"(}},
      "faults": [{"when": {"acquires": "job", "nth": 20}, "stop": "n3", "for": "800ms"}]})");
  };
  const Told forever = story("forever"), limited = story("50ms");
  // The grant comes with what is left of its lease: a fifth.
  CHECK(forever.ms("acquire_latency.max") > 750);
  CHECK(forever.ms("acquire_latency.max") < 850);
  CHECK(forever.number("timeouts") == 0);
  CHECK(limited.ms("acquire_latency.max") < 60);
}

TEST_CASE("a request to a dead server is lost, refused at once, or kept and sent after reconnecting", "[clients]") {
  const auto wait = [](const std::string& client, int seed) {
    const Told told(R"({"duration": "5s", "seed": )" + std::to_string(seed) + R"(,
      "algorithm": {"name": "set-token", "ttl": "1s", "node_timeout": "2s", "retry_delay": "10ms"},
      "clients": {"alice": {"starts": "1010ms", )" + client + again_and_again + R"(}},
      "faults": [{"at": "1s", "crash": "n1", "for": "50ms"}]})");
    return told.ms("first_grant.alice") - 1000;  // since the kill
  };
  CHECK(wait("", 1) > 2000);
  const double refused = wait(R"("if_server_dies": "fails", )", 1);
  CHECK(refused > 49);
  CHECK(refused < 70);
  // Measured with ioredis: 99 to 312 ms after the kill, median 190.
  std::vector<double> waits;
  for (int seed = 1; seed <= 21; ++seed)
    waits.push_back(wait(R"("if_server_dies": "resends", "reconnect": {"uniform": ["90ms", "300ms"]}, )", seed));
  std::sort(waits.begin(), waits.end());
  CHECK(waits.front() > 99);
  CHECK(waits.back() < 313);
  CHECK(waits[10] > 150);
  CHECK(waits[10] < 260);
}

TEST_CASE("what a server had carried out when it died is carried out twice by a client that sends again", "[clients]") {
  // The node has written the key, and dies before the answer leaves: the second SET finds the key of the first.
  const Told told(R"({"duration": "5s", "nodes": {"persistence": {"mode": "aof", "fsync": "always", "fsync_time": "5ms"}},
    "algorithm": {"name": "set-token", "ttl": "2s", "node_timeout": "forever", "retry_count": 0},
    "clients": {"alice": {"if_server_dies": "resends", "does": [{"acquire": "job"}]}},
    "faults": [{"when": {"executes": "SET NX PX"}, "after": "2ms", "crash": "n1", "for": "50ms"}]})");
  CHECK(told.number("commands.n1") == 2);
  CHECK(told.number("refusals") == 1);
  CHECK(told.number("timeouts") == 0);
}

TEST_CASE("a jitter that is added or subtracted is a uniform delay around the base", "[clients]") {
  const Told told(R"({"duration": "20s",
    "algorithm": {"name": "set-token", "ttl": "30s", "retry_delay": {"uniform": ["0ms", "400ms"]}},
    "clients": {"alice": {"does": [{"acquire": "job"}, {"work": "20s"}]},
                "bob": {"starts": "10ms", "does": [{"acquire": "job"}]}}})");
  const std::vector<Fact> attempts = told.sent("bob", redis::op::set_nx_px);
  REQUIRE(attempts.size() > 50);
  double shortest = 1e9, longest = 0;
  for (std::size_t i = 1; i < attempts.size(); ++i) {
    const double gap = static_cast<double>((attempts[i].at - attempts[i - 1].at).count()) / 1e6;
    shortest = std::min(shortest, gap);
    longest = std::max(longest, gap);
  }
  CHECK(shortest < 50);
  CHECK(longest > 350);
}

TEST_CASE("a renewal that adds to what is left outlasts a pause that breaks one that sets it anew", "[clients]") {
  const auto story = [](const std::string& renewal) {
    return Told(R"({"duration": "12s",
      "algorithm": {"name": "set-token", "ttl": "1s", "retry_delay": "10ms", "extension": {"every": "300ms"}, "renewal": ")" +
                renewal + R"("},
      "clients": {"alice": {"does": [{"acquire": "job"}, {"work": "6s"}, {"release": "job"}]},
                  "bob": {"starts": "100ms", "does": [{"acquire": "job"}, {"work": "10ms"}, {"release": "job"}]}},
      "faults": [{"at": "3s", "stop": "alice", "for": "1500ms"}]})");
  };
  CHECK(story("set").number("violations.mutual_exclusion") == 1);
  CHECK(story("add").number("violations.mutual_exclusion") == 0);
}

TEST_CASE("a renewal that asks for no owner prolongs the next client's lock", "[clients]") {
  const auto story = [](const std::string& renewal) {
    return Told(R"({"duration": "12s",
      "algorithm": {"name": "set-token", "ttl": "1s", "retry_delay": "10ms", "renewal": ")" + renewal + R"("},
      "clients": {"alice": {"does": [{"acquire": "job"}, {"work": "1500ms"}, {"extend": "job"}, {"work": "1s"}, {"release": "job"}]},
                  "bob": {"starts": "100ms", "does": [{"acquire": "job"}, {"work": "900ms"}, {"release": "job"}]}}})");
  };
  CHECK(story("set").number("violations.foreign_release") == 0);
  CHECK(story("set_any").number("violations.foreign_release") == 1);
}

TEST_CASE("one owner token for all attempts of an acquire, or a new one for each", "[clients]") {
  const auto tokens = [](const std::string& how) {
    const Told told(R"({"duration": "10s", "algorithm": {"name": "set-token", "ttl": "30s", "owner_token": ")" + how + R"("},
      "clients": {"alice": {"does": [{"acquire": "job"}, {"work": "2s"}, {"release": "job"}]},
                  "bob": {"starts": "10ms", "does": [{"acquire": "job"}, {"release": "job"}, {"acquire": "job"}]}}})");
    std::set<std::uint64_t> different;
    const std::vector<Fact> attempts = told.sent("bob", redis::op::set_nx_px);
    REQUIRE(attempts.size() > 10);
    for (const Fact& attempt : attempts) different.insert(attempt.token);
    return std::pair(different.size(), attempts.size());
  };
  CHECK(tokens("per_acquire").first == 2);
  CHECK(tokens("per_attempt").first == tokens("per_attempt").second);
}

TEST_CASE("a validity that is counted from the first attempt lacks what the others took", "[clients]") {
  const auto story = [](const std::string& from) {
    return Told(R"({"duration": "10s",
      "algorithm": {"name": "set-token", "ttl": "3s", "retry_delay": "100ms", "check_elapsed": false, "validity_from": ")" +
                from + R"("},
      "clients": {"alice": {"does": [{"acquire": "job"}, {"work": "2s"}, {"release": "job"}]},
                  "bob": {"on_expiry": "abort", "does": [{"sleep": "10ms"}, {"acquire": "job"}, {"work": "2s"}, {"release": "job"}]}}})");
  };
  CHECK(story("send").ms("time_inside") > 3990);
  CHECK(story("first_attempt").ms("time_inside") < 3050);
}

TEST_CASE("a lock with an owner but without a TTL outlives its holder", "[clients]") {
  const auto story = [](const std::string& ttl) {
    return Told(R"({"duration": "30s", "algorithm": {"name": "set-token", "ttl": ")" + ttl + R"("},
      "clients": {"alice": {"does": [{"acquire": "job"}, {"work": "2s"}, {"release": "job"}]},
                  "bob": {"starts": "100ms", "does": [{"acquire": "job"}]}},
      "faults": [{"at": "1s", "crash": "alice"}]})");
  };
  CHECK(story("5s").ms("first_grant.bob") < 5200);
  CHECK(story("forever").number("first_grant.bob") == -1);
}

TEST_CASE("a client that begins by its own clock begins early when that is ahead, and notices when it is set",
          "[clients]") {
  const auto begins = [](const std::string& client, const std::string& faults) {
    return Told(R"({"duration": "300s", "algorithm": "set-token", "clients": {"alice": {"starts": "200s", "starts_by": "wall_clock", )" +
                client + R"("does": [{"acquire": "job"}]}}, "faults": [)" + faults + "]}")
        .ms("first_grant.alice");
  };
  const auto about = [](double found, double expected) { return found > expected && found < expected + 10; };
  CHECK(about(begins("", ""), 200'000));
  CHECK(about(begins(R"("wall_clock": {"offset": "40s"}, )", ""), 160'000));
  CHECK(about(begins(R"("wall_clock": {"offset": "-40s"}, )", ""), 240'000));
  CHECK(about(begins("", R"({"at": "70s", "step_clock": "alice", "by": "50s"})"), 150'000));
}

}  // namespace lockstep
