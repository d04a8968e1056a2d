// Messages that are delayed and dropped on the timeline.
#include <catch2/catch_test_macros.hpp>

#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "tests/support/quick.hpp"
#include "tests/viz/support.hpp"
#include "viz/rerun/hand.hpp"
#include "viz/shell/imgui_compat.hpp"

namespace lockstep::viz {
namespace {

/// A new scenario in which alice and bob release with GET, then DEL.
struct GetThenDel : Viewer {
  GetThenDel() : Viewer("") {
    act("scenario.new");
    act("client.add");
    act("lock.set", "set-get-del");
    act("lab.set", "/algorithm/ttl=3.5s");
  }

  void act(const std::string& action, const std::string& argument = "") {
    REQUIRE(perform(action, argument));
    settle();
  }
  const Recording& shown() { return *model().recording; }
  bool has_foreign_release() {
    return std::ranges::any_of(shown().run.violations, [](auto& one) { return one.check == Check::foreign_release; });
  }

  Arrow first(const std::string& name) {
    const auto found = std::ranges::find_if(shown().scene.arrows, [&](const Arrow& arrow) {
      return message_name(shown(), shown().story.trips[arrow.trip]) == name;
    });
    REQUIRE(found != shown().scene.arrows.end());
    return *found;
  }

  /// By its head, or by its row in the list that opens there.
  void drag_until(const std::string& name, Duration until, bool by_row = false) {
    const Arrow arrow = first(name);
    const Layout layout = app().timeline().picture().layout;
    const float x = part_of_time(TrueTime(Duration(arrow.arrived))), to = part_of_time(TrueTime(until));
    const float y = (layout.boxes[arrow.to].life - layout.lanes.top) / layout.lanes.height();
    REQUIRE(hover("timeline/plot", x, y));
    REQUIRE((
        by_row ? drag_to("message/" + std::to_string(shown().story.trips[arrow.trip].sent_fact), "timeline/plot", to, y)
               : drag("timeline/plot", x, y, (to - x) * layout.plot.width(), 0)));
    settle();
    CHECK(std::chrono::abs(Duration(first(name).arrived) - until) < 150ms);
  }
};

TEST_CASE("one drag makes the race of GET, then DEL, and fencing does not cure it") {
  GetThenDel viewer;
  CHECK_FALSE(viewer.has_foreign_release());
  viewer.drag_until("DEL", 5s);
  CHECK(viewer.has_foreign_release());
  for (const char* const edit :
       {"/algorithm/fencing=true", "/storage/checks_fencing_token=true", "/clients/alice/does/2/work=3.1s"}) {
    viewer.act("lab.set", edit);
    CHECK(viewer.has_foreign_release());
  }
  CHECK(viewer.shown().story.holds.front().fencing_token == 1);
}

TEST_CASE("a head that is held at the right edge widens the view") {
  GetThenDel viewer;
  viewer.model().view = {0, 4e9};
  viewer.frames(2);
  const Arrow arrow = viewer.first("DEL");
  const Layout layout = viewer.app().timeline().picture().layout;
  const float y = (layout.boxes[arrow.to].life - layout.lanes.top) / layout.lanes.height();
  REQUIRE(viewer.hover("timeline/plot", viewer.part_of_time(TrueTime(Duration(arrow.arrived))), y));
  compat::set_button(ImGui::GetIO(), 0, true);
  viewer.frames(2);
  REQUIRE(viewer.hover("timeline/plot", 1, y));
  viewer.frames(12, 0.1);
  compat::set_button(ImGui::GetIO(), 0, false);
  viewer.frames(3);
  viewer.settle();
  CHECK(Duration(viewer.first("DEL").arrived) > 10s);
}

TEST_CASE("another drag changes or removes the delay of a request or reply, and each is one step to undo") {
  for (const char* const name : {"GET", "reply to GET"}) {
    INFO(name);
    GetThenDel viewer;
    viewer.drag_until(name, 3700ms, true);
    const auto digest = viewer.shown().trace().digest();
    viewer.drag_until(name, 5500ms, true);
    CHECK(viewer.shown().scenario.faults.size() == 1);
    viewer.act("lab.undo");
    CHECK(viewer.shown().trace().digest() == digest);
    viewer.drag_until(name, 2950ms, true);
    CHECK(viewer.shown().scenario.faults.empty());
    for (const char* const wrong : {"", "0 1s", "999999 1s", "20", "x y", "20 -1s"}) {
      viewer.act("fault.delay", wrong);
      CHECK(viewer.model().notice.starts_with("expected"));
    }
  }
}

TEST_CASE("a delay or a drop meets its message, whichever it is") {
  for (const std::string& file : quick::sample(scenarios_below(LOCKSTEP_SOURCE_DIR "/scenarios").files, 12)) {
    const Scenario scenario = read_scenario_file(file).scenario.value();
    const Run before = run(scenario);
    if (before.trace.facts().size() > 20'000) continue;
    const std::vector<exports::Trip> trips = exports::Story(before.trace, before.history).trips;
    for (std::size_t i = 0; i < trips.size(); i += 1 + trips.size() / 7) {
      const Fact& sent = before.trace.facts()[trips[i].sent_fact];
      for (const Json& fault : {delay_message(before.trace, sent, 70ms), drop_message(before.trace, sent)}) {
        INFO(file << ' ' << fault.dump());
        const ReadResult read = read_scenario_json(with_fault(to_json(scenario), fault), file, "");
        CHECK(read.scenario.has_value());
        if (!read.scenario) continue;
        const Run after = run(*read.scenario);
        const exports::Trip met = exports::Story(after.trace, after.history).trips.at(i);
        CHECK((met.sent == sent.at &&
               (met.arrivals.empty() || !met.losses.empty() || met.arrivals.front() >= sent.at + 70ms)));
      }
    }
  }
}

}  // namespace
}  // namespace lockstep::viz
