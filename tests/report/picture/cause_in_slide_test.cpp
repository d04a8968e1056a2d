// What a cause says in words must be labelled among the lanes of its slide.
#include <catch2/catch_test_macros.hpp>
#include <regex>

#include "lab/report/picture/excerpt.hpp"
#include "lab/report/picture/still.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/reader.hpp"
#include "sim/check/conclusion.hpp"
#include "tests/support/quick.hpp"

namespace lockstep::picture {
namespace {

const std::string slide_catalogue = std::string(LOCKSTEP_SOURCE_DIR) + "/scenarios";

RecordingPtr slide_recording(const std::string& file) { return record(read_scenario_file(file).scenario.value()); }
RecordingPtr named_recording(const std::string& name) {
  return slide_recording(story_named(name, slide_catalogue).value());
}

/// Of the lanes alone, one a line: the heading quotes the cause.
std::string labels_of_slide(const Recording& recording) {
  const Still still = draw_still(recording, {.occasion = Occasion::slide});
  std::string labels;
  bool is_in_lanes = false;
  for (const Primitive& one : still.sheet.primitives()) {
    is_in_lanes |= one.kind == Primitive::Shape::clip;
    if (is_in_lanes && one.kind == Primitive::Shape::text) labels += std::string(still.sheet.words_of(one)) + '\n';
  }
  return labels;
}

bool has_match(const std::string& text, const char* pattern) { return std::regex_search(text, std::regex(pattern)); }

TEST_CASE("slides: what the cause of each catalogue scenario names is in its slide") {
  const std::pair<const char*, const char*> words_and_labels[] = {
      {" pauses? ", "paused"},
      {"(is|are) suspended", "suspended"},
      {"crash(es)?[ ,;]|loses? power", "down|crashes|loses power"},
      {"clock (jumps|is|runs)", "clock"},
      {"network partition", "partition"},
      {"stalls", "stall"},
      {"promotes", "master|elected|leader"},
      {"evicts", "evict"},
      {"x delay", "slow|delay"},
  };
  std::size_t causes = 0, labelled = 0;
  for (const std::string& file : quick::sample(scenarios_below(slide_catalogue).files, 10)) {
    const RecordingPtr recording = slide_recording(file);
    if (recording->cause.steps.empty()) continue;
    const std::string cause = describe(recording->cause);
    ++causes;
    const std::string labels = labels_of_slide(*recording);
    INFO(stem_of(file) << ": " << cause << "\n" << labels);
    for (const auto& [words, label] : words_and_labels) {
      if (!has_match(cause, words)) continue;
      INFO(words);
      CHECK(has_match(labels, label));
      ++labelled;
    }
    const Excerpt excerpt(*recording, Occasion::slide);
    for (const ProcessId process : recording->cause.processes)
      if (process && recording->trace().role_of(process) == Role::client) {
        INFO(recording->trace().name_of(process));
        CHECK(excerpt.folding.is_hidden[recording->scene.lane_of[process.value]] == 0);
      }
    if (harm_of(recording->run.violations) == Harm::data && has_match(recording->conclusion, "stale|lost up|oversold"))
      CHECK(has_match(labels, "stale write|lost update|oversold"));
  }
  CHECK(causes > quick::or_full(6U, 120U));
  CHECK(labelled > quick::or_full(4U, 80U));
}

TEST_CASE("slides: no label is cut off, nor on a handout or a page") {
  std::vector<std::string> files = quick::sample(scenarios_below(slide_catalogue).files, 10);
  files.push_back(story_named("aof-everysec-power-loss", slide_catalogue).value());  // two locks and five lanes
  for (const std::string& file : files) {
    const RecordingPtr recording = slide_recording(file);
    for (const Occasion occasion : {Occasion::slide, Occasion::handout, Occasion::page}) {
      const Still still = draw_still(*recording, {.occasion = occasion});
      std::vector<float> edges = {still.height};
      for (const Primitive& one : still.sheet.primitives()) {
        if (one.kind == Primitive::Shape::clip) edges.push_back(std::min(edges.back(), one.area.bottom));
        if (one.kind == Primitive::Shape::unclip) edges.pop_back();
        if (one.kind != Primitive::Shape::text) continue;
        INFO(stem_of(file) << ", " << name_of(occasion) << ": " << still.sheet.words_of(one));
        CHECK(one.area.top + still.metrics.height(one.face) * 0.8F <= edges.back());
      }
    }
  }
}

TEST_CASE("slides: a deadlock names what each client waits for") {
  const std::string labels = labels_of_slide(*named_recording("for-update-deadlock"));
  CHECK(has_match(labels, "waits for savings"));
  CHECK(has_match(labels, "waits for checking"));
}

TEST_CASE("slides: a rejected attempt has its numbers, and a rejected write the one that it lost to") {
  const std::string discarded = labels_of_slide(*named_recording("redlock-pause-before-check"));
  CHECK(has_match(discarded, "5 of 5 votes, but 15 s have passed"));
  CHECK_FALSE(has_match(discarded, "0 of 5"));
  const std::string fenced = labels_of_slide(*named_recording("fencing"));
  CHECK(has_match(fenced, "bob writes 1 with token 2"));
  CHECK(has_match(fenced, "alice rejected: token 1 < 2"));
}

TEST_CASE("slides: the time in which a clock drifts is not compressed") {
  CHECK(Excerpt(*named_recording("redlock-fast-node"), Occasion::slide).axis.breaks().empty());
}

TEST_CASE("slides: votes and wake-ups have arrows") {
  const auto arrows_of = [](const std::string& name) {
    std::vector<std::size_t> targets;
    for (const RecordingPtr recording = named_recording(name); const Callout& callout : recording->callouts)
      if (!callout.targets.empty()) targets.push_back(callout.targets.size());
    return targets;
  };
  CHECK(arrows_of("raft-split-vote") == std::vector<std::size_t>(5, 1));  // two in the split term, then three
  CHECK(arrows_of("zookeeper-herd") == std::vector<std::size_t>{19, 18, 17, 16});
}

TEST_CASE("slides: the wait behind an orphaned lock has most of the width") {
  const RecordingPtr recording = named_recording("setnx-crashed-holder");
  const Axis axis = Excerpt(*recording, Occasion::slide).axis;
  CHECK(axis.position(static_cast<double>(recording->run.violations.front().at.ns())) - axis.first() <
        axis.length() / 4);
}

}  // namespace
}  // namespace lockstep::picture
