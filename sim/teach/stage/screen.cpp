#include "sim/teach/stage/screen.hpp"

#include <algorithm>

namespace lockstep::stage {

Screen draw_screen(const StageInput& input, const Caption& caption, TrueTime end) {
  const Area& all = input.area;
  const float unit = std::max(1.0F, std::min(all.height() / 52, all.width() / 28));
  const Area bottom{all.left + 0.5F * unit, all.bottom - 6.7F * unit, all.right - 0.5F * unit,
                    all.bottom - 0.3F * unit};
  const Area sentence{all.left + unit, bottom.top - 6.4F * unit, all.right - unit, bottom.top - 0.3F * unit};
  StageInput upper = input;
  upper.area = {all.left + 0.4F * unit, all.top + 0.2F * unit, all.right - 0.4F * unit, sentence.top - 0.2F * unit};
  picture::Sheet sheet;
  Stage stage = draw_stage(sheet, upper);
  const picture::Look& look = input.look;
  write_paragraph(sheet, sentence, caption.text, std::min(2.7F * unit, all.width() / 16),
                  caption.tone == picture::Tone::danger ? look.danger_text
                  : caption.tone == picture::Tone::good ? look.good
                                                        : look.ink);
  const Walkthrough& run = *input.transition.run;
  Scrubber scrubber = draw_scrubber(sheet, {*run.recording, run.cast, bottom, look, end, stage.snapshot.at});
  return {std::move(sheet), std::move(stage), std::move(scrubber)};
}

}  // namespace lockstep::stage
