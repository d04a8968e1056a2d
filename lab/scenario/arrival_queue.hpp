// Arrivals without end, and the clients that serve them.
//
// A client that is done takes the next arrival, as a thread of a server does, so that past arrivals cost no memory. The
// times of the arrivals never depend on the lock. One that finds all clients busy is queued, and that time is part of
// its wait: leaving it out would be coordinated omission.
#pragma once

#include <deque>
#include <vector>

#include "lab/scenario/format/scenario.hpp"
#include "sim/kernel/simulator.hpp"
#include "sim/model/world.hpp"

namespace lockstep {

class ArrivalQueue {
 public:
  /// Needs: `spec` outlives this, and this outlives the world.
  ArrivalQueue(World& world, const ArrivalsSpec& spec);
  ArrivalQueue(const ArrivalQueue&) = delete;
  ArrivalQueue& operator=(const ArrivalQueue&) = delete;

  /// `TrueTime arrived = co_await ArrivalQueue::Next(queue, client.strand())`
  class Next;

  /// When those came that no client has taken yet.
  const std::deque<TrueTime>& queued() const { return queued_; }

  /// Its clients share these, so that the n-th arrival gets the same draws whichever client takes it.
  struct Streams {
    Stream works, sleeps, locks;
  };
  Streams& streams() { return streams_; }

 private:
  void arrive();
  void hand_out();

  Simulator* simulator_;
  const ArrivalsSpec* spec_;
  EventKind arrival_kind_;
  Stream between_;
  Streams streams_;
  std::deque<TrueTime> queued_;
  std::deque<Next*> idle_;  // the last takes the next arrival, so that few clients are ever used
};

class [[nodiscard]] ArrivalQueue::Next : public Waiter {
 public:
  /// A client that has had no arrival yet comes after all others.
  Next(ArrivalQueue& queue, Strand& strand, bool is_new) : Waiter(strand), queue_(&queue), is_new_(is_new) {}
  ~Next();

  static bool await_ready() noexcept { return false; }
  void await_suspend(std::coroutine_handle<> caller);
  TrueTime await_resume() const noexcept { return arrived_; }

 private:
  friend class ArrivalQueue;
  void wait();

  ArrivalQueue* queue_;
  TrueTime arrived_{};
  bool is_new_, is_idle_ = false;
};

}  // namespace lockstep
