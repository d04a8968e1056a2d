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
            .sentence == "Nobody gets the lock: SETNX returned 1, and acquire returned no lease.");
  CHECK_THAT(grade_of_acquire("5-fencing", "lease.fencing_token = 0").sentence, ContainsSubstring("but it is 0"));
}

TEST_CASE("feedback shows a counter's expiry, and cites no token before it is drawn") {
  const Grade expiring = grade_of_acquire("5-fencing", R"(
      lease.fencing_token = redis.call("EVAL", [[
        if not redis.call("SET", KEYS[1], ARGV[1], "NX", "PX", 10000) then return 0 end
        local token = redis.call("INCR", KEYS[2])
        redis.call("PEXPIRE", KEYS[2], 60000)
        return token]], 2, name, name .. ":fence", lease.token)
      if not lease.fencing_token or lease.fencing_token == 0 then return false end)");
  CHECK_THAT(expiring.sentence, ContainsSubstring("after the key \"job:fence\" has expired"));
  CHECK_THAT(steps_shown_by(expiring),
             ContainsSubstring("\"job:fence\" has expired") && !ContainsSubstring("a higher token"));

  const std::string late = steps_shown_by(grade_of_acquire("5-fencing", R"(
      if not redis.call("SET", name, lease.token, "NX", "PX", 10000) then return false end
      lease.fencing_token = redis.call("INCR", name .. ":fence"))"));
  INFO(late);
  REQUIRE(late.find("not larger than token 2") != std::string::npos);
  CHECK(late.find("draws the number 2") < late.find("not larger than token 2"));
}

}  // namespace
}  // namespace lockstep::grading
