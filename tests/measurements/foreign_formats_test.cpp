#include "tests/measurements/support.hpp"

namespace lockstep::testing {

TEST_CASE("a file in another format is refused once, with what it seems to be") {
  const std::vector<std::pair<std::string, std::string>> files = {
      {"<?xml version=\"1.0\" ?>\n<verbosegc version=\"1\">\n<exclusive-end id=\"9\" durationms=\"3.2\" />\n",
       "OpenJ9"},
      {"<!DOCTYPE html>\n<html><body>Sign in</body></html>\n", "XML or HTML"},
      {"[\n  {\n    \"job\": \"a\",\n    \"duration\": 5\n  }\n]\n", "JSON"},
      {"{\"log\":\"[1s][info][gc] Using G1\",\"stream\":\"stdout\"}\n{\"log\":\"x\",\"stream\":\"stdout\"}\n", "JSON"},
      {" S0C    S1C    YGC     YGCT    FGC\n 0.0   1024.0   7     0.051     0\n", "jstat"},
      {"2024-05-01 10:00:00,123 INFO job 1 took 5s\n2024-05-01 10:00:09,456 INFO job 2 took 7s\n", "free text"},
      {"NAME     COMPLETIONS   DURATION   AGE\nbackup   1/1           45s        2d\n", "aligned with spaces"},
      {"PAR1\x15\x04\x15", "Parquet"},
      {"\x7F\x45LF\x02\x01\x01\x03\n\x04\x05", "binary"}};
  for (const auto& [text, format] : files) {
    CAPTURE(text);
    for (const MeasurementOptions& options : {MeasurementOptions{}, MeasurementOptions{.unit = 1ms}}) {
      CHECK(read_measurements_text(text, "file", options).problems.size() == 1);
      CHECK_THAT(problems_in(text, options),
                 ContainsSubstring(format) && ContainsSubstring("CSV or TSV table, a GC log"));
    }
  }
}

TEST_CASE("a table with mistakes is not taken for another format") {
  for (const char* text : {"job,duration\nnightly backup of the database,14:46\n", "1s\nabout two seconds\n3s\n"}) {
    CHECK_THAT(problems_in(text), ContainsSubstring("in line 2"));
  }
}

}  // namespace lockstep::testing
