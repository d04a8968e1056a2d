// The State panel's tables of the run's service, at the cursor.
#pragma once

#include <optional>

#include "sim/services/list/state/readers.hpp"
#include "viz/shell/panel.hpp"

namespace lockstep::viz {

class ServiceTables {
 public:
  void draw(const Model& model, Ui& ui);

 private:
  void catch_up(const Model& model);

  RecordingPtr recording_;
  std::optional<ServiceState> state_;  // after so many events
  std::size_t events_ = 0;
  TrueTime at_{};
};

}  // namespace lockstep::viz
