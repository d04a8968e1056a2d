#include <numeric>

#include "tests/measurements/support.hpp"

namespace lockstep::testing {

// OpenJDK 8, 17 and 21 wrote gc-logs/; the ZGC and Shenandoah logs are filtered to the lines about pauses and marking.
// The expected figures are those that the same process reported through GarbageCollectorMXBean, which truncates to
// milliseconds for each collector and counts the two pauses of a CMS cycle as one collection. Parallel's System.gc()
// is a young and a full collection in one pause, so its nine collections are eight pauses.
TEST_CASE("the pauses of a GC log are those that its JVM counted") {
  struct Log {
    std::string name;
    std::uint64_t pauses;
    Duration total;
  };
  for (const Log& log : std::vector<Log>{{"jdk8-g1", 6, 97ms},
                                         {"jdk8-parallel", 8, 101ms},
                                         {"jdk8-cms", 11, 88ms},
                                         {"jdk17-g1", 6, 71ms},
                                         {"jdk17-parallel", 8, 84ms},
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

TEST_CASE("a stop is the whole safepoint, however many collections it holds") {
  const std::string young = "[3575.000s] GC(1) Pause Young (Allocation Failure) 9M->9M(12M) 9000.000ms\n";
  const std::string full = "[3600.000s] GC(2) Pause Full (Ergonomics) 9M->6M(12M) 25000.000ms\n";
  const auto safepoint = [](const std::string& time, const std::string& nanoseconds) {
    return "[" + time + "] Safepoint \"Collect\", At safepoint: 1 ns, Total: " + nanoseconds + " ns\n";
  };
  CHECK(values_in(young + full + safepoint("3600.000s", "34200000000")) == Durations{34200ms});
  CHECK(values_in(young + full) == Durations{34s});
  CHECK(values_in(young + "[3600.050s] GC(2) Pause Full 9M->6M(12M) 25000.000ms\n") == Durations{9s, 25s});
  CHECK(values_in("1.000: [GC 2K->1K(3K), 9.0 secs]\n10.001: [Full GC 2K->1K(3K), 25.0 secs]\n") == Durations{34s});

  SECTION("a collection whose safepoint is not logged still counts") {
    CHECK(values_in(young + safepoint("3575.000s", "9100000000") + full) == Durations{9100ms, 25s});
    CHECK(values_in(full + safepoint("3700.000s", "1000000")) == Durations{1ms, 25s});
  }
  SECTION("safepoints from a file of their own are not counted twice") {
    const Measurements both = measured("[100.000s] GC(0) Pause Young 2M->1M(3M) 2000.000ms\n" + young + full +
                                       safepoint("100.000s", "2100000000") + safepoint("3600.000s", "34200000000"));
    CHECK(*both.distribution.values() == Durations{2100ms, 34200ms});
    CHECK(both.interval == 1750s);
  }
}

// The JVM's figures are the sums of the logs' "Total:" fields. Go's total is runtime.MemStats.PauseTotalNs, which its
// trace truncates to two digits. That of Node.js is from a PerformanceObserver, and a marking step of 13.6 ms.
TEST_CASE("the stops in real logs are those that were measured separately") {
  struct Log {
    std::string name;
    std::uint64_t stops;
    Duration total, tolerance;
  };
  for (const Log& log : std::vector<Log>{{"jdk17-parallel-safepoints", 16, 327'905us, 1us},
                                         {"jdk25-serial-safepoints", 11, 444'292us, 1us},
                                         {"go1.26", 26, 8823us, 300us},
                                         {"node20", 12, 215'979us + 13'600us, 1ms}}) {
    CAPTURE(log.name);
    const auto read =
        read_measurements_file(LOCKSTEP_SOURCE_DIR "/tests/measurements/gc-logs/" + log.name + ".log").measurements;
    REQUIRE(read);
    CHECK(read->count == log.stops);
    const Durations& values = *read->distribution.values();
    CHECK(std::chrono::abs(std::accumulate(values.begin(), values.end(), 0ns) - log.total) < log.tolerance);
    CHECK(read->interval);
  }
}

TEST_CASE("a Go cycle has two pauses, and its concurrent marking is none") {
  const Measurements go = measured(
      "starting, gc enabled\n"
      "gc 1 @1.000s 1%: 0.020+900+0.030 ms clock, 0.08+0.5/1.5/2.0+0.12 ms cpu, 4->4->2 MB, 5 MB goal, 4 P\n"
      "May 01 10:00:00 host app[7]: gc 2 @9.000s 1%: 12+3.0+0.050 ms clock, 0.16+0.6/2.5/3.0+0.20 ms cpu (forced)\n"
      "gc 3 @9.000s 1%: 0.04+3.0+0.");
  CHECK(*go.distribution.values() == Durations{20us, 30us, 50us, 12ms});
  CHECK(go.interval == 2s);
  CHECK_THAT(go.summary, ContainsSubstring("Go GC trace, 4 pauses") && ContainsSubstring("record (line 4)"));
}

TEST_CASE("a Node.js trace is read in the forms of several versions") {
  const std::string last =
      "[1:0x5f0]  9000 ms: Mark-sweep 9.0 (9.1) -> 4.9 (6.1) MB, 700.5 / 0.0 ms  (+ 90.2 ms in 37 "
      "steps since start of marking, biggest step 13.6 ms, walltime since start of marking 89 ms)\n";
  const Measurements node = measured(
      "[1:0x5f0]  1000 ms: Scavenge (interleaved) 5.0 (5.1) -> 4.9 (6.1) MB, pooled: 0 MB, 8.12 / 0.00 ms\n"
      "app-1  | [2:000001F0A2B3]  5000 ms: pause=7.1 mutator=67.3 gc=s\n" +
      last + "<--- Last few GCs --->\n" + last);
  CHECK(*node.distribution.values() == Durations{7100us, 8120us, 13600us, 700500us});
  CHECK(node.interval == 2s);
}

TEST_CASE("a GC log that is given for job durations is a warning") {
  const std::string log = "[1s] GC(1) Pause Full 6M->2M(32M) 4.5ms\n";
  CHECK_THAT(measured(log, {.wanted = Measured::job_durations}).warning, ContainsSubstring("is a GC log"));
  CHECK(measured(log, {.wanted = Measured::pauses}).warning.empty());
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
  CHECK(values_in("[2s] GC(2) Pause Full 2M->1M(3M) 900ms\n[2s] GC(1) Pause Young 2M->1M(3M) 950ms\n") ==
        Durations{950ms});
}

TEST_CASE("a GC log says what it lacks") {
  CHECK_THAT(measured("1.0: [GC 2K->1K(3K), 0.1 secs]\n2.0: [Full GC 2K").summary,
             ContainsSubstring("1 incomplete record (line 2)"));
  CHECK_THAT(problems_in("[0.3s][info][gc] GC(0) Garbage Collection (Warmup) 4M(12%)->8M(25%)\n"),
             ContainsSubstring("-Xlog:gc*"));
}

}  // namespace lockstep::testing
