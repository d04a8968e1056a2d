// The failure rate over a slider's range, by the names of the controls.
#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>
#include <sstream>

#include "sim/program/common/command_line.hpp"
#include "sim/program/common/commands.hpp"
#include "sim/report/chart_scale.hpp"
#include "sim/report/plain_numbers.hpp"
#include "sim/search/explain/explain.hpp"
#include "tests/viz/support.hpp"

namespace lockstep::viz {
namespace {

struct Plotter : Viewer {
  explicit Plotter(const std::string& story) : Viewer(story) { act("panel.lab"); }

  void act(const std::string& action, const std::string& argument = "") {
    REQUIRE(perform(action, argument));
    settle();
  }
  void push(const std::string& control) {
    REQUIRE(click(control));
    settle();
  }
  /// Each with its value as the label, and as the detail what hovering over it says.
  std::vector<Offer> points() { return app().actions().find("lab.plot-point")->offers(model()); }
  std::string words_at(const std::string& value) {
    for (const Offer& point : points())
      if (point.label == value) return point.detail;
    return "no such point";
  }
  bool fails() { return !model().recording->run.violations.empty(); }
};

bool says(const std::string& words, std::string_view part) {
  UNSCOPED_INFO(words);
  return words.find(part) != std::string::npos;
}

constexpr const char* random_work = R"(/clients/alice/does/2/work={"uniform": ["1s", "14s"]})";

TEST_CASE("the plot has the counts and intervals of lockstep sweep") {
  Plotter viewer("overrun");
  viewer.act("lab.set", random_work);
  viewer.push("lab/algorithm.ttl/plot");
  viewer.save_png(artefact("lab-plot.png"));
  const std::vector<Offer> points = viewer.points();
  REQUIRE(points.size() == 21);
  std::string vary;
  for (const Offer& point : points) vary += (vary.empty() ? "/algorithm/ttl=" : ",") + point.label;

  std::stringstream out, err;
  const Console console{.out = out, .err = err};
  REQUIRE(run_command_line({"sweep", catalogue("overrun"), "--with", random_work, "--vary", vary, "--json"},
                           {.console = console, .program_folder = "", .commands = all_commands()}) == 0);
  int mixed = 0;
  for (const Offer& point : points) {
    std::string line;
    std::getline(out, line);
    const Json any = Json::parse(line).at("checks").at("any");
    const Json& share = any.at("per_run");
    const Estimate rate{share.at("value"), {share.at("low"), share.at("high")}};
    CHECK(says(point.detail, fmt::format("{} of 1000 runs fail: {}.", any.at("runs").get<int>(), percent(rate))));
    mixed += rate.value > 0 && rate.value < 1 ? 1 : 0;
  }
  CHECK(mixed >= 3);
}

TEST_CASE("a click on a point sets the slider and a failing seed, and only another change restarts the plot") {
  Plotter viewer("overrun");
  viewer.act("lab.set", random_work);
  viewer.act("lab.plot", "/algorithm/ttl");
  const std::string rare = "12.6s", before = viewer.words_at(rare);
  viewer.act("lab.set", "/algorithm/ttl=" + rare);
  REQUIRE_FALSE(viewer.fails());
  viewer.act("lab.undo");

  REQUIRE(viewer.click("lab/plot/" + rare));
  viewer.settle();
  CHECK(viewer.model().recording->scenario.algorithm.ttl == 12600ms);
  CHECK(viewer.fails());
  CHECK(viewer.words_at(rare) == before);
  viewer.act("lab.undo");
  CHECK(viewer.model().recording->scenario.algorithm.ttl == 10s);
  CHECK(viewer.model().recording->run.seed == 1);

  viewer.act("lab.set", "/clients/alice/does/2/work=14s");
  CHECK(viewer.words_at(rare).starts_with("1000 of 1000 runs fail"));
  viewer.push("lab/algorithm.ttl/plot");
  CHECK(viewer.find("lab/plot") == nullptr);
}

TEST_CASE("where no seed fails, the plot calls nothing safe that the green mark does not", "[exhaustive]") {
  Plotter viewer("etcd-pause");
  viewer.push("lab/explain");
  REQUIRE(viewer.find("lab/algorithm.ttl/safe") != nullptr);
  viewer.act("lab.plot", "/algorithm/ttl");
  viewer.save_png(artefact("lab-plot-lucky.png"));
  const Scenario scenario = viewer.model().recording->scenario;
  const Explanation explanation = explain(scenario, failures_in(viewer.model().recording->run).at(0));
  const Threshold& threshold = explanation.thresholds.back();
  REQUIRE(threshold.pointer == "/algorithm/ttl");
  const double safe = number_of(threshold.quantity, threshold.any_timing.value().safe.value());
  std::string lucky;
  for (const Offer& point : viewer.points()) {
    const bool is_green = lockstep::number_of(Json(point.label)).value() >= safe;
    CHECK(says(point.detail, "No failure was found at other timings") == is_green);
    if (!point.detail.starts_with("0 of")) continue;
    CHECK(says(point.detail, "0 of 1000 runs fail: below 0.37 %"));
    if (!is_green) lucky = point.label;
  }
  REQUIRE(says(viewer.words_at(lucky), "Not safe"));
  viewer.push("lab/plot/" + lucky);
  CHECK_FALSE(viewer.fails());
  const Duration ttl = viewer.model().recording->scenario.algorithm.ttl;
  viewer.push("lab/plot/timing");
  CHECK(viewer.fails());
  CHECK(viewer.model().recording->scenario.algorithm.ttl == ttl);
}

TEST_CASE("a backward clock step is not blamed for what a forward one does") {
  Plotter viewer("server-clock-jump");
  viewer.act("lab.plot", "/faults/0/by");
  const std::vector<Offer> points = viewer.points();
  CHECK(points.back().detail.starts_with("1000 of 1000 runs fail"));
  CHECK(points.front().detail.starts_with("0 of 1000 runs fail"));
  CHECK_FALSE(says(points.front().detail, "Not safe"));
}

TEST_CASE("invalid runs, runs without a grant and runs that end during a pause are no passes") {
  Plotter viewer("gc-pause");
  viewer.act("lab.plot", "/duration");
  CHECK(says(viewer.points().front().detail, "Cannot be run: expected a time before the end of the run"));
  viewer.act("lab.set", "/clients/bob/starts=1s");
  CHECK(says(viewer.points().front().detail, "0 of 1000 runs fail. 1000 are inconclusive: they end during a pause"));
  viewer.save_png(artefact("lab-plot-grey.png"));

  viewer.open(catalogue("overrun"));
  CHECK(viewer.points().empty());
  viewer.act("lab.set", "/network/loss=0.5");
  viewer.act("lab.plot", "/network/loss");
  CHECK(says(viewer.words_at("1.0"), "0 of 1000 runs fail. 1000 are inconclusive: nobody acquires the lock"));
}

TEST_CASE("the plot is opened and used by keyboard alone") {
  Viewer viewer("overrun");
  const auto enter = [&viewer](const char* text) {
    viewer.frames(3);
    ImGui::GetIO().AddInputCharactersUTF8(text);
    viewer.frames(3);
    REQUIRE(viewer.press("Enter"));
    viewer.settle();
  };
  REQUIRE(viewer.press("Shift+F"));
  enter("bob work");
  const Control* plot = viewer.app().marks().find("lab/plot");
  REQUIRE(plot != nullptr);
  CHECK(plot->area.bottom < 900);
  REQUIRE(viewer.press("Ctrl+P"));
  enter("go to a point");
  enter("96ms");
  CHECK(viewer.model().recording->scenario.clients.at(1).does.at(2).duration.base() == 96ms);
}

TEST_CASE("a slow plot fills in every point while frames go on, and can be closed") {
  Plotter viewer("gc-pauses");
  REQUIRE(viewer.perform("lab.plot", "/algorithm/ttl"));
  while (viewer.points().back().detail == "No runs yet.") viewer.frames(1);
  CHECK(viewer.app().is_busy());
  for (const Offer& point : viewer.points()) CHECK_FALSE(says(point.detail, "of 1000 runs"));
  viewer.act("lab.plot", "/algorithm/ttl");
  CHECK(viewer.points().empty());
  viewer.act("lab.plot", "/algorithm/fencing");
  CHECK(says(viewer.model().notice, "expected a slider"));
}

}  // namespace
}  // namespace lockstep::viz
