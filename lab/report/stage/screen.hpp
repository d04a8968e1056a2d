// The presenter's screen: the stage, one sentence and the thin timeline, scaled to a window.
#pragma once

#include "lab/report/stage/scrubber.hpp"
#include "lab/report/stage/stage.hpp"

namespace lockstep::stage {

struct Caption {
  std::string text;
  picture::Tone tone = picture::Tone::plain;
  std::string detail{};  ///< below it, in smaller letters
  bool is_page = false;  ///< it takes the place of the stage
};

struct Screen {
  picture::Sheet sheet;
  Stage stage;
  Scrubber scrubber;
};

/// `input.area` is for all three. `end`: of the timeline. `shows_outcome`: see ScrubberInput.
Screen draw_screen(const StageInput& input, const Caption& caption, TrueTime end, bool shows_outcome = false);

}  // namespace lockstep::stage
