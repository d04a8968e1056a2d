// Actions as values and as text, and the screens that they lead to.
#include <catch2/catch_test_macros.hpp>
#include <catch2/generators/catch_generators.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include "tests/viz/support.hpp"

namespace lockstep::viz {
namespace {

TEST_CASE("actions: a typed argument gives the run that its value gives") {
  const auto [intent, text] = GENERATE(table<Intent, std::string>({
      {action::pause_process("bob", {TrueTime(1500ms)}, 2s), "bob 1.5s  2 s"},
      {action::crash_process("bob", {TrueTime(1s)}, {}), "bob 1000000000"},
      {action::place_fault(fault_tools.at(3), "alice", TrueTime(1ms)), "isolate alice 1ms"},
      {action::inject_live({"cut", 1ms, {"alice"}, {"A", "B"}}), "cut 1ms alice A,B"},
      {action::add_partition({{"alice", "A"}, {"B"}}), "alice A / B"},
      {action::set_setting({"/algorithm/ttl", "30s"}), "/algorithm/ttl=30s"},
      {action::set_fencing(Fencing::reads_and_writes), "reads-and-writes"},
      {action::stretch_fault(0, 2s), "0 2s"},
  }));
  INFO(intent.action->name);
  Viewer viewer;
  const auto digest_after = [&viewer](const Intent& one) {
    viewer.app().perform(one);
    viewer.settle();
    return viewer.model().trace().digest();
  };
  const std::uint64_t by_value = digest_after(intent);
  CHECK(digest_after(action::undo()) != by_value);
  CHECK(digest_after(typed(*intent.action, text)) == by_value);
}

TEST_CASE("actions: text that is no argument changes nothing, and is named") {
  Viewer viewer;
  for (const auto& [name, text] : {std::pair("fault.stretch", "first 2s"),
                                   {"fault.move", "first 2s"},
                                   {"select.fact", "first"},
                                   {"view.zoom-in", "first"},
                                   {"lab.toggle", "first"},
                                   {"pane.toggle", "first"}}) {
    INFO(name);
    const View before = viewer.model().view;
    viewer.perform(name, text);
    CHECK_THAT(viewer.model().notice, Catch::Matchers::Matches(R"(expected .*, found "first")"));
    CHECK((viewer.model().view == before && !viewer.model().selected && !viewer.model().edited.can_undo));
  }
}

TEST_CASE("screens: a page covers the scenario's screen, and leaves it as it was") {
  Viewer viewer;
  Screens& screens = viewer.model().screens;
  viewer.app().perform(action::toggle_by_hand());
  screens.open_page<CoursePage>();
  screens.open_page<AdviceForm>();
  CHECK((screens.shows_advice() && !screens.shows_course()));
  viewer.app().perform(action::close_advice());
  CHECK(screens.shows_course());
  screens.close_page<CoursePage>();
  CHECK((screens.is_by_hand() && !screens.shows_page()));
  screens.open_page<AdviceForm>();
  viewer.app().perform(action::open_experiment());
  CHECK(std::holds_alternative<ExperimentScreen>(screens.shown()));
}

TEST_CASE("screens: the start screen does not return with the next step on the stage") {
  Viewer viewer("");
  viewer.model().host.catalogue = LOCKSTEP_SOURCE_DIR "/scenarios";
  viewer.perform("start.open");
  viewer.settle();
  REQUIRE(viewer.model().shows_start());
  viewer.perform("present.stop");
  viewer.perform("present.next");
  CHECK((viewer.model().screens.is_presenting() && !viewer.model().shows_start()));
}

}  // namespace
}  // namespace lockstep::viz
