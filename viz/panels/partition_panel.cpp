// A partition, by choosing two groups.
#include <algorithm>
#include <array>

#include "viz/editor/fault_edits.hpp"
#include "viz/panels/lab_panels.hpp"
#include "viz/shell/controls.hpp"

namespace lockstep::viz {
namespace {

class PartitionPanel final : public Panel {
 public:
  [[nodiscard]] std::string_view name() const override { return "partition"; }
  [[nodiscard]] std::string_view title() const override { return "Partition"; }
  [[nodiscard]] Dock dock() const override { return Dock::over; }
  [[nodiscard]] bool tells_end() const override { return true; }
  [[nodiscard]] bool is_visible(const Model& model) const override { return is_open_ && model.has_run(); }

  void add_actions(ActionList& list) override {
    list.add(action::choose_partition, [this](Model&) {
      is_open_ = true;
      groups_ = {};
    });
  }

  void draw(const Model& model, Ui& ui) override {
    const float screen = ImGui::GetIO().DisplaySize.x, wide = std::min(ui.em(22), screen);
    ImGui::SetNextWindowPos({(screen - wide) / 2, ui.em(12)});
    ImGui::SetNextWindowSizeConstraints({wide, 0}, {wide, ui.em(30)});
    ImGui::PushStyleVar(ImGuiStyleVar_WindowBorderSize, 1);
    ImGui::PushStyleColor(ImGuiCol_Border, vec(ui.look.quiet));
    ImGui::Begin("##partition", nullptr,
                 ImGuiWindowFlags_NoTitleBar | ImGuiWindowFlags_NoMove | ImGuiWindowFlags_NoSavedSettings |
                     ImGuiWindowFlags_AlwaysAutoResize | ImGuiWindowFlags_NoNav);
    ImGui::PopStyleColor();
    ImGui::PopStyleVar();
    ui.focus().begin_dialog();
    ui.words("No message passes between A and B", Face::strong, ui.look.ink);
    draw_group(model, 0, ui);
    draw_group(model, 1, ui);
    ui.quiet("An empty B stands for everybody else. The partition begins at the cursor; drag its bar to move it.");
    if (button(ui, "partition/add", "Add the partition", !groups_[0].empty())) {
      ui.ask(action::add_partition({groups_[0], groups_[1]}));
      is_open_ = false;
    }
    ImGui::SameLine();
    if (button(ui, "partition/cancel", "Cancel") || compat::is_pressed(Key::escape, false)) is_open_ = false;
    ImGui::End();
  }

 private:
  void draw_group(const Model& model, std::size_t side, Ui& ui) {
    const std::string letter = side == 0 ? "A" : "B";
    ui.heading("Group " + letter);
    bool is_first = true;
    for (const ProcessInfo& process : model.trace().processes()) {
      if (!std::exchange(is_first, false)) beside(ui, "\u2713 " + process.name);
      std::vector<std::string>& group = groups_.at(side);
      const bool is_member = std::find(group.begin(), group.end(), process.name) != group.end();
      if (!chip(ui, "partition/" + letter + '/' + process.name, process.name, is_member)) continue;
      for (std::vector<std::string>& any : groups_) std::erase(any, process.name);
      if (!is_member) group.push_back(process.name);
    }
  }

  bool is_open_ = false;
  std::array<std::vector<std::string>, 2> groups_;
};

}  // namespace

std::unique_ptr<Panel> make_partition_panel() { return std::make_unique<PartitionPanel>(); }

}  // namespace lockstep::viz
