// The sections of the editor, of which one is unfolded. A folded one sums up its settings in a line.
#pragma once

#include <array>
#include <map>
#include <string>
#include <string_view>

#include "viz/panels/editor_fields.hpp"
#include "viz/panels/parameter_controls.hpp"

namespace lockstep::viz {

struct EditorSection {
  std::string_view name, title;
};
inline constexpr std::array<EditorSection, 8> editor_sections = {{{"faults", "Faults"},
                                                                  {"clients", "Clients"},
                                                                  {"servers", "Servers"},
                                                                  {"network", "Network"},
                                                                  {"clocks", "Clocks"},
                                                                  {"options", "Lock options"},
                                                                  {"run", "Run"},
                                                                  {"names", "Names"}}};

class EditorSections {
 public:
  EditorSections(const LabDesk& lab, ParameterControls& controls) : lab_(&lab), controls_(&controls) {}
  /// Takes the version that has just run.
  void show(Json json, const Scenario& scenario);
  void draw(const Model& model, Ui& ui);

 private:
  void draw_section(std::string_view name, const Model& model, Ui& ui);
  /// Those below `pointer` that have no control yet, except clocks.
  void draw_rest(const std::string& pointer, Ui& ui, std::string_view heading = "");
  void draw_faults(Ui& ui);
  void draw_clients(const Model& model, Ui& ui);
  void draw_steps(const Json& steps, const std::string& pointer, Ui& ui);
  void draw_step_kinds(const Json& steps, const std::string& pointer, Ui& ui);
  void draw_servers(const Scenario& scenario, Ui& ui);
  void draw_clocks(const Model& model, Ui& ui);
  void draw_options(Ui& ui);
  void draw_run(Ui& ui);
  void draw_names(Ui& ui);

  const LabDesk* lab_;
  ParameterControls* controls_;
  Json scenario_;
  TextFields fields_;
  std::map<std::string_view, std::string> summaries_;
  std::string persistence_, latency_;
  std::size_t replicas_ = 0;
  bool renews_ = false, adds_step_ = false;
  std::string_view clicked_;  // the section to scroll to
};

}  // namespace lockstep::viz
