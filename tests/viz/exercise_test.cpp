// Exercises, solved with the editor's controls. Its feedback is the grade.
#include <catch2/catch_test_macros.hpp>
#include <fstream>
#include <thread>

#include "lab/input/units.hpp"
#include "lab/scenario/format/reader.hpp"
#include "support.hpp"
#include "viz/editor/lock_edits.hpp"
#include "viz/panels/exercise_controls.hpp"
#include "viz/panels/lab_panels.hpp"

namespace lockstep::viz {
namespace {

/// The editor's actions, without drawing.
class Pupil {
 public:
  Pupil() {
    add_version_actions(actions_, lab_);
    add_fault_actions(actions_, lab_);
    add_editor_actions(actions_, lab_);
  }

  LabDesk& lab() { return *lab_; }
  Model& model() { return viewer_.model(); }
  void open(const std::string& file) {
    viewer_.open(file);
    settle();
  }
  void act(const std::string& action, const std::string& argument = "") {
    REQUIRE(actions_.find(action) != nullptr);
    std::any values;
    REQUIRE(actions_.find(action)->read(argument, values).empty());
    actions_.find(action)->run(model(), values);
    settle();
  }
  std::string feedback() { return lab_->judgement(model()).value_or(Judgement()).sentence; }
  bool has_solved() { return feedback().starts_with("You have solved the exercise."); }

  /// Sends what the setting's control sends for this value.
  void enter(const Change& change) {
    const bool is_lock =
        change.pointer == "/algorithm/name" || (change.pointer == "/algorithm" && change.value.is_string());
    const std::vector<ExerciseControl> all = exercise_controls(*lab_, model().whole_run()->scenario);
    const auto control = std::find_if(all.begin(), all.end(), [&](const ExerciseControl& one) {
      return one.pointer == (is_lock ? "/algorithm/name" : change.pointer);
    });
    CAPTURE(change.pointer);
    REQUIRE(control != all.end());
    CHECK(control->label.find_first_of("/_") == std::string::npos);
    if (control->kind == ExerciseControl::Kind::lock) return act("lock.set", change.value);
    if (control->kind == ExerciseControl::Kind::renewal) return act("lock.renewal");
    if (control->kind == ExerciseControl::Kind::text) return act("lab.set", text_of(change));
    const Parameter& parameter = control->parameter;
    const double value = position_for(parameter, change.value);
    CHECK((parameter.kind == ParameterKind::flag || (parameter.low <= value && value <= parameter.high)));
    act("lab.drag", text_of(Change{parameter.pointer, json_value(parameter, value)}));
    act("lab.end-drag");
  }

 private:
  static double position_for(const Parameter& parameter, const Json& value) {
    if (parameter.kind == ParameterKind::flag) return value == true ? 1 : 0;
    if (parameter.kind == ParameterKind::duration)
      return static_cast<double>(parse_duration(value.get<std::string>()).value.value_or(Duration(-1)).count());
    if (parameter.kind != ParameterKind::word) return value;
    const std::vector<std::string>& words = parameter.words;
    return static_cast<double>(std::find(words.begin(), words.end(), value.get<std::string>()) - words.begin());
  }

  void settle() {
    for (int stage = 0; stage < 4; ++stage) {  // a counterexample, its run, and its review
      do {
        lab_->pump(model());
        std::this_thread::sleep_for(std::chrono::microseconds(200));
      } while (lab_->is_busy());
      lab_->pump(model());
    }
  }

  Viewer viewer_{"", 640, 480};
  LabDeskPtr lab_ = std::make_shared<LabDesk>();
  ActionList actions_;
};

void solve_with_controls(const std::vector<std::string>& files) {
  Pupil pupil;
  for (const std::string& file : files) {
    CAPTURE(file);
    pupil.open(file);
    const grading::Exercise exercise = grading::read_exercise(file).exercise.value_or(grading::Exercise());
    const auto grade_of_version = [&] {
      return grading::grade(exercise, submission_from_values(exercise, pupil.lab().branches().json(), "mine.json"));
    };
    CHECK(grade_of_version().result == grading::Grade::Result::fail);
    for (const Change& change : grading::changes_in(exercise.scenario.answer)) pupil.enter(change);
    CAPTURE(pupil.feedback(), pupil.lab().problems(), pupil.model().notice);
    CHECK(pupil.has_solved());
  }
}

TEST_CASE("the first exercises are solved through their controls, and not by doing nothing") {
  solve_with_controls(scenarios_below(LOCKSTEP_SOURCE_DIR "/scenarios/1-first-locks").files);
}

TEST_CASE("every exercise is solved through its controls, and not by doing nothing", "[exhaustive]") {
  solve_with_controls(scenarios_below(LOCKSTEP_SOURCE_DIR "/scenarios").files);
}

TEST_CASE("the choice of fencing solves each exercise that is about fencing alone") {
  Pupil pupil;
  int exercises = 0;
  for (const std::string& file : scenarios_below(LOCKSTEP_SOURCE_DIR "/scenarios").files) {
    const std::vector<Change> answer = grading::changes_in(read_values_of_file(file).json.value().value("answer", ""));
    const auto is_fencing = [](const Change& one) { return one.pointer.find("fencing") != std::string::npos; };
    if (answer.empty() || !std::all_of(answer.begin(), answer.end(), is_fencing)) continue;
    pupil.open(file);
    const bool has_fences = pupil.lab().branches().json().dump().find("\"raise_fence\":") != std::string::npos;
    pupil.act("lock.fencing", answer.back().value == false ? "off" : has_fences ? "reads-and-writes" : "writes");
    CAPTURE(file, pupil.feedback());
    CHECK(pupil.has_solved());
    ++exercises;
  }
  CHECK(exercises > 10);
}

TEST_CASE("the lab judges a change by the exercise's rules") {
  Pupil pupil;
  pupil.open(catalogue("gc-pause"));
  pupil.act("lab.set", "/algorithm/ttl=129s");
  CHECK(pupil.feedback().starts_with("No violation. Not solved. This exercise does not let you change the TTL."));
  pupil.act("lab.reset");
  pupil.act("lock.fencing");
  CHECK(pupil.has_solved());

  pupil.open(catalogue("overrun-token"));
  pupil.act("lock.renewal");
  CHECK(pupil.has_solved());

  pupil.open(catalogue("for-update-deadlock"));
  for (const char* step : {"2", "1", "2"}) pupil.act("step.up", std::string("/clients/bob/does/") + step);
  CHECK(pupil.has_solved());
}

TEST_CASE("choosing a lock changes nothing that the exercise forbids, and a fault follows it") {
  Pupil pupil;
  pupil.open(catalogue("setnx-crashed-holder"));
  pupil.act("lock.set", "set-token");
  CHECK(pupil.has_solved());
  pupil.act("lab.set", "/algorithm/ttl=200ms");
  CHECK(pupil.feedback() ==
        "Not solved yet. alice and bob are in the critical section at once: mutual exclusion is violated. This happens "
        "even without any fault.");
  pupil.act("lock.set", "set-blind-del");
  CHECK(pupil.model().whole_run()->scenario.algorithm.ttl == 200ms);
  CHECK(pupil.model().whole_run()->scenario.duration == 6s);
  pupil.act("lock.set", "etcd-mutex");
  CHECK(pupil.model().whole_run()->scenario.algorithm.name == "set-blind-del");

  pupil.open(catalogue("set-nx-px-crashed-holder"));
  pupil.act("lock.set", "setnx-expire");
  CHECK(pupil.has_solved());
  CHECK(pupil.model().whole_run()->run.fault_begins.front() != TrueTime::max());
  pupil.act("lock.set", "set-token");
  CHECK(pupil.lab().changes() == 0);
}

TEST_CASE("finding a failure follows the exercise's goal, and does not spoil the submission") {
  const std::string folder = LOCKSTEP_SOURCE_DIR "/assignments/";
  Pupil pupil;
  pupil.open(folder + "2-expiry/exercise.json");
  pupil.act("lab.find-failure");
  CHECK(pupil.feedback().starts_with("Found a failure."));
  CHECK_FALSE(pupil.model().whole_run()->scenario.faults.empty());

  std::ifstream input(folder + "solutions/2-expiry.lua");
  const LuaLock solution{"mine.lua", std::string(std::istreambuf_iterator<char>(input), {})};
  pupil.lab().apply(pupil.model(), [&solution](const Json& scenario) { return with_lua_lock(scenario, solution); });
  pupil.act("lab.end-drag");
  CHECK(pupil.has_solved());
  const std::size_t version = pupil.lab().branches().current();
  pupil.act("lab.find-failure");
  CHECK(pupil.lab().branches().current() == version);
}

}  // namespace
}  // namespace lockstep::viz
