// Faults on the timeline as things to drop, move and stretch.
#pragma once

#include <optional>
#include <span>

#include "viz/shell/panel.hpp"

namespace lockstep::viz {

/// The type of ImGui's drag-and-drop payload; its data is a FaultTool's index.
inline constexpr const char* fault_tool_payload = "fault tool";

/// Places a fault that is dropped on `area`, a part of ImGui's last item that stands for a process. True if it has.
bool take_dropped_fault(Ui& ui, const Area& area, std::string_view process, Duration at);

class FaultHandles {
 public:
  /// Needs: the timeline is ImGui's last item, and `origin` its corner. True while a fault is being dragged.
  bool draw(const Model& model, Ui& ui, const Layout& layout, std::span<const Hit> hits, Point origin, bool may_take);
  [[nodiscard]] bool is_pointed_at() const { return is_pointed_at_; }

 private:
  enum class Part : unsigned char { body, begin, end };
  struct Grip {
    FaultBar bar;  // as it was when it was taken
    Part part = Part::body;
    // Every rerun may squeeze other gaps, so the pointer is measured on the axis of that moment.
    Axis axis;
    View view;
    float x = 0;
    bool has_moved = false;
  };
  class Geometry;

  static void drag(Grip& grip, const Geometry& geometry, Ui& ui);
  static void take_drop(const Model& model, const Geometry& geometry, Ui& ui);

  std::optional<Grip> grip_;
  bool is_pointed_at_ = false;
};

}  // namespace lockstep::viz
