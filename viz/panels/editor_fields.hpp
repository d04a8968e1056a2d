// The text fields of the editor and of the form of an experiment.
#pragma once

#include <optional>
#include <string>

#include "viz/shell/panel.hpp"

namespace lockstep::viz {

/// Lines of text, as wide as their column. One is edited at a time.
class TextFields {
 public:
  /// The new text, once the user has left the field.
  std::optional<std::string> draw(const std::string& name, const std::string& text, Ui& ui);

 private:
  std::string typed_;
};

}  // namespace lockstep::viz
