// The heads of the timeline's arrows, which a drag moves to a later time.
#pragma once

#include <optional>
#include <vector>

#include "viz/shell/panel.hpp"

namespace lockstep::viz {

class MessageHandles {
 public:
  /// Needs: the timeline is ImGui's last item, and `origin` its corner. `may_take`: nothing else wants the pointer.
  /// True while the pointer is on the list of messages, or drags one.
  bool draw(const Model& model, Ui& ui, const TimelinePicture& picture, Point origin, bool may_take);
  [[nodiscard]] bool is_pointed_at() const { return !listed_.empty(); }
  [[nodiscard]] bool covers(Point at) const { return is_pointed_at() && list_.contains(at); }

 private:
  class Plot;

  void list_at(const Plot& plot, Point pointer);
  /// Returns the message that a press would take.
  std::uint32_t draw_list(const Plot& plot, Ui& ui, Point pointer);
  void drag(const Plot& plot, Ui& ui, std::uint32_t arrow, Point pointer);

  RecordingPtr::weak_type run_;        // whose Scene::arrows the indexes are of
  View view_;                          // in which they were listed
  std::vector<std::uint32_t> listed_;  // that end at one spot, the last first, and retries after all others
  Point head_;
  Area list_;
  std::optional<std::uint32_t> held_;
  bool has_moved_ = false;
};

}  // namespace lockstep::viz
