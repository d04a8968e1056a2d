#include "lab/measurements/jvm_stops.hpp"

#include <algorithm>

#include "lab/input/limits.hpp"

namespace lockstep::measuring {
namespace {

/// Timestamps are rounded to milliseconds, and the JVM writes to its log between two collections.
constexpr Duration longest_gap_in_a_stop = 2ms;

/// A collection that frees too little is followed by a full one in the same safepoint.
bool continues_stop(const JvmCollection& before, const JvmCollection& next) {
  return next.is_full && before.start && next.start &&
         std::chrono::abs(*next.start - *before.start - before.length) <= longest_gap_in_a_stop;
}

}  // namespace

void JvmStops::add_collection(const JvmCollection& collection) {
  uncovered_.push_back(collection);
  ++since_safepoint_;
}

void JvmStops::add_safepoint(Duration length) {
  safepoints_.push_back(length);
  const std::size_t before = uncovered_.size();
  Duration room = length + length / 100 + 100us;  // the two kinds of record are rounded differently
  for (; since_safepoint_ > 0 && uncovered_.back().length <= room; --since_safepoint_) {
    room -= uncovered_.back().length;
    uncovered_.pop_back();
  }
  if (uncovered_.size() < before) ++covering_safepoints_;
  since_safepoint_ = 0;
}

void JvmStops::remove_nested(Duration outer_length) {
  if (since_safepoint_ == 0 || uncovered_.back().length > outer_length) return;
  uncovered_.pop_back();
  --since_safepoint_;
}

/// Two files of one run, concatenated: the safepoints do not follow their collections, but can hold them all.
bool JvmStops::has_separate_safepoint_log() const {
  if (covering_safepoints_ > 1 || uncovered_.size() < 2 || safepoints_.size() * 2 < uncovered_.size()) return false;
  const Duration longest = *std::max_element(safepoints_.begin(), safepoints_.end());
  return std::all_of(uncovered_.begin(), uncovered_.end(),
                     [longest](const JvmCollection& one) { return one.length <= longest + longest / 100; });
}

JvmStops::Result JvmStops::take() {
  Result result{.has_separate_safepoint_log = has_separate_safepoint_log()};
  result.stops = std::move(safepoints_);
  if (result.has_separate_safepoint_log) return result;
  for (std::size_t i = 0; i < uncovered_.size(); ++i) {
    if (i > 0 && continues_stop(uncovered_[i - 1], uncovered_[i])) {
      result.stops.back() = std::min(result.stops.back() + uncovered_[i].length, limits::any_duration);
      ++result.joined;
    } else {
      result.stops.push_back(uncovered_[i].length);
      ++result.without_safepoint;
    }
  }
  return result;
}

}  // namespace lockstep::measuring
