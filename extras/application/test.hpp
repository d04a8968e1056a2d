// An application test, as its setup declares it: docs/extras/application-tests.md.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <optional>
#include <set>

#include "extras/application/postgres/sql_session.hpp"
#include "extras/application/schedule.hpp"
#include "lab/input/json_text.hpp"

namespace lockstep::application {

namespace postgres {
class Installation;  // NOLINT(bugprone-forward-declaration-namespace): another class has that name
class Snapshot;
}  // namespace postgres

using Command = std::vector<std::string>;

struct ProcessSpec {
  std::string name;
  std::size_t group = 0;
  bool is_daemon = false, restarts = false;
  std::optional<Duration> start{}, downtime{};  ///< nothing: the search chooses
};

struct RecorderSpec {
  Duration takes{0}, takes_at_most{0};
  bool fails = false, is_optional = false;
};

struct Effect {
  std::string value, process;
  std::optional<std::string> key;
  Duration wall{0};
};

/// What the setup has left.
struct InitialData {
  struct Sent {
    Duration at{0};
    std::int64_t socket = 0;
    Command command;
  };
  std::vector<Sent> commands;
  std::vector<std::int64_t> open_sockets;  ///< a forked process inherits them
  std::map<std::string, std::vector<Effect>> effects;
  Duration length{0};
  std::map<std::int64_t, postgres::SqlSession> sql_sessions{};  ///< by socket
  std::shared_ptr<postgres::Snapshot> database{};               ///< valid while the setup waits in `explore`
};

/// What keeps a search without a failure from being a pass, unless the test declares it.
enum class Caveat : std::uint8_t { untried_races, no_writes, late_recovery };
inline constexpr std::array<std::string_view, 3> caveat_names = {"untried_races", "no_writes", "late_recovery"};

struct Test {
  std::string name, file, replay_command, confirm_command;
  std::vector<ProcessSpec> processes;
  std::map<std::string, RecorderSpec> recorders;
  bool has_check = false, can_inspect = false, has_own_timeout = false, has_own_duration = false;
  InitialData initial;

  std::map<Fault::Kind, std::optional<Duration>> menu;  ///< with the user's bounds
  std::size_t max_faults = 1;
  static constexpr Duration usual_duration = 10s;
  Duration duration = usual_duration, timeout = 10min;
  Duration lease{0};             ///< leases.hpp
  bool needs_each_poll = false;  ///< to recover
  std::optional<Duration> budget;
  std::uint64_t max_runs = UINT64_MAX, seed = 1;
  std::vector<std::string> ignored_locks;
  std::set<Caveat> declared_caveats;
  bool has_camel_case = false;

  /// As the test's language spells it: max_runs or maxRuns.
  std::string option_name(std::string option) const;
  bool has_daemon() const;
  bool has_delayed_work() const { return !has_own_duration && duration > usual_duration; }
  bool skips_idle_time() const { return lease >= 1min && !needs_each_poll; }
  Duration duration_of_daemons(bool has_fault) const {
    return has_fault && !has_own_duration ? duration + lease : duration;
  }
  /// All start together, and nothing goes wrong.
  Schedule plain_schedule() const;
};

/// Reads the action `explore`. Errors: RunError, with all problems.
Test read_test(const Json& action);

}  // namespace lockstep::application
