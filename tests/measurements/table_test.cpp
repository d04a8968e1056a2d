#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/warnings.hpp"
#include "sim/kernel/random.hpp"
#include "tests/measurements/support.hpp"

namespace lockstep::testing {

TEST_CASE("a table gives the same values however it was saved") {
  const Durations clean = {1'500'500us, 42'000'250us};
  for (const char* text : {
           "job,duration\na,1500.5\nb,42000.25\n",
           "job,duration\ra,1500.5\rb,42000.25",
           "\xEF\xBB\xBFsep=;\r\njob;duration\r\na;1500,5\r\nb;42.000,25\r\n",
           "duration\n1500,5\n42000,25\n",
           "Report, March\nduration\n1,500.5\n42,000.25\n",
           "job;duration\ncaf\xE9;1 500,5\nb;42'000,25\n",
           "job,duration\na,\"1,500.5\"\nb,\"42,000.25\"\n",
           "job,tries,duration\n\"mail, daily\",1,1500.5\n\"two\n# \"\"lines\"\"\",2,42000.25\n",
           "job,duration\n\"stray,1500.5\n5\" disk,42000.25\n",
           "Job report,\n,\nJOB,DURATION\na,1500.5\n,\nb,42000.25\n",
           "Year,2024\nid,job,Duration (ms)\n1,a,1500.5\n2,b,42000.25\n",
           "job,duration\na,1500.5\nb,42000.25\nTotal,43500.75\nAverage,21750\n",
           "job,duration\na,1500.5\nSubtotal,1500.5\nb,42000.25\nSubtotal,42000.25\nGrand total,43500.75\n",
           "job,duration\nTotal,43500.75\na,1500.5\nb,42000.25\n",
           "job,duration\na,1500.5\nb,42000.25\n,43500.75\n",
           "job,duration\nx,n/a\na,1500.5\njob,duration\ny,\nb,42000.25\n",
           "job\tnote\tduration\na\t\t1.5005s\nb\tx, y\t0:00:42.00025\n",
           " job | duration\n-----+------\n a | .15005e4\n b | 42000.25\n(2 rows)\n",
       }) {
    CAPTURE(text);
    CHECK(values_in(text, {.column = "duration", .unit = 1ms}) == clean);
    CHECK(values_in(text, {.unit = 1ms}) == clean);
  }
  std::string utf16 = "\xFF\xFE";
  for (const char c : std::string_view("ms\r\n1500.5\r\n42000.25\r\n")) utf16 += {c, '\0'};
  CHECK(values_in(utf16) == clean);
}

TEST_CASE("the column and unit of a table are found in its header or cells") {
  CHECK(values_in("start_ms,bytes,elapsedSeconds\n1700000000000,12,.27\n") == Durations{270ms});
  CHECK(values_in("pid,start,end,duration\n7,11:35:23,11:50:09,0:14:46\n") == Durations{886s});
  CHECK(values_in("40s\n1m30s\n") == Durations{40s, 90s});
  CHECK(measured("job,ms\na,10\nb,\nc,30\nTotal,40\n").summary ==
        "\"file\": CSV, column \"ms\" in ms, 2 values; median 20ms, p99 29.8ms, maximum 30ms. Skipped 1 missing value "
        "(line 3), 1 summary row (line 5). A sample says nothing beyond its longest value, and nothing longer is "
        "simulated.");
}

TEST_CASE("a header may end in any unit") {
  for (const char* header : {"duration_min", "durationMin", "Time min", "elapsed_m", "runtime in minutes", "job_mins"})
    CHECK(values_in(std::string(header) + "\n2\n") == Durations{120s});
  CHECK(values_in("duration_hour\n2\n") == Durations{7200s});
  CHECK_THAT(problems_in("latency_min\n2\n"), ContainsSubstring("expected a unit"));
  CHECK_THAT(problems_in("duration_min,duration_max\n2,3\n", {.column = "duration_min"}),
             ContainsSubstring("expected a unit"));
}

TEST_CASE("a table of values and counts repeats each value") {
  for (const char* text :
       {"value,count\n1,3\n5,0\n9,1\n", "Number of jobs;s\n3;1\n1;9\n", "s,freq\n1,3.0\n9,1\nTotal,4\n"})
    CHECK(values_in(text, {.unit = 1s}) == Durations{1s, 1s, 1s, 9s});
  CHECK(measured("s;count\n1;1.000\n9;1\n").count == 1001);
  const Measurements many = measured("s,count\n1,5000000000\n9,1\n");
  CHECK(many.count == 5'000'000'001);
  CHECK(many.maximum == 9s);
  CHECK(values_in("s,retry_count\n1,3\n9,1\n") == Durations{1s, 9s});
  for (const char* text : {"job,s,count\na,1,3\nb,2,1\nc,9,7\n", "count,s\n1,1\n2,2\n3,9\n"}) {
    CHECK(values_in(text) == Durations{1s, 2s, 9s});
    CHECK_THAT(measured(text).warning, ContainsSubstring("counted once"));
  }
  CHECK_THAT(problems_in("s,count\n1,0.5\n"), ContainsSubstring("a whole number as the count in line 2"));
  CHECK_THAT(problems_in("s,count\n1,0\n"), ContainsSubstring("a count above zero"));
}

TEST_CASE("tables that the releases read correctly keep their values") {
  for (const char* text : {
           "1\n2\n3\n",
           "1,7\n2,8\n3,9\n",
           "# comment\na,duration\n1,7\n2,8\n3,9\n",
           "a,2024\n1,7\n2,8\n3,9\n",
           "5m\n1\n2\n3\n",
           "Delays\n1.0,7\n2.0,8\n3.0,9\n",
           "seconds;b\n1.0;x\n2.000;y\n3.000;z\n",
           "a,comment\n1,slow, very\n2\n3,\n",
           "a,phase\n1,total\n2,total\n3,total\n",
           "a,quantile\n1,min\n2,p50\n3,max\n",
           "a,event\n1,[GC pause 0.001 secs]\n2,GC(1) Pause Young 2ms\n3,x\n",
           "1\r,7\r\n2\r,8\r\n3\r,9\r\n",
       }) {
    CAPTURE(text);
    CHECK(values_in(text, {.unit = 1ms, .prefers_first_column = true}) == Durations{1ms, 2ms, 3ms});
  }
}

TEST_CASE("an ambiguous table names the cause") {
  CHECK_THAT(problems_in("1,5\n2,5\n", {.unit = 1s}),
             ContainsSubstring("two columns or a number with a decimal comma"));
  CHECK_THAT(measured("1,5\n2,5\n", {.unit = 1s, .prefers_first_column = true}).summary,
             ContainsSubstring("ambiguous"));
  CHECK(values_in("1,5\n2,5\n", {.unit = 1s, .decimal_mark = ','}) == Durations{1500ms, 2500ms});
  CHECK(values_in("1,5\n2\n", {.unit = 1s}) == Durations{1500ms, 2s});
  CHECK_THAT(problems_in("ms\n\"1,234\"\n"), ContainsSubstring("decimal mark or a thousands separator"));
  CHECK_THAT(problems_in("job;ms\na;3.887\n"),
             ContainsSubstring("point may be a decimal mark or a thousands separator"));
  CHECK(values_in("job;ms\na;3.887\n", {.decimal_mark = ','}) == Durations{3887ms});
  CHECK(values_in("job;ms\na;3.887\n", {.decimal_mark = '.'}) == Durations{3887us});
  CHECK_THAT(problems_in("job,ms\na,1,5\n"), ContainsSubstring("the header's 2 cells in line 2"));
  CHECK_THAT(problems_in("job,n,ms\nmail, daily,1,40.5\n"), ContainsSubstring("the header's 3 cells in line 2"));
  CHECK_THAT(problems_in("job,duration\na,14:46\n"), ContainsSubstring("h:mm or mm:ss"));
  CHECK_THAT(problems_in("duration\n12\n"), ContainsSubstring("expected a unit"));
  CHECK_THAT(problems_in("read_ms,write_ms\n1,2\n"), ContainsSubstring("several candidates"));
  CHECK_THAT(problems_in("\x1F\x8B"), ContainsSubstring("gzip"));
}

TEST_CASE("all problems of a table are reported with their lines") {
  CHECK(problems_in("job;ms\n\"a\nb\";1.5\nc;slow\n\nd;-2\ne;2,5\n") ==
        "expected a number in line 4 of the file, found \"slow\"\n"
        "expected a number that is not negative in line 6 of the file, found \"-2\"\n"
        "expected a number with a decimal point in line 7 of the file, found \"2,5\"\n");
}

TEST_CASE("any text gives either measurements or problems") {
  const std::vector<std::string> pieces = {"\n",
                                           "\n",
                                           "\n",
                                           ",",
                                           ";",
                                           "\t",
                                           "\"",
                                           "\r",
                                           " ",
                                           "1",
                                           "234",
                                           ".",
                                           ":",
                                           "-",
                                           "ms",
                                           "Total",
                                           "sep=",
                                           "#",
                                           "\xFF",
                                           "[",
                                           "]",
                                           "[GC ",
                                           "0.1 secs]",
                                           "GC(1) Pause Young ",
                                           "[1s]",
                                           "gc 1 @1s 1%: 1+2+3 ms clock",
                                           "[1:0x1] 5 ms: Scavenge 1 MB, ",
                                           "s{quantile=\"0.5\"} ",
                                           "s{quantile=\"1\"} 7\n",
                                           "s_sum ",
                                           "{\"resultType\":",
                                           "s_bucket{le=\"1\"} ",
                                           "s_bucket{le=\"+Inf\"} 5"};
  std::uint64_t draws = 0;
  for (std::size_t round = 0; round < 20'000; ++round) {
    std::string text;
    for (std::size_t i = 0; i < round % 23; ++i) text += pieces[random::mix(++draws) % pieces.size()];
    const MeasurementsResult result = read_measurements_text(text, "file", {.column_number = round % 3, .unit = 1ms});
    REQUIRE(result.measurements.has_value() == result.problems.empty());
  }
}

TEST_CASE("a scenario reports what it understood of a file") {
  const ReadResult read = read_scenario_text(
      R"({"algorithm": {"name": "set-token"},
          "clients": {"a": {"does": [{"work": {"empirical": {"file": "jdk17-g1.log"}}}]}}})",
      "scenario.json", LOCKSTEP_SOURCE_DIR "/tests/measurements/gc-logs");
  INFO(format_problems("scenario.json", read.problems));
  REQUIRE(read.scenario);
  CHECK_THAT(warnings_of(*read.scenario).at(0), ContainsSubstring("JVM GC log (unified), 6 pauses"));
}

}  // namespace lockstep::testing
