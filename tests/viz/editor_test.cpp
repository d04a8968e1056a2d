// Building a scenario with the pointer, on a small laptop's screen.
#include <catch2/catch_test_macros.hpp>
#include <catch2/matchers/catch_matchers_string.hpp>
#include <filesystem>

#include "lab/scenario/format/reader.hpp"
#include "tests/viz/support.hpp"

namespace lockstep::viz {
namespace {

using Catch::Matchers::ContainsSubstring;

/// Counts gestures, and uses only controls that are on the screen.
class Student : public Viewer {
 public:
  explicit Student(const std::string& story = "") : Viewer(story, 1366, 768) {
    model().host.catalogue = std::string(LOCKSTEP_SOURCE_DIR) + "/scenarios";
  }

  Area area(const std::string& control) {
    INFO(control);
    const Control* found = find(control);
    REQUIRE(found != nullptr);
    CHECK(found->area.bottom <= 768 - 26);  // above the bottom line
    return found->area;
  }
  void tap(const std::string& control) {
    area(control);
    did(click(control));
  }
  void write(const std::string& text) {
    ImGui::GetIO().AddInputCharactersUTF8(text.c_str());
    did(true);
  }
  void key(const std::string& chord) { did(press(chord)); }
  void drop(const std::string& tool, const std::string& lane, Duration at) {
    const Area plot = area("timeline/plot"), row = area("lane/" + lane);
    did(drag_to(tool, "timeline/plot", part_of_time(TrueTime(at)),
                (row.top + row.height() / 2 - plot.top) / plot.height()));
  }
  float pixels(Duration length) {
    return (part_of_time(TrueTime(length)) - part_of_time(TrueTime())) * area("timeline/plot").width();
  }
  void did(bool was_possible) {
    REQUIRE(was_possible);
    ++gestures_;
    settle();
    frames(20);  // so that the next click is no double click
  }

  [[nodiscard]] int gestures() const { return gestures_; }
  const Scenario& scenario() { return model().recording->scenario; }
  bool sees(Check check) {
    const auto& all = model().recording->run.violations;
    return std::any_of(all.begin(), all.end(), [&](const Violation& one) { return one.check == check; });
  }
  void begin_with_two_clients() {
    tap("new");
    tap("editor/add-client");
  }

 private:
  int gestures_ = 0;
};

}  // namespace

TEST_CASE("from nothing to Kleppmann's pause and its fix by fencing, in at most twenty gestures") {
  Student student;
  student.begin_with_two_clients();
  student.tap("editor/lock");
  student.write("redlock");
  student.save_png(artefact("editor-locks.png"));
  student.tap("palette/redlock");
  CHECK(student.scenario().nodes.size() == 5);
  student.tap("undo");
  student.drop("editor/pause", "alice", 1500ms);
  REQUIRE(student.scenario().faults.size() == 1);
  CHECK(student.model().recording->run.violations.empty());
  student.save_png(artefact("editor-short-pause.png"));

  student.did(student.drag("fault/0", 1, 0.5F, student.pixels(12s), 0));
  CHECK(student.sees(Check::stale_write));
  student.hover("headline", 0.5F, -1);
  student.save_png(artefact("editor-pause.png"));

  student.tap("editor/fencing/writes");
  CHECK(student.sees(Check::mutual_exclusion));
  CHECK_FALSE(student.sees(Check::stale_write));
  CHECK_FALSE(student.sees(Check::lost_update));
  student.save_png(artefact("editor-fenced.png"));

  const std::string file = artefact("kleppmann.json");
  std::filesystem::remove(file);
  student.tap("save");
  student.save_png(artefact("editor-save.png"));
  student.write(file);
  student.key("Enter");
  CHECK(student.gestures() <= 20);
  const Scenario saved = read_scenario_file(file).scenario.value_or(Scenario());
  REQUIRE(saved.expect.sometimes == std::vector{Check::mutual_exclusion});
  CHECK(run(saved).trace.digest() == student.model().trace().digest());
}

TEST_CASE("the verdict follows a fault while it is dragged, and the drag is one step of undo") {
  Student student;
  student.begin_with_two_clients();
  student.drop("editor/pause", "alice", 1500ms);
  const auto before = student.model().trace().digest();
  REQUIRE(student.hover("fault/0", 1, 0.5F));
  ImGuiIO& io = ImGui::GetIO();
  const ImVec2 start = io.MousePos;
  compat::set_button(io, 0, true);
  student.frames(2);
  for (const Duration longer : {12s, 1s, 13s}) {
    compat::move_pointer(io, start.x + student.pixels(longer), start.y);
    student.settle();
    CHECK(student.sees(Check::stale_write) == (longer > 10s));
  }
  compat::set_button(io, 0, false);
  student.settle();
  student.key("Ctrl+Z");
  CHECK(student.model().trace().digest() == before);

  const float down = student.area("lane/bob").top - student.area("lane/alice").top;
  student.did(student.drag("fault/0", 0.5F, 0.5F, student.pixels(4s), down));
  const FaultBar moved = student.model().edited.fault_bars.at(0);
  CHECK(student.scenario().faults.at(0).processes == std::vector<std::string>{"bob"});
  CHECK(std::chrono::abs(moved.begin - 5500ms) < 300ms);
  student.did(student.drag("fault/0", 0, 0.5F, -student.pixels(2s), 0));
  const FaultBar stretched = student.model().edited.fault_bars.at(0);
  CHECK(stretched.begin < moved.begin - 1s);
  CHECK(stretched.begin + stretched.length.value_or(0s) == moved.begin + moved.length.value_or(1s));
}

TEST_CASE("clients, nodes and steps are added and removed, and two groups are partitioned") {
  Student student;
  student.begin_with_two_clients();
  student.tap("editor/add-step");
  student.tap("editor/new-step/sleep");
  CHECK(student.scenario().clients[0].does.at(4).kind == StepKind::sleep);
  student.tap("editor/remove/clients/alice/does/4");
  CHECK(student.scenario().clients[0].does.size() == 5);
  student.tap("editor/lock");
  student.write("etcd-mutex");
  student.key("Enter");
  CHECK(student.scenario().service == "etcd");
  for (const char* control : {"editor/add-node", "editor/add-node", "editor/partition", "partition/A/alice",
                              "partition/A/n1", "partition/B/n2", "partition/B/n3"})
    student.tap(control);
  student.save_png(artefact("editor-groups.png"));
  student.tap("partition/add");
  using Groups = std::vector<std::vector<std::string>>;
  CHECK(student.scenario().faults.at(0).groups == Groups{{"alice", "n1"}, {"n2", "n3"}});
  student.did(student.drag("fault/0", 0.5F, 0.5F, 100, 0));
  CHECK(student.model().edited.fault_bars.at(0).begin > 1s);
  student.key("Home");
  student.drop("editor/crash", "n2", 25s);
  student.drop("editor/clock", "bob", 15s);
  CHECK(student.scenario().faults.size() == 3);
  student.save_png(artefact("editor-partition.png"));
  student.tap("editor/remove-client");
  CHECK(student.scenario().clients.at(0).name == "bob");

  student.tap("new");
  CHECK(student.scenario().service == "etcd");
  student.tap("palette/Discard my edits");
  CHECK(student.scenario().service == "redis");
}

TEST_CASE("the palette asks for an argument, and finds scenarios and files") {
  Student student("gc-pause");
  student.key("Ctrl+P");
  student.write("another algorithm");
  student.key("Enter");
  student.write("zookeeper-queue");
  student.key("Enter");
  student.area("compare/difference");
  student.key("Ctrl+P");
  student.write("given seed");
  student.key("Enter");
  student.write("7");
  student.key("Enter");
  CHECK(student.model().recording->run.seed == 7);
  student.key("Ctrl+P");
  student.write("raft split vote");
  student.key("Enter");
  CHECK(student.scenario().name == "raft-split-vote");

  const std::filesystem::path folder = artefact("chooser");
  std::filesystem::create_directories(folder / "homework");
  std::filesystem::copy_file(catalogue("fencing"), folder / "homework/mine.json",
                             std::filesystem::copy_options::overwrite_existing);
  student.model().files.folder = folder.string();
  student.tap("open");
  student.tap("palette/homework/");
  student.save_png(artefact("editor-open.png"));
  student.tap("palette/mine.json");
  CHECK(student.scenario().name == "mine");
}

TEST_CASE("the control of an exercise is visible without scrolling") {
  Student student("gc-pause");
  student.tap("tab/lab");
  student.save_png(artefact("editor-exercise.png"));
  student.tap("editor/fencing/writes");
  CHECK_FALSE(student.sees(Check::stale_write));
  student.area("lab/algorithm.ttl");

  student.open(catalogue("setnx-crashed-holder"));
  student.tap("editor/lock");
  student.tap("palette/set-token");
  CHECK(student.scenario().algorithm.name == "set-token");

  student.open(catalogue("for-update-power-loss"));
  const auto before = student.model().trace().digest();
  student.tap("lab/nodes.keep_alive");
  student.write("10s");
  student.key("Enter");
  CHECK(student.model().trace().digest() != before);
}

TEST_CASE("a Lua lock is typed, its errors are shown at their line, and it survives files") {
  Student student;
  student.begin_with_two_clients();
  student.tap("editor/lock");
  student.tap("palette/lua.edit");
  const auto correct = student.model().trace().digest();
  student.tap("lua/script");
  student.key("Ctrl+Home");
  student.write("\nx = = 1\n");
  CHECK_THAT(student.model().edited.problem, ContainsSubstring("my-lock.lua:2:"));
  student.area("lua/error-line/2");
  student.tap("undo");
  CHECK(student.model().edited.problem.empty());

  student.tap("lua/script");
  student.key("Ctrl+End");
  student.write("function release(lease) return lease.key.name end");
  student.area("lua/error-line/14");
  student.save_png(artefact("editor-lua.png"));
  CHECK(student.model().trace().digest() == correct);
  for (const char* action : {"compare.seed", "lab.find-failure", "lab.seed-violating"})
    student.did(student.perform(action));
  student.tap("undo");

  student.did(student.perform("lab.find-failure"));
  REQUIRE(student.sees(Check::mutual_exclusion));
  const std::string scenario = artefact("lua.json"), view = artefact("lua.view.json");
  student.did(student.perform("lab.save", scenario) && student.perform("view.save", view));
  const auto found = student.model().trace().digest();
  for (const std::string& file : {scenario, view}) {
    student.open(catalogue("fencing"));
    student.open(file);
    CHECK(student.model().trace().digest() == found);
    student.area("editor/lua");
  }
}

TEST_CASE("a Lua file that is opened becomes the lock") {
  Student student("gc-pause");
  student.open(std::string(LOCKSTEP_SOURCE_DIR) + "/examples/lua/zookeeper-queue.lua");
  CHECK(student.scenario().service == "zookeeper");
  student.area("lua/script");
  student.open(artefact("missing.lua"));
  CHECK_THAT(student.model().notice, ContainsSubstring("cannot read"));
}

}  // namespace lockstep::viz
