#include "sim/kernel/simulator.hpp"

#include "sim/kernel/assert.hpp"
#include "sim/kernel/event_watcher.hpp"
#include "sim/kernel/ties.hpp"

namespace lockstep {

namespace {

/// The first thing that could happen after `end`.
EventQueue::Key first_after(TrueTime end) {
  return end == TrueTime::max() ? EventQueue::never : EventQueue::key(end + Duration(1), 0);
}

}  // namespace

Simulator::Simulator() { rings_.reserve(rings_max); }

bool Simulator::run_until(TrueTime end, std::uint64_t most) {
  stopping_ = false;
  set_limit(first_after(end));
  if (most == 0) return false;
  if (ties_ != nullptr) [[unlikely]] {
    while (run_one_by_rank())
      if (--most == 0) return false;
  } else {
    while (run_one())
      if (--most == 0) return false;
  }
  if (!stopping_ && now_ < end && end != TrueTime::max()) now_ = end;
  return true;
}

bool Simulator::step(TrueTime end) {
  set_limit(first_after(end));
  const std::uint64_t before = executed();
  if (ties_ != nullptr) [[unlikely]] {
    while (run_one_by_rank())
      if (executed() != before) return true;
    return false;
  }
  while (run_one())
    if (executed() != before) return true;
  return false;
}

[[gnu::always_inline]] inline void Simulator::run(EventQueue::Event event) {
  ++popped_;
  if (event.kind() == wake_kind) {
    wake(event.handle());
  } else {
    const Registered& handler = handlers_[event.kind()];
    handler.handler(handler.self, event.handle());
  }
}

/// Pops the earliest event, advances true time to it and runs it.
[[gnu::always_inline]] inline void Simulator::advance_to(EventQueue::Next next) {
  const TrueTime at{Duration(static_cast<std::int64_t>(next.time))};
  SIM_ASSERT(at >= now_, "event time went backwards");
  now_ = at;
  run(queue_.pop(next));
  queue_.close();
}

/// Runs the earliest event or timeout; false when none comes before the limit.
[[gnu::always_inline]] inline bool Simulator::run_one() {
  const EventQueue::Next next = queue_.next();
  if (next.time >= bound_) [[unlikely]] return run_one_at_bound();
  advance_to(next);
  return true;
}

/// The same when a timeout or the limit may come first, which takes the whole key to decide and not just the time.
[[gnu::noinline]] bool Simulator::run_one_at_bound() {
  const EventQueue::Key key = queue_.top();
  while (next_timeout_ < key && next_timeout_ < limit_)
    if (step_timeout()) return true;
  if (!(key < limit_)) return false;
  advance_to(queue_.next());
  return true;
}

[[gnu::noinline]] void Simulator::post(TrueTime at, EventKind kind, std::uint32_t handle) {
  if (watcher_ != nullptr) [[unlikely]] return post_watched(at, kind, handle);
  queue_.push(at, sequence_++, kind, handle);
}

void Simulator::watch(EventWatcher& watcher) {
  SIM_ASSERT(ties_ != nullptr, "only where the order is a choice does every timeout pass through post()");
  watcher_ = &watcher;
}

void Simulator::post_watched(TrueTime at, EventKind kind, std::uint32_t handle) {
  const EventQueue::Event event(std::uint32_t{kind} << EventQueue::handle_bits | handle);
  WatchedEvent posted{at, kind, handle, subject_of(event)};
  if (kind == wake_kind) {
    const Wait& wait = waits_[handle];
    posted.timer = {{handle, wait.generation}, wait.deadline - wait.waiter->strand_->clock_now()};
  }
  watcher_->posted(posted);
  queue_.push(at, sequence_++, kind, handle);
}

EventKind Simulator::register_handler(Handler handler, void* self, SubjectOf subject) {
  SIM_ASSERT(kinds_ < handlers_.size(), "too many kinds of event");
  handlers_[kinds_] = {handler, self};
  subjects_[kinds_] = subject;
  return kinds_++;
}

std::vector<Waiter*> Simulator::waits_of(const Strand& strand, Waiter::Act act) const {
  std::vector<Waiter*> found;
  for (const Wait& wait : waits_)
    if (wait.waiter != nullptr && wait.waiter->strand_ == &strand && wait.waiter->on_due_ == act) found.push_back(wait.waiter);
  return found;
}

std::vector<TrueTime> Simulator::timers() const {
  std::vector<TrueTime> due;
  for (const Wait& wait : waits_)
    if (wait.waiter != nullptr && wait.deadline != Duration::max() && wait.due != TrueTime::max())
      due.push_back(wait.due);
  return due;
}

// Where the order within an instant is a choice -----------------------------------------------------------

/// As run_one(), but takes all events of an instant out of the queue and runs the one with the lowest rank.
bool Simulator::run_one_by_rank() {
  const EventQueue::Key next = instant_.empty() ? queue_.top() : EventQueue::key(now_, 0);
  if (!(next < limit_)) return false;
  gather_instant(EventQueue::time_of(next));
  if (instant_.empty()) return true;  // nothing but waits that are over
  std::pop_heap(instant_.begin(), instant_.end());
  const EventQueue::Event event = instant_.back().event;
  instant_.pop_back();
  if (watcher_ != nullptr && (event.kind() != wake_kind || !is_stale(waits_[event.handle()])))
    watcher_->begins({now_, static_cast<EventKind>(event.kind()), event.handle(), subject_of(event)}, *this);
  run(event);
  return true;
}

void Simulator::gather_instant(TrueTime at) {
  SIM_ASSERT(at >= now_, "event time went backwards");
  now_ = at;
  gathered_.clear();
  while (EventQueue::time_of(queue_.top()) == at) {
    const EventQueue::Event event = queue_.pop(queue_.next());
    queue_.close();
    if (event.kind() == wake_kind && is_stale(waits_[event.handle()]))
      run(event);
    else
      gathered_.push_back(event);
  }
  const std::size_t count = instant_.size() + gathered_.size();
  for (const EventQueue::Event event : gathered_) {
    std::uint64_t rank = 0;
    if (count == 1)
      ties_->skip(subject_of(event));
    else
      rank = ties_->rank(subject_of(event), now_, count);
    instant_.push_back({rank, ranked_++, event});
    std::push_heap(instant_.begin(), instant_.end());
  }
}

Subject Simulator::subject_of(EventQueue::Event event) const {
  if (event.kind() == wake_kind) return {.number = waits_[event.handle()].waiter->strand().owner()};
  const SubjectOf subject = subjects_[event.kind()];
  return subject == nullptr ? Subject() : subject(handlers_[event.kind()].self, event.handle());
}

void Simulator::new_place() {
  SIM_ASSERT(waits_.size() < EventQueue::handle_max, "too many coroutines wait at once");
  waits_.emplace_back();
  free_wait(static_cast<std::uint32_t>(waits_.size() - 1));
}

void Simulator::arm_slowly(Waiter& waiter, Duration length) {
  schedule(place(waiter, waiter.strand_->clock_now() + clamp(length)));
}

void Simulator::schedule(std::uint32_t place) {
  Wait& wait = waits_[place];
  wait.due = wait.waiter->strand_->clock().first_at(wait.deadline);
  if (wait.due < now_) wait.due = now_;
  if (wait.due == TrueTime::max()) return;
  ++wait.events;
  post(wait.due, wake_kind, place);
}

void Simulator::reschedule_all(Strand& strand) {
  for (std::uint32_t place = 0; place < waits_.size(); ++place) {
    const Wait& wait = waits_[place];
    if (wait.waiter != nullptr && wait.waiter->strand_ == &strand && wait.deadline != Duration::max()) schedule(place);
  }
}

// Timeouts --------------------------------------------------------------------------------------------

Simulator::Ring* Simulator::ring_of(Duration length) {
  for (Ring& ring : rings_)
    if (ring.length == length) return &ring;
  if (rings_.size() == rings_max) return nullptr;
  rings_.emplace_back();
  rings_.back().length = length;
  return &rings_.back();
}

void Simulator::arm_timeout(Waiter& waiter, Duration length) {
  Ring* ring = ring_of(length);
  if (ring == nullptr || ties_ != nullptr) return arm(waiter, length);
  const std::uint32_t at = place(waiter, waiter.strand_->clock_now() + clamp(length));
  Wait& wait = waits_[at];
  wait.due = waiter.strand_->clock().first_at(wait.deadline);
  if (wait.due < now_) wait.due = now_;  // a slow clock has shown this reading for a while
  if (wait.due == TrueTime::max()) return;
  const Timeout timeout{EventQueue::key(wait.due, sequence_++), at, wait.generation};
  if (ring->tail - ring->head == ring->entries.size()) [[unlikely]] {
    std::vector<Timeout> wider(ring->entries.size() * 2);
    for (std::size_t i = ring->head; i != ring->tail; ++i) wider[i & (wider.size() - 1)] = ring->at(i);
    ring->entries.swap(wider);
  }
  std::size_t hole = ring->tail++;
  while (hole != ring->head && timeout.key < ring->at(hole - 1).key) {
    ring->at(hole) = ring->at(hole - 1);
    --hole;
  }
  ring->at(hole) = timeout;
  if (timeout.key < next_timeout_) {
    next_timeout_ = timeout.key;
    next_ring_ = static_cast<std::size_t>(ring - rings_.data());
    set_bound();
  }
}

void Simulator::find_next_timeout() {
  next_timeout_ = EventQueue::never;
  for (std::size_t i = 0; i < rings_.size(); ++i) {
    Ring& ring = rings_[i];
    // Whoever was answered in time is dropped here, before it can cost a turn of the loop.
    while (ring.head != ring.tail && waits_[ring.at(ring.head).place].generation != ring.at(ring.head).generation)
      ++ring.head;
    if (ring.head != ring.tail && ring.at(ring.head).key < next_timeout_) {
      next_timeout_ = ring.at(ring.head).key;
      next_ring_ = i;
    }
  }
  set_bound();
}

bool Simulator::step_timeout() {
  Ring& ring = rings_[next_ring_];
  const Timeout timeout = ring.at(ring.head++);
  find_next_timeout();
  const Wait& wait = waits_[timeout.place];
  if (wait.generation != timeout.generation || wait.due != EventQueue::time_of(timeout.key)) return false;
  SIM_ASSERT(wait.due >= now_, "event time went backwards");
  now_ = wait.due;
  ++popped_;
  fire(timeout.place);
  return true;
}

}  // namespace lockstep
