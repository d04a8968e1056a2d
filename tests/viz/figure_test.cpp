// The timeline as a figure that explains: numbered steps, bands, and what is exported.
#include <catch2/catch_test_macros.hpp>
#include <fstream>

#include "lab/report/picture/excerpt.hpp"
#include "lab/report/picture/run_until.hpp"
#include "lab/report/picture/still.hpp"
#include "tests/analysis/faulty_scenarios.hpp"
#include "tests/support/quick.hpp"
#include "tests/viz/support.hpp"

namespace lockstep::viz {
namespace {

/// Reads only what is drawn.
struct FigureReader : Viewer {
  FigureReader() : Viewer("", 1366, 768) {}

  void show(const Scenario& scenario) { show(picture::record(scenario)); }
  void show(RecordingPtr run) {
    app().model.show(std::move(run));
    frames(2);
  }
  const TimelinePicture& figure() { return app().timeline().picture(); }

  Area box_of(const Primitive& text) {
    const float wide = app().metrics().width(text.face, figure().sheet.words_of(text));
    return {text.area.left, text.area.top, text.area.left + wide, text.area.top + app().metrics().height(text.face)};
  }
  const Primitive* text_with(std::string_view words) {
    for (const Primitive& one : figure().sheet.primitives())
      if (one.kind == Primitive::Shape::text && figure().sheet.words_of(one).find(words) != std::string_view::npos)
        return &one;
    return nullptr;
  }
  void click_text(std::string_view words) {
    CAPTURE(words);
    REQUIRE(text_with(words) != nullptr);
    const Area box = box_of(*text_with(words)), all = app().timeline().area();
    REQUIRE(click("timeline", (box.left + box.right) / 2 / all.width(), (box.top + box.bottom) / 2 / all.height()));
    settle();
  }

  /// It is among the lanes, touches no other text, and nothing is drawn over it.
  bool is_legible(const Primitive& text) {
    using Shape = Primitive::Shape;
    const Area box = box_of(text).grown(-0.5F), lanes = figure().layout.lanes;
    const auto covers = [&](const Primitive& other) {
      const Area& at = other.area;
      if (other.kind == Shape::text) return &other != &text && box_of(other).overlaps(box);
      if (&other < &text || other.kind == Shape::clip || other.kind == Shape::unclip) return false;
      if (other.kind == Shape::disc) return Area{at.left, at.top, at.left, at.top}.grown(other.size).overlaps(box);
      return (other.kind != Shape::fill && other.kind != Shape::frame) || at.overlaps(box);
    };
    return lanes.contains({box.left, box.top}) && lanes.contains({box.right, box.bottom}) &&
           std::ranges::none_of(figure().sheet.primitives(), covers);
  }

  /// A short line leads from the step's time, on the lane of its process, to `number`.
  bool is_at_event(const CauseStep& step, const Area& number) {
    const Layout& layout = figure().layout;
    const float x = layout.plot.left + part_of_time(step.at) * layout.plot.width();
    LaneBox lane{layout.lanes.top, layout.lanes.bottom};
    if (step.process) {
      const std::size_t own = model().recording->scene.lane_of[step.process.value];
      const Folding* folding = model().shown_folding();
      lane = layout.boxes[folding != nullptr && folding->shown_as.contains(own) ? folding->shown_as.at(own) : own];
    }
    return std::ranges::any_of(figure().sheet.primitives(), [&](const Primitive& line) {
      const Area& ends = line.area;
      return line.kind == Primitive::Shape::line && std::fabs(ends.left - x) < 1 && lane.top <= ends.top &&
             ends.top <= lane.bottom && number.contains({ends.right, ends.bottom}) &&
             std::hypot(ends.width(), ends.height()) < 130;
    });
  }

  std::size_t crowded = 0;  ///< figures in which only the faults and the violation have their words

  std::size_t check_steps() {
    const std::vector<CauseStep>& steps = model().cause().steps;
    const std::span<const Primitive> all = figure().sheet.primitives();
    CHECK_FALSE(steps.empty());
    const auto says = [this](const Primitive& one, const std::string& words) {
      return one.kind == Primitive::Shape::text && figure().sheet.words_of(one) == words;
    };
    bool is_crowded = false;
    for (std::size_t i = 0; i < steps.size(); ++i) {
      auto number = std::adjacent_find(all.begin(), all.end(), [&](const Primitive& a, const Primitive& b) {
        return says(a, std::to_string(i + 1)) && says(b, steps[i].label);
      });
      const bool is_bare =
          number == all.end() && steps[i].kind != CauseStep::Kind::fault && steps[i].kind != CauseStep::Kind::violation;
      if (is_bare)
        number = std::ranges::find_if(all, [&](const Primitive& one) {
          return says(one, std::to_string(i + 1)) && is_at_event(steps[i], box_of(one));
        });
      is_crowded = is_crowded || is_bare;
      const bool is_drawn = number != all.end();
      CAPTURE(i, steps[i].label, model().editor.is_open);
      CHECK(is_drawn);
      if (!is_drawn) continue;
      CHECK((is_legible(number[0]) && (is_bare || is_legible(number[1]))));
      CHECK(is_at_event(steps[i], box_of(*number)));
    }
    crowded += is_crowded ? 1 : 0;
    return steps.size();
  }
};

void check_generated_figures(std::size_t count) {
  FigureReader reader;
  testing::FaultyScenarios scenarios;
  std::size_t steps = 0;
  for (std::size_t failures = 0; failures < count;) {
    const std::optional<Scenario> scenario = scenarios.next();
    if (!scenario || scenario->nodes.size() > 5 || run(*scenario).violations.empty()) continue;
    CAPTURE(to_json(*scenario).dump());
    reader.app().model.editor.is_open = ++failures % 3 == 0;  // which has a linear axis, and a lane for each server
    reader.show(*scenario);
    steps += reader.check_steps();
  }
  CHECK(steps > 4 * count);
  CHECK(reader.crowded <= count / 25);
}

TEST_CASE("figure: each step of a generated failure is legible at its event") { check_generated_figures(24); }

TEST_CASE("figure: each step of 500 generated failures is legible at its event", "[exhaustive]") {
  check_generated_figures(500);
}

TEST_CASE("figure: each step of the catalogue's failures is legible at its event") {
  FigureReader reader;
  std::size_t steps = 0;
  for (const std::string& file : quick::sample(scenarios_below(LOCKSTEP_SOURCE_DIR "/scenarios").files, 10)) {
    CAPTURE(file);
    reader.show(read_scenario_file(file).scenario.value());
    if (reader.model().recording->headline) steps += reader.check_steps();
  }
  CHECK(steps > quick::or_full(20U, 600U));
  CHECK(reader.crowded == 0);
}

TEST_CASE("figure: a crowded one that has no list of steps keeps their words") {
  const RecordingPtr run = picture::record(
      read_scenario_file(LOCKSTEP_SOURCE_DIR "/scenarios/6-redlock/redlock-pause-after-check.json").scenario.value());
  Cause cause;
  for (int i = 0; i < 16; ++i) {
    cause.steps.push_back(run->cause.steps.front());
    cause.steps.back().label = fmt::format("label {}.", i);
  }
  REQUIRE(cause.steps.front().kind != CauseStep::Kind::fault);
  const auto labels_in = [&](picture::Occasion occasion) {
    const std::string svg = picture::still_svg(*run, {.occasion = occasion, .cause = &cause});
    return std::ranges::count_if(cause.steps, [&](const CauseStep& step) { return svg.contains(step.label); });
  };
  CHECK(labels_in(picture::Occasion::page) == 0);
  CHECK(labels_in(picture::Occasion::bare) == 16);
}

TEST_CASE("figure: a band counts the refused attempts, and opens on a click or zoom") {
  FigureReader reader;
  reader.app().model.editor.is_open = true;  // for a linear axis
  reader.show(testing::two_writers(R"({"algorithm": {"retry_delay": "200ms"}})",
                                   R"({"at": "2s", "pause": "a", "for": "20s"})"));
  const auto refusals = std::ranges::count_if(reader.model().trace().facts(), [](const Fact& one) {
    return one.kind == FactKind::command_executed && one.outcome == Outcome::no && one.at < TrueTime(12s);
  });
  REQUIRE(refusals > 30);
  CHECK(reader.figure().drawn.size() < 20);
  reader.click_text(fmt::format("{} attempts, refused", refusals));
  CHECK(std::ssize(reader.figure().drawn) > refusals);
  reader.perform("select.none");
  reader.frames(2);
  CHECK(reader.text_with("attempts, refused") != nullptr);
  reader.app().model.view = {reader.model().axis.position(6e9), reader.model().axis.position(7e9)};
  reader.frames(2);
  CHECK(reader.text_with("attempts, refused") == nullptr);
  CHECK(reader.figure().drawn.size() >= 4);
}

TEST_CASE("figure: bands leave the zoom of stored views where it was") {
  Viewer viewer("fencing");
  REQUIRE_FALSE(viewer.model().recording->scene.bands.empty());
  // What 0.7.0 saved for 10 s to 15 s, with gaps squeezed.
  CHECK(std::fabs(viewer.model().axis.time(32748333.333333325) - 10e9) < 1e3);
  CHECK(std::fabs(viewer.model().axis.time(52129999.999999985) - 15e9) < 1e3);
}

TEST_CASE("figure: a click on a step or on another violation shows why, also in the export") {
  FigureReader reader;
  reader.open(catalogue("blind-del-cascade"));
  const CauseStep expiry = reader.model().cause().steps.at(1);
  reader.click_text("lease expires");
  CHECK(reader.model().cursor.at == expiry.at);
  CHECK(reader.model().notice == "2. " + timed_text_of(expiry));
  REQUIRE(reader.click("cause/1"));
  CHECK(reader.model().cursor.at < expiry.at);

  const std::vector<Violation>& all = reader.model().recording->run.violations;
  const auto deletion = std::find_if(
      all.begin(), all.end(), [](auto& one) { return one.check == Check::foreign_release && one.at > TrueTime(20s); });
  REQUIRE(deletion != all.end());
  CHECK(reader.text_with("bob's DEL deletes carol's key") == nullptr);
  reader.perform("view.fit");
  reader.frames(2);
  REQUIRE(reader.click("timeline/ruler", reader.part_of_time(deletion->at), 0.8F));
  reader.settle();
  CHECK(reader.text_with("bob's DEL deletes carol's key") != nullptr);
  reader.check_steps();

  reader.perform("export.svg", artefact("figure.svg"));
  const std::string svg(std::istreambuf_iterator<char>(std::ifstream(artefact("figure.svg")).rdbuf()), {});
  CHECK(svg.find("A client deleted another") != std::string::npos);
  CHECK(svg.find("whole run") == std::string::npos);
  reader.perform("figure.png", artefact("figure.png"));
  CHECK(std::filesystem::file_size(artefact("figure.png")) > 20'000);
}

TEST_CASE("figure: an export keeps steps apart that lie within a band") {
  const RecordingPtr run =
      picture::record(read_scenario_file(LOCKSTEP_SOURCE_DIR "/tests/program/causes/two-locks.json").scenario.value());
  const picture::Axis axis = picture::Excerpt(*run).axis;
  const std::vector<CauseStep>& steps = run->cause.steps;
  REQUIRE(steps.size() == 4);
  const auto position = [&axis](const CauseStep& step) { return axis.position(static_cast<double>(step.at.ns())); };
  for (std::size_t i = 1; i < steps.size(); ++i)
    CHECK(position(steps[i]) - position(steps[i - 1]) > axis.length() / 40);
}

TEST_CASE("figure: a server that gets its key later keeps its own lane while the run is short") {
  const RecordingPtr whole = picture::record(
      read_scenario_file(LOCKSTEP_SOURCE_DIR "/tests/program/causes/three-clocks.json").scenario.value());
  const RecordingPtr begun = picture::run_until(*whole, TrueTime(273ms));
  CHECK(std::ranges::max(begun->folding.stands_for) == 3);
}

TEST_CASE("figure: a request names its sender on another lane, and its reply may still come") {
  FigureReader reader;
  reader.open(LOCKSTEP_SOURCE_DIR "/tests/program/causes/third-client.json");
  const RecordingPtr whole = reader.model().recording;
  reader.show(picture::run_until(*whole, whole->cause.steps.back().at));
  CHECK(reader.text_with("write: no reply yet") != nullptr);

  reader.open(catalogue("redlock-restart-without-persistence"));
  const Primitive* label = reader.text_with("SET NX PX: 3 of 5 OK");
  REQUIRE(label != nullptr);
  REQUIRE(label->area.top >
          reader.app().marks().find("lane/alice")->area.bottom - reader.app().timeline().area().top - 8);
  CHECK(reader.figure().sheet.words_of(*label).starts_with("alice's "));
}

TEST_CASE("figure: a key that survives a failover is not called lost, and outlives its holder") {
  FigureReader reader;
  reader.app().model.editor.is_open = true;
  reader.open(LOCKSTEP_SOURCE_DIR "/tests/program/causes/key-survives.json");
  CHECK(reader.text_with("key lost") == nullptr);
  for (const char* words : {"key unavailable", "no holder", "lease would end"})
    CHECK(reader.text_with(words) != nullptr);
}

}  // namespace
}  // namespace lockstep::viz
