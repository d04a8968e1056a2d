// What several panels read of the run that is shown: its narration, its state at the cursor. Made once
// for each run; of a long one beside the frames.
#pragma once

#include <memory>

#include "viz/rerun/latest.hpp"
#include "viz/shell/model.hpp"
#include "viz/story/inspection.hpp"
#include "viz/story/pages.hpp"
#include "lab/report/telling/narration.hpp"

namespace lockstep::viz {

class StoryDesk {
 public:
  /// Takes over what is finished, and begins with a new run.
  void pump(const Model& model);
  bool is_busy() const { return worker_.is_busy() || is_testing_; }

  /// Nothing while it is being made.
  const Narration* narration() const { return telling_ ? &telling_->narration : nullptr; }
  /// The state at the model's cursor, made anew when that has moved.
  const Inspection* inspection(const Model& model);
  /// The step of the page at which the client is at the cursor; SIZE_MAX: none.
  std::size_t step_of(const Model& model, const Page& page, ProcessId client);
    /// Begins with the cause of this violation, unless that is the present one.
  void explain(const Model& model, std::size_t violation);
  /// That cause: from the account alone, until the runs without each fault have been made.
const std::shared_ptr<const Cause>& cause() const { return cause_; }

 private:
  struct Telling {
    explicit Telling(RecordingPtr of)
        : recording(std::move(of)),
          log(*recording),
          narration(narrate(told(*recording))),
          playback(recording->trace()) {}
    RecordingPtr recording;
    ProcessLog log;
    Narration narration;
    Playback playback;
  };
  void take(std::shared_ptr<Telling> telling);

  RecordingPtr seen_;
  std::shared_ptr<Telling> telling_;
  Latest<std::shared_ptr<Telling>> worker_;

  Inspection inspection_;
  std::size_t inspected_fact_ = SIZE_MAX;
  TrueTime inspected_at_{};
  std::shared_ptr<const Cause> cause_;
  Latest<std::shared_ptr<const Cause>> tester_;
  bool is_testing_ = false;  // until its result is taken
  std::size_t explained_ = SIZE_MAX;
};

}  // namespace lockstep::viz
