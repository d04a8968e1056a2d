#include "sim/trace/clock_history.hpp"

#include <algorithm>
#include <numeric>

namespace lockstep {
namespace {

std::size_t index_of(ProcessId process, ClockKind clock) {
  return (process.value - 1) * 2 + (clock == ClockKind::wall ? 1 : 0);
}

}  // namespace

ClockHistory::ClockHistory(const Trace& trace) : firsts_(trace.processes().size() * 2 + 2) {
  const auto clock_of = [&trace](std::size_t index) {
    const Fact& fact = trace.facts()[index];
    return index_of(fact.process, fact.kind == FactKind::wall_clock_set ? ClockKind::wall : ClockKind::monotonic);
  };
  // A counting sort. Each clock's count is two places on, so that the second pass leaves its beginning in its own.
  for (const std::size_t index : trace.clock_facts()) ++firsts_.at(clock_of(index) + 2);
  std::partial_sum(firsts_.begin(), firsts_.end(), firsts_.begin());
  segments_.resize(firsts_.back());
  for (const std::size_t index : trace.clock_facts()) {
    const Fact& fact = trace.facts()[index];
    segments_[firsts_[clock_of(index) + 1]++] = ClockSegment(fact.at, Duration(fact.value), fact.extra);
  }
}

Duration ClockHistory::read(ProcessId process, ClockKind clock, TrueTime at) const {
  const auto& segments = this->segments(process, clock);
  auto after = std::upper_bound(segments.begin(), segments.end(), at,
                                [](TrueTime t, const ClockSegment& segment) { return t < segment.since(); });
  return after == segments.begin() ? segments.front().read(at) : std::prev(after)->read(at);
}

Duration ClockHistory::read(const Trace& trace, const Fact& fact, ClockKind clock) const {
  const auto index = static_cast<std::size_t>(&fact - trace.facts().data());
  const auto segments = this->segments(fact.process, clock);
  auto segment = std::prev(std::partition_point(segments.begin() + 1, segments.end(),
                                                [&fact](const ClockSegment& one) { return one.since() <= fact.at; }));
  const FactKind kind = clock == ClockKind::wall ? FactKind::wall_clock_set : FactKind::monotonic_clock_set;
  const auto all = trace.clock_facts();
  for (auto later = std::upper_bound(all.begin(), all.end(), index);
       later != all.end() && trace.facts()[*later].at == fact.at && segment != segments.begin(); ++later)
    if (trace.facts()[*later].process == fact.process && trace.facts()[*later].kind == kind) --segment;
  return segment->read(fact.at);
}

TrueTime ClockHistory::first_at(ProcessId process, ClockKind clock, Duration reading, TrueTime from) const {
  if (reading == Duration::max()) return TrueTime::max();
  const auto& segments = this->segments(process, clock);
  const auto later = std::partition_point(segments.begin() + 1, segments.end(), [from](const ClockSegment& one) { return one.since() <= from; });
  for (auto i = static_cast<std::size_t>(later - segments.begin()) - 1; i < segments.size(); ++i) {
    const TrueTime line_end = i + 1 < segments.size() ? segments[i + 1].since() : TrueTime::max();
    if (line_end <= from) continue;
    const TrueTime begin = std::max(from, segments[i].since());
    if (segments[i].read(begin) >= reading) return begin;
    const TrueTime at = segments[i].first_at(reading);
    if (at < line_end) return std::max(at, begin);
  }
  return TrueTime::max();
}

std::span<const ClockSegment> ClockHistory::segments(ProcessId process, ClockKind clock) const {
  static const ClockSegment true_time;  // of a process that recorded no clock
  const std::size_t index = index_of(process, clock), count = firsts_.at(index + 1) - firsts_[index];
  return count == 0 ? std::span(&true_time, 1) : std::span(segments_).subspan(firsts_[index], count);
}

}  // namespace lockstep
