// The catalogue by topic, with a small timeline of each scenario.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "viz/rerun/latest.hpp"
#include "viz/shell/panel.hpp"

namespace lockstep::viz {

class Gallery {
 public:
  /// Fills the rest of the current window. Returns the file that was clicked.
  std::optional<std::string> draw(const Model& model, Ui& ui);
  bool is_busy() const { return painter_.is_busy(); }

 private:
  using Pictures = std::map<std::string, std::shared_ptr<const Sheet>>;  // by file

  void order_pictures(const Model& model, const Area& size);
  bool draw_card(const Lesson& lesson, const Area& size, Ui& ui) const;

  std::string topic_;
  std::string ordered_;  // the topic, theme and size of the pictures
  Pictures pictures_;
  Latest<Pictures> painter_;
};

}  // namespace lockstep::viz
