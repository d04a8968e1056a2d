// How a part of the window plugs in.
//
// A panel is one file in viz/panels/: a class derived from Panel with its own state in its members, and a line in
// viz/panels/panels.cpp that makes it. It may
//   - read the model; change it only through actions: `ui.ask(action::set_cursor(at))`
//   - give actions of all_actions.hpp their effect in `add_actions`; they are in the palette, in scripts and in the table of keys at once
//   - look for a new recording, or for what its own thread has finished, in `pump`, which runs between two frames
//   - give every control a name: `ui.mark("lab/ttl")` right after it. Names are "panel/control"; tests and scripts
//     click on them. The controls of controls.hpp do so themselves, and take the keyboard's focus
// and it keeps off statics, the real clock and files: what needs a file is wished for in Model::wishes.
#pragma once

#include <algorithm>
#include <string_view>

#include "viz/shell/action_list.hpp"
#include "viz/shell/fonts.hpp"
#include "viz/shell/marks.hpp"
#include "viz/shell/model.hpp"

namespace lockstep::viz {

/// What drawing needs besides the model.
struct Ui {
  const Fonts& fonts;
  const FontMetrics& metrics;
  const Look& look;
  Marks& marks;
  std::vector<Intent>& intents;  ///< done between two frames
  float wrap_at = 0;  ///< where words wrap: 0 at the panel's edge, else so many pixels wide (in tooltips)
  float touch_height = 0;             ///< the least of a control, for a finger; 0 for a mouse
  std::string* transcript = nullptr;  ///< if set, words are also added to it, a line each

  Focus& focus() { return marks.focus; }
  float touchable(float height) const { return std::max(height, touch_height); }
  float em(float part = 1) const { return fonts.em() * part; }
  void mark(std::string_view name, bool is_enabled = true) { marks.mark(name, is_enabled); }
  void ask(Intent intent) { intents.push_back(std::move(intent)); }

  // Words in a face and colour of the look; they wrap at the panel's edge.
  void words(std::string_view text, Face face, Colour colour) const;
  void words(std::string_view text) const { words(text, Face::text, look.ink); }
  void quiet(std::string_view text) const { words(text, Face::small, look.quiet); }
  /// A heading with a hairline.
  void heading(std::string_view text) const;
};

/// Where a panel lies. Those of one place share it as tabs.
enum class Dock : unsigned char {
  side,   ///< beside the timeline
  below,  ///< under the timeline, as wide as it
  over    ///< a window of its own, drawn after everything else
};

class Panel {
 public:
  Panel() = default;
  virtual ~Panel() = default;
  Panel(const Panel&) = delete;
  Panel& operator=(const Panel&) = delete;

  /// "state": never changes; the tab is marked "tab/state", and "panel.state" is the action that opens it.
  virtual std::string_view name() const = 0;
  /// "State": on its tab.
  virtual std::string_view title() const = 0;
  virtual Dock dock() const = 0;
  /// Panels of one tab stand below each other, and the one with its name gives it its title.
  virtual std::string_view tab() const { return name(); }
  /// It is there only after "More", or while its tab is open.
  virtual bool is_advanced() const { return false; }
  /// Whether it is there at all just now.
  virtual bool is_visible(const Model&) const { return true; }
  /// It tells how the run ends: not there while that is hidden.
  virtual bool tells_end() const { return false; }
  /// It needs no scenario, and so is there for a recorded run too.
  virtual bool reads_trace_only() const { return false; }
  virtual void add_actions(ActionList&) {}
  /// Of a panel that fills the window, before any action. True: it has done what the action means there.
  virtual bool takes_over(Model&, const Intent&) { return false; }
  /// Between two frames, before drawing. May change the model.
  virtual void pump(Model&) {}
  /// While true the window keeps coming back soon, and scripts wait.
  virtual bool is_busy() const { return false; }
  virtual void draw(const Model& model, Ui& ui) = 0;
};

}  // namespace lockstep::viz
