#include "viz/shell/cause_list.hpp"

#include <fmt/format.h>

#include "viz/shell/column.hpp"
#include "viz/shell/controls.hpp"
#include "viz/shell/draw_sheet.hpp"

namespace lockstep::viz {
namespace {

/// Laid out before it is drawn, since its height decides where it goes.
struct CausePage {
  Sheet sheet;
  std::vector<Area> rows;
  float height = 0;
};

std::string with_process(const Model& model, const CauseStep& step) {
  return step.process ? fmt::format("{}: {}", model.trace().name_of(step.process), step.label) : step.label;
}

/// The labels one after another, in as few lines as they need.
CausePage caption_of(const Model& model, const Ui& ui, float width) {
  CausePage page;
  const float line = ui.em(1.2F), margin = ui.em(0.4F);
  Point at{margin, ui.em(0.15F)};
  for (const CauseStep& step : model.cause().steps) {
    const std::string words = with_process(model, step);
    const float wide = ui.em(2) + ui.metrics.width(Face::small, words);
    if (at.x > margin && at.x + wide > width - margin) at = {margin, at.y + line};
    page.rows.push_back({at.x, at.y, at.x + wide, at.y + line});
    paint_step_number(page.sheet, ui.look, ui.metrics, {at.x + ui.em(0.7F), at.y + line / 2}, page.rows.size(), step);
    page.sheet.text({at.x + ui.em(1.45F), at.y + line / 2 - ui.metrics.half_label()}, words, Face::small,
                    colour_of_step(ui.look, step));
    at.x += wide;
  }
  page.height = at.y + line + ui.em(0.2F);
  return page;
}

/// `is_compact`: each step has only its label.
CausePage page_of(const Model& model, const Ui& ui, float width, bool is_compact) {
  const Cause& cause = model.cause();
  CausePage page{.height = ui.em(0.4F)};
  const auto write = [&](const std::string& text, Face face, Colour colour, float left) {
    const std::string lines = wrapped(text, ui.metrics, face, width - left - ui.em(1));
    for (std::size_t at = 0; at < lines.size();) {
      const std::size_t end = std::min(lines.find('\n', at), lines.size());
      page.sheet.text({left, page.height}, std::string_view(lines).substr(at, end - at), face, colour);
      page.height += ui.metrics.height(face) * 1.12F;
      at = end + 1;
    }
    page.height += ui.em(0.28F);
  };
  const Violation& violation = model.recording->run.violations[model.explained_violation()];
  write(fmt::format("Why: {} at {}", title_of(violation.check), time_words(model, violation.at)), Face::strong,
        ui.look.ink, ui.em(0.6F));
  if (!is_compact || model.explained) write(cause.reason, Face::small, ui.look.ink, ui.em(0.6F));
  for (const CauseStep& step : cause.steps) {
    const float top = page.height;
    write(is_compact ? with_process(model, step) : timed_text_of(step), Face::small, colour_of_step(ui.look, step),
          ui.em(2));
    page.rows.push_back({ui.em(0.3F), top - ui.em(0.18F), width - ui.em(0.8F), page.height - ui.em(0.18F)});
    paint_step_number(page.sheet, ui.look, ui.metrics, {ui.em(1.1F), top + ui.metrics.half_label()}, page.rows.size(),
                      step);
  }
  write(cause.remark, Face::small, ui.look.quiet, ui.em(0.6F));
  return page;
}

}  // namespace

Area draw_cause_list(const Model& model, Ui& ui, Area column, bool is_caption) {
  const std::vector<CauseStep>& steps = model.cause().steps;
  if (steps.empty() || model.is_scheduling()) return column;
  const float most = column.height() * (is_caption ? 0.2F : 0.6F);
  CausePage page = is_caption ? caption_of(model, ui, column.width()) : page_of(model, ui, column.width(), false);
  if (page.height > most && !is_caption) page = page_of(model, ui, column.width(), true);
  const Area area{column.left, std::floor(column.bottom - std::min(page.height, most)), column.right, column.bottom};
  ImGui::GetWindowDrawList()->AddRectFilled({area.left, area.top}, {area.right, area.bottom},
                                            packed(mixed(ui.look.panel, ui.look.raised, 0.4)));
  const Column list("cause", area);
  const ImVec2 origin = ImGui::GetCursorScreenPos();
  for (std::size_t i = 0; i < steps.size(); ++i) {
    const Area& row = page.rows[i];
    ImGui::SetCursorScreenPos({origin.x + row.left, origin.y + row.top});
    if (invisible_button(ui, fmt::format("cause/{}", i + 1), fmt::format("{}. {}", i + 1, steps[i].brief),
                         {row.width(), row.height()}))
      ui.ask(action::go_to_step(i + 1));
    if (ImGui::IsItemHovered() || model.cursor.at == steps[i].at)
      ImGui::GetWindowDrawList()->AddRectFilled(ImGui::GetItemRectMin(), ImGui::GetItemRectMax(),
                                                packed(ui.look.ink.faded(0.08)), ui.em(0.25F));
    explain_item(ui, steps[i].text);
  }
  draw_sheet(page.sheet, *ImGui::GetWindowDrawList(), {origin.x, origin.y}, ui.fonts);
  ImGui::SetCursorScreenPos(origin);
  ImGui::Dummy({1, page.height - 2});
  column.bottom = area.top;
  return column;
}

}  // namespace lockstep::viz
