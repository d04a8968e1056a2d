#include "lab/report/picture/axis.hpp"

#include <algorithm>

namespace lockstep::picture {
namespace {

constexpr double visible_px = 26;    // a typical message should be at least so wide
constexpr double worthwhile_px = 3;  // squeezing that does not reach this is not worth its breaks
constexpr double gap_px_min = 38, gap_px_max = 110;
constexpr std::size_t gaps_max = 17;

struct Gap {
  std::int64_t begin, end;
  double length() const { return static_cast<double>(end - begin); }
};

constexpr std::size_t coarse_every = 256;

}  // namespace

std::string_view name_of(Scale scale) {
  switch (scale) {
    case Scale::linear:
      return "linear";
    case Scale::steps:
      return "equal steps";
    case Scale::compressed:
      return "gaps squeezed";
  }
  return "";
}

Axis::Axis() : knots_{{0, 0}, {1e9, 1e9}} {}

Axis::Axis(Scale scale, std::int64_t begin, std::int64_t end, const std::vector<std::int64_t>& points,
           std::int64_t typical, double width)
    : scale_(scale) {
  const double first = static_cast<double>(begin), last = static_cast<double>(end);
  if (scale == Scale::steps) {
    finest_ = 0.5;
    knots_.push_back({first, 0});
    double step = 0;
    for (const std::int64_t point : points) {
      const double at = static_cast<double>(point);
      if (at <= knots_.back().time || at > last) continue;
      knots_.push_back({at, ++step});
    }
    if (last > knots_.back().time) knots_.push_back({last, step + 1});
    if (knots_.size() > 4 * coarse_every)
      for (std::size_t i = 0; i < knots_.size(); i += coarse_every) coarse_.push_back(knots_[i]);
    return;
  }
  if (scale == Scale::compressed)
    squeeze(begin, end, points, typical, width);
  else
    knots_ = {{first, first}, {last, last}};
}

/// Squeezes the k longest stretches without a point to one width, for the smallest k that makes the typical length
/// visible, or else for the k that makes it widest. All else has one scale.
void Axis::squeeze(std::int64_t begin, std::int64_t end, const std::vector<std::int64_t>& points,
                   std::int64_t typical, double width) {
  std::vector<Gap> gaps;
  std::int64_t before = begin;
  for (const std::int64_t point : points) {
    if (point <= before || point >= end) continue;
    gaps.push_back({before, point});
    before = point;
  }
  gaps.push_back({before, end});
  std::sort(gaps.begin(), gaps.end(), [](const Gap& a, const Gap& b) {
    return a.end - a.begin != b.end - b.begin ? a.end - a.begin > b.end - b.begin : a.begin < b.begin;
  });

  const double wanted = static_cast<double>(typical);
  double busy = static_cast<double>(end - begin);
  std::size_t best = 0;
  double best_px = width / busy * wanted, best_gap_px = 0, best_unit = width / busy;
  for (std::size_t k = 1; k <= std::min(gaps.size(), gaps_max) && best_px < visible_px; ++k) {
    busy -= gaps[k - 1].length();
    if (typical == 0 || busy <= 0) break;
    const double gap_px = std::clamp(width * 0.55 / static_cast<double>(k), gap_px_min, gap_px_max);
    const double unit = (width - gap_px * static_cast<double>(k)) / busy;
    if (gaps[k - 1].length() * unit < 2 * gap_px) continue;  // it would hardly become shorter
    if (unit * wanted <= best_px) continue;
    best = k;
    best_px = unit * wanted;
    best_gap_px = gap_px;
    best_unit = unit;
  }
  if (best_px < worthwhile_px) best = 0;

  gaps.resize(best);
  std::sort(gaps.begin(), gaps.end(), [](const Gap& a, const Gap& b) { return a.begin < b.begin; });
  // In the unit of a nanosecond of the stretches that are not squeezed.
  knots_ = {{static_cast<double>(begin), 0}};
  const auto add = [this](std::int64_t until, double length) {
    knots_.push_back({static_cast<double>(until), knots_.back().position + length});
  };
  std::int64_t at = begin;
  for (const Gap& gap : gaps) {
    if (gap.begin > at) add(gap.begin, static_cast<double>(gap.begin - at));
    const Knot from = knots_.back();
    add(at = gap.end, best_gap_px / best_unit);
    breaks_.push_back({from.position, knots_.back().position, from.time, knots_.back().time});
  }
  if (end > at) add(end, static_cast<double>(end - at));
}

std::int64_t round_step(double least) {
  for (std::int64_t decade = 1;; decade *= 10) {
    for (const std::int64_t digit : {1, 2, 5})
      if (static_cast<double>(digit * decade) >= least) return digit * decade;
    if (decade >= 1'000'000'000'000'000) return decade;
  }
}

/// The first knot, but for the outermost two, whose key is at least `value`; else the last.
template <class Key>
std::size_t Axis::knot_after(double value, Key key) const {
  if (knots_.size() == 2) return 1;
  std::size_t from = 1, to = knots_.size() - 1;
  const auto is_before = [key](const Knot& knot, double v) { return knot.*key < v; };
  if (!coarse_.empty()) {
    const auto found = std::lower_bound(coarse_.begin(), coarse_.end(), value, is_before) - coarse_.begin();
    const auto block = static_cast<std::size_t>(found);
    from = std::max<std::size_t>(from, block == 0 ? 0 : (block - 1) * coarse_every);
    to = std::min(to, block * coarse_every);
    to = std::max(to, from);
  }
  const auto begin = knots_.begin();
  return static_cast<std::size_t>(std::lower_bound(begin + static_cast<std::ptrdiff_t>(from),
                                                   begin + static_cast<std::ptrdiff_t>(to), value, is_before) -
                                  begin);
}

double Axis::position(double time) const {
  const std::size_t after = knot_after(time, &Knot::time);
  const Knot &a = knots_[after - 1], &b = knots_[after];
  return a.position + (time - a.time) * ((b.position - a.position) / (b.time - a.time));
}

double Axis::time(double position) const {
  const std::size_t after = knot_after(position, &Knot::position);
  const Knot &a = knots_[after - 1], &b = knots_[after];
  return a.time + (position - a.position) * ((b.time - a.time) / (b.position - a.position));
}

}  // namespace lockstep::picture
