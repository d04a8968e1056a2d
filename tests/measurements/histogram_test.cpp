#include <algorithm>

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

namespace {

const MeasurementOptions for_jobs{.wanted = Measured::job_durations}, for_pauses{.wanted = Measured::pauses};

/// In tenths of a percent, rounded.
std::size_t permille_above(const Measurements& read, Duration limit) {
  const Durations& values = *read.distribution.values();
  const auto above = static_cast<std::size_t>(values.end() - std::upper_bound(values.begin(), values.end(), limit));
  return (above * 1000 + values.size() / 2) / values.size();
}

const std::string with_tail = R"(task_seconds_bucket{le="1"} 700
task_seconds_bucket{le="10"} 950
task_seconds_bucket{le="+Inf"} 1000
)";
const std::string one_bucket = "job_seconds_bucket{le=\"60\"} 200\njob_seconds_bucket{le=\"+Inf\"} 200\n";
const std::string go_summary = R"(go_gc_duration_seconds{quantile="0"} 1e-05
go_gc_duration_seconds{quantile="0.5"} 0.0002
go_gc_duration_seconds{quantile="1"} 0.002
go_gc_duration_seconds_sum 0.3
go_gc_duration_seconds_count 1200
)";

}  // namespace

TEST_CASE("jobs beyond the last bucket last as long as the sum allows") {
  const std::string with_sum = with_tail + "task_seconds_sum 31500\n";
  const Measurements jobs = measured(with_sum, for_jobs);
  CHECK(permille_above(jobs, 30s) == 50);
  CHECK(permille_above(jobs, 3085s) == 10);
  CHECK(jobs.maximum == 30760s);  // all others at their lower bounds
  CHECK_THAT(jobs.warning, ContainsSubstring("5 % of jobs exceed") && ContainsSubstring("at least 566s"));
  CHECK(permille_above(measured(with_tail, for_jobs), 23h) == 50);
  CHECK_THAT(measured(with_sum).summary, ContainsSubstring("at least 566s"));
}

TEST_CASE("the sum bounds a wide bucket") {
  CHECK(permille_above(measured(one_bucket + "job_seconds_sum 400\n", for_jobs), 30s) == 67);
  CHECK(permille_above(measured(one_bucket + "job_seconds_sum 11000\n", for_jobs), 30s) == 1000);
  CHECK(permille_above(measured(one_bucket, for_jobs), 30s) == 1000);
  CHECK(permille_above(measured(one_bucket, for_jobs), 60s) == 0);
  CHECK_THAT(measured(one_bucket, for_jobs).warning, ContainsSubstring("between 0s and 60s"));
  CHECK_THAT(measured(one_bucket + "job_seconds_sum 400\n").summary, ContainsSubstring("but _sum gives 2s"));
  CHECK_THAT(measured(one_bucket + "job_seconds_sum 400000\n", for_jobs).warning, ContainsSubstring("contradicts"));
}

TEST_CASE("no sample is above the bound that its histogram gives") {
  for (const int longest : {7, 50, 400, 9000}) {
    std::vector<int> seconds;
    for (int k = 1; k <= 100; ++k) seconds.push_back(longest / (k * k) + k % 3);
    std::string text;
    for (const int bound : {2, 20, 100}) {
      const auto count = std::count_if(seconds.begin(), seconds.end(), [bound](int one) { return one <= bound; });
      text += "a_seconds_bucket{le=\"" + std::to_string(bound) + "\"} " + std::to_string(count) + "\n";
    }
    int sum = 0;
    for (const int one : seconds) sum += one;
    const Measurements bound = measured(text + "a_seconds_count 100\na_seconds_sum " + std::to_string(sum), for_jobs);
    for (const int ttl : {1, 5, 15, 30, 80, 300, 5000}) {
      CAPTURE(longest, ttl);
      const auto above = std::count_if(seconds.begin(), seconds.end(), [ttl](int one) { return one > ttl; });
      CHECK(permille_above(bound, ttl * 1s) + 1 >= 10 * static_cast<std::size_t>(above));
    }
  }
}

TEST_CASE("a metric is picked by what is wanted") {
  CHECK(measured(go_summary + one_bucket, for_pauses).maximum == 2ms);
  CHECK(measured(go_summary + one_bucket, for_jobs).maximum == 60s);
  CHECK(measured(go_summary + one_bucket).maximum == 60s);
  CHECK(measured(one_bucket, {.column = "job_seconds", .wanted = Measured::pauses}).maximum == 60s);
  CHECK_THAT(problems_in(go_summary, for_jobs), ContainsSubstring("all of them measure pauses"));
  CHECK_THAT(problems_in(with_tail + one_bucket, for_pauses), ContainsSubstring("no name says"));
  for (const std::string name : {"backup_seconds", "registry_gc_seconds", "go_gc_heap_allocs_by_size_bytes"}) {
    const std::string text = name + "_bucket{le=\"1\"} 5\n" + name + "_bucket{le=\"+Inf\"} 5\n";
    const MeasurementsResult result = read_measurements_text(text, "file", for_pauses);
    CHECK(result.is_unrelated);
    CHECK_FALSE(result.measurements);
  }
  CHECK(measured(go_summary + "process_uptime_seconds 6000\n", for_pauses).interval == 5s);
}

TEST_CASE("a summary keeps its quantiles, and says what it does not know") {
  const std::string quantiles = "job_seconds{quantile=\"0.5\"} 2\njob_seconds{quantile=\"0.99\"} 10\n";
  const Measurements jobs = measured(quantiles + "job_seconds_sum 2500\njob_seconds_count 1000\n", for_jobs);
  CHECK(permille_above(jobs, 2s) == 500);
  CHECK(permille_above(jobs, 10s) == 10);
  CHECK(permille_above(jobs, 60s) == 0);
  CHECK_THAT(jobs.warning, ContainsSubstring("ends at p99 = 10s"));
  CHECK(measured(quantiles + "job_seconds_max 95\n", for_jobs).maximum == 95s);
  const Measurements slow = measured(quantiles + "job_seconds_sum 30000\njob_seconds_count 1000\n", for_jobs);
  CHECK(permille_above(slow, 60s) == 10);
  CHECK_THAT(slow.warning, ContainsSubstring("_sum is more"));
  CHECK_THAT(problems_in("a_seconds{quantile=\"0.5\"} NaN\n"), ContainsSubstring("no recent observations"));
  CHECK_THAT(problems_in("a_seconds{quantile=\"0.5\"} 1\n"), ContainsSubstring("two quantiles"));
}

TEST_CASE("the series of a summary are weighted by their counts") {
  CHECK(permille_above(measured(R"(a_seconds{q="x",quantile="0.5"} 1
a_seconds{q="x",quantile="1"} 1
a_seconds_count{q="x"} 900
a_seconds{q="y",quantile="0.5"} 50
a_seconds{q="y",quantile="1"} 60
a_seconds_count{q="y"} 100
a_seconds{q="z",quantile="0.5"} NaN
)"),
                       10s) == 100);
}

TEST_CASE("quoted names and the JSON of a query give the same durations") {
  const Durations plain = values_in(one_bucket + "job_seconds_sum 400\n", for_jobs);
  const std::string quoted = R"({"job.seconds_bucket","a.b"="c",le="60"} 200
{"a.b"="c", "job.seconds_bucket", le="+Inf"} 200
{"job.seconds_sum","a.b"="c"} 400
)";
  CHECK(values_in(quoted, for_jobs) == plain);
  CHECK(values_in(quoted, {.column = R"({"job.seconds","a.b"="c"})", .wanted = Measured::job_durations}) == plain);
  CHECK(values_in(R"({"status": "success", "data": {"resultType": "vector", "result": [
      {"metric": {"__name__": "job_seconds_bucket", "le": "60"}, "value": [1700000000.1, "200"]},
      {"metric": {"__name__": "job_seconds_bucket", "le": "+Inf"}, "value": [1700000000.1, "200"]},
      {"metric": {"__name__": "job_seconds_sum"}, "value": [1700000000.1, "400"]}]}})",
                  for_jobs) == plain);
  const std::string rates = R"({"status":"success","data":{"resultType":"matrix","result":[
      {"metric":{"le":"60"},"values":[[1,"0"],[2,"0.25"]]}, {"metric":{"le":"+Inf"},"values":[[1,"0"],[2,"0.25"]]}]}})";
  CHECK(measured(rates, {.unit = 1s}).median == 30s);
  CHECK_THAT(problems_in(rates), ContainsSubstring("expected a unit"));
  CHECK_THAT(problems_in(rates.substr(0, 90)), ContainsSubstring("truncated"));
  CHECK_THAT(problems_in(R"({"status":"error","errorType":"bad_data","error":"parse error"})"),
             ContainsSubstring("parse error"));
  CHECK_THAT(problems_in(R"({"data":{"resultType":"vector","result":[{"metric":{},"histogram":[1,{}]}]}})"),
             ContainsSubstring("native histogram"));
  CHECK_THAT(problems_in(R"({"data":{"resultType":"scalar","result":[1,"2"]}})"),
             ContainsSubstring("series in the result"));
}

}  // namespace lockstep::testing
