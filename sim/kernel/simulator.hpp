// The main loop: pop the earliest event, advance true time, run it.
//
// The simulator knows two things: events, which are small numbers handed to the handler registered for their
// kind, and waits, which are coroutines that want to go on at a reading of their strand's clock. A wait that
// is over is only marked so; what still points to it is stale and dropped when it surfaces, so cancelling
// costs the same for one pending event or a million.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <vector>

#include "sim/kernel/event_queue.hpp"
#include "sim/kernel/strand.hpp"

namespace lockstep {

class Ties;
struct Subject;

/// Refers to a wait from outside, for instance from a message in flight. Stale ones are harmless.
struct WaitRef {
  std::uint32_t place = Waiter::nowhere;
  std::uint32_t generation = 0;
};

class EventWatcher;

class Simulator {
 public:
  using Handler = void (*)(void* self, std::uint32_t handle);
  /// Whom an event concerns: see ties.hpp.
  using SubjectOf = Subject (*)(void* self, std::uint32_t handle);

  Simulator();
  Simulator(const Simulator&) = delete;
  Simulator& operator=(const Simulator&) = delete;

  TrueTime now() const { return now_; }
  /// Events executed so far. Stale timers do not count.
  std::uint64_t executed() const { return popped_ - stale_; }

  /// Registers who runs events of a new kind. At most 15 of them. Without `subject` they concern number 0.
  EventKind register_handler(Handler handler, void* self, SubjectOf subject = nullptr);

  /// Schedules an event at `at`, not before now. Events of one instant run in the order of their posts.
  void post(TrueTime at, EventKind kind, std::uint32_t handle);

  /// From now on `ties` says in which order events of one instant run. Before the first event; not owned.
  void choose_order(Ties& ties) { ties_ = &ties; }

  /// From now on `watcher` hears of each event that is posted or run. Not owned. Needs: choose_order().
  void watch(EventWatcher& watcher);

  /// Makes room for so many coroutines that wait at once.
  void expect_waits(std::size_t count) { waits_.reserve(waits_.size() + count); }

  /// When timers that are armed now become due, in no order.
  std::vector<TrueTime> timers() const;

  /// Runs everything due up to and including `end`, then stands at `end`; or until stop() was called, or `most` events
  /// have run: then there may be more to do, and it gives false.
  bool run_until(TrueTime end, std::uint64_t most = UINT64_MAX);
  /// Runs one event if any is due by `end`; false when none is.
  bool step(TrueTime end = TrueTime::max());
  void stop() {
    stopping_ = true;
    set_limit(0);
  }

  /// Arms `waiter` to become due `length` from now on its strand's clock (negative counts as zero).
  void arm(Waiter& waiter, Duration length) {
    const ClockSegment& clock = waiter.strand_->clock();
    if (!clock.exact() || free_waits_ == Waiter::nowhere) [[unlikely]] return arm_slowly(waiter, length);
    const TrueTime due = now_ + clamp(length);
    const std::uint32_t at = place(waiter, clock.read(due));
    waits_[at].due = due;
    ++waits_[at].events;
    post(due, wake_kind, at);
  }
  /// The same for a length that many waits share, such as a timeout: kept beside the queue, sorted as they come.
  [[gnu::noinline]] void arm_timeout(Waiter& waiter, Duration length);
  /// A wait without a deadline.
  void arm_forever(Waiter& waiter) { place(waiter, Duration::max()); }

  WaitRef ref(const Waiter& waiter) const { return {waiter.place_, waits_[waiter.place_].generation}; }
  /// The waiter, or nullptr when that wait is over.
  Waiter* find(WaitRef ref) const {
    const Wait& wait = waits_[ref.place];
    return wait.generation == ref.generation ? wait.waiter : nullptr;
  }
  /// Those of a strand that do this when they become due.
  std::vector<Waiter*> waits_of(const Strand& strand, Waiter::Act act) const;
  /// The wait is over: nothing that still points to it will find it.
  void disarm(Waiter& waiter) {
    end(waiter.place_);
    waiter.place_ = Waiter::nowhere;
  }

 private:
  friend class Strand;
  friend class Waiter;

  struct Wait {
    Waiter* waiter = nullptr;
    TrueTime due{};
    Duration deadline{0};  // the reading of the strand's clock at which it is due; of a free place: the next one
    std::uint32_t generation = 0;
    std::uint32_t events = 0;  // entries of the queue that point here; the place is reused when none is left
  };

  struct Timeout {
    EventQueue::Key key;
    std::uint32_t place, generation;
  };
  /// Timeouts of one length, sorted: a drifting clock makes them come out of order by microseconds only, so a
  /// new one is put in from the tail.
  struct Ring {
    Duration length{0};
    std::vector<Timeout> entries = std::vector<Timeout>(8);
    std::size_t head = 0, tail = 0;  // counted without wrapping
    Timeout& at(std::size_t i) { return entries[i & (entries.size() - 1)]; }
  };
  static constexpr std::size_t rings_max = 4;

  static Duration clamp(Duration length) { return length < Duration(0) ? Duration(0) : length; }
  std::uint32_t place(Waiter& waiter, Duration deadline) {
    if (free_waits_ == Waiter::nowhere) [[unlikely]] new_place();
    const std::uint32_t place = free_waits_;
    Wait& wait = waits_[place];
    free_waits_ = static_cast<std::uint32_t>(wait.deadline.count());
    wait.waiter = &waiter;
    wait.deadline = deadline;
    waiter.place_ = place;
    return place;
  }
  [[gnu::cold, gnu::noinline]] void new_place();
  [[gnu::noinline]] void arm_slowly(Waiter& waiter, Duration length);
  void end(std::uint32_t place) {
    Wait& wait = waits_[place];
    wait.waiter = nullptr;
    ++wait.generation;
    if (wait.events == 0) free_wait(place);
  }
  void free_wait(std::uint32_t place) {
    waits_[place].deadline = Duration(free_waits_);
    free_waits_ = place;
  }
  /// Posts the event of a wait at the true time at which its strand's clock reads its deadline.
  void schedule(std::uint32_t place);
  void reschedule_all(Strand& strand);
  /// A wake event surfaced; a stale one does not count.
  void wake(std::uint32_t place) {
    Wait& wait = waits_[place];
    --wait.events;
    if (is_stale(wait)) [[unlikely]] {
      ++stale_;
      if (wait.waiter == nullptr && wait.events == 0) free_wait(place);
      return;
    }
    fire(place);
  }
  void fire(std::uint32_t place) {
    Wait& wait = waits_[place];
    Waiter& waiter = *wait.waiter;
    if (!waiter.strand_->running_) [[unlikely]] {
      waiter.strand_->rare().late.push_back({place, wait.generation, wait.deadline});
      return;
    }
    become_due(place, waiter);
  }
  void become_due(std::uint32_t place, Waiter& waiter) {
    if (waiter.on_due_ != nullptr) return waiter.on_due_(waiter);
    end(place);
    waiter.place_ = Waiter::nowhere;
    waiter.frame.resume();
  }
  bool run_one();
  bool run_one_at_bound();
  void advance_to(EventQueue::Next next);
  bool run_one_by_rank();
  void gather_instant(TrueTime at);
  Subject subject_of(EventQueue::Event event) const;
  [[gnu::cold, gnu::noinline]] void post_watched(TrueTime at, EventKind kind, std::uint32_t handle);
  bool is_stale(const Wait& wait) const { return wait.waiter == nullptr || wait.due != now_; }
  void run(EventQueue::Event event);
  void set_limit(EventQueue::Key limit) {
    limit_ = limit;
    set_bound();
  }
  void set_bound() { bound_ = static_cast<std::uint64_t>(std::min(next_timeout_, limit_) >> 64); }
  Ring* ring_of(Duration length);
  void find_next_timeout();
  bool step_timeout();

  static constexpr EventKind wake_kind = 0;
  struct Registered {
    Handler handler = nullptr;
    void* self = nullptr;
  };
  /// An event of the present instant, where its order is a choice.
  struct Ranked {
    std::uint64_t rank, number;  // the number: in the order of posts
    EventQueue::Event event;
    /// For a heap, whose first element is the one that no other comes before.
    friend bool operator<(const Ranked& a, const Ranked& b) {
      return a.rank != b.rank ? a.rank > b.rank : a.number > b.number;
    }
  };

  // What every event touches comes first.
  EventQueue queue_;
  TrueTime now_{};
  std::uint64_t bound_ = 0;  // the time of the lesser of next_timeout_ and limit_: what the loop has to look at
  std::uint64_t sequence_ = 0;
  std::uint64_t popped_ = 0;
  EventWatcher* watcher_ = nullptr;
  std::vector<Wait> waits_;
  std::uint32_t free_waits_ = Waiter::nowhere;  // the first of a list
  bool stopping_ = false;
  EventKind kinds_ = 1;
  std::array<Registered, 16> handlers_{};
  std::uint64_t stale_ = 0;
  std::vector<Ring> rings_;
  EventQueue::Key next_timeout_ = EventQueue::never;
  EventQueue::Key limit_ = EventQueue::never;  // the run ends before it
  std::size_t next_ring_ = 0;
  Ties* ties_ = nullptr;         // nullptr: first come, first served
  std::array<SubjectOf, 16> subjects_{};
  std::vector<Ranked> instant_;  // a heap; empty without ties_
  std::vector<EventQueue::Event> gathered_;
  std::uint64_t ranked_ = 0;
};

inline Duration Strand::clock_now() const { return clock_.read(simulator_->now()); }

}  // namespace lockstep
