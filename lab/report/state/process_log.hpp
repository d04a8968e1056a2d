// The state of each process after any fact of a run, found in a time that does not grow with the run. The stage and the
// State tab show it, and tests/viz/oracle compares them with the simulator.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "lab/report/picture/recording.hpp"
#include "sim/service/words.hpp"

namespace lockstep::picture {

/// A lease, a TTL or an election timeout.
struct Timer {
  ClockKind clock{};
  Duration deadline{0};  ///< a reading of that clock
  Duration length{0};
};

enum class Halt : std::uint8_t { none, paused, crashed };

/// How a client's last claim ended.
enum class ClaimEnd : std::uint8_t { none, gave_up, done, released, not_found, unanswered, crashed_inside };

struct ProcessState {
  /// A lock that a client acquires, holds or releases.
  struct Claim {
    AcquisitionId acquisition{};
    Resource lock{};
    Phase phase = Phase::asking;
    TrueTime asked{};
    std::size_t granted_fact = 0;
    bool lacks_lock = false;  ///< inside, although it was refused
    bool is_lost = false;     ///< as it has been told
    std::optional<Timer> lease;
    std::int64_t token = 0;  ///< for fencing
  };
  struct Key {
    Resource name{};
    ProcessId owner{};  ///< none: unknown, or it stands for all holders of a shared lock
    std::uint64_t token = 0;
    std::optional<Timer> ttl;
    std::optional<std::uint32_t> index;  ///< of a lock's key: into Story::keys
  };
  struct Register {
    Resource resource{};
    std::int64_t value = 0;
    ProcessId writer{};
    std::uint64_t token = 0;  ///< the highest that it has accepted
  };

  Halt halt = Halt::none;
  TrueTime halted_at{}, resumed_at{};
  bool is_suspended = false;     ///< paused with its monotonic clock
  bool has_shut_down = false;    ///< in order
  bool has_lost_memory = false;  ///< in its last restart
  TrueTime restarted_at{};
  std::array<ClockSegment, 2> clocks{};  ///< by ClockKind
  bool has_wall_clock = false;
  Duration last_jump{0};  ///< of it
  ClaimEnd claim_end = ClaimEnd::none;
  std::vector<Claim> claims;
  std::vector<Key> keys;                  ///< of a crashed server: those that it had
  std::vector<Key> freed_rows;            ///< the last few; they are keys again if the clock is set back
  std::vector<std::uint32_t> ended_keys;  ///< the last few, as Key::index
  std::vector<const Detail*> queues;      ///< of the locks that have one
  std::optional<Timer> election_timer;
  std::vector<Register> registers;  ///< the scenario's, then others that have been written
  ProcessId rejected{};             ///< whose write was the last, if it was rejected
  std::optional<std::int64_t> read;
  /// Of a client: its last request that failed, until that server answers another or it is granted a lock. Of a server:
  /// the last request that it refused for a reason of its own, until it grants a lock.
  std::optional<std::size_t> failure;
  std::string_view not_serving;  ///< see FactWords
  std::int64_t job = 0;
  bool runs_job = false;

  Duration read_clock(ClockKind clock, TrueTime at) const { return clocks[static_cast<std::size_t>(clock)].read(at); }
  /// Negative: it is over.
  Duration left_of(const Timer& timer, TrueTime at) const { return timer.deadline - read_clock(timer.clock, at); }
  bool has_claim(Phase phase) const;
};

class ProcessLog {
 public:
  /// Needs: the recording outlives the log.
  explicit ProcessLog(const Recording& recording);

  /// `at`: no earlier than the fact. Keys expire between facts.
  ProcessState after(ProcessId process, std::size_t fact, TrueTime at) const;
  /// When the server's key or register next changes hands or value after the instant of the fact, or `latest`.
  TrueTime next_change(ProcessId server, Resource resource, std::size_t fact, TrueTime latest) const;
  const Recording& recording() const { return recording_; }
  /// Some process has the keys of several locks, or wants several locks, at once.
  bool has_several_locks() const { return has_several_locks_; }
  /// Some client asks for it as one of several holders.
  bool is_shared(Resource lock) const { return shared_locks_.contains(lock); }
  const ServiceWords& service() const { return service_; }

 private:
  struct Change {
    std::uint32_t fact = 0;
    const Detail* detail = nullptr;  ///< null: the fact itself
  };

  void add_first_registers();
  void find_full_ttls();
  void apply(const Change& change, ProcessState& state) const;
  void apply_fact(std::size_t index, ProcessState& state) const;
  void apply_to_keys(std::size_t index, ProcessState& state) const;
  ProcessState::Key key_of(std::size_t index, const ProcessState& state) const;

  const Recording& recording_;
  const ServiceWords& service_;
  std::vector<std::vector<Change>> changes_;            // by process
  std::vector<std::vector<ProcessState>> checkpoints_;  // by process: at first, and after every so many changes
  std::map<std::pair<Resource, std::uint64_t>, bool> is_shared_;   // by a key's name and value
  std::map<std::pair<ProcessId, MessageId>, std::size_t> errors_;  // the facts that send them, by client and request
  std::string_view not_serving_;     // the state in which this service's servers restart, if it has one
  std::vector<Duration> full_ttls_;  // by index into Story::keys: as a client set it, also of a copy
  std::set<Resource> shared_locks_;
  bool has_several_locks_ = false;
};

}  // namespace lockstep::picture
