// What the services show of their own state: the tables at an instant, and what a slide keeps of it.
#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <map>
#include <string>
#include <vector>

#include "lab/report/picture/still.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/reader.hpp"
#include "sim/services/list/services.hpp"
#include "sim/services/list/state/readers.hpp"

namespace lockstep::picture {
namespace {

using Catch::Matchers::ContainsSubstring;

RecordingPtr recording_named(const std::string& name) {
  const auto file = story_named(name, std::string(LOCKSTEP_SOURCE_DIR) + "/scenarios");
  ReadResult read = read_scenario_file(file.value_or(name));
  REQUIRE(read.scenario);
  return record(std::move(read.scenario).value_or(Scenario{}));
}

/// One line for each row: "Raft: n1|leader|1|||".
std::string text_of(const std::vector<StateTable>& tables) {
  std::string text;
  for (const StateTable& table : tables) {
    for (const auto& row : table.rows) {
      text += table.title + ": ";
      for (const StateTable::Cell& cell : row) text += cell.text + "|";
      text += "\n";
    }
    text += table.note + "\n";
  }
  return text;
}

std::string state_at(const std::string& scenario, Duration time) {
  const RecordingPtr recording = recording_named(scenario);
  ServiceState state(service_of(recording->scenario).name, recording->trace());
  for (const Fact& event : recording->trace().facts())
    if (event.at.ns() <= time.count()) state.read(event);
  return state.summary() + "\n" + text_of(state.tables(TrueTime{} + time));
}

std::string slide_text(const std::string& scenario) {
  const Still slide = draw_still(*recording_named(scenario), {.occasion = Occasion::slide});
  std::string text;
  for (const Primitive& primitive : slide.sheet.primitives())
    if (primitive.kind == Primitive::Shape::text) text += std::string(slide.sheet.words_of(primitive)) + "|";
  return text;
}

void check_has(const std::string& text, const std::vector<std::string>& parts) {
  for (const std::string& part : parts) CHECK_THAT(text, ContainsSubstring(part));
}

TEST_CASE("Raft's tables have roles, terms and votes, and come first during an election") {
  const std::string during = state_at("raft-split-vote", 2600ms);
  check_has(during, {"Split vote in term 2", "No new leader has been elected.\nRaft: n1|down|",
                     "Raft: n2|follower|2|for n4|", "Raft: n3|candidate|2|2 of 3|", "Logs: n5|1|"});
  check_has(state_at("raft-split-vote", 10s), {"n5 was elected in term 3", "Raft: n5|leader|3|"});
}

TEST_CASE("the Raft state that is shown has one leader a term, and committed entries agree") {
  for (const std::string name : {"raft-calm", "raft-split-vote", "election-pause"}) {
    const RecordingPtr recording = recording_named(name);
    ServiceState state("etcd", recording->trace());
    std::map<std::string, std::string> leader_of_term, term_of_committed;
    for (const Fact& event : recording->trace().facts()) {
      state.read(event);
      if (event.kind == FactKind::message_sent) continue;
      for (const StateTable& table : state.tables(event.at))
        for (const auto& row : table.rows) {
          if (table.title == "Raft" && row[1].text == "leader")
            REQUIRE(leader_of_term.try_emplace(row[2].text, row[0].text).first->second == row[0].text);
          for (std::size_t i = 1; table.title == "Logs" && i < row.size() && row[i].tone == StateTone::strong; ++i)
            REQUIRE(term_of_committed.try_emplace(table.columns[i], row[i].text).first->second == row[i].text);
        }
    }
    CHECK_FALSE(leader_of_term.empty());
    CHECK_FALSE(term_of_committed.empty());
  }
}

TEST_CASE("a queue shows who watches whom, and a herd is counted") {
  check_has(state_at("zookeeper-herd", 200ms), {"|19 clients|", "Sessions: "});
  // The first release wakes 19, the next 18, and so on.
  CHECK_THAT(state_at("zookeeper-herd", 20s), ContainsSubstring("19 releases woke 190 waiters, up to 19 at once"));
  CHECK_THAT(state_at("zookeeper-calm", 60s), !ContainsSubstring("herd"));
  check_has(state_at("etcd-waiter", 3500ms), {"|alice|bob|", "|bob|carol|"});
}

TEST_CASE("a database shows the cycle until it has rolled back the victim") {
  CHECK_THAT(state_at("for-update-deadlock", 1800ms), ContainsSubstring("Deadlock: "));
  const std::string after = state_at("for-update-deadlock", 10s);
  CHECK_THAT(after, !ContainsSubstring("Deadlock: "));
  CHECK_THAT(after, ContainsSubstring("rolled back alice's transaction"));
}

TEST_CASE("a Kubernetes Lease and a Redisson lock show their fields") {
  check_has(state_at("election-pause", 35s), {"holderIdentity|manager-2|", "leaseTransitions|1|"});
  CHECK_THAT(state_at("redisson-calm", 25s), ContainsSubstring("|alice|1|2|"));
}

TEST_CASE("a slide keeps what its scenario is about, and says what it omits") {
  check_has(slide_text("fencing"), {"token 1", "token 2", "token 1 < 2"});
  check_has(slide_text("redisson-freeze"), {"renewal 1"});
  check_has(slide_text("election-pause"), {"manager-1's Lease", "The holder was paused"});
  check_has(slide_text("redlock-clock-jump"),
            {"A server's clock was wrong", "clock jumps 10 s forward", "|A, B|C|D, E|"});
  check_has(slide_text("raft-split-vote"), {"|n3|", "|n4|", "|n5|", "candidate: 2 votes", "clients omitted"});
  check_has(slide_text("zookeeper-herd"), {"woke 19", "3 of 20 clients"});
  check_has(slide_text("for-update-deadlock"), {"|deadlock|", "alice rolled back"});
  check_has(slide_text("etcd-waiter"), {"paused for 8 s", "bob expired"});
}

TEST_CASE("the beginning of a run keeps the payloads of a Lua lock's requests") {
  ReadResult read = read_scenario_text(
      R"({"nodes": {"names": ["redis"]}, "algorithm": {"lua": "set-nx-px.lua"},
          "clients": {"alice": {"does": [{"acquire": "file"}, {"work": "1s"}, {"release": "file"}]}}})",
      "lua.json", std::string(LOCKSTEP_SOURCE_DIR) + "/examples/lua");
  REQUIRE(read.scenario);
  const RecordingPtr whole = record(std::move(read.scenario).value_or(Scenario{}));
  const RecordingPtr part = beginning_of(*whole, whole->fact_count() / 2);
  const auto events = part->trace().facts();
  const auto request = std::ranges::find(events, FactKind::message_sent, &Fact::kind);
  REQUIRE(request != events.end());
  CHECK_THAT(part->trace().payload(static_cast<PayloadId>(request->value)).text(), ContainsSubstring("SET"));
}

}  // namespace
}  // namespace lockstep::picture
