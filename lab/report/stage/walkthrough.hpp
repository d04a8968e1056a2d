// A run as the stage plays it: its cast, its steps, and the moment before the first and after each.
#pragma once

#include <vector>

#include "lab/report/stage/snapshots.hpp"
#include "lab/report/stage/steps.hpp"

namespace lockstep::stage {

struct Walkthrough;

/// From one moment to the next: time passes, then the step's messages travel. Valid as long as the walkthrough.
struct Transition {
  const Walkthrough* run = nullptr;
  Moment from, to;
  const Step* step = nullptr;  ///< null: nothing moves

  /// Of the viewer's time.
  double seconds() const;
  /// `progress`: from 0 to 1.
  Moment moment_at(double progress) const;
  /// 1.5: the messages of hop 1 are halfway. Negative: none has been sent.
  double hop_at(double progress) const;
};

struct Walkthrough {
  /// `plot`: see Cast. Without `telling` there are no steps, which is enough for still().
  Walkthrough(picture::RecordingPtr of, std::optional<Telling> telling, std::optional<std::string_view> plot = {});
  Walkthrough(const Walkthrough&) = delete;
  Walkthrough& operator=(const Walkthrough&) = delete;

  const picture::RecordingPtr recording;
  const Cast cast;
  const picture::ProcessLog log;
  const Snapshots snapshots;
  const std::vector<Step> steps;
  const std::vector<Moment> moments;  ///< one more than there are steps

  /// The step that leads to this moment; for the first, none.
  Transition step_to(std::size_t moment) const;
  Transition still(Moment moment) const;
  /// That of the verdict's violation; without one, of what came nearest to one.
  std::size_t decisive_moment() const;
  /// The last fault, or loss of a key, before that violation; without one, the decisive moment.
  std::size_t causing_moment() const;
};

}  // namespace lockstep::stage
