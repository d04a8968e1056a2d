// The tab "Step by hand", and what it adds to the workspace's panes.
#pragma once

#include "viz/shell/panel.hpp"

namespace lockstep::viz {

/// It is open exactly while Screens::is_by_hand().
inline constexpr std::string_view by_hand_tab = "schedule";

struct TextSection {
  std::string name, title, text;
};

class ByHandPanel : public Panel {
 public:
  virtual void draw_stage(const Model& model, Ui& ui, const Area& area) = 0;
  virtual void draw_code(Ui& ui, const Area& area) = 0;
  /// The moves of one process.
  virtual void draw_menu(Ui& ui) = 0;
  /// For a small window: the tab as one page, with a pane between the task and the moves.
  virtual void draw_page(const Model& model, Ui& ui, const std::function<void()>& draw_pane) = 0;
  /// The task or its result, what has happened, what is in flight, and the code.
  virtual std::vector<TextSection> text() const = 0;
};

}  // namespace lockstep::viz
