#include "viz/headless/still_png.hpp"

#include "sim/report/picture/still.hpp"
#include "sim/scenario/format/write.hpp"
#include "viz/headless/null_platform.hpp"
#include "viz/shell/draw_sheet.hpp"

namespace lockstep::viz {
namespace {

/// A slide has the pixels of a projector, a handout those of a printer.
float scale_for(Occasion occasion) {
  switch (occasion) {
    case Occasion::page:
      return 2;
    case Occasion::slide:
      return 1;
    case Occasion::handout:
      return 2.5F;
  }
  return 1;
}

std::string png_in_own_context(const Recording& recording, const StillOptions& options) {
  const Format format = format_for(options.occasion, scale_for(options.occasion));
  NullPlatform platform(64, 64, format.metrics(), find_fonts());
  platform.fonts().drawable(compact_text(to_json(recording.scenario)));
  platform.frame(1, [] {});  // loads those glyphs
  const Still still = draw_still(recording, options, format, LoadedFontMetrics(platform.fonts()));
  platform.resize(static_cast<int>(still.width), static_cast<int>(still.height));
  platform.frame(1, [&] { draw_sheet(still.sheet, *ImGui::GetBackgroundDrawList(), {0, 0}, platform.fonts()); });
  return png_of(platform.picture(Colour(0xFFFFFF)));
}

}  // namespace

std::string figure_png(const Recording& recording, const StillOptions& options) {
  ImGuiContext* const window = ImGui::GetCurrentContext();
  std::string png = png_in_own_context(recording, options);
  ImGui::SetCurrentContext(window);
  return png;
}

std::string still_png(const Scenario& scenario, const Run& run, Occasion occasion) {
  return figure_png(Recording(scenario, run), {.occasion = occasion});
}

}  // namespace lockstep::viz
