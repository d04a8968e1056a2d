// Which runs are shown on one time axis: a seed under each variant of an experiment, or the open run and one other.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "viz/panels/lab_panels.hpp"

namespace lockstep::viz {

struct ComparedRun {
  std::string label;
  Json scenario{};  ///< what is run, if there is no recording yet
  RecordingPtr recording{};
  std::size_t point = 0;  ///< of the experiment
};

struct ComparedRuns {
  enum class Kind : std::uint8_t { variants, previous, real, other };

  Kind kind = Kind::other;  ///< but for `variants`, the first run is the open one
  std::string title{}, remark{};
  std::vector<ComparedRun> runs{};
  std::size_t focus = 0;  ///< the run that was asked for
  CheckSet checks{};      ///< whose violation was asked for
  std::string problem{};
  std::uint64_t replication = 0;  ///< of the experiment's points
  std::string measure{};          ///< for which that was chosen
};

class RunComparison {
 public:
  explicit RunComparison(LabDeskPtr lab) : lab_(std::move(lab)) {}

  void add_actions(ActionList& list);
  void pump(Model& model);
  bool is_busy() const { return is_waiting_; }
  /// Does the runs in the background, and then shows them.
  void order(ComparedRuns runs);
  void close(Model& model);
  /// The open scenario is none of an experiment's runs, so a pane would show a run that nobody has asked for.
  void open_focused_variant(Model& model) {
    if (shown_.kind == ComparedRuns::Kind::variants) open_run(model, model.comparison.focus);
  }

  const ComparedRuns& shown() const { return shown_; }
  /// Counts the times that runs were put on the screen.
  std::uint64_t showings() const { return showings_; }

 private:
  void show(Model& model);
  void show_awaited_pair(Model& model);
  void finish_awaited_view(Model& model);
  void tell(Model& model) const;
  void show_beside(Model& model, ComparedRuns::Kind kind);
  void order_beside(const std::string& title, const std::string& own_label, ComparedRun other);
  void with_algorithm(Model& model, const std::string& name);
  void with_seed(Model& model, std::optional<std::uint64_t> chosen);
  void open_run(Model& model, std::uint64_t index);

  LabDeskPtr lab_;
  ComparedRuns shown_;
  RealRun real_;  // while another run is visited
  std::uint64_t openings_ = 0, showings_ = 0;
  bool is_waiting_ = false;
  Latest<ComparedRuns> worker_;
};

}  // namespace lockstep::viz
