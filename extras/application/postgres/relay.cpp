#include "extras/application/postgres/relay.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <csignal>

#include "extras/application/postgres/rewriting.hpp"
#include "lab/report/table.hpp"
#include "sim/kernel/assert.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/kernel/random.hpp"
#include "sim/services/redis/number.hpp"

namespace lockstep::application::postgres {
namespace {

constexpr std::string_view commit_first = "Commit it, or use autocommit, before sim.explore().";

/// Whether a reset of the run's databases would not undo it.
bool outlasts_run(const SqlStatement& statement) {
  return statement.begins_with("checkpoint") || (statement.begins_with("copy") && !statement.has("stdin stdout")) ||
         (statement.begins_with("create alter drop") && statement.words.size() > 1 &&
          is_listed(statement.words[1], "database system tablespace subscription"));
}

bool is_query(const SqlStatement& statement) { return statement.begins_with("select insert update delete merge with"); }

}  // namespace

GatedServer& Relay::server() {
  if (snapshot_ != nullptr) return (replica_ ? replica_ : replica_ = snapshot_->take())->server();
  SIM_ASSERT(run_.settings.postgres != nullptr, "only the setup has no snapshot");
  if (!setup_server_)
    setup_server_ = std::make_unique<GatedServer>(*run_.settings.postgres, run_.settings.postgres->empty_data());
  return *setup_server_;
}

void Relay::open(const Opening& opening) {
  Client& client = clients_[opening.connection];
  client.opening = opening;
  if (opening.is_inherited) client.session = run_.test.initial.sql_sessions.at(opening.socket);
  if (opening.like != none) client.session = clients_.at(opening.like).session;
  client.is_dormant = !client.session.prelude.empty();
  if (client.session.listens) restore(client, none);
}

void Relay::restore(Client& client, std::size_t step) {
  const SqlSession& session = client.session;
  if (session.is_in_transaction && !run_.is_check(client.opening.process))
    run_.refuse(step, fmt::format("this connection is in a transaction that the test has begun. {}", commit_first));
  if (session.has_temporary_table && !run_.is_check(client.opening.process))
    run_.refuse(step, "the test has created a temporary table on this connection, which a process cannot inherit");
  client.is_dormant = false;
  for (const std::string& bytes : session.prelude) client.queue.push_back({{bytes}});
  if (session.is_in_transaction) client.queue.push_back({{query_message("BEGIN")}});
  start_backend(client, client.queue.front().sql.bytes);
  settle(none);
}

/// A backend's process id and random numbers do not depend on other processes.
void Relay::start_backend(Client& client, std::string& startup) {
  const Opening& opening = client.opening;
  server().set_clock(run_.wall());
  const Logins logins = snapshot_ != nullptr ? snapshot_->catalog().logins : read_logins(server());
  std::string_view bytes = startup;
  const Startup login = redirected(*next_message(bytes), logins);
  startup = login.bytes;
  databases_.insert(logins.databases.at(login.database));
  if (login.asked_database != login.database && login.asked_database != "lockstep")
    run_.record.merged_databases.insert(login.asked_database);
  std::size_t slot = 0;
  do {
    slot = opening.process * slots_per_process + ++backends_of_process_[opening.process] % slots_per_process;
  } while (!server().is_free(slot));
  const std::uint64_t seed = random::mix(run_.seed_of(opening.process, opening.restarts)) + random::mix(slot);
  history_ = random::mix(history_ ^ seed);
  client.backend.emplace(server(), slot, seed);
  active_.push_back(&client);
}

void Relay::close(std::size_t connection) {
  Client& client = clients_.at(connection);
  if (std::exchange(client.is_open, false) && client.backend) settle(none);
}

void Relay::describe(std::size_t connection, const ProcessAction& action, Step& step) {
  step.kind = Step::Kind::handshake;
  step.name = "SQL handshake";
  if (connection == none) return;
  SqlSession& session = clients_.at(connection).session;
  Request& request = unsent_[action.step] = {session.read_request(action.sql), action.step};
  const std::vector<SqlStatement>& statements = request.sql.statements;
  if (snapshot_ == nullptr || (statements.empty() && request.sql.bound.empty())) return;
  if (std::any_of(statements.begin(), statements.end(), outlasts_run))
    throw RunError(fmt::format("{}: `{}` would outlast its run, so only the test's setup can do that", step.place,
                               shortened(request.sql.sql, 60)));
  Footprint footprint = footprint_of(statements, snapshot_->catalog());
  const auto queries = std::count_if(statements.begin(), statements.end(), is_query);
  const bool is_isolated = session.is_isolated || snapshot_->catalog().sets_isolation;
  // A transaction's snapshot is taken when its first query is parsed, whichever tables that names.
  const bool takes_snapshot =
      is_isolated && queries > 0 && (session.is_in_transaction || (request.sql.executes && !footprint.is_handshake));
  if (takes_snapshot || (!footprint.is_handshake && request.sql.executes)) {
    if (request.sql.executes) request.footprint = std::move(footprint);
    request.footprint.is_opaque |= takes_snapshot || !request.sql.bound.empty();
    step.name = request.sql.executes ? redis::upper_case(statements[0].words[0]) : "PREPARE";
    make_statement(step, request.sql.sql);
    if (queries > 1 && !run_.is_check(step.process)) run_.record.batches.insert(step.place);
  } else if (!request.sql.bound.empty()) {
    std::string sql;
    for (const auto& portal : request.sql.bound) sql += (sql.empty() ? "" : "; ") + portal.second;
    Footprint bound = footprint_of(statements_in(sql), snapshot_->catalog());
    request.footprint = {.tables = std::move(bound.tables),
                         .uses_schema = true,
                         .is_opaque = bound.is_opaque || is_isolated,
                         .is_handshake = false};
    step.name = "BIND";
    make_statement(step, "BIND " + sql);
  } else if (looks_up_names(statements)) {
    describe_lookup(request, step);
  }
}

/// A driver's query for types, or the parsing of a statement, races only with a change of the schema. That may come
/// later, so `finish` decides whether it is a step. It has its own name, so that the `nth` of no other depends on this.
void Relay::describe_lookup(Request& request, Step& step) {
  step.name = lookup_name;
  request.footprint.is_opaque = request.sql.executes && schema_.calls_new_function(request.sql.statements);
  const auto is_aimed_here = [&](const Fault& fault) {
    return fault.point.process == step.process && fault.point.step == lookup_name;
  };
  if (request.footprint.is_opaque ||
      std::any_of(run_.schedule.faults.begin(), run_.schedule.faults.end(), is_aimed_here))
    make_statement(step, request.sql.sql);
  else
    lookups_[request.step] = request.sql.sql;
}

void Relay::make_statement(Step& step, std::string sql) {
  step.kind = Step::Kind::statement;
  step.sql = std::move(sql);
  add_secrets(step.sql, snapshot_->catalog().columns, run_.record.secrets);
  const std::string brief = brief_sql(step.sql);
  step.text = shortened(brief, 2000);
  if (const std::size_t locks = brief.rfind(" FOR UPDATE"); locks != std::string::npos && locks >= step.text.size())
    step.text += shortened(brief.substr(locks), 40);
}

void Relay::receive(std::size_t connection, const ProcessAction& action) {
  Client& client = clients_.at(connection);
  Request request = std::move(unsent_.extract(action.step).mapped());
  if (!client.is_open) return;
  if (client.is_dormant && action.sql.starts_with('X')) {
    client.is_open = false;
    return send_({.connection = connection, .closes = true});
  }
  if (client.is_dormant) restore(client, action.step);
  const bool is_step = run_.take_effect(action.step).is_request();
  if (!client.backend) {
    std::string_view bytes = action.sql;
    WireMessage first = *next_message(bytes);
    const std::int64_t code = first.integer(4);
    if (first.type != 0) run_.refuse(action.step, "this is not the protocol of PostgreSQL");
    if (code == tls_code || code == gss_code) {
      run_.record.declined_tls[client.opening.process] = action.step;
      return send_({connection, "N", action.step});
    }
    run_.record.declined_tls.erase(client.opening.process);
    if (code == cancel_code) {
      cancel(client, first.integer(4));
      client.is_open = false;
      send_({.connection = connection, .closes = true});
      return settle(action.step);
    }
    start_backend(client, request.sql.bytes);
  }
  client.queue.push_back(std::move(request));
  settle(is_step ? action.step : none);
}

void Relay::cancel(const Client& asking, std::int64_t pid) {
  history_ = random::mix(history_ + static_cast<std::uint64_t>(pid + run_.now().count()));
  for (Client* client : active_)
    if (client->opening.process == asking.opening.process && client->session.announced_pid == pid)
      client->backend->signal(SIGINT);
}

void Relay::settle(std::size_t cause) {
  server().set_clock(run_.wall());
  (snapshot_ != nullptr ? snapshot_->installation() : *run_.settings.postgres).await([&] {
    bool is_settled = true;
    for (Client* client : std::vector(active_))
      if (submit(*client) || client->backend->needs_turn()) {
        advance(*client, cause);
        is_settled = false;
      }
    return is_settled;
  });
  for (const Client* client : active_)
    if (const Duration until(client->backend->report().until_ns); until != never && timers_.insert(until).second)
      run_.at(until - run_.wall() + run_.now(), [this] { settle(none); });
}

/// As a real backend does, it notices that its client is gone only when it reads the next request.
bool Relay::submit(Client& client) {
  std::string_view bytes;
  if (client.queue.empty()) {
    if (client.is_open || std::exchange(client.has_hung_up, true)) return false;
    client.backend->hang_up();
  } else {
    Request& request = client.queue.front();
    if (std::exchange(request.is_submitted, true)) return false;
    schema_.follow(request.sql.statements, request.footprint);
    if (!client.session.is_in_transaction) client.transaction = request.step;
    client.session.is_ready = false;
    client.backend->send(bytes = request.sql.bytes);
  }
  history_ = random::mix(history_ ^
                         random::hash(fmt::format("{} {} {}", client.opening.connection, run_.now().count(), bytes)));
  return true;
}

void Relay::advance(Client& client, std::size_t& cause) {
  Request unasked;
  const bool has_request = !client.queue.empty();
  Request& request = has_request ? client.queue.front() : unasked;
  Turn turn;
  if (request.step != none && !run_.is_check(client.opening.process))
    turn.commit_delay_ns = ((request.footprint.has_query ? commit_time : 0ns) +
                            run_.planned(Fault::Kind::delay, Point::Side::during, request.step).value_or(0ns))
                               .count();
  const Report& report = client.backend->report();
  const Wait earlier = report.wait;
  bool has_written = false;
  // A reply that fills the socket takes several turns, between which no other backend may run.
  for (std::size_t size = SIZE_MAX;
       size != client.unparsed.size() && (size == SIZE_MAX || report.wait == Wait::turn);) {
    size = client.unparsed.size();
    client.unparsed += client.backend->take_turn(turn);
    has_written |= report.has_written;
  }
  if (report.wait == Wait::outside)
    run_.refuse(request.step, "PostgreSQL would connect to another server, which cannot be simulated");
  if (report.wait == Wait::turn) return;
  const std::string reply = read_replies(client, request);
  const bool has_ended = report.wait == Wait::ended, is_complete = has_ended || report.wait == Wait::request;
  if (snapshot_ != nullptr &&
      (has_ended || (has_request && (is_complete || report.wait != earlier || report.has_used_pages)))) {
    note_stretch(client, request, has_written, cause);
    std::erase(active_, &client);
    active_.push_back(&client);
    history_ = random::mix(history_ + static_cast<std::uint64_t>(run_.now().count()) + client.opening.connection);
    if (report.wait == Wait::commit) history_ = random::mix(history_);
    if (!reply.empty()) require_same_reply(request, reply);
  }
  if (client.is_open && (!has_request || request.step != none || has_ended))
    send_({client.opening.connection, reply, is_complete ? request.step : none, request.last_part, has_ended});
  if (is_complete && request.step != none) client.session.complete(request.sql);
  if (is_complete && has_request) client.queue.pop_front();
  if (!has_ended) return;
  client.is_open = false;
  client.queue.clear();
  client.backend.reset();
  std::erase(active_, &client);
}

std::string Relay::read_replies(Client& client, Request& request) {
  std::string reply;
  std::string_view rest = client.unparsed;
  while (const std::optional<WireMessage> message = next_message(rest)) {
    client.session.read_reply(*message, request.sql, run_.record.secrets);
    reply += masked(*message, snapshot_ != nullptr ? snapshot_->catalog().last_table_oid : INT64_MAX);
  }
  client.unparsed.erase(0, client.unparsed.size() - rest.size());
  return reply;
}

/// All that one step sets off happens at once, so in a race it counts as a part of that step.
void Relay::note_stretch(Client& client, Request& request, bool has_written, std::size_t& cause) {
  std::vector<Step>& steps = run_.record.steps;
  const SqlSession& session = client.session;
  const Wait wait = client.backend->report().wait;
  std::vector<Access> accesses =
      client.holdings.accesses(request.footprint,
                               {has_written, wait == Wait::lock, !request.sql.error_code.empty(),
                                session.is_ready && !session.is_in_transaction, request.sql.result == "false"},
                               snapshot_->catalog());
  if (wait == Wait::ended)
    for (Access& access : client.holdings.release_all()) accesses.push_back(std::move(access));
  const bool is_step = request.step != none && steps[request.step].is_request();
  if (request.sql.error_code.starts_with("42") && request.step != none && run_.record.rejected_statement == none)
    steps[run_.record.rejected_statement = request.step].reply = request.sql.result;
  if (lookups_.contains(request.step)) steps[request.step].reply = shortened(plain(request.sql.result), 200);
  if (!is_step && accesses.empty()) return;

  if (is_step && request.last_part == none && cause == request.step) {
    request.last_part = client.last_step = request.step;
    steps[request.step].commits_at_once = has_written && session.is_ready && !session.is_in_transaction &&
                                          request.sql.error_code.empty() && !request.footprint.ends_transaction;
  } else {
    Step part{.kind = Step::Kind::continuation,
              .process = client.opening.process,
              .request = is_step ? request.step : client.last_step};
    part.text = is_step ? "its " + steps[request.step].name + (request.is_committing ? " commits" : " goes on")
                : wait != Wait::ended       ? brief_sql(request.sql.sql)
                : session.is_in_transaction ? "its connection ends, and PostgreSQL rolls back"
                                            : "its connection ends";
    if (request.step != none) part.place = steps[request.step].place;
    if (request.is_committing) part.side = Point::Side::during;
    if (request.step != none)
      part.causes = steps[request.step].causes;
    else if (!client.is_open)
      part.causes = run_.last_step_of(part.process);
    if (!is_step && !part.causes.empty() && steps[part.causes.back()].is_request()) part.request = part.causes.back();
    for (const std::size_t earlier : {part.request, request.last_part, cause})
      if (earlier != none) part.causes.push_back(earlier);
    request.last_part = steps.size();
    run_.note(std::move(part));
    if (cause == none) cause = request.last_part;
  }
  request.is_committing = wait == Wait::commit;
  steps[request.last_part].transaction = client.transaction;
  steps[request.last_part].reply = wait == Wait::lock ? "waits for a lock"
                                   : wait == Wait::sleep || wait == Wait::commit
                                       ? ""
                                       : shortened(plain(request.sql.result), 200);
  steps[cause].accesses.insert(steps[cause].accesses.end(), accesses.begin(), accesses.end());
}

void Relay::require_same_reply(const Request& request, const std::string& reply) {
  const std::string summary = fmt::format("{:016x}{}", random::hash(reply), shortened(plain(request.sql.result), 100));
  if (const auto earlier = snapshot_->replies().add(history_, summary);
      earlier && earlier->compare(0, 16, summary, 0, 16) != 0)
    run_.refuse(
        request.step,
        fmt::format("PostgreSQL's reply to `{}` does not repeat.\n  in one run: {}\n  in another: {}\n"
                    "Transaction ids (xmin, txid_current), the ids of objects that a run creates, log positions and "
                    "UUIDs of version 1 "
                    "differ between runs.",
                    shortened(brief_sql(request.sql.sql), 100), earlier->substr(16), summary.substr(16)));
}

bool Relay::is_busy() const {
  return std::any_of(active_.begin(), active_.end(), [](const Client* client) {
    return !client->is_open && client->backend->report().until_ns != INT64_MAX;
  });
}

void Relay::save(InitialData& initial) {
  for (const Client* client : active_)
    if (client->session.is_in_transaction && client->backend->report().has_written)
      throw RunError(fmt::format(
          "No verdict: the test has written in a transaction that is still open, so no process would see that. {}",
          commit_first));
  for (const auto& entry : clients_) initial.sql_sessions[entry.second.opening.socket] = entry.second.session;
  initial.database = std::make_shared<Snapshot>(*run_.settings.postgres, setup_server_.get());
}

void Relay::finish() {
  if (!replica_) return;
  if (schema_.has_any()) {
    for (auto& [step, sql] : lookups_) make_statement(run_.record.steps[step], std::move(sql));
    for (Step& step : run_.record.steps)
      if (step.kind == Step::Kind::statement && step.name == lookup_name) step.accesses.push_back({schema_key()});
  }
  for (Client* client : std::exchange(active_, {})) client->backend->terminate();
  snapshot_->give_back(std::move(replica_), databases_);
}

}  // namespace lockstep::application::postgres
