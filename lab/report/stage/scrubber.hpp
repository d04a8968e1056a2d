// The thin timeline below the stage: who is in the critical section, the faults, and the violations, on a linear scale.
#pragma once

#include <vector>

#include "lab/report/stage/cast.hpp"
#include "lab/report/stage/pen.hpp"

namespace lockstep::stage {

/// In lines of its labels.
inline constexpr float scrubber_height = 6.9F;

struct ScrubberInput {
  const picture::Recording& recording;
  const Cast& cast;
  Area area;
  const picture::Look& look;
  TrueTime end{};                  ///< of the scale
  std::optional<TrueTime> cursor;  ///< nothing: a thumbnail, without times
  bool shows_outcome = true;       ///< else no holder and no violation beyond the cursor
};

struct Scrubber {
  struct Fault {
    Area area;
    TrueTime begin{};
    std::vector<ProcessId> processes;  ///< none: of the network
  };
  Area track;
  TrueTime end{};
  std::vector<Fault> faults;

  float x_of(TrueTime at) const;
  /// Also beyond the track.
  Duration time_at(float x) const;
};

/// A little after the last thing that a client does.
TrueTime scrubber_end(const picture::Recording& recording);

Scrubber draw_scrubber(picture::Sheet& sheet, const ScrubberInput& input);

}  // namespace lockstep::stage
