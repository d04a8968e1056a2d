#include "sim/services/sql/database_server.hpp"

#include <algorithm>

#include "sim/model/server.hpp"
#include "sim/services/sql/errors.hpp"
#include "sim/services/sql/facts.hpp"
#include "sim/services/sql/mariadb.hpp"
#include "sim/services/sql/operations.hpp"
#include "sim/services/sql/postgresql.hpp"
#include "sim/services/sql/request_statements.hpp"
#include "sim/services/sql/requests.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep::sql {
namespace {

constexpr Reply no{.outcome = Outcome::no};
constexpr Reply later{.error = ReplyError::deferred};

bool is_of_store(Operation operation) {
  return operation >= store::op::read && operation <= store::op::raise_fence;
}

Reply refused(Error error) {
  switch (error) {
    case Error::none:
    case Error::duplicate_key:
      return no;
    case Error::lock_not_available:
    case Error::lock_timeout:
    case Error::cancelled:
      return {.outcome = Outcome::no, .error = err::lock_timeout};
    case Error::deadlock:
      return {.outcome = Outcome::no, .error = err::deadlock};
    case Error::serialization_failure:
      return {.outcome = Outcome::no, .error = err::serialization_failure};
    case Error::in_failed_transaction:
      return {.outcome = Outcome::no, .error = err::failed_transaction};
    case Error::connection_lost:
      break;
  }
  return {.outcome = Outcome::no, .error = err::session_ended};
}

}  // namespace

DatabaseServer::DatabaseServer(Recorder& recorder, ProcessId self, const DatabaseSettings& settings, Stream luck)
    : recorder_(&recorder), self_(self), settings_(settings), luck_(luck) {
  make_database();
}

void DatabaseServer::make_database() {
  const bool is_mariadb = settings_.product == Product::mariadb;
  lock_timeout_ = settings_.lock_timeout.value_or(is_mariadb ? 50s : DatabaseSettings::never);
  const Limits limits{.lock_timeout = lock_timeout_,
                      .deadlock_timeout = settings_.deadlock_timeout,
                      .idle_timeout = settings_.idle_timeout.value_or(is_mariadb ? 8h : DatabaseSettings::never),
                      .idle_in_transaction_timeout = settings_.idle_in_transaction_timeout};
  if (is_mariadb)
    database_ = std::make_unique<Mariadb>(limits);
  else
    database_ = std::make_unique<Postgresql>(limits);
  database_->choose_first = [this](std::size_t count) { return static_cast<std::size_t>(luck_.below(count)); };
  rows_.clear();
  for (const auto& [name, value] : registers_) database_->table().load(row_of(name), {null, null, 0, value});
}

void DatabaseServer::add_register(Resource name, std::int64_t value) {
  registers_.emplace_back(name, value);
  database_->table().load(row_of(name), {null, null, 0, value});
}

OperationSet DatabaseServer::reads() const { return {op::read_row, store::op::read}; }

Clocks DatabaseServer::clocks() const { return {server_->monotonic_now(), server_->wall_now()}; }

Key DatabaseServer::row_of(Resource name) {
  if (rows_.size() <= name.value) rows_.resize(name.value + 1, all_rows);
  Key& key = rows_[name.value];
  if (key == all_rows) key = database_->table().key(recorder_->trace().name_of(name));
  return key;
}

// --- requests -----------------------------------------------------------------------------------------------------

Reply DatabaseServer::execute(const Request& asked, ProcessId client, MessageId message, WallTime started) {
  if (asked.operation == op::select_one) return {.outcome = Outcome::yes};
  const Request request = asked;  // answers to others may move it
  Connection& connection = connection_of(client, message);
  // A shutdown's release, while the program waits in a statement: "another command is already in progress".
  if (connection.message) return no;
  AcquisitionId& in_transaction = clients_[client.value].in_transaction;
  Statement statement = statement_of(request, request.resource ? row_of(request.resource) : all_rows);
  // The rows of locks were there before the run: each is made when it is first asked for.
  if (request.operation == op::select_for_update && settings_.has_lock_rows) {
    if (!database_->table().at(statement.key).newest.exists) database_->table().load(statement.key, {null, null, 1, 0});
  }
  // A program's connection object does not outlive its connection, nor does what belongs to a transaction.
  const bool ends = request.operation == op::commit || request.operation == op::rollback;
  const bool belongs = ends || (in_transaction && request.acquisition.value >= in_transaction.value);
  if (ends) in_transaction = {};
  if (statement.begins) {
    in_transaction = request.acquisition;
  } else if (belongs && connection.session->state == TransactionState::none) {
    if (recorder_->on() && is_of_store(request.operation)) record_register(connection, request, message, nullptr);
    return {.outcome = Outcome::no, .error = err::session_ended};
  }
  if (is_after_begin(request)) {  // the program's other statements do not belong to this transaction
    statement.begins = true;
    if (request.operation == op::insert_row && settings_.product == Product::postgresql) {
      Request update = request;
      update.operation = op::take_row;
      statement.kind = StatementKind::insert_or_take_expired;
      statement.where = statement_of(update, statement.key).where;  // by the request's clock
    }
  }
  connection.message = present_ = message;
  connection.request = request;
  answer_ = later;
  // A program with a limit of its own sets lock_timeout before its statement.
  connection.session->lock_timeout = request.patience == Request::no_limit ? lock_timeout_ : request.patience * 1ms;
  database_->execute(*connection.session, statement, {server_->monotonic_now(), started});
  answer_finished();
  return answer_;
}

/// To everybody whose statement has ended.
void DatabaseServer::answer_finished() {
  database_->take_finished(finished_);
  for (const Session* session : finished_) {
    Connection& connection = connections_[session->client];
    if (!connection.message) {  // it was idle for too long. The client's system hears of it, and opens a new connection
      record_end_of_session(connection, 2);
      forget(connection);
      continue;
    }
    if (recorder_->on()) record_statement(connection);
    const Reply reply = reply_of(connection);
    if (connection.message == present_)
      answer_ = reply;
    else
      server_->answer(connection.message, reply);
    connection.message = {};
    if (session->gone || session->state == TransactionState::closed) forget(connection);
  }
  present_ = {};
  set_alarm();
}

Reply DatabaseServer::reply_of(const Connection& connection) {
  const Result& result = connection.session->result;
  if (result.error != Error::none) return refused(result.error);
  const Operation operation = connection.request.operation;
  const Reply yes{.outcome = Outcome::yes};
  if (operation == op::commit || operation == op::rollback) return yes;
  if (operation == op::advisory_lock || operation == op::advisory_unlock) return result.value == 1 ? yes : no;
  if (operation == op::delete_row) return result.rows > 0 ? yes : no;
  if (result.found.empty()) return no;
  const auto [owner, until, version, n] = result.found.front().row;
  const std::uint64_t token = owner == null ? 0 : static_cast<std::uint64_t>(owner);
  return {.outcome = Outcome::yes, .token = token, .value = n, .version = version};
}

// --- connections --------------------------------------------------------------------------------------------------

DatabaseServer::Connection& DatabaseServer::connection_of(ProcessId client, MessageId message) {
  if (clients_.size() <= client.value) clients_.resize(client.value + 1);
  Connection*& known = clients_[client.value].connection;
  const MessageId began = server_->connection_of(client, message);
  if (settings_.is_pooled) {
    if (Connection* lent = lend_to(client)) {
      lent->client = client;
      lent->began = began;
      return *(known = lent);
    }
  } else if (known != nullptr && known->began == began) {
    return *known;
  } else {  // a late request of an earlier connection may have come in between
    for (Connection* open : clients_[client.value].open)
      if (open->began == began) return *(known = open);
  }
  if (free_.empty()) {
    free_.push_back(&connections_.emplace_back());
    free_.back()->number = connections_.size() - 1;
  }
  known = free_.back();
  free_.pop_back();
  known->client = client;
  known->began = began;
  if (!settings_.is_pooled) clients_[client.value].open.push_back(known);
  const bool is_mariadb = settings_.product == Product::mariadb;
  known->session = &database_->connect(
      settings_.isolation.value_or(is_mariadb ? Isolation::repeatable_read : Isolation::read_committed));
  known->session->client = known->number;
  return *known;
}

DatabaseServer::Connection* DatabaseServer::lend_to(ProcessId client) {
  Connection* free = nullptr;
  for (Connection& connection : connections_) {
    if (connection.session == nullptr || connection.session->gone || connection.message) continue;
    const bool in_transaction = connection.session->state != TransactionState::none;
    if (in_transaction && connection.client == client) return &connection;
    if (!in_transaction && free == nullptr) free = &connection;
  }
  return free;
}

void DatabaseServer::forget(Connection& connection) {
  if (!connection.session->gone) database_->disconnect(*connection.session, clocks());
  connection.session = nullptr;
  connection.locked.clear();
  connection.written.clear();
  connection.changed.clear();
  Connection*& last = clients_[connection.client.value].connection;
  if (last == &connection) last = nullptr;
  std::erase(clients_[connection.client.value].open, &connection);
  free_.push_back(&connection);
}

/// The session ends, unless it has a statement under way: this one is executed before.
void DatabaseServer::client_gone(ProcessId client, MessageId next, ConnectionEnd how) {
  for (Connection& connection : connections_) {
    if (connection.session == nullptr || connection.client != client || connection.began >= next) continue;
    if (connection.session->gone) continue;
    // A COMMIT may still be under way over an earlier connection, whose own end follows it.
    const bool is_earlier = how == ConnectionEnd::closed && connection.began != server_->connection_of(client, MessageId(next.value - 1));
    if (is_earlier && is_after_begin(connection.request)) continue;
    const bool is_lent = connection.message || connection.session->state != TransactionState::none;
    if (settings_.is_pooled && !is_lent) continue;  // the pool keeps it, and the session with all that it has
    record_end_of_session(connection, how == ConnectionEnd::closed ? 0 : 1);
    database_->disconnect(*connection.session, clocks());
    if (!connection.message) forget(connection);
  }
  answer_finished();
}

// --- life of the server -------------------------------------------------------------------------------------------

void DatabaseServer::started(Server& server) {
  server_ = &server;
  server.strand().spawn(watch_limits());
}

Task<void> DatabaseServer::watch_limits() {
  for (;;) {
    const MonotonicTime now = server_->monotonic_now();
    alarm_at_ = std::min(database_->next_limit(), now + 24h);
    co_await alarm_.sleep_for(server_->strand(), alarm_at_ - now);
    database_->pass(clocks());
    answer_finished();
  }
}

void DatabaseServer::set_alarm() {
  if (database_->next_limit() >= alarm_at_) return;
  alarm_.wake();
  alarm_.forget();
}

void DatabaseServer::crashed(Ending) {
  for (Connection& connection : connections_) record_loss_of_locks(connection);
  connections_.clear();
  free_.clear();
  for (auto& client : clients_) client = {.in_transaction = client.in_transaction};  // its program still believes in it
  database_->restart();
}

void DatabaseServer::lose_memory() {
  make_database();
  owners_.clear();
  recorder_->record({.kind = FactKind::memory_lost, .process = self_});
}

// --- for the trace ------------------------------------------------------------------------------------------------

void DatabaseServer::record_statement(Connection& connection) {
  const Result& result = connection.session->result;
  const Operation operation = connection.request.operation;
  if (result.error == Error::deadlock)
    record(fact::deadlock_found, connection, connection.request.resource, 0);
  if (is_of_store(operation)) {
    const Row* found = result.found.empty() ? nullptr : &result.found.front().row;
    record_register(connection, connection.request, connection.message, found);
  } else if (operation == op::select_for_update) {
    if (!result.found.empty() && !connection.session->gone) record_lock(connection, Lasts::transaction);
  } else if (operation == op::advisory_lock) {
    const bool is_granted = result.error == Error::none && result.value == 1;
    if (is_granted && !connection.session->gone) record_lock(connection, Lasts::session);
  } else if (operation == op::advisory_unlock) {
    Locked* own = result.value == 1 ? advisory_lock_of(connection) : nullptr;
    if (own != nullptr && --own->times == 0) record_end_of_locks(connection, Lasts::session, connection.request.resource);
  } else if (operation != op::read_row && (!result.found.empty() || result.rows > 0)) {
    const Value until = result.found.empty() ? null : result.found.front().row[static_cast<std::size_t>(Column::until)];
    if (result.transaction == TransactionState::open)
      connection.changed.push_back({connection.request, until});
    else
      record_row(connection, {connection.request, until});
  }

  if (result.transaction == TransactionState::open) return;
  if (operation == op::commit) {
    for (const RowChange& change : connection.changed) record_row(connection, change);
    for (const Fact& fact : connection.written) recorder_->record(fact);
  }
  connection.changed.clear();
  connection.written.clear();
  record_end_of_locks(connection, Lasts::transaction);
}

void DatabaseServer::record_row(const Connection& connection, const RowChange& change) {
  const auto& [request, until] = change;
  const Resource lock = request.resource;
  if (owners_.size() <= lock.value) owners_.resize(lock.value + 1);
  std::uint64_t& owner = owners_[lock.value];
  const Operation operation = request.operation;
  const bool is_prolonged = operation == op::prolong_row || (operation == op::end_row && request.argument > 0);
  const bool is_freed = operation == op::end_row || operation == op::delete_row || request.token == 0;
  if (is_prolonged) {
    record(FactKind::key_retimed, connection, lock, request.token, until);
  } else if (is_freed) {
    record(FactKind::key_deleted, connection, lock, std::exchange(owner, 0));
    if (recorder_->on() && operation == op::end_row) {
      const bool is_ahead = until > server_->wall_now().ns();  // by a client's clock
      recorder_->record_detail({is_ahead ? Detail::Kind::kept_row : Detail::Kind::freed_row, self_, lock, until});
    }
  } else if (until != null) {  // the time of the owner before is over
    if (request.version != 0 && recorder_->on()) recorder_->trace().set_expires_by_clients(lock);
    record(FactKind::key_set, connection, lock, owner = request.token, until);
  } else if (const std::uint64_t before = std::exchange(owner, request.token); before != request.token) {
    record(FactKind::key_set, connection, lock, request.token, no_deadline, before);
  }
}

/// `found`: the row as it was read or written; nullptr: the statement was refused, or no row fitted its condition.
void DatabaseServer::record_register(Connection& connection, const Request& request, MessageId message,
                                     const Row* found) {
  const bool is_read = request.operation == store::op::read || request.operation == store::op::raise_fence;
  if (is_read && found == nullptr) return;
  const Row& row = found != nullptr ? *found : database_->table().at(row_of(request.resource)).newest.row;
  const Fact fact{.kind = found == nullptr ? FactKind::store_rejected
                          : is_read        ? FactKind::store_read
                                           : FactKind::store_written,
                  .operation = request.operation,
                  .process = self_,
                  .peer = connection.client,
                  .resource = request.resource,
                  .message = message,
                  .acquisition = request.acquisition,
                  .token = request.token,
                  .value = row[static_cast<std::size_t>(Column::n)],
                  .extra = row[static_cast<std::size_t>(Column::version)]};
  // What a transaction writes is there when it is committed: until then the trace does not know of it.
  if (fact.kind == FactKind::store_written && connection.session->state == TransactionState::open)
    connection.written.push_back(fact);
  else
    recorder_->record(fact);
}

DatabaseServer::Locked* DatabaseServer::advisory_lock_of(Connection& connection) {
  for (Locked& one : connection.locked)
    if (one.lasts == Lasts::session && one.lock == connection.request.resource) return &one;
  return nullptr;
}

void DatabaseServer::record_lock(Connection& connection, Lasts lasts) {
  const Request& request = connection.request;
  if (Locked* own = lasts == Lasts::session ? advisory_lock_of(connection) : nullptr) {
    ++own->times;
    return;
  }
  connection.locked.push_back({request.resource, request.token, lasts});
  record(FactKind::key_set, connection, request.resource, request.token, no_deadline);
}

void DatabaseServer::record_end_of_locks(Connection& connection, Lasts longest, Resource only) {
  const auto is_over = [&](const Locked& one) {
    if (one.lasts > longest || (only && one.lock != only)) return false;
    record(FactKind::key_deleted, connection, one.lock, one.token);
    return true;
  };
  connection.locked.erase(std::remove_if(connection.locked.begin(), connection.locked.end(), is_over),
                          connection.locked.end());
}

void DatabaseServer::record_end_of_session(Connection& connection, std::int64_t why) {
  if (connection.locked.empty() && connection.written.empty()) return;
  record(fact::session_ended, connection, {}, 0, why);
  connection.written.clear();
  record_loss_of_locks(connection);
}

void DatabaseServer::record_loss_of_locks(Connection& connection) {
  for (const Locked& one : connection.locked)
    recorder_->record({.kind = FactKind::key_deleted, .process = self_, .resource = one.lock, .token = one.token});
  connection.locked.clear();
}

void DatabaseServer::record(FactKind kind, const Connection& connection, Resource lock, std::uint64_t token,
                            std::int64_t value, std::uint64_t before) const {
  recorder_->record({.kind = kind,
                     .process = self_,
                     .peer = connection.client,
                     .resource = lock,
                     .acquisition = connection.request.acquisition,
                     .token = token,
                     .value = value,
                     .extra = static_cast<std::int64_t>(before)});
}

}  // namespace lockstep::sql
