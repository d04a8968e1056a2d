// Numbers in quotes, and checks as reports print them.
#include <catch2/catch_test_macros.hpp>

#include "lab/analysis/verdict.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/write.hpp"
#include "tests/scenario/scenario_text.hpp"

namespace lockstep::testing {
namespace {

std::size_t quote_numbers(Json& value) {
  std::size_t count = value.is_number() ? 1 : 0;
  if (value.is_number()) value = value.dump();
  if (value.is_structured())
    for (Json& member : value) count += quote_numbers(member);
  return count;
}

TEST_CASE("each scenario of the catalogue is the same with its numbers in quotes", "[spelling]") {
  std::size_t count = 0;
  for (const std::string& file : scenarios_below(repository_directory() + "/scenarios").files) {
    const Scenario plain = read_scenario_file(file).scenario.value_or(Scenario());
    Json values = to_json(plain);
    count += quote_numbers(values);
    const ReadResult read = read_scenario_json(values, file, directory_of(file));
    CAPTURE(file, said(read));
    CHECK((read.scenario == plain));
  }
  CHECK(count > 300);
}

TEST_CASE("a text in quotes is a number only if it would be a valid one without them", "[spelling]") {
  CHECK(scenario_of(R"({"seed": "18446744073709551615"})").seed == UINT64_MAX);
  for (const std::string text : {"", "-1", "1.5", "3 ", "0x3", "3s", "1e999", "nan", "[3]", "18446744073709551616"}) {
    CAPTURE(text);
    CHECK(said_of(R"({"seed": ")" + text + "\"}").ends_with("found \"" + text + '"'));
  }
}

TEST_CASE("a check can be named as reports print it", "[spelling]") {
  const auto expecting = [](const std::string& name) {
    const Json expect = {{"never", Json::array({name})},
                         {"numbers", {{"violations." + name, "== 0"}, {"first_violation." + name + ".at", "> 1s"}}},
                         {"probability", {{name, "< 5%"}}},
                         {"caveats", Json::array({"not_exercised:" + name})}};
    return scenario_of(Json{{"expect", expect}}.dump()).expect;
  };
  for (std::size_t i = 0; i < check_count; ++i) {
    const auto check = static_cast<Check>(i);
    std::string word(title_of(check));
    for (char& c : word) c = c == ' ' ? '_' : static_cast<char>(std::tolower(c));
    for (const std::string& name : {std::string(title_of(check)), word}) {
      CAPTURE(name);
      CHECK(expecting(name).never == std::vector{check});
      CHECK(expecting(name) == expecting(std::string(name_of(check))));
      CHECK(listed_checks(analysis::checks_named(name)) == std::vector{check});
    }
  }
  CHECK(read_changed(R"({"expect": {"never": ["two_holder"]}})").problems.at(0).suggestion == "two_holders");
  CHECK(said_of(R"({"expect": {"probability": {"two holders": "< 5%", "mutual_exclusion": "< 1%"}}})")
            .ends_with("again"));
}

}  // namespace
}  // namespace lockstep::testing
