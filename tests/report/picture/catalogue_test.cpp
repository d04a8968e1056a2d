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

std::string reason_of_story(const std::string& name) { return recorded(name).reason; }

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
  CHECK(told("snapshot-brings-back-a-released-lock", "alice's key") == 4);  // both bars, the lock's strip and a step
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
    CHECK_FALSE(recording->reason.empty());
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
  CHECK(reason_of_story("redlock-pause-after-check").find("alice was paused from") == 0);
  CHECK(reason_of_story("redlock-clock-jump").find("C's clock jumped 10 s ahead") != std::string::npos);
  CHECK(reason_of_story("failover-loses-the-lock").find("r1 became master at") != std::string::npos);
  CHECK(reason_of_story("reshard-source-fails-over").find("A was down from 5.000 s on; ") == 0);
  CHECK(reason_of_story("reshard-source-fails-over").find("alice's key had migrated to B at") != std::string::npos);
  CHECK(reason_of_story("reshard-target-fails-over").find("B was down from 5.000 s on; the lock's slot was still migrating") ==
        0);
  CHECK(reason_of_story("evicted-lock").find("evicted alice's key") != std::string::npos);
  CHECK(reason_of_story("setnx-crashed-holder").find("alice crashed at") == 0);
  const auto tells = [](const std::string& story, const std::string& words) {
    CAPTURE(story, reason_of_story(story));
    CHECK(reason_of_story(story).find(words) != std::string::npos);
  };
  tells("redlock-clock-jump", "with its key on A, B and C; alice's key expired on ");
  CHECK(reason_of_story("restart-before-detection").find("with its key on") == std::string::npos);
  tells("getset-clock-skew", "bob, whose clock was 12 s ahead, overwrote alice's key");
  tells("getset-late-del", "alice, whose own lease had expired, deleted bob's key");
  tells("get-then-del", "alice, whose own lease had expired, deleted bob's key");
  tells("flash-sale-blind-del", "shop-7-2, which had not acquired the lock, deleted shop-3-18's key");
  tells("losers-prolong-the-lock", "attempts by bob reset the key's TTL");
  tells("getset-late-loser", "carol's acquire took effect at 19.105015 s and was answered, but did not return the lock");
  tells("overrun", "alice's lease expired at 10.000 s; bob acquired the lock at 10.12");
  tells("redisson-cut-off", "alice was partitioned from 11.000 s to 51.000 s; alice acquired");
  tells("redisson-cut-off", "got no result from redis in time; alice's lease expired");
  tells("redisson-fair-clock", "bob waited for a notification from redis from 1.006015 s to 30.00");
  tells("redisson-latch", "loader-1 last wrote the lock at 9.1");
  tells("setnx-crashed-holder", "alice's key, which had no TTL, remained on redis from 0.001005 s until the end of the run");
  tells("promoted-replica-clock-behind",
        "alice's key remained on r1, whose clock was 20 s behind, from 0.001");
  tells("redlock-orphan-votes-block", "alice's key remained on C, D and E from");
  tells("redlock-orphan-vote",
        "alice's request did not reach E until 0.510005 s, after alice had finished");
  tells("redlock-orphan-vote", "C and D were down");
  tells("redlock-partition-while-held", "its release failed (node_timeout is 50 ms); alice's key remained on A, C, D and 2 others");
  tells("snapshot-brings-back-a-released-lock",
        "redis restarted at 4.000 s and restored alice's key, which alice had released");
  tells("sentinels-in-tilt", "s1 and s2 started no failover while in TILT mode");
  tells("redlock-majority-crash", "C, D and E were down from 1.000 s to 11.000 s");
  tells("etcd-late-unlock", "alice sent a release at 1.012010 s, but n2 did not delete its key until 11.903 s");
  tells("node-redlock-expired-grant", "bob's lease had already expired when its acquire returned");
  tells("node-redlock-tie", "alice and bob sent no request for the lock from 0.00");
  tells("redlock-py-frozen-server", "B was paused from 5.000 s to 25.000 s; no attempt by worker-");
  tells("spring-late-unlock", "alice sent a release at 1.0");
  tells("redisson-redlock-late-expire", "alice renewed bob's keys at 7.0");
  tells("redlock-net-taken-again", "alice was paused from 4.900 s to 12.900 s; its lease expired at 9.898 s");
  CHECK(reason_of_story("packet-delay").find("in flight for 90 s") != std::string::npos);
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
