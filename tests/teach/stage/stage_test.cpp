#include "sim/teach/stage/screen.hpp"

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <cmath>

#include "sim/analysis/near_misses.hpp"
#include "sim/scenario/format/catalogue.hpp"
#include "sim/scenario/format/reader.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::stage {
namespace {

using Catch::Matchers::ContainsSubstring;

const std::string catalogue = LOCKSTEP_SOURCE_DIR "/scenarios";

picture::RecordingPtr run_of(const std::string& file) {
  return picture::record(read_scenario_file(file).scenario.value());
}

std::string failure_of(const std::string& name) {
  const Walkthrough run(run_of(story_named(name, catalogue).value()), Telling::full);
  return description_of(run.snapshots.at(run.moments[run.decisive_moment()]));
}

/// Empty: every label is whole, within the screen, and clear of all others.
std::string flaw_of(const Walkthrough& run, std::size_t moment, double progress, const Area& window, bool may_be_cut) {
  const picture::Look look(picture::Theme::dark);
  const Transition transition = run.step_to(moment);
  const Screen screen = draw_screen({transition, progress, window, look, true},
                                    {moment > 0 ? transition.step->text : "?"}, scrubber_end(*run.recording));
  std::vector<const picture::Primitive*> labels;
  for (const picture::Primitive& one : screen.sheet.primitives()) {
    if (one.kind != picture::Primitive::Shape::text) continue;
    const std::string text(screen.sheet.words_of(one));
    if (!may_be_cut && text.find("\u2026") != std::string::npos) return "cut short: " + text;
    if (!window.grown(1).contains({one.area.left, one.area.top}) ||
        !window.grown(1).contains({one.area.right, one.area.bottom}))
      return "outside: " + text;
    for (const picture::Primitive* other : labels)
      if (other->area.overlaps(one.area.grown(-0.1F)))
        return text + " overlaps " + std::string(screen.sheet.words_of(*other));
    labels.push_back(&one);
  }
  return "";
}

/// The story's intervals know the same by another way than the stage's replay of events.
std::string untruth_at(const Walkthrough& run, TrueTime at) {
  const picture::Recording& recording = *run.recording;
  const Snapshot snapshot = run.snapshots.at({.at = at, .fact = recording.fact_at(at)});
  for (std::size_t i = 0; i < run.cast.boxes.size(); ++i) {
    const Box& box = run.cast.boxes[i];
    if (box.is_group() || box.role == Role::store) continue;
    std::size_t badges = 0;
    Halt halt = Halt::none;
    for (const exports::Condition& one : recording.story.conditions)
      if (one.process == box.members[0] && one.span.begin <= at && at < one.span.end) {
        using enum exports::Condition::Trouble;
        if (one.kind == stopped || one.kind == suspended || one.kind == crashed)
          halt = one.kind == crashed ? Halt::crashed : Halt::paused;
      }
    for (const exports::Hold& hold : recording.story.holds)
      badges +=
          hold.client == box.members[0] && hold.granted && *hold.granted <= at && at < hold.believed_until ? 1U : 0U;
    for (const exports::KeyLease& key : recording.story.keys)
      badges +=
          key.node == box.members[0] && key.life.begin <= at && at < key.life.end && halt != Halt::crashed ? 1U : 0U;
    const std::vector<Badge>& shown = snapshot.boxes[i].badges;
    const auto count = std::count_if(shown.begin(), shown.end(), [](auto& one) {
      return one.detail.empty() || one.detail[0] != "without the lock";
    });
    if (snapshot.boxes[i].halt != halt || static_cast<std::size_t>(count) != badges)
      return snapshot.boxes[i].name + " should have " + std::to_string(badges) + " badges: " + description_of(snapshot);
  }
  return "";
}

TEST_CASE("the stage of every scenario agrees with its trace, and no label is clipped or overlaps another") {
  for (const std::string& file : quick::sample(scenarios_below(catalogue).files, 10)) {
    INFO(file);
    const Walkthrough run(run_of(file), Telling::full);
    REQUIRE(run.steps.size() > 1);
    if (run.recording->headline) CHECK_FALSE(run.snapshots.at(run.moments[run.decisive_moment()]).violations.empty());
    CHECK(run.snapshots.at(run.moments.front()).violations.empty());
    std::string flaws;
    for (std::size_t i = 0; i < 24; ++i) {
      const std::size_t moment = i == 0 ? run.decisive_moment() : i * run.steps.size() / 23;
      flaws += flaw_of(run, moment, i % 3 == 1 ? 0.6 : 1, {0, 0, 1920, 1040}, false);
      flaws += flaw_of(run, moment, 1, i % 2 == 0 ? Area{0, 0, 390, 760} : Area{0, 0, 3840, 2120}, i % 2 == 0);
      flaws += untruth_at(
          run, TrueTime(Duration(scrubber_end(*run.recording).ns() / 24 * static_cast<std::int64_t>(i) + 1237)));
      if (!flaws.empty()) break;
    }
    INFO(flaws);
    CHECK(flaws.empty());
  }
}

TEST_CASE("the picture of a failure shows its cause") {
  const std::vector<std::pair<std::string, std::vector<std::string>>> cases = {
      {"redlock-pause-after-check",
       {"A: bob's key, TTL 10 s, alice's key expired",
        "alice: paused for 10.1 s, critical section, lease expired, two holders"}},
      {"redlock-clock-jump", {"alice's key expired, clock +10 s", "partitioned from D, E"}},
      {"server-clock-jump", {"alice's key expired, clock jumped +"}},
      {"failover-loses-the-lock", {"m: crashed, had alice's key", "r1: new master, bob's key"}},
      {"get-then-del", {"bob's key deleted by alice"}},
      {"spring-late-unlock", {"deleted by alice's late release"}},
      {"noeviction-no-lock", {"refuses requests: memory full", "error from redis: OOM"}},
      {"for-update-one-transaction", {"ends alice's session: idle timeout"}},
      {"advisory-pooled", {"entered with no lock of its own"}},
      {"redisson-redlock-late-expire", {"renewed bob's lock"}},
      {"evicted-lock", {"alice's key evicted"}},
      {"setnx-crashed-holder", {"alice's key, no TTL", "never released the lock", "lock unavailable"}},
      {"curator-semaphore-pause", {"too many holders"}},
      {"flash-sale-blind-del", {"stock = -1", "397 other clients"}}};
  for (const auto& [name, parts] : cases)
    for (const std::string& part : parts) CHECK_THAT(failure_of(name), ContainsSubstring(part));
}

TEST_CASE("a release is told before the grant to a waiter") {
  std::size_t handovers = 0;
  for (const std::string name : {"advisory-calm", "consul-calm"}) {
    INFO(name);
    const Walkthrough run(run_of(story_named(name, catalogue).value()), Telling::full);
    int holders = 0;
    for (const Step& step : run.steps) {
      INFO(step.text);
      if (step.text.find(" deletes the ") != std::string::npos) --holders, ++handovers;
      if (step.text.find("enters the critical section") != std::string::npos) CHECK(++holders == 1);
    }
  }
  CHECK(handovers >= 4);
}

TEST_CASE("while a waiter is granted the lock, the previous holder is not shown in its critical section") {
  const Walkthrough run(run_of(story_named("advisory-calm", catalogue).value()), Telling::full);
  std::size_t held = 0;
  for (std::size_t moment = 1; moment < run.moments.size(); ++moment)
    for (const double progress : {0.2, 0.4, 0.6, 0.8}) {
      const std::string text = description_of(run.snapshots.at(run.step_to(moment).moment_at(progress)));
      const std::size_t lock = text.find("'s lock"), inside = text.find(": critical section");
      if (lock == std::string::npos || inside == std::string::npos) continue;
      INFO(text);
      CHECK(text[lock - 1] == text[inside - 1]);  // the workers' numbers
      ++held;
    }
  CHECK(held > 0);
}

TEST_CASE("a pass that may be luck ends with its warning") {
  std::size_t warned = 0;
  for (const std::string& file : scenarios_below(catalogue).files) {
    const picture::RecordingPtr recording = run_of(file);
    const std::vector<std::string> warnings = near_misses(recording->run);
    if (!recording->verdict.passed() || warnings.empty()) continue;
    const Walkthrough run(recording, Telling::full);
    CHECK_THAT(run.steps.back().text, ContainsSubstring(warnings.front()));
    CHECK(run.steps.back().tone != picture::Tone::good);
    if (++warned == quick::or_full(1U, 3U)) break;
  }
  CHECK(warned > 0);
}

TEST_CASE("a long run has steps around its failure, and counts the requests that it skips") {
  const Walkthrough run(run_of(story_named("redlock-py-one-dead-server", catalogue).value()), Telling::full);
  CHECK(run.steps[run.decisive_moment() - 1].violation->check == Check::stuck_lock);
  CHECK(std::any_of(run.steps.begin(), run.steps.end(),
                    [](const Step& step) { return step.text.ends_with("requests are not narrated."); }));
  CHECK(run.steps.back().text == run.recording->conclusion);
}

}  // namespace
}  // namespace lockstep::stage
