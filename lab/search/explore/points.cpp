#include "lab/search/explore/points.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "algorithms/command/requests.hpp"
#include "lab/search/explore/handshakes.hpp"
#include "sim/trace/clock_history.hpp"
#include "sim/trace/raft_facts.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep::explore {
namespace {

/// Of a client's event; nothing: it is no point.
std::optional<int> client_rank(FactKind kind) {
  switch (kind) {
    case FactKind::granted:
      return 0;
    case FactKind::acquire_started:
    case FactKind::write_started:
    case FactKind::release_started:
      return 1;
    case FactKind::message_sent:
      return 2;
    case FactKind::message_delivered:
    case FactKind::request_timed_out:
      return 3;
    default:
      return std::nullopt;
  }
}

std::optional<int> server_rank(FactKind kind) {
  if (kind == FactKind::elected || kind == FactKind::role_changed) return 1;
  if (kind == FactKind::key_set || kind == FactKind::key_deleted || kind == FactKind::key_expired ||
      kind == FactKind::vote_granted || kind == raft::fact::election_started || kind == FactKind::snapshot_saved ||
      kind == FactKind::restarted)
    return 3;
  return std::nullopt;
}

bool sends_write(const Fact& fact) {
  return fact.kind == FactKind::message_sent && fact.operation > store::op::read &&
         fact.operation <= store::op::raise_fence;
}

class PointFinder {
 public:
  PointFinder(const Run& run, TrueTime from, bool keeps_repeats, bool is_timing_free)
      : trace_(run.trace),
        has_jobs_(!run.history.job_facts().empty()),
        from_(from),
        keeps_repeats_(keeps_repeats),
        is_timing_free_(is_timing_free),
        last_(trace_.processes().size() + 1),
        commands_(last_.size()) {
    if (from == TrueTime()) points_.push_back({.is_major = true, .rank = 1});
  }

  std::vector<Point> find() {
    Handshakes handshakes(trace_);
    for (const Fact& fact : trace_.facts()) {
      // A connection that fails to come about stands for all faults of its handshake.
      is_handshake_ = handshakes.has(fact) && !is_connect_request(fact);
      if (!fact.process || fact.kind == FactKind::write_started) continue;
      const bool is_client = trace_.role_of(fact.process) == Role::client;
      while (!joining_.empty() && fact.at - last_[joining_.front().value].at > 20ms) {
        add_for_waiters(last_[joining_.front().value]);
        joining_.erase(joining_.begin());
      }
      if (is_client && sends_write(fact))
        take({.at = fact.at, .kind = FactKind::write_started, .process = fact.process}, true);
      take(fact, is_client);
    }
    end_repeats();
    std::stable_sort(points_.begin(), points_.end(), [](const Point& a, const Point& b) { return a.at < b.at; });
    return std::move(points_);
  }

 private:
  using Counted = std::tuple<ProcessId, FactKind, Operation, Resource>;
  using Repeat = std::tuple<Counted, ProcessId, Outcome, bool, std::uint64_t>;

  void take(const Fact& fact, bool is_client) {
    Point& last = last_[fact.process.value];
    if (fact.kind == FactKind::released || fact.kind == FactKind::refused) last.phase = Phase::outside;
    if (fact.kind == FactKind::granted || fact.kind == FactKind::refused || fact.kind == FactKind::crashed) {
      std::erase(waiting_, fact.process);
      std::erase(joining_, fact.process);
    }
    const std::optional<int> rank = is_client ? client_rank(fact.kind) : server_rank(fact.kind);
    if (!rank) return;
    const bool is_message = fact.kind == FactKind::message_sent || fact.kind == FactKind::message_delivered;
    // Locks are named where that makes the trigger readable. Those of jobs have no name in a scenario.
    const bool names_lock = is_client && !is_message && fact.resource && !has_jobs_;
    Trigger trigger{.fact = fact.kind,
                    .process = fact.process,
                    .resource = names_lock ? fact.resource : Resource(),
                    .operation = is_message ? fact.operation : no_operation};
    const Counted counted{trigger.process, trigger.fact, trigger.operation, trigger.resource};
    trigger.nth = ++counts_[counted];
    if (is_handshake_) return;

    if (is_client && last.trigger && fact.at - last.at > 1us && *rank <= 2 && fact.kind != FactKind::write_started)
      add({.at = fact.at - 1us,
           .trigger = last.trigger,
           .after = fact.at - 1us - last.at,
           .phase = last.phase,
           .rank = 3},
          {counted, {}, {}, true, 0});
    if (fact.kind == FactKind::granted || fact.kind == FactKind::release_started) {
      end_repeats();
      if (fact.at >= from_) ++handovers_;
    }
    const Phase phase = fact.kind == FactKind::acquire_started   ? Phase::asking
                        : fact.kind == FactKind::granted         ? Phase::inside
                        : fact.kind == FactKind::release_started ? Phase::releasing
                                                                 : last.phase;
    last = {.at = fact.at,
            .trigger = trigger,
            .peer = is_message ? fact.peer : ProcessId(),
            .phase = phase,
            .is_major = *rank <= 1,
            .rank = *rank};
    if (is_client && fact.kind == FactKind::message_sent && is_on_socket(fact)) {
      const std::string text = trace_.payload(fact.value).text();
      commands_[fact.process.value] = random::hash(text.substr(0, text.find(' ', text.find(' ') + 1)));
    }
    add(last, {counted, last.peer, fact.outcome, false, is_message ? commands_[fact.process.value] : 0});
    if (!is_client || !is_timing_free_) return;
    if (fact.kind == FactKind::message_sent && phase == Phase::asking) last_rival_request_ = fact.at;
    if (fact.kind == FactKind::acquire_started && waiting_.size() < waiters_max) {
      waiting_.push_back(fact.process);
      joining_.push_back(fact.process);
    } else if (last.is_major) {
      add_for_waiters(last);
    }
  }

  void add_for_waiters(Point point) {
    point.waiters = waiting_;
    std::erase(point.waiters, point.process());
    point.rank = 2 + std::min((handovers_ + 1) / 4, 8);
    point.phase = Phase::asking;
    if (point.at >= from_ && !point.waiters.empty()) points_.push_back(std::move(point));
  }

  void add(Point point, const Repeat& repeat) {
    if (point.at < from_) return;
    point.rank += std::min((handovers_ + 1) / 4, 8);
    const auto [at, is_first] = repeats_.try_emplace(repeat);
    if (is_first || keeps_repeats_) return points_.push_back(point);
    ++point.rank;
    Repeats& repeats = at->second;
    if (is_timing_free_ && point.phase == Phase::inside) {
      const std::pair phase(point.at - last_rival_request_, point);
      if (!repeats.last) points_.push_back(point);
      if (!repeats.last || phase.first < repeats.soonest.first) repeats.soonest = phase;
      if (!repeats.last || phase.first > repeats.latest.first) repeats.latest = phase;
      if (!repeats.last) repeats.second = point.at;
    }
    repeats.last = point;
  }

  void end_repeats() {
    for (const auto& [repeat, repeats] : repeats_) {
      if (!repeats.last) continue;
      std::set<TrueTime> taken = {repeats.second};
      for (const Point* point : {&*repeats.last, &repeats.soonest.second, &repeats.latest.second})
        if (point->trigger && taken.insert(point->at).second) points_.push_back(*point);
    }
    repeats_.clear();
  }

  /// Of one event, after its first time.
  struct Repeats {
    std::optional<Point> last;
    TrueTime second = TrueTime::max();
    std::pair<Duration, Point> soonest, latest;  // after a rival's request
  };
  static constexpr std::size_t waiters_max = 3;

  const Trace& trace_;
  bool has_jobs_;
  TrueTime from_;
  bool keeps_repeats_, is_timing_free_;
  std::vector<ProcessId> waiting_, joining_;  // joining: still in the first requests of its acquire
  TrueTime last_rival_request_{};
  std::vector<Point> last_;              // by process
  std::vector<std::uint64_t> commands_;  // by process: a hash of the name and first argument of its last one
  std::map<Counted, std::uint64_t> counts_;
  std::map<Repeat, Repeats> repeats_;
  int handovers_ = 0;
  bool is_handshake_ = false;
  std::vector<Point> points_;
};

/// When the keys expire that exist at `from` or are set right after it. A server may notice that much later.
void add_key_deadlines(const Run& run, TrueTime from, std::set<TrueTime>& deadlines) {
  std::map<std::pair<ProcessId, Resource>, const Fact*> live;
  for (const std::size_t index : run.history.key_facts()) {
    const Fact& fact = run.trace.facts()[index];
    if (fact.at > from + 100ms) break;
    if ((fact.kind == FactKind::key_set || fact.kind == FactKind::key_retimed) && fact.value > 0)
      live[{fact.process, fact.resource}] = &fact;
    else if (fact.at <= from)
      live.erase({fact.process, fact.resource});
  }
  const ClockHistory clocks(run.trace);
  for (const auto& [key, fact] : live)
    deadlines.insert(clocks.first_at(fact->process, ClockKind::wall, Duration(fact->value), fact->at));
}

/// How often a reaction of this kind counts. Later ones repeat what the first ones did.
int reactions_max(FactKind kind) {
  switch (kind) {
    case FactKind::acquire_started:
    case FactKind::granted:
    case FactKind::release_started:
    case FactKind::store_written:
    case FactKind::job_due:
      return 3;
    case FactKind::request_timed_out:
    case FactKind::key_expired:
    case FactKind::key_deleted:
    case FactKind::store_read:
    case FactKind::elected:
      return 2;
    case FactKind::refused:
    case FactKind::extension_failed:
    case FactKind::lease_abandoned:
    case FactKind::role_changed:
    case FactKind::key_evicted:
      return 1;
    default:
      return 0;
  }
}

}  // namespace

std::vector<Point> points_of(const Run& run, TrueTime from, bool keeps_repeats) {
  return points_of(run, from, keeps_repeats, false);
}

std::vector<Point> points_of(const Run& run, TrueTime from, bool keeps_repeats, bool is_timing_free) {
  return PointFinder(run, from, keeps_repeats, is_timing_free).find();
}

std::vector<TrueTime> critical_times(const Run& run, TrueTime from) {
  constexpr std::size_t deadlines_max = 12;
  std::set<TrueTime> deadlines;
  std::vector<TrueTime> times;
  add_key_deadlines(run, from, deadlines);
  for (const Acquisition& one : run.history.acquisitions())
    if (one.granted && one.started.at <= from && one.released.at > from) deadlines.insert(one.valid_to);

  std::map<FactKind, std::pair<int, TrueTime>> seen;  // how often, and when last
  std::set<std::int64_t> errors;
  for (const Fact& fact : run.trace.facts()) {
    // A server's first error shows a limit of its own, such as the time after which it is BUSY.
    if (fact.at > from && fact.kind == FactKind::message_sent && fact.outcome != Outcome::none && fact.extra != 0 &&
        errors.insert(fact.extra).second)
      times.push_back(fact.at + 1ms);
    if (fact.at <= from || reactions_max(fact.kind) == 0) continue;
    auto& [count, last] = seen[fact.kind];
    if (count == reactions_max(fact.kind) || (count > 0 && fact.at < last + 10ms)) continue;
    last = fact.at;
    if (++count == 1 && (fact.kind == FactKind::request_timed_out || fact.kind == FactKind::key_expired))
      deadlines.insert(fact.at);
    else
      times.push_back(fact.at + 1ms);
  }
  std::size_t taken = 0;
  for (const TrueTime deadline : deadlines)  // a server may count in whole milliseconds
    if (deadline > from && deadline != TrueTime::max() && ++taken <= deadlines_max)
      times.insert(times.end(), {deadline - 1us, deadline, deadline + 1ms});
  std::sort(times.begin(), times.end());
  times.erase(std::unique(times.begin(), times.end()), times.end());
  return times;
}

}  // namespace lockstep::explore
