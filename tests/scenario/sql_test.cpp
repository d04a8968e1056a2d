// Stories about locks on a SQL database, told again with one thing changed: that thing is what they are about.
#include <algorithm>
#include <catch2/catch_test_macros.hpp>

#include "scenario_text.hpp"
#include "sim/services/sql/facts.hpp"
#include "sim/services/sql/settings.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep {
namespace {

Scenario sql_story(const std::string& name) {
  const auto file = story_named(name, testing::repository_directory() + "/scenarios");
  REQUIRE(file);
  ReadResult read = read_scenario_file(*file);
  REQUIRE(read.scenario);
  return std::move(*read.scenario);
}

sql::DatabaseSettings& database_of(Scenario& scenario) {
  return *static_cast<sql::DatabaseSettings*>(scenario.nodes.front().own.edit());
}

bool has_broken(const Run& run, Check check) {
  return std::any_of(run.violations.begin(), run.violations.end(),
                     [check](const Violation& violation) { return violation.check == check; });
}

std::size_t count(const Run& run, FactKind kind) {
  const auto facts = run.trace.facts();
  return static_cast<std::size_t>(
      std::count_if(facts.begin(), facts.end(), [kind](const Fact& fact) { return fact.kind == kind; }));
}

std::size_t sold(const Run& run) { return count(run, FactKind::store_written); }

}  // namespace

TEST_CASE("read-then-write oversells on both databases, and WHERE n > 0 on neither", "[run][sql]") {
  for (const sql::Product product : {sql::Product::postgresql, sql::Product::mariadb}) {
    Scenario careless = sql_story("stock-read-then-write"), careful = sql_story("stock-where"), locked = sql_story("stock-for-update");
    for (Scenario* sale : {&careless, &careful, &locked}) database_of(*sale).product = product;
    CHECK(sold(run(careless)) > 1000);
    CHECK(sold(run(careful)) == 100);
    CHECK(sold(run(locked)) == 100);
  }
}

TEST_CASE("under REPEATABLE READ PostgreSQL refuses the later of two writers, and MariaDB does not", "[run][sql]") {
  const char* text = R"({
    "duration": "5s", "nodes": {"service": "sql", "names": ["db"], "isolation": "repeatable_read"},
    "network": {"one_way_delay": "1ms"}, "algorithm": "sql-for-update",
    "storage": {"name": "db", "registers": {"n": 0}},
    "clients": {
      "alice": {"does": [{"acquire": "a"}, {"read": "db/n"}, {"work": "1s"}, {"write": "db/n"}, {"release": "a"}]},
      "bob": {"starts": "100ms", "does": [{"acquire": "b"}, {"read": "db/n"}, {"work": "2s"}, {"write": "db/n"}, {"release": "b"}]}
    }})";
  Scenario scenario = testing::scenario_of(text);
  CHECK(sold(run(scenario)) == 1);
  database_of(scenario).product = sql::Product::mariadb;
  const Run both = run(scenario);
  CHECK(sold(both) == 2);
  CHECK(has_broken(both, Check::lost_update));
}

TEST_CASE("two locked rows in opposite order are a deadlock, which one of the two pays for", "[run][sql]") {
  Scenario crossing = testing::scenario_of(R"({
    "duration": "5s", "nodes": {"service": "sql", "names": ["db"]}, "network": {"one_way_delay": "1ms"},
    "algorithm": {"name": "sql-for-update", "retry_count": 0},
    "clients": {
      "alice": {"does": [{"acquire": "a"}, {"work": "100ms"}, {"acquire": "b"}, {"work": "100ms"}, {"release": "b"}]},
      "bob": {"does": [{"acquire": "b"}, {"work": "100ms"}, {"acquire": "a"}, {"work": "100ms"}, {"release": "a"}]}
    }})");
  for (const sql::Product product : {sql::Product::postgresql, sql::Product::mariadb}) {
    database_of(crossing).product = product;
    const Run run = lockstep::run(crossing);
    CHECK(count(run, sql::fact::deadlock_found) == 1);
    CHECK(count(run, FactKind::granted) == 3);
  }
}

TEST_CASE("a holder without power keeps its row until the keep-alives have failed", "[run][sql]") {
  Scenario gone = sql_story("for-update-power-loss");
  CHECK(has_broken(run(gone), Check::stuck_lock));
  database_of(gone).keep_alive = 10s;
  const Run sooner = run(gone);
  CHECK_FALSE(has_broken(sooner, Check::stuck_lock));
  CHECK(count(sooner, sql::fact::session_ended) == 1);
}

TEST_CASE("a crash of the database frees locked rows, and keeps those that are written", "[run][sql]") {
  const auto second_grant = [](const std::string& algorithm) {
    Scenario scenario = testing::scenario_of(R"({
      "duration": "20s", "nodes": {"service": "sql", "names": ["db"]}, "network": {"one_way_delay": "1ms"},
      "algorithm": {"name": ")" + algorithm + R"(", "node_timeout": "1s"},
      "clients": {
        "alice": {"does": [{"acquire": "file"}, {"work": "8s"}, {"release": "file"}]},
        "bob": {"starts": "3s", "does": [{"acquire": "file"}, {"release": "file"}]}
      },
      "faults": [{"at": "1s", "crash": "db", "for": "1s"}]})");
    const Run done = run(scenario);
    TrueTime last;
    for (const Fact& fact : done.trace.facts())
      if (fact.kind == FactKind::granted) last = fact.at;
    return last;
  };
  CHECK(second_grant("sql-for-update") < TrueTime(4s));
  CHECK(second_grant("sql-advisory") < TrueTime(4s));
  CHECK(second_grant("sql-row") > TrueTime(8s));
}

TEST_CASE("what belongs to a transaction is refused when the database has restarted", "[run][sql]") {
  const Run run = lockstep::run(testing::scenario_of(R"({
    "duration": "5s", "nodes": {"service": "sql", "names": ["db"]}, "algorithm": "sql-for-update",
    "storage": {"name": "db", "registers": {"n": 0}},
    "clients": {"alice": {"does": [{"acquire": "a"}, {"read": "db/n"}, {"work": "3s"}, {"write": "db/n"}, {"release": "a"}]}},
    "faults": [{"at": "1s", "crash": "db", "for": "500ms"}]})"));
  CHECK(count(run, FactKind::store_read) == 1);
  CHECK(sold(run) == 0);
}

TEST_CASE("behind a connection pool an unlock can miss the session that has the lock", "[run][sql]") {
  Scenario scenario = testing::scenario_of(R"({
    "duration": "20s", "nodes": {"service": "sql", "names": ["db"], "pooled": true}, "algorithm": "sql-advisory",
    "bounds": {"stuck_lock": "5s"},
    "clients": {
      "alice": {"does": [{"acquire": "file"}, {"work": "2s"}, {"release": "file"}]},
      "bob": {"starts": "1s", "algorithm": "sql-for-update", "does": [{"acquire": "row"}, {"work": "10min"}]},
      "carol": {"starts": "3s", "does": [{"acquire": "file"}]}
    }})");
  CHECK(has_broken(run(scenario), Check::stuck_lock));
  database_of(scenario).is_pooled = false;
  CHECK_FALSE(has_broken(run(scenario), Check::stuck_lock));
}

}  // namespace lockstep
