// The picture of a run: who is inside, what each client believes and does, what each server keeps, and every message
// between them, over one stretch of time. A pure function from what is shown to a list of primitives.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "lab/report/picture/legend.hpp"
#include "lab/report/picture/look.hpp"
#include "lab/report/picture/font_metrics.hpp"
#include "lab/report/picture/recording.hpp"
#include "lab/report/picture/sheet.hpp"
#include "lab/report/picture/view.hpp"

namespace lockstep::picture {

/// How a fact stands to the selected one.
enum class Relation : std::uint8_t { none, past, selected, future };

/// By fact: its relation to the selected one.
using Relations = std::vector<Relation>;
/// By fact: 0 when the filter leaves it out.
using Matches = std::vector<char>;

struct TimelineInput {
  const Recording& recording;
  const Axis& axis;
  const Look& look;
  const FontMetrics& metrics;
  View view;
  float width = 800, height = 600;  ///< pixels
  float scroll = 0;                 ///< pixels that the lanes are moved up by
  bool details = false;             ///< everything: each message, command, time to live, round trip
  bool from_afar = false;           ///< only what the story turns on
  bool overview = true;
  std::optional<TrueTime> cursor;
  std::optional<std::size_t> selected;  ///< a fact
  MessageId pointed_at{};               ///< its request and reply are drawn thick
  struct Range {
    TrueTime begin{}, end{};
  };
  std::optional<Range> range;  ///< a stretch that was marked
  const Relations* relations = nullptr;
  const Matches* matches = nullptr;
  const Recording* ghost = nullptr;             ///< an earlier run, as dashed outlines
  std::optional<std::size_t> first_difference;  ///< the fact at which this run leaves the ghost's
  const Folding* folding = nullptr;
  bool messages = true;  ///< false: no arrows at all
  bool every_message = true;  ///< that fits and is in no band; false: without `details`, only those that matter
  const Cause* cause = nullptr;  ///< to number in place of the recording's own
  bool can_scroll = true;  ///< otherwise all lanes are in view, however flat that makes them
  bool steps_are_listed = true;  ///< beside the picture, so that a crowded one can do without their words

  /// None from afar, where callouts tell the faults and their consequence.
  std::span<const CauseStep> steps() const;
  /// The process's own lane, or the one that stands for it; nothing if it is left out.
  std::optional<std::size_t> lane_showing(ProcessId process) const;
  /// So many of a lane's lines of bars are shown.
  std::size_t rows_of(const Lane& lane) const;
  /// Of those, the service's own come first, and then so many of keys.
  bool shows_state(const Lane& lane, StateRow row) const;
  std::size_t key_rows_of(const Lane& lane) const;
  /// nullptr: the lane has no ticks of its own.
  const WrongClock* ticks_of(const Lane& lane) const {
    return lane.wrong_clock && (details || lane.wrong_clock->is_noticeable) ? &*lane.wrong_clock : nullptr;
  }
  bool is_hidden(std::size_t lane) const { return folding != nullptr && folding->is_hidden[lane] != 0; }
};

/// So many locks have a strip.
inline constexpr std::size_t strips_max = 4;

/// Where something can be pointed at.
struct Hit {
  enum class Target : std::uint8_t { fact, lane, flag, strip, fault, undrawn, step, band };  ///< undrawn: unused
  Area area;
  Target kind{};
  std::uint32_t fact = 0;   ///< what a click selects; lane: unused
  std::uint32_t index = 0;  ///< lane; flag: the violation; fault: into Scene::fault_words; step, from 0; into Scene::bands
};

/// Where a lane came to lie, in pixels.
struct LaneBox {
  float top = 0, bottom = 0;
  float tracks = 0;  ///< the first line of bars
  float row = 0;     ///< height of a line of bars
  float life = 0;    ///< where messages leave and arrive
};

/// The height at which arrows leave and reach a lane.
inline float arrow_end_on(const Lane& lane, const LaneBox& box) {
  return lane.role == Role::store ? (box.top + box.bottom) / 2 : box.life;
}

struct Layout {
  Area names;  ///< the column of names, all the way down
  Area plot;   ///< right of the names, all the way down to the overview
  Area ruler;
  Area faults;
  Area strips;  ///< who holds
  Area lanes;   ///< the part that scrolls
  Area overview;
  std::vector<std::size_t> strips_shown;  ///< indexes into Scene::strips
  float strip_row = 0;
  std::vector<Area> strip_areas;  ///< of these
  std::vector<LaneBox> boxes;  ///< by lane, scrolled
  float lanes_height = 0;      ///< of all lanes together
  float lanes_wanted = 0;      ///< the same, had they the room that they would like
  Area undrawn;                ///< unused, and empty
};

Layout lay_out(const TimelineInput& input);

struct TimelinePicture {
  Sheet sheet;
  Layout layout;
  std::vector<Hit> hits;  ///< the later ones lie on top
  Signs signs;            ///< what there is to explain
  std::vector<std::uint32_t> drawn;  ///< indexes into Scene::arrows
};

TimelinePicture paint_timeline(const TimelineInput& input);

/// For a list of the steps beside or below the picture.
Colour colour_of_step(const Look& look, const CauseStep& step);
void paint_step_number(Sheet& sheet, const Look& look, const FontMetrics& metrics, Point middle, std::size_t number,
                       const CauseStep& step);

/// The topmost thing at `p`, or the nearest mark within a few pixels; nullptr: nothing there.
const Hit* hit_at(const TimelinePicture& picture, Point p, float reach);

}  // namespace lockstep::picture
