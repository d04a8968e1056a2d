// The state of each process after any fact of a run, found in a time that does not grow with the run.
#pragma once

#include <array>
#include <optional>
#include <vector>

#include "sim/teach/stage/snapshot.hpp"

namespace lockstep::stage {

/// A lease or a TTL.
struct Timer {
  ClockKind clock{};
  Duration deadline{0};  ///< a reading of that clock
  Duration length{0};
};

struct ProcessState {
  struct Claim {
    AcquisitionId acquisition{};
    Resource lock{};
    bool is_inside = false, lacks_lock = false;
    std::optional<Timer> lease;
    std::int64_t token = 0;  ///< for fencing
  };
  struct Key {
    std::uint32_t index = 0;  ///< into Story::keys
    Resource lock{};
    std::optional<Timer> ttl;
  };
  struct Register {
    Resource resource{};
    std::int64_t value = 0;
    ProcessId writer{};
  };

  Halt halt = Halt::none;
  TrueTime halted_at{}, resumed_at{};
  bool has_shut_down = false;    ///< in order
  bool has_lost_memory = false;  ///< in its last restart
  TrueTime restarted_at{};
  std::array<ClockSegment, 2> clocks{};  ///< by ClockKind
  bool has_wall_clock = false;
  Duration last_jump{0};     ///< of it
  std::string_view outcome;  ///< of its last claim: "released", "gave up"
  std::vector<Claim> claims;
  std::vector<Key> keys;
  std::vector<std::uint32_t> ended_keys;  ///< the last few
  std::vector<Register> registers;        ///< those that have been written
  std::uint64_t highest_token = 0;
  ProcessId rejected{};  ///< whose write was the last, if it was rejected
  std::optional<std::int64_t> read;
  /// Of a client: its last request that failed, until that server answers another or it is granted a lock. Of a server:
  /// the last request that it refused for a reason of its own, until it grants a lock.
  std::optional<std::size_t> failure;
  std::int64_t job = 0;
  bool runs_job = false;

  Duration read_clock(ClockKind clock, TrueTime at) const { return clocks[static_cast<std::size_t>(clock)].read(at); }
};

class ProcessLog {
 public:
  /// Needs: the recording outlives the log.
  explicit ProcessLog(const picture::Recording& recording);

  ProcessState after(ProcessId process, std::size_t fact) const;
  /// Some process has several keys, or holds several locks, at once.
  bool has_several_locks() const { return has_several_locks_; }

 private:
  void apply(std::size_t index, ProcessState& state) const;
  void apply_to_keys(std::size_t index, ProcessState& state) const;

  const picture::Recording& recording_;
  ClockKind ttl_clock_;
  std::vector<std::vector<std::uint32_t>> facts_;       // by process: those that change its state
  std::vector<std::vector<ProcessState>> checkpoints_;  // by process: after every so many of these
  bool has_several_locks_ = false;
};

}  // namespace lockstep::stage
