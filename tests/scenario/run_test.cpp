// A run from outside: an oracle that answers its choices, observers that end it, and whose luck depends on whom.
#include "sim/services/list/words.hpp"
#include "lab/scenario/run.hpp"

#include <algorithm>
#include <catch2/catch_test_macros.hpp>
#include <set>

#include "scenario_text.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/write.hpp"

namespace lockstep {
namespace {

using testing::scenario_of;

struct Obedient : Oracle {
  std::int64_t answer(const Question& question) override {
    ++asked;
    return question.usual;
  }
  std::uint64_t asked = 0;
};

/// Answers at random now and then, with one of the corners: the dullest answer, or a duration that ends when something
/// runs out, one nanosecond earlier or later.
struct Explorer : Oracle {
  explicit Explorer(std::uint64_t seed) : own(seed), dice(own.stream("explorer")) {}
  std::int64_t answer(const Question& question) override {
    streams.emplace(question.stream);
    if (!dice.chance(0.3)) return question.usual;
    if (question.kind == ChoiceKind::rank) return static_cast<std::int64_t>(dice.below(question.alternatives));
    if (question.kind != ChoiceKind::duration || question.distribution->is_constant()) return question.usual;
    const std::vector<TrueTime> deadlines = question.context->deadlines();
    if (deadlines.empty()) return question.dullest;
    const TrueTime aim = deadlines[dice.below(deadlines.size())];
    return (aim - question.context->now()).count() + static_cast<std::int64_t>(dice.below(3)) - 1;
  }
  Choices own;
  Stream dice;
  std::set<std::string> streams;
};

/// What happened, without the numbers that one more client would shift, and without the client itself.
std::vector<std::string> told(const Run& run, std::string_view without) {
  std::vector<std::string> lines;
  for (const Fact& fact : run.trace.facts()) {
    const std::string_view process = run.trace.name_of(fact.process), peer = run.trace.name_of(fact.peer);
    if (process == without || peer == without) continue;
    lines.push_back(std::to_string(fact.at.ns()) + ' ' + std::string(name_of(fact.kind)) + ' ' + std::string(process) +
                    ' ' + std::string(peer) + ' ' + std::to_string(fact.token));
  }
  return lines;
}

constexpr std::string_view crowded = R"({
  "duration": "4s", "ties": "shuffle", "network": {"one_way_delay": "1ms"}, "algorithm": {"name": "redlock", "ttl": "100ms", "retry_delay": "10ms"},
  "clients": {IDLE
    "alice": {"does": [{"loop": [{"acquire": "file"}, {"write": "disk"}, {"release": "file"}, {"sleep": "20ms"}]}]},
    "bob": {"does": [{"loop": [{"acquire": "file"}, {"write": "disk"}, {"release": "file"}, {"sleep": "20ms"}]}]},
    "carol": {"does": [{"loop": [{"acquire": "file"}, {"write": "disk"}, {"release": "file"}, {"sleep": "20ms"}]}]}
  }
})";

std::string crowded_with(const std::string& idle) {
  std::string text(crowded);
  return text.replace(text.find("IDLE"), 4, idle);
}

}  // namespace

TEST_CASE("an oracle that gives the usual answers changes nothing, in any story", "[run][oracle]") {
  const ScenarioListing stories = scenarios_below(testing::repository_directory() + "/scenarios");
  REQUIRE(stories.files.size() > 50);
  for (const std::string& file : stories.files) {
    INFO(file);
    const ReadResult read = read_scenario_file(file);
    REQUIRE(read.scenario);
    Obedient oracle;
    const Run plain = run(*read.scenario, {.until = 5s});
    const Run asked = run(*read.scenario, {.until = 5s, .oracle = &oracle});
    CHECK(asked.trace.digest() == plain.trace.digest());
    CHECK(asked.counters.events == plain.counters.events);
    CHECK(asked.choices.empty());
    CHECK(oracle.asked > 0);
  }
}

TEST_CASE("an explored run repeats itself from its choices alone, also when they come from a file", "[run][oracle]") {
  Scenario story = scenario_of(R"({
    "network": {"one_way_delay": {"exponential": "2ms"}, "loss": 0.01}, "ties": "shuffle",
    "faults": [{"at": {"uniform": ["0s", "1s"]}, "stop": "alice", "for": {"exponential": "5s"}}]})");
  REQUIRE(story.title == "story");
  std::set<std::uint64_t> digests;
  std::set<std::string> streams;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    Explorer explorer(seed);
    const Run explored = run(story, {.oracle = &explorer});
    digests.insert(explored.trace.digest());
    streams.merge(explorer.streams);
    REQUIRE_FALSE(explored.choices.empty());
    Scenario saved = story;
    saved.choices = explored.choices;
    CHECK(run(saved).trace.digest() == explored.trace.digest());
    const ReadResult read = read_scenario_json(to_json(saved), "saved.json", "");
    REQUIRE(testing::said(read) == "fine");
    CHECK(run(*read.scenario).trace.digest() == explored.trace.digest());
  }
  CHECK(digests.size() == 20);
  // Those of the wiring included.
  CHECK(std::any_of(streams.begin(), streams.end(), [](const std::string& name) { return name.ends_with("/after"); }));
  CHECK(streams.count("link/alice-n1/delay") == 1);
  CHECK(streams.count("client/alice/token") == 1);
}

TEST_CASE("an oracle sees when keys and timers run out", "[run][oracle]") {
  // Alice holds the lock from 2 ms on; each node removes her key in the first instant after its deadline's millisecond.
  struct Watching : Oracle {
    std::int64_t answer(const Question& question) override {
      if (question.stream == "client/bob/start") {
        deadlines = question.context->deadlines();
      } else if (question.stream == "link/bob-n1/delay" && question.ordinal == 0) {
        now = question.context->now();
        deadlines = question.context->deadlines();
      }
      return question.usual;
    }
    TrueTime now{};
    std::vector<TrueTime> deadlines;
  } oracle;
  const Scenario story = scenario_of(R"({
    "network": {"one_way_delay": "1ms"}, "duration": "5s",
    "clients": {"alice": {"does": [{"acquire": "file"}, {"sleep": "3s"}]},
                "bob": {"starts": "1s", "does": [{"acquire": "file"}]}}})");
  REQUIRE(story.title == "story");
  run(story, {.oracle = &oracle});
  CHECK(oracle.now == TrueTime(1s));
  const auto has = [&](Duration from, Duration to) {
    return std::any_of(oracle.deadlines.begin(), oracle.deadlines.end(),
                       [&](TrueTime at) { return at >= TrueTime(from) && at <= TrueTime(to); });
  };
  CHECK(has(3002ms, 3003ms));    // alice's sleep
  CHECK(has(10001ms, 10003ms));  // her keys, of 10 s
  CHECK(std::is_sorted(oracle.deadlines.begin(), oracle.deadlines.end()));
}

TEST_CASE("an idle client changes nobody's luck, not even with shuffled ties", "[run][ties]") {
  Scenario plain = scenario_of(crowded_with(""));
  Scenario with_idle = scenario_of(crowded_with(R"("aaron": {"does": [{"loop": [{"sleep": "1ms"}]}]},)"));
  REQUIRE(plain.title == "story");
  REQUIRE(with_idle.title == "story");
  std::set<std::uint64_t> digests;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    const Run one = run(plain, {.seed = seed}), other = run(with_idle, {.seed = seed});
    digests.insert(one.trace.digest());
    REQUIRE(told(one, "aaron") == told(other, "aaron"));
  }
  CHECK(digests.size() == 20);
}

TEST_CASE("every observer sees every fact in order, and one of them ends the run at once", "[run][observers]") {
  const Scenario story = scenario_of(R"({"faults": [{"when": {"client": "alice", "acquired": "file"}, "stop": "alice", "for": "15s"}]})");
  const Run whole = run(story);
  std::vector<FactKind> seen;
  std::size_t asked = 0;
  RunOptions options;
  options.observers = {[&](const RunProgress& progress) {
                         if (progress.fact != nullptr) seen.push_back(progress.fact->kind);
                         return WatchWord::go_on;
                       },
                       [&](const RunProgress&) {
                         ++asked;
                         return WatchWord::go_on;
                       }};
  const Run followed = run(story, options);
  CHECK(followed.trace.digest() == whole.trace.digest());
  CHECK(followed.counters.events == whole.counters.events);
  CHECK(asked >= seen.size());
  std::vector<FactKind> kinds;
  for (const Fact& fact : whole.trace.facts()) kinds.push_back(fact.kind);
  CHECK(seen == kinds);

  options.observers.push_back([](const RunProgress& progress) {
    const bool is_granted = progress.fact != nullptr && progress.fact->kind == FactKind::granted;
    return is_granted ? WatchWord::stop_here : WatchWord::go_on;
  });
  const Run part = run(story, options);
  const auto facts = part.trace.facts(), all = whole.trace.facts();
  const auto granted = std::find_if(all.begin(), all.end(), [](const Fact& f) { return f.kind == FactKind::granted; });
  REQUIRE(granted != all.end());
  CHECK(part.trace.end() == granted->at);
  CHECK(facts.size() < all.size());
  CHECK(facts.back().kind == FactKind::ended);
  CHECK(std::equal(facts.begin(), facts.end() - 1, all.begin()));
  CHECK_FALSE(part.given_up);

  options.observers = {[](const RunProgress&) { return WatchWord::give_up; }};
  CHECK(run(story, options).given_up);
}

TEST_CASE("a run that grows beyond its limit is stopped, and says how far it came", "[run][limits]") {
  const Scenario story = scenario_of(R"({"clients": {"alice": {"does": [{"loop": [{"acquire": "file"}, {"release": "file"}]}]}}})");
  RunOptions options{.events_max = 10'000};
  const auto said = [&]() -> std::string {
    try {
      run(story, options);
    } catch (const TooMuchWork& stopped) {
      return stopped.what();
    }
    return "nothing";
  };
  const std::string plain = said();
  CHECK(plain.starts_with("story.json: stopped at "));
  CHECK(plain.find(" of 60s, after ") != std::string::npos);
  options.observers = {[](const RunProgress&) { return WatchWord::go_on; }};
  CHECK(said().starts_with("story.json: stopped at "));
  options.events_max = 10'000'000;
  options.until = 1s;
  CHECK_NOTHROW(run(story, options));
}

TEST_CASE("a loop in which nothing is left to do ends, since no time would pass in it", "[run][limits]") {
  // Alice leaves at the end of her lease; what follows in the loop is part of the critical section that she has left.
  const Scenario left = scenario_of(R"({"algorithm": {"name": "set-token", "ttl": "5s"}, "clients": {"alice": {
    "on_expiry": "abort", "does": [{"acquire": "file"}, {"loop": [{"work": "1s"}]}, {"release": "file"}, {"acquire": "next"}]}}})");
  const Run after_lease = run(left);
  CHECK(after_lease.history.acquisitions().size() == 2);
  const Scenario released = scenario_of(R"({"clients": {"alice": {
    "does": [{"acquire": "file"}, {"loop": [{"release": "file"}]}, {"acquire": "next"}]}}})");
  CHECK(run(released).history.acquisitions().size() == 2);
}

TEST_CASE("a wall clock reveals the expiry to a sleeping laptop, but not to a paused VM", "[run]") {
  const auto loses_update = [](const std::string& fault) {
    const Scenario scenario = testing::scenario_of(R"({"nodes": {"count": 1},
        "algorithm": {"name": "set-token", "ttl": "10s", "clock": "wall"}, "clients": {
          "alice": {"on_expiry": "check_before_write",
                    "does": [{"acquire": "l"}, {"read": "disk"}, {"work": "1s"}, {"write": "disk"}, {"release": "l"}]},
          "bob": {"starts": "1s", "does": [{"acquire": "l"}, {"read": "disk"}, {"write": "disk"}, {"release": "l"}]}},
        "faults": [{"at": "500ms", "for": "15s", ")" + fault + R"(": "alice"}]})");
    REQUIRE(scenario.faults.size() == 1);
    const Run done = run(scenario);
    return std::any_of(done.violations.begin(), done.violations.end(),
                       [](const Violation& one) { return one.check == Check::lost_update; });
  };
  CHECK_FALSE(loses_update("suspend"));
  CHECK(loses_update("pause_vm"));
}

}  // namespace lockstep
