// Nothing is allocated once a world is warm: counted at the global operator new.
//
// Crowds of clients want one lock, over and over, with the trace off. The first seconds fill the slabs and
// pools; the next two hundred thousand events may not ask the system for memory once.
#include <catch2/catch_test_macros.hpp>
#include <cstdlib>
#include <new>

#include "algorithms/registry.hpp"
#include "sim/lock/retry.hpp"
#include "lab/scenario/build.hpp"
#include "lab/scenario/format/reader.hpp"
#include "tests/support/world_builder.hpp"

namespace {
std::uint64_t allocations = 0;
void* counted(std::size_t size) {
  ++allocations;
  if (void* memory = std::malloc(size == 0 ? 1 : size)) return memory;
  std::abort();
}
}  // namespace

void* operator new(std::size_t size) { return counted(size); }
void* operator new[](std::size_t size) { return counted(size); }
void operator delete(void* memory) noexcept { std::free(memory); }
void operator delete[](void* memory) noexcept { std::free(memory); }
void operator delete(void* memory, std::size_t) noexcept { std::free(memory); }
void operator delete[](void* memory, std::size_t) noexcept { std::free(memory); }

namespace lockstep {
namespace {

/// Acquires, works and releases for ever.
Task<void> use_lock(Client& client, Lock& lock, Resource resource, const LockOptions& options, Distribution hold,
                    Distribution think) {
  for (;;) {
    const AcquireResult result = co_await acquire_with_retries(client, lock, resource, options, std::nullopt);
    const Duration held = client.random_delay(hold);
    co_await client.work_for(held);
    co_await lock.release(client, result.lease);
    const Duration thought = client.random_delay(think);
    co_await client.sleep_for(thought);
  }
}

/// Allocations in 200 000 events after a warm-up, and how many commands the nodes executed in them.
struct Steady {
  std::uint64_t allocations = 0, commands = 0;
};

Steady steady(const std::string& algorithm, std::size_t nodes, int clients, bool fencing) {
  SmallWorld world(nodes, {.one_way_delay = Distribution::exponential(500us, 100us),
                           .service = {Distribution::constant(5us), Distribution::constant(5us)},
                           .traced = false});
  LockOptions options = find_algorithm(algorithm)->defaults;
  options.retry_delay = Distribution::uniform(1ms, 20ms);
  options.fencing = fencing;
  const Resource file = world.resource("file"), counter = world.resource("file:token");
  const LockPlace place{.nodes = world.nodes(), .counters = {Resource(), counter}};
  const std::unique_ptr<Lock> lock = find_algorithm(algorithm)->make(options, place);
  for (int i = 0; i < clients; ++i) {
    ClientProcess& client = world.client("c" + std::to_string(i));
    client.set_program([&](Client& view) {
      return use_lock(view, *lock, file, options, Distribution::exponential(2ms), Distribution::exponential(5ms));
    });
  }
  const auto commands = [&] {
    std::uint64_t sum = 0;
    for (std::size_t i = 0; i < nodes; ++i) sum += world.server(i).commands();
    return sum;
  };
  world.run_until(20s);
  const std::uint64_t before = allocations, commands_before = commands(), events_before = world.simulator().executed();
  while (world.simulator().executed() < events_before + 200'000 && world.simulator().step()) {
  }
  return {allocations - before, commands() - commands_before};
}

}  // namespace

TEST_CASE("fifty clients on one node allocate nothing once they are warm", "[steady]") {
  const Steady found = steady("set-token", 1, 50, false);
  CHECK(found.allocations == 0);
  CHECK(found.commands > 40'000);
}

TEST_CASE("twenty clients of Redlock on five nodes allocate nothing once they are warm", "[steady]") {
  const Steady found = steady("redlock", 5, 20, false);
  CHECK(found.allocations == 0);
  CHECK(found.commands > 40'000);
}

TEST_CASE("fencing tokens cost no allocation either", "[steady]") {
  CHECK(steady("set-token", 1, 20, true).allocations == 0);
}

TEST_CASE("clients of a SQL database allocate nothing once they are warm", "[steady][sql]") {
  for (const std::string algorithm : {"sql-row", "sql-for-update", "sql-advisory", "sql-version"}) {
    for (const std::string product : {"postgresql", "mariadb"}) {
      INFO(algorithm << " on " << product);
      const ReadResult read = read_scenario_text(R"({
        "duration": "10min", "nodes": {"service": "sql", "names": ["db"], "product": ")" + product + R"("},
        "network": {"one_way_delay": {"exponential": "500us"}},
        "algorithm": {"name": ")" + algorithm + R"(", "retry_delay": {"uniform": ["1ms", "20ms"]}},
        "storage": {"name": "db", "registers": {"n": 0}},
        "populations": {"client": {"count": 20, "does": [{"loop": [
          {"acquire": "file"}, {"read": "db/n"}, {"work": "1ms"}, {"write": "db/n"}, {"release": "file"}, {"sleep": "5ms"}]}]}}
      })", "sql.json", "");
      REQUIRE(read.scenario.has_value());
      BuiltWorld built(*read.scenario, 1, false);
      Simulator& simulator = built.world().simulator();
      built.world().run_until(TrueTime(30s));
      const std::uint64_t before = allocations, events_before = simulator.executed();
      while (simulator.executed() < events_before + 100'000 && simulator.step()) {
      }
      CHECK(allocations - before == 0);
    }
  }
}

TEST_CASE("workers that do jobs allocate next to nothing once they are warm", "[steady]") {
  const ReadResult read = read_scenario_text(R"({
    "duration": "20h", "algorithm": {"name": "set-token", "ttl": "30s"}, "storage": {"name": "db"},
    "jobs": {"rate": "20/min", "takes": {"uniform": ["2s", "40s"]}, "polls": "1s", "writes": "read_then_write"}
  })", "jobs.json", "");
  REQUIRE(read.scenario.has_value());
  BuiltWorld built(*read.scenario, 1, false);
  World& world = built.world();
  world.run_until(TrueTime(5h));
  const std::uint64_t before = allocations, events_before = world.simulator().executed();
  world.run_until(TrueTime(10h));
  // Tables grow with the number of jobs, each of which has a lock and a register of its own.
  CHECK(allocations - before < 200);
  CHECK(world.simulator().executed() > events_before + 200'000);
}

TEST_CASE("a queue in ZooKeeper allocates next to nothing once it is warm", "[steady][zookeeper]") {
  for (const char* count : {"1", "3"}) {
    const ReadResult read = read_scenario_text(R"({
      "duration": "10min", "nodes": {"service": "zookeeper", "count": )" + std::string(count) + R"(},
      "algorithm": "zookeeper-queue", "populations": {"client": {"count": 9, "does": [
        {"loop": [{"acquire": "file"}, {"work": "2ms"}, {"release": "file"}, {"sleep": "5ms"}], "times": 100000}]}}
    })", "queue.json", "");
    REQUIRE(read.scenario.has_value());
    BuiltWorld built(*read.scenario, 1, false);
    World& world = built.world();
    world.run_until(TrueTime(10s));
    const std::uint64_t before = allocations, events_before = world.simulator().executed();
    world.run_until(TrueTime(60s));
    CHECK(world.simulator().executed() > events_before + 50'000);
    CHECK(allocations - before < 500);  // followers tell their leader of sessions, in lists
  }
}

}  // namespace lockstep
