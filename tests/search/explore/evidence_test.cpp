// What a report says of a breach is in its trace, and its lines lead to the mistake.
#include <catch2/generators/catch_generators.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "lab/report/picture/recording.hpp"
#include "sim/check/words.hpp"
#include "tests/search/explore/mutants.hpp"
#include "tests/search/explore/support.hpp"

namespace lockstep::explore {
namespace {

using Catch::Matchers::ContainsSubstring;

/// A sentence that names a client and then a time states an event of one of these kinds.
struct StatedEvent {
  std::regex words;
  std::set<FactKind> kinds;
};

const std::vector<StatedEvent>& stated_events() {
  using enum FactKind;
  const auto stated = [](const std::string& words, std::set<FactKind> kinds) {
    return StatedEvent{std::regex(R"((\w+))" + words + R"( at (\d+\.\d+ s))"), std::move(kinds)};
  };
  static const std::vector<StatedEvent> all = {
      stated("(?: was granted the lock| was granted a lease|'s lease, granted| lost its lease, granted|, by its grant)",
             {granted}),
      stated("(?:'s lease, renewed| lost its lease, renewed| counted a renewal|, by its renewal)", {extended}),
      stated(" had a valid lease", {granted, extended}),
      stated("'s renewal (?:failed|was refused)", {extension_failed}),
      stated(" asked", {acquire_started}),
      stated("(?: was refused|'s refused acquire)", {refused}),
      stated("'s release, begun", {release_started}),
      stated("'s release, sent", {message_sent}),
      stated("'s release", {released}),
      stated(" deleted (?:its own|\\w+'s) key[^,;]*?", {key_deleted}),
      stated(" overwrote [^,;]*?", {key_set}),
      stated("'s key on \\w+ (?:has no TTL|gets a TTL [^,;]*?)", {key_set, key_retimed})};
  return all;
}

/// Returns the number of events that the sentence states.
std::size_t check_evidence(const analysis::Breach& breach, const Trace& trace) {
  CAPTURE(breach.what);
  const std::span<const Fact> facts = trace.facts();
  REQUIRE_FALSE(breach.evidence.empty());
  REQUIRE(breach.evidence.back() <= breach.fact);
  const auto is_cited = [&](const std::string& time, const std::function<bool(const Fact&)>& fits) {
    return std::any_of(breach.evidence.begin(), breach.evidence.end(),
                       [&](std::size_t i) { return words_of(facts[i].at) == time && fits(facts[i]); });
  };
  const auto matches = [&breach](const std::regex& pattern) {
    return std::vector<std::smatch>(std::sregex_iterator(breach.what.begin(), breach.what.end(), pattern), {});
  };
  static const std::regex any_time(R"(\b(?:at|since|from|until) (\d+\.\d+ s))");
  for (const std::smatch& time : matches(any_time)) CHECK(is_cited(time[1], [](const Fact&) { return true; }));
  std::size_t count = 0;
  for (const StatedEvent& event : stated_events())
    for (const std::smatch& said : matches(event.words)) {
      const std::string who = said[1];
      if (who == "it" || who == "renewal") continue;
      CAPTURE(said.str());
      ++count;
      CHECK(is_cited(said[2], [&](const Fact& fact) {
        return event.kinds.contains(fact.kind) &&
               (trace.role_of(fact.process) == Role::node || trace.name_of(fact.process) == who);
      }));
    }
  return count;
}

void check_evidence_of_mutants(const std::string& lock, std::uint64_t runs) {
  std::size_t stated = 0;
  for (const Mutant& mutant : mutants_of(text_of_lock(lock))) {
    CAPTURE(lock, mutant.change);
    const std::optional<Scenario> scenario = scenario_of_script(mutant.script);
    if (!scenario) continue;
    Options options = with_menu("pause,crash,partition");
    options.finishes = false;
    options.events_max = 20'000;
    try {
      run(*scenario, {.events_max = options.events_max});
      for (const Finding& finding : search_suite(*scenario, options, runs).findings)
        if (finding.breach) stated += check_evidence(*finding.breach, run(finding.scenario).trace);
    } catch (const RunError&) {
      continue;  // it does not run
    }
  }
  CHECK(stated >= 5);
}

TEST_CASE("each time and event in the report of a mutant is in its evidence", "[explore][mutation][long]") {
  check_evidence_of_mutants(GENERATE("tests/search/explore/locks/correct-watchdog.lua", "examples/lua/semaphore.lua"),
                            200);
}

TEST_CASE("the same for the mutants of locks on each service", "[explore][mutation][exhaustive]") {
  check_evidence_of_mutants(
      GENERATE("examples/lua/etcd-mutex.lua", "examples/lua/zookeeper-queue.lua", "examples/lua/redlock.lua",
               "examples/lua/read-write.lua", "tests/search/explore/locks/correct-fenced.lua",
               "tests/search/explore/locks/correct-fair.lua", "tests/search/explore/locks/correct-reentrant.lua"),
      600);
}

TEST_CASE("a mistake away from the failing request gets its cause and a line near it", "[explore][long]") {
  const auto [lock, obligation, words, line] = GENERATE(table<std::string, std::string, std::string, int>(
      {{"watchdog-shared-flag", "renewal", "expired, although the lock renews", 9},
       {"etcd-watch-from-now", "availability", "the lock was free", 34},
       {"redlock-votes-carry-over", "grant", "its key on", 20},
       {"zk-sorts-by-name", "grant", "not been the oldest", 13},
       {"semaphore-pops-oldest", "exclusion", "release, sent at", 22},
       {"etcd-one-lease-for-all", "ownership", "its own key", 5}}));
  CAPTURE(lock);
  const Scenario scenario = scenario_of_script(text_of_lock("tests/search/explore/locks/" + lock + ".lua")).value();
  const Finding finding = search_suite(scenario, with_menu("default"), 30'000).findings.at(0);
  const analysis::Breach& breach = finding.breach.value();
  CHECK(name_of(breach.obligation) == obligation);
  CHECK_THAT(breach.what, ContainsSubstring(words));
  CHECK(check_evidence(breach, run(finding.scenario).trace) > 0);
  std::set<int> lines;
  for (const analysis::SourcePlace& place : breach.places) lines.insert(place.lines.begin(), place.lines.end());
  CHECK(lines.contains(line));
}

TEST_CASE("a key is blamed on the attempt that left it, and a writer's key on the request that deleted it",
          "[explore][long]") {
  const auto [script, words, line] = GENERATE(table<std::string, std::string, int>({{R"(majority = true
    function acquire(name)
      local lease, votes = { name = name, token = random_token(), valid_until = now() + ttl }, 0
      for i = 1, nodes do votes = votes + (redis.call_node(i, "SET", name, lease.token, "NX", "PX", ttl) and 1 or 0) end
      if votes > nodes / 2 and now() < lease.valid_until then return lease end
      return release(lease) and false
    end
    function release(lease)
      for i = nodes, 1, -1 do if redis.call_node(i, "DELIFEQ", lease.name, lease.token) ~= 1 then break end end
      return true
    end)",
                                                                                     "a failed attempt of", 6},
                                                                                    {R"(terms = { shared = true }
    local TAKE = [[local other = redis.call("SRANDMEMBER", KEYS[1])
      if other and (other:sub(1, 1) == "w" or ARGV[1]:sub(1, 1) == "w") then return false end
      redis.call("SADD", KEYS[1], ARGV[1]) return redis.call("PEXPIRE", KEYS[1], ARGV[2])]]
    function acquire(name, shared)
      local lease = { name = name, id = (shared and "r" or "w") .. random_token() }
      return redis.call("EVAL", TAKE, 1, name, lease.id, ttl) and lease
    end
    function release(lease)
      redis.call("SREM", lease.name, lease.id)
      if redis.call("SCARD", lease.name) == 0 then redis.call("DEL", lease.name) end
      return true
    end)",
                                                                                     " deleted ", 11}}));
  const Finding finding = search_suite(scenario_of_script(script).value(), with_menu("default"), 30'000).findings.at(0);
  const analysis::Breach& breach = finding.breach.value();
  CHECK_THAT(breach.what, ContainsSubstring(words));
  check_evidence(breach, run(finding.scenario).trace);
  std::set<int> lines;
  for (const analysis::SourcePlace& place : breach.places) lines.insert(place.lines.begin(), place.lines.end());
  CHECK(lines.contains(line));
}

TEST_CASE("the release that resets a counter is blamed for the next fencing token", "[explore]") {
  const std::string script = R"(key_prefix = "lock:"
    function acquire(name)
      return redis.call("SET", "lock:" .. name, random_token(), "NX", "PX", ttl)
        and { name = name, fencing_token = redis.call("INCR", "fence") }
    end
    function release(lease)
      redis.call("DECR", "fence")
      return redis.call("DEL", "lock:" .. lease.name)
    end)";
  const Scenario scenario = scenario_of_script(script).value();
  const Run done = run(scenario);
  const analysis::Breach breach = first_breach(analysis::contract_of(scenario), scenario, done).value();
  CHECK(breach.obligation == analysis::Obligation::fencing);
  CHECK(breach.line == 7);
  check_evidence(breach, done.trace);
}

TEST_CASE("the cause of a breach's damage is that breach, whichever key it concerns", "[explore][long]") {
  const std::string script = R"(terms = { permits = 2 }
    function acquire(name)
      for slot = 1, 2 do
        local lease = { name = name, key = name .. ":" .. slot, valid_until = now() + ttl }
        if redis.call("SET", lease.key, random_token(), "NX", "PX", ttl) and now() < lease.valid_until then return lease end
      end
      return false
    end
    function release(lease) return redis.call("DEL", lease.name .. ":1", lease.name .. ":2") end)";
  const Finding finding = search_suite(scenario_of_script(script).value(), with_menu("pause"), 30'000).findings.at(0);
  const analysis::Breach& breach = finding.breach.value();
  const Run done = run(finding.scenario);
  CHECK(breach.line == 9);
  CHECK_THAT(breach.what, ContainsSubstring("deleted"));
  CHECK(check_evidence(breach, done.trace) >= 2);
  const Summary summary = summarise_with_cause(finding.scenario, done);
  CHECK(summary.cause_json["broken"] == breach.what);
  CHECK_THAT(summary.cause, ContainsSubstring("at line 9 deletes"));
  CHECK(describe(picture::record(finding.scenario)->cause) == summary.cause);
}

TEST_CASE("a trace calls a guessed key by its name on the server", "[explore]") {
  const Run done = run(
      scenario_of_script(text_of_lock("tests/search/explore/locks/correct-fenced.lua") + "key_prefix = nil").value());
  const auto facts = done.trace.facts();
  const auto set = std::find_if(facts.begin(), facts.end(), [](auto& one) { return one.kind == FactKind::key_set; });
  REQUIRE(set != facts.end());
  CHECK(exports::Narrator(done.trace)
            .phrase(static_cast<std::size_t>(set - facts.begin()))
            .starts_with("sets lock:job = "));
}

TEST_CASE("the crash of a server that has no data yet excuses nothing", "[explore]") {
  Scenario scenario =
      scenario_of_script(std::regex_replace(text_of_lock("tests/search/explore/locks/correct-fenced.lua"),
                                            std::regex("return token"), "return 1"))
          .value();
  scenario.faults =
      with_lua("correct-fenced", R"({"nodes": {"count": 1}, "faults": [{"at": "0s", "crash": "n1", "for": "1ms"}]})")
          .faults;
  CHECK_THAT(broken_obligation_text(scenario, run(scenario)), ContainsSubstring("fencing"));
}

}  // namespace
}  // namespace lockstep::explore
