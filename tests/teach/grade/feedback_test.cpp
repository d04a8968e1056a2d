// What a student is told about a wrong lock.
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "lab/scenario/format/reader.hpp"
#include "lab/teach/course/session.hpp"

namespace lockstep::grading {
namespace {

using Catch::Matchers::ContainsSubstring;

Grade grade_of_acquire(const std::string& assignment, const std::string& body) {
  const Json exercise =
      read_values_of_file(LOCKSTEP_SOURCE_DIR "/assignments/" + assignment + "/exercise.json").json.value();
  return course::grade_text(
      exercise,
      "function acquire(name)\n local lease = {token = random_token(), valid_until = now() + 10000}\n" + body + R"(
        return lease
      end
      function release(lease)
        return redis.call("EVAL", 'if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("DEL", KEYS[1]) end return 0',
                          1, lease.name, lease.token)
      end)",
      "lock.lua", {});
}

std::string steps_shown_by(const Grade& grade) {
  course::Player player =
      course::player_of(read_scenario_json(grade.counterexample.value(), "", "").scenario.value(), "");
  std::string text;
  for (; !player.is_at_end(); player.go_to(player.position() + 1)) text += player.slide().text + '\n';
  return text;
}

TEST_CASE("feedback names the reply that a lock misread, and the token that it returned") {
  CHECK(grade_of_acquire("1-setnx", R"(if redis.call("SETNX", name, lease.token) ~= "OK" then return false end)")
            .sentence ==
        "Nobody gets the lock. At 5.5 ms, alice's SETNX at line 3 creates the key without a TTL, and is answered "
        "(integer) 1; acquire() returns false.");
  CHECK_THAT(grade_of_acquire("5-fencing", "lease.fencing_token = 0").sentence, ContainsSubstring("but it is 0"));
  CHECK_THAT(grade_of_acquire("5-fencing", "lease.fencing_token = 0").sentence, ContainsSubstring("lock.lua:4: "));
}

TEST_CASE("feedback on a wait cites the request that left the key, and not those that the key refuses") {
  CHECK_THAT(
      grade_of_acquire("2-expiry",
                       R"(if redis.call("SET", name, lease.token, "NX", "PX", 10000) ~= 1 then return false end)")
          .sentence,
      ContainsSubstring("at line 3 creates the key with a TTL of 10 s, and is answered +OK; acquire() returns false"));
  CHECK_THAT(grade_of_acquire("2-expiry", R"(if redis.call("SETNX", name, lease.token) ~= 1 then return false end
                                             redis.call("PEXPIRE", name, 10000))")
                 .sentence,
             ContainsSubstring("creates the key without a TTL, and is answered (integer) 1, but bob has timed out"));
}

TEST_CASE("feedback has each line of the cause, so also a release that deletes the counter of the tokens") {
  const Json exercise = read_values_of_file(LOCKSTEP_SOURCE_DIR "/assignments/5-fencing/exercise.json").json.value();
  const Grade grade = course::grade_text(exercise, R"(function acquire(name)
      local lease = {valid_until = now() + ttl}
      if not redis.call("SET", name, "x", "NX", "PX", ttl) then return false end
      lease.fencing_token = redis.call("INCR", name .. ":fence")
      return lease
    end
    function release(lease) return redis.call("DEL", lease.name, lease.name .. ":fence") end)",
                                         "lock.lua", {});
  CHECK_THAT(grade.sentence, ContainsSubstring("at line 7 deletes the key and deletes the key \"job:fence\""));
}

TEST_CASE("a task that the exercise cancels while it waits has not given up") {
  Json exercise = read_values_of_file(LOCKSTEP_SOURCE_DIR "/assignments/1-setnx/exercise.json").json.value();
  exercise.merge_patch(Json::parse(R"({"faults": [{"at": "1s", "cancel": "bob"}], "fault_model": null,
                                       "goal": {"numbers": null}, "expect": null})"));
  const Grade grade = course::grade_text(exercise, R"(function acquire(name)
      return redis.call("SETNX", name, "x") == 1 and {valid_until = math.huge}
    end
    function release(lease) return redis.call("DEL", lease.name) end)",
                                         "lock.lua", {});
  CHECK_THAT(grade.sentence, !ContainsSubstring("gives up"));
  CHECK(grade.runs > 0);
}

TEST_CASE("a release that leaves a key without a TTL is told the rule about releases") {
  const Json exercise = read_values_of_file(LOCKSTEP_SOURCE_DIR "/assignments/1-setnx/exercise.json").json.value();
  for (const std::string release : {"true", R"(redis.call("DEL", "name"))"})
    CHECK_THAT(course::grade_text(exercise,
                                  R"(function acquire(name)
                                                 return redis.call("SETNX", name, "x") == 1 and {valid_until = math.huge}
                                               end
                                               function release(lease) return )" +
                                      release + " end",
                                  "lock.lua", {})
                   .sentence,
               ContainsSubstring("release at 2.0") && ContainsSubstring("leaves its key"));
}

TEST_CASE("feedback shows a counter's expiry, and cites no token before it is drawn") {
  const Grade expiring = grade_of_acquire("5-fencing", R"(
      lease.fencing_token = redis.call("EVAL", [[
        if not redis.call("SET", KEYS[1], ARGV[1], "NX", "PX", 10000) then return 0 end
        local token = redis.call("INCR", KEYS[2])
        redis.call("PEXPIRE", KEYS[2], 60000)
        return token]], 2, name, name .. ":fence", lease.token)
      if not lease.fencing_token or lease.fencing_token == 0 then return false end)");
  CHECK_THAT(expiring.sentence, ContainsSubstring("At 60 s, the key \"job:fence\" expires"));
  CHECK_THAT(steps_shown_by(expiring),
             ContainsSubstring("\"job:fence\" expires") && !ContainsSubstring("a higher token"));

  const std::string late = steps_shown_by(grade_of_acquire("5-fencing", R"(
      if not redis.call("SET", name, lease.token, "NX", "PX", 10000) then return false end
      lease.fencing_token = redis.call("INCR", name .. ":fence"))"));
  INFO(late);
  REQUIRE(late.find("is not higher than") != std::string::npos);
  CHECK(late.find("is answered (integer) 2") < late.find("token 2"));
  CHECK(late.find("token 2") < late.find("is not higher than"));
}

}  // namespace
}  // namespace lockstep::grading
