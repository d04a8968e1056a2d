// What happened in one run of an application test.
#pragma once

#include <algorithm>

#include "extras/application/observed_redis.hpp"
#include "extras/application/secrets.hpp"

namespace lockstep::application {

inline constexpr std::size_t none = SIZE_MAX;

/// For an Access to a part of PostgreSQL's state: postgres/conflicts.hpp.
inline std::string sql_key(const std::string& name) { return std::string(2, '\0') + name; }
inline std::string table_key(const std::string& name) { return sql_key("table " + name); }
inline std::string row_locks_key(const std::string& table) { return sql_key("locks " + table); }
inline const std::string every_sql_key = sql_key("*");

struct Step {
  /// A transaction of Redis is one command. A read asks a recorder for its effects. A continuation is what PostgreSQL
  /// does later: the rest of a statement that has waited, or the end of a session.
  enum class Kind : std::uint8_t {
    command,
    statement,
    continuation,
    handshake,
    effect,
    read,
    expiry,
    start,
    exit,
    fault,
    resume,
    failure
  };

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
  std::int64_t thread = 0;
  Duration answered{0};        ///< later than `at`, if Redis has blocked it
  std::string sql{};           ///< of a statement, in full
  std::string details{};       ///< of an effect: all its arguments, in which masking.hpp looks for secrets
  std::size_t request = none;  ///< with `side`: where a delay puts off a continuation
  Point::Side side = Point::Side::before;
  std::size_t transaction = none;  ///< of a statement or its continuation: the first step of that
  bool commits_at_once = false;    ///< an autocommit write, whose commit a delay would make a continuation
  std::string arguments{};         ///< of a command: `text` with its arguments uncut
  std::uint64_t content = 0;       ///< a hash of all that a request says

  bool is_on_connection() const { return kind == Kind::command || kind == Kind::statement; }
  bool is_request() const { return is_on_connection() || kind == Kind::effect || kind == Kind::read; }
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
  bool reads = false;  ///< it depends on a server, a recorder or the clock
};

/// A final check that has failed with one duration of the daemons, and held with a longer one.
struct ExcusedFailure {
  Failure failure;
  Duration fails_with{0}, holds_with{0};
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
  Duration end{0};                                  ///< without the final check
  bool is_cut_short = false;                        ///< by the budget or by `steps_max`, and so not judged
  std::vector<Visit> unfinished_sleeps;             ///< of daemons, at the times when they would end
  std::set<std::string> hosts, merged_databases;    ///< names that lead to the one Redis, and to one database
  std::set<std::string> batches;                    ///< the places that send several statements as one step
  std::map<std::size_t, std::size_t> declined_tls;  ///< by process: its request for TLS, until it goes on without
  std::size_t rejected_statement = none;            ///< the first with a syntax error or an unknown name
  bool has_ignored_failure = false;                 ///< RunSettings::restarts
  bool has_skipped = false;                         ///< idle_time.hpp
  std::set<std::string> hints;                      ///< of the adapter, for a failure's report
  std::uint64_t digest = 0;
  std::string difference;  ///< between a real Redis and the model
  Secrets secrets;         ///< those whose names the texts of the steps may lack

  // recovery.hpp
  Duration calm_from{0};  ///< the daemons' duration counts from here
  std::optional<ExcusedFailure> excused;
  std::string why_not_excused;           ///< a sentence for the report
  bool is_hidden_by_skips = false;       ///< it passes with them
  std::optional<Duration> shortened_to;  ///< its daemons' duration, if they have not run for as long as the test's

  /// Of the test's processes, without the final check.
  std::ptrdiff_t count(Step::Kind kind) const {
    return std::count_if(steps.begin(), steps.end(),
                         [&](const Step& step) { return step.kind == kind && step.process < schedule.starts.size(); });
  }
};

/// Requests and timers of one run.
inline constexpr std::size_t steps_max = 200'000;
/// The same for a run that makes each poll only in case that shows a recovery.
inline constexpr std::size_t steps_of_each_poll = 20'000;

}  // namespace lockstep::application
