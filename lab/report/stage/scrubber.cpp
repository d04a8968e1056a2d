#include "lab/report/stage/scrubber.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>

#include "lab/report/picture/painter.hpp"
#include "lab/report/stage/moment.hpp"
#include "sim/check/words.hpp"

namespace lockstep::stage {
namespace {

constexpr std::size_t fault_rows = 3;

struct FaultSpan {
  TimeSpan span;
  std::vector<ProcessId> processes;
  std::string what;
};

std::vector<FaultSpan> faults_of(const picture::Recording& recording) {
  const exports::Story& story = recording.story;
  std::vector<FaultSpan> faults;
  const auto add = [&faults](TimeSpan span, ProcessId process, std::string what) {
    if (faults.empty() || faults.back().span != span || faults.back().what != what)
      faults.push_back({span, {}, std::move(what)});
    if (process) faults.back().processes.push_back(process);
  };
  const auto links_text = [&recording](const std::vector<exports::Cut::Link>& links) {
    const std::string text = exports::describe_links(recording.trace(), links);
    return text.size() <= 40 ? text : fmt::format("{} links", links.size());
  };
  constexpr std::array<const char*, 5> troubles = {"paused", "paused", "slow", "down", "blocked"};
  for (const exports::Condition& condition : story.conditions)
    add(condition.span, condition.process, troubles.at(static_cast<std::size_t>(condition.kind)));
  for (const exports::ClockStep& step : story.clock_steps)
    add({step.at, step.at}, step.process,
        fmt::format("clock {}{}", step.by < Duration(0) ? '-' : '+', length_text(std::chrono::abs(step.by))));
  for (const exports::Cut& cut : story.cuts)
    add(cut.span, {}, (cut.is_held ? "stalled: " : "partition: ") + links_text(cut.links));
  for (const exports::LinkChange& change : story.link_changes)
    add(change.span, {}, exports::describe_change(change) + ": " + links_text(change.links));
  std::stable_sort(faults.begin(), faults.end(), [](auto& a, auto& b) { return a.span.begin < b.span.begin; });
  return faults;
}

class ScrubberPainter {
 public:
  ScrubberPainter(picture::Sheet& sheet, const ScrubberInput& input)
      : sheet_(sheet),
        in_(input),
        look_(input.look),
        unit_(input.area.height() / (input.cursor ? scrubber_height : 5.9F)) {
    out_.end = input.end;
    out_.track = {in_.area.left + 0.5F * unit_, in_.area.top, in_.area.right - 0.5F * unit_,
                  in_.area.top + 5.8F * unit_};
  }

  Scrubber paint() {
    sheet_.fill(out_.track, look_.panel, 0.25F * unit_);
    paint_holders(band(0.45F, 2.55F));
    paint_faults();
    paint_violations();
    if (in_.cursor) paint_scale();
    return std::move(out_);
  }

 private:
  Area band(float top, float bottom) const {
    return {out_.track.left, in_.area.top + top * unit_, out_.track.right, in_.area.top + bottom * unit_};
  }
  Area bar_of(TimeSpan span, const Area& row, float least) const {
    const float left = std::min(out_.x_of(span.begin), row.right - least);
    return {left, row.top, std::max(out_.x_of(span.end), left + least), row.bottom};
  }

  /// A row for each box of clients.
  void paint_holders(const Area& area) {
    const auto count =
        std::count_if(in_.cast.boxes.begin(), in_.cast.boxes.end(), [](auto& box) { return box.role == Role::client; });
    const float high = area.height() / static_cast<float>(std::max<std::ptrdiff_t>(count, 2));
    std::vector<Area> open(static_cast<std::size_t>(count));  // bars that touch are one
    for (const exports::Hold& hold : in_.recording.story.holds) {
      if (!hold.granted || *hold.granted > known_) continue;
      const std::size_t row = in_.cast.colour_of(hold.client);
      const float top = area.top + high * static_cast<float>(row);
      const Area bar = bar_of({*hold.granted, std::min(hold.believed_until, known_)},
                              {area.left, top, area.right, top + high * 0.96F}, 0.1F * unit_);
      if (bar.left >= open[row].left && bar.left <= open[row].right && open[row].width() > 0) {
        open[row].right = std::max(open[row].right, bar.right);
        continue;
      }
      paint_holder(open[row], row);
      open[row] = bar;
      holders_[row] = hold.client;
    }
    for (std::size_t row = 0; row < open.size(); ++row) paint_holder(open[row], row);
  }

  void paint_holder(const Area& bar, std::size_t row) {
    sheet_.fill(bar, look_.client(row));
    if (bar.height() < unit_ || in_.cast.boxes[in_.cast.box_of(holders_[row])].is_group()) return;
    const std::string label =
        fmt::format("{} {}", in_.recording.trace().name_of(holders_[row]),
                    in_.recording.story.locks.size() > 1 ? "in a critical section" : "in the critical section");
    const float wide = width_of(label, Face::strong, bar.height()), left = bar.left + 0.3F * unit_;
    if (left + wide < bar.right)
      write({sheet_}, {left, bar.top, left + wide, bar.bottom}, {label}, Face::strong,
            picture::Look::ink_on(look_.client(row)));
  }

  void paint_faults() {
    std::array<float, fault_rows> free_from{};
    for (FaultSpan& fault : faults_of(in_.recording)) {
      if (fault.span.begin > in_.end) break;
      const float left = out_.x_of(fault.span.begin);
      auto row = std::find_if(free_from.begin(), free_from.end(), [left](float free) { return free <= left; });
      if (row == free_from.end()) row = std::min_element(free_from.begin(), free_from.end());
      const auto top = 2.6F + 1.06F * static_cast<float>(row - free_from.begin());
      const Area bar = bar_of(fault.span, band(top, top + 1), 0.35F * unit_);
      if (bar.right <= *row && out_.faults.size() > 100) continue;
      sheet_.fill(bar, look_.fault, 0.15F * unit_);
      const std::string label =
          (fault.processes.empty() ? "" : names_of(in_.recording.trace(), fault.processes) + ": ") + fault.what;
      const float wide = width_of(label, Face::strong, unit_), pad = 0.3F * unit_;
      const bool is_inside = wide + 2 * pad <= bar.width();
      const float x = is_inside                                    ? bar.left + pad
                      : bar.right + pad + wide <= out_.track.right ? bar.right + pad
                                                                   : bar.left - pad - wide;
      if (std::min(x, bar.left) >= std::max(*row, out_.track.left))
        write({sheet_}, {x, bar.top, x + wide, bar.bottom}, {label}, Face::strong,
              is_inside ? picture::Look::ink_on(look_.fault) : look_.fault);
      *row = std::max({*row, bar.right, *row <= bar.left ? x + wide + pad : 0});
      out_.faults.push_back({bar, fault.span.begin, std::move(fault.processes)});
    }
  }

  void paint_violations() {
    float free_from = -1;
    const Area row = band(0.05F, 0.42F);
    for (const Violation& violation : in_.recording.run.violations) {
      if (violation.at > known_) break;  // they are in order of time
      const Area bar = bar_of({violation.at, std::min(violation.at + violation.lasted, known_)}, row, 0.37F * unit_);
      if (bar.right < free_from + 1 || onset_of(in_.recording, violation).at > known_) continue;
      sheet_.fill(bar, look_.danger, 0.12F * unit_);
      free_from = bar.right;
    }
  }

  void paint_scale() {
    const std::int64_t step =
        picture::round_step(static_cast<double>(in_.end.ns()) * 6 * unit_ / std::max(out_.track.width(), 1.0F));
    const Area row = band(5.9F, scrubber_height);
    for (std::int64_t time = 0; time <= in_.end.ns(); time += step) {
      const float x = out_.x_of(TrueTime(Duration(time)));
      const std::string words = picture::tick_words(time, step);
      const float half = width_of(words, Face::text, row.height()) / 2;
      if (x + half > in_.area.right) break;
      sheet_.line({x, out_.track.bottom - 0.1F * unit_}, {x, row.top}, look_.faint);
      const float left = std::max(x - half, in_.area.left);
      write({sheet_}, {left, row.top, left + 2 * half, row.bottom}, {words}, Face::text, look_.quiet);
    }
    const float x = out_.x_of(*in_.cursor);
    sheet_.fill({x, out_.track.top, out_.track.right, out_.track.bottom}, look_.ground.faded(0.25));
    sheet_.line({x, out_.track.top}, {x, out_.track.bottom}, look_.accent, 0.14F * unit_);
    sheet_.disc({x, out_.track.top + 0.25F * unit_}, 0.3F * unit_, look_.accent);
  }

  picture::Sheet& sheet_;
  const ScrubberInput& in_;
  const picture::Look& look_;
  float unit_;
  TrueTime known_ = in_.shows_outcome ? TrueTime::max() : in_.cursor.value_or(TrueTime());
  Scrubber out_;
  std::map<std::size_t, ProcessId> holders_;  // by row: the last
};

}  // namespace

float Scrubber::x_of(TrueTime at) const {
  return track.left + track.width() * static_cast<float>(static_cast<double>(std::min(at, end).ns()) /
                                                         static_cast<double>(end.ns()));
}

Duration Scrubber::time_at(float x) const {
  return Duration(static_cast<std::int64_t>(static_cast<double>((x - track.left) / std::max(track.width(), 1.0F)) *
                                            static_cast<double>(end.ns())));
}

TrueTime scrubber_end(const picture::Recording& recording) {
  const std::int64_t last = recording.scene.last_act;
  return TrueTime(Duration(last == 0 ? recording.scene.end : std::min(recording.scene.end, last + last / 20)));
}

Scrubber draw_scrubber(picture::Sheet& sheet, const ScrubberInput& input) {
  return ScrubberPainter(sheet, input).paint();
}

}  // namespace lockstep::stage
