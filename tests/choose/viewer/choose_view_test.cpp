// "Which TTL do I need?", through its controls.
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>

#include <cmath>
#include "extras/choose/tradeoff_plot.hpp"
#include "extras/choose/viewer/choose_view.hpp"
#include "tests/viz/support.hpp"

namespace lockstep::viz {
namespace {

using Catch::Matchers::ContainsSubstring;

// Every test of the viewer then has the page, as the program has.
static const bool has_page = (register_advice(choose_provider()), true);

static const ChooseView& page_of(Viewer& viewer) {
  REQUIRE(has_page);
  return dynamic_cast<const ChooseView&>(*viewer.app().advice());
}

TEST_CASE("the TTL form: its advice names fields, not flags") {
  CHECK(with_field_labels("10 times as long (--pause), or --pauses. Check --recover-within") ==
        R"(10 times as long ("Pause duration"), or "Pause rate". Check "Recovery time limit")");
  CHECK(with_field_labels("--json -- and --") == "--json -- and --");
}

TEST_CASE("the TTL form: a mistake, a dropped file, the answer, a timeline and the link") {
  Viewer viewer;
  const ChooseView& view = page_of(viewer);
  REQUIRE(viewer.click("choose"));
  REQUIRE(viewer.click("choose/example"));
  REQUIRE(viewer.type("choose/field/recover_within", "soon"));
  viewer.press("Enter");
  viewer.settle();
  REQUIRE(view.answer() != nullptr);
  CHECK(view.answer()->problems.at(0).key == "recover_within");

  REQUIRE(viewer.double_click("choose/field/recover_within", 0.05F));
  viewer.press("Backspace");
  REQUIRE(view.form().text_of("recover_within").empty());
  const std::string examples = std::string(LOCKSTEP_SOURCE_DIR) + "/docs/examples/";
  viewer.session().open_dropped({examples + "jobs.csv", examples + "gc.log"});
  REQUIRE(viewer.click("choose/ask"));
  viewer.settle();
  REQUIRE(view.answer() != nullptr);
  const choose::FormAnswer answer = *view.answer();
  CHECK_THAT(answer.advice.answer, ContainsSubstring("1.3 % of jobs outlast the TTL of 30 s"));
  CHECK(viewer.app().marks().find("choose/plot") != nullptr);
  viewer.save_png(artefact("choose-form.png"));

  const std::vector<chart::Mark> points = chart::paint(tradeoff_plot(answer.system, answer.advice).figure, 380, 0,
                                                       picture::Look(picture::Theme::light), picture::FontMetrics(15))
                                              .marks;
  REQUIRE(points.size() > 10);
  for (const chart::Mark& point : points) {
    CHECK(answer.point_links.at(point.tooltip).starts_with("#v1."));
    CHECK(std::count_if(points.begin(), points.end(), [&](auto& other) {
            return std::hypot(other.area.left - point.area.left, other.area.top - point.area.top) < 10;
          }) == 1);
  }

  REQUIRE(viewer.click("choose/cause/1"));
  viewer.settle();
  CHECK_FALSE(viewer.model().screens.shows_advice());
  CHECK_THAT(viewer.model().recording->scenario.title, ContainsSubstring("The job outlasts the TTL"));
  viewer.save_png(artefact("choose-timeline.png"));
  CHECK_FALSE(viewer.model().recording->run.violations.empty());

  Viewer colleague("", 420, 900);
  colleague.open("https://example.org/choose.html" + answer.link.fragment);
  REQUIRE(page_of(colleague).answer() != nullptr);
  CHECK(page_of(colleague).answer()->advice.answer == answer.advice.answer);
}

}  // namespace
}  // namespace lockstep::viz
