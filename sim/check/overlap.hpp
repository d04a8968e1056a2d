// Where more clients have a lock than may: pairs of intervals of one resource, held by different clients, that share some
// true time.
//
// Of an exclusive lock every such pair is one. Readers may share a lock with each other, and not with a writer. Those of a
// semaphore may share it up to the number of its permits: whoever comes on top of that makes a pair with the one that has
// been there longest. Where clients were told different numbers of permits, the smallest one counts.
//
// A sweep over the intervals in order of their beginnings. Per resource it keeps a list of those that have
// not ended, so its cost is that of the intervals plus the pairs it finds, not of all pairs.
#pragma once

#include <algorithm>
#include <span>
#include <vector>

#include "sim/check/history.hpp"

namespace lockstep {

/// Calls `found(earlier, later, end)` for every such pair, in order of the later one's beginning. Until `end` there are
/// too many.
/// Needs: `holdings` in order of `begin`.
template <class Found>
void for_each_overlap(const History& history, std::span<const Holding> holdings, Found found) {
  std::vector<std::uint32_t> open(history.resource_count() + 1, no_index);  // the latest, by resource
  std::vector<std::uint32_t> before(holdings.size(), no_index);                     // the next older one still open
  std::vector<TrueTime> ends;                                                       // of those that share the lock
  const auto acquisition_of = [&history](const Holding& holding) -> const Acquisition& {
    return history.acquisitions()[holding.acquisition];
  };
  for (std::uint32_t i = 0; i < holdings.size(); ++i) {
    const Holding& later = holdings[i];
    if (later.is_void) continue;
    const Holding* strictest = nullptr;  // of equal ones the oldest
    std::int64_t others_max = acquisition_of(later).others_max;
    ends.clear();
    std::uint32_t* link = &open[later.resource.value];
    while (*link != no_index) {
      const Holding& earlier = holdings[*link];
      if (earlier.end <= later.begin) {
        *link = before[*link];
        continue;
      }
      if (earlier.client != later.client) {
        if (may_share(acquisition_of(earlier), acquisition_of(later))) {
          const std::int64_t allows = acquisition_of(earlier).others_max;
          if (strictest == nullptr || allows <= acquisition_of(*strictest).others_max) strictest = &earlier;
          others_max = std::min(others_max, allows);
          ends.push_back(earlier.end);
        } else {
          found(earlier, later, std::min(earlier.end, later.end));
        }
      }
      link = &before[*link];
    }
    const auto others = static_cast<std::int64_t>(ends.size());
    if (others > others_max) {
      ends.push_back(later.end);
      const auto enough_have_left = ends.begin() + static_cast<std::ptrdiff_t>(others - others_max - 1);
      std::nth_element(ends.begin(), enough_have_left, ends.end());
      found(*strictest, later, *enough_have_left);
    }
    before[i] = open[later.resource.value];
    open[later.resource.value] = i;
  }
}

}  // namespace lockstep
