// What the timeline shows while stepping by hand: the run as far as the user has played it. It is a recording of its
// own, since a bar or label of the whole run would tell how that ends.
#pragma once

#include "viz/rerun/latest.hpp"
#include "viz/shell/model.hpp"

namespace lockstep::viz {

class RunSoFar {
 public:
  /// Between two frames, after the panels have moved the cursor.
  void pump(const Model& whole);
  bool is_busy() const { return cutter_.is_pending(); }

  /// Its events have the numbers that they have in the whole run. It has a view of its own.
  Model model;

 private:
  RecordingPtr of_;
  TrueTime until_{};  // stays when the user looks back
  std::uint64_t opening_ = 0;
  Latest<RecordingPtr> cutter_;  // beside the frames, since explaining a violation takes further runs
};

}  // namespace lockstep::viz
