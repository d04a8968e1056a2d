#include <numeric>

#include "tests/measurements/support.hpp"

namespace lockstep::testing {

// OpenJDK 8, 17 and 21 wrote gc-logs/; the ZGC and Shenandoah logs are filtered to the lines about pauses and marking.
// The expected figures are those that the same process reported through GarbageCollectorMXBean, which truncates to
// milliseconds for each collector and counts the two pauses of a CMS cycle as one collection.
TEST_CASE("the pauses of a GC log are those that its JVM counted") {
  struct Log {
    std::string name;
    std::uint64_t pauses;
    Duration total;
  };
  for (const Log& log : std::vector<Log>{{"jdk8-g1", 6, 97ms},
                                         {"jdk8-parallel", 9, 101ms},
                                         {"jdk8-cms", 11, 88ms},
                                         {"jdk17-g1", 6, 71ms},
                                         {"jdk17-parallel", 9, 84ms},
                                         {"jdk17-zgc", 26, 0ms},
                                         {"jdk17-shenandoah", 40, 2ms},
                                         {"jdk21-zgc", 84, 0ms}}) {
    CAPTURE(log.name);
    const auto read =
        read_measurements_file(LOCKSTEP_SOURCE_DIR "/tests/measurements/gc-logs/" + log.name + ".log").measurements;
    REQUIRE(read);
    CHECK(read->count == log.pauses);
    const Durations& values = *read->distribution.values();
    CHECK(std::chrono::abs(std::accumulate(values.begin(), values.end(), 0ns) - log.total) < 2ms);
    CHECK(read->interval);
  }
}

TEST_CASE("safepoint times replace the GC pauses that they contain") {
  for (const std::string name : {"jdk8-g1-stopped.log", "jdk17-g1-safepoints.log"}) {
    CHECK_THAT(
        read_measurements_file(LOCKSTEP_SOURCE_DIR "/tests/measurements/gc-logs/" + name).measurements.value().summary,
        ContainsSubstring(", 6 safepoint pauses"));
  }
}

TEST_CASE("the pause rate counts only the time that the log covers") {
  const std::string pause = " GC(1) Pause Full 6M->2M(32M) 4,5ms\n";
  CHECK(measured("[1000,0s]" + pause + "[1030,0s]" + pause + "[1s] Using G1\n[31s]" + pause).interval == 20s);
  CHECK(measured("[2024-03-31T01:59:50.000+0100]" + pause + "[2024-03-31T03:00:10.000+0200]" + pause).interval == 10s);
  CHECK_FALSE(measured(pause + pause).interval);
  CHECK(values_in(pause) == Durations{4500us});
}

TEST_CASE("a collection inside a pause is not a second pause") {
  CHECK(values_in(
            "1.0: [GC (CMS Final Remark) [YG occupancy: 1 K (2 K)]1.0: [GC (CMS Final Remark) 2K->1K(3K), 0.1 secs]\n"
            " eden space 8K [0x00f0, 0x00f8)\n"
            "1.1: [Rescan (parallel) , 0.2 secs] 1K(3K), 0.4 secs]\n2.0: [GC concurrent-mark-end, 9.0 secs]\n") ==
        Durations{400ms});
  CHECK(values_in("[1s] GC(1) Pause Young\n[1s] GC(2) Pause Full\n[2s] GC(2) Pause Full 2M->1M(3M) 900ms\n"
                  "[2s] GC(1) Pause Young 2M->1M(3M) 950ms\n") == Durations{950ms});
}

TEST_CASE("a GC log says what it lacks") {
  CHECK_THAT(measured("1.0: [GC 2K->1K(3K), 0.1 secs]\n2.0: [Full GC 2K").summary,
             ContainsSubstring("1 incomplete record (line 2)"));
  CHECK_THAT(problems_in("[0.3s][info][gc] GC(0) Garbage Collection (Warmup) 4M(12%)->8M(25%)\n"),
             ContainsSubstring("-Xlog:gc*"));
}

}  // namespace lockstep::testing
