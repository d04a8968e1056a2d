// scenario + seed -> trace + verdicts. Everything above the simulator goes through here.
//
// A run is a pure function of the scenario, the seed and the answers of an oracle, if there is one: what the oracle
// changed comes back as choices, and the scenario with these choices repeats the run without it. Observers look on, and
// may end the run early.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include "sim/check/history.hpp"
#include "sim/check/verdict.hpp"
#include "sim/kernel/choices.hpp"
#include "sim/kernel/lock_error.hpp"
#include "lab/input/limits.hpp"
#include "lab/scenario/format/scenario.hpp"
#include "sim/trace/trace.hpp"

namespace lockstep {

class EventWatcher;

namespace cost {
struct Query;
struct Costs;
}  // namespace cost

/// What an observer sees.
struct RunProgress {
  const Fact* fact = nullptr;  ///< has just been recorded, as the last of the trace; null: nothing has happened for long
  const Trace& trace;          ///< so far
  TrueTime at{};
  std::uint64_t events = 0;    ///< executed so far
};

enum class WatchWord : std::uint8_t {
  go_on,
  stop_here,  ///< the run ends with the present event, and is judged as far as it goes
  give_up,    ///< the same, but the run is not judged
};

/// Asked at every fact of a run, and every few thousand events without one, on the thread that runs.
using RunObserver = std::function<WatchWord(const RunProgress&)>;

struct RunOptions {
  std::optional<std::uint64_t> seed;   ///< instead of the scenario's own
  std::optional<Duration> until;       ///< stop earlier than the scenario's duration
  std::string changes;                 ///< what a command that replays it needs besides: " --with /algorithm/ttl=5s"
  Oracle* oracle = nullptr;            ///< answers every choice that the scenario does not; not owned
  std::vector<RunObserver> observers;  ///< asked in this order, until one does not say `go_on`
  std::uint64_t events_max = static_cast<std::uint64_t>(limits::events);  ///< more of them end it with TooMuchWork
  bool records_details = false;        ///< for pictures: sim/trace/detail.hpp
  bool defers_digest = false;  ///< for a run whose digest is seldom asked for
  FaultFilter fault_filter{};  ///< sees each occurrence of the scenario's faults, and may omit it
  /// A run ends where its trace does, at traced_length(). With this it goes on, and gives Run::costs. Not owned.
  const cost::Query* costs = nullptr;
  std::function<void(TrueTime)> untraced_progress{};  ///< is told now and then how far that part has got
  EventWatcher* watcher = nullptr;                    ///< not owned. Needs: `oracle`
};

/// A run that grew beyond the limits, though the estimate of its scenario was below. What it says names the scenario, and
/// how far the run had come. It is the scenario's fault: bad input, and no defect.
class TooMuchWork : public RunError {
 public:
  using RunError::RunError;
};

/// What the kernel and the model counted, beside what can be read from the trace.
struct RunCounters {
  std::uint64_t events = 0;    ///< events that the kernel executed
  std::uint64_t messages = 0;  ///< messages that arrived somewhere
  std::uint64_t requests = 0;  ///< requests that clients sent
  std::uint64_t timeouts = 0;  ///< requests whose client gave up waiting
};

struct ServerLoad {
  std::string name;
  Duration busy{0};                 ///< time spent executing commands
  std::uint64_t commands = 0;
  std::size_t queue_longest = 0;    ///< most requests waiting at once, the one in service not counted
  double queue_mean = 0;            ///< time average of the same
  Duration waited{0};               ///< time that requests spent in the queue, added up
};

/// A failure that the producer of a trace found itself, such as an assertion of an application test, in its own words.
struct ReportedFailure {
  std::string headline;
  std::vector<std::string> schedule;
  std::string traceback;
};

struct Run {
  std::uint64_t seed = 0;
  Trace trace;
  History history;  ///< of the trace
  std::vector<Violation> violations;
  RunCounters counters;
  std::vector<ServerLoad> servers;
  bool given_up = false;        ///< by an observer: there are no violations, whatever happened
  std::vector<Choice> choices;  ///< with an oracle: the answers that were not the usual ones
  Bounds bounds{};              ///< by which it was checked
  std::vector<TrueTime> fault_begins{};  ///< when each of the scenario's faults first fired; TrueTime::max(): never
  std::optional<ReportedFailure> reported_failure{};  ///< it is the verdict, in place of the checks; the trace ends with it
  std::vector<TrueTime> queued_arrivals{};    ///< when those came that no client had taken at the end
  /// Of the whole run, only if it went on beyond its trace. All else is about the traced part.
  std::shared_ptr<const cost::Costs> costs{};
  /// Only with `records_details`, and only if the scenario and the seed alone are certain to repeat the run.
  std::optional<std::vector<FaultOccurrence>> fault_occurrences{};

  /// Grants after the end of the trace that gave a lock a holder too many. They are not among the violations.
  std::uint64_t late_overlaps() const;
};

/// Runs a validated scenario once.
/// Errors: TooMuchWork; LockError, from a user's lock.
Run run(const Scenario& scenario, const RunOptions& options = {});

}  // namespace lockstep
