// The form beside the charts: locks, settings to vary, randomness, charts and runs.
#pragma once

#include <map>

#include "viz/editor/experiment/settings.hpp"
#include "viz/editor/experiment/workload.hpp"
#include "viz/experiment/desk.hpp"
#include "viz/panels/editor_fields.hpp"

namespace lockstep::viz {

class ExperimentForm {
 public:
  /// Into the current column.
  void draw(const ExperimentDesk& desk, Ui& ui);

 private:
  struct Varied {
    std::string pointer, label;
    std::vector<Json> values, offered;
  };
  void prepare(const ExperimentDesk& desk);
  void draw_locks(const Json& file, Ui& ui) const;
  void draw_varied(const Varied& varied, Ui& ui);
  void draw_settings(Ui& ui);
  void draw_workload(Ui& ui);
  void draw_randomness(const Json& file, Ui& ui) const;

  std::uint64_t version_ = 0;
  Json scenario_;  // in the editor's form; null: it is invalid
  std::vector<std::string> locks_;
  std::map<std::string, std::string> problems_;  // of each variant that is offered; empty: none
  std::vector<Varied> varied_;
  std::string workload_kind_;
  std::vector<WorkloadField> workload_;
  TextFields fields_;
};

}  // namespace lockstep::viz
