// A run as one picture that stands still, for a page, a slide or a handout: what was asked, what came of it, the lanes,
// and what the signs mean. Drawn as the viewer draws it, but of a long run only the stretch that matters, of a crowd only
// those who matter, and of servers that are alike only one.
#pragma once

#include <string>

#include "lab/report/picture/occasion.hpp"
#include "lab/report/picture/recording.hpp"
#include "lab/report/picture/sheet.hpp"
#include "lab/report/picture/timeline.hpp"

namespace lockstep::picture {

struct StillOptions {
  Occasion occasion = Occasion::page;
  bool has_heading = true;  ///< a page that has one of its own needs none
  std::vector<std::string> steps = {};  ///< lines below the legend
  const Cause* cause = nullptr;    ///< in place of the recording's own
  const Axis* axis = nullptr;           ///< with `view`: the part to show, in place of the one that matters most
  View view{};
  bool own_time = false, details = false, messages = true;  ///< as in TimelineInput
  bool all_lanes = false;                                   ///< with `axis`: none is merged or hidden
  std::string title = {};                                   ///< in place of the scenario's
};

/// The size of a picture in pixels.
struct Format {
  float width = 0;
  float height = 0;  ///< 0: as high as it takes
  float em = 0;
  /// On a slide no letters are smaller than the others. They are at least a thirtieth of its height: 18 pt where that is
  /// 540 pt, as in the usual programs for slides.
  float least = 0;

  FontMetrics metrics() const { return FontMetrics(em, least); }
};
/// `scale`: 2 for twice as many pixels of everything.
Format format_for(Occasion occasion, float scale = 1);

struct Still {
  Sheet sheet;
  FontMetrics metrics;
  float width = 0, height = 0;
};

Still draw_still(const Recording& recording, const StillOptions& options = {});
/// With other letters or another size. `metrics`: of the letters that it will be drawn with.
Still draw_still(const Recording& recording, const StillOptions& options, const Format& format, const FontMetrics& metrics);
std::string still_svg(const Recording& recording, const StillOptions& options = {});

}  // namespace lockstep::picture
