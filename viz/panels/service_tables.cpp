#include "viz/panels/service_tables.hpp"

#include <algorithm>

#include "sim/services/list/services.hpp"
#include "viz/shell/controls.hpp"

namespace lockstep::viz {
namespace {

Colour ink_of(StateTone tone, const Ui& ui) {
  return tone == StateTone::trouble ? ui.look.danger_text : tone == StateTone::pending ? ui.look.accent : ui.look.ink;
}

ImU32 packed_colour(Colour colour) { return ImGui::ColorConvertFloat4ToU32(vec(colour)); }

void draw_state_cell(const StateTable::Cell& cell, Colour ink, bool is_box, Ui& ui) {
  ImGui::TableNextColumn();
  if (is_box) {
    const ImVec2 at = ImGui::GetCursorScreenPos();
    const ImVec2 from{at.x - 2, at.y},
        to{at.x + ImGui::GetContentRegionAvail().x + 2, at.y + ImGui::GetTextLineHeight()};
    ImDrawList& list = *ImGui::GetWindowDrawList();
    if (cell.tone == StateTone::strong) list.AddRectFilled(from, to, packed_colour(ui.look.fill(ui.look.good)));
    list.AddRect(from, to, packed_colour(cell.tone == StateTone::strong ? ui.look.good : ui.look.accent));
  }
  ImGui::PushStyleColor(ImGuiCol_Text, vec(ink));
  ImGui::TextUnformatted(cell.text.c_str());
  ImGui::PopStyleColor();
}

void draw_state_table(const StateTable& table, Ui& ui) {
  ui.heading(table.title);
  std::vector<float> widths(table.columns.size());
  const auto widen = [&](std::size_t column, const std::string& text) {
    if (column >= widths.size()) widths.resize(column + 1);
    widths[column] =
        std::max({widths[column], ui.metrics.width(Face::small, text), ui.em(table.has_boxes ? 1.0F : 2.5F)});
  };
  for (std::size_t i = 0; i < table.columns.size(); ++i) widen(i, table.columns[i]);
  for (const auto& row : table.rows)
    for (std::size_t i = 0; i < row.size(); ++i) widen(i, row[i].text);
  const ImGuiTableFlags sizing = table.has_boxes ? ImGuiTableFlags_SizingFixedFit : ImGuiTableFlags_SizingStretchProp;
  if (!table.rows.empty() && ImGui::BeginTable(table.title.c_str(), static_cast<int>(widths.size()), sizing)) {
    for (const float width : widths)
      ImGui::TableSetupColumn(
          "", table.has_boxes ? ImGuiTableColumnFlags_WidthFixed : ImGuiTableColumnFlags_WidthStretch, width);
    {
      const WithFace small(ui.fonts, Face::small);
      for (const std::string& column : table.columns) draw_state_cell({column}, ui.look.quiet, false, ui);
      for (const auto& row : table.rows) {
        ImGui::TableNextRow();
        for (std::size_t i = 0; i < row.size(); ++i)
          draw_state_cell(row[i], ink_of(row[i].tone, ui), table.has_boxes && i > 0, ui);
      }
    }
    ImGui::EndTable();
    ui.mark("state/service/" + table.title);
  }
  if (!table.note.empty()) ui.quiet(table.note);
}

}  // namespace

void ServiceTables::catch_up(const Model& model) {
  const std::size_t wanted = std::min(model.cursor.fact + 1, model.recording->fact_count());
  if (recording_ != model.recording || wanted < events_ || model.cursor.at < at_) {
    state_.reset();
    recording_ = model.recording;
    state_.emplace(service_of(recording_->scenario).name, recording_->trace());
    events_ = 0;
  }
  for (; events_ < wanted; ++events_) state_->read(recording_->fact(events_));
  at_ = model.cursor.at;
  state_->pass_time(at_);
}

void ServiceTables::draw(const Model& model, Ui& ui) {
  if (!model.recording->scene.has_service_state) return;
  catch_up(model);
  if (const std::string summary = state_->summary(); !summary.empty()) ui.words(summary, Face::small, ui.look.ink);
  for (const StateTable& table : state_->tables(model.cursor.at)) draw_state_table(table, ui);
}

}  // namespace lockstep::viz
