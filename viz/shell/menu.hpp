// A menu at the place of the last click or key press, until the end of the scope. Model::dialog names the open one.
#pragma once

#include "viz/shell/panel.hpp"

namespace lockstep::viz {

class PopupMenu {
 public:
  PopupMenu(Ui& ui, float width, std::optional<Point> corner = std::nullopt);
  ~PopupMenu() { ImGui::End(); }
  PopupMenu(const PopupMenu&) = delete;
  PopupMenu& operator=(const PopupMenu&) = delete;

  /// True when it was chosen, which closes the menu.
  bool item(const std::string& name, const std::string& label);

 private:
  Ui& ui_;
};

}  // namespace lockstep::viz
