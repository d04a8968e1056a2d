#include "tests/measurements/support.hpp"

namespace lockstep::testing {

constexpr std::string_view scrape = R"(# TYPE job_seconds histogram
job_seconds_bucket{queue="mail",le="10"} 80
job_seconds_bucket{queue="mail",le="2.0"} 40 1700000000000
job_seconds_bucket{queue="mail",le="30"} 1e2
job_seconds_bucket{queue="mail",le="60"} 100
job_seconds_bucket{queue="mail",le="+Inf"} 100
job_seconds_count{queue="mail"} 100
job_seconds_bucket{le="2",queue="a \"b\", }",} 0
job_seconds_bucket{le="10",queue="a \"b\", }",} 20
job_seconds_bucket{le="30",queue="a \"b\", }",} 20
job_seconds_bucket{le="60",queue="a \"b\", }",} 90
job_seconds_bucket{le="+Inf",queue="a \"b\", }",} 100
)";

TEST_CASE("a histogram is interpolated linearly within its buckets") {
  const Measurements mail = measured(scrape, {.column = R"(job_seconds{queue="mail"})"});
  CHECK(mail.count == 100);
  CHECK(mail.median == 4s);
  CHECK(mail.p99 == 29s);
  CHECK(mail.maximum == 30s);
}

TEST_CASE("series are added, and observations beyond the last bound are reported") {
  CHECK(measured(scrape).median == 10s);
  CHECK_THAT(measured(scrape).summary,
             ContainsSubstring("sum of 2 series, 200 observations") &&
                 ContainsSubstring("10 of them (5 %) exceed the last bound and count as 60s"));
}

TEST_CASE("a histogram that cannot be used names the cause") {
  CHECK_THAT(problems_in(std::string(scrape) + "other_bucket{le=\"1\"} 1\n"),
             ContainsSubstring("(job_seconds, other)"));
  CHECK_THAT(problems_in(std::string(scrape).append(scrape)), ContainsSubstring("keep one scrape"));
  CHECK_THAT(problems_in(scrape, {.column = R"({queue="x"})"}), ContainsSubstring("labels that a series"));
  CHECK_THAT(problems_in("a_ms_bucket{le=\"1\"} 5\na_ms_bucket{le=\"2\"} 3\n"),
             ContainsSubstring("cumulative") && ContainsSubstring("+Inf"));
  CHECK_THAT(problems_in("a_ms_bucket{le=\"1\"} 1\na_ms_bucket{le=\"+Inf\"} 3\n"),
             ContainsSubstring("above the last bound"));
  CHECK_THAT(problems_in("a_bucket{le=\"1\"} 1\n"), ContainsSubstring("expected a unit"));
}

}  // namespace lockstep::testing
