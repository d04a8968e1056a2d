// What happened in one run of an application test.
#pragma once

#include "sim/application/observed_redis.hpp"

namespace lockstep::application {

inline constexpr std::size_t none = SIZE_MAX;

struct Step {
  /// A transaction is one command. A read asks a recorder for its effects.
  enum class Kind : std::uint8_t { command, handshake, effect, read, expiry, start, exit, fault, resume, failure };

  Kind kind{};
  std::size_t process = none;  ///< none: Redis. After the test's processes comes the final check
  std::string name{};          ///< with `nth`, as in a Point
  std::size_t nth = 0;
  std::string text{}, reply{};
  std::string place{};           ///< "path:line" in the user's code
  Duration sent{0}, at = never;  ///< `at`: when it took effect
  std::vector<Access> accesses{};
  std::vector<std::size_t> causes{};  ///< the steps of its own process that had to come first
  bool can_block = false;
  std::size_t sent_after = 0;  ///< so many steps had taken effect by then

  bool is_request() const { return kind == Kind::command || kind == Kind::effect || kind == Kind::read; }
};

/// A point that the run has passed.
struct Visit {
  Point point;
  Duration at{0};
  std::size_t step = none;  ///< none: a timer
  std::string place;
};

struct Failure {
  enum class Kind : std::uint8_t { error, stuck, obligation };

  Kind kind{};
  std::size_t process = none;
  std::string message, place{}, traceback{};

  bool is_like(const Failure& other) const {
    return kind == other.kind && (kind == Kind::stuck || place == other.place);
  }
};

/// One execution of an assertion of the final check, in an inspection (inspection.hpp).
struct Assertion {
  std::string place, values;
  bool reads = false;  ///< it depends on Redis, a recorder or the clock
};

struct RunRecord {
  Schedule schedule;                 ///< with the faults that have struck, in that order
  std::vector<std::size_t> strikes;  ///< the visit of each
  std::vector<Step> steps;
  std::vector<std::size_t> order;  ///< of those that took effect. Expiries go on beyond `end`
  std::vector<Step> remarks;       ///< on connections, for the report alone. `name` is the error that closed one
  std::vector<Visit> visits;
  std::vector<Assertion> assertions;
  std::optional<Failure> failure;
  Duration end{0};                       ///< without the final check
  bool is_cut_short = false;             ///< by the budget or by `steps_max`, and so not judged
  std::vector<Visit> unfinished_sleeps;  ///< of daemons, at the times when they would end
  std::set<std::string> hosts;
  std::uint64_t digest = 0;
  std::string difference;  ///< between a real Redis and the model
};

/// Requests and timers of one run.
inline constexpr std::size_t steps_max = 200'000;

}  // namespace lockstep::application
