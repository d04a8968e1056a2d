// The cause of a violation: the history that led to it, as a reason and numbered steps.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "lab/analysis/account/account.hpp"
#include "lab/analysis/cause/mechanism.hpp"
#include "sim/model/fault.hpp"

namespace lockstep {

struct CauseStep {
  enum class Kind : std::uint8_t { event, fault, deadline, decision, violation };

  Kind kind = Kind::event;
  TrueTime at{};
  ProcessId process{};  ///< on whose lane it stands; none for a job that is due
  /// Index into the trace. A deadline and a lock's decision have none, nor has a fault that the trace does not record,
  /// such as `cache_fill`.
  std::optional<std::size_t> fact{};
  std::string text{};                  ///< a clause without its time: "alice pauses in the critical section for 15 s"
  std::string label{};                 ///< for that lane: "paused for 15 s"
  std::string brief{};                 ///< the label with its lane and lines: "alice: paused for 15 s"
  std::vector<int> lines{};            ///< of a Lua lock
  bool is_turn = false;                ///< what a client believes and what is true part in it
  bool is_refusal = false;             ///< an attempt fails because a key is there
  std::vector<std::size_t> entries{};  ///< indices into Account::entries(); of a repeated step, its first occurrence
};

struct CauseFault {
  std::optional<FaultOccurrence> occurrence{};  ///< if it was tested
  std::string text{};
  std::optional<std::size_t> step{};  ///< an index; nothing: it is one of too many
};

/// What is known about the faults that a cause names.
enum class FaultTest : std::uint8_t {
  untested,        ///< they are all that hit the clients and servers of its history
  too_long,        ///< likewise, since the run is too long to repeat
  not_repeatable,  ///< likewise, since the violation did not recur
  sufficient,      ///< they alone give the violation; the limit on repetitions ended the search for fewer
  minimal,         ///< they alone give the violation, and none of them can be removed
};

/// Any fault may move events by a few network delays. A cause ignores a shift of up to this length.
inline constexpr Duration unstated_shift_max = 100ms;

struct Cause {
  Mechanism mechanism = Mechanism::unknown;
  std::string reason{};            ///< a sentence; empty if the mechanism is unknown
  std::vector<CauseStep> steps{};  ///< in order of time; reports number them from 1
  std::vector<CauseFault> faults{};
  std::vector<ProcessId> processes{};  ///< that its steps are about, other than as one of like nodes
  std::string remark{};                ///< a sentence on the limits that have shaped it; may be empty
  FaultTest fault_test = FaultTest::untested;
  /// With only the named faults: how much later the violation begins, and how much longer a wait lasts.
  Duration begin_shift{0}, wait_shift{0};
};

/// From the account alone, so its faults are untested. Needs: a violation of that run.
Cause cause_of(const account::Account& run, const Violation& violation);
/// For a broken obligation: the steps that tell these events of the trace, with the faults before the last of them.
Cause cause_of_events(const account::Account& run, std::span<const std::size_t> facts);
/// That of `cause_of`, without the cost of its words.
Mechanism mechanism_of(const account::Account& run, const Violation& violation);

/// The index of the step at which the run goes wrong: the first turn that a line of the lock makes, or else its last
/// line that is no refusal, the first turn, or the last step. Needs: it has steps.
std::size_t wrong_step_of(const Cause& cause);

/// "10.059 s". The numbers of the steps give their order, so two times may look alike.
std::string time_of(const CauseStep& step);
/// "at 10.059 s, alice's key expires on n1"
std::string timed_text_of(const CauseStep& step);
/// "The reason. (1) first step; (2) second step", without a final full stop, for a report that has no room for a list.
std::string describe(const Cause& cause);

/// The violation whose cause a report states: the two holders that have led to the first loss of data, or else the
/// first two holders, the first deadlock, or the first violation.
std::optional<std::size_t> headline_violation(std::span<const Violation> violations);
/// Of the checks that one mechanism violates, the one with the lowest rank is the root.
std::ptrdiff_t root_rank(Check check);

}  // namespace lockstep
