// A database server of a simulated world: its clients' sessions, and the statements that their requests stand for.
//
//   execute            a client's request: its session -> statement_of() -> Database::execute
//   answer_finished    what the database has answered, to this client and to those who waited for it
//   watch_limits       wakes the database when somebody has waited for too long, or done nothing for too long
//
// A session lasts as long as the connection over which it came. What is committed survives a crash.
#pragma once

#include <deque>
#include <memory>
#include <vector>

#include "sim/kernel/choices.hpp"
#include "sim/kernel/sleep.hpp"
#include "sim/model/recorder.hpp"
#include "sim/model/service.hpp"
#include "sim/services/sql/database.hpp"
#include "sim/services/sql/settings.hpp"

namespace lockstep::sql {

class DatabaseServer : public Service {
 public:
  /// `luck`: who goes on first where the real server leaves it to chance.
  DatabaseServer(Recorder& recorder, ProcessId self, const DatabaseSettings& settings, Stream luck);

  /// A register of the protected store, which is a row here: its value is in column n.
  void add_register(Resource name, std::int64_t value);

  Reply execute(const Request& request, ProcessId client, MessageId message, WallTime started) override;
  OperationSet reads() const override;
  void started(Server& server) override;
  void crashed(Ending how) override;
  void lose_memory() override;
  bool has_disk() const override { return true; }
  std::optional<Duration> keep_alive() const override { return settings_.keep_alive; }
  void client_gone(ProcessId client, MessageId next, ConnectionEnd how) override;

 private:
  /// What a session has locked without writing its name into a row: a row for its transaction, or a number.
  struct Locked {
    Resource lock{};
    std::uint64_t token = 0;
    Lasts lasts{};
    std::size_t times = 1;  ///< a session may take its own advisory lock again, and gives it back as often
  };
  struct RowChange {
    Request request{};
    Value until = null;
  };
  struct Connection {
    std::size_t number = 0;
    ProcessId client{};
    MessageId began{};           ///< what Server::connection_of says of its requests
    Session* session = nullptr;  ///< nullptr: nobody's
    MessageId message{};         ///< whose statement is under way; none: it has none
    Request request{};
    std::vector<Locked> locked;
    std::vector<Fact> written;   ///< to registers, in a transaction that has not ended yet: what the trace will say
    std::vector<RowChange> changed;  ///< the same for the rows of locks
  };
  struct ClientState {
    Connection* connection = nullptr;  ///< the last one
    std::vector<Connection*> open{};   ///< all of them, unless there is a pool
    AcquisitionId in_transaction{};    ///< for which it has begun one, and not ended it. Later ones belong to it too
  };

  Connection& connection_of(ProcessId client, MessageId message);
  /// Of the pool: that of the client's open transaction, or the first one that is free; nullptr: none is.
  Connection* lend_to(ProcessId client);
  void forget(Connection& connection);
  Key row_of(Resource name);
  void make_database();
  Clocks clocks() const;

  void answer_finished();
  static Reply reply_of(const Connection& connection);
  Task<void> watch_limits();
  void set_alarm();

  // For the trace.
  void record_statement(Connection& connection);
  void record_row(const Connection& connection, const RowChange& change);
  void record_register(Connection& connection, const Request& request, MessageId message, const Row* found);
  void record_lock(Connection& connection, Lasts lasts);
  /// That of its request, if its session has it.
  static Locked* advisory_lock_of(Connection& connection);
  /// Of those that last so long, or shorter; with a name, of this one alone.
  void record_end_of_locks(Connection& connection, Lasts longest, Resource only = {});
  /// Of all that it had: they end by nobody's wish.
  void record_loss_of_locks(Connection& connection);
  void record_end_of_session(Connection& connection, std::int64_t why);
  void record(FactKind kind, const Connection& connection, Resource lock, std::uint64_t token,
              std::int64_t value = 0, std::uint64_t before = 0) const;

  Recorder* recorder_;
  ProcessId self_;
  const DatabaseSettings settings_;
  Stream luck_;
  Server* server_ = nullptr;
  std::unique_ptr<Database> database_;
  Duration lock_timeout_{0};            // of sessions whose program has no limit of its own

  std::deque<Connection> connections_;  // they stay where they are
  std::vector<Connection*> free_;
  std::vector<ClientState> clients_;    // by process number
  std::vector<Key> rows_;               // by resource number
  std::vector<std::pair<Resource, std::int64_t>> registers_;  // with their first values
  std::vector<Session*> finished_;
  MessageId present_{};                 // the request that execute() is at,
  Reply answer_{};                      // and its answer
  Waker alarm_;
  MonotonicTime alarm_at_;
  std::vector<std::uint64_t> owners_;   // by resource number: whose name is in the row. For the trace
};

}  // namespace lockstep::sql
