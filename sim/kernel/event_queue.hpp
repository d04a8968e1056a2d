// Pending events in (true time, sequence) order.
//
// The queue is a tournament: every pending event has a slot, a leaf of a complete binary tree in which the earlier of
// two neighbours goes on to the next round. A leaf is one word, the event's time and in its low bits the slot, so the
// winner says where it comes from. Whoever changes a leaf plays its matches again on the way to the root: one step a
// level, without a branch that depends on times, and all the loads of a way are known beforehand. There is a copy of
// that code for each height of the tree, without a loop.
//
// When the earliest event leaves, the one after it is looked up at once, among those that it had beaten. So an event
// that is posted before all others is known as such and never enters the tree: the next pop() takes it. That is how
// most services end. The slot stays open, and the next event that does enter takes it: most handlers post exactly one,
// which then costs one way to the root and not two.
//
// Two rare things are kept out of the way. Events of one instant leave in the order in which they were posted: they
// are taken out and sorted together when the first of them is due. And a word has room for times of a window only,
// which lasts years when few events are pending and hours when it is a hundred thousand: what lies beyond it waits in a
// list until the tree is empty.
// Source: D. E. Knuth, The Art of Computer Programming, vol. 3, 5.4.1 (replacement selection by a tree).
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "sim/kernel/assert.hpp"
#include "sim/kernel/true_time.hpp"

namespace lockstep {

/// What an event is about: an index into the simulator's table of handlers.
using EventKind = std::uint8_t;

class EventQueue {
 public:
  static constexpr std::uint32_t slots_max = 1u << 24;
  static constexpr int handle_bits = 24;  // what a handle may use; the kind has the rest of 32
  static constexpr std::uint32_t handle_max = (1u << handle_bits) - 1;

  /// A place in the order of all events: time, then sequence.
  using Key = unsigned __int128;
  static constexpr Key key(TrueTime at, std::uint64_t sequence) {
    return static_cast<Key>(static_cast<std::uint64_t>(at.ns())) << 64 | sequence;
  }
  static constexpr TrueTime time_of(Key key) { return TrueTime(Duration(static_cast<std::int64_t>(key >> 64))); }
  /// Later than every real event.
  static constexpr Key never = Key{1} << 127;

  /// Kind and handle in one word.
  class Event {
   public:
    explicit constexpr Event(std::uint32_t word) : word_(word) {}
    constexpr std::uint32_t kind() const { return word_ >> handle_bits; }
    constexpr std::uint32_t handle() const { return word_ & handle_max; }

   private:
    std::uint32_t word_;
  };

  EventQueue() { rebuild(16, 0); }

  /// Which event is the earliest, as far as that is known.
  struct Next {
    std::uint64_t time;  ///< in nanoseconds; beyond all times when there is none, or when only top() finds it
    bool is_in_tree;
  };
  Next next() const {
    if (first_.time != beyond) return {first_.time, false};
    return {top_.time, true};
  }
  /// The key of the earliest event, or `never` when there is none. Afterwards next() knows it too.
  Key top();

  /// Takes out the earliest event, whose slot stays open while it is handled; close() follows.
  /// Needs: next() has just given it, with a time.
  Event pop(Next next) {
    if (!next.is_in_tree) {
      first_.time = beyond;
      const std::uint32_t event = first_.event;
      if (tied_gone_ != 0) [[unlikely]] next_tied();
      return Event(event);
    }
    const std::uint32_t slot = top_.slot;
    open_ = slot;
    const std::uint32_t event = events_[slot];
    top_ = next_after_(*this, slot);
    if (top_.time == next.time) [[unlikely]] return pop_tied(next.time);
    return Event(event);
  }

  /// Ends what pop() began: when nothing has entered the tree meanwhile, the slot becomes free.
  void close() {
    if (open_ == none || first_.time != beyond) return;
    free_.push_back(open_);
    way_to_root_(*this, std::exchange(open_, none), window_);
  }

  void push(TrueTime at, std::uint64_t sequence, EventKind kind, std::uint32_t handle) {
    const auto time = static_cast<std::uint64_t>(at.ns());
    const std::uint32_t event = std::uint32_t{kind} << handle_bits | handle;
    const std::uint64_t offset = time - base_;
    if (offset >= window_) [[unlikely]] return put_outside(time, sequence, event);
    if (time < top_.time) [[unlikely]] {
      if (first_.time != beyond) [[unlikely]] return put_early(time, sequence, event);
      first_.time = time;
      first_.sequence = sequence;
      first_.event = event;
      return;
    }
    std::uint32_t slot = open_;
    open_ = none;
    if (slot == none) {
      if (free_.empty()) [[unlikely]] return put_in(time, sequence, event);
      slot = free_.back();
      free_.pop_back();
    }
    sequences_[slot] = sequence;
    events_[slot] = event;
    way_to_root_(*this, slot, offset);
  }

 private:
  static constexpr std::uint32_t none = ~std::uint32_t{0};
  static constexpr std::uint64_t beyond = std::uint64_t{1} << 63;

  struct Entry {
    std::uint64_t time;
    std::uint32_t event;
    std::uint64_t sequence;
  };
  /// Of two events of one instant.
  static bool comes_first(const Entry& a, const Entry& b) { return a.sequence < b.sequence; }
  struct Due {
    std::uint64_t time;
    std::uint32_t slot;
  };
  using WayToRoot = void (*)(EventQueue& queue, std::uint32_t slot, std::uint64_t offset);
  template <int height>
  static void way_to_root(EventQueue& queue, std::uint32_t slot, std::uint64_t offset);
  using NextAfter = Due (*)(const EventQueue& queue, std::uint32_t slot);
  template <int height>
  static Due next_after(const EventQueue& queue, std::uint32_t slot);
  template <int... heights>
  void choose(int height, std::integer_sequence<int, heights...>);

  [[gnu::noinline]] void put_early(std::uint64_t time, std::uint64_t sequence, std::uint32_t event);
  [[gnu::noinline]] void put_in(std::uint64_t time, std::uint64_t sequence, std::uint32_t event);
  [[gnu::cold, gnu::noinline]] void put_outside(std::uint64_t time, std::uint64_t sequence, std::uint32_t event);
  [[gnu::noinline]] Event pop_tied(std::uint64_t time);
  void gather_tied();
  [[gnu::noinline]] void next_tied();
  void forget_tied();
  void rebuild(std::uint32_t capacity, std::uint64_t earliest);

  Entry first_{beyond, 0, 0};  // an event that comes before the whole tree, if there is one
  Due top_{beyond, 0};         // the earliest of the tree, whatever the open slot holds
  std::uint64_t base_ = 0, window_ = 0;  // the tree's times lie in [base, base + window)
  std::uint32_t open_ = none;
  std::uint32_t capacity_ = 0;
  NextAfter next_after_ = nullptr;
  WayToRoot way_to_root_ = nullptr;
  // Node 1 is the root, 2n and 2n+1 are below n, the leaves come from capacity_ on. Each holds the winner of its
  // neighbour n^1: what its own winner has to meet.
  std::vector<std::uint64_t> tree_;
  std::vector<std::uint64_t> sequences_;  // by slot
  std::vector<std::uint32_t> events_;     // by slot: kind and handle
  std::vector<std::uint32_t> free_;       // slots without an event
  std::vector<Entry> tied_;               // events of the instant of first_ that come after it
  std::size_t tied_gone_ = 0;             // so many of them have left
  std::vector<Entry> far_;                // events beyond the window
};

}  // namespace lockstep
