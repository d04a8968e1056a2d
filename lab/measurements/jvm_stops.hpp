// Joins the collections and safepoints of a HotSpot log into stops: the intervals in which the application stood still.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "sim/kernel/time.hpp"

namespace lockstep::measuring {

struct JvmCollection {
  Duration length{0};
  std::optional<Duration> start;
  bool is_full = false;
};

class JvmStops {
 public:
  struct Result {
    std::vector<Duration> stops;
    std::size_t without_safepoint = 0;  ///< stops that are known from their collections alone
    std::size_t joined = 0;             ///< full collections that were added to the one before them
    bool has_separate_safepoint_log = false;
  };

  /// In the order of the log, where a safepoint follows the collections that it contains.
  void add_collection(const JvmCollection& collection);
  void add_safepoint(Duration length);
  /// Takes back the last collection if it was logged inside one of this length.
  void remove_nested(Duration outer_length);

  Result take();

 private:
  bool has_separate_safepoint_log() const;

  std::vector<Duration> safepoints_;
  std::vector<JvmCollection> uncovered_;
  std::size_t since_safepoint_ = 0;  // of the uncovered collections
  std::size_t covering_safepoints_ = 0;
};

}  // namespace lockstep::measuring
