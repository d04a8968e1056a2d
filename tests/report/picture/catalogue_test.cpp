// Every story of the catalogue as a picture: what holds for all of them.
#include <catch2/catch_test_macros.hpp>
#include <filesystem>
#include <map>

#include "lab/report/picture/range_stats.hpp"
#include "lab/report/picture/timeline.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/reader.hpp"
#include "tests/support/quick.hpp"
#include "lab/analysis/index/short_times.hpp"
#include "lab/analysis/index/wording.hpp"
#include "sim/check/violation_text.hpp"

namespace lockstep::picture {
namespace {

const std::string stories = std::string(LOCKSTEP_SOURCE_DIR) + "/scenarios";

RecordingPtr record_file(const std::string& file) {
  ReadResult read = read_scenario_file(file);
  REQUIRE(read.scenario);
  return record(std::move(*read.scenario));
}

std::map<std::string, RecordingPtr> catalogue() {
  std::map<std::string, RecordingPtr> all;
  for (const std::string& file : quick::sample(scenarios_below(stories).files, 10))
    all[stem_of(file)] = record_file(file);
  return all;
}

const Recording& recorded(std::string_view scenario) {
  const std::string name(scenario);
  static std::map<std::string, RecordingPtr> kept;
  RecordingPtr& recording = kept[name];
  if (!recording) recording = record_file(story_named(name, stories).value());
  return *recording;
}

TimelinePicture picture_of(const Recording& recording, Scale scale, float width, float height, Theme theme,
                           bool details = false) {
  const Look look(theme);
  const FontMetrics metrics(16);
  const Axis axis = recording.scene.axis(scale);
  TimelineInput input{.recording = recording,
                      .axis = axis,
                      .look = look,
                      .metrics = metrics,
                      .width = width,
                      .height = height,
                      .details = details};
  input.view.fit_all(axis);
  if (!recording.run.violations.empty()) input.cursor = recording.run.violations.front().at;
  return paint_timeline(input);
}

const std::vector<std::pair<Scale, bool>> ways_to_look = {{Scale::linear, false},    {Scale::linear, true},
                                                          {Scale::steps, false},     {Scale::steps, true},
                                                          {Scale::compressed, false}, {Scale::compressed, true}};

/// Any part of the line is in the box.
bool crosses(const Primitive& line, const Area& box) {
  float from = 0, to = 1;
  const auto cut = [&](float start, float by, float low, float high) {
    if (by == 0) return low < start && start < high;
    const float a = (low - start) / by, b = (high - start) / by;
    from = std::max(from, std::min(a, b));
    to = std::min(to, std::max(a, b));
    return from < to;
  };
  return cut(line.area.left, line.area.right - line.area.left, box.left, box.right) &&
         cut(line.area.top, line.area.bottom - line.area.top, box.top, box.bottom);
}

/// How many labels on the plot have these words.
std::size_t told(const std::string& story, const std::string& words, Scale scale = Scale::linear) {
  const Recording& recording = recorded(story);
  const TimelinePicture picture = picture_of(recording, scale, 1600, 1000, Theme::dark);
  std::size_t count = 0;
  for (const Primitive& p : picture.sheet.primitives())
    if (p.kind == Primitive::Shape::text && p.area.left > picture.layout.plot.left &&
        picture.sheet.words_of(p).find(words) != std::string_view::npos)
      ++count;
  return count;
}

std::string reason_of_story(const std::string& name) { return describe(recorded(name).cause); }

std::string role_words(const Recording& recording, const std::string& process, TrueTime at) {
  for (const Lane& lane : recording.scene.lanes) {
    if (recording.trace().name_of(lane.process) != process) continue;
    std::string words;
    for (const Item& item : lane.roles.items())
      if (item.begin <= at.ns() && at.ns() < item.end)
        words = static_cast<RoleLook>(item.look) == RoleLook::master
                    ? "master"
                    : "replica of " + std::string(recording.trace().name_of(ProcessId(item.ref)));
    return words;
  }
  return "no such lane";
}

}  // namespace

TEST_CASE("no label of any story lies on another one", "[picture][catalogue]") {
  const FontMetrics metrics(16);
  for (const auto& [name, recording] : catalogue())
    for (const auto& [scale, details] : ways_to_look) {
      const TimelinePicture picture = picture_of(*recording, scale, 950, 640, Theme::dark, details);
      std::vector<std::pair<Area, std::string>> labels;
      for (const Primitive& p : picture.sheet.primitives()) {
        if (p.kind != Primitive::Shape::text || p.area.left < picture.layout.plot.left) continue;
        const std::string words(picture.sheet.words_of(p));
        if (words.size() < 2) continue;
        labels.push_back({{p.area.left, p.area.top, p.area.left + metrics.width(p.face, words),
                           p.area.top + metrics.height(p.face) * 0.8F},
                          words});
      }
      for (std::size_t i = 0; i < labels.size(); ++i)
        for (std::size_t j = i + 1; j < labels.size(); ++j) {
          CAPTURE(name, scale, labels[i].second, labels[j].second);
          CHECK_FALSE(labels[i].first.overlaps(labels[j].first));
        }
    }
}

TEST_CASE("no label of any story is crossed by what is drawn over it", "[picture][catalogue]") {
  const FontMetrics metrics(16);
  const Look look(Theme::dark);
  std::map<std::string, RecordingPtr> all_stories = catalogue();
  // It has more lanes than fit, so the overview's edge crosses one.
  all_stories["cache-second-look"] = record_file(story_named("cache-second-look", stories).value());
  for (const auto& [name, recording] : all_stories)
    for (const auto& [scale, details] : ways_to_look) {
      const TimelinePicture picture = picture_of(*recording, scale, 950, 640, Theme::dark, details);
      const std::span<const Primitive> all = picture.sheet.primitives();
      for (std::size_t i = 0; i < all.size(); ++i) {
        const Primitive& text = all[i];
        if (text.kind != Primitive::Shape::text || text.area.left < picture.layout.plot.left) continue;
        if (text.area.top < picture.layout.ruler.bottom || text.area.top > picture.layout.plot.bottom) continue;
        const std::string words(picture.sheet.words_of(text));
        if (words.size() < 2) continue;
        const Area box{text.area.left, text.area.top + 2, text.area.left + metrics.width(text.face, words),
                       text.area.top + metrics.height(text.face) * 0.8F};
        for (std::size_t j = i + 1; j < all.size(); ++j) {
          const Primitive& line = all[j];
          if (line.kind != Primitive::Shape::line && line.kind != Primitive::Shape::dashed) continue;
          if (line.colour == look.accent.faded(0.9)) continue;  // the cursor
          CAPTURE(name, scale, words);
          CHECK_FALSE(crosses(line, box));
        }
      }
    }
}

TEST_CASE("a bar that is too short for its holder's name has it beside", "[picture][catalogue]") {
  const Recording& recording = recorded("losers-prolong-the-lock");
  const TimelinePicture picture = picture_of(recording, Scale::linear, 950, 640, Theme::light);
  bool found = false;
  for (const Primitive& p : picture.sheet.primitives())
    found =
        found || (p.kind == Primitive::Shape::text && p.face == Face::strong && picture.sheet.words_of(p) == "alice" &&
                  picture.layout.strips.contains({p.area.left, p.area.top + 1}));
  CHECK(found);
}

TEST_CASE("a key that a node came back with has its name", "[picture][catalogue]") {
  CHECK(told("snapshot-brings-back-a-released-lock", "alice's key") == 6);  // both bars, the lock's strip and three steps
}

TEST_CASE("many overlaps that share their pixels are counted", "[picture][catalogue]") {
  CHECK(told("frozen-master-continues", " times") > 0);
}

TEST_CASE("readers who share a lock are no danger, and their keys in no doubt", "[picture][catalogue]") {
  CHECK(told("redisson-dead-reader", "up to 3 share it") == 1);
  CHECK(told("redisson-dead-reader", " holders,") == 0);
  CHECK(told("curator-readers", "key unavailable") == 0);
  CHECK(told("redisson-late-reader", "alice and bob both hold it") == 1);
}

TEST_CASE("a replica that follows its master's deletion is no danger, one that takes the key from a holder is",
          "[picture][catalogue]") {
  CHECK(told("wait-all-replicas", "deleted by m") == 0);
  CHECK(told("failover-loses-the-lock", "deleted by r1") == 0);
  CHECK(told("restart-before-detection", "deleted by m") == 2);
  CHECK(told("getset-late-del", "deleted by alice", Scale::compressed) == 1);
}

TEST_CASE("what the servers forgot for a while is told apart from what they lost", "[picture][catalogue]") {
  CHECK(told("failover-keeps-the-lock", "key unavailable") == 1);
  CHECK(told("failover-loses-the-lock", "key lost, stale holder for 10 s") == 1);
}

TEST_CASE("no picture of any story needs more than five thousand primitives", "[picture][catalogue]") {
  for (const auto& [name, recording] : catalogue())
    for (const Scale scale : {Scale::linear, Scale::steps, Scale::compressed}) {
      CAPTURE(name, scale);
      CHECK(picture_of(*recording, scale, 1600, 1000, Theme::light, true).sheet.primitives().size() <= 5'000);
    }
}

TEST_CASE("a story in which two are inside tells how that came about", "[picture][catalogue][reason]") {
  for (const auto& [name, recording] : catalogue()) {
    if (!recording->headline) continue;
    const Violation& told = recording->run.violations[*recording->headline];
    if (told.check != Check::mutual_exclusion) continue;
    CAPTURE(name, told.text);
    CHECK_FALSE(recording->cause.reason.empty());
  }
}

TEST_CASE("a picture rounds each time of a violation, and no name", "[picture][catalogue]") {
  for (const auto& [name, recording] : catalogue())
    for (const Violation& violation : recording->run.violations) {
      CAPTURE(name);
      CHECK(violation.times.front().size > 0);
      CHECK(short_text_of(violation) == exports::with_short_times(violation.text));
    }
  Violation violation;
  append_text(violation, "{} waited {} from {}.", "cron {} 1.234 s", Duration(2004ms), TrueTime(10124ms));
  CHECK(short_text_of(violation) == "cron {} 1.234 s waited 2 s from 10.1 s.");
}

TEST_CASE("the reason is what the story is about", "[picture][catalogue][reason]") {
  const auto tells = [](const std::string& story, const std::string& words) {
    CAPTURE(story, reason_of_story(story));
    CHECK(reason_of_story(story).find(words) != std::string::npos);
  };
  tells("redlock-pause-after-check", "alice pauses in the critical section for 15 s");
  tells("redlock-clock-jump", "C's clock jumps 10 s forward; (4) at 1.000 s, alice's key expires on C");
  tells("failover-loses-the-lock", "s1 promotes r1 to master, but r1 lacks alice's key");
  tells("reshard-source-fails-over", "at 5.000 s, A crashes");
  tells("reshard-source-fails-over", "A has migrated keys to B");
  tells("reshard-target-fails-over", "at 5.000 s, B crashes");
  tells("reshard-target-fails-over", "on A, bob's SET NX PX fails with an error (ASK)");
  tells("evicted-lock", "evicts alice's key");
  tells("setnx-crashed-holder", "alice crashes");
  tells("getset-clock-skew", "bob's clock is 12 s ahead");
  tells("getset-clock-skew", "bob's GETSET overwrites alice's key");
  tells("getset-late-del", "alice's DEL deletes bob's key");
  tells("get-then-del", "alice's DEL deletes bob's key");
  tells("flash-sale-blind-del", "shop-7-2's DEL deletes shop-3-18's key");
  tells("losers-prolong-the-lock", "bob's PEXPIRE sets the TTL of alice's key");
  tells("getset-late-loser", "carol's GETSET overwrites bob's key without a TTL; carol stops trying");
  tells("overrun", "at 10.000 s, alice's lease expires");
  tells("redisson-cut-off", "at 11.000 s, a network partition stops messages between redis and alice for 40 s");
  tells("redisson-cut-off", "times out after 3 s, undelivered");
  tells("redisson-fair-clock", "dave's clock is 660 s ahead");
  tells("redisson-latch", "loader-1");
  tells("setnx-crashed-holder", "alice's SETNX creates the key without a TTL");
  tells("promoted-replica-clock-behind", "is 20 s behind");
  tells("promoted-replica-clock-behind", "at 30.001 s, alice's key expires on r1");
  tells("redlock-orphan-votes-block", "since alice's key exists");
}

TEST_CASE("a node's lane knows what the node takes itself for", "[picture][catalogue]") {
  const Recording& recording = recorded("failover-loses-the-lock");
  CHECK(role_words(recording, "m", TrueTime(0s)) == "master");
  CHECK(role_words(recording, "r1", TrueTime(1s)) == "replica of m");
  CHECK(role_words(recording, "r1", TrueTime(8s)) == "master");
  CHECK(role_words(recording, "r2", TrueTime(9s)) == "replica of r1");
}

TEST_CASE("a replica's copy of a key has the colour of the client that set it", "[picture][catalogue]") {
  const Recording& recording = recorded("failover-keeps-the-lock");
  std::size_t copies = 0;
  for (std::size_t i = 0; i < recording.story.keys.size(); ++i) {
    const exports::KeyLease& key = recording.story.keys[i];
    if (role_words(recording, std::string(recording.trace().name_of(key.node)), key.life.begin) == "master") continue;
    ++copies;
    CHECK(recording.trace().role_of(recording.scene.key_owners[i]) == Role::client);
  }
  CHECK(copies > 0);
}

TEST_CASE("whoever is inside without a key on the servers is in doubt, nobody else", "[picture][catalogue]") {
  const auto doubts = [](const std::string& story, const std::string& client) {
    const Recording& recording = recorded(story);
    for (const Lane& lane : recording.scene.lanes)
      if (recording.trace().name_of(lane.process) == client) return lane.doubts.items().size();
    return std::size_t{99};
  };
  CHECK(doubts("evicted-lock", "alice") == 1);
  CHECK(doubts("evicted-lock", "bob") == 0);
  CHECK(doubts("failover-loses-the-lock", "alice") == 1);
  CHECK(doubts("redlock-clock-jump", "alice") == 1);
  CHECK(doubts("redlock-clock-jump-outside-quorum", "alice") == 0);
  CHECK(doubts("redlock-calm", "worker-1") == 0);
}

TEST_CASE("a stretch is counted", "[picture][range]") {
  const Recording& recording = recorded("redlock-pause-after-check");
  const RangeStats all = stats_of(recording, TrueTime(), recording.trace().end());
  CHECK(all.facts == recording.fact_count());
  CHECK(all.sent == recording.story.trips.size());
  CHECK(all.violations == recording.run.violations.size());
  REQUIRE(all.clients.size() == 2);
  CHECK(all.clients[0].granted == 1);
  CHECK(all.too_many_inside == recording.run.violations.front().lasted);
  CHECK(all.somebody_inside > all.too_many_inside);
  const RangeStats before = stats_of(recording, TrueTime(), recording.run.violations.front().at - 1ms);
  CHECK(before.violations == 0);
  CHECK(before.too_many_inside == Duration(0));
  CHECK(before.facts < all.facts);
  const Recording& readers = recorded("curator-readers");
  CHECK(stats_of(readers, TrueTime(), readers.trace().end()).too_many_inside == Duration(0));
}

TEST_CASE("the legend explains every sign that is drawn, and draws each", "[picture][legend]") {
  const Look look(Theme::dark);
  Signs seen;
  for (const auto& [name, recording] : catalogue())
    seen |= picture_of(*recording, Scale::compressed, 1300, 900, Theme::dark, true).signs;
  CHECK(seen.count() > quick::or_full(25U, 40U));
  for (std::size_t i = 0; i < seen.size(); ++i) {
    const auto sign = static_cast<Sign>(i);
    CAPTURE(i);
    CHECK_FALSE(explain(sign).empty());
    Sheet sheet;
    paint_sign(sheet, look, 16, {0, 0}, sign);
    CHECK_FALSE(sheet.empty());
  }
}

}  // namespace lockstep::picture
