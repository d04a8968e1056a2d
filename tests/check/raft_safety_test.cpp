// The five safety properties of Raft, each broken by hand.
#include "sim/check/raft_safety.hpp"

#include <catch2/catch_test_macros.hpp>

#include "sim/trace/raft_facts.hpp"

namespace lockstep {
namespace {

/// Three servers, whose facts are told one after the other.
struct Servers {
  Servers() {
    for (const char* name : {"n1", "n2", "n3"}) trace.declare_process(name, Role::node);
    for (const std::uint32_t server : {1u, 2u, 3u}) begin(server, 1);
    elect(1, 1);
  }
  void tell(FactKind kind, std::uint32_t server, std::int64_t value, std::int64_t extra = 0, std::uint64_t request = 0) {
    trace.append({.at = TrueTime(std::chrono::seconds(++seconds)),
                  .kind = kind,
                  .process = ProcessId(server),
                  .message = MessageId(request),
                  .value = value,
                  .extra = extra});
  }
  void begin(std::uint32_t server, std::int64_t term) { tell(raft::fact::term_begun, server, term); }
  void elect(std::uint32_t server, std::int64_t term) { tell(FactKind::elected, server, term, 2); }
  void append(std::uint32_t server, std::int64_t index, std::int64_t term, std::uint64_t request) {
    tell(raft::fact::entry_appended, server, index, term, request);
  }
  void commit(std::uint32_t server, std::int64_t up_to) { tell(raft::fact::entries_committed, server, up_to); }

  std::string verdict() const {
    std::string text;
    for (const Violation& violation : check_all(trace, {})) text += violation.text + "\n";
    return text;
  }

  Trace trace;
  int seconds = -1;
};

}  // namespace

TEST_CASE("servers that agree break nothing", "[check][raft]") {
  Servers story;
  for (const std::uint32_t server : {1u, 2u, 3u}) story.append(server, 1, 1, 7);
  for (const std::uint32_t server : {1u, 2u, 3u}) story.commit(server, 1);
  story.begin(2, 2);
  story.elect(2, 2);
  CHECK(story.verdict().empty());
}

TEST_CASE("a term with two leaders is against election safety", "[check][raft]") {
  Servers story;
  story.elect(3, 1);
  CHECK(story.verdict() == "Violation of election safety: at 4.000 s n3 was elected in term 1, which n1 led.\n");
}

TEST_CASE("a leader that removes its own entries is not append-only", "[check][raft]") {
  Servers story;
  story.append(1, 1, 1, 7);
  story.tell(raft::fact::entries_removed, 1, 1, 1);
  CHECK(story.verdict() ==
        "Violation of leader append-only: at 5.000 s n1 removed entries from its own log while it led.\n");
  story.begin(1, 2);
  story.append(1, 1, 2, 8);
  story.tell(raft::fact::entries_removed, 1, 1, 1);  // as a follower it may
  CHECK(story.verdict().find("n1") == story.verdict().rfind("n1"));
}

TEST_CASE("two entries of one index and term must be the same, and stand behind the same ones", "[check][raft]") {
  Servers story;
  story.append(1, 1, 1, 7);
  SECTION("another command") {
    story.append(2, 1, 1, 8);
    CHECK(story.verdict() ==
          "Violation of log matching: at 5.000 s n2 differs in entry 1 of term 1 from n1, or in an earlier entry.\n");
  }
  SECTION("another one before it") {
    story.append(1, 2, 3, 9);
    story.append(2, 1, 2, 8);
    story.append(2, 2, 3, 9);
    CHECK(story.verdict().find("Violation of log matching: at 7.000 s n2") == 0);
  }
}

TEST_CASE("a leader needs all that was committed before its term", "[check][raft]") {
  Servers story;
  for (const std::uint32_t server : {1u, 2u}) story.append(server, 1, 1, 7);
  story.commit(1, 1);
  story.begin(3, 2);
  story.elect(3, 2);
  CHECK(story.verdict() ==
        "Violation of leader completeness: at 8.000 s n3 leads term 2 without entry 1, which was committed.\n");
}

TEST_CASE("two servers may not execute different commands at one index", "[check][raft]") {
  Servers story;
  story.append(1, 1, 1, 7);
  story.commit(1, 1);
  story.append(2, 1, 2, 8);
  story.commit(2, 1);
  CHECK(story.verdict() == "Violation of state machine safety: at 7.000 s n2 applies a different entry 1 than n1 did.\n");
}

TEST_CASE("elections of others, such as sentinels, are not judged", "[check][raft]") {
  Trace trace;
  for (const char* name : {"s1", "s2"}) trace.declare_process(name, Role::monitor);
  for (const std::uint32_t sentinel : {1u, 2u})
    trace.append({.kind = FactKind::elected, .process = ProcessId(sentinel), .value = 1, .extra = 2});
  CHECK(check_all(trace, {}).empty());
}

}  // namespace lockstep
