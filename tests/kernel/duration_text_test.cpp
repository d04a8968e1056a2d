#include "sim/kernel/duration_text.hpp"

#include <catch2/catch_test_macros.hpp>
#include <cmath>
#include <map>
#include <tuple>
#include <vector>

namespace lockstep {

TEST_CASE("each style writes a duration with its own units and rounding", "[duration_text]") {
  using enum DurationStyle;
  const std::vector<std::tuple<DurationStyle, Duration, std::string>> cases = {
      {scenario, 90s, "90s"},
      {scenario, 120s, "2min"},
      {scenario, -1500us, "-1.5ms"},
      {scenario, 0s, "0s"},
      {exact, 1h, "3600 s"},
      {exact, Duration::min(), "-9223372036.854775808 s"},
      {verdict, 999'999'600ns, "1 s"},
      {verdict, 12'500ns, "12.5 us"},
      {instant, 10s, "10.000 s"},
      {instant, 10'100'250'400ns, "10.100250 s"},
      {instant, 70ns, "0.000000070 s"},
      {setting, 150s, "2.5 min"},
      {setting, 151s, "151 s"},
      {setting, 1h, "60 min"},
      {brief, 999'960us, "1 s"},
      {brief, 1'234'400ms, "1234 s"},
      {estimate, 123ms, "120 ms"},
      {estimate, 450s, "7.5 min"},
      {feedback, 10'540ms, "10.5 s"},
      {feedback, 110'400ms, "110 s"},
      {narration, 44ms, "0.04 s"},
      {narration, 59'960ms, "1 min"},
      {narration, -1ms, "0 s"},
      {elapsed, 999'999us, "999 ms"},
      {elapsed, 1259ms, "1.25 s"},
      {remaining, 1ms, "1 s"},
      {remaining, 121s, "3 min"}};
  for (const auto& [style, length, text] : cases) CHECK(duration_text(length, style) == text);
  CHECK(decimal_seconds(-1999ms, 2) == "-1.99");
  CHECK(decimal_seconds(1999ms, 0) == "1");
  CHECK(nearest_duration(1e30) > 24h * 365 * 290);
}

TEST_CASE("in every style, a longer duration never reads as shorter", "[duration_text]") {
  const std::map<std::string, double> units = {{"ns", 1},  {"us", 1e3},   {"ms", 1e6},
                                               {"s", 1e9}, {"min", 60e9}, {"h", 3600e9}};
  for (int style = 0; style <= static_cast<int>(DurationStyle::remaining); ++style) {
    double before = 0;
    for (Duration length = 0ns; length < 24h * 365 * 200; length += length / 100 + 1ns) {
      const std::string text = duration_text(length, static_cast<DurationStyle>(style));
      const double read = std::stod(text) * units.at(text.substr(text.find_first_not_of("0123456789. ")));
      INFO(text);
      REQUIRE(read >= before * (1 - 1e-12));
      if (length > 10s) REQUIRE(std::fabs(read / static_cast<double>(length.count()) - 1) <= 0.5);
      before = read;
    }
  }
}

}  // namespace lockstep
