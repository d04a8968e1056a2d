// Several runs below each other, each with its verdict, under one ruler. Lanes keep a height at which they can be read;
// the page scrolls instead.
#pragma once

#include <optional>

#include "viz/experiment/comparison.hpp"

namespace lockstep::viz {

class RunsView {
 public:
  /// Fills the current window.
  void draw(const Model& model, const RunComparison& comparison, Ui& ui);

 private:
  void draw_head(const ComparedRuns& shown, Ui& ui);
  void take_pointer(const Model& model, const Recording& run, const TimelinePicture& picture, Point origin, Ui& ui);

  bool shows_clients_ = true, shows_servers_ = true;
  bool are_lanes_chosen_ = false;  // by the user; until then, as many as fit
  std::uint64_t showings_ = 0;
  int frames_to_reveal_ = 0;  // a page can be scrolled only once its height is known
  std::optional<TrueTime> pointed_at_;
};

}  // namespace lockstep::viz
