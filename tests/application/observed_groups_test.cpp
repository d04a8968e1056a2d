// What the search for races learns of consumer groups.
#include <catch2/catch_test_macros.hpp>
#include <iterator>
#include <sstream>

#include "extras/application/observed_redis.hpp"
#include "sim/kernel/simulator.hpp"

namespace lockstep::application {
namespace {

struct ObservedGroup {
  ObservedGroup() { access_of("XGROUP CREATE s g 0 MKSTREAM"); }

  Access access_of(const std::string& line) {
    std::istringstream words(line);
    const Command command(std::istream_iterator<std::string>{words}, std::istream_iterator<std::string>{});
    const std::vector<Access> accesses = server.execute(server.open(), {command});
    REQUIRE(accesses.size() == 1);
    return accesses[0];
  }

  Simulator simulator;
  InitialData initial;
  ObservedRedis server{simulator, initial, nullptr};
};

}  // namespace

TEST_CASE_METHOD(ObservedGroup, "what is not modelled refuses a run, and a script's own error does not") {
  CHECK_THROWS(server.execute(server.open(), {{"HEXPIRE", "k", "1"}}));
  CHECK_THROWS(server.execute(server.open(), {{"PFADD", "k", "v"}}));
  CHECK_NOTHROW(
      server.execute(server.open(), {{"EVAL", "return redis.error_reply('this order is not modelled')", "0"}}));
}

TEST_CASE_METHOD(ObservedGroup, "each change of a consumer group changes its key's value") {
  for (const char* line : {"XGROUP CREATECONSUMER s g c", "XADD s 1 f v", "XREADGROUP GROUP g c STREAMS s >",
                           "XREADGROUP GROUP g c STREAMS s 0", "XCLAIM s g d 0 1", "XAUTOCLAIM s g c 0 0", "XACK s g 1",
                           "XGROUP SETID s g 0", "XREADGROUP GROUP g c NOACK STREAMS s >", "XCLAIM s g c 0 1 FORCE",
                           "XDEL s 1", "XAUTOCLAIM s g c 0 0", "XCLAIM s g c 0 LASTID 9", "XGROUP DELCONSUMER s g c",
                           "XGROUP DESTROY s g", "XGROUP CREATE s g 0"}) {
    INFO(line);
    const Access access = access_of(line);
    CHECK(access.writes);
    CHECK(access.changes_value);
  }
}

TEST_CASE_METHOD(ObservedGroup, "an empty poll of a consumer group only reads") {
  access_of("XADD s 1 f v");
  access_of("XREADGROUP GROUP g c STREAMS s >");
  server.advance(10ms);
  for (const char* line :
       {"XREADGROUP GROUP g c STREAMS s >", "XREADGROUP GROUP g c STREAMS s 1", "XCLAIM s g c 99 1",
        "XAUTOCLAIM s g c 99 0", "XACK s g 2", "XPENDING s g", "XINFO GROUPS s", "XGROUP CREATE s g 0"}) {
    INFO(line);
    CHECK_FALSE(access_of(line).writes);
  }
}

TEST_CASE_METHOD(ObservedGroup, "a blocked consumer takes a place in line, until its stream expires") {
  access_of("PEXPIRE s 5");
  const Access access = access_of("XREADGROUP GROUP g c BLOCK 0 STREAMS s >");
  CHECK(access.writes);
  CHECK_FALSE(access.changes_value);
  server.take_output();
  server.advance(server.next_due());
  CHECK(server.take_output().at(0).bytes.starts_with("-UNBLOCKED"));
}

}  // namespace lockstep::application
