#include "sim/analysis/availability.hpp"

#include <algorithm>
#include <vector>

namespace lockstep {

Duration unavailable_time(const History& history) {
  struct Event {
    Moment when;
    Resource lock;
    int waiters, holders;
  };
  std::vector<Event> events;
  events.reserve(3 * history.acquisitions().size());
  for (const Acquisition& one : history.acquisitions()) {
    if (one.release_started && one.release_started.fact == one.started.fact) continue;  // a release without an acquire
    events.push_back({one.started, one.resource, 1, 0});
    events.push_back({one.wait_ended, one.resource, -1, one.granted ? 1 : 0});
    if (one.granted) events.push_back({one.belief_ended, one.resource, 0, -1});
  }
  std::stable_sort(events.begin(), events.end(), [](const Event& a, const Event& b) { return a.when < b.when; });

  struct Demand {
    int waiters = 0, holders = 0;
    TrueTime wanted_since = TrueTime::max();  // the first wait after the last holder
    TrueTime waiting_since{};                 // without a break
  };
  std::vector<Demand> locks(history.resource_count() + 1);
  std::vector<std::pair<TrueTime, TrueTime>> outages;
  for (const Event& event : events) {
    Demand& lock = locks[event.lock.value];
    // An acquire that succeeds shows nothing about the time since the last one failed.
    if (lock.waiters > 0 && lock.holders == 0 && event.waiters < 0)
      outages.emplace_back(event.holders > 0 ? lock.waiting_since : lock.wanted_since, event.when.at);
    if (lock.waiters == 0 || lock.holders > 0) lock.waiting_since = event.when.at;
    lock.waiters += event.waiters;
    lock.holders += event.holders;
    if (lock.holders > 0)
      lock.wanted_since = TrueTime::max();
    else if (lock.waiters > 0)
      lock.wanted_since = std::min(lock.wanted_since, event.when.at);
  }
  std::sort(outages.begin(), outages.end());
  Duration total{0};
  TrueTime counted{};
  for (const auto& [begin, end] : outages) {
    if (end <= counted) continue;
    total += end - std::max(begin, counted);
    counted = end;
  }
  return total;
}

}  // namespace lockstep
