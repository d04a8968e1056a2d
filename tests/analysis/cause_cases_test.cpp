// Small failures, each with the mechanism and the words that its trace supports.
#include <catch2/matchers/catch_matchers_string.hpp>

#include "lab/analysis/cause/history.hpp"
#include "lab/analysis/cause/sufficient_faults.hpp"
#include "lab/analysis/cause/tested_cause.hpp"
#include "lab/report/summary.hpp"
#include "tests/analysis/cause_oracle.hpp"
#include "tests/search/explain/scenarios.hpp"

namespace lockstep::testing {
namespace {

using Catch::Matchers::ContainsSubstring;

/// The scenario's faults that the cause names before any has been tested.
std::set<std::size_t> traced_faults(const Scenario& scenario, const Run& done, const Violation& violation) {
  const RunAccount whole(done);
  const ViolationHistory history = history_of(whole.account, violation);
  std::set<std::size_t> named;
  run(scenario, {.fault_filter = [&](const FaultOccurrence& fault) {
        for (const account::Entry* entry : entries_of(whole.account, scenario, fault))
          if (std::count(history.faults.begin(), history.faults.end(), entry) > 0) named.insert(fault.fault);
        return true;
      }});
  return named;
}

/// Checks the failure of this mechanism, also against the oracle, and returns it.
Failure check_cause(const Scenario& scenario, std::string_view mechanism,
                    std::initializer_list<std::string_view> parts) {
  const Run done = run(scenario);
  std::string all;
  for (const Failure& found : failures_in(done)) {
    const Failure failure = with_cause(done, found);
    all += std::string(name_of(failure.mechanism)) + ": " + failure.cause + '\n';
    if (name_of(failure.mechanism) != mechanism) continue;
    CAPTURE(mechanism, failure.cause);
    for (const std::string_view part : parts) {
      CAPTURE(part);
      CHECK(failure.cause.find(part) != std::string::npos);
    }
    const CauseOracle oracle(scenario, done, done.violations[failure.violation]);
    const CauseOracle::Objections objections = oracle.check_evidence(mechanism, failure.cause);
    CAPTURE(objections);
    CHECK(objections.empty());
    const std::set<std::size_t> named = traced_faults(scenario, done, done.violations[failure.violation]);
    CHECK(oracle.missing_faults(named).empty());
    CHECK(oracle.needless_faults(named).empty());
    return failure;
  }
  FAIL("no " << mechanism << " among:\n" << all);
  return {};
}

Scenario with_work(Scenario scenario, Duration work) {
  scenario.clients[0].does[2].duration = Distribution::constant(work);
  return scenario;
}

Scenario with_script(const std::string& script, const std::string& patch = "{}", const std::string& faults = "") {
  Json json = Json::parse(patch);
  json["algorithm"].update({{"name", nullptr}, {"lua", script}, {"ttl", "10s"}, {"retry_delay", "1s"}});
  return two_writers(json.dump(), faults);
}

/// A Redis lock from the bodies of its two functions.
std::string redis_lock(const std::string& acquire,
                       const std::string& release = "return redis.call('DEL', lease.name)") {
  return "function acquire(name)\n" + acquire + "\nend\nfunction release(lease)\n" + release + "\nend\n";
}
const char* const take_for_ever = "return redis.call('SET', name, random_token(), 'NX') and {name = name}";

TEST_CASE("a request without a timeout hangs, and is not a missing retry") {
  check_cause(two_writers(R"({"algorithm": {"node_timeout": "forever"}, "clients": {"b": null}})",
                          R"({"at": "500ms", "power_loss": "n1", "for": "1s"})"),
              "hung_request",
              {"at 0.500 s, n1 loses power, and is down for 1 s", "at 1.000 s, a's SET NX PX gets no reply"});
}

TEST_CASE("the fault that delayed or ended the renewals is named") {
  check_cause(
      with_work(
          two_writers(R"({"algorithm": {"ttl": "15s", "node_timeout": "forever", "extension": {"every": "7.5s"}}})",
                      R"({"at": "2s", "partition": [["n1"], ["a"]], "one_way": true, "for": "19s"})"),
          50s),
      "renewal_cut_off",
      {"at 2.000 s, a network partition stops messages from n1 to a for 19 s", "at 8.503 s, a's renewal",
       "at 21.104 s, a counts the lease as renewed"});
  check_cause(with_work(two_writers(R"({"nodes": {"service": "sql"}, "clients": {"b": {"starts": "70s"}},
                                        "algorithm": {"name": "shedlock", "ttl": "60s", "extension": {"every": "20s"}}})",
                                    R"({"at": "10s", "step_clock": "a", "by": "2min"})"),
                        100s),
              "client_clock", {"a's clock jumps 120 s forward"});
}

TEST_CASE("a server that delays the acquire is not said to have prevented a renewal") {
  const Failure failure = check_cause(
      two_writers(R"({"algorithm": {"ttl": "2s", "node_timeout": "forever", "extension": {"every": "1.5s"}}})",
                  R"({"when": {"process": "n1", "fact": "key_set"}, "pause": "n1", "for": "1.9s"})"),
      "expired_when_granted",
      {"at 1.001 s, n1 pauses for 1.9 s", "a enters the critical section with a lease of 98 ms"});
  CHECK(failure.cause.find("renew") == std::string::npos);
}

TEST_CASE("a client that discards its grants has lost no reply and orphaned no lock") {
  const Failure failure = check_cause(
      with_work(
          two_writers(
              R"({"algorithm": {"validity_from": "first_attempt", "retry_delay": "1s", "extension": {"every": "3s"}}})",
              ""),
          15s),
      "discarded_grant", {"b's SET NX PX creates the key", "b finds that the lease is over: the attempt fails"});
  CHECK(title_of(failure.check, failure.mechanism) == "lock unavailable");
}

TEST_CASE("a server that was down when a job was due is not said to have lost data") {
  const Scenario scenario =
      two_writers(R"({"duration": "20min", "clients": null, "storage": null, "algorithm": {"retry_count": 0},
                                            "jobs": {"every": "5min", "takes": "1s", "workers": 2, "lock": "all"}})",
                  R"({"at": "299s", "crash": "n1", "for": "2s"})");
  check_cause(scenario, "servers_unavailable", {"at 299.000 s, n1 crashes, and is down for 2 s"});
  CHECK(failures_in(run(scenario)).size() == 1);
}

TEST_CASE("a worker's clock that shifts its jobs is named") {
  const auto with_step = [](const std::string& by) {
    return two_writers(
        R"({"duration": "4min", "clients": null, "storage": null, "algorithm": {"ttl": "70s", "retry_count": 0},
                           "jobs": {"every": "1min", "takes": "5s", "workers": 2, "lock": "all"}})",
        R"({"at": "61s", "step_clock": "worker-1", "by": ")" + by + R"("})");
  };
  check_cause(with_step("6s"), "rerun_after_release", {"worker-1's clock jumps 6 s forward"});
  check_cause(with_step("60.001s"), "job_skipped",
              {"worker-1's clock jumps 60 s forward", "worker-1 enters the critical section"});
}

TEST_CASE("the wait for a crashed holder's key is named beside the lock-delay") {
  check_cause(two_writers(R"({"nodes": {"service": "consul"}, "algorithm": {"name": "consul-lock", "ttl": "15s"},
                              "bounds": {"stuck_lock": "35s"}})",
                          R"({"at": "2s", "crash": "a"})"),
              "crashed_holder",
              {"at 2.000 s, a crashes", "at 31.001 s, on n1, a's lock ends with its expired session", "lock-delay"});
}

/// A queue of znodes. It creates another after a lost reply, and waits for an event even if its predecessor is gone.
const char* const careless_queue = R"(service = "zookeeper"
function acquire(name)
  local path, why
  repeat
    path, why = zookeeper.create("/" .. name .. "/lock-", "", {ephemeral = true, sequential = true})
    if why == "NoNode" then zookeeper.create("/" .. name) end
  until path
  while true do
    local children = zookeeper.get_children("/" .. name)
    table.sort(children)
    local first = "/" .. name .. "/" .. children[1]
    if first == path then return {path = path} end
    sleep(500)
    zookeeper.exists(first, {watch = true})
    zookeeper.next_event()
  end
end
function release(lease) return zookeeper.delete(lease.path) end
)";

TEST_CASE("a waiter that misses its notification, and one that waits behind itself") {
  check_cause(
      with_script(careless_queue, R"({"nodes": {"service": "zookeeper"}, "clients": {"b": {"starts": "5.8s"}}})"),
      "lost_wakeup", {"at 6.015 s, b's znode is now first in the queue", "at line 15 is kept waiting by the server"});
  check_cause(
      with_script(careless_queue, R"({"nodes": {"service": "zookeeper", "count": 3}})",
                  R"({"at": "3006.5ms", "partition": [["n1", "n2", "n3"], ["b"]], "one_way": true, "for": "7s"})"),
      "self_blocked", {"at 3.007 s, a network partition", "b's znode is now first"});
}

TEST_CASE("a waiter that outlasts a fault is blamed for its wait, also on a pub/sub channel") {
  const std::string subscriber = redis_lock(
      "if redis.call('SET', name, random_token(), 'NX', 'PX', ttl) then return {name = name} end\n"
      "redis.subscribe('free') redis.next_message() return false",
      "return redis.call('DEL', lease.name) and redis.call('PUBLISH', 'free', '')");
  const std::pair<const char*, Mechanism> cases[] = {
      {R"({"at": "3001ms", "pause": "b", "for": "4s"})", Mechanism::lost_wakeup},
      {R"({"at": "3001ms", "pause": "b", "for": "120s"})", Mechanism::lost_wakeup},
      {R"({"at": "1000.5ms", "crash": "a"})", Mechanism::lost_wakeup},
      {R"({"at": "4s", "crash": "n1", "for": "120s"})", Mechanism::hung_request},
      {R"({"at": "4s", "crash": "n1"})", Mechanism::servers_unavailable}};
  for (const auto& [fault, mechanism] : cases) {
    const Failure failure = worst_failure(with_script(subscriber, "{}", fault));
    CAPTURE(fault, failure.cause);
    CHECK(failure.mechanism == mechanism);
  }
}

TEST_CASE("a short wait for the store is not blamed for a far shorter TTL") {
  check_cause(
      with_script(redis_lock("return redis.call('SET', name, random_token(), 'NX', 'PX', 10) and {name = name}"),
                  R"({"clients": {"b": {"starts": "6.003s"}}})"),
      "lease_overestimated", {"at 1.012 s, a's key expires on n1"});
}

TEST_CASE("a key from before a restart is no part of the client's next lock") {
  const std::string hopeful =
      redis_lock("return redis.call('SET', name, random_token(), 'NX', 'PX', ttl) ~= false and {name = name}");
  const Failure failure = worst_failure(with_script(
      hopeful, "{}", R"({"at": "2s", "crash": "a", "for": "8.5s"}, {"at": "2s", "partition": [["a"], ["n1"]]})"));
  CAPTURE(failure.cause);
  CHECK(failure.mechanism == Mechanism::granted_while_held);
}

TEST_CASE("split votes without jitter are a livelock") {
  const char* const script = R"(majority = true
function acquire(name)
  local lease = {name = name, token = random_token(), valid_until = now() + ttl}
  if redis.call_all("SET", name, lease.token, "NX", "PX", ttl).yes > nodes / 2 then return lease end
  release(lease)
  return false
end
function release(lease)
  redis.call_all("EVAL", "if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('DEL', KEYS[1]) end", 1, lease.name, lease.token)
  return true
end
)";
  check_cause(with_script(script, R"({"nodes": {"count": 2}, "clients": {"b": {"starts": "1s"}}, "network": {"links": [
                {"between": ["a", "n2"], "one_way_delay": "3ms"}, {"between": ["b", "n1"], "one_way_delay": "3ms"}]}})"),
              "livelock", {"while b's key exists", "while a's key exists"});
}

TEST_CASE("a lock that does nothing useful is described by what it does") {
  check_cause(with_script(redis_lock("return false")), "no_retry",
              {"at 1.000 s, a's acquire() returns false at line 2"});
  check_cause(with_script(redis_lock("sleep(1e7)")), "no_retry", {"at 1.000 s, a asks for the lock"});
  check_cause(with_script(redis_lock("redis.call('GET', name) return false")), "requests_refused",
              {"a's GET at line 2 finds no key", "acquire() returns false"});
  check_cause(with_script(redis_lock("redis.call('SET', name, random_token(), 'NX', 'PX', ttl) return false")),
              "discarded_grant", {"creates the key", "acquire() returns false"});
  for (const char* end : {"return false", "sleep(1e7)"})
    check_cause(with_script(redis_lock(std::string("redis.call('SET', name, random_token(), 'NX') ") + end)),
                "discarded_grant", {"a's SET NX at line 2 creates the key without a TTL, and is answered +OK"});
  check_cause(
      with_script(redis_lock(std::string("if redis.call('INCR', 'count') > 1 then return false end ") + take_for_ever)),
      "requests_refused", {"b's INCR at line 2", "acquire() returns false", "a's DEL at line 5 deletes the key"});
  check_cause(with_script(redis_lock(take_for_ever, "return true")), "orphaned_key",
              {"release() returns true", "without a TTL"});
  check_cause(with_script(redis_lock(take_for_ever, "sleep(1e7)")), "hung_release",
              {"at 6.006 s, a leaves the critical section, and begins to release the lock"});
}

TEST_CASE("a token that is drawn apart from the grant is named as such") {
  const std::string set = "if not redis.call('SET', name, random_token(), 'NX', 'PX', ttl) then return false end\n",
                    draw = "local token = redis.call('INCR', 'tokens')\n",
                    grant = "return {name = name, fencing_token = token}";
  const char* const pause = R"({"at": "1001.5ms", "pause": "a", "for": "20s"})";
  check_cause(with_script(redis_lock(set + draw + grant), "{}", pause), "non_atomic_token",
              {"a pauses", "at 1.001 s, a's SET NX PX at line 2 creates the key", "at 21.004 s, a's INCR at line 3"});
  check_cause(with_script(redis_lock(draw + set + grant), "{}", pause), "non_atomic_token",
              {"a pauses", "at 1.001 s, a's INCR at line 2", "token 1"});
}

TEST_CASE("a restart is not blamed for tokens that come from clocks") {
  const std::string acquire =
      "return redis.call('SET', name, 1, 'NX') and {name = name, fencing_token = math.floor(wall_time())}";
  check_cause(with_script(redis_lock(acquire), "{}",
                          R"({"at": "0s", "step_clock": "b", "by": "-20s"}, {"at": "500ms", "restart": "n1"})"),
              "unordered_tokens", {"b's clock jumps 20 s back", "token 1699999987010"});
}

/// Of all violations, each as "mechanism: sentence".
std::string all_causes(const Scenario& scenario) {
  const Run done = run(scenario);
  std::string all;
  const RunAccount whole(done);
  for (const Violation& violation : done.violations) {
    const Cause cause = cause_of(whole.account, violation);
    all += std::string(name_of(cause.mechanism)) + ": " + describe(cause) + '\n';
  }
  return all;
}

/// Takes the lock and evaluates `token` in one script.
std::string atomic_token(const std::string& token) {
  return redis_lock(
      "local n = redis.call('EVAL', [[if not redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', 10000) then "
      "return 0 end " +
      token +
      "]], 1, name, random_token())\n"
      "return n ~= 0 and {name = name, fencing_token = n}");
}

TEST_CASE("a counter that expires is named, and a token from the same script is not drawn apart") {
  const std::string lock = atomic_token("local n = redis.call('INCR', 'n') redis.call('PEXPIRE', 'n', 10000) return n");
  check_cause(with_script(lock, R"({"clients": {"b": {"starts": "20s"}}})"), "unordered_tokens",
              {"at 11.002 s, the key \"n\" expires on n1", "b's fencing token is not higher"});
  // a asks again before b's grant, and gets a larger token after it.
  const std::string causes = all_causes(with_script(lock, R"({"clients": {"b": {"starts": "2100ms"}}})",
                                                    R"({"at": "2s", "crash": "a", "for": "500ms"})"));
  CHECK_THAT(causes, ContainsSubstring("the key \"n\" expires") && !ContainsSubstring("separate step"));
}

TEST_CASE("tokens from the server's TIME are not said to come from the clients' clocks") {
  Scenario scenario = with_work(with_script(atomic_token("return tonumber(redis.call('TIME')[1])"),
                                            R"({"clients": {"b": {"starts": "1250ms"}}})"),
                                100ms);
  const Failure failure =
      check_cause(scenario, "unordered_tokens", {"token 1700000001; b's fencing token is not higher"});
  CHECK_THAT(failure.cause, !ContainsSubstring("clients' clocks"));
}

TEST_CASE("a lock that renews on a minority is not said to have been unable to renew") {
  const std::string lock = "majority = true\n" +
                           redis_lock(R"(
        local lease = {name = name, token = random_token(), valid_until = now() + ttl}
        return redis.call_all('SET', name, lease.token, 'NX', 'PX', ttl).yes > 1 and lease)",
                                      "return true") +
                           R"(
      function extend(lease)
        lease.valid_until = now() + ttl
        return redis.call_all('PEXPIRE', lease.name, ttl).yes > 0 and lease
      end)";
  const Failure failure = check_cause(
      with_work(with_script(lock, R"({"nodes": {"count": 3}, "algorithm": {"extension": {"every": "3s"}}})",
                            R"({"at": "2s", "partition": [["a"], ["n2", "n3"]], "for": "30s"})"),
                20s),
      "lease_overestimated",
      {"a network partition", "on n2 and n3 it times out after 50 ms, undelivered; extend() returns a lease",
       "a's key expires on n2 and n3"});
  CHECK_THAT(failure.cause, !ContainsSubstring("from renewing"));
}

TEST_CASE("a key that would have outlasted the work is lost in the restart") {
  const std::string lock =
      redis_lock("return redis.call('SET', name, random_token(), 'NX', 'EX', ttl) and {name = name}");
  check_cause(with_work(with_script(lock, "{}", R"({"at": "15s", "restart": "n1", "data": "lost"})"), 20s),
              "lost_in_restart", {"without a's key"});
}

TEST_CASE("a reader without a key of its own loses its lease by a clock") {
  const std::string lock = R"(terms = { shared = true }
    local take = [[local now = redis.call("TIME")[1] * 1000
      if redis.call("ZCOUNT", "holders", now, "+inf") > 0 then return false end
      return redis.call("ZADD", "holders", now + ARGV[2] + 1000, ARGV[1])]]
    function acquire(name)
      local lease = { token = random_token(), valid_until = now() + ttl }
      return redis.call("EVAL", take, 1, "holders", lease.token, ttl) and lease
    end
    function release(lease) return redis.call("ZREM", "holders", lease.token) end)";
  const std::string reader =
      R"({"clients": {"a": {"does": [{"acquire": "l", "shared": true}, {"work": "5s"}, {"release": "l"}]}}})";
  check_cause(with_script(lock, reader, R"({"at": "2s", "step_clock": "n1", "by": "20s"})"), "server_clock",
              {"n1's clock jumps 20 s forward"});
  check_cause(with_script(lock, reader, R"({"at": "2s", "suspend": "a", "for": "20s"})"), "paused_past_expiry",
              {"with the monotonic clock stopped"});
}

TEST_CASE("an inner release that deletes the key is not called late") {
  const std::string lock =
      "local me = random_token()\n" +
      redis_lock(
          "return (redis.call('SET', name, me, 'NX') or redis.call('GET', name) == tostring(me)) and {name = name}");
  check_cause(with_script(lock, R"({"clients": {"a": {"does": [
                  {"acquire": "l"}, {"acquire": "l"}, {"release": "l"}, {"work": "5s"}, {"release": "l"}]}}})"),
              "late_release", {"at 1.007 s, a's DEL at line 6 deletes the key", "while a is still in it"});
}

TEST_CASE("a holder whose key has expired is not blamed for a waiter that missed the expiry") {
  const std::string lock = redis_lock(R"(
      node_timeout = math.huge
      while not redis.call('SET', name, random_token(), 'NX', 'PX', ttl) do redis.call('BLPOP', 'signal', 0) end
      return {name = name})");
  const std::string causes = all_causes(with_script(lock, R"({"duration": "100s", "bounds": {"starvation": "60s"}})",
                                                    R"({"at": "2s", "pause": "a", "for": "80s"})"));
  CHECK_THAT(causes, ContainsSubstring("lost_wakeup: ") && !ContainsSubstring("held the lock"));
}

TEST_CASE("a holder of a lock with another name is not said not to have acquired it") {
  const std::string lock = redis_lock("redis.call('SET', 'l', 1, 'NX') return {name = 'l'}");
  const std::string causes = all_causes(with_script(lock, R"({"clients": {"b": {"does": [
      {"acquire": "l:read"}, {"work": "1s"}, {"release": "l:read"}]}}})"));
  CHECK_THAT(causes, ContainsSubstring("foreign_delete: ") && ContainsSubstring("b's DEL at line 5 deletes a's key"));
}

TEST_CASE("a leader that steps down has neither finished nor failed to release") {
  const Scenario scenario = with_work(two_writers(R"({"nodes": {"service": "etcd", "count": 3},
                                                      "algorithm": {"name": "kubernetes-election", "ttl": "60s"}})",
                                                  R"({"at": "30s", "pause": ["n1", "n2", "n3"], "for": "20s"})"),
                                      1h);
  CHECK_THAT(all_causes(scenario), ContainsSubstring("a cannot renew the Lease, and gives up the work") &&
                                       !ContainsSubstring("unlock request") && !ContainsSubstring("the lock passes"));
}

TEST_CASE("a renewal that replaces the successor's key is named") {
  const std::string lock = redis_lock(R"(
      local lease = {name = name, token = random_token(), valid_until = now() + ttl}
      return redis.call('SET', name, lease.token, 'NX', 'PX', ttl) and lease)",
                                      "return true") +
                           R"(
      function extend(lease)
        lease.valid_until = now() + ttl
        return redis.call('SET', lease.name, lease.token, 'XX', 'PX', ttl) and lease
      end)";
  check_cause(with_script(lock, R"({"algorithm": {"extension": {"every": "3s"}}})",
                          R"({"at": "2s", "pause": "a", "for": "9500ms"})"),
              "paused_past_expiry", {"a pauses", "a's SET XX PX at line 12 overwrites b's key"});
}

TEST_CASE("a lock that fails open had no lease that could have expired") {
  const std::string lock = redis_lock(R"(
      local lease = {name = name, valid_until = now() + ttl}
      node_timeout = 12000
      return redis.call('SET', name, random_token(), 'NX', 'PX', ttl) ~= false and lease)",
                                      "return true");
  const std::string causes = all_causes(with_script(lock, "{}", R"({"at": "500ms", "pause": "n1", "for": "60s"})"));
  CHECK_THAT(causes, ContainsSubstring("granted_while_held: ") &&
                         ContainsSubstring("times out after 12 s; acquire() returns a lease") &&
                         !ContainsSubstring("expired_when_granted"));
}

TEST_CASE("a lease that only a needless clock step ended is not said to have expired before its grant") {
  const Scenario scenario =
      two_writers(R"({"nodes": {"service": "sql"}, "algorithm": {"name": "shedlock-db-time", "ttl": "10s"}})",
                  R"({"when": {"client": "a", "sends": "read"}, "step_clock": "a", "by": "1h"},
                                           {"at": "2s", "step_clock": "n1", "by": "9s"})");
  const Run done = run(scenario);
  const Failure failure = with_tested_cause(scenario, done, failures_in(done).at(0));
  CHECK_THAT(failure.cause,
             ContainsSubstring("n1's clock jumps 9 s forward") && ContainsSubstring("A server's clock was wrong"));
}

TEST_CASE("a released row refuses others again when the database's clock is set back") {
  const Scenario scenario = two_writers(R"({"nodes": {"service": "sql"}, "clients": {"b": {"starts": "10s"}},
      "algorithm": {"name": "shedlock-db-time", "retry_count": "forever", "retry_delay": "5s"}})",
                                        R"({"at": "8s", "step_clock": "n1", "by": "-1h"})");
  CHECK_THAT(worst_failure(scenario).cause, ContainsSubstring("b's UPDATE finds a's row and changes nothing"));
}

TEST_CASE("an update that is lost at a fenced store is explained by the unfenced read") {
  const auto cause_after = [](const std::string& pause) {
    return worst_failure(two_writers(R"({"algorithm": {"fencing": true}, "storage": {"checks_fencing_token": true}})",
                                     R"({"at": "2s", "pause": "a", "for": ")" + pause + R"("})"))
        .cause;
  };
  CHECK_THAT(cause_after("5.5s"), ContainsSubstring("b reads 0; (7) at 11.507 s, a writes 1 with token 1"));
  CHECK(cause_after("20s").find("b reads") == std::string::npos);
}

TEST_CASE("a suspended holder's TTL is no session, and a suspended server loses no wake-up") {
  check_cause(two_writers("{}", R"({"at": "2s", "suspend": "a"})"), "paused_past_expiry",
              {"at 11.002 s, a's key expires"});
  check_cause(two_writers(R"({"algorithm": {"name": "etcd-mutex"}, "nodes": {"service": "etcd"}})",
                          R"({"at": "4s", "suspend": "n1"})"),
              "servers_unavailable", {"at 4.000 s, n1 is suspended"});
}

TEST_CASE("both of two needed faults are named") {
  check_cause(
      two_writers("{}",
                  R"({"at": "1001ms", "pause": "a", "for": "3s"}, {"at": "9s", "stall": [["a"], ["d"]], "for": "3s"})"),
      "delayed_write", {"at 1.001 s, a pauses for 3 s", "at 9.000 s, the network stalls messages"});
  check_cause(two_writers(R"({"nodes": {"count": 3}, "algorithm": {"name": "redlock", "retry_count": "forever"}})",
                          R"({"at": "0s", "partition": [["a"], ["n3"]]}, {"at": "2s", "restart": "n2"})"),
              "lost_in_restart", {"at 2.000 s, n2 crashes", "at 0.000 s, a network partition"});
}

TEST_CASE("a race without a fault is told by the step that allows it") {
  const std::string token = "local token = random_token() ",
                    lease = "{name = name, token = token, valid_until = now() + ttl}";
  check_cause(with_script(redis_lock(token + "if redis.call('GET', name) then return false end " +
                                     "return redis.call('SET', name, token, 'PX', ttl) and " + lease),
                          R"({"clients": {"b": {"starts": "1001ms"}}})"),
              "foreign_overwrite",
              {"at 1.002 s, b's GET at line 2 finds no key", "at 1.004 s, a's SET PX at line 2 creates the key"});
  check_cause(
      with_script(
          "majority = true " +
              redis_lock(token + "return redis.call_all('SET', name, token, 'NX', 'PX', ttl).yes > 0 and " + lease),
          R"({"nodes": {"count": 2}, "clients": {"b": {"starts": "1s"}}, "network": {"links": [
                {"between": ["a", "n2"], "one_way_delay": "3ms"}, {"between": ["b", "n1"], "one_way_delay": "3ms"}]}})"),
      "disjoint_quorums", {"on n2 it is answered (nil), while b's key exists", "acquire() returns a lease"});
}

TEST_CASE("a notification that is taken for a grant is named") {
  const Scenario scenario =
      two_writers(R"({"nodes": {"service": "zookeeper"}, "algorithm": {"name": "zookeeper-queue", "looks_again": false},
                              "clients": {"c": {"starts": "2s", "does": [{"acquire": "l"}]}}})",
                  R"({"at": "4s", "shutdown": "c"})");
  CHECK(worst_failure(scenario).cause.find("b is woken by a watch event; b enters the critical section") !=
        std::string::npos);
}

Scenario jobs_with(const std::string& patch, const std::string& faults) {
  Json json = Json::parse(R"({"duration": "150s", "clients": null, "storage": null, "bounds": {"stuck_lock": "30s"},
    "algorithm": {"ttl": "10s", "retry_count": 0}, "jobs": {"every": "40s", "takes": "5s", "workers": 2, "lock": "all"}})");
  json.merge_patch(Json::parse(patch));
  json["clients"] = json["storage"] = nullptr;
  return two_writers(json.dump(), faults);
}

TEST_CASE("a worker that is paused before its job has skipped none, and one that is refused has retried") {
  check_cause(jobs_with("{}", R"({"when": {"process": "worker-1", "acquired": "jobs"}, "pause": "worker-1"})"),
              "paused_client", {"at 40.002 s, worker-1 pauses"});
  const Scenario delayed =
      jobs_with(R"({"nodes": {"service": "chubby"}, "algorithm": {"name": "chubby-lock", "ttl": null}})",
                R"({"when": {"process": "worker-1", "releases": "jobs"}, "crash": "worker-1"})");
  for (const Failure& failure : failures_in(run(delayed))) CHECK(failure.mechanism != Mechanism::no_retry);
}

TEST_CASE("a job is not said to have waited for the key of a frozen server, or to have broken a shared lock") {
  const std::string consul = R"({"nodes": {"service": "consul", "count": 3}, "algorithm": {"name": "consul-lock"}})";
  CHECK(worst_failure(jobs_with(consul, R"({"at": "41s", "pause": "n1", "for": "54s"})"))
            .cause.find("its key remained") == std::string::npos);
  check_cause(jobs_with(R"({"nodes": {"service": "zookeeper"}, "algorithm": {"name": "curator-read-lock"}})", ""),
              "granted_while_held", {"as a reader"});
}

TEST_CASE("a graceful shutdown is no crash, and unanswered writes are no discarded grants") {
  check_cause(two_writers(R"({"algorithm": {"name": "setnx"}})", R"({"at": "1000.5ms", "shutdown": "a"})"),
              "crashed_holder", {"at 1.001 s, a shuts down"});
  check_cause(two_writers(R"({"algorithm": {"name": "laravel-lock", "ttl": "10s", "node_timeout": "1s",
                              "retry_count": "forever", "retry_delay": "1s"}})",
                          R"({"at": "5.5s", "stall": [["n1"], ["b"]], "one_way": true})"),
              "lost_reply", {"b's SET NX PX creates the key"});
}

std::string reported_cause(const Scenario& scenario) { return summarise_with_cause(scenario, run(scenario)).cause; }

TEST_CASE("a report names a needed fault that the trace does not point to") {
  const Scenario scenario = two_writers("{}", R"({"at": "0s", "pause": "a", "for": "4s"},
                                                 {"at": "3.5s", "pause": "b", "for": "20s"})");
  CHECK_THAT(reported_cause(scenario),
             ContainsSubstring("(1) at 0.000 s, a pauses for 4 s") && ContainsSubstring("b pauses"));
}

TEST_CASE("a report blames only one of two faults that would each suffice") {
  const Scenario scenario =
      two_writers("{}", R"({"at": "2s", "crash": "n1"}, {"at": "2s", "partition": [["b"], ["n1"]]})");
  const std::string cause = reported_cause(scenario);
  CAPTURE(cause);
  CHECK((cause.find("n1 crashes") == std::string::npos) != (cause.find("partition") == std::string::npos));
}

TEST_CASE("a cause says when a limit has ended the test of its faults") {
  const Scenario scenario =
      two_writers("{}", R"({"at": "2s", "pause": "a", "for": "1s"}, {"every": "100ms", "pause": "a", "for": "100ms"})");
  const Run done = run(scenario);
  const auto within = [&](std::uint64_t runs) {
    return describe(tested_cause_of(scenario, done, done.violations.at(0), runs * done.counters.events));
  };
  CHECK_THAT(within(4), ContainsSubstring("the faults were not tested"));
  CHECK_THAT(within(10), ContainsSubstring("fewer faults may suffice") && ContainsSubstring("times until"));
  CHECK_THAT(within(1000), !ContainsSubstring("Note:"));
}

TEST_CASE("the crash that lost the key is named, although a pause alone gives the violation too") {
  const std::string cause =
      reported_cause(two_writers("{}", R"({"at": "2s", "pause": "a", "for": "20s"}, {"at": "4s", "restart": "n1"})"));
  CHECK_THAT(cause, ContainsSubstring("at 4.000 s, n1 restarts without a's key") && !ContainsSubstring("pause"));
}

TEST_CASE("a fault that decided how the key ended is named, although the violation comes without it too") {
  CHECK_THAT(reported_cause(two_writers(
                 "{}", R"({"at": "2s", "step_clock": "n1", "by": "1s"}, {"at": "3s", "pause": "a", "for": "20s"})")),
             ContainsSubstring("n1's clock jumps 1 s forward"));
  CHECK_THAT(reported_cause(two_writers(R"({"algorithm": {"name": "sql-advisory"}, "nodes": {"service": "sql"}})",
                                        R"({"at": "2s", "partition": [["a"], ["n1"]]}, {"at": "4s", "crash": "a"})")),
             ContainsSubstring("at 4.000 s, a crashes") && ContainsSubstring("partition"));
}

TEST_CASE("each fault that shortened a key is named, but not the loss of a key that the majority did not need") {
  const std::string pause = R"({"at": "2s", "pause": "a", "for": "20s"}, )";
  CHECK_THAT(reported_cause(with_work(two_writers("{}", R"({"at": "3s", "step_clock": "n1", "by": "2s"},
                                                        {"at": "4s", "step_clock": "n1", "by": "3s"})"),
                                      9500ms)),
             ContainsSubstring("jumps 2 s") && ContainsSubstring("jumps 3 s"));
  CHECK_THAT(reported_cause(two_writers(
                 R"({"nodes": {"count": 5}, "algorithm": {"name": "redlock", "ttl": "10s", "retry_count": "forever"}})",
                 pause + R"({"at": "3s", "restart": "n1"})")),
             ContainsSubstring("a pauses") && !ContainsSubstring("n1 crashes"));
}

TEST_CASE("a cause says when its times depend on a fault that it does not name") {
  const std::string patch = R"({"clients": {"b": {"starts": "12s"}}})";
  const std::string pause = R"({"at": "2s", "pause": "a", "for": "20s"})";
  CHECK_THAT(reported_cause(two_writers(patch, pause + R"(, {"at": "11.5s", "pause": "b", "for": "3.5s"})")),
             ContainsSubstring("the violation begins 3 s earlier") && !ContainsSubstring("b pauses"));
  CHECK_THAT(reported_cause(two_writers(patch, pause + R"(, {"at": "5s", "pause": "b", "for": "1s"})")),
             !ContainsSubstring("Note:"));
}

TEST_CASE("a fault during the wait in a queue has not shortened the lease") {
  const Scenario scenario = two_writers(
      R"({"nodes": {"service": "zookeeper", "count": 3}, "algorithm": {"name": "curator-mutex", "ttl": "6s"},
          "clients": {"b": {"does": [{"acquire": "l"}, {"work": "9s"}]}, "c": {"starts": "4s", "does": [{"acquire": "l"}, {"work": "1s"}]}}})",
      R"({"at": "2s", "crash": "n1", "for": "3s"}, {"at": "6.5s", "pause": "b", "for": "8s"})");
  CHECK(worst_failure(scenario).mechanism == Mechanism::paused_past_expiry);
  CHECK_THAT(reported_cause(scenario), !ContainsSubstring("n1"));
}

TEST_CASE("a database's clock ends no row that expires by the clients' clocks") {
  const auto cause_with = [](const std::string& lock) {
    return reported_cause(
        two_writers(R"({"nodes": {"service": "sql"}, "algorithm": {"ttl": "10s", "retry_count": "forever", "name": ")" +
                        lock + "\"}}",
                    R"({"at": "2s", "pause": "a", "for": "20s"}, {"at": "4s", "step_clock": "n1", "by": "30s"})"));
  };
  CHECK_THAT(cause_with("shedlock"), ContainsSubstring("a pauses") && !ContainsSubstring("n1's clock"));
  CHECK_THAT(cause_with("shedlock-db-time"), ContainsSubstring("n1's clock jumps"));
}

TEST_CASE("a renewal limit is named if the holder had reached it") {
  const std::string patch = R"({"algorithm": {"extension": {"every": "3s", "limit": 2}}})";
  CHECK_THAT(reported_cause(with_work(two_writers(patch, ""), 30s)), ContainsSubstring("renewal limit of 2"));
  CHECK_THAT(reported_cause(two_writers(patch, R"({"at": "5s", "pause": "a", "for": "20s"})")),
             !ContainsSubstring("limit"));
}

TEST_CASE("a waiter that waits again after its notification was woken") {
  check_cause(with_script(R"(service = "zookeeper"
      function acquire(name)
        zookeeper.create("/l", "")
        local path = zookeeper.create("/l/n-", "", { ephemeral = true, sequential = true })
        while path ~= "/l/n-0000000000" do
          zookeeper.exists("/l/n-0000000000", { watch = true })
          zookeeper.next_event(1e6)
        end
        return { path = path }
      end
      function release(lease) return zookeeper.delete(lease.path) end)",
                          R"({"nodes": {"service": "zookeeper"}})"),
              "lost_wakeup", {"b's znode is now first in the queue", "is answered \"NodeDeleted"});
}

TEST_CASE("a semaphore's second holder overwrites no key of the first") {
  const Failure failure =
      worst_failure(two_writers(R"({"algorithm": {"name": "redisson-permit-semaphore", "ttl": "10s", "permits": 2},
      "storage": null, "clients": {"a": {"does": [{"acquire": "l"}, {"work": "8s"}]}, "b": {"does": [{"acquire": "l"}, {"work": "8s"}]},
      "c": {"starts": "4s", "wall_clock": {"offset": "8s"}, "does": [{"acquire": "l"}, {"work": "1s"}]}}})",
                                ""));
  CHECK(failure.mechanism == Mechanism::client_clock);
  CHECK_THAT(failure.cause, ContainsSubstring("c's clock is 8 s ahead") && !ContainsSubstring("overwrites"));
}

TEST_CASE("a store that checks no tokens is not said to check them on writes only") {
  CHECK_THAT(reported_cause(
                 two_writers(R"({"algorithm": {"fencing": true}})", R"({"at": "2s", "pause": "a", "for": "5.5s"})")),
             ContainsSubstring("a pauses") && !ContainsSubstring("fencing"));
}

TEST_CASE("a key that prolongs a wait after a server's pause is named") {
  CHECK_THAT(reported_cause(two_writers(
                 R"({"bounds": {"stuck_lock": "25s"}, "algorithm": {"name": "set-blind-del", "retry_delay": "500ms"}})",
                 R"({"at": "5s", "pause": "n1", "for": "19s"})")),
             ContainsSubstring("n1 pauses") &&
                 ContainsSubstring("at 24.000 s, b's SET NX PX is refused, since its own key exists"));
}

TEST_CASE("a waiter's place in the queue is part of the lock's state, also in a run without details") {
  const std::string never_looks_again = R"(
      service = "etcd"
      function acquire(name)
        local session = etcd.session()
        local put = etcd.put(name .. "/" .. session, "", {lease = session})
        while true do
          local older = etcd.get(name .. "/", {prefix = true, max_create_revision = put.revision - 1})
          if older and not older.kvs[1] then return {key = name .. "/" .. session} end
          sleep(1000)
        end
      end
      function release(lease) return etcd.delete(lease.key) end)";
  const std::string clients = R"({"nodes": {"service": "etcd"}, "storage": null, "clients": {
      "a": {"does": [{"acquire": "l"}, {"work": "25s"}, {"release": "l"}]},
      "b": {"does": [{"acquire": "l"}, {"work": "5s"}, {"release": "l"}]},
      "c": {"starts": "4s", "does": [{"acquire": "l"}, {"work": "5s"}, {"release": "l"}]}}})";
  CHECK_THAT(reported_cause(with_script(never_looks_again, clients, R"({"at": "5s", "pause": "b", "for": "14s"})")),
             ContainsSubstring("adds a key to the queue behind a's key") &&
                 ContainsSubstring("before its turn, b's key is deleted with its expired lease") &&
                 !ContainsSubstring("so late"));
}

TEST_CASE("a fault that is over before the history begins is told with the request that it made fail") {
  const std::string one_watchdog = redis_lock(R"(
      local lease = {valid_until = now() + ttl}
      if not redis.call('SET', name, 'x', 'NX', 'PX', ttl) then return false end
      held = lease
      if not is_watching then
        is_watching = true
        spawn(function()
          repeat
            sleep(3000)
            local began = now()
            local reply = redis.call('PEXPIRE', name, ttl)
            if reply == 1 then held.valid_until = began + ttl; renewed(held) end
          until not reply
        end)
      end
      return lease)");
  const std::string clients = R"({"storage": null, "algorithm": {"node_timeout": "1s"}, "clients": {
      "a": {"does": [{"acquire": "l"}, {"work": "8s"}, {"release": "l"}, {"sleep": "5s"}, {"acquire": "l"}, {"work": "20s"}]},
      "b": {"starts": "15s", "does": [{"acquire": "l"}, {"work": "1s"}]}}})";
  CHECK_THAT(reported_cause(with_script(one_watchdog, clients, R"({"at": "3.5s", "partition": [["a"]], "for": "2s"})")),
             ContainsSubstring("(2) at 5.002 s, a's PEXPIRE at line 12 times out"));
}

TEST_CASE("an attempt that undoes only some of its changes is told with its cleanup") {
  const std::string cleans_first_node = redis_lock(R"(
      if redis.call_all('SET', name, 'x', 'NX').yes == nodes then return {valid_until = math.huge} end
      if not has_cleaned then redis.call_node(1, 'DEL', name) end
      has_cleaned = true
      return false)");
  CHECK_THAT(reported_cause(with_script(cleans_first_node,
                                        R"({"duration": "90s", "nodes": {"count": 3}, "clients": {"b": null},
                                            "algorithm": {"node_timeout": "1s"}})",
                                        R"({"at": "0s", "crash": "n3", "for": "3s"})")),
             ContainsSubstring("on n1, a's DEL at line 4 deletes the key"));
}

TEST_CASE("a pool's sessions are named where they decide who has an advisory lock") {
  CHECK_THAT(
      reported_cause(two_writers(R"({"nodes": {"service": "sql", "pooled": true}, "algorithm": "sql-advisory"})", "")),
      ContainsSubstring("b's lock request runs in the session that has a's lock"));
  CHECK_THAT(reported_cause(two_writers(R"({"duration": "100s", "nodes": {"service": "sql", "pooled": true},
      "algorithm": "sql-advisory", "storage": null, "clients": {
        "a": {"does": [{"acquire": "l"}, {"work": "2s"}, {"release": "l"}, {"sleep": "200s"}]},
        "b": {"starts": "10s", "does": [{"acquire": "l"}]},
        "c": {"starts": "2s", "algorithm": {"name": "sql-for-update"}, "does": [{"acquire": "row"}, {"work": "200s"}]}}})",
                                        "")),
             ContainsSubstring("runs in another session than the one that has the lock"));
}

TEST_CASE("an advisory lock that is taken twice and released once is told with both") {
  CHECK_THAT(
      reported_cause(two_writers(R"({"duration": "100s", "nodes": {"service": "sql"}, "algorithm": "sql-advisory",
      "storage": null, "bounds": null, "clients": {
        "a": {"does": [{"acquire": "l"}, {"work": "1s"}, {"acquire": "l"}, {"work": "1s"}, {"release": "l"}, {"sleep": "200s"}]},
        "b": {"starts": "5s", "does": [{"acquire": "l"}, {"release": "l"}]}}})",
                                 "")),
      ContainsSubstring("acquires its own lock once more") && ContainsSubstring("so the lock remains"));
}

TEST_CASE("a key expires at its deadline, also while its server is down") {
  CHECK_THAT(reported_cause(with_work(two_writers(R"({"nodes": {"service": "sql"}, "algorithm": {"name": "sql-row"}})",
                                                  R"({"at": "8s", "crash": "n1", "for": "5s"})"),
                                      20s)),
             ContainsSubstring("at 11.002 s, a's row expires"));
}

TEST_CASE("a row does not expire because its taker's clock is ahead, and a partition is no client's step") {
  CHECK_THAT(reported_cause(two_writers(R"({"nodes": {"service": "sql"}, "algorithm": {"name": "shedlock"},
                                            "clients": {"b": {"wall_clock": {"offset": "3min"}}}})",
                                        "")),
             ContainsSubstring("takes over a's row") && !ContainsSubstring("row expires"));
  const Scenario cut = with_work(two_writers(R"({"algorithm": {"extension": {"every": "3s"}}})",
                                             R"({"at": "2s", "partition": [["a"]], "for": "15s"})"),
                                 20s);
  CHECK(summarise_with_cause(cut, run(cut)).steps.steps.at(1).brief.starts_with("partition"));
}

TEST_CASE("a broken obligation without a violation has steps") {
  const Scenario scenario = with_script(redis_lock(
      "return redis.call('SET', name, 'x', 'NX', 'PX', ttl) and {valid_until = now() + ttl / 2}", "return true"));
  const Summary summary = summarise_with_cause(scenario, run(scenario));
  REQUIRE(summary.violations.empty());
  CHECK_THAT(describe(summary.steps),
             ContainsSubstring("at line 2 creates the key") && ContainsSubstring("release() returns true at line 5"));
}

const char* const take_with_ttl = "return redis.call('SET', name, 'x', 'NX', 'PX', ttl) and {name = name}";

TEST_CASE("two holders are followed by the release of the other's key") {
  const std::string clients = R"({"storage": null, "clients": {
      "a": {"does": [{"acquire": "l"}, {"work": "12s"}, {"release": "l"}]},
      "b": {"does": [{"acquire": "l"}, {"work": "5s"}, {"release": "l"}]}}})";
  CHECK_THAT(reported_cause(with_script(redis_lock(take_with_ttl), clients)),
             ContainsSubstring("a's DEL at line 5 deletes b's key") && ContainsSubstring(": a foreign release") &&
                 !ContainsSubstring("has released"));
}

TEST_CASE("a former holder that deletes a key is told with its own hold") {
  const std::string clients = R"({"storage": null, "clients": {
      "a": {"does": [{"acquire": "l"}, {"work": "20s"}, {"release": "l"}], "on_expiry": "continue"},
      "b": {"starts": "18s", "does": [{"acquire": "l"}, {"work": "8s"}, {"release": "l"}]},
      "c": {"starts": "22s", "does": [{"acquire": "l"}, {"work": "1s"}, {"release": "l"}]}}})";
  const Scenario scenario = with_script(redis_lock(take_with_ttl), clients);
  const Run done = run(scenario);
  const auto later = std::ranges::find_if(done.violations, [](const Violation& one) {
    return one.check == Check::mutual_exclusion && one.at > TrueTime(21s);
  });
  REQUIRE(later != done.violations.end());
  CHECK_THAT(describe(cause_of(RunAccount(done).account, *later)),
             ContainsSubstring("a's SET NX PX at line 2 creates the key") && ContainsSubstring("a's key expires") &&
                 ContainsSubstring("deletes b's key"));
}

TEST_CASE("a release that sends nothing says so") {
  const std::string bounds = R"({"bounds": {"stuck_lock": "2s"}})";
  CHECK_THAT(reported_cause(with_script(redis_lock(take_with_ttl, "return nil"), bounds)),
             ContainsSubstring("release() returns nil at line 5, without having sent a request"));
}

TEST_CASE("a key that a failed attempt has left is told with that attempt's end, and with the reply that it missed") {
  const std::string never_cleans_up = R"(
      service = "zookeeper"
      function acquire(name)
        zookeeper.create("/l", "", {})
        local own = zookeeper.create("/l/n-", "", {ephemeral = true, sequential = true})
        while own do
          local queue = zookeeper.get_children("/l")
          if not queue then return nil end
          table.sort(queue)
          if "/l/" .. queue[1] == own then return {path = own} end
          if zookeeper.exists("/l/" .. queue[1], {watch = true}) then zookeeper.next_event() end
        end
      end
      function release(lease) return zookeeper.delete(lease.path) end)";
  Scenario scenario = with_script(never_cleans_up, R"({"nodes": {"service": "zookeeper"}, "clients": {"b": null}})",
                                  R"({"at": "1.0065s", "partition": [["n1"], ["a"]], "one_way": true, "for": "7s"})");
  CHECK_THAT(reported_cause(scenario), ContainsSubstring(R"(is answered "n-0000000000", but the reply is)") &&
                                           ContainsSubstring("acquire() returns nil at line 8") &&
                                           ContainsSubstring(R"(is answered "n-0000000000, n-0000000001")"));
}

TEST_CASE("a script's lease on etcd that nothing renews says so, and a get how many keys it has found") {
  const std::string never_renews = R"(
      service = "etcd"
      function acquire(name)
        local key = name .. "/" .. random_token()
        local put = etcd.put(key, "", {lease = (etcd.grant(ttl))})
        local older = etcd.get(name .. "/", {prefix = true, max_create_revision = put.revision - 1})
        if not older.kvs[1] then return {key = key} end
        etcd.delete(key)
        return false
      end
      function release(lease) return etcd.delete(lease.key) end)";
  CHECK_THAT(
      reported_cause(with_work(with_script(never_renews, R"({"nodes": {"service": "etcd"}})"), 20s)),
      ContainsSubstring("a's lease expires without any request to renew it") && ContainsSubstring("succeeded, no key"));
}

TEST_CASE("a jump of the wall clock in the instant of a grant does not shorten a TTL on the monotonic clock") {
  const auto ttl_of_first_key = [](const std::string& jump) {
    const Run done =
        run(two_writers(R"({"nodes": {"service": "etcd"}, "algorithm": {"name": "etcd-mutex", "ttl": "10s"}})",
                        R"({"at": "2s", "crash": "a"})" + jump),
            {.until = 10500ms});
    const exports::Story story(done.trace, done.history);
    REQUIRE(story.clock_steps.size() == (jump.empty() ? 0 : 1));
    REQUIRE_FALSE(story.keys.empty());
    CHECK(story.keys.front().end == exports::KeyLease::End::alive);
    return story.keys.front().due - story.keys.front().life.begin;
  };
  CHECK(ttl_of_first_key(R"(, {"when": {"fact": "key_set"}, "step_clock": "n1", "by": "9s"})") == ttl_of_first_key(""));
}

TEST_CASE("a reader that lengthens the TTL of a shared key is not why another reader loses it") {
  Json patch = Json::parse(R"({
    "duration": "30s", "algorithm": {"name": null, "ttl": "10s", "retry_count": "forever"},
    "clients": {
      "a": {"does": [{"acquire": "l", "shared": true}, {"work": "5s"}, {"release": "l"}]},
      "b": {"does": [{"acquire": "l", "shared": true}, {"work": "1s"}, {"release": "l"}]},
      "c": {"starts": "4s", "does": [{"acquire": "l"}, {"work": "1s"}, {"release": "l"}]}}})");
  patch["algorithm"]["lua"] = LOCKSTEP_SOURCE_DIR "/examples/lua/read-write.lua";
  check_cause(two_writers(patch.dump(), R"({"at": "2s", "suspend": "a"})"), "paused_past_expiry", {"a is suspended"});
}

TEST_CASE("an operator's deletion is one step") {
  const std::string cause = reported_cause(two_writers("{}", R"({"at": "2s", "delete_key": "l"})"));
  CHECK_THAT(cause, ContainsSubstring("an operator deletes a's key") && !ContainsSubstring("the fault"));
}

TEST_CASE("a write outside the lock is followed by the update that it loses") {
  const std::string does =
      R"([{"acquire": "l"}, {"read": "d"}, {"work": "3s"}, {"release": "l"}, {"work": "1s"}, {"write": "d"}])";
  CHECK_THAT(reported_cause(two_writers(
                 fmt::format(R"({{"clients": {{"a": {{"does": {0}}}, "b": {{"does": {0}}}}}}})", does), "")),
             ContainsSubstring("b reads 0") && ContainsSubstring("a lost update"));
}

}  // namespace
}  // namespace lockstep::testing
