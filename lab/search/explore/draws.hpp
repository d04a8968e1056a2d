// The random numbers of one drawn schedule.
#pragma once

#include <initializer_list>

#include "sim/kernel/random.hpp"
#include "sim/kernel/time.hpp"

namespace lockstep::explore {

class Draws {
 public:
  explicit Draws(std::uint64_t seed) : state_(random::mix(seed)) {}

  /// From 0 to `bound` - 1.
  std::uint64_t below(std::uint64_t bound) { return random::scale(random::mix(++state_), bound); }
  bool one_in(std::uint64_t count) { return below(count) == 0; }
  template <class Value>
  Value among(std::initializer_list<Value> values) {
    return std::data(values)[below(values.size())];
  }
  /// In whole microseconds.
  Duration up_to(Duration longest) {
    return 1us * static_cast<std::int64_t>(below(static_cast<std::uint64_t>(longest / 1us) + 1));
  }

 private:
  std::uint64_t state_;
};

}  // namespace lockstep::explore
