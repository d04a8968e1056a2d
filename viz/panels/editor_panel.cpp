// The editor's column: the lock, the nodes, faults to drag, and the clients with their steps.
#include <fmt/format.h>

#include <algorithm>

#include "sim/scenario/format/user_lock.hpp"
#include "sim/scenario/format/write.hpp"
#include "viz/editor/lock_edits.hpp"
#include "viz/editor/process_edits.hpp"
#include "viz/lab/hand.hpp"
#include "viz/panels/parameter_controls.hpp"
#include "viz/shell/controls.hpp"
#include "viz/shell/fault_handles.hpp"

namespace lockstep::viz {
namespace {

class EditorPanel final : public Panel {
 public:
  explicit EditorPanel(LabDeskPtr lab) : lab_(std::move(lab)), controls_(lab_, "editor/") {}
  [[nodiscard]] std::string_view name() const override { return "editor"; }
  [[nodiscard]] std::string_view title() const override { return "Editor"; }
  [[nodiscard]] Dock dock() const override { return Dock::left; }
  [[nodiscard]] bool tells_end() const override { return true; }
  [[nodiscard]] bool is_visible(const Model& model) const override { return model.is_editing && lab_->has_scenario(); }
  void add_actions(ActionList& list) override { add_editor_actions(list, lab_); }

  void pump(Model& model) override {
    if (!model.is_editing || !model.has_run() || model.is_read_only() || model.version == version_) return;
    version_ = model.version;
    scenario_ = lab_->current_run() != nullptr ? lab_->branches().json() : to_json(model.recording->scenario);
    has_fencing_ = has_fencing(scenario_);
    has_renewal_ = has_renewal(scenario_);
  }

  void draw(const Model& model, Ui& ui) override {
    ImGui::PushStyleVar(ImGuiStyleVar_FramePadding, {ui.em(0.4F), ui.em(0.15F)});
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {ui.em(0.3F), ui.em(0.2F)});
    if (button(ui, "editor/undo", "Undo", lab_->branches().can_undo(), "Ctrl+Z")) ui.ask("lab.undo");
    ImGui::SameLine();
    if (button(ui, "editor/redo", "Redo", lab_->branches().can_redo(), "Ctrl+Y")) ui.ask("lab.redo");
    ImGui::SameLine();
    if (button(ui, "editor/save", "Save\u2026", true, "A file that lockstep run accepts")) ui.ask("scenario.save-as");
    if (scenario_.is_object()) {
      draw_lock(model.recording->scenario, ui);
      draw_fault_tools(ui);
      draw_clients(ui);
      draw_fault_list(ui);
    }
    ImGui::PopStyleVar(2);
  }

 private:
  /// False: the scenario has no such setting.
  bool draw_setting(const std::string& pointer, const std::string& label, Ui& ui) {
    for (const Parameter& parameter : lab_->parameters()) {
      if (parameter.pointer != pointer) continue;
      Parameter named = parameter;
      named.label = label;
      controls_.draw(named, ui);
      return true;
    }
    return false;
  }

  void draw_lock(const Scenario& shown, Ui& ui) {
    ui.heading("Lock");
    if (button(ui, "editor/lock", title_of_lock(shown.algorithm) + " \u25BE", true, "Choose another lock"))
      ui.ask("lock.choose");
    if (scenario_["algorithm"].contains("lua")) {
      beside(ui, "Script");
      if (button(ui, "editor/lua", "Script", true, "Edit the lock's Lua code")) ui.ask("lua.edit");
    }
    if (chip(ui, "editor/fencing", "Fencing", has_fencing_,
             "Every grant has a token, and the store rejects older ones"))
      ui.ask("lock.fencing");
    ImGui::SameLine();
    if (chip(ui, "editor/renewal", "Renewal", has_renewal_, "The holder renews its lease in the background"))
      ui.ask("lock.renewal");
    if (button(ui, "editor/remove-node", "\u2212", shown.nodes.size() > 1, "Remove the last node"))
      ui.ask("node.remove");
    ImGui::SameLine();
    if (button(ui, "editor/add-node", "+", true, "Add a node")) ui.ask("node.add");
    ImGui::SameLine();
    ui.words(fmt::format("{} {} node{}", shown.nodes.size(), shown.service, shown.nodes.size() == 1 ? "" : "s"));
    draw_setting("/algorithm/ttl", "TTL", ui);
    draw_setting("/duration", "length of the run", ui);
  }

  static void draw_fault_tools(Ui& ui) {
    ui.heading("Faults: drag onto a lane");
    ImGui::PushStyleColor(ImGuiCol_Button, vec(mixed(ui.look.panel, ui.look.fault, 0.3)));
    for (std::size_t i = 0; i < fault_tools.size(); ++i) {
      const FaultTool& tool = fault_tools.at(i);
      const std::string label(tool.label);
      if (i > 0) beside(ui, label);
      ImGui::Button(label.c_str());
      ui.mark(fmt::format("editor/{}", tool.name));
      if (ImGui::BeginDragDropSource()) {
        ImGui::SetDragDropPayload(fault_tool_payload, &i, sizeof i);
        ImGui::TextUnformatted(label.c_str());
        ImGui::EndDragDropSource();
      } else {
        explain_item(ui, fmt::format("{}. Drag it onto a lane.", tool.help));
      }
    }
    ImGui::PopStyleColor();
    if (button(ui, "editor/partition", "Partition two groups\u2026")) ui.ask("partition.choose");
  }

  void draw_clients(Ui& ui) {
    ui.heading("Clients");
    const std::vector<ClientEntry> clients = clients_in(scenario_);
    if (button(ui, "editor/add-client", "+ Client", true, "With the last client's steps")) ui.ask("client.add");
    if (clients.empty()) return;
    auto chosen = std::find_if(clients.begin(), clients.end(), [&](const auto& one) { return one.name == client_; });
    if (chosen == clients.end()) chosen = clients.begin();
    for (const ClientEntry& client : clients) {
      beside(ui, "\u2713 " + client.name);
      if (chip(ui, "editor/client/" + client.name, client.name, &client == &*chosen)) client_ = client.name;
    }
    draw_setting(chosen->pointer + "/count", "clients", ui);
    draw_setting(chosen->pointer + "/starts", "starts", ui);
    const std::string does = chosen->pointer + "/does";
    const Json::json_pointer at(does);
    if (!scenario_.contains(at) || !scenario_[at].is_array()) return;
    const Json& steps = scenario_[at];
    draw_steps(steps, does, ui);
    if (chip(ui, "editor/add-step", "+ Step", adds_step_, "Before the final release; \u2191 moves it"))
      adds_step_ = !adds_step_;
    beside(ui, "Remove " + chosen->name);
    if (button(ui, "editor/remove-client", "Remove " + chosen->name)) ui.ask("client.remove", chosen->name);
    if (adds_step_) draw_step_kinds(steps, does, ui);
  }

  void draw_step_kinds(const Json& steps, const std::string& pointer, Ui& ui) {
    if (steps.size() == 1 && steps[0].contains("loop"))
      return draw_step_kinds(steps[0]["loop"], pointer + "/0/loop", ui);
    const bool ends_with_release = !steps.empty() && steps.back().contains("release");
    for (const std::string_view kind : new_step_kinds) {
      const std::string label(kind);
      if (kind != new_step_kinds.front()) beside(ui, label);
      if (!button(ui, "editor/new-step/" + label, label)) continue;
      const bool comes_last = !ends_with_release || kind == "acquire" || kind == "release";
      ui.ask("step.add", fmt::format("{}/{} {}", pointer, steps.size() - (comes_last ? 0 : 1), kind));
      adds_step_ = false;
    }
  }

  void draw_steps(const Json& steps, const std::string& pointer, Ui& ui) {
    for (std::size_t i = 0; i < steps.size(); ++i) {
      const Json& step = steps[i];
      if (!step.is_object() || step.empty()) continue;
      const std::string here = pointer_to(pointer, i), kind = step.begin().key();
      if (button(ui, "editor/remove" + here, "\u00D7", true, "Remove this step")) ui.ask("step.remove", here);
      ImGui::SameLine();
      if (button(ui, "editor/up" + here, "\u2191", i > 0, "Move this step up")) ui.ask("step.up", here);
      ImGui::SameLine();
      if (kind == "loop") {
        ui.words(step.contains("times") ? fmt::format("repeat {} times", step["times"].dump()) : "repeat");
        ImGui::Indent(ui.em(0.8F));
        draw_steps(step["loop"], here + "/loop", ui);
        ImGui::Unindent(ui.em(0.8F));
      } else if (!draw_setting(pointer_to(here, kind), kind, ui)) {
        ui.words(kind + ' ' + (step.front().is_string() ? step.front().get<std::string>() : "for a random time"));
      }
    }
  }

  void draw_fault_list(Ui& ui) {
    const Json& current = lab_->branches().json();
    if (!current.contains("faults") || !current["faults"].is_array() || current["faults"].empty()) return;
    ui.heading("Faults in this scenario");
    for (std::size_t i = 0; i < current["faults"].size(); ++i) {
      if (button(ui, fmt::format("editor/remove-fault/{}", i), "\u00D7", true, "Remove this fault"))
        ui.ask("fault.remove", std::to_string(i));
      ImGui::SameLine();
      ui.words(describe_fault(current["faults"][i]), Face::small, ui.look.fault);
    }
  }

  LabDeskPtr lab_;
  ParameterControls controls_;
  Json scenario_;  // the last version that ran
  std::uint64_t version_ = 0;
  bool has_fencing_ = false, has_renewal_ = false, adds_step_ = false;
  std::string client_;
};

}  // namespace

std::unique_ptr<Panel> make_editor_panel(LabDeskPtr lab) { return std::make_unique<EditorPanel>(std::move(lab)); }

}  // namespace lockstep::viz
