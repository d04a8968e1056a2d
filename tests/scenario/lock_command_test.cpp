// A lock command belongs to the scenarios that were read with it, and to no others.
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/run.hpp"
#include "sim/check/user_checks.hpp"

namespace lockstep {
namespace {

TEST_CASE("each scenario runs the lock command that it was read with, which its values never name") {
  using Catch::Matchers::ContainsSubstring;
  const std::string file = LOCKSTEP_SOURCE_DIR "/docs/examples/two-workers.json";
  const Scenario first = read_scenario_file(file, LockCommand("exit 11")).scenario.value();
  const Scenario second = read_scenario_file(file, LockCommand("exit 12")).scenario.value();
  CHECK_THROWS_WITH(run(first), ContainsSubstring("`exit 11`"));
  CHECK_THROWS_WITH(run(second), ContainsSubstring("`exit 12`"));
  CHECK(read_scenario_file(file).scenario.value().algorithm.name == "redlock");

  const Json values = to_json(first);
  CHECK(values == to_json(second));
  CHECK_THROWS_WITH(run(read_scenario_json(values, file, "").scenario.value()),
                    ContainsSubstring("needs its lock as an option"));
  remove_user_checks();  // client_crash
}

}  // namespace
}  // namespace lockstep
