#include "viz/headless/still_png.hpp"

#include "lab/report/picture/sheet_svg.hpp"
#include "lab/report/picture/still.hpp"
#include "lab/scenario/format/write.hpp"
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

Still stack_of(const std::vector<FigurePart>& parts, const Format& format, const FontMetrics& metrics) {
  Still all{{}, FontMetrics(metrics), format.width, 0};
  for (const FigurePart& part : parts) {
    const Still one = draw_still(part.recording, part.options, format, metrics);
    all.sheet.add(one.sheet, {0, all.height});
    all.height += one.height;
  }
  return all;
}

std::string png_in_own_context(const std::vector<FigurePart>& parts) {
  const Occasion occasion = parts.front().options.occasion;
  const Format format = format_for(occasion, scale_for(occasion));
  NullPlatform platform(64, 64, format.metrics(), find_fonts());
  for (const FigurePart& part : parts) platform.fonts().drawable(part.options.title + compact_text(to_json(part.recording.scenario)));
  platform.frame(1, [] {});  // loads those glyphs
  const Still still = stack_of(parts, format, LoadedFontMetrics(platform.fonts()));
  platform.resize(static_cast<int>(still.width), static_cast<int>(still.height));
  platform.frame(1, [&] { draw_sheet(still.sheet, *ImGui::GetBackgroundDrawList(), {0, 0}, platform.fonts()); });
  return png_of(platform.picture(Colour(0xFFFFFF)));
}

}  // namespace

std::string figure_svg(const std::vector<FigurePart>& parts) {
  const Format format = format_for(parts.front().options.occasion);
  const Still still = stack_of(parts, format, format.metrics());
  return picture::svg_of(still.sheet, still.width, still.height, still.metrics);
}

std::string figure_png(const std::vector<FigurePart>& parts) {
  ImGuiContext* const window = ImGui::GetCurrentContext();
  std::string png = png_in_own_context(parts);
  ImGui::SetCurrentContext(window);
  return png;
}

std::string still_png(const Scenario& scenario, const Run& run, Occasion occasion) {
  const Recording recording(scenario, run);
  return figure_png({FigurePart{recording, {.occasion = occasion}}});
}

}  // namespace lockstep::viz
