// lockstep-viz-bench: how long the viewer takes, on a run of about a million facts and on a teaching scenario.
#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <ctime>
#include <filesystem>
#include <iostream>
#include <vector>

#include "cli/common/run_program.hpp"
#include "cli/common/scenario_files.hpp"
#include "lab/scenario/format/reader.hpp"
#include "viz/headless/robot.hpp"

namespace {

using namespace lockstep;
using namespace lockstep::viz;

/// Eight clients that take turns at a lock on five nodes, for as many seconds of true time.
std::string long_story(int seconds) {
  std::string clients;
  for (int i = 0; i < 8; ++i)
    clients += fmt::format(
        R"({}"client-{}": {{ "starts": "{}ms", "does": [{{ "loop": [{{ "acquire": "file" }}, {{ "read": "disk" }}, {{ "work": "3ms" }}, {{ "write": "disk" }}, {{ "release": "file" }}, {{ "sleep": "2ms" }}] }}] }})",
        i == 0 ? "" : ", ", i, i);
  return fmt::format(
      R"({{ "title": "A long run", "question": "Is it still quick?", "seed": 1, "duration": "{}s", "nodes": {{ "count": 5 }}, )"
      R"("network": {{ "one_way_delay": {{ "uniform": ["100us", "900us"] }} }}, )"
      R"("algorithm": {{ "name": "redlock", "ttl": "200ms", "node_timeout": "50ms", "retry_delay": {{ "uniform": ["1ms", "9ms"] }} }}, )"
      R"("storage": {{ "name": "disk", "checks_fencing_token": false }}, "clients": {{ {} }}, )"
      R"("faults": [{{ "every": "7s", "pause": "client-3", "for": "400ms" }}] }})",
      seconds, clients);
}

/// Time of this program on its processor: what else the machine does is left out.
class Watch {
 public:
  double ms() const { return static_cast<double>(std::clock() - start_) * 1000 / CLOCKS_PER_SEC; }

 private:
  std::clock_t start_ = std::clock();
};

/// The middle and the worst of some frames.
struct Frames {
  double median = 0, worst = 0;
  std::size_t primitives = 0;
};
template <class Change>
Frames time_frames(Robot& robot, int count, Change change) {
  std::vector<double> times;
  Frames result;
  for (int i = 0; i < count; ++i) {
    change(i);
    const Watch watch;
    robot.frames(1);
    times.push_back(watch.ms());
    result.primitives = std::max(result.primitives, robot.app().timeline().primitives());
  }
  std::sort(times.begin(), times.end());
  result.median = times[times.size() / 2];
  result.worst = times.back();
  return result;
}

void say(const std::string& what, const Frames& frames) {
  std::cout << fmt::format("{:<44} median {:6.2f} ms, worst {:6.2f} ms, at most {} primitives\n", what, frames.median,
                           frames.worst, frames.primitives);
}

/// A teaching story whose TTL is dragged: from the move of the slider to the frame with the new picture.
void time_slider(Robot& robot, const std::string& named) {
  const FoundFiles found = find_scenarios({named.empty() ? "redlock-pause-after-check" : named},
                                          folder_of_this_program(""));
  if (found.files.empty()) return;
  robot.open(found.files.front());
  std::vector<double> times;
  for (int i = 0; i < 40; ++i) {
    const std::uint64_t version = robot.model().version;
    const auto start = std::chrono::steady_clock::now();
    robot.perform("lab.drag", fmt::format("/algorithm/ttl={}ms", 9000 + 50 * i));
    for (int frame = 0; frame < 100'000 && robot.model().version == version; ++frame) robot.frames(1);
    times.push_back(std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - start).count());
  }
  std::sort(times.begin(), times.end());
  std::cout << fmt::format("{:<44} median {:6.2f} ms, worst {:6.2f} ms of real time\n",
                           "from a slider's move to the new picture", times[times.size() / 2], times.back());
}

/// Frames of the stage while it steps, and the time from a click on a holder to the frame with the new run.
void time_stage(const std::string& name) {
  Robot robot(1920, 1080, 1, find_fonts());
  robot.model().show_only_stage();
  robot.open(find_scenarios({name}, folder_of_this_program("")).files.at(0));
  Frames frames = time_frames(robot, 300, [&](int i) {
    if (i % 10 == 0) robot.app().perform(i == 150 ? "present.failure" : "present.next");
  });
  frames.primitives = robot.app().presenter().screen()->sheet.primitives().size();
  say("the stage of " + name, frames);
  std::vector<double> times;
  for (int i = 0; i < 9; ++i) {
    const std::uint64_t version = robot.model().version;
    const auto start = std::chrono::steady_clock::now();
    robot.perform("fault.live", fmt::format("pause {}ms {}", 290 + i, robot.model().recording->scenario.clients[0].name));
    while (robot.model().version == version) robot.frames(1);
    times.push_back(std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - start).count());
    robot.perform("lab.undo");
    robot.settle();
  }
  std::sort(times.begin(), times.end());
  std::cout << fmt::format("{:<44} median {:6.2f} ms, worst {:6.2f} ms of real time\n", "  from a live fault to the new run", times[4], times.back());

  robot.perform("schedule.toggle");
  robot.perform("schedule.first");
  frames = time_frames(robot, 100, [&](int i) {
    if (i % 10 == 0) robot.app().perform("schedule.next");
  });
  std::cout << fmt::format("{:<44} median {:6.2f} ms, worst {:6.2f} ms\n", "  stepping by hand", frames.median, frames.worst);
  robot.perform("schedule.first");
  times.clear();
  std::vector<double> timelines;
  for (int i = 0; i < 60 && times.size() < 10; ++i) {
    robot.settle();
    const std::string wanted = times.size() % 2 == 0 ? "by-hand/hold/" : "by-hand/deliver/";
    const std::string control = robot.app().marks().all().lower_bound(wanted)->first;
    if (!control.starts_with(wanted) && robot.perform("schedule.next")) continue;
    const auto start = std::chrono::steady_clock::now();
    robot.click(control);
    while (robot.app().panel("schedule")->is_busy()) robot.frames(1);
    times.push_back(std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - start).count());
    while (robot.app().timeline_model().whole != robot.model().recording) robot.frames(1);
    timelines.push_back(std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - start).count());
  }
  std::sort(times.begin(), times.end());
  std::cout << fmt::format("{:<44} median {:6.2f} ms, worst {:6.2f} ms of real time\n", "  from Hold or Deliver to its frame", times.at(times.size() / 2), times.back());
  std::sort(timelines.begin(), timelines.end());
  std::cout << fmt::format("{:<44} median {:6.2f} ms, worst {:6.2f} ms of real time\n", "  and to its timeline", timelines.at(timelines.size() / 2), timelines.back());
}

}  // namespace

int main(int argc, char** argv) {
  if (argc > 1 && std::string(argv[1]) == "stage") {
    for (const char* name : {"redlock-pause-after-check", "redlock-calm", "raft-calm", "cache-stampede", "flash-sale-blind-del"})
      if (argc == 2 || std::string(argv[2]) == name) time_stage(name);
    return 0;
  }
  const int seconds = argc > 1 ? std::atoi(argv[1]) : 20;
  ReadResult read = read_scenario_text(long_story(seconds), "long.json", "");
  if (!read.scenario) {
    std::cerr << format_problems("long.json", read.problems);
    return 2;
  }
  Watch running;
  Run done = run(*read.scenario, {});
  std::cout << fmt::format("{:<44} {:8.1f} ms, {} facts\n", "simulating and checking", running.ms(),
                           done.trace.facts().size());
  Watch opening;
  auto recording = std::make_shared<const Recording>(std::move(*read.scenario), std::move(done));
  const double prepared = opening.ms();
  Robot robot(1600, 1000, 1, find_fonts());
  Watch showing;
  robot.model().show(recording);
  std::cout << fmt::format("{:<44} {:8.1f} ms + {:.1f} ms\n", "opening: preparing + showing", prepared, showing.ms());
  robot.settle();  // until the narration is there, which takes a part of every frame

  Model& model = robot.model();
  for (const Scale scale : {Scale::linear, Scale::steps, Scale::compressed}) {
    Watch changing;
    model.set_scale(scale);
    model.view.fit_all(model.axis);
    std::cout << fmt::format("{:<44} {:8.1f} ms\n", fmt::format("choosing the scale \"{}\"", name_of(scale)),
                             changing.ms());
    say("  whole run", time_frames(robot, 30, [](int) {}));
    say("  zooming in to the end", time_frames(robot, 90, [&](int) { model.view.zoom(model.axis, 0.85, 0.37); }));
    say("  panning", time_frames(robot, 60, [&](int) { model.view.pan(model.axis, 0.2); }));
    say("  zooming out", time_frames(robot, 90, [&](int) { model.view.zoom(model.axis, 1 / 0.85, 0.5); }));
  }
  std::vector<double> seeks;
  for (int i = 0; i < 200; ++i) {
    const Watch seek;
    model.set_cursor(TrueTime(Duration(recording->trace().end().ns() / 200 * ((i * 77) % 200))));
    robot.frames(1);
    seeks.push_back(seek.ms());
  }
  std::sort(seeks.begin(), seeks.end());
  std::cout << fmt::format("{:<44} median {:6.2f} ms, worst {:6.2f} ms\n", "seeking, with its frame", seeks[100],
                           seeks[199]);
  Watch causal;
  model.display.shows_causes = true;
  model.select(recording->fact_count() / 2);
  std::cout << fmt::format("{:<44} {:8.1f} ms\n", "causes and consequences of one event", causal.ms());
  Watch filtering;
  model.set_filter("client-3 granted");
  std::cout << fmt::format("{:<44} {:8.1f} ms, {} events\n", "filter", filtering.ms(), model.match_count);
  model.set_filter("");
  time_slider(robot, argc > 2 ? argv[2] : "");
  return 0;
}
