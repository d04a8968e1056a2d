#include "extras/choose/cron.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <fstream>
#include <numeric>

namespace lockstep::choose {
namespace {

TEST_CASE("cron expressions fire when croniter, Quartz, robfig/cron and Celery say", "[choose]") {
  std::ifstream answers(LOCKSTEP_SOURCE_DIR "/tests/choose/cron/answers.tsv");
  std::string text;
  std::int64_t first = 0, count = 0, sum = 0, compared = 0;
  while (std::getline(answers >> std::ws, text, '\t') >> first >> count >> sum) {
    const Typed<CronSchedule> read = read_cron(text);
    CAPTURE(text, read.error);
    REQUIRE(read.value);
    if (!read.value->remark.empty()) continue;  // this machine has no time zones
    std::vector<std::int64_t> ticks;
    for (const Duration tick : read.value->ticks)
      if (ticks.size() < 400 && tick < 731 * 24h) ticks.push_back(tick / 1s);
    CHECK(std::vector<std::int64_t>{ticks.at(0), std::ssize(ticks), std::reduce(ticks.begin(), ticks.end())} ==
          std::vector{first, count, sum});
    ++compared;
  }
  CHECK(compared > 100);
}

TEST_CASE("a cron expression is read in its dialect, or gets both readings", "[choose]") {
  const auto mean_gap = [](const char* text) { return read_cron(text).value.value_or(CronSchedule()).mean_gap; };
  CHECK(mean_gap("*/90 * * * *") == 1h);
  CHECK(mean_gap("spring @hourly") == 1h);
  CHECK(mean_gap("0 0 * * * * -05:00") == 1h);
  CHECK(mean_gap("30/30 * * * *") == 1h);
  CHECK(mean_gap("0/15 * * * ? *") == 15min);
  CHECK(mean_gap("0 0 2 ? * 6L") / 24h == 30);
  CHECK((mean_gap("spring 0 0 9 * * MON") + 1h) / 24h == 7);
  CHECK_THAT(read_cron("0 10 * * ? *").error + read_cron("0 0 12 1 * MON").error,
             Catch::Matchers::Matches("the cron expression is ambiguous: say .* or .*"));
  CHECK_THAT(read_cron("0 25 * * *").error, Catch::Matchers::ContainsSubstring("an hour from 0 to 23"));
}

}  // namespace
}  // namespace lockstep::choose
