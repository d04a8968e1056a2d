// PostgreSQL in a run: it relays each connection to a backend of a real server, and gives the backends their turns.
//
// Invariants: a backend has one request at a time, which is complete when it waits for the next. Between two calls no
// backend can go on, so the replies depend only on the requests and their times. Each run checks that against the
// others.
#pragma once

#include "extras/application/postgres/conflicts.hpp"
#include "extras/application/postgres/snapshot.hpp"
#include "extras/application/postgres/sql_session.hpp"
#include "extras/application/service.hpp"

namespace lockstep::application::postgres {

/// A statement that both queries and writes, outside a transaction, takes so long to commit. So two often overlap.
/// Any other write commits at once, unless the schedule delays that.
inline constexpr Duration commit_time = 50us;

class Relay final : public Service {
 public:
  Relay(RunContext& run, Send send) : run_(run), send_(std::move(send)), snapshot_(run.test.initial.database.get()) {}

  void open(const Opening& opening) override;
  bool is_open(std::size_t connection) const override { return clients_.at(connection).is_open; }
  void close(std::size_t connection) override;
  void describe(std::size_t connection, const ProcessAction& request, Step& step) override;
  void receive(std::size_t connection, const ProcessAction& request) override;
  bool owes_reply(std::size_t connection) const override { return !clients_.at(connection).queue.empty(); }
  void save(InitialData& initial) override;

  /// A statement will go on by itself, although its client is gone.
  bool is_busy() const;
  /// Completes the steps, and frees the server for another run. Without this call it is stopped.
  void finish();

 private:
  struct Request {
    SqlRequest sql;
    std::size_t step = none;  // none: it restores an inherited session
    Footprint footprint{};
    std::size_t last_part = none;  // its step or its latest continuation
    bool is_submitted = false, is_committing = false;
  };
  struct Client {
    Opening opening;
    SqlSession session{};
    std::optional<Backend> backend{};
    std::deque<Request> queue{};
    Holdings holdings{};
    std::string unparsed{};
    std::size_t last_step = none, transaction = none;
    bool is_open = true, has_hung_up = false, is_dormant = false;  // dormant: inherited, and not used yet
  };

  GatedServer& server();
  void describe_lookup(Request& request, Step& step);
  void make_statement(Step& step, std::string sql);
  void restore(Client& client, std::size_t step);
  void start_backend(Client& client, std::string& startup);
  void cancel(const Client& asking, std::int64_t pid);
  /// `cause`: the step that lets backends go on, which also gets their accesses. None: a timer or a close.
  void settle(std::size_t cause);
  bool submit(Client& client);
  void advance(Client& client, std::size_t& cause);
  std::string read_replies(Client& client, Request& request);
  void note_stretch(Client& client, Request& request, bool has_written, std::size_t& cause);
  void require_same_reply(const Request& request, const std::string& reply);

  RunContext& run_;
  Send send_;
  Snapshot* snapshot_;  // null in the setup
  std::unique_ptr<GatedServer> setup_server_;
  std::unique_ptr<Replica> replica_;
  std::map<std::size_t, Client> clients_;
  std::vector<Client*> active_;  // with a backend that has not ended; the one that has waited longest comes first
  std::map<std::size_t, Request> unsent_;  // by step
  std::map<std::size_t, std::size_t> backends_of_process_;
  std::set<std::uint32_t> databases_;
  std::set<Duration> timers_;
  std::uint64_t history_ = 0;
  SchemaChanges schema_;
  std::map<std::size_t, std::string> lookups_;  // by step, the SQL of those that are handshakes so far
};

}  // namespace lockstep::application::postgres
