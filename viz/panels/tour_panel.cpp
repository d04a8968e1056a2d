// One minute around the window for whoever opens it for the first time. It points at things and can be skipped.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <limits>

#include "viz/shell/controls.hpp"
#include "viz/panels/lab_panels.hpp"

namespace lockstep::viz {
namespace {

struct Stop {
  std::string_view control;  ///< what it points at
  std::string_view title, text;
};

constexpr std::array<Stop, 6> stops = {{
    {"timeline/strips", "Was it safe?",
     "This strip shows who holds the lock. Hatching marks too many holders: a violation of mutual exclusion."},
    {"timeline/plot", "Clients and servers",
     "A client's bar shows when it believes it holds the lock, and its line shows what it does. Servers show each "
     "client's key. Slanted lines are messages."},
    {"timeline/ruler", "Move in time",
     "Drag here to move the cursor; the panels follow. The wheel zooms, dragging pans, Space plays, and N jumps to "
     "the next violation. The scale may be uneven: idle time is squeezed, so read the labels."},
    {"tab/story", "Read what happened",
     "The narration describes this run step by step. Click a sentence to jump there."},
    {"tab/lab", "Change a setting",
     "The editor has the lock, faults, clients, servers, network and clocks. Each change reruns the same seed and "
     "shows the new verdict."},
    {"timeline/plot", "Inject a fault",
     "Right-click a lane or a message to inject a fault, or show the Stage and click a box. "
     "Ctrl+P searches all actions and scenarios, and F1 lists the keys. Course has lessons for beginners."},
}};

/// Where a card of this size covers nothing of `area`, or as little as can be; inside of the window.
ImVec2 beside(const Area& area, ImVec2 size, ImVec2 window, float gap) {
  const float middle_x = (area.left + area.right - size.x) / 2, middle_y = (area.top + area.bottom - size.y) / 2;
  const ImVec2 places[] = {{middle_x, area.bottom + gap},
                           {middle_x, area.top - gap - size.y},
                           {area.right + gap, middle_y},
                           {area.left - gap - size.x, middle_y}};
  ImVec2 best;
  float least = std::numeric_limits<float>::max();
  for (ImVec2 place : places) {
    place.x = std::clamp(place.x, gap, std::max(gap, window.x - size.x - gap));
    place.y = std::clamp(place.y, gap, std::max(gap, window.y - size.y - gap));
    const float wide = std::min(area.right, place.x + size.x) - std::max(area.left, place.x);
    const float high = std::min(area.bottom, place.y + size.y) - std::max(area.top, place.y);
    const float covered = std::max(0.0F, wide) * std::max(0.0F, high);
    if (covered >= least) continue;
    least = covered;
    best = place;
  }
  return best;
}

class TourPanel final : public Panel {
 public:
  std::string_view name() const override { return "tour"; }
  std::string_view title() const override { return "Tour"; }
  Dock dock() const override { return Dock::over; }
  bool is_visible(const Model& model) const override {
    // Its frame is drawn over everything, and it would take the Enter and Esc that are meant for a dialog.
    return at_ < stops.size() && model.has_run() && !model.files.question && !model.has_dialog() && model.files.failed_write.reason.empty();
  }

  void add_actions(ActionList& list) override {
    list.add(action::start_tour, [this](Model&) { at_ = 0; });
    list.add(action::continue_tour, [this](Model&) { ++at_; });
    list.add(action::end_tour, [this](Model&) { at_ = stops.size(); });
  }

  void draw(const Model&, Ui& ui) override {
    if (!ui.focus().is_pressing() && !compat::wants_letters(ImGui::GetIO())) {
      if (compat::is_pressed(Key::enter, false)) ui.ask(action::continue_tour());
      if (compat::is_pressed(Key::escape, false)) ui.ask(action::end_tour());
    }
    const Stop& stop = stops[at_];
    const ImVec2 display = ImGui::GetIO().DisplaySize;
    const float wide = ui.em(20);
    ImVec2 place{(display.x - wide) / 2, (display.y - high_) / 2};
    if (const Control* control = ui.marks.find(stop.control)) {
      const Area& area = control->area;
      ImGui::GetForegroundDrawList()->AddRect({area.left, area.top}, {area.right, area.bottom}, packed(ui.look.accent),
                                              ui.em(0.3F), 0, ui.em(0.15F));
      place = beside(area, {wide, high_}, display, ui.em(0.6F));
    }
    ImGui::SetNextWindowPos(place);
    ImGui::SetNextWindowSize({wide, 0});
    ImGui::PushStyleColor(ImGuiCol_WindowBg, vec(ui.look.raised));
    ImGui::PushStyleColor(ImGuiCol_Border, vec(ui.look.accent));
    ImGui::PushStyleColor(ImGuiCol_Button, vec(mixed(ui.look.raised, ui.look.ink, 0.12)));
    ImGui::PushStyleVar(ImGuiStyleVar_WindowBorderSize, 1);
    ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {ui.em(0.9F), ui.em(0.7F)});
    ImGui::Begin("##tour", nullptr,
                 ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_NoMove | ImGuiWindowFlags_NoSavedSettings |
                     ImGuiWindowFlags_AlwaysAutoResize | ImGuiWindowFlags_NoNav);
    ui.words(stop.title, Face::strong, ui.look.accent);
    ui.words(stop.text);
    ImGui::Dummy({1, ui.em(0.3F)});
    const bool last = at_ + 1 == stops.size();
    if (button(ui, "tour/next", last ? "Begin" : "Next")) ui.ask(action::continue_tour());
    ImGui::SameLine();
    if (!last && button(ui, "tour/skip", "Skip the tour")) ui.ask(action::end_tour());
    if (!last) ImGui::SameLine();
    ui.quiet(fmt::format("{} of {}", at_ + 1, stops.size()));
    ui.marks.mark("tour/card", {place.x, place.y, place.x + wide, place.y + ImGui::GetWindowHeight()});
    high_ = ImGui::GetWindowHeight();
    ImGui::End();
    ImGui::PopStyleVar(2);
    ImGui::PopStyleColor(3);
  }

 private:
  std::size_t at_ = stops.size();
  float high_ = 160;  // of the card, as it was drawn last
};

}  // namespace

std::unique_ptr<Panel> make_tour_panel() { return std::make_unique<TourPanel>(); }

}  // namespace lockstep::viz
