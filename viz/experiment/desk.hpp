// The open scenario's experiment: its file, its results, and the runs behind a point.
//
// The experiment is a key of the lab's versions, so it has undo, drafts and links like any edit. One that the viewer
// only proposes becomes an edit when it is changed, saved or shared.
#pragma once

#include "lab/sweep/experiment/measures.hpp"
#include "viz/editor/experiment/results.hpp"
#include "viz/experiment/comparison.hpp"

namespace lockstep::viz {

class ExperimentDesk {
 public:
  explicit ExperimentDesk(const LabDeskPtr& lab) : lab_(lab), comparison_(lab) {}

  void pump(Model& model);
  bool is_busy() const { return runner_.is_busy() || comparison_.is_busy(); }

  LabDesk& lab() const { return *lab_; }
  RunComparison& comparison() { return comparison_; }
  const ExperimentRunner& runner() const { return runner_; }
  /// What is run, and what Save writes. Null until the experiment has been shown.
  const Json& file() const { return file_; }
  /// Counts the changes of file().
  std::uint64_t version() const { return version_; }
  /// Those that ExperimentState::chart means; none without results.
  std::vector<experiment::Measure> measures(const Model& model) const;

  /// Shows the scenario's experiment, or proposes one. False: there is no scenario.
  bool open(Model& model);
  void adopt_proposal();
  /// file() with another "variants", "runs" and so on; an empty one is left out.
  Json with_part(const char* key, const Json& value) const;
  void set_part(const char* key, const Json& value);
  void stop() {
    if (runner_.results()) runner_.stop();
  }
  void restart() { runner_.start(file_, lab_->file(), lab_->lock_command()); }

  /// A run of the point, with its seed under each variant.
  void open_point(Model& model, std::size_t point, const experiment::Measure& measure);
  void open_next_run();

  bool shows_form = false;

 private:
  void refresh();
  void order_runs();
  void open_awaited_point(Model& model);
  void tell_outcome(Model& model);

  LabDeskPtr lab_;
  RunComparison comparison_;
  Json proposal_;
  Json edited_, file_;  // the lab's version, and what was made of it
  std::uint64_t openings_ = 0, version_ = 0;
  struct Opened {
    ResultsPtr results{};
    std::size_t point = 0;
    experiment::Measure measure{};
    std::uint64_t replication = 0;
  } opened_;
  ResultsPtr judged_;  // by tell_outcome()
  ExperimentRunner runner_;
};

/// In form_actions.cpp.
void add_form_actions(ActionList& list, ExperimentDesk& desk);

}  // namespace lockstep::viz
