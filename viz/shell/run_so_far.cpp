#include "viz/shell/run_so_far.hpp"

#include "lab/report/picture/run_until.hpp"

namespace lockstep::viz {

void RunSoFar::pump(const Model& whole) {
  const bool is_shown = whole.is_scheduling() && whole.shows(Pane::timeline);
  if (of_ != nullptr && (!is_shown || opening_ != whole.openings)) {
    cutter_.cancel();
    of_ = model.recording = model.whole = nullptr;
  }
  if (!is_shown) return;
  if (of_ != whole.recording || whole.cursor.at > until_) {
    of_ = whole.recording;
    until_ = whole.cursor.at;
    opening_ = whole.openings;
    cutter_.order([run = of_, until = until_](auto& desk) { desk.publish(picture::run_until(*run, until)); });
  }
  if (std::optional<RecordingPtr> part = cutter_.take()) {
    model.show(std::move(*part));
    model.whole = of_;
    // The first messages leave room for the next ones.
    const std::int64_t shortest = 8 * std::max<std::int64_t>(of_->scene.typical_flight, 1000);
    if (until_.ns() < shortest) model.axis = Axis(Scale::linear, 0, shortest, {}, 0);
    model.display.shows_messages = until_ > TrueTime();
    model.view.fit_all(model.axis);
    model.view.end += model.axis.length() / 10;  // for the labels of the newest events
  }
  model.go_to(RunScreen{.is_by_hand = true});
  model.display.theme = whole.display.theme;
  model.display.shows_details = whole.display.shows_details;
  // Lanes that are merged or hidden until they differ would jump from move to move.
  constexpr std::size_t lanes_max = 6;
  model.display.shows_all_lanes = whole.display.shows_all_lanes || whole.recording->scene.lanes.size() <= lanes_max;
  model.set_cursor(whole.cursor.at);
}

}  // namespace lockstep::viz
