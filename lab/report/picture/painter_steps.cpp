// The numbered steps of a cause. They get their room before anything else, and are drawn over everything else.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "lab/report/picture/painter.hpp"

namespace lockstep::picture {

Colour colour_of_step(const Look& look, const CauseStep& step) {
  return step.kind == CauseStep::Kind::violation ? look.danger_text
         : step.kind == CauseStep::Kind::fault   ? look.fault
                                                 : look.ink;
}

void paint_step_number(Sheet& sheet, const Look& look, const FontMetrics& metrics, Point middle, std::size_t number,
                       const CauseStep& step) {
  const std::string digits = std::to_string(number);
  const float high = metrics.height(Face::small);
  sheet.disc(middle, high * 0.66F, colour_of_step(look, step));
  sheet.text({middle.x - metrics.width(Face::small, digits) / 2, middle.y - high * 0.52F}, digits, Face::small,
             look.ground);
}

std::optional<Painter::StepMark> Painter::mark_of(const CauseStep& step) const {
  StepMark mark{.step = &step, .words = step.label};
  if (const std::optional<std::size_t> number = in_.lane_showing(step.process)) {
    const Lane& lane = scene_.lanes[*number];
    const LaneBox& box = layout_.boxes[*number];
    const float below_bars = box.tracks + static_cast<float>(in_.rows_of(lane)) * box.row - em(0.1F);
    const bool is_at_bar = lane.role == Role::node || step.kind == CauseStep::Kind::deadline ||
                           (step.fact && in_.recording.fact(*step.fact).kind == FactKind::granted);
    mark.event = {x(step.at.ns()), is_at_bar ? below_bars : arrow_end_on(lane, box)};
    mark.lane = {layout_.lanes.left, box.top, layout_.lanes.right, box.bottom};
    mark.has_sign = lane.role == Role::store && step.kind != CauseStep::Kind::fault;
  } else {
    mark.event = {x(step.at.ns()), layout_.lanes.top + em(0.2F)};
    mark.lane = layout_.lanes;
    if (step.process) mark.words = fmt::format("{}: {}", name(step.process), step.label);
  }
  if (!layout_.lanes.contains(mark.event)) return std::nullopt;
  return mark;
}

/// How much of `box` lies on the bars of the lanes, from 0 to 1.
float Painter::share_on_bars(const Area& box) const {
  float covered = 0;
  for (const Area& bars : bar_rows_)
    covered += std::max(0.0F, std::min(bars.bottom, box.bottom) - std::max(bars.top, box.top));
  return covered / box.height();
}

/// The number goes below its event if it can, with the words to its right or left.
bool Painter::place_step(StepMark& mark, float wide) {
  const float high = in_.metrics.height(Face::small) * 1.4F;
  const Area room = layout_.lanes.grown(-1);
  float least = 1e9F;
  const auto consider = [&](float left, float top, bool is_mirrored) {
    left = std::min(std::max(left, room.left), room.right - wide);
    const Area box{left, top, left + wide, top + high};
    const Point number{is_mirrored ? box.right - high / 2 : box.left + high / 2, top + high / 2};
    // Off its own lane it could be taken for another process's.
    const float outside = std::max({0.0F, mark.lane.top - box.top, box.bottom - mark.lane.bottom});
    float cost = 1.5F * std::fabs(number.x - mark.event.x) + std::fabs(number.y - mark.event.y) +
                 em(9) * std::min(1.0F, outside / high) + (is_mirrored ? em(0.8F) : 0);
    if (cost >= least || box.left < room.left || box.top < room.top || box.bottom > room.bottom) return;
    cost += em(6) * share_on_bars(box);
    for (const StepMark& other : steps_)
      if (&other != &mark && other.lane == mark.lane && box.left < other.event.x && other.event.x < box.right &&
          (&other > &mark || std::fabs(other.event.x - mark.event.x) > high))
        cost += is_mirrored ? em(1) : em(2.5F);
    if (cost >= least || !is_free(box)) return;
    std::tie(least, mark.box, mark.number) = std::tuple(cost, box, number);
  };
  const float stride = high / 5;
  for (int row = 0; stride * static_cast<float>(row) < std::min(least, room.height()); ++row)
    for (const float side : {1.0F, -1.0F})
      for (const float aside : {0.0F, high, 2.5F * high}) {
        const float top = mark.event.y - high / 2 + side * stride * static_cast<float>(row);
        consider(mark.event.x - high / 2 + aside, top, false);
        consider(mark.event.x + high / 2 - aside - wide, top, true);
      }
  return mark.box.width() > 0;
}

bool Painter::place_step_labels() {
  const float disc = in_.metrics.height(Face::small) * 1.4F;
  bool all_fit = true;
  for (StepMark& mark : steps_) {
    const bool has_words = !mark.words.empty() && place_step(mark, disc + width(Face::small, mark.words) + em(0.7F));
    if (!has_words) {  // a window too small for the words still has the number
      mark.words.clear();
      place_step(mark, disc);
    }
    taken_.push_back(mark.box.grown(em(0.08F)));
    all_fit = all_fit && has_words && std::hypot(mark.number.x - mark.event.x, mark.number.y - mark.event.y) < em(8);
  }
  return all_fit;
}

void Painter::place_steps() {
  for (std::size_t i = 0; i < scene_.lanes.size(); ++i) {
    const Lane& lane = scene_.lanes[i];
    const LaneBox& box = layout_.boxes[i];
    if (box.bottom < layout_.lanes.top || box.top > layout_.lanes.bottom || lane.role == Role::store) continue;
    const float bars_end = box.tracks + static_cast<float>(in_.rows_of(lane)) * box.row;
    bar_rows_.push_back({0, box.tracks, 0, std::max(bars_end, box.life + in_.metrics.half_label())});
  }
  for (const CauseStep& step : in_.steps())
    if (std::optional<StepMark> mark = mark_of(step)) steps_.push_back(std::move(*mark));
  for (const StepMark& mark : steps_)
    taken_.push_back(
        Area{mark.event.x, mark.event.y, mark.event.x, mark.event.y}.grown(em(mark.has_sign ? 0.5F : 0.1F)));
  const std::vector<StepMark> unplaced = steps_;
  if (const std::size_t fixed = taken_.size(); !place_step_labels() && in_.steps_are_listed) {
    // A crowded figure keeps only the words of its faults and its violation.
    taken_.resize(fixed);
    steps_ = unplaced;
    for (StepMark& mark : steps_)
      if (mark.step->kind != CauseStep::Kind::fault && mark.step->kind != CauseStep::Kind::violation)
        mark.words.clear();
    place_step_labels();
  }
  for (const StepMark& mark : steps_)
    if (mark.step->fact && !mark.words.empty()) labelled_.push_back(*mark.step->fact);
  std::erase_if(steps_, [](const StepMark& mark) { return mark.box.width() <= 0; });
}

void Painter::paint_leaders() {
  for (const Leader& one : leaders_) sheet_.line(one.from, one.to, one.colour, em(0.06F));
  for (const StepMark& mark : steps_) {
    const Colour colour = colour_of_step(look_, *mark.step);
    sheet_.line(mark.event, mark.number, colour, em(0.1F));
    if (!mark.has_sign) sheet_.disc(mark.event, em(0.2F), colour);
  }
}

void Painter::paint_steps() {
  for (const StepMark& mark : steps_) {
    const auto index = static_cast<std::uint32_t>(mark.step - in_.steps().data());
    const Colour colour = colour_of_step(look_, *mark.step);
    const float radius = mark.box.height() / 2;
    sheet_.fill(mark.box, mixed(look_.ground, colour, 0.1), radius);
    sheet_.frame(mark.box, in_.cursor == mark.step->at ? colour : colour.faded(0.45), em(0.06F), radius);
    paint_step_number(sheet_, look_, in_.metrics, mark.number, index + 1, *mark.step);
    const bool is_mirrored = mark.number.x > mark.box.left + 2 * radius;
    sheet_.text({mark.box.left + (is_mirrored ? em(0.45F) : 2 * radius + em(0.25F)),
                 mark.number.y - in_.metrics.height(Face::small) * 0.52F},
                mark.words, Face::small, colour);
    hit(mark.box, Hit::Target::step,
        static_cast<std::uint32_t>(mark.step->fact.value_or(in_.recording.fact_at(mark.step->at))), index);
  }
}

}  // namespace lockstep::picture
