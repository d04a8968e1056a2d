// The presenter's screen: the stage, one sentence and the thin timeline, scaled to a window.
#pragma once

#include "sim/teach/stage/scrubber.hpp"
#include "sim/teach/stage/stage.hpp"

namespace lockstep::stage {

struct Caption {
  std::string text;
  picture::Tone tone = picture::Tone::plain;
};

struct Screen {
  picture::Sheet sheet;
  Stage stage;
  Scrubber scrubber;
};

/// `input.area` is for all three. `end`: of the timeline.
Screen draw_screen(const StageInput& input, const Caption& caption, TrueTime end);

}  // namespace lockstep::stage
