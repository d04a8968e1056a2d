// A newcomer builds the known failures from the first screen, with a mouse and without scrolling.
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <fstream>

#include "sim/services/list/words.hpp"
#include "tests/viz/support.hpp"
#include "viz/panels/editor_sections.hpp"
#include "viz/shell/right_to_left.hpp"

namespace lockstep::viz {
namespace {

using Catch::Matchers::ContainsSubstring;

class MouseUser : public Viewer {
 public:
  MouseUser() : Viewer("", 1366, 760) {  // a window on a screen of 1366x800
    model().host.catalogue = LOCKSTEP_SOURCE_DIR "/scenarios";
    act("start.open");
    tap({"start/build", "editor/add-client"});
  }

  bool shows(const std::string& control) { return app().marks().find(control) != nullptr; }
  Area area(const std::string& control) {
    INFO(control);
    REQUIRE(shows(control));
    const Area found = app().marks().find(control)->area;
    CHECK(found.bottom <= (model().screens.is_presenting() ? 760.0F : 734.0F));  // above the bottom line
    return found;
  }
  void act(const std::string& action, const std::string& argument = "") {
    REQUIRE(perform(action, argument));
    settle();
  }
  void tap(std::initializer_list<std::string> controls) {
    for (const std::string& control : controls) {
      area(control);
      did(click(control));
    }
  }
  void slide(const std::string& control, float part) {
    did(drag(control, 0.5F, 0.75F, area(control).width() * part, 0));
  }
  void drop(const std::string& tool, const std::string& lane, Duration at) {
    const Area plot = area("timeline/plot"), row = area("lane/" + lane);
    did(drag_to(tool, "timeline/plot", part_of_time(TrueTime(at)),
                (row.top + row.height() / 2 - plot.top) / plot.height()));
  }
  void end_at(const std::string& fault, Duration at) {
    const Area plot = area("timeline/plot");
    REQUIRE(part_of_time(TrueTime(at)) <= 1);
    did(drag(fault, 1, 0.5F, plot.left + plot.width() * part_of_time(TrueTime(at)) - area(fault).right, 0));
  }
  /// Drags the head of the first message of this kind.
  void delay(std::string_view operation, Duration until, const std::string& receiver = "n1") {
    const auto facts = model().trace().facts();
    const auto first = [&](FactKind kind) {
      return std::find_if(facts.begin(), facts.end(), [&](const Fact& fact) {
        return fact.kind == kind && lockstep::name_of(fact.operation) == operation;
      });
    };
    const std::string entry = "message/" + std::to_string(first(FactKind::message_sent) - facts.begin());
    const Area plot = area("timeline/plot"), lane = area("lane/" + receiver);
    for (int y = 0; y < 20 && !shows(entry); y += 4)
      hover("timeline/plot", part_of_time(first(FactKind::message_delivered)->at),
            (lane.top + static_cast<float>(y) - plot.top) / plot.height());
    did(drag_to(entry, "timeline/plot", part_of_time(TrueTime(until)), 0.5F));
  }
  void look(const std::string& name) {
    hover("headline/edits", 5, 0.5F);
    save_png(artefact("built-" + name + ".png"));
    CHECK(part_of_time(TrueTime(Duration(model().recording->scene.last_act))) > 0.5F);
  }
  bool sees(Check check) {
    const auto& all = model().recording->run.violations;
    return std::any_of(all.begin(), all.end(), [&](const Violation& one) { return one.check == check; });
  }
  int gestures() const { return gestures_; }
  const Scenario& scenario() { return model().recording->scenario; }

 private:
  void did(bool was_possible) {
    REQUIRE(was_possible);
    CHECK(++gestures_ <= 15);
    settle();
    frames(1, 0.5);  // so that the next click is no double click
  }

  int gestures_ = 0;
};

TEST_CASE("by mouse: a GC pause, and fencing") {
  MouseUser user;
  user.look("new");
  user.drop("editor/pause", "alice", 1500ms);
  user.end_at("fault/0", 12500ms);
  CHECK(user.sees(Check::stale_write));
  user.tap({"editor/fencing/writes"});
  CHECK(user.sees(Check::mutual_exclusion));
  CHECK_FALSE(user.sees(Check::stale_write));
  user.look("fencing");
}

TEST_CASE("by mouse: Redlock loses one of three keys") {
  MouseUser user;
  user.tap({"editor/lock", "palette/redlock", "editor/partition", "partition/A/alice", "partition/B/n4",
            "partition/B/n5", "partition/add"});
  CHECK_FALSE(user.sees(Check::mutual_exclusion));
  SECTION("to a clock jump") {
    user.drop("editor/clock", "n3", 1300ms);
    CHECK(user.sees(Check::lease_overlap));
    user.look("clock-jump");
  }
  SECTION("to a restart without persistence") {
    user.drop("editor/crash", "n3", 800ms);
    user.end_at("fault/1", 1600ms);
    CHECK(user.sees(Check::lease_overlap));
    user.tap({"editor/section/servers"});
    user.look("restart");
    user.tap({"editor/persistence/always"});
    CHECK_FALSE(user.sees(Check::mutual_exclusion));
  }
}

TEST_CASE("by mouse: a Sentinel failover loses the lock") {
  MouseUser user;
  user.slide("lab/clients.alice.does.2.work", 0.14F);
  user.tap({"editor/section/servers"});
  CHECK_FALSE(user.shows("editor/add-node"));
  user.tap({"editor/add-replica", "editor/partition", "partition/A/n1", "partition/B/r1", "partition/add"});
  CHECK_FALSE(user.sees(Check::mutual_exclusion));
  user.drop("editor/crash", "n1", 700ms);
  user.end_at("fault/1", 9s);
  CHECK(user.sees(Check::lease_overlap));
  CHECK_THAT(describe(user.model().recording->cause), ContainsSubstring("r1"));
  user.tap({"editor/section/servers"});
  user.look("failover");
  user.tap({"editor/wait"});
  CHECK_FALSE(user.sees(Check::mutual_exclusion));
}

TEST_CASE("by mouse: the same in eight gestures, by delaying the replication of the grant") {
  MouseUser user;
  user.slide("lab/clients.alice.does.2.work", 0.14F);
  user.tap({"editor/section/servers", "editor/add-replica"});
  user.delay("stream", 9s, "r1");
  user.drop("editor/crash", "n1", 700ms);
  user.end_at("fault/1", 9s);
  CHECK(user.sees(Check::lease_overlap));
  CHECK_THAT(describe(user.model().recording->cause), ContainsSubstring("r1"));
  CHECK(user.gestures() <= 8);
}

TEST_CASE("by mouse: drift alone") {
  MouseUser user;
  user.slide("lab/clients.alice.does.2.work", 0.14F);
  user.tap({"editor/section/clocks", "editor/clocks/n1"});
  CHECK_FALSE(user.sees(Check::mutual_exclusion));
  user.slide("lab/nodes.override.n1.wall_clock.drift_ppm", 0.42F);
  CHECK(user.scenario().faults.empty());
  CHECK(user.sees(Check::lease_overlap));
  user.look("drift");
}

TEST_CASE("by mouse: random latency and loss") {
  MouseUser user;
  user.tap({"editor/section/network", "editor/latency/lognormal"});
  user.slide("lab/network.one_way_delay.lognormal.p99", 0.3F);
  user.slide("lab/network.loss", 0.45F);
  CHECK(user.scenario().network.one_way_delay.quantile(0.99) > 100ms);
  CHECK(user.scenario().network.loss > 0.05);
  user.look("network");
}

TEST_CASE("by mouse: GET, then DEL") {
  MouseUser user;
  user.tap({"editor/lock", "palette/set-get-del"});
  user.delay("DEL", 7s);
  CHECK_FALSE(user.sees(Check::foreign_release));
  user.delay("DEL", 11500ms);
  CHECK(user.sees(Check::foreign_release));
  user.tap({"editor/fencing/writes"});
  CHECK(user.sees(Check::foreign_release));
  user.look("get-del");
}

TEST_CASE("the view fits an edit when the drag is over, unless the user has zoomed") {
  MouseUser user;
  const View before = user.model().view;
  user.hover("lab/clients.alice.does.2.work");
  compat::set_button(ImGui::GetIO(), 0, true);
  user.frames(2);
  user.hover("lab/clients.alice.does.2.work", 0.65F);
  user.settle();
  REQUIRE(user.model().recording->scene.last_act > 9'000'000'000);
  CHECK(std::abs(user.model().view.end - before.end) < 1);
  compat::set_button(ImGui::GetIO(), 0, false);
  user.settle();
  CHECK(user.model().view.end >
        std::max(before.end, static_cast<double>(user.model().recording->scene.last_act)) * 1.15);
  user.act("view.range", "1s 2s");
  user.tap({"undo"});
  CHECK(std::abs(user.part_of_time(TrueTime(2s)) - 1) < 0.01F);
}

TEST_CASE("the headline names a fault that an edit keeps from firing") {
  MouseUser user;
  user.act("fault.add", R"({"when": {"client": "alice", "sends": "SET NX PX"}, "pause": "alice", "for": "1s"})");
  CHECK_FALSE(user.shows("headline/unfired"));
  user.act("lock.set", "setnx-expire");
  CHECK(user.shows("headline/unfired"));
  CHECK_FALSE(user.model().recording->verdict.is_clean());
  user.act("lab.set", "/algorithm/ttl=1500ms");
  REQUIRE(user.sees(Check::mutual_exclusion));
  CHECK(user.shows("headline/unfired"));
  user.look("unfired");
}

TEST_CASE("a saved file keeps its name, also as a draft, and discarded edits are not offered again") {
  MouseUser user;
  const std::string file = artefact("my-race.json");
  user.act("lab.save", file);
  CHECK(title_of(user.model()) == "my-race");
  user.open(file);
  user.tap({"editor/fencing/writes", "menu", "save-as"});
  CHECK(user.model().palette.text == file);
  user.save_png(artefact("built-save.png"));
  user.tap({"palette/cancel"});
  user.act("start.open");
  user.save_png(artefact("built-start.png"));
  user.tap({"draft/restore"});
  CHECK(title_of(user.model()) == "my-race (edited)");
  CHECK(user.scenario().algorithm.fencing);
  user.tap({"new", "palette/Discard my edits"});
  CHECK(user.model().drafts.earlier.empty());
}

TEST_CASE("a screen has one Undo, one Save and one switch for fencing, and no option without an effect") {
  MouseUser user;
  user.act("lock.set", "redlock");
  user.act("more.toggle");
  for (const EditorSection& section : editor_sections) {
    user.act("editor.section", std::string(section.name));
    for (const char* word : {"Undo", "Save", "reads and writes"}) {
      CAPTURE(section.name, word);
      const auto& all = user.app().marks().buttons();
      CHECK(std::count_if(all.begin(), all.end(),
                          [&](auto& one) { return one.second.find(word) != std::string::npos; }) == 1);
    }
  }
  CHECK(user.find("lab/algorithm.lost_key/left_out") == nullptr);
  user.tap({"editor/renewal"});
  CHECK(user.find("lab/algorithm.lost_key/left_out") != nullptr);
}

TEST_CASE("names in other scripts get their own glyphs") {
  Viewer viewer("gc-pause");
  // Cyrillic is in the text's font, and Armenian only in another. Question marks would be equally wide.
  viewer.perform("lab.set",
                 "/clients/\u0416\u0433\u0561\u056C="
                 R"({"does": [{"work": "1s"}]})");
  viewer.settle();
  const auto width = [&](const char* text) { return viewer.app().metrics().width(Face::strong, text); };
  CHECK(width("\u0416") > width("\u0433"));
  CHECK(width("\u0561") > width("\u056C"));
  const std::vector<FallbackFont> found = find_fallbacks(u"\u0561\u0378", {});  // the second is unassigned
  REQUIRE(found.size() == 1);
  CHECK((found.front().characters == u"\u0561"));
}

TEST_CASE("Hebrew and Arabic names read from right to left") {
  CHECK(in_visual_order("\u05D3\u05DF's key") == "\u05DF\u05D3's key");
  // Qaf, reh, sad: initial, final, and isolated, since reh joins nothing after it.
  CHECK(in_visual_order("read \u0642\u0631\u0635") == "read \uFEB9\uFEAE\uFED7");
  CHECK(in_visual_order("\u0561\u0416\xD8") == "\u0561\u0416\xD8");
}

}  // namespace
}  // namespace lockstep::viz
