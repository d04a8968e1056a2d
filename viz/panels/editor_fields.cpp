#include "viz/panels/editor_fields.hpp"

namespace lockstep::viz {

std::optional<std::string> TextFields::draw(const std::string& name, const std::string& text, Ui& ui) {
  std::string buffer = text + std::string(512, '\0');
  ui.fonts.ask_for(text + typed_);
  ImGui::SetNextItemWidth(-1);
  ImGui::PushStyleColor(ImGuiCol_FrameBg, vec(ui.look.ground));
  ImGui::PushStyleVar(ImGuiStyleVar_FrameBorderSize, 1);
  ui.focus().begin_field(name);
  ImGui::InputText(("##" + name).c_str(), buffer.data(), buffer.size());
  ImGui::PopStyleVar();
  ImGui::PopStyleColor();
  ui.marks.mark_field(name, "Edit: " + text);
  if (ImGui::IsItemDeactivatedAfterEdit() && typed_ != text && !typed_.empty() &&
      !compat::is_pressed(Key::escape, false))
    return typed_;
  if (ImGui::IsItemActive() && !ImGui::IsItemActivated()) typed_ = buffer.substr(0, buffer.find('\0'));
  return std::nullopt;
}

}  // namespace lockstep::viz
