// Two holders with the same fencing token, and the two kinds of store.
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "catalogue_story.hpp"
#include "sim/check/conclusion.hpp"

namespace lockstep {
namespace {

/// A restart loses alice's key and the token counter, so bob gets token 1 too.
Run run_with_lost_counter(const std::string& store) {
  return run(testing::scenario_of(R"({"duration": "20s", "nodes": {"count": 1},
      "algorithm": {"name": "set-token", "ttl": "30s", "fencing": true}, "storage": )" +
                                  store + R"(,
      "clients": {
        "alice": {"does": [{"acquire": "l"}, {"read": "d"}, {"work": "6s"}, {"write": "d"}, {"release": "l"}]},
        "bob": {"starts": "2s", "does": [{"acquire": "l"}, {"read": "d"}, {"work": "1s"}, {"write": "d"}, {"release": "l"}]}},
      "faults": [{"at": "1s", "restart": "n1"}]})"));
}

TEST_CASE("a verdict says when it rests on the rejection of an equal token", "[run][fencing]") {
  using Catch::Matchers::ContainsSubstring;
  const Run equal = run_with_lost_counter(R"({"name": "d", "checks_fencing_token": true})");
  CHECK_THAT(conclusion_of(equal.trace, equal.violations), ContainsSubstring("the data is intact") &&
                                                               ContainsSubstring("also rejects an equal token") &&
                                                               ContainsSubstring("both had token 1"));
  const Run lower = run(testing::catalogue_story("redlock-pause-after-check-fenced"));
  CHECK_THAT(conclusion_of(lower.trace, lower.violations),
             ContainsSubstring("the data is intact") && !ContainsSubstring("equal"));
}

TEST_CASE("a store that rejects only lower tokens loses an update to an equal one", "[run][fencing]") {
  const Run equal =
      run_with_lost_counter(R"({"name": "d", "checks_fencing_token": true, "accepts_equal_tokens": true})");
  CHECK(testing::broke(equal, Check::lost_update));
  Scenario lower = testing::catalogue_story("redlock-pause-after-check-fenced");
  lower.stores.front().accepts_equal_tokens = true;
  CHECK(harm_of(run(lower).violations) == Harm::blemish);
}

}  // namespace
}  // namespace lockstep
