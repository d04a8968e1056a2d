// A master and its replicas: what is sent, what a replica shows, and what is lost.
#include "sim/services/redis/errors.hpp"
#include "sim/services/redis/facts.hpp"
#include "sim/services/redis/replication/replication.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>

#include "sim/services/redis/requests.hpp"
#include "tests/services/redis/group_builder.hpp"

namespace lockstep {
namespace {

redis::RespReply argv(Group& group, std::size_t node, redis::Connection& session, std::vector<std::string_view> words) {
  return group.nodes[node]->execute(session, words, group.server(node).wall_now());
}

std::size_t lost(Group& group, std::size_t node, const Writer& writer) {
  std::size_t count = 0;
  for (const Writer::Acknowledged& one : writer.acknowledged) count += group.record(node, one.key).present() ? 0 : 1;
  return count;
}

}  // namespace

TEST_CASE("a write is answered at once and reaches the replicas a link's delay later, with its absolute deadline",
          "[replication]") {
  Group group;
  ClientProcess& alice = group.world.client("alice");
  const Resource key = group.world.resource("key");
  group.run_until(10ms);
  REQUIRE(group.set(alice, 0, key, 5, 300ms).yes());
  CHECK(group.world.now() == TrueTime(12ms));
  const UnixMs deadline = group.record(0, key).deadline;
  group.run_until(13ms);
  for (std::size_t i = 1; i <= 2; ++i) {
    CHECK(group.record(i, key).number == 5);
    CHECK(group.record(i, key).deadline == deadline);
    CHECK(group.replication(i).offset() == group.replication(0).offset());
  }
}

TEST_CASE("what changes nothing is not sent", "[replication]") {
  Group group;
  ClientProcess& alice = group.world.client("alice");
  const Resource key = group.world.resource("key");
  REQUIRE(group.set(alice, 0, key, 5).yes());
  const std::int64_t offset = group.replication(0).offset();
  CHECK(group.set(alice, 0, key, 6).no());
  CHECK(group.ask(alice, 0, redis::compare_and_delete(key, OwnerToken(6))).no());
  CHECK(group.ask(alice, 0, redis::del(group.world.resource("other"))).no());
  CHECK(group.replication(0).offset() == offset);
  CHECK(group.ask(alice, 0, redis::compare_and_delete(key, OwnerToken(5))).yes());
  CHECK(group.replication(0).offset() > offset);
}

TEST_CASE("a replica refuses what writes and answers what reads", "[replication]") {
  Group group;
  ClientProcess& alice = group.world.client("alice");
  const Resource key = group.world.resource("key");
  group.set(alice, 0, key, 5);
  group.run_until(20ms);
  CHECK(group.get(alice, 1, key).token == 5);
  CHECK(group.set(alice, 1, key, 6).error == redis::err::readonly);
  CHECK(group.ask(alice, 1, redis::incr(key)).error == redis::err::readonly);
  const auto release = [&](std::uint64_t token) {
    return group.ask(alice, 1, redis::compare_and_delete(key, OwnerToken(token)));
  };
  CHECK(release(5).error == redis::err::readonly);  // the script comes to its DEL
  CHECK(release(6).error == ReplyError::none);      // and here it does not
  CHECK(release(6).no());
  CHECK(group.record(1, key).number == 5);
}

TEST_CASE("a replica hides what has run out and removes it when its master says so", "[replication][expiry]") {
  Group group;
  ClientProcess& alice = group.world.client("alice");
  const Resource key = group.world.resource("key");
  group.set(alice, 0, key, 5, 100ms);
  group.faults({group.on(0, FaultKind::stop, 50ms, 1s)});
  group.run_until(500ms);
  CHECK(group.get(alice, 1, key).no());
  CHECK(group.ask(alice, 1, redis::pttl(key)).value == -2);
  CHECK(group.record(1, key).present());  // DBSIZE would count it
  group.run_until(1048ms);
  CHECK(group.record(1, key).present());
  group.run_until(1160ms);  // the master's active cycle comes within a tenth of a second
  CHECK_FALSE(group.record(1, key).present());
  for (const Fact& fact : group.world.facts(FactKind::key_expired)) CHECK(fact.process == group.id(0));
}

TEST_CASE("a replica judges deadlines by its own wall clock, also when it is promoted", "[replication][clock]") {
  const Duration offset = GENERATE(60s, -60s);
  Group group({.clocks = {{}, {.wall_offset = offset}}});
  ClientProcess& alice = group.world.client("alice");
  ClientProcess& bob = group.world.client("bob");
  const Resource key = group.world.resource("key");
  group.run_until(100ms);
  group.set(alice, 0, key, 5, 10s);
  group.run_until(110ms);
  const bool ahead = offset > Duration(0);
  CHECK(group.get(bob, 1, key).no() == ahead);
  group.follow(1, 1);
  CHECK(group.set(bob, 1, key, 6, 10s).yes() == ahead);  // ten seconds early
  group.run_until(30s);
  CHECK(group.set(bob, 1, key, 7, 10s).yes() == ahead);  // or a minute late
  group.run_until(71s);
  CHECK(group.set(bob, 1, key, 8, 10s).yes());
}

TEST_CASE("everything that one command or script did is one piece of the stream", "[replication][argv]") {
  Group group;
  group.run_until(10ms);
  redis::Connection& session = group.nodes[0]->connect(ProcessId(9));
  argv(group, 0, session, {"EVAL", "redis.call('hset','h','f','1') redis.call('rpush','l','a','b') return 1", "0"});
  argv(group, 0, session, {"SADD", "s", "x"});
  argv(group, 0, session, {"ZADD", "z", "1.5", "m"});
  argv(group, 0, session, {"SET", "text", "hello", "PX", "5000"});
  argv(group, 0, session, {"EVAL", "return redis.call('get','text')", "0"});
  group.run_until(12ms);
  std::size_t pieces = 0;
  for (const Fact& fact : group.world.facts(FactKind::message_sent))
    pieces += fact.operation == redis::op::replicate && fact.peer == group.id(1) ? 1 : 0;
  CHECK(pieces == 4);
  redis::Connection& reader = group.nodes[1]->connect(ProcessId(9));
  CHECK(argv(group, 1, reader, {"HGET", "h", "f"}).text == "1");
  CHECK(argv(group, 1, reader, {"LRANGE", "l", "0", "-1"}).items.size() == 2);
  CHECK(argv(group, 1, reader, {"ZSCORE", "z", "m"}).text == "1.5");
  CHECK(argv(group, 1, reader, {"GET", "text"}).text == "hello");
  CHECK(argv(group, 1, reader, {"PTTL", "text"}).number == argv(group, 0, session, {"PTTL", "text"}).number);
}

// --- what is lost -----------------------------------------------------------------------------------------------

TEST_CASE("what a killed master had sent is not lost, what it had not sent is", "[replication][loss]") {
  // Observed: at most 2 of some ten thousand per failover on loopback; here the system of a killed process still
  // sends what it had accepted, and nothing is lost at all.
  Group group;
  Writer writer(group, group.world.client("alice"), 0, 1000);
  group.faults({group.on(0, FaultKind::crash, 500ms)});
  group.run_until(2s);
  REQUIRE(writer.acknowledged.size() > 240);
  group.follow(1, 1);
  CHECK(lost(group, 1, writer) == 0);
}

TEST_CASE("what waits to be sent again outlives a killed process, and not its machine", "[replication][loss]") {
  const auto kind = GENERATE(FaultKind::crash, FaultKind::power_loss);
  int survived = 0;
  for (Duration write = 500ms; write < 1500ms; write += 20ms) {
    Group group({.replicas = 1});
    group.faults({group.cut(0, 1, write - 1ms, 3ms), group.on(0, kind, write + 20ms)});
    ClientProcess& alice = group.world.client("alice");
    const Resource key = group.world.resource("key");
    group.run_until(write);
    CHECK(group.set(alice, 0, key, 5).yes());
    group.run_until(write + 500ms);
    survived += group.record(1, key).present() ? 1 : 0;
  }
  // Once a second the replica sends an ACK. In the 180 ms before the retransmission, that resets the closed socket.
  CHECK(survived == (kind == FaultKind::crash ? (1000 - 180) / 20 : 0));
}

TEST_CASE("a machine that loses power closes no connection", "[replication]") {
  Group group({.replicas = 1});
  const auto kind = GENERATE(FaultKind::crash, FaultKind::power_loss);
  group.faults({group.on(0, kind, 500ms)});
  group.run_until(10s);
  CHECK(group.world.facts(redis::fact::replica_link_lost).empty() == (kind == FaultKind::power_loss));
  group.run_until(70s);  // repl-timeout
  CHECK(group.world.facts(redis::fact::replica_link_lost).size() == 1);
}

TEST_CASE("exactly what is acknowledged while the replicas are cut off is lost with the master",
          "[replication][loss]") {
  Group group;
  Writer writer(group, group.world.client("alice"), 0, 1000);
  group.faults({group.cut(0, 1, 1s, 1h), group.cut(0, 2, 1s, 1h), group.on(0, FaultKind::crash, 1707ms)});
  group.run_until(3s);
  group.follow(1, 1);
  std::size_t while_cut = 0;
  for (const Writer::Acknowledged& one : writer.acknowledged) while_cut += one.at > TrueTime(1001ms) ? 1 : 0;
  CHECK(while_cut > 340);
  CHECK(lost(group, 1, writer) == while_cut);
}

TEST_CASE("the loss window is the age of the newest write that the promoted replica has received",
          "[replication][loss]") {
  // A replica that is promoted while the stream is still on its way: 20 ms of writes are missing.
  const Duration lag = GENERATE(20ms, 100ms);
  Group group;
  Writer writer(group, group.world.client("alice"), 0, 1000);
  group.faults({{.at = 1ms,
                 .kind = FaultKind::slow_link,
                 .links = {{group.id(0), group.id(1)}},
                 .factor = static_cast<double>(lag / 1ms)},
                group.on(0, FaultKind::crash, 1s)});
  group.run_until(1s);
  group.follow(1, 1);
  group.run_until(3s);
  const std::size_t missing = lost(group, 1, writer);
  CHECK(missing >= static_cast<std::size_t>(lag / 2ms) - 1);
  CHECK(missing <= static_cast<std::size_t>(lag / 2ms) + 1);
}

TEST_CASE("what waits in a frozen replica's socket is not lost, even when the master has died meanwhile",
          "[replication][loss]") {
  Group group;
  Writer writer(group, group.world.client("alice"), 0, 1000);
  group.faults({group.on(1, FaultKind::stop, 100ms, 2s), group.on(0, FaultKind::crash, 1s)});
  group.run_until(2s);
  CHECK(lost(group, 1, writer) > 400);
  group.run_until(3s);
  CHECK(lost(group, 1, writer) == 0);
}

TEST_CASE("a frozen master that is continued acknowledges on, until it is told; then all of that vanishes",
          "[replication][loss]") {
  Group group;
  ClientProcess& alice = group.world.client("alice");
  const Resource key = group.world.resource("key");
  REQUIRE(group.set(alice, 0, key, 5, 1h).yes());
  group.faults({group.on(0, FaultKind::stop, 1s, 2s)});
  group.run_until(2s);
  group.follow(1, 1);
  group.follow(2, 1);
  group.run_until(4s);
  Writer writer(group, group.world.client("bob"), 0, 10'000);
  group.run_until(13s);
  CHECK(writer.acknowledged.size() > 4'000);
  group.follow(0, 1);
  group.run_until(13005ms);
  CHECK(writer.closed);  // not an error reply: the connection
  CHECK(group.set(alice, 0, group.world.resource("other"), 6).error == redis::err::readonly);
  CHECK(lost(group, 0, writer) == 0);  // it still shows what it has
  group.run_until(20s);
  CHECK(lost(group, 0, writer) == writer.acknowledged.size());
  CHECK(group.record(0, key).number == 5);
  CHECK(group.world.facts(redis::fact::write_dropped).size() >= writer.acknowledged.size());
  const std::vector<Fact> synchronized = group.world.facts(redis::fact::replica_synchronized);
  REQUIRE(synchronized.size() == 2);
  CHECK(synchronized[0].process == group.id(2));  // it shared the old history
  CHECK(synchronized[0].outcome == Outcome::yes);
  CHECK(synchronized[1].process == group.id(0));
  CHECK(synchronized[1].outcome == Outcome::no);
}

TEST_CASE("an old master that has written nothing alone goes on where it was", "[replication]") {
  Group group;
  ClientProcess& alice = group.world.client("alice");
  group.set(alice, 0, group.world.resource("a"), 5);
  group.run_until(1s);
  group.follow(1, 1);
  const Resource later = group.world.resource("b");
  group.set(alice, 1, later, 6);
  group.follow(0, 1);
  group.run_until(2s);
  for (const Fact& fact : group.world.facts(redis::fact::replica_synchronized)) CHECK(fact.outcome == Outcome::yes);
  CHECK(group.record(0, later).number == 6);
  CHECK(group.replication(0).offset() == group.replication(1).offset());
}

TEST_CASE("a master that restarts empty empties its replicas", "[replication][loss]") {
  Group group;
  Writer writer(group, group.world.client("alice"), 0, 100);
  group.faults({group.on(0, FaultKind::crash, 1s, 300ms)});
  group.run_until(2s);
  REQUIRE(writer.acknowledged.size() == 100);
  CHECK(lost(group, 1, writer) == 0);
  group.run_until(10s);  // it reconnects within a second, and gets nothing five seconds later
  CHECK(lost(group, 1, writer) == 100);
  CHECK(lost(group, 2, writer) == 100);
  CHECK(group.replication(1).link_up());
}

TEST_CASE("a cut shorter than the timeout of the link costs a replica nothing but time", "[replication]") {
  Group group;
  Writer writer(group, group.world.client("alice"), 0, 2000);
  group.faults({group.cut(0, 1, 1s, 20s)});
  group.run_until(15s);
  CHECK(lost(group, 1, writer) > 1000);
  CHECK(group.replication(1).link_up());
  group.run_until(60s);  // TCP repeats what was lost at growing intervals
  CHECK(lost(group, 1, writer) == 0);
  CHECK(group.world.facts(redis::fact::replica_synchronized).empty());
}

TEST_CASE("after a longer cut a replica asks for what is missing, and gets it from the backlog", "[replication]") {
  Group group;
  Writer writer(group, group.world.client("alice"), 0, 2000);
  group.faults({group.cut(0, 1, 1s, 100s)});
  group.run_until(90s);
  CHECK_FALSE(group.replication(1).link_up());
  CHECK(group.replication(1).link_down_for() > 20s);
  group.run_until(110s);
  CHECK_FALSE(group.replication(1).link_up());  // its last SYN was at 96 s, and it tries anew after repl-timeout
  group.run_until(125s);
  CHECK(lost(group, 1, writer) == 0);
  CHECK(group.replication(1).link_up());
  REQUIRE(group.world.facts(redis::fact::replica_synchronized).size() == 1);
  CHECK(group.world.facts(redis::fact::replica_synchronized)[0].outcome == Outcome::yes);
}

}  // namespace lockstep
