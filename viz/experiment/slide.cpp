#include "viz/experiment/slide.hpp"

#include <cmath>

#include "viz/headless/null_platform.hpp"
#include "viz/shell/draw_sheet.hpp"

namespace lockstep::viz {

std::string slide_png(const chart::Figure& figure) {
  constexpr float width = 1920, height = 1080;
  const Look look(Theme::light);
  // The largest letters with which it fits.
  float em = figure.charts.size() > 1 ? 33 : 42;
  while (em > 24 && chart::paint(figure, width, height, look, FontMetrics(em)).height > height) em -= 3;
  ImGuiContext* const window = ImGui::GetCurrentContext();
  std::string png;
  {
    NullPlatform platform(64, 64, FontMetrics(em), find_fonts());
    const auto paint = [&] { return chart::paint(figure, width, height, look, LoadedFontMetrics(platform.fonts())); };
    paint();
    platform.frame(1, [] {});  // loads the glyphs that it has asked for
    const chart::Painted painted = paint();
    platform.resize(static_cast<int>(width), static_cast<int>(std::ceil(painted.height)));
    platform.frame(1, [&] { draw_sheet(painted.sheet, *ImGui::GetBackgroundDrawList(), {0, 0}, platform.fonts()); });
    png = png_of(platform.picture(look.ground));
  }
  ImGui::SetCurrentContext(window);
  return png;
}

}  // namespace lockstep::viz
