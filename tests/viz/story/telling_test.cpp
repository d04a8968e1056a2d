// Narration, questions, causes, search and differences of catalogue stories.
#include <catch2/catch_test_macros.hpp>

#include "lab/analysis/cause/cause.hpp"
#include "told_run.hpp"
#include "viz/story/filter.hpp"
#include "lab/report/telling/narration.hpp"
#include "viz/story/pattern.hpp"
#include "viz/story/questions.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::viz {
namespace {

using testing::catalogue_scenario;
using testing::ToldRun;

std::string all_text(const Narration& narration) {
  std::string text;
  for (const Sentence& sentence : narration.sentences) text += sentence.text + '\n';
  return text;
}

bool contains(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

TEST_CASE("the pause story is told with its numbers, in order, and each sentence has a place") {
  const ToldRun run("gc-pause");
  const Narration narration = narrate(run.told());
  const std::string text = all_text(narration);
  INFO(text);
  CHECK(contains(text, "creates the key with a TTL of 60 s; alice enters the critical section"));
  CHECK(contains(text, "pauses in the critical section for 79 s"));
  CHECK(contains(text, "'s lease expires, but "));
  CHECK(contains(text, "mutual exclusion is violated"));
  CHECK(contains(text, "resumes, unaware of the pause."));
  REQUIRE(narration.sentences.size() > 5);
  for (std::size_t i = 1; i < narration.sentences.size(); ++i) {
    CHECK(narration.sentences[i - 1].at <= narration.sentences[i].at);
    CHECK(narration.sentences[i].fact < run.one.trace.facts().size());
  }
  CHECK(narration.at_fact(run.one.trace.facts().size()) == narration.sentences.size() - 1);
}

TEST_CASE("a fence that saves the day, a clock that jumps and a crash are told") {
  CHECK(contains(all_text(narrate(ToldRun("gc-pause-fenced").told())), "rejects "));
  CHECK(contains(all_text(narrate(ToldRun("redlock-clock-jump").told())), "C's clock jumps 10 s forward.\nalice's key expires on C."));
  const std::string restart = all_text(narrate(ToldRun("redlock-restart-without-persistence").told()));
  CHECK(contains(restart, "restarts with empty memory"));
  CHECK(contains(restart, " of 5 votes"));
  CHECK(contains(restart, " crashes"));
}

TEST_CASE("a program that is ended in order does not crash") {
  const std::string text = all_text(narrate(ToldRun("zookeeper-middle-leaves").told()));
  CHECK(contains(text, "bob shuts down."));
  CHECK(!contains(text, "crashes"));
}

TEST_CASE("a key that no client deleted is gone with its session") {
  CHECK(contains(all_text(narrate(ToldRun("for-update-restart").told())),
                 "alice's lock is lost on db"));
}

TEST_CASE("a release by who never got the lock is told, and whether it did anything") {
  CHECK(contains(all_text(narrate(ToldRun("redisson-other-thread").told())),
                 "finds first-thread's key and changes nothing"));
}

TEST_CASE("a client that ignores a failed acquire is the cause, whether it enters first or second") {
  const ReadResult read = read_scenario_text(R"({"algorithm": "redis-py-lock", "clients": {
    "a": {"does": [{"acquire": "job"}, {"work": "4s"}, {"release": "job"}]},
    "b": {"starts": "1s",
          "does": [{"acquire": "job", "within": "2s", "if_refused": "continue"}, {"work": "5s"}, {"release": "job"}]},
    "c": {"starts": "5s", "does": [{"acquire": "job"}, {"work": "1s"}, {"release": "job"}]}}})",
                                             "unlocked.json", "");
  REQUIRE(read.scenario);
  const ToldRun run(*read.scenario);
  REQUIRE(run.one.violations.size() == 2);
  for (const Violation& violation : run.one.violations)
    CHECK(contains(describe(cause_of(run.account, violation)), "enters the critical section without the lock"));
  CHECK(contains(all_text(narrate(run.told())), "enters the critical section without the lock."));
}

TEST_CASE("every story of the catalogue can be told") {
  for (const std::string& name : quick::sample(testing::catalogue_names(), 10)) {
    CAPTURE(name);
    CHECK_FALSE(narrate(ToldRun(name).told()).sentences.empty());
  }
}

TEST_CASE("readers share a lock, and nobody wonders at it") {
  const std::string readers = all_text(narrate(ToldRun("redisson-dead-reader").told()));
  CHECK(contains(readers, "reader-2 enters the critical section as a reader"));
  CHECK_FALSE(contains(readers, "is still in it"));
}

TEST_CASE("every story of a crowd stays readable: the narration is bounded") {
  const ToldRun run("blind-del-crowd");
  const Narration narration = narrate(run.told(), {.sentences = 100});
  CHECK(narration.sentences.size() <= 100);
  CHECK(narration.left_out > 0);
}

TEST_CASE("no question is answered by what the one before it has shown", "[questions]") {
  for (const char* story : {"gc-pause", "gc-pause-fenced", "redlock-pause-after-check", "overrun"}) {
    const ToldRun run(story);
    const std::vector<Question> questions = questions_of(run.told());
    CAPTURE(story);
    for (std::size_t i = 1; i < questions.size(); ++i) {
      CHECK(questions[i - 1].reveal <= questions[i].fact);
      CHECK(questions[i].fact < questions[i].reveal);
    }
  }
}

TEST_CASE("questions stop before the decisive moment and their answers come from the trace") {
  const ToldRun run("gc-pause");
  const std::vector<Question> questions = questions_of(run.told());
  REQUIRE_FALSE(questions.empty());
  for (const Question& question : questions) {
    CHECK(question.fact < question.reveal);
    CHECK(question.answer < question.options.size());
    CHECK_FALSE(question.explanation.empty());
  }
  const ToldRun fenced("gc-pause-fenced");
  bool rejected = false;
  for (const Question& question : questions_of(fenced.told()))
    rejected = rejected || question.options[question.answer] == "rejects the write";
  CHECK(rejected);
}

TEST_CASE("the quiz counts") {
  const ToldRun run("gc-pause");
  Quiz quiz(questions_of(run.told()));
  quiz.answer(0, quiz.questions()[0].answer);
  for (std::size_t i = 1; i < quiz.questions().size(); ++i)
    quiz.answer(i, (quiz.questions()[i].answer + 1) % quiz.questions()[i].options.size());
  CHECK(quiz.right() == 1);
  CHECK(quiz.answered() == quiz.questions().size());
}

std::size_t count(const ToldRun& run, std::string_view words) {
  const Filter filter = Filter::parse(words);
  INFO(words << ": " << filter.complaint());
  CHECK(filter.complaint().empty());
  std::size_t n = 0;
  for (const char match : filter.apply(run.told())) n += match != 0 ? 1 : 0;
  return n;
}

TEST_CASE("the filter takes words and fields, all of which must hold") {
  const ToldRun run("gc-pause");
  const std::size_t all = run.one.trace.facts().size();
  const std::string first(run.one.trace.processes()[0].name);
  CHECK(count(run, "") == all);
  CHECK(count(run, "grant") == 2);
  CHECK(count(run, "pause") == 2);  // stopped and resumed
  CHECK(count(run, "violation") >= 1);
  CHECK(count(run, "fact:granted outcome:none") == 2);
  CHECK(count(run, "-fact:granted") == all - 2);
  CHECK(count(run, "type:EVAL") > 0);
  CHECK(count(run, "op:\"SET NX PX\"") > 0);
  CHECK(count(run, "at:>0s") + count(run, "at:0s") == all);
  CHECK(count(run, "xyzzy") == 0);
  CHECK_FALSE(Filter::parse("colour:red").complaint().empty());
  CHECK_FALSE(Filter::parse("at:soon").complaint().empty());
  CHECK(Filter::parse("client:").is_empty());  // still being typed
}

TEST_CASE("a pattern of events is found with lengths and with the same client") {
  const ToldRun run("gc-pause");
  const Duration ttl = run.scenario.algorithm.ttl;
  const auto found = [&](std::string_view text) {
    const Pattern pattern = Pattern::parse(text, ttl);
    INFO(text << ": " << pattern.complaint);
    CHECK(pattern.complaint.empty());
    return find_pattern(run.told(), pattern);
  };
  const auto hit = found("grant, then pause > TTL, then write");
  REQUIRE(hit.size() == 1);
  REQUIRE(hit[0].size() == 3);
  CHECK(run.one.trace.facts()[hit[0][1]].kind == FactKind::stopped);
  CHECK(found("grant, pause < 1ms, write").empty());
  CHECK(found("grant then other grant").size() == 1);
  CHECK(found("write then grant").empty());
  CHECK_FALSE(Pattern::parse("grant, then dance", ttl).complaint.empty());
  CHECK_FALSE(Pattern::parse("grant >", ttl).complaint.empty());
  CHECK_FALSE(Pattern::parse("", ttl).complaint.empty());
}

}  // namespace
}  // namespace lockstep::viz
