// The start screen, clickers, copying, and the controls of the lab and the stage.
#include <imgui.h>

#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "tests/viz/support.hpp"

namespace lockstep::viz {
namespace {

using Catch::Matchers::ContainsSubstring;

void click_each(Viewer& viewer, std::initializer_list<const char*> controls) {
  for (const char* control : controls) {
    INFO(control);
    REQUIRE(viewer.click(control));
    viewer.settle();
  }
}

struct Newcomer : Viewer {
  Newcomer() : Viewer("") {
    model().host.catalogue = LOCKSTEP_SOURCE_DIR "/scenarios";
    model().host.course = LOCKSTEP_SOURCE_DIR "/courses/locks";
    REQUIRE(perform("start.open"));
    settle();
  }
};

TEST_CASE("the start screen plays two clients, and leads on") {
  Newcomer user;
  SECTION("it plays") {
    CHECK(user.model().recording->scenario.clients.size() == 2);
    user.frames(150, 0.1);
    CHECK(user.model().cursor.at > TrueTime());
  }
  SECTION("a clicker alone gets through a lesson") {
    click_each(user, {"start/learn", "course/lesson/expiry"});
    for (int press = 0; press < 40; ++press) user.press("PageDown");
    CHECK(user.app().course().session()->is_at_task());
  }
  SECTION("the form") {
    REQUIRE((user.find("start/choose") != nullptr) == has_advice());
    if (!has_advice()) return;
    click_each(user, {"start/choose"});
    CHECK(user.find("choose/ask") != nullptr);
  }
  SECTION("a lock in Lua") {
    click_each(user, {"start/test"});
    user.settle();
    CHECK_THAT(user.model().edited.edits, ContainsSubstring("lua", Catch::CaseSensitive::No));
  }
}

TEST_CASE("a slider is compared with its value before the drag, and takes a typed value") {
  Viewer viewer;
  const RecordingPtr before = viewer.model().recording;
  click_each(viewer, {"tab/lab"});
  REQUIRE(viewer.hover("lab/algorithm.ttl", 0.5F, 0.75F));
  ImGui::GetIO().MouseDown[0] = true;
  viewer.frames(2);
  for (const float part : {0.6F, 0.7F, 0.9F}) {
    viewer.hover("lab/algorithm.ttl", part, 0.75F);
    viewer.settle();
  }
  ImGui::GetIO().MouseDown[0] = false;
  viewer.settle();
  CHECK(viewer.model().recording->run.violations.empty());
  CHECK(viewer.model().previous == before);

  viewer.frames(60);
  REQUIRE(viewer.double_click("lab/algorithm.ttl", 0.5F, 0.2F));
  viewer.frames(3);
  ImGui::GetIO().AddInputCharactersUTF8("12.5");
  viewer.frames(3);
  viewer.press("Enter");
  viewer.settle();
  CHECK_THAT(viewer.model().edited.edits, ContainsSubstring("12.5") || ContainsSubstring("12500ms"));
}

TEST_CASE("a click restarts one of three servers that crashed together") {
  Viewer viewer("redlock-calm");
  click_each(viewer, {"present", "present/next", "stage/A", "stage/B", "stage/C"});
  SECTION("later") { click_each(viewer, {"present/next"}); }
  SECTION("at once") {}
  click_each(viewer, {"stage/A"});
  CHECK_THAT(viewer.app().presenter().text(),
             !ContainsSubstring("A: crashed") && ContainsSubstring("B: crashed") && ContainsSubstring("C: crashed"));
}

TEST_CASE("the stage names an outage, stops at a cause, and keeps Esc for its menu") {
  Viewer viewer("redlock-calm");
  click_each(viewer, {"present", "present/next"});
  SECTION("outage") {
    click_each(viewer, {"stage/A", "stage/B", "stage/C"});
    viewer.press("End");
    CHECK_THAT(viewer.app().presenter().sentence(), ContainsSubstring("outage", Catch::CaseSensitive::No));
  }
  SECTION("cause") {
    click_each(viewer, {"stage/worker-3"});
    viewer.press("N");
    CHECK_THAT(viewer.app().presenter().sentence(), ContainsSubstring("expires"));
    viewer.press("N");
    CHECK_THAT(viewer.app().presenter().sentence(), ContainsSubstring("mutual exclusion"));
  }
  SECTION("menu") {
    REQUIRE(viewer.click("stage/worker-2", 0.5F, 0.5F, 1));
    REQUIRE(viewer.find("hand/crash") != nullptr);
    viewer.press("Esc");
    viewer.frames(2);
    CHECK(viewer.model().screens.is_presenting());
    CHECK(viewer.app().marks().find("hand/crash") == nullptr);
  }
}

TEST_CASE("the verdict, the narration, an event and a step are copied as text") {
  Viewer viewer;
  click_each(viewer, {"verdicts/copy"});
  CHECK_THAT(ImGui::GetClipboardText(), ContainsSubstring(viewer.model().recording->run.violations.at(0).text));
  click_each(viewer, {"tab/story", "story/copy"});
  CHECK_THAT(ImGui::GetClipboardText(), ContainsSubstring("alice") && ContainsSubstring("expires"));
  viewer.perform("cursor.set", "0s");
  viewer.press("PageDown");
  viewer.perform("text.copy", "event");
  CHECK_THAT(ImGui::GetClipboardText(), ContainsSubstring("alice") && !ContainsSubstring("bob"));
  click_each(viewer, {"present", "present/failure"});
  viewer.press("Ctrl+C");
  CHECK_THAT(ImGui::GetClipboardText(), ContainsSubstring(viewer.app().presenter().sentence()));
}

}  // namespace
}  // namespace lockstep::viz
