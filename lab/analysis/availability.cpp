#include "lab/analysis/availability.hpp"

#include <algorithm>
#include <vector>

namespace lockstep {
namespace {

struct Pause {
  Moment begin, end;
};

/// By process, in order. One that lasts to the end of the run has no end.
std::vector<std::vector<Pause>> pauses_in(const Trace& trace) {
  std::vector<std::vector<Pause>> pauses(trace.processes().size() + 1);
  for (std::size_t i = 0; i < trace.facts().size(); ++i) {
    const Fact& fact = trace.facts()[i];
    const bool halts = fact.kind == FactKind::stopped || fact.kind == FactKind::suspended;
    if (!halts && fact.kind != FactKind::resumed && fact.kind != FactKind::crashed) continue;
    std::vector<Pause>& own = pauses[fact.process.value];
    const bool is_paused = !own.empty() && !own.back().end;
    if (halts && !is_paused) own.push_back({{fact.at, i}, {}});
    if (!halts && is_paused) own.back().end = {fact.at, i};
  }
  return pauses;
}

}  // namespace

Duration unavailable_time(const Trace& trace, const History& history) {
  struct Event {
    Moment when;
    Resource lock;
    int waiters, holders;
  };
  const std::vector<std::vector<Pause>> pauses = pauses_in(trace);
  std::vector<Event> events;
  events.reserve(3 * history.acquisitions().size());
  for (const Acquisition& one : history.acquisitions()) {
    if (one.release_started && one.release_started.fact == one.started.fact) continue;  // a release without an acquire
    events.push_back({one.started, one.resource, 1, 0});
    events.push_back({one.wait_ended, one.resource, -1, one.granted ? 1 : 0});
    if (!one.granted) continue;
    Moment runs_until = one.belief_ended;
    const std::vector<Pause>& own = pauses[one.client.value];
    auto pause =
        std::partition_point(own.begin(), own.end(), [&one](const Pause& each) { return each.end < one.granted; });
    for (; pause != own.end() && pause->begin < one.belief_ended; ++pause) {
      const Moment begin = std::max(pause->begin, one.granted);
      if (pause->end < one.belief_ended)
        events.insert(events.end(), {{begin, one.resource, 0, -1}, {pause->end, one.resource, 0, 1}});
      else
        runs_until = begin;
    }
    events.push_back({runs_until, one.resource, 0, -1});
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
    const bool is_grant = event.waiters < 0 && event.holders > 0;
    if (lock.waiters > 0 && lock.holders == 0 && (event.waiters < 0 || event.holders > 0))
      outages.emplace_back(is_grant ? lock.waiting_since : lock.wanted_since, event.when.at);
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
