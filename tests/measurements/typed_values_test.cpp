#include "lab/input/typed_values.hpp"

#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "tests/measurements/support.hpp"

namespace lockstep::testing {

using Spellings = std::vector<std::pair<std::string, Duration>>;

TEST_CASE("durations are read as people type them") {
  for (const auto& [text, value] : Spellings{{"5m", 300s},
                                             {"30sec", 30s},
                                             {" 2 Minutes", 120s},
                                             {"1m30s", 90s},
                                             {"1h 30min", 5400s},
                                             {"PT30S", 30s},
                                             {"PT30M", 1800s},
                                             {"P1DT1H", 90'000s},
                                             {".5s", 500ms},
                                             {"0:14:46", 886s},
                                             {"1 day, 0:00:01", 86'401s},
                                             {"0", 0s}}) {
    CAPTURE(text);
    CHECK(parse_typed_duration(text).value == value);
  }
  for (const char* text : {"", "30", "-5s", "1m30", "1s1m", "P1M", "PT", "14:46", "0:61:00", "1,5s", "999999h"}) {
    CAPTURE(text);
    CHECK_THAT(parse_typed_duration(text).error, ContainsSubstring("expected"));
  }
}

TEST_CASE("rates are read as people type them") {
  for (const auto& [text, interval] : Spellings{{"10k/day", 8640ms},
                                                {"10,000 per day", 8640ms},
                                                {"20/minute", 3s},
                                                {"5000rps", 200us},
                                                {"5krps", 200us},
                                                {"1M/day", 86'400us},
                                                {"nightly", 86'400s},
                                                {"every 5m", 300s},
                                                {"1/5min", 300s},
                                                {"twice a day", 43'200s},
                                                {"3 jobs an hour", 1200s},
                                                {"0.2/s", 5s}}) {
    CAPTURE(text);
    CHECK(parse_typed_rate(text).value == interval);
  }
  for (const char* text : {"", "20", "5m", "5min", "0/s", "-1/s", "1/0s", "1,5/s", "often"}) {
    CAPTURE(text);
    CHECK_FALSE(parse_typed_rate(text).value);
  }
}

TEST_CASE("ranges and percentiles are read as people type them") {
  for (const char* text : {"2-40s", "2s..40s", "2 to 40 seconds", "2000ms - PT40S"}) {
    CHECK(parse_typed_distribution(text).value == Distribution::uniform(2s, 40s));
  }
  CHECK(parse_typed_distribution("1s-5min").value == Distribution::uniform(1s, 300s));
  for (const char* text : {"p50 5ms, p99.9 50ms", "P999=50 ms median: 5ms"}) {
    CHECK(parse_typed_distribution(text).value == Distribution::percentiles({{50, 5ms}, {99.9, 50ms}}));
  }
  for (const char* text : {"40-2s", "2-40", "p50 5ms", "p50 5ms p99 5ms", "p50 5ms max 5ms", "p50 0s p99 1s", "p50 p99",
                           "p50 1s median 2s"}) {
    CAPTURE(text);
    CHECK_FALSE(parse_typed_distribution(text).value);
  }
}

TEST_CASE("a maximum is reached, never exceeded, and kept in a scenario") {
  for (const char* text : {"p50 5ms, p99 50ms, max 9s", "p50 5ms, p51 9s, p100 9s", "median 5ms max 9s"}) {
    CAPTURE(text);
    const Distribution distribution = parse_typed_distribution(text).value.value();
    CHECK(distribution.quantile(0.5) == 5ms);
    CHECK(distribution.quantile(0.99995) == 9s);
    Duration sum{0};
    for (int i = 0; i < 100'000; ++i) sum += distribution.quantile((i + 0.5) / 100'000);
    CHECK(std::chrono::abs(distribution.expected() - sum / 100'000) < distribution.expected() / 25);

    const ReadResult read = read_scenario_text(
        R"({"algorithm": {"name": "set-token"}, "clients": {"a": {"does": [{"work": "1s"}], "starts": )" +
            compact_text(to_json(distribution)) + "}}}",
        "", "");
    REQUIRE(read.scenario);
    CHECK(read.scenario->clients.at(0).starts == distribution);
  }
}

}  // namespace lockstep::testing
