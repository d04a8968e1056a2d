// What can go wrong, as plain data: when, what, whom, for how long.
#pragma once

#include <array>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/kernel/clock_segment.hpp"
#include "sim/kernel/distribution.hpp"
#include "sim/trace/fact.hpp"

namespace lockstep {

enum class FaultKind : std::uint8_t {
  stop,          ///< GC, SIGSTOP: no code runs, clocks run, packets queue
  suspend,       ///< the monotonic clock stands still too; in a paused VM also the wall clock
  slow,          ///< every local step takes `factor` times as long
  crash,         ///< memory is lost; with `lasts` the process restarts after that long
  restart,       ///< the process crashes, unless it is down, and is back at once
  partition,     ///< messages on these links are not delivered
  slow_link,     ///< delays times `factor`
  loss,          ///< messages are lost with probability `loss`
  stall,         ///< packets are held, and delivered in order at the end
  step_clock,    ///< the wall clock jumps by `by`
  slew_clock,    ///< both clocks run faster or slower, at `rate`, until they have gained `by`
  drift,         ///< the clocks run at `rate` from now on (or for `lasts`, then as at the start of the run)
  slow_server,   ///< service times times `factor`
  power_loss,    ///< a crash that takes the machine's page cache along
  shutdown,      ///< SIGTERM: the process saves what it is configured to save, then ends
  slow_command,  ///< one command occupies the server for `lasts`; the others wait behind it
  cancel         ///< a client's task is cancelled where it waits; the only kind that spares the other tasks of its process
};

/// A role that a process has when the fault begins.
enum class FaultAim : std::uint8_t { none, leader, follower, holder };
inline constexpr std::array<std::string_view, 4> fault_aim_names = {"", "leader", "follower", "holder"};

/// The kinds that only one service knows are named in its folder; no two services share a number.
constexpr FaultKind service_fault(std::uint8_t number) { return static_cast<FaultKind>(128 + number); }

/// One occurrence of a fault, with what was drawn for it. A fault with `every` or `rate` has many.
struct FaultOccurrence {
  std::size_t fault = 0;  ///< its index
  TrueTime at{};
  std::optional<Duration> lasts{};
  std::vector<ProcessId> processes{};

  friend bool operator==(const FaultOccurrence&, const FaultOccurrence&) = default;
};

/// Asked before each occurrence. False omits it, which shifts no draw: later occurrences keep their times.
using FaultFilter = std::function<bool(const FaultOccurrence&)>;

class Server;

/// What such a fault does to a server. The service's folder implements it; the injector times it.
class ServiceFault {
 public:
  virtual ~ServiceFault() = default;
  /// `lasts`: zero when it has no end.
  virtual void begin(Server& server, Duration lasts) const = 0;
  virtual void end(Server& /*server*/) const {}
  /// It is over as soon as it has begun.
  virtual bool is_instant() const { return false; }
};

/// A fact to wait for. Zero ids, no_operation and an absent outcome match anything.
struct Trigger {
  FactKind fact{};
  ProcessId process{};
  ProcessId peer{};
  Resource resource{};
  Operation operation = no_operation;
  std::uint64_t nth = 1;  ///< the n-th fact that matches
  Operation alias = no_operation;  ///< matches as `operation` does: the same request, from a user's lock
  std::string command{};           ///< matches too, in the payload of one of the `carriers`
  OperationSet carriers{};
  OperationSet operations{};       ///< these match too
};

struct Fault {
  // When: exactly one of the first three.
  std::optional<Duration> at;
  std::optional<Trigger> when;
  std::optional<Distribution> every;  ///< from the end of one to the begin of the next
  bool may_overlap = false;           ///< with `every`: from the begin of one, so that the next may come while it lasts
  Distribution after;                 ///< with `at` and `when`: this much later; zero unless said
  double probability = 1;
  // What.
  FaultKind kind{};
  std::vector<ProcessId> processes;  ///< all of them; with `every`, one is picked each time
  std::vector<std::pair<ProcessId, ProcessId>> links;  ///< directions, for the link kinds
  std::optional<Distribution> lasts;                   ///< absent: to the end of the run
  double factor = 1;
  double loss = 0;
  Duration by{0};
  RatePpb rate = 0;
  bool wall = true, monotonic = true;  ///< drift: which clocks
  /// Crash, restart: its memory comes back as it was (true) or is gone (false), whatever its persistence.
  /// Nothing: what its persistence has kept.
  std::optional<bool> data_kept;
  std::shared_ptr<const ServiceFault> own;  ///< the kinds of one service
  /// Its random numbers come from streams of this name: no other fault of the run has it. Empty: its place in the list.
  std::string name;
  /// With an aim, it waits until one of `processes` has that role, and strikes that one.
  FaultAim aim = FaultAim::none;
  std::vector<ProcessId> peers{};  ///< with an aim, instead of `links`: those between its target and these
  bool one_way = false;            ///< of those: only from the target
  bool halts_wall_clock = false;   ///< suspend
};

}  // namespace lockstep
