// The viewer without a window: one frame after the other, from a size and a little time to a picture and wishes.
//
// The order of a frame: what panels' threads have finished is taken over (`pump`), playing advances, everything is
// drawn, then what keys, buttons and scripts asked for is done. Nothing here reads a clock or a file.
#pragma once

#include <memory>
#include <string>
#include <tuple>
#include <vector>

#include "viz/shell/by_hand_panel.hpp"
#include "viz/shell/advice_page.hpp"
#include "viz/shell/course_view.hpp"
#include "viz/shell/gallery.hpp"
#include "viz/shell/panel.hpp"
#include "viz/shell/present_view.hpp"
#include "viz/shell/run_so_far.hpp"
#include "viz/shell/timeline_view.hpp"

namespace lockstep::viz {

class App {
 public:
  /// Needs: an ImGui context that outlives the app; its fonts are `fonts`.
  explicit App(const Fonts& fonts);

  Model model;

  const ActionList& actions() const { return actions_; }
  const Marks& marks() const { return marks_; }
  /// As a script names an action; false when there is none of that name.
  bool perform(std::string_view name, std::string arguments = "");
  void perform(Intent intent);

  /// Draws one frame. Needs: between ImGui::NewFrame and ImGui::Render. `seconds`: since the last frame.
  void frame(float width, float height, double seconds);

  /// A key that went down, told by the window: in slow frames it may be up again before ImGui looks. From the first one
  /// on, only told keys count.
  void tell_key(Chord chord);

  /// Whether the next frame would differ without anybody doing anything.
  bool is_moving() const;
  /// Work is under way in the background.
  bool is_busy() const;

  /// Null in a browser, and in a program without it.
  AdvicePage* advice() { return advice_.get(); }
  CourseView& course() { return course_; }
  const PresentView& presenter() const { return present_; }
  TimelineView& timeline() { return timeline_; }
  const TimelineView& timeline() const { return timeline_; }
  const FontMetrics& metrics() const { return metrics_; }
  Panel* panel(std::string_view name);
  ByHandPanel& by_hand() { return static_cast<ByHandPanel&>(*panel(by_hand_tab)); }
  /// What the timeline shows.
  Model& timeline_model() { return model.is_scheduling() ? so_far_.model : model; }

 private:
  bool is_shown(const Panel& panel) const;
  void do_intents();
  /// Gives the focus its key, and returns the others.
  std::vector<Chord> keys_of_frame();
  void take_shortcut(Chord chord);
  void add_workspace_actions();
  void add_tab_action(const Panel& panel);
  void draw_course(Ui& ui, const Area& area);
  void draw_screen(Ui& ui, Area area);
  void draw_overlays(Ui& ui, const Area& window);
  void draw_panes(Ui& ui, const Area& area);
  void draw_stage_pane(Ui& ui, const Area& area);
  void draw_small_by_hand(Ui& ui, const Area& area);
  void draw_timeline_and_panels(Ui& ui, Area middle);
  void open_tab(const Panel& panel);
  /// In a narrow window, all tabs are below.
  std::vector<Panel*> tabs_at(Dock place, bool is_narrow) const;
  void draw_tabs(Ui& ui, Dock place, const Area& area, bool is_narrow = false);
  void draw_tab(Ui& ui, std::string_view tab);
  void splitter(Ui& ui, const char* name, const Area& area, bool is_upright, float& part, float whole);

  const Fonts& fonts_;
  LoadedFontMetrics metrics_;
  struct TabAction {
    explicit TabAction(const Panel& panel);
    std::string name, title;
    ActionOf<> action;
  };
  std::deque<TabAction> tab_actions_;  // action::open_panel under a name for each panel
  ActionList actions_;
  Marks marks_;
  std::vector<Intent> intents_;
  std::deque<Chord> told_keys_;
  bool keys_are_told_ = false;
  TimelineView timeline_;
  RunSoFar so_far_;
  CourseView course_;
  std::unique_ptr<AdvicePage> advice_ = make_advice_page();
  PresentView present_;
  Gallery gallery_;
  std::vector<std::unique_ptr<Panel>> panels_;
  std::string lower_tab_;       // of Dock::below; empty: one of the side was opened since
  bool had_range_ = false;
  double frame_seconds_ = 0;
  std::tuple<std::size_t, bool, std::uint64_t> screen_;  // tells one screen from the next
  float upper_part_ = 0.58F;    // of the panes' height
  float code_part_ = 0.48F;     // of their width
  float side_part_ = 0.25F;     // of the width
  float below_part_ = 0.45F;    // of the height
};

/// The window's colours and roundings for a look. Needs: a context.
void apply_look(const Look& look, float em);

}  // namespace lockstep::viz
